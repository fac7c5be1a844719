// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/HistoryPanel.h"

#include "history/ClusterHistory.h"
#include "history/recording/FlightRecorder.h"
#include "ui/widgets/TextTableView.h"

#include <QBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

HistoryPanel::HistoryPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"whatHappened"_s, tr("What happened"), parent),
      m_table(new TextTableView(m_model, m_theme, ChangesModel::What, {0, 21, 0, 0}, this))
{
    addLink(tr("Incidents"), u"incidents"_s);
    m_table->setObjectName(u"boardChanges"_s);
    m_table->setAccessibleName(tr("What happened"));
    m_table->setMinimumHeight(1);
    m_table->hideColumn(ChangesModel::State);
    m_table->hideColumn(ChangesModel::NotWell);
    m_body->addWidget(m_table, 1);
    connect(m_table, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        const QDateTime at = m_model.change(index.row())->utc;
        Q_EMIT wanted(Link::at(at, m_history->utc(), {u"board"_s}));
    });
}

void HistoryPanel::refresh(ClusterKey cluster)
{
    ClusterHistory *history = m_clusters.history(cluster);
    const qint64 until = m_clusters.isRecorded() ? m_clusters.state(cluster)->utc.toMSecsSinceEpoch()
                                                 : std::numeric_limits<qint64>::max();
    const bool isOtherMoment = std::exchange(m_until, until) != until;
    if (history == m_history) {
        if (history && isOtherMoment)
            read();
        return;
    }
    m_history = history;
    disconnect(m_listening);
    m_model.setChanges({}, {});
    if (!history)
        return;
    m_listening = connect(&history->recorder(), &FlightRecorder::changed, this, &HistoryPanel::read);
    read();
}

void HistoryPanel::read()
{
    constexpr int Most = 30;
    m_history->recorder().readChanges(
        0, m_until, Most, this, [this, asked = m_history](std::vector<StateChange> &&changes) {
            if (!asked || asked != m_history)
                return;
            // Consequences come and go without changing the sentence. Its first time is kept.
            const auto isSame = [](const StateChange &earlier, const StateChange &later) {
                return earlier.verdict == later.verdict;
            };
            changes.erase(changes.begin(), std::unique(changes.rbegin(), changes.rend(), isSame).base());
            m_model.setChanges(std::move(changes), m_history->utc());
        });
}

} // namespace rollcall
