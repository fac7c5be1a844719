// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/node/FactsModel.h"
#include "ui/models/node/ProbeTableModel.h"

class QBoxLayout;
class QPlainTextEdit;
class QPushButton;
class QTabWidget;

namespace rollcall {

class JsonView;
class Label;
class NodeActions;
class NodeCharts;
class NodeFiguresCard;
class NodeProblemsCard;
class StateMark;
class TextTableView;

/// One node: an overview of its problems, figures and charts, then its probes with their last answers, and its facts.
class NodePage final : public Page
{
    Q_OBJECT

public:
    explicit NodePage(const PageContext &context, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("node"); }
    QString title() const override;
    TargetId target() const override { return m_target; }
    QString subject() const override { return m_targetName; }
    void tick() override;

    void showCluster(ClusterKey cluster) override;
    void reveal(const Link &link) override;
    /// The selected probe as a shell command; empty if there is none.
    QString curlText() const;
    QString markdownText() const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    enum Tab { Overview, Details };

    QWidget *makeHeader();
    QWidget *makeOverview();
    QWidget *makeProbes();
    QWidget *makeAnswer();
    QWidget *makeTabs();
    QWidget *inCard(QWidget *content, bool isFlush);
    void arrange();
    void refresh();
    void showHeader(const ClusterState &state, const TargetState &target);
    /// Empty if the first of its findings says it.
    QString verdictOn(const ClusterState &state, const TargetState &target) const;
    void showAnswer();
    void showCompare();
    void showAnswerForm();
    void selectEvidence();
    void followEvidence();
    void showTrends();
    /// The selected finding, or else the one that explains the others.
    std::optional<Finding> selectedFinding() const;
    void restyle();
    void copy(const QString &text, const QString &what);
    const ProbeInfo *selectedProbe() const;
    /// Null if there is no answer yet, or if the probe has no answer of its own (the canary).
    const ShownAnswer *selectedAnswer() const;
    bool isThere() const;

    TargetId m_target;
    QString m_targetName;
    ProbeTableModel m_probes;
    FactsModel m_facts;
    QDateTime m_since;          ///< when the incident began that led here
    QString m_chosenProbe;      ///< by the user; until then the selection follows the evidence
    bool m_isSelecting = false; ///< the page itself is changing a selection
    std::vector<ShownAnswer> m_answers;
    QString m_shownProbe;
    QDateTime m_shownAt;

    StateMark *m_mark = nullptr;
    PageHead *m_head = nullptr;
    QPushButton *m_probe = nullptr;
    QPushButton *m_curl = nullptr;
    QPushButton *m_compare = nullptr;
    Label *m_subtitle = nullptr;
    TextTableView *m_probesView = nullptr;
    TextTableView *m_factsView = nullptr;
    JsonView *m_json = nullptr;
    QPushButton *m_raw = nullptr;
    Label *m_answerTitle = nullptr;
    QPlainTextEdit *m_answer = nullptr;
    QTabWidget *m_tabs = nullptr;
    QBoxLayout *m_overview = nullptr;
    NodeProblemsCard *m_problems;
    NodeFiguresCard *m_figures;
    NodeCharts *m_charts;
    NodeActions *m_actions;
};

} // namespace rollcall
