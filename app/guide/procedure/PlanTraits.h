// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// What the engine has to know of a step or a strategy, beyond its commands and gates.
enum class PlanTrait {
    // Of steps
    BacksUp,
    Prepares, ///< users notice nothing of it, nor of its way back
    CopiesDatabase,
    Downloads,
    Migrates,   ///< the first such step applies the migrations
    Starts,     ///< a new version
    ChangesAll, ///< every node gets the change at once
    ReplacesPods,
    PicksReplica,
    Reboots,
    RestoresAll,    ///< its way back stops every node and restores them all
    CutsOff,        ///< some users are cut off although other nodes run; never declared, but worked out
    StartsOver,     ///< after a failure all of it is run again, since a later command may have undone an earlier one
    AsksFirst,      ///< its questions can be answered before the procedure starts
    AsksAgain,      ///< no earlier go-ahead covers it
    ExpectsSilence, ///< if its commands print nothing, that answers its questions
    BackRestarts,   ///< its way back restarts nodes that it leaves running; never declared, but worked out

    // Of strategies
    AllButOne,
    Interruption,
    InTurn,         ///< the nodes' settings may differ meanwhile
    KeepsFirst,     ///< the first node, and not the last, is the source of the others' settings
    SkipsLoneNodes, ///< unless all are without a peer
    ByRole,         ///< in the order of the product's roles
};

class PlanTraits
{
public:
    /// As files and journals have them, in the order of PlanTrait.
    static const QStringList &allNames();
    /// Ignores unknown ones.
    static PlanTraits fromNames(const QStringList &names);
    QStringList names() const;

    bool has(PlanTrait trait) const { return (m_bits & bitOf(trait)) != 0; }
    void add(PlanTrait trait) { m_bits |= bitOf(trait); }
    bool operator==(const PlanTraits &) const = default;

private:
    static unsigned bitOf(PlanTrait trait) { return 1U << static_cast<unsigned>(trait); }
    unsigned m_bits = 0;
};

} // namespace rollcall
