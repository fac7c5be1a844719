// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QHash>
#include <QSet>
#include <QString>
#include <QStringList>
#include <map>
#include <span>
#include <vector>

namespace rollcall {

/// A row of a member list that no address, name or id assigns to a node.
struct OpenRow
{
    QString key; ///< the same in all lists
    QString version;
    QString address; ///< canonical; empty: unknown
};

/// A node of the file that is in no list by address, name or id.
struct SoughtNode
{
    TargetId node;
    bool isLive = false;
    bool hasList = false;       ///< it has a current list, in which it lists itself
    QString version;            ///< empty: unknown
    QStringList addresses = {}; ///< at which the cluster would list it; empty: unknown, as behind a port forward
};

/// Matches members and nodes that have neither an address nor a name in common, as with containers, address translation
/// and port forwards: each node is in its own list, no two nodes are the same member, and versions tell some apart.
class MemberElimination
{
public:
    MemberElimination() = default;
    /// `lists` are indexed by TargetId; only those of nodes with a current list count. `versions`: those of all nodes.
    MemberElimination(std::span<const std::vector<OpenRow>> lists, const std::vector<SoughtNode> &nodes,
                      const QSet<QString> &versions);

    /// The node that this member must be; invalid if that is open, or if it is none.
    TargetId nodeOf(const QString &key) const { return m_found.value(key); }
    /// Whether the member may be one of several nodes of the file.
    bool mayBeNode(const QString &key) const { return m_isUndecided || m_possible.contains(key); }
    /// The nodes that may be one of several members.
    const std::vector<TargetId> &open() const { return m_open; }

    enum class Listing { No, Maybe, Yes };
    /// Whether the rows of a list contain an open node.
    Listing listing(TargetId open, const std::vector<OpenRow> &rows) const;

private:
    struct Candidates
    {
        std::vector<int> members; ///< ascending
        bool isSure = false;      ///< the node is one of them
    };
    void reserve();
    void decide(const std::vector<SoughtNode> &nodes);

    QHash<QString, int> m_numbers; ///< of the members, by key
    std::map<TargetId, Candidates> m_candidates;
    QHash<QString, TargetId> m_found;
    QSet<QString> m_possible;
    std::vector<TargetId> m_open;
    bool m_isUndecided = false; ///< there are too many to compare
};

} // namespace rollcall
