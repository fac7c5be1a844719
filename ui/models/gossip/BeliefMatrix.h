// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/tracking/BeliefBlocks.h"

#include <QString>
#include <array>
#include <vector>

namespace rollcall {

/// Who sees whom in one block. Rows are nodes; columns are the same nodes, followed by members that are not in the
/// cluster file ("strangers").
struct BeliefMatrix
{
    /// The maximum number of columns for strangers. The sentences count the others.
    static constexpr std::size_t MostStrangers = 12;

    struct Member
    {
        TargetId target;   ///< invalid for a stranger
        QString name;      ///< safe to display
        QString address;   ///< of a stranger; safe to display
        QString stateWord; ///< empty for a stranger
        bool isStranger() const { return !target.isValid(); }
        bool operator==(const Member &) const = default;
    };
    /// One node's member list from one source.
    struct List
    {
        bool isKnown = false;   ///< there is a list, however old
        bool isCurrent = false; ///< false: shown in grey, and not used for sentences
        TimePoint at;
        bool operator==(const List &) const = default;
    };
    struct Row
    {
        std::array<List, 2> lists; ///< indexed by BeliefSource
        std::vector<std::array<Belief, 2>> cells;
        bool operator==(const Row &) const = default;
    };

    bool hasApi = false;
    bool hasGossip = false;
    bool isGrey = false; ///< offline or paused, so nothing is being updated
    std::vector<Member> members;
    std::vector<Row> rows; ///< one per node, in the order of the first members

    static BeliefMatrix make(const ClusterState &state, const BeliefBlock &block);

    int rowCount() const { return static_cast<int>(rows.size()); }
    int columnCount() const { return static_cast<int>(members.size()); }
    const Member &member(int index) const { return members[static_cast<std::size_t>(index)]; }
    const List &list(int row, BeliefSource source) const;
    Belief belief(int row, int column, BeliefSource source) const;
    /// Whether any list of this row has ever been read.
    bool isKnown(int row) const;
    /// Whether it is shown in grey, because the list is old or nothing is being updated.
    bool isStale(int row, BeliefSource source) const;
    /// Whether API and gossip of this node disagree about the other member.
    bool isDifferent(int row, int column) const;
    /// The source of a cell's mark. If one source says nothing, the other; if they
    /// disagree, the one with the worse news.
    BeliefSource shownSource(int row, int column) const;

    /// A sentence such as `app1 holds app3 dead, by gossip, 4 s ago`.
    QString cellText(int row, int column, TimePoint now) const;
    /// Name and state, and the age of the row's list if it is old.
    QString rowText(int row, TimePoint now) const;
    QString columnText(int column) const;
    /// The age of the row's list, such as `2 min`, if it is old; otherwise empty.
    QString staleAge(int row, TimePoint now) const;

    QString toMarkdown() const;

    bool operator==(const BeliefMatrix &) const = default;

private:
    QString cellWord(int row, int column) const;
};

} // namespace rollcall
