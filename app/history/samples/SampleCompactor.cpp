// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleCompactor.h"
#include "history/samples/SampleLines.h"

#include <QSqlQuery>
#include <QVariant>
#include <algorithm>

// Tidies a SampleFile in slices: folds hours into chunks, rolls up days into minutes and hours, and deletes old data.
// The rows of the tail are deleted last, so that after a kill everything can be repeated from them.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using SteadyClock = std::chrono::steady_clock;

/// Commits between two checkpoints, which move committed data from the log into the file. A slice counts as several
/// commits, because it writes as much as several sweeps.
constexpr int CommitsBetweenCheckpoints = 64;
constexpr int CommitsOfSlice = 4;
constexpr std::size_t RowsAtOnce = 64;
constexpr int TailRowsAtOnce = 128;

constexpr const char *ForgetChunks =
    "DELETE FROM chunk WHERE id IN (SELECT id FROM chunk WHERE series = ? AND tier = ? AND period <= ? LIMIT 64)";
constexpr const char *ForgetEvents = "DELETE FROM event WHERE id IN (SELECT id FROM event WHERE at < ? LIMIT 64)";

/// A different moment early in the hour for each target, so that they are not all folded at once.
qint64 staggerOf(const QString &target)
{
    return static_cast<qint64>(qHash(target, 0) % 300) * 1000;
}

bool isEarlier(const RawSample &a, const RawSample &b)
{
    return a.at < b.at;
}

} // namespace

void SampleCompactor::setRetention(const Retention &retention)
{
    if (retention == m_retention)
        return;
    m_retention = retention;
    for (auto &[name, target] : m_tables.targets())
        target.forgets = true;
}

void SampleCompactor::setAgeLimit(qint64 limit)
{
    // Catches up on what the former limit held back.
    for (auto &[name, target] : m_tables.targets())
        target.forgets = target.forgets || m_ageLimit < std::min(limit, target.forgottenAt);
    m_ageLimit = limit;
}

std::optional<SampleCompactor::Job> SampleCompactor::nextJob(qint64 now) const
{
    for (const auto &[name, target] : m_tables.targets()) {
        const bool isDue = target.oldest != 0 && now >= beginOf(target.oldest, HourMs) + HourMs + staggerOf(name);
        // A node that was removed has nothing to fold, but its old data must still expire. Nor does a new day
        // come to a target that was rolled up while the clock was ahead.
        const bool isLeft = (target.oldest == 0 || target.rolledUntil > now) && !target.series.empty() &&
                            std::abs(now - target.forgottenAt) >= DayMs;
        if (!isDue && !target.forgets && !isLeft)
            continue;
        Job job{.target = name, .now = now, .agedUntil = std::min(now, m_ageLimit), .series = target.series};
        if (!isDue) {
            job.step = Job::Step::Forget;
            return job;
        }
        job.until = beginOf(now, HourMs);
        job.lastRow = target.rows.empty() ? 0 : target.rows.back().id;
        job.day = beginOf(target.oldest, DayMs);
        job.end = beginOf(job.until, DayMs);
        job.hasNewDay = target.rolledUntil < job.end;
        return job;
    }
    return std::nullopt;
}

SampleCompactor::Tidied SampleCompactor::tidy(qint64 now, std::chrono::microseconds slice)
{
    if (m_tables.commits() >= CommitsBetweenCheckpoints) {
        m_tables.resetCommits();
        std::unique_ptr<QSqlQuery> result;
        if (!m_tables.run("PRAGMA wal_checkpoint(PASSIVE)", {}, &result))
            return Tidied::Failed;
        return Tidied::Checkpoint;
    }
    if (!m_job)
        m_job = nextJob(now);
    if (!m_job) {
        // The rows of all targets share their pages. Deleting them target by target would write each page many times.
        if (m_foldedRows.empty() || !isAllFolded(now))
            return Tidied::All;
        return dropSomeFolded() ? Tidied::Part : Tidied::Failed;
    }
    const auto end = SteadyClock::now() + slice;
    bool isGood = m_tables.begin();
    if (isGood) {
        do
            isGood = advance(*m_job);
        while (isGood && m_job->step != Job::Step::Over && SteadyClock::now() < end);
        isGood = m_tables.finish(isGood);
    }
    if (!isGood) {
        m_job.reset(); // starts over once there is space again
        makeRoom();
        return Tidied::Failed;
    }
    m_tables.addCommits(CommitsOfSlice - 1);
    takeHold(*m_job);
    if (m_job->step == Job::Step::Over)
        m_job.reset();
    return Tidied::Part;
}

