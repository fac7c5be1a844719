// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/BarStrip.h"
#include "history/recording/MembershipHistory.h"
#include "platform/Job.h"
#include "ui/widgets/Card.h"

class QGridLayout;

namespace rollcall {

class BarStripView;
class CardLinesView;
class Timeline;

/// When each node was a member, and what changed: over the time strip's last day, up to the moment that is shown.
class MembershipCard final : public Card
{
    Q_OBJECT

public:
    /// `timeline` must outlive the card.
    MembershipCard(const Timeline &timeline, const Theme &theme, QWidget *parent);

    /// For another cluster.
    void forget();
    /// Whether the recording has state changes that are not being read yet.
    bool isOutdated() const;
    /// Reads the history if it is outdated; historyRead() follows then.
    void refresh(const ClusterState &state, const std::vector<TargetId> &nodes);
    /// Those that are shown, newest first.
    const std::vector<MembershipChange> &changes() const { return m_changes; }

Q_SIGNALS:
    void historyRead();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    /// The number of state changes, and the time of the newest.
    using Version = std::pair<std::size_t, QDateTime>;

    Version version() const;
    void read();
    /// Each bar shows the worst standing of any of the nodes in its time.
    BarStrip stripOf(const QString &name, const QStringList &nodes, const QStringList &times) const;
    void showStrips(const QStringList &nodes, const QDate &today);
    void showChanges(const QDate &today);

    const Timeline &m_timeline;
    const Theme &m_theme;
    QGridLayout *m_grid;
    std::vector<std::pair<Label *, BarStripView *>> m_strips;
    CardLinesView *m_lines;

    MembershipHistory m_history;
    std::optional<Version> m_version; ///< of m_history; absent: not read yet
    Job m_reading;
    qint64 m_from = 0;
    qint64 m_to = 0;
    std::vector<MembershipChange> m_changes;
};

} // namespace rollcall
