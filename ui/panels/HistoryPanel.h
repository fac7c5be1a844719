// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/UpgradeData.h"
#include "report/period/PeriodInput.h"
#include "ui/panels/CardLine.h"
#include "ui/panels/Panel.h"

namespace rollcall {

class BarStripView;
class CardLinesView;

/// The side card while nothing is wrong: availability, what happened lately, what is coming, and whether the cluster
/// could lose a node.
class HistoryPanel final : public Panel
{
    Q_OBJECT

public:
    HistoryPanel(const PageContext &context, QWidget *parent);

    void refresh(ClusterKey cluster) override;
    /// Whether it says who sees whom, which the map may show already.
    void setMembershipShown(bool isShown);

private:
    void follow(ClusterKey cluster);
    void read();
    void showPeriod(const PeriodInput &period);
    void showPresent();
    CardLines pastOf(const PeriodInput &period) const;
    CardLines membershipOf(const ClusterState &state) const;

    ClusterKey m_cluster;
    std::unique_ptr<QObject> m_listening;
    QDateTime m_until; ///< the past moment that was read; invalid: the present
    TimePoint m_dueAt; ///< of the next reading
    std::weak_ptr<const ClusterState> m_shown;
    UpgradeData m_releases;
    QAbstractButton *m_summary = nullptr;
    Label *m_share;
    Label *m_watched;
    BarStripView *m_days;
    CardLinesView *m_past;
    CardLinesView *m_coming;
    CardLinesView *m_spare;
    CardLinesView *m_membership;
    bool m_hasMembership = true;
    Job m_reading;
    Job m_readingReleases;
};

} // namespace rollcall