void SampleCompactor::takeHold(Job &job)
{
    SampleTables::Target &target = m_tables.targets()[job.target];
    for (const qint64 id : job.folded) {
        auto &tail = m_tables.series()[id].tail;
        tail.erase(tail.begin(), std::lower_bound(tail.begin(), tail.end(), RawSample{job.until, 0}, isEarlier));
    }
    job.folded.clear();
    // Set before the first raw samples are deleted, so that a chart drawn between two slices finds the
    // data in the coarser tiers.
    const bool isMarked = job.until != 0 && job.step > Job::Step::Mark;
    if (isMarked)
        target.rolledUntil = std::max(target.rolledUntil, job.end);
    if (job.step != Job::Step::Over)
        return;
    target.forgets = job.agedUntil < std::min(job.now, m_ageLimit);
    if (job.hasNewDay || !isMarked)
        target.forgottenAt = job.now;
    if (!isMarked)
        return;
    // A row that extends into the current hour stays until that hour is over; its older part is then folded again.
    // Samples that arrived during this job are in later rows.
    std::erase_if(target.rows, [&](const SampleTables::Row &row) {
        return row.id <= job.lastRow && row.newest < job.until && m_foldedRows.insert(row.id).second;
    });
    target.oldest = 0;
    for (const qint64 id : target.series) {
        const auto &tail = m_tables.series()[id].tail;
        if (!tail.empty())
            target.oldest = target.oldest == 0 ? tail.front().at : std::min(target.oldest, tail.front().at);
    }
}

bool SampleCompactor::advance(Job &job)
{
    switch (job.step) {
    case Job::Step::Fold:
        return foldNext(job);
    case Job::Step::Roll:
        return rollNext(job);
    case Job::Step::Mark:
        // Written before the tail is deleted: without the tail, a later start would not return to this job.
        job.step = job.hasNewDay ? Job::Step::Forget : Job::Step::Over;
        return !job.hasNewDay ||
               m_tables.run("INSERT OR REPLACE INTO rolled(target, until) VALUES (?, ?)", {job.target, job.end});
    case Job::Step::Forget:
        return forgetNext(job);
    case Job::Step::ForgetEvents: {
        bool isAll = false;
        const bool isGood = forgetSome(ForgetEvents, {job.agedUntil - qint64(m_retention.hour.count())}, &isAll);
        if (isAll)
            job.step = Job::Step::Over;
        return isGood;
    }
    case Job::Step::Over:
        return true;
    }
    return true;
}

bool SampleCompactor::foldNext(Job &job)
{
    if (job.next == job.series.size()) {
        job.next = 0;
        job.step = Job::Step::Roll;
        return true;
    }
    const qint64 id = job.series[job.next++];
    const auto &tail = m_tables.series()[id].tail;
    auto at = tail.begin();
    while (at != tail.end() && at->at < job.until) {
        const qint64 hour = beginOf(at->at, HourMs);
        const auto end = std::lower_bound(at, tail.end(), RawSample{hour + HourMs, 0}, isEarlier);
        if (!mergeHour(id, hour, {at, end}))
            return false;
        at = end;
    }
    job.folded.push_back(id);
    return true;
}

bool SampleCompactor::rollNext(Job &job)
{
    const SampleTables::Target &target = m_tables.targets()[job.target];
    // Covers completed days and days with late samples. Days that were already rolled up and whose raw samples are
    // being deleted are skipped, because the coarser tiers are more complete.
    const bool isWhole = job.day >= job.now - qint64(m_retention.raw.count());
    const bool isWanted = isWhole || job.day >= target.rolledUntil;
    if (job.day >= job.end || job.day > target.newest) {
        job.next = 0;
        job.step = Job::Step::Mark;
        return true;
    }
    if (!isWanted || job.next == job.series.size()) {
        job.next = 0;
        job.restarts.reset();
        job.day += DayMs;
        return true;
    }
    if (!job.restarts)
        job.restarts = SampleReader::restartsIn(m_reader.eventsOf(job.day - HourMs, job.day + DayMs))[job.target];
    return rollUp(job.series[job.next++], job.day, *job.restarts);
}

bool SampleCompactor::isAllFolded(qint64 now) const
{
    return std::ranges::all_of(m_tables.targets(), [hour = beginOf(now, HourMs)](const auto &entry) {
        return entry.second.oldest == 0 || entry.second.oldest >= hour;
    });
}

bool SampleCompactor::dropSomeFolded()
{
    const auto end = std::ranges::next(m_foldedRows.begin(), TailRowsAtOnce, m_foldedRows.end());
    const auto drop = [this](qint64 row) { return m_tables.run("DELETE FROM tail WHERE id = ?", {row}); };
    if (!m_tables.begin() || !m_tables.finish(std::all_of(m_foldedRows.begin(), end, drop)))
        return false;
    m_tables.addCommits(CommitsOfSlice - 1);
    m_foldedRows.erase(m_foldedRows.begin(), end);
    return true;
}

