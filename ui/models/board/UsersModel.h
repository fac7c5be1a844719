// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/summary/ActivityStates.h"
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
    enum Column { Name, LastWorked, Course, PerMinute, Failed, MeanTime, SeenIn };
    /// A minute with attempts.
    struct Mark
    {
        double place; ///< in the last hour, from 0 to 1
        bool hasFailed;
    };

    explicit UsersModel(QObject *parent = nullptr);

    /// `cluster` must be open.
    void refresh(const OpenClusters &clusters, ClusterKey cluster);
    const std::vector<ActivityState> &activities() const { return m_activities; }
    /// Whether the cluster's metrics have counted any activity since it was chosen.
    bool isCounted() const { return m_isCounted; }
    /// Whether rates would say little or are not known. Then only what was tried has a row, which tells when it worked.
    bool isSmall() const { return m_isSmall; }
    /// Whether the product has activities, with rows or without.
    bool hasActivities() const { return m_hasActivities; }
    /// Whether it fails, is slow, or has stopped succeeding.
    static bool isTroubled(const ActivityState &activity);
    /// Names what was seen to work and, if it `standsAlone`, the essential activities that were not.
    QString summary(bool standsAlone) const;
    std::vector<Mark> marks(int row) const;
    /// What would give the missing figures, or which activities have no row; may be empty.
    const QString &remedy() const { return m_remedy; }
    /// Empty, unless the row needs the logs and they are not read.
    QString offer(int row) const;
    /// The successes of up to an hour, as lines in a square of size 1.
    QList<QList<QPointF>> course(int row) const { return m_courses.value(this->row(row).key); }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    Row rowFor(const ActivityState &activity) const;
    Row smallRowFor(const ActivityState &activity) const;
    /// Returns the line that stands for them.
    QString dropUntried();
    void takeMarks(const SeriesAnswer &answer);
    void readCourses(SeriesSource &source, qint64 now);

    ClusterKey m_cluster;
    std::weak_ptr<const ClusterState> m_shown;
    std::vector<ActivityState> m_activities;
    QHash<QString, QList<QList<QPointF>>> m_courses;
    QHash<QString, QMap<qint64, bool>> m_marks; ///< by key and minute of the epoch: whether most attempts failed
    QDateTime m_now;
    QString m_remedy;
    qint64 m_readAt = 0;
    qint64 m_minutes = 60; ///< that the courses span
    Job m_reading;
    bool m_isCounted = false;
    bool m_isBusy = false;
    bool m_isSmall = false;
    bool m_hasActivities = false;
    bool m_lacksLogs = false;
    bool m_isMeasuring = false; ///< the watch is too young to have rates
};

} // namespace rollcall
