// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "ui/models/ClusterHandle.h"
#include "ui/panels/Panel.h"

namespace rollcall {

struct Incident;
struct ProblemSheet;
class ProblemChooser;
class ProblemView;
class ScrollArea;

/// The side card while something is wrong: one problem with its evidence and its steps.
class ProblemCard final : public Panel
{
    Q_OBJECT

public:
    ProblemCard(const PageContext &context, QWidget *parent);

    void refresh(ClusterKey cluster) override;
    /// The one that it shows, until the next refresh; null if there is none.
    const Problem *problem() const { return m_problem; }
    /// Shows that problem of the diagnosis, and takes the focus.
    void choose(int index);

Q_SIGNALS:
    /// The user chose another problem.
    void chosen();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addButtons();
    void showSheet(ProblemSheet sheet);
    /// Makes the sheet brief if it would push the first step out of sight.
    void keepFirstStepInSight();
    /// The problem's open incident, unless it is acknowledged.
    std::optional<Incident> incident() const;
    int innerWidth() const;

    GuideSessions *m_sessions;
    ClusterHandle m_cluster{m_clusters};
    std::weak_ptr<const ClusterState> m_shown;
    QSize m_shownSize;
    bool m_isBrief = false;
    DiagnosisPtr m_diagnosis;
    const Problem *m_problem = nullptr; ///< in m_diagnosis
    QString m_command;                  ///< of the first step
    Link m_guide;

    ProblemChooser *m_chooser;
    ScrollArea *m_scroll;
    ProblemView *m_view;
    QPushButton *m_primary = nullptr;
    QPushButton *m_acknowledge = nullptr;
    QPushButton *m_bundle = nullptr;
};

} // namespace rollcall
