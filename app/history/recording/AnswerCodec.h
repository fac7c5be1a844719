// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/Observation.h"
#include "probe/ProbeResult.h"
#include "probe/ProbeSpec.h"

namespace rollcall {

/// An answer as stored in a recording, with the probe that it belongs to. The body and the certificate are stored
/// separately, because many answers share them.
struct RecordedAnswer
{
    QString target;            ///< name of the node, or `proxy`
    QString probe;             ///< probe id
    bool isAuthorized = false; ///< the request carried a secret header
    RawAnswer answer;
    /// Set only if the answer's bytes cannot be parsed again without a secret of the cluster; absent: parse them.
    std::optional<GossipFact> gossip = {};
    bool isPointless = false; ///< Observation::isPointless, for `gossip`
};

RecordedAnswer recorded(const Answer &answer, const Observation &observation, const QString &target);

/// CBOR of everything except body and certificate. Monotonic times are nanoseconds since `epoch`.
QByteArray toBytes(const RecordedAnswer &recorded, TimePoint epoch);
/// Accepts any bytes: returns an answer or an error.
Result<RecordedAnswer> answerFromBytes(const QByteArray &bytes, TimePoint epoch);

QByteArray toBytes(const PeerCertificate &certificate);
/// Accepts any bytes: returns a certificate or an error.
Result<PeerCertificate> certificateFromBytes(const QByteArray &bytes);

/// The unprocessed part of a result: HTTP body, answer of a port, or first message.
const QByteArray &bodyOf(const ProbeResult &result);
QByteArray &bodyOf(ProbeResult &result);
/// Null if there is none.
std::shared_ptr<const PeerCertificate> certificateOf(const ProbeResult &result);
void setCertificate(ProbeResult &result, std::shared_ptr<const PeerCertificate> certificate);

} // namespace rollcall
