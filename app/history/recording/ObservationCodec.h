// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/Observation.h"

namespace rollcall {

class Redaction;

/// An observation without an answer (the canary's), as stored in a recording. There are no bytes to parse again, so the
/// facts themselves are stored: deliveries, WebSockets, expectations and components. Other kinds are left out.
struct RecordedObservation
{
    QString target;                ///< name of the node, or `proxy`
    QString probe;                 ///< probe id
    QString endpoint;              ///< as shown to people
    Milliseconds interval{};       ///< between two runs
    Observation observation;       ///< without `spec`
    bool hasOnlyLogErrors = false; ///< its last fact is a LogSurveyFact; see StoredTopic
};

RecordedObservation recorded(const Observation &observation, const QString &target);
/// Removes secrets from every text that came from a node.
void hideSecrets(RecordedObservation &recorded, const Redaction &redaction);

/// As CBOR. Monotonic times are nanoseconds since `epoch`.
QByteArray toBytes(const RecordedObservation &recorded, TimePoint epoch);
/// Accepts any bytes: returns an observation or an error.
Result<RecordedObservation> observationFromBytes(const QByteArray &bytes, TimePoint epoch);

} // namespace rollcall
