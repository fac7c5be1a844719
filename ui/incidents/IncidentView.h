// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/Account.h"
#include "ui/Page.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/ScrollArea.h"

namespace rollcall {

class IncidentChart;
class IncidentStrip;
class ProblemView;

/// The account of an incident or a procedure: figures, chart, cause, what to do, and timeline. Its labels are reused,
/// so an update keeps the focus and the scroll position.
class IncidentView final : public ScrollArea
{
    Q_OBJECT
public:
    IncidentView(const PageContext &context, QWidget *parent);

    /// `cluster` must be open.
    void showIncident(ClusterKey cluster, IncidentCase incident);
    void showProcedure(const Account &account, const QDateTime &now);

Q_SIGNALS:
    void wanted(const rollcall::Link &link);
    void announced(const QString &text);
    /// There is more to tell, so the incident should be shown again.
    void eventsRead();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    /// Two labels in one widget.
    struct Pair
    {
        QWidget *box = nullptr;
        Label *label = nullptr;
        Label *text = nullptr;
    };

    Label *addLabel(QLayout &layout, Label::Role role, const QString &text = {});
    QVBoxLayout *addSection(const QString &title);
    Pair makeFigure();
    Pair makeMoment();
    void showPairs(std::vector<Pair> &pairs, const std::vector<Account::Figure> &entries, Pair (IncidentView::*make)());
    void showAccount(ClusterKey cluster, Account account, const QDateTime &now);

    const OpenClusters &m_clusters;
    const Theme &m_theme;
    AccountRow m_shown;
    std::vector<HistoryEvent> m_events; ///< around the incident
    Job m_readingEvents;
    QLayout *m_figureRow = nullptr;
    Label *m_impact = nullptr;
    IncidentChart *m_chart = nullptr;
    IncidentStrip *m_course = nullptr;
    ProblemView *m_problem = nullptr;
    QVBoxLayout *m_timeline = nullptr;
    std::vector<Pair> m_figures;
    std::vector<Pair> m_moments;
};

} // namespace rollcall
