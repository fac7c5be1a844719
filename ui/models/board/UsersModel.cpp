// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/board/UsersModel.h"

#include "diagnosis/UserImpact.h"
#include "health/model/SiteShape.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"
#include "history/samples/ObservationSamples.h"
#include "ui/models/Words.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {
constexpr qint64 MsPerMinute = 60'000;
constexpr double BusyPerMinute = 200;

bool isRequestedByRollcall(const ActivityState &activity)
{
    return activity.type->row.contains(u"check");
}

} // namespace

UsersModel::UsersModel(QObject *parent)
    : TextTable({tr("Activity"), tr("Last worked"), tr("Succeeded, last hour"), tr("A minute"), tr("Failed"),
                 tr("Mean time"), tr("Seen in")},
                {PerMinute, Failed, MeanTime}, parent)
{}

TextTable::Row UsersModel::rowFor(const ActivityState &activity) const
{
    using Lack = ActivityState::Lack;
    using Level = ActivityState::Level;
    const Activity &type = *activity.type;
    const QString word = activity.level == Level::Failing   ? tr("Failing")
                         : activity.level == Level::Slow    ? tr("Slow")
                         : activity.lack == Lack::Successes ? tr("No recent success")
                         : activity.lack == Lack::Attempts
                             ? (m_isMeasuring ? tr("Measuring…") : tr("No recent attempts"))
                             : words::stateWord(activity.state);
    const Severity severity = activity.state == State::Critical  ? Severity::Critical
                              : activity.state == State::Warning ? Severity::Warning
                                                                 : Severity::Info;
    const bool suffers = severity != Severity::Info;
    QStringList cells{activityTitle(type, words::wording()), {}};
    if (activity.failedShare && (suffers || activity.lack != Lack::Attempts)) {
        const double percent = 100 * *activity.failedShare;
        const double scale = percent < 10 || percent > 99 ? 10 : 1;
        cells << QString() << words::count(activity.perMinute.value_or(0))
              << tr("%1 %").arg(QLocale().toString(std::round(percent * scale) / scale))
              << (activity.meanMs ? words::latency(*activity.meanMs) : QString());
    } else if (activity.connections && !suffers) {
        cells << tr("%Ln connection(s)", nullptr, int(std::clamp(*activity.connections, 0.0, 1e9)));
    } else if (!suffers && activity.lack == Lack::Proof) {
        cells << (type.parts.isEmpty() ? tr("Only failures show") : tr("Shows only in the logs."));
    } else {
        cells << (!suffers && activity.lack == Lack::Metrics ? tr("No figures") : word);
    }
    return {figures::OfActivity + type.id, cells, word, int(severity)};
}

TextTable::Row UsersModel::smallRowFor(const ActivityState &activity) const
{
    const QMap<QString, QString> names{
        {u"access-log"_s, tr("access log")}, {u"metrics"_s, tr("metrics")}, {u"canary"_s, tr("test post")}};
    QStringList seen;
    for (const QString &witness : activity.witnesses) {
        if (names.contains(witness))
            seen << names[witness];
    }
    if (isRequestedByRollcall(activity) && activity.witnesses.contains(u"probe"))
        seen << tr("test request");
    Row made = rowFor(activity);
    made.cells.resize(LastWorked);
    made.cells.resize(SeenIn);
    made.cells << words::capital(seen.join(u", "));
    if (activity.lastSuccess.isValid()) {
        const Milliseconds age(std::max<qint64>(0, activity.lastSuccess.msecsTo(m_now)));
        made.cells[LastWorked] = age.count() < MsPerMinute
                                     ? tr("%1 ago").arg(words::age(age))
                                     : words::moment(activity.lastSuccess, m_now.toLocalTime().date()).chopped(3);
    } else if (!activity.failedShare) {
        made.cells[Course] = made.toolTip;
    }
    return made;
}

