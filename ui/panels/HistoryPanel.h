// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/panels/CardLine.h"
#include "ui/panels/Panel.h"
#include <QPointer>

namespace rollcall {

class CardLinesView;

/// The side card while nothing is wrong: the latest problems and recoveries, each leading to the board of its moment;
/// what changed in the last day; and who sees whom.
class HistoryPanel final : public Panel
{
    Q_OBJECT

public:
    HistoryPanel(const PageContext &context, QWidget *parent);

    void refresh(ClusterKey cluster) override;

private:
    void readStates();
    void readEvents();
    CardLines membershipOf(const ClusterState &state) const;

    QPointer<ClusterHistory> m_history;
    QMetaObject::Connection m_listening;
    qint64 m_until = 0; ///< the moment shown, in UTC milliseconds
    TimePoint m_dueAt;  ///< of the next reading
    std::weak_ptr<const ClusterState> m_shown;
    CardLinesView *m_states;
    CardLinesView *m_events;
    CardLinesView *m_membership;
    Job m_readingStates;
    Job m_readingEvents;
};

} // namespace rollcall
