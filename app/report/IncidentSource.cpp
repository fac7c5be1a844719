// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentSource.h"
#include "base/Utc.h"
#include "guide/rollout/JournalFolder.h"
#include "history/CborMap.h"
#include "history/HistoryFolders.h"
#include "history/StoredHistory.h"
#include "history/samples/SampleFile.h"
#include "report/IncidentCharts.h"
#include "report/ReplayedHistory.h"
#include "watch/replay/ShortReplay.h"
#include <QFileInfo>
#include <limits>

namespace rollcall {

namespace {

/// Late enough for the checks to have run, but before the finding first went away.
ClusterStatePtr stateDuring(const IncidentCase &of, const QString &recording)
{
    const Incident &incident = of.incident;
    const auto gone = std::ranges::find_if(incident.course, [](const IncidentTurn &turn) { return !turn.severity; });
    const qint64 lasted = incident.openedAt.msecsTo(gone == incident.course.end() ? of.end() : gone->at);
    const QDateTime at =
        incident.openedAt.addMSecs(std::min<qint64>(300'000, gone == incident.course.end() ? lasted : lasted * 2 / 3));
    const auto moment = ShortReplay(recording, std::chrono::minutes(15), {}).read(at, {});
    const ClusterStatePtr state = moment ? moment.value().state : nullptr;
    return state && !state->isFirstSweep && state->utc >= incident.openedAt ? state : nullptr;
}

std::vector<MaintenanceWindow> lastOccurrences(const std::vector<MaintenanceWindow> &windows, qint64 from, qint64 to)
{
    std::vector<MaintenanceWindow> found;
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(to, Utc);
    for (const MaintenanceWindow &window : windows) {
        std::optional<MaintenanceWindow> last;
        for (auto next = window.next(QDateTime::fromMSecsSinceEpoch(from, Utc)); next && next->first <= end;
             next = window.next(next->second)) {
            last = window;
            std::tie(last->from, last->to) = *next;
        }
        if (last)
            found.push_back(*last);
    }
    std::ranges::stable_sort(found, std::greater(), &MaintenanceWindow::from);
    return found;
}

} // namespace

Result<IncidentSource> IncidentSource::ofRecording(const QString &path, bool maySkim, const std::function<bool()> &stop)
{
    Result<ReplayedHistory> read = ReplayedHistory::of(path, maySkim, stop);
    if (!read)
        return read.error();
    ReplayedHistory history = std::move(read).value();
    IncidentSource source;
    source.m_path = path;
    source.m_cluster = history.cluster;
    source.m_damage = history.damage;
    source.m_end = history.end;
    source.m_isRecording = true;
    source.m_series = std::move(history.series);
    source.m_uptime = std::move(history.uptime);
    source.endBy(QDateTime::currentDateTimeUtc(), history.incidents);
    source.setCases(history.incidents);
    return source;
}

Result<IncidentSource> IncidentSource::ofHistory(const QString &folder, const QString &cluster, const QDateTime &now)
{
    return ofPeriod(folder, cluster, 0, LatestUtc, now);
}

Result<IncidentSource> IncidentSource::ofPeriod(const QString &folder, const QString &cluster, qint64 from, qint64 to,
                                                const QDateTime &now)
{
    IncidentSource source;
    source.m_path = folder;
    source.m_cluster = cluster;
    const auto readIncidents = [&] {
        return storedhistory::incidents(folder, from - storedhistory::LongestAftermath, to,
                                        std::numeric_limits<int>::max(), &source.m_damage);
    };
    auto incidents = readIncidents();
    if (!incidents)
        return incidents.error();
    // An incident is told whole, also where it reaches beyond the period.
    bool lacksEffects = false;
    for (const Incident &each : incidents.value()) {
        const qint64 first = each.openedAt.toMSecsSinceEpoch();
        const qint64 last = each.isOpen() ? LatestUtc : each.closedAt.toMSecsSinceEpoch();
        lacksEffects |= each.key.isEmpty() && (first < from || last > to); // up to 0.4.0, they were stored apart
        from = std::min(from, first);
        to = std::max(to, last);
    }
    if (lacksEffects)
        incidents = readIncidents();
    if (!incidents)
        return incidents.error();
    source.setUptime(storedhistory::watched(folder, from, to, &source.m_damage));
    source.m_uptime = withHarms(std::move(source.m_uptime), incidents.value());
    // Not the present: nobody may have watched since.
    const qint64 watched = storedhistory::lastWatched(folder, now.toMSecsSinceEpoch());
    const QDateTime last = watched > 0 ? QDateTime::fromMSecsSinceEpoch(watched, Utc) : QDateTime();
    const auto recording = Replay::open(storedhistory::recordingIn(folder), {}, false);
    QDateTime end = std::max(last, recording ? recording.value()->end() : QDateTime());
    for (const Incident &each : incidents.value())
        end = std::max({end, each.openedAt, each.closedAt});
    for (const UptimeSpan &span : source.m_uptime)
        end = std::max(end, QDateTime::fromMSecsSinceEpoch(span.to, Utc));
    source.m_end = end;
    source.endBy(now, incidents.value(), last);
    source.setCases(incidents.value());
    return source;
}

IncidentSource IncidentSource::ofWatch(const QString &folder, const QString &cluster,
                                       const std::vector<Incident> &incidents, qint64 from, const QDateTime &now)
{
    IncidentSource source;
    source.m_path = folder;
    source.m_cluster = cluster;
    source.m_end = now;
    for (const Incident &each : incidents)
        from = std::min(from, each.openedAt.toMSecsSinceEpoch());
    source.setUptime(storedhistory::uptime(folder, from, LatestUtc, &source.m_damage));
    source.setCases(incidents);
    return source;
}

void IncidentSource::setUptime(Result<std::vector<UptimeSpan>> uptime)
{
    if (uptime)
        m_uptime = std::move(uptime).value();
    else if (QFileInfo::exists(storedhistory::incidentsIn(m_path)))
        m_damage = uptime.error().message;
}

/// Disregards what was stored while the clock was ahead, unless there is nothing else.
void IncidentSource::endBy(const QDateTime &now, const std::vector<Incident> &incidents, QDateTime last)
{
    if (m_end <= now)
        return;
    const auto take = [&](const QDateTime &from, const QDateTime &to) {
        if (from <= now)
            last = std::max({last, from, std::min(to, now)});
    };
    for (const UptimeSpan &span : m_uptime)
        take(QDateTime::fromMSecsSinceEpoch(span.from, Utc), QDateTime::fromMSecsSinceEpoch(span.to, Utc));
    for (const Incident &each : incidents)
        take(each.openedAt, each.closedAt);
    if (last.isValid())
        m_end = last;
}

void IncidentSource::setCases(const std::vector<Incident> &incidents)
{
    m_cases = casesOf(incidents, m_uptime, m_end);
    for (IncidentCase &each : m_cases) {
        each.cluster = m_cluster;
        each.isReplayed = m_isRecording;
    }
}

QDateTime IncidentSource::begin() const
{
    return std::min(m_uptime.empty() ? m_end : QDateTime::fromMSecsSinceEpoch(m_uptime.front().from, Utc),
                    m_cases.empty() ? m_end : m_cases.back().begin());
}

SeriesAnswer IncidentSource::series(SeriesQuery query, bool (*isWanted)(const QString &), QString *damage) const
{
    if (m_isRecording || m_path.isEmpty()) {
        const auto isOutside = [&query](const auto &each) { return each.at < query.from || each.at > query.to; };
        SeriesAnswer answer;
        std::ranges::remove_copy_if(m_series.events, std::back_inserter(answer.events), isOutside);
        for (const SeriesLine &line : m_series.lines) {
            if (isWanted(line.key.metric))
                std::erase_if(answer.lines.emplace_back(line).points, isOutside);
        }
        return answer;
    }
    const auto file = SampleFile::open(storedhistory::samplesIn(m_path), {}, {}, Database::Mode::ReadOnly);
    if (!file) {
        if (damage && QFileInfo(storedhistory::samplesIn(m_path)).size() > 0)
            *damage = file.error().message;
        return {};
    }
    for (const auto &[key, id] : file.value()->ids()) {
        if (isWanted(key.metric))
            query.keys.push_back(key);
    }
    SeriesAnswer answer = file.value()->read(query, {}, {});
    if (damage && damage->isEmpty())
        *damage = file.value()->damage();
    return answer;
}

IncidentCase IncidentSource::completed(IncidentCase incident, QString *damage) const
{
    incident.series = series({{}, incident.shownFrom(), incident.shownTo(), 2000}, isChartedInReports, damage);
    incident.during = stateDuring(incident, m_isRecording ? m_path : storedhistory::recordingIn(m_path));
    return incident;
}

std::vector<ProcedureCase> IncidentSource::procedures(qint64 from, qint64 to) const
{
    if (m_isRecording) {
        from = std::max(from, begin().toMSecsSinceEpoch());
        to = std::min(to, m_end.toMSecsSinceEpoch());
    }
    QMap<QString, qint64> names = m_path.isEmpty() ? QMap<QString, qint64>() : historyfolders::clusterNames(m_path);
    names.insert(m_cluster, to);
    std::vector<ProcedureCase> found;
    for (auto name = names.cbegin(); name != names.cend(); ++name)
        std::ranges::move(proceduresIn(journals::usualFolder(), name.key(), from, std::min(to, name.value())),
                          std::back_inserter(found));
    return found;
}

PeriodInput IncidentSource::period(qint64 from, qint64 to, const Wording &wording) const
{
    PeriodInput input{m_cluster, from, to};
    input.damage = m_damage;
    std::ranges::copy_if(m_uptime, std::back_inserter(input.uptime),
                         [&](const UptimeSpan &span) { return span.to >= from && span.from <= to; });
    const auto add = [&](const auto &each) {
        input.rows.emplace_back(accountRowOf(each, wording)).json = caseJson(each);
    };
    std::vector<MaintenanceWindow> windows;
    if (!m_isRecording && !m_path.isEmpty()) {
        if (auto stored = storedhistory::maintenance(m_path))
            windows = std::move(stored).value();
    }
    input.maintenance = lastOccurrences(windows, from, to);
    for (const IncidentCase &each : m_cases) {
        if (each.begin().toMSecsSinceEpoch() > to || each.end().toMSecsSinceEpoch() < from)
            continue;
        add(each);
        input.rows.back().isPlanned =
            each.incident.isInMaintenance &&
            isMaintained(windows, each.incident.targets, each.incident.first ? each.incident.first->at : each.begin());
    }
    std::ranges::for_each(procedures(from, to), add);
    std::ranges::stable_sort(input.rows, std::greater(), &AccountRow::begin);
    // Columns of exactly an hour are read from the hourly summaries.
    constexpr qint64 Hour = 3'600'000;
    const qint64 first = from / Hour;
    const qint64 hours = std::clamp<qint64>(to / Hour - first + 1, 1, 1'000'000);
    input.load = series(hours > 25 ? SeriesQuery{{}, first * Hour, (first + hours) * Hour, int(hours)}
                                   : SeriesQuery{{}, from, to, 300},
                        PeriodInput::isLoad, &input.damage);
    std::erase_if(input.load.events, [&](const HistoryEvent &event) { return event.at < from || event.at > to; });
    return input;
}

} // namespace rollcall
