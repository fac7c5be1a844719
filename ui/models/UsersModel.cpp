// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/UsersModel.h"

#include "health/wording/CoverageWording.h"
#include "history/samples/ObservationSamples.h"
#include "ui/models/Words.h"

namespace rollcall {

UsersModel::UsersModel(QObject *parent)
    : TextTable({tr("Activity"), tr("Succeeded, last hour"), tr("A minute"), tr("Failed"), tr("Mean time")},
                {PerMinute, Failed, MeanTime}, parent)
{}

TextTable::Row UsersModel::rowFor(const ActivityState &activity)
{
    using Lack = ActivityState::Lack;
    using Level = ActivityState::Level;
    const Activity &type = *activity.type;
    const QString word = activity.level == Level::Failing   ? tr("Failing")
                         : activity.level == Level::Slow    ? tr("Slow")
                         : activity.lack == Lack::Successes ? tr("No recent success")
                         : activity.lack == Lack::Attempts  ? tr("No recent attempts")
                                                            : words::stateWord(activity.state);
    const Severity severity = activity.state == State::Critical  ? Severity::Critical
                              : activity.state == State::Warning ? Severity::Warning
                                                                 : Severity::Info;
    const bool suffers = severity != Severity::Info;
    QStringList cells{activityTitle(type, words::wording())};
    if (activity.failedShare && (suffers || activity.lack != Lack::Attempts)) {
        const double percent = 100 * *activity.failedShare;
        const double scale = percent < 10 || percent > 99 ? 10 : 1;
        cells << QString() << words::count(activity.perMinute.value_or(0))
              << tr("%1 %").arg(QLocale().toString(std::round(percent * scale) / scale))
              << (activity.meanMs ? words::latency(*activity.meanMs) : QString());
    } else if (activity.connections) {
        cells << tr("%Ln connection(s)", nullptr, int(std::clamp(*activity.connections, 0.0, 1e9)));
    } else if (!suffers && activity.lack == Lack::Proof) {
        cells << (type.parts.isEmpty() ? tr("Only failures show") : tr("Shows only in the logs."));
    } else {
        cells << (!suffers && activity.lack == Lack::Metrics ? tr("No figures") : word);
    }
    return {figures::OfActivity + type.id, cells, word, int(severity)};
}

void UsersModel::refresh(const OpenClusters &clusters, ClusterKey cluster)
{
    const ClusterStatePtr state = clusters.state(cluster);
    const qint64 now = state->utc.toMSecsSinceEpoch();
    const bool isOther = std::exchange(m_cluster, cluster) != cluster;
    if (isOther || now < m_readAt) {
        m_isCounted = m_isCounted && !isOther;
        m_courses.clear();
        m_reading = {};
    }
    const bool isNew = std::exchange(m_shown, state).lock() != state;
    if (isNew) {
        // The stable state of a past moment may be a stored one, which has findings but no facts.
        ClusterState seen = *state;
        seen.findings = stableOf(*state).findings;
        seen.stable.reset();
        m_activities = activitiesOf(clusters.isRecorded() ? seen : *state);
        m_lacksLogs = !clusters.isRecorded() && std::ranges::any_of(state->targets, [](const TargetStatePtr &each) {
            return each->settings.isNode() && each->facts.reachability.isLive() &&
                   each->facts.log.status != LogFact::Status::Read;
        });
        const bool isCounted = std::ranges::any_of(state->targets, [](const TargetStatePtr &each) {
            return each->facts.traffic && current(each->facts.metrics);
        });
        m_isCounted |= isCounted;
        std::vector<Coverage> aspects =
            isCounted || clusters.isRecorded() ? std::vector<Coverage>() : coverageOf(*state);
        std::erase_if(aspects, [](const Coverage &each) { return each.aspect != Aspect::Metrics; });
        m_remedy = !aspects.empty() && !aspects.front().gap
                       ? tr("The metrics of these nodes do not count what users do.")
                       : gapsLine(words::wording(), *state, aspects);
        std::vector<Row> rows;
        std::ranges::transform(m_activities, std::back_inserter(rows), rowFor);
        setRows(std::move(rows));
    }
    // A recording's series grow while its moment stands still.
    const bool isDue = clusters.isRecorded() || (isNew && (m_courses.isEmpty() || now - m_readAt >= 10'000));
    if (SeriesSource *source = clusters.series(cluster); source && m_isCounted && isDue)
        readCourses(*source, now);
}

void UsersModel::readCourses(SeriesSource &source, qint64 now)
{
    constexpr qint64 MsPerMinute = 60'000;
    m_readAt = now;
    SeriesQuery query{.keys = {}, .from = now - 60 * MsPerMinute, .to = now, .columns = 180};
    for (int i = 0; i < rowCount(); ++i)
        query.keys.push_back({row(i).key, figures::Succeeded});
    m_reading = source.read(std::move(query), [this, now](SeriesAnswer &&answer) {
        qint64 minutes = 1;
        for (const SeriesLine &line : answer.lines)
            minutes = std::max(minutes, line.points.empty() ? 0 : 1 + (now - line.points.front().at) / MsPerMinute);
        if (std::exchange(m_minutes, minutes) != minutes)
            Q_EMIT headerDataChanged(Qt::Horizontal, Course, Course);
        const auto before = std::exchange(m_courses, {});
        for (const auto &[key, tier, points] : answer.lines) {
            const double highest = points.empty() ? 0 : std::ranges::max(points, {}, &SeriesPoint::mean).mean;
            for (const SeriesPoint &point : points) {
                QList<QList<QPointF>> &lines = m_courses[key.target];
                (lines.isEmpty() || point.isAfterGap ? lines.emplaceBack() : lines.last())
                    << QPointF(1 - double(now - point.at) / double(minutes * MsPerMinute),
                               1 - point.mean / std::max(1.0, highest));
            }
        }
        if (m_courses != before && rowCount() > 0)
            Q_EMIT dataChanged(index(0, Course), index(rowCount() - 1, Course), {Qt::DecorationRole});
    });
}

QString UsersModel::offer(int row) const
{
    return m_lacksLogs && this->row(row).cells[Course] == tr("Shows only in the logs.") ? tr("Allow reading them")
                                                                                        : QString();
}

QVariant UsersModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return section == Course && orientation == Qt::Horizontal && role == Qt::DisplayRole && m_minutes < 60
               ? tr("Succeeded, last %1 min").arg(m_minutes)
               : TextTable::headerData(section, orientation, role);
}

QVariant UsersModel::data(const QModelIndex &index, int role) const
{
    if (role != Qt::AccessibleTextRole || !index.isValid() || index.column() > Course)
        return TextTable::data(index, role);
    const Row &at = row(index.row());
    return index.column() == Name ? QString(at.cells[Name] + u", " + at.toolTip)
                                  : QString(at.cells[Course] + u' ' + offer(index.row())).trimmed();
}

} // namespace rollcall
