// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "health/model/PartKind.h"

namespace rollcall {

/// The part that a finding is about; its targets are the witnesses. It is derived from code and evidence, so stored
/// findings have one too.
struct PartSubject
{
    /// The most direct first.
    enum class Sign {
        Own,    ///< Rollcall asked the part itself
        Report, ///< a node checked it, or counted its failures
        Log,
        Test,   ///< a job or a probe that is about nothing else
        Symptom ///< may have other causes, so it blames nothing
    };

    const PartKind *type = nullptr; ///< null: none
    Sign sign = Sign::Symptom;
    QString instance = {};
    bool isFromLog = false; ///< requests fail, and only their log points to the part

    static PartSubject of(Code code, const Evidence &evidence);
    static PartSubject of(const Finding &finding) { return of(finding.code, *finding.evidence); }
    /// Null for a symptom.
    const PartKind *failing() const { return sign == Sign::Symptom ? nullptr : type; }
    bool isSamePart(const PartSubject &other) const;
};

/// The kind that the entry of `probes[]` with this name tests; may be empty.
QString partOfProbe(const ClusterFile &file, const QString &name);

/// The row of `resources/causes/reasons.json` for what the servers said; empty if none fits.
QJsonObject partReasonIn(const Evidence &evidence);
/// What the servers said of the part, one text to a line.
QString partWordsIn(const Evidence &evidence);
/// From the settings, or else from what the servers said; may be empty.
QString partAddressIn(const Evidence &evidence);

/// Whether a request of the canary or a probe failed in a way that many things can cause.
bool isFailedRequest(const Finding &finding);
/// Whether all nodes that could tell fail with the finding's part, so that none of them is to blame.
bool isPartToBlame(const ClusterFile &file, const Finding &finding);
/// Whether a failing part explains another finding: a less direct sign of it, or of something that needs it. Absent if
/// the parts do not decide that.
std::optional<bool> partExplains(const ClusterFile &file, const Finding &cause, const Finding &effect);

} // namespace rollcall
