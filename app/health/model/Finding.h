// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Codes.h"
#include "base/Ids.h"
#include "cluster/ClusterFile.h"
#include "health/model/Evidence.h"

#include <QDateTime>
#include <QString>
#include <optional>
#include <tuple>
#include <vector>

namespace rollcall {

QString codeName(Code code); ///< `node.unreachable`, …
std::optional<Code> codeFromName(const QString &name);
const std::vector<Code> &allCodes();
Severity defaultSeverity(Code code);

/// Identifies a finding over time, whatever its figures.
struct FindingId
{
    Code code = Code::NodeUnreachable;
    std::vector<TargetId> targets; ///< none if it stays the same finding with other nodes; see isShared()
    QString subject;
    bool operator==(const FindingId &) const = default;
    bool operator<(const FindingId &other) const
    {
        return std::tie(code, targets, subject) < std::tie(other.code, other.targets, other.subject);
    }
};

/// The output of a rule. Holds no text for people: the wording is in the catalogue, for every language.
struct Finding
{
    Code code = Code::NodeUnreachable;
    Severity severity = Severity::Critical;
    /// The targets it names, in file order; empty for the cluster as a whole. The proxy's own findings name the proxy.
    std::vector<TargetId> targets;
    EvidencePtr evidence;
    /// Start of the current uninterrupted period.
    QDateTime since;
    /// Part of announced work (see PlannedWork): shown, but raises no alarm.
    bool isPlanned = false;
    enum class Certainty {
        Tentative, ///< rests on a single late answer
        Seen,
        Confirmed, ///< seen again after `retryAfter`
    };
    /// How sure it is. A report contains every finding; FindingTracker decides which ones people are told of.
    Certainty certainty = Certainty::Seen;
    /// When opened files last show it. Invalid in a watch.
    QDateTime until = {};

    FindingId id() const;
    bool operator==(const Finding &) const = default;
};

/// Whether the finding may be the reason why nobody knows that its target is healthy, and the cluster file makes it
/// harmless (`rules.severity`: `info`). Then the target's state is not unknown, but the verdict does not call it
/// healthy.
bool isWaived(const Finding &finding);

/// Whether a log shows that this problem has ended.
bool isOver(const Finding &finding);

/// Whether a reader would see no difference: at most, figures changed that fluctuate anyway.
bool isSameToPeople(const Finding &a, const Finding &b);

/// Sorts by severity, then by the code's text, then by the targets in file order, then by the evidence, so that
/// equal facts give equal order.
void sortFindings(std::vector<Finding> &findings);
/// The same, but with targets ordered by name, as the report format requires. `nameRanks` comes from nameRanksOf().
void sortFindings(std::vector<Finding> &findings, const std::vector<int> &nameRanks);
/// The alphabetical rank of each node, by TargetId. The proxy has none, because it appears in no list of nodes.
std::vector<int> nameRanksOf(const ClusterFile &file);

} // namespace rollcall
