// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/Page.h"
#include "ui/models/BeliefMatrix.h"
#include "ui/parts/Card.h"

class QPushButton;
class QStackedLayout;
class QVBoxLayout;

namespace rollcall {

class BeliefPanel;
class EmptyGossip;
class EmptyState;
class Label;
class SegmentedSwitch;

/// The belief matrix of one cluster: who sees whom, according to the nodes' API and their gossip.
class GossipPage final : public Page
{
    Q_OBJECT

public:
    explicit GossipPage(const PageContext &context, QWidget *parent = nullptr);

    bool appliesTo(const ClusterState &state) const override;
    QString id() const override { return QStringLiteral("gossip"); }
    QString title() const override { return tr("Gossip"); }
    QString keywords() const override { return tr("who sees whom, members, matrix, split brain, partition"); }
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    void tick() override;

    /// Selects the lists to show. If there is only one source, that one remains visible.
    void setView(BeliefView view);
    BeliefView view() const { return m_view; }
    QString plainText() const;
    QString markdownText() const;
    const std::vector<BeliefPanel *> &panels() const { return m_panels; }

private:
    QWidget *makeTools();
    void refresh();
    void showMatrices(const ClusterState &state, const std::vector<BeliefBlock> &blocks);
    void showTools(const ClusterState &state, const std::vector<BeliefBlock> &blocks);
    QString heading() const;
    void copy(const QString &text, const QString &what);
    void announce(const QString &sentence);

    BeliefView m_view = BeliefView::Both;
    QString m_announced;
    std::vector<BeliefPanel *> m_panels;

    QPushButton *m_copyText = nullptr;
    QPushButton *m_copyMarkdown = nullptr;
    QPushButton *m_probe = nullptr;
    QWidget *m_tools = nullptr;
    SegmentedSwitch *m_source = nullptr;
    Label *m_summary = nullptr;
    QStackedLayout *m_stack = nullptr;
    QWidget *m_content = nullptr;
    QVBoxLayout *m_blocks = nullptr;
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
