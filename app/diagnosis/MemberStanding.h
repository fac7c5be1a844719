// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

#include <map>

namespace rollcall {

/// What its peers together say of a node. The majority decides, so that one node that is cut off does not make all the
/// others look lost.
struct MemberStanding
{
    enum class Kind {
        Member,
        Unknown,
        Planned,  ///< away for announced work
        Disputed, ///< a member, except to some other members
        Suspected,
        Lost,
        Down, ///< does not answer; only in stored states, whose findings do not tell whether its peers still list it
    };

    Kind kind = Kind::Unknown;
    Belief belief = Belief::Unknown; ///< of the majority
    QStringList doubters = {};       ///< the peers that do not count it as a member, or else those that suspect it
    QStringList supporters = {};     ///< only if it is away: the peers that still count it

    bool isAway() const { return kind == Kind::Planned || kind == Kind::Lost || kind == Kind::Down; }
    bool operator==(const MemberStanding &) const = default;
};
/// By the name of the node.
using MemberStandings = std::map<QString, MemberStanding>;

/// From the current member lists.
MemberStandings standingsOf(const ClusterState &state);
/// From the findings, for a stored state, which only knows which nodes had a list.
MemberStandings storedStandingsOf(const ClusterState &state);

/// `Alive; app3 disagrees`.
QString standingText(const MemberStanding &standing, const Wording &wording = {});
/// How nodes came to this standing: `app1 and app2 lost app3`.
QString standingChangeText(const QStringList &nodes, const MemberStanding &standing, const Wording &wording = {});

} // namespace rollcall
