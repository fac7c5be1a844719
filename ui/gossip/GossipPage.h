// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/Page.h"
#include "ui/models/gossip/MembersModel.h"
#include "ui/widgets/Card.h"

class QBoxLayout;
class QPushButton;
class QStackedLayout;
class QVBoxLayout;

namespace rollcall {

class BeliefPanel;
class EmptyGossip;
class EmptyState;
class MembershipCard;
class ScrollArea;
class TextTableView;
class Timeline;

/// The members of one cluster according to their API and their gossip, who sees whom, and how that has changed.
class GossipPage final : public Page
{
    Q_OBJECT

public:
    /// `timeline` is the context's `clusters`.
    GossipPage(const PageContext &context, const Timeline &timeline, QWidget *parent = nullptr);

    bool appliesTo(const ClusterState &state) const override;
    QString id() const override { return QStringLiteral("gossip"); }
    QString title() const override { return tr("Gossip"); }
    QString keywords() const override { return tr("who sees whom, members, matrix, split brain, partition"); }
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    void tick() override;

    const std::vector<BeliefPanel *> &panels() const { return m_panels; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeMembers();
    void refresh();
    void showEmpty(const ClusterState &state);
    void showMembers(const ClusterState &state, const std::vector<BeliefBlock> &blocks);
    void showMatrices(const ClusterState &state, const std::vector<BeliefBlock> &blocks);
    void arrange();
    void copy();
    void announce(const QString &sentence);

    const Timeline &m_timeline;
    QString m_announced;
    MembersModel m_model;
    std::vector<BeliefPanel *> m_panels;

    QStackedLayout *m_stack = nullptr;
    ScrollArea *m_scroll = nullptr;
    Card *m_members = nullptr;
    TextTableView *m_table = nullptr;
    QBoxLayout *m_cards = nullptr;
    QVBoxLayout *m_blocks = nullptr;
    MembershipCard *m_membership = nullptr;
    EmptyGossip *m_empty = nullptr;
};

/// Replaces the matrix while no member list is known. Explains what it would show, why it is empty, and what to do.
class EmptyGossip final : public Card
{
    Q_OBJECT

public:
    explicit EmptyGossip(const Theme &theme, QWidget *parent = nullptr);
    enum class Action { Open, Edit, Probe, Back };
    void show(const QString &title, const QString &text, const std::vector<BeliefLine> &reasons, Action action);

Q_SIGNALS:
    void wanted(rollcall::EmptyGossip::Action action);

private:
    EmptyState *m_state;
    QPushButton *m_button;
    Action m_action = Action::Back;
};

} // namespace rollcall
