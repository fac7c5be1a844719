// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "health/model/Finding.h"

#include <map>

namespace rollcall {

struct RuleInput;
class Findings;

/// Whether it is the `answer.slow` of a node that is slow at everything.
inline bool isStarved(const Finding &finding)
{
    return finding.code == Code::AnswerSlow && finding.evidence->starvedOf;
}

/// Whether the finding is to be expected while that node is starved.
bool followsFromStarvation(const ClusterFile &file, const Finding &finding, TargetId node);

/// Finds the one node that is slow even at what needs no database, file store or peer. Its timeouts prove nothing
/// about those, so one finding replaces theirs.
class Starvation
{
public:
    /// Runs after all other rules.
    void judge(const RuleInput &input, Findings &findings);

private:
    struct Episode
    {
        TimePoint provenAt = {}, seenAt = {};
        std::optional<TimePoint> feltAt = {}; ///< when a request to the users' address last had to wait
        QString lack = QStringLiteral("unknown");
        EvidencePtr evidence = {};
        bool isCertain = false;
        bool isOver = false;
    };

    static void follow(const RuleInput &input, TargetId id, Episode &episode, Findings &findings);

    std::map<QString, Episode> m_episodes; ///< by the node's name
};

} // namespace rollcall
