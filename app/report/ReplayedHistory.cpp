// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/ReplayedHistory.h"

#include "diagnosis/EventDetector.h"
#include "history/samples/ObservationSamples.h"
#include "incidents/IncidentTracker.h"
#include "report/IncidentCharts.h"
#include "report/period/PeriodInput.h"
#include "watch/replay/Replay.h"

#include <QFileInfo>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class HistoryReplay
{
public:
    explicit HistoryReplay(Replay &replay) : m_replay(replay)
    {
        replay.setListener(std::bind_front(&HistoryReplay::observe, this));
    }

    void allowSkimming()
    {
        const auto changes = m_replay.changes();
        const auto gaps = m_replay.gaps(std::chrono::minutes(2));
        if (changes && gaps) {
            m_changes = changes.value();
            m_gaps = gaps.value();
        }
    }

    /// Reads to the end. False if skimming led to another state than the watch had.
    Result<bool> run()
    {
        bool hasSkimmed = false;
        bool isAstray = false;
        // Returns whether the very next moment is wanted.
        const auto arrive = [&] {
            const ClusterStatePtr state = m_replay.state();
            hasSkimmed |= m_stride > 0;
            take(*state);
            isAstray = hasSkimmed && differsFromRecorded(*state);
            m_stride = std::max<qint64>(0, strideAt(state->utc));
            return !isAstray && m_stride == 0;
        };
        while (!isAstray) {
            if (m_stride > 0) {
                const Result<bool> skimmed = m_replay.skim(m_replay.state()->utc.addMSecs(m_stride));
                if (!skimmed)
                    return false;
                if (skimmed.value()) {
                    arrive();
                    continue;
                }
            }
            m_stride = 0;
            const Result<bool> went = m_replay.next(arrive);
            if (!went)
                return went.error();
            if (!went.value())
                return true;
        }
        return false;
    }

    ReplayedHistory finish()
    {
        std::ranges::move(m_tracker.open(), std::back_inserter(m_history.incidents));
        for (const auto &[start, span] : m_uptime)
            m_history.uptime.push_back(span);
        m_history.uptime = withHarms(std::move(m_history.uptime), m_history.incidents);
        for (auto &[key, points] : m_points)
            m_history.series.lines.push_back({key, Tier::Raw, std::move(points)});
        return std::move(m_history);
    }

private:
    /// How far to jump. Every moment around a recorded change is read, and one a minute in the half hour before it, so
    /// that the rules learn what is usual.
    qint64 strideAt(const QDateTime &utc) const
    {
        constexpr qint64 Minute = 60'000;
        constexpr qint64 Near = 6 * Minute;
        const auto next = std::ranges::upper_bound(m_changes, utc, {}, &RecordedChange::utc);
        if (next == m_changes.begin() || next[-1].utc.msecsTo(utc) < Near)
            return 0;
        const qint64 calm = next == m_changes.end() ? utc.msecsTo(m_replay.end()) : utc.msecsTo(next->utc) - Near;
        const auto gap = std::ranges::upper_bound(m_gaps, utc, {}, &RecordingGap::end);
        return std::min(
            {calm, calm > 30 * Minute ? 5 * Minute : Minute, gap == m_gaps.end() ? calm : utc.msecsTo(gap->begin)});
    }

    bool differsFromRecorded(const ClusterState &state) const
    {
        const auto next = std::ranges::upper_bound(m_changes, state.utc, {}, &RecordedChange::utc);
        const qint64 slack = 5000 + (3 * state.file->interval + state.file->retryAfter).count();
        return next != m_changes.begin() && !state.isFirstSweep && next[-1].utc.msecsTo(state.utc) > slack &&
               (next == m_changes.end() || state.utc.msecsTo(next->utc) > slack) &&
               next[-1].state != state.confirmedState();
    }

    void observe(const Observation &observation, const QString &target, const QDateTime &utc)
    {
        const qint64 longest = std::max(m_interval, observation.spec->interval).count() * 5 / 2 + m_stride;
        for (const Sample &sample : figuresOf(observation, target, utc.toMSecsSinceEpoch())) {
            if (!isChartedInReports(sample.key.metric) && !PeriodInput::isLoad(sample.key.metric))
                continue;
            if (auto &points = m_points[sample.key]; points.empty() || points.back().at < sample.at)
                points.push_back({sample.at, sample.value, sample.value, sample.value, 1,
                                  !points.empty() && sample.at - points.back().at > longest});
        }
    }

    void take(const ClusterState &state)
    {
        m_history.cluster = state.file->name;
        m_interval = state.file->interval;
        // Each run of the watch has its own digests of hidden settings.
        if (std::exchange(m_startedAt, state.startedAt) != state.startedAt)
            m_detector = {};
        std::ranges::move(m_detector.take(state), std::back_inserter(m_history.series.events));
        if (!m_tracker.isDue(state))
            return;
        for (IncidentChange &change : m_tracker.take(state, m_stride > 0)) {
            if (change.kind == IncidentChange::Kind::Closed)
                m_history.incidents.push_back(std::move(change.incident));
        }
        for (const UptimeSpan &span : m_tracker.uptime().changed())
            m_uptime[span.from] = span;
    }

    Replay &m_replay;
    std::vector<RecordedChange> m_changes;
    std::vector<RecordingGap> m_gaps;
    qint64 m_stride = 0; ///< of the current step, in milliseconds; 0: to the very next moment
    Milliseconds m_interval{0};
    IncidentTracker m_tracker;
    std::map<qint64, UptimeSpan> m_uptime; ///< by start
    EventDetector m_detector;
    QDateTime m_startedAt;
    std::map<SeriesKey, std::vector<SeriesPoint>> m_points;
    ReplayedHistory m_history;
};

} // namespace

Result<ReplayedHistory> ReplayedHistory::of(const QString &path, bool maySkim, const std::function<bool()> &stop)
{
    // In a larger file, damage shows when reading gets there.
    constexpr qint64 LargestChecked = 50'000'000;
    const auto opened = Replay::open(path, stop, !maySkim || QFileInfo(path).size() <= LargestChecked);
    if (!opened)
        return opened.error();
    Replay &replay = *opened.value();
    HistoryReplay reading(replay);
    if (maySkim && replay.begin().secsTo(replay.end()) > 1800)
        reading.allowSkimming();
    const Result<bool> read = reading.run();
    if (read && !read.value())
        return of(path, false, stop);
    if (!read && !replay.state())
        return read.error();
    ReplayedHistory history = reading.finish();
    history.end = read ? replay.end() : replay.state()->utc;
    if (!read)
        history.damage = u"%1; it was read up to %2"_s.arg(read.error().message, history.end.toString(Qt::ISODate));
    return history;
}

} // namespace rollcall