QString UsersModel::dropUntried()
{
    QStringList untried;
    bool seesUsers = false;
    std::erase_if(m_activities, [&](const ActivityState &each) {
        const bool isSeen = each.witnesses.contains(u"access-log") || each.witnesses.contains(u"metrics");
        seesUsers = seesUsers || isSeen;
        if (each.level != ActivityState::Level::Unknown || each.lack == ActivityState::Lack::Successes ||
            each.perMinute > 0 || (each.lastSuccess.isValid() && each.lastSuccess.secsTo(m_now) < 3600))
            return false;
        if (isSeen && !each.type->hasConnections && !isRequestedByRollcall(each))
            untried << activityTitle(*each.type, words::wording());
        return true;
    });
    if (!seesUsers)
        return tr("The requests of users are not seen right now. Setup lists the ways to see them.");
    return untried.isEmpty() ? QString() : tr("No attempt seen in the last hour: %1.").arg(untried.join(u", "));
}

void UsersModel::refresh(const OpenClusters &clusters, ClusterKey cluster)
{
    const ClusterStatePtr state = clusters.state(cluster);
    const qint64 now = state->utc.toMSecsSinceEpoch();
    const bool isOther = std::exchange(m_cluster, cluster) != cluster;
    if (isOther || now < m_readAt) {
        m_isCounted = m_isCounted && !isOther;
        m_isBusy = m_isBusy && !isOther;
        m_courses.clear();
        m_marks.clear();
        m_reading = {};
    }
    const bool isNew = std::exchange(m_shown, state).lock() != state;
    if (isNew) {
        m_activities = feltActivitiesOf(*state);
        m_lacksLogs = !clusters.isRecorded() && std::ranges::any_of(state->targets, [](const TargetStatePtr &each) {
            return each->settings.isNode() && each->facts.reachability.isLive() &&
                   (each->facts.log.status == LogFact::Status::NoAccess ||
                    each->facts.log.status == LogFact::Status::Forbidden);
        });
        m_isMeasuring = state->startedAt.isValid() && state->startedAt.msecsTo(state->utc) < MsPerMinute;
        const bool isCounted = std::ranges::any_of(state->targets, [](const TargetStatePtr &each) {
            return each->facts.traffic && current(each->facts.metrics);
        });
        m_isBusy |=
            std::ranges::any_of(m_activities, [](const ActivityState &each) { return each.perMinute > BusyPerMinute; });
        m_isCounted |= isCounted || m_isBusy;
        m_hasActivities = !m_activities.empty();
        m_now = state->utc;
        if (const bool isSmall = !m_isCounted || (!m_isBusy && isSingleServer(*state));
            std::exchange(m_isSmall, isSmall) != isSmall)
            Q_EMIT headerDataChanged(Qt::Horizontal, Course, Course);
        const bool hasFigures = isCounted || std::ranges::any_of(m_activities, [](const ActivityState &each) {
                                    return each.perMinute.has_value();
                                });
        std::vector<Coverage> aspects =
            hasFigures || clusters.isRecorded() ? std::vector<Coverage>() : coverageOf(*state);
        std::erase_if(aspects, [](const Coverage &each) { return each.aspect != Aspect::Metrics; });
        m_remedy = m_isSmall ? dropUntried()
                   : !aspects.empty() && !aspects.front().gap
                       ? tr("The metrics of these nodes do not count what users do.")
                       : gapsLine(words::wording(), *state, aspects);
        std::vector<Row> rows;
        for (const ActivityState &each : m_activities) {
            rows.push_back(m_isSmall ? smallRowFor(each) : rowFor(each));
            if (m_isSmall && each.lastSuccess.isValid()) // the canary's attempts are in no series
                m_marks[rows.back().key].insert(each.lastSuccess.toMSecsSinceEpoch() / MsPerMinute, false);
        }
        setRows(std::move(rows));
    }
    // A recording's series grow while its moment stands still.
    const bool isDue = clusters.isRecorded() ||
                       (isNew && ((m_isSmall ? m_marks.isEmpty() : m_courses.isEmpty()) || now - m_readAt >= 10'000));
    if (SeriesSource *source = clusters.series(cluster); source && rowCount() > 0 && isDue)
        readCourses(*source, now);
}

void UsersModel::readCourses(SeriesSource &source, qint64 now)
{

    m_readAt = now;
    SeriesQuery query{.keys = {}, .from = now - 60 * MsPerMinute, .to = now, .columns = 180};
    for (int i = 0; i < rowCount(); ++i)
        query.keys.push_back({row(i).key, figures::Succeeded});
    for (int i = 0; m_isSmall && i < rowCount(); ++i)
        query.keys[std::size_t(i)].metric = figures::Failed;
    m_reading = source.read(std::move(query), [this, now, isSmall = m_isSmall](SeriesAnswer &&answer) {
        if (isSmall)
            return takeMarks(answer);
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

/// The share of failures is stored only while there are attempts.
void UsersModel::takeMarks(const SeriesAnswer &answer)
{
    for (const SeriesLine &line : answer.lines) {
        QMap<qint64, bool> &minutes = m_marks[line.key.target];
        minutes.erase(minutes.begin(), minutes.lowerBound(m_readAt / MsPerMinute - 60));
        for (const SeriesPoint &point : line.points)
            minutes.insert(point.at / MsPerMinute, point.mean >= 50);
    }
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, Course), index(rowCount() - 1, Course), {Qt::DecorationRole});
}

bool UsersModel::isTroubled(const ActivityState &activity)
{
    return activity.state >= State::Warning || activity.lack == ActivityState::Lack::Successes;
}

QString UsersModel::summary(bool standsAlone) const
{
    QStringList working;
    for (const ActivityState &each : m_activities) {
        if (each.state == State::Ok)
            working << activityTitle(*each.type, words::wording());
    }
    if (working.isEmpty())
        return !standsAlone                   ? QString()
               : m_isMeasuring && m_isCounted ? tr("Measuring…")
                                              : tr("No recent user requests were seen");
    const Phrases phrases(words::wording().language(), nullptr);
    return tr("Working: %1").arg(phrases.list(working, 4));
}

std::vector<UsersModel::Mark> UsersModel::marks(int row) const
{
    const ActivityState &activity = m_activities[std::size_t(row)];
    const qint64 now = m_now.toMSecsSinceEpoch() / MsPerMinute;
    const qint64 worked = activity.lastSuccess.isValid() ? activity.lastSuccess.toMSecsSinceEpoch() / MsPerMinute : now;
    QMap<qint64, bool> minutes = m_marks.value(this->row(row).key);
    if (activity.level == ActivityState::Level::Failing)
        minutes.insert(now, true);
    std::vector<Mark> shown;
    for (auto each = minutes.lowerBound(now - 60); each != minutes.upperBound(now); ++each) {
        if (each.value() || each.key() <= worked)
            shown.push_back({1 - double(now - each.key()) / 60, each.value()});
    }
    return shown;
}

QString UsersModel::offer(int row) const
{
    return m_lacksLogs && this->row(row).cells[Course] == tr("Shows only in the logs.") ? tr("Allow reading them")
                                                                                        : QString();
}

QVariant UsersModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (m_isSmall && section == Course && orientation == Qt::Horizontal && role == Qt::DisplayRole)
        return tr("Last hour");
    return section == Course && orientation == Qt::Horizontal && role == Qt::DisplayRole && m_minutes < 60
               ? tr("Succeeded, last %1 min").arg(m_minutes)
               : TextTable::headerData(section, orientation, role);
}

QVariant UsersModel::data(const QModelIndex &index, int role) const
{
    if (role != Qt::AccessibleTextRole || !index.isValid() || (index.column() != Name && index.column() != Course))
        return TextTable::data(index, role);
    const Row &at = row(index.row());
    return index.column() == Name ? QString(at.cells[Name] + u", " + at.toolTip)
                                  : QString(at.cells[Course] + u' ' + offer(index.row())).trimmed();
}

} // namespace rollcall
