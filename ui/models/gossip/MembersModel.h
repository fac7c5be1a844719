// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/recording/MembershipHistory.h"
#include "ui/models/TextTable.h"

namespace rollcall {

/// The nodes that keep member lists, and what their peers say of them. Rows are keyed by the node's name.
class MembersModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { Node, Address, OthersSay, Version, Configuration, LastChange };
    /// More nodes than these are listed worst first, and only those with changes get a strip of their own.
    static constexpr int FewNodes = 6;

    explicit MembersModel(QObject *parent = nullptr);

    /// `changes`: newest first.
    void setMembers(const ClusterState &state, const std::vector<TargetId> &nodes,
                    const std::vector<MembershipChange> &changes);
    QString toMarkdown() const;

    /// To the minute, with the date unless it is `today`.
    static QString timeText(qint64 at, const QDate &today);
    static QString timeText(const MembershipChange &change, const QDate &today);

private:
    static QString lastChange(const QString &node, const std::vector<MembershipChange> &changes, const QDate &today);
};

} // namespace rollcall
