// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/ComparisonModel.h"
#include "ui/models/FactsModel.h"
#include "ui/models/FindingsModel.h"
#include "ui/models/ProbeTableModel.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QTabWidget;

namespace rollcall {

class JsonView;
class WrappedLabel;
class StateMark;
class StepsView;
class TextTableView;

/// One node: its findings with the reasons, all probes with their last answers, and all facts read from them.
class NodePage final : public Page
{
    Q_OBJECT

public:
    explicit NodePage(const PageContext &context, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("node"); }
    QString title() const override;
    ClusterKey cluster() const override { return m_cluster; }
    TargetId target() const override { return m_target; }
    QString subject() const override { return m_targetName; }
    void entered() override;
    void tick() override;

    void showCluster(ClusterKey cluster) override;
    void reveal(const Link &link) override;
    /// The selected probe as a shell command; empty if there is none.
    QString curlText() const;
    QString markdownText() const;

private:
    QWidget *makeHeader();
    QWidget *makeReasons();
    QWidget *makeAnswer();
    QWidget *makeLower();
    void refresh();
    void showAnswer();
    void showSteps();
    void showAnswerForm();
    void selectEvidence();
    void showTrends();
    /// The selected finding, or else the one that explains the others.
    std::optional<Finding> selectedFinding() const;
    void showUnknowns(const ClusterState &state);
    void restyle();
    void copy(const QString &text, const QString &what);
    const ProbeInfo *selectedProbe() const;
    /// Null if there is no answer yet, or if the probe has no answer of its own (the canary).
    const ShownAnswer *selectedAnswer() const;
    bool isThere() const;

    ClusterKey m_cluster;
    TargetId m_target;
    QString m_targetName;
    ProbeTableModel m_probes;
    FactsModel m_facts;
    FindingsModel m_findings;
    ComparisonModel m_comparison;
    QDateTime m_since;          ///< when the incident began that led here
    QString m_chosenProbe;      ///< by the user; until then the selection follows the evidence
    bool m_isSelecting = false; ///< the page itself is changing a selection
    std::vector<ShownAnswer> m_answers;
    QString m_shownProbe;
    QDateTime m_shownAt;

    StateMark *m_mark = nullptr;
    QWidget *m_lower = nullptr;
    PageHead *m_head = nullptr;
    QPushButton *m_probe = nullptr;
    QPushButton *m_curl = nullptr;
    WrappedLabel *m_subtitle = nullptr;
    WrappedLabel *m_verdict = nullptr;
    TextTableView *m_reasonsView = nullptr;
    TextTableView *m_probesView = nullptr;
    TextTableView *m_factsView = nullptr;
    TextTableView *m_comparisonView = nullptr;
    JsonView *m_json = nullptr;
    QPushButton *m_raw = nullptr;
    QLabel *m_answerTitle = nullptr;
    QPlainTextEdit *m_answer = nullptr;
    QPlainTextEdit *m_unknowns = nullptr;
    QTabWidget *m_tabs = nullptr;
    StepsView *m_steps = nullptr;
    QWidget *m_answerTab = nullptr;
};

} // namespace rollcall
