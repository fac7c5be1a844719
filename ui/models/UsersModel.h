// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/activities/ActivityStates.h"
#include "ui/models/OpenClusters.h"
#include "ui/models/TextTable.h"

#include <QPointF>

namespace rollcall {

/// A row for each activity of a cluster, at the moment that the window shows. Its key is the target of its series.
class UsersModel final : public TextTable
{
    Q_OBJECT

public:
    /// Where figures lack, the cell of `Course` says why.
    enum Column { Name, Course, PerMinute, Failed, MeanTime };

    explicit UsersModel(QObject *parent = nullptr);

    /// `cluster` must be open.
    void refresh(const OpenClusters &clusters, ClusterKey cluster);
    const std::vector<ActivityState> &activities() const { return m_activities; }
    /// Whether the cluster's metrics have counted any activity since it was chosen.
    bool isCounted() const { return m_isCounted; }
    /// What would give the missing figures; may be empty.
    const QString &remedy() const { return m_remedy; }
    /// Empty, unless the row needs the logs and they are not read.
    QString offer(int row) const;
    /// The successes of up to an hour, as lines in a square of size 1.
    QList<QList<QPointF>> course(int row) const { return m_courses.value(this->row(row).key); }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static Row rowFor(const ActivityState &activity);
    void readCourses(SeriesSource &source, qint64 now);

    ClusterKey m_cluster;
    std::weak_ptr<const ClusterState> m_shown;
    std::vector<ActivityState> m_activities;
    QHash<QString, QList<QList<QPointF>>> m_courses;
    QString m_remedy;
    qint64 m_readAt = 0;
    qint64 m_minutes = 60; ///< that the courses span
    Job m_reading;
    bool m_isCounted = false;
    bool m_lacksLogs = false;
};

} // namespace rollcall