void SampleCompactor::makeRoom()
{
    const QSqlError why = m_tables.error();
    bool isGood = storeTroubleOf(why) == StoreTrouble::Full;
    while (isGood && !m_foldedRows.empty())
        isGood = dropSomeFolded();
    m_tables.setError(why);
}

bool SampleCompactor::forgetSome(const char *statement, const QVariantList &values, bool *isAll)
{
    if (!m_tables.run(statement, values))
        return false;
    *isAll = m_tables.rowsAffected(statement) < static_cast<int>(RowsAtOnce);
    return true;
}

bool SampleCompactor::forgetNext(Job &job)
{
    constexpr std::size_t Tiers = 3;
    if (job.next == job.series.size() * Tiers) {
        job.step = Job::Step::ForgetEvents;
        return true;
    }
    const auto tier = static_cast<Tier>(job.next % Tiers);
    const qint64 kept = (tier == Tier::Raw      ? m_retention.raw
                         : tier == Tier::Minute ? m_retention.minute
                                                : m_retention.hour)
                            .count();
    bool isAll = false;
    const bool isGood = forgetSome(
        ForgetChunks, {job.series[job.next / Tiers], static_cast<int>(tier), job.agedUntil - kept - periodOf(tier)},
        &isAll);
    if (isAll)
        ++job.next;
    return isGood;
}

bool SampleCompactor::mergeHour(qint64 series, qint64 hour, std::span<const RawSample> samples)
{
    static constexpr const char *Insert = "INSERT OR IGNORE INTO chunk(tier, series, period, body) VALUES (?, ?, ?, ?)";
    if (!m_tables.run(Insert, {static_cast<int>(Tier::Raw), series, hour, samplecodec::encodeRaw(samples)}))
        return false;
    if (m_tables.rowsAffected(Insert) == 1)
        return true;
    std::vector<RawSample> all = m_reader.rawOf(series, hour, hour + HourMs - 1);
    all.insert(all.end(), samples.begin(), samples.end());
    putInOrder(all);
    return m_tables.writeChunk(Tier::Raw, series, hour, samplecodec::encodeRaw(all));
}

bool SampleCompactor::rollUp(qint64 series, qint64 day, std::span<const qint64> restarts)
{
    const qint64 begin = day - HourMs; // the hour before shows whether the day starts with a gap or a restart
    const std::vector<RawSample> samples = m_reader.rawOf(series, begin, day + DayMs - 1);
    const auto isOfDay = [day](const SeriesPoint &point) { return point.at >= day; };
    std::vector<SeriesPoint> points = pointsOf(samples);
    std::size_t first = 0;
    if (!points.empty() && !isOfDay(points.front())) {
        first = 1;
    } else if (const auto older = lastBefore(series, day)) {
        points.insert(points.begin(), *older);
        first = 1;
    }
    markBreaks(points, first, 0, restarts, m_tables.series()[series].key.metric.endsWith(u"_total"_s));
    points.erase(points.begin(), std::ranges::find_if(points, isOfDay));
    if (points.empty())
        return true;
    const auto hours = rolledUp(points, HourMs);
    return m_tables.writeChunk(Tier::Minute, series, day, samplecodec::encodeSpans(rolledUp(points, MinuteMs))) &&
           mergeSpans(series, Tier::Hour, beginOf(day, periodOf(Tier::Hour)), day, day + DayMs, hours);
}

std::optional<SeriesPoint> SampleCompactor::lastBefore(qint64 series, qint64 day)
{
    for (const Tier tier : {Tier::Minute, Tier::Hour}) {
        // However long ago it was: the machine may have been off for weeks.
        std::unique_ptr<QSqlQuery> row;
        if (!m_tables.run("SELECT max(period) FROM chunk WHERE series = ? AND tier = ? AND period < ?",
                          {series, static_cast<int>(tier), day}, &row) ||
            !row->next() || row->value(0).isNull())
            continue;
        const auto spans = m_reader.spansOf(tier, series, row->value(0).toLongLong(), day - 1);
        if (spans.empty())
            continue;
        SeriesPoint last = spans.back();
        last.at += lengthOf(tier); // data is known up to the end of the span
        return last;
    }
    return std::nullopt;
}

bool SampleCompactor::mergeSpans(qint64 series, Tier tier, qint64 period, qint64 begin, qint64 end,
                                 std::span<const SeriesPoint> points)
{
    std::vector<SeriesPoint> all = m_reader.spansOf(tier, series, period, period + periodOf(tier) - 1);
    std::erase_if(all, [&](const SeriesPoint &point) { return point.at >= begin && point.at < end; });
    all.insert(all.end(), points.begin(), points.end());
    std::ranges::stable_sort(all, {}, &SeriesPoint::at);
    return m_tables.writeChunk(tier, series, period, samplecodec::encodeSpans(all));
}

} // namespace rollcall
