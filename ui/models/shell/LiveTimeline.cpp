// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/LiveTimeline.h"

#include "base/Utc.h"
#include "history/StoredHistory.h"
#include "history/recording/FlightRecorder.h"
#include "platform/BackgroundTask.h"
#include "ui/models/shell/FetchedMoments.h"
#include "watch/replay/MomentReader.h"
#include "watch/replay/StoredBoard.h"

#include <array>

namespace rollcall {

namespace {

using namespace std::chrono_literals;

/// The timeline grows with the recording, so that its first minutes are wider than a pixel.
constexpr std::array<std::chrono::seconds, 4> Lengths{15min, 1h, 6h, 24h};

} // namespace

LiveTimeline::LiveTimeline(OpenClusters &live, Clock &clock, QObject *parent) : Timeline(clock, parent), m_live(live)
{
    connect(&live, &OpenClusters::opened, this, &OpenClusters::opened);
    connect(&live, &OpenClusters::closed, this, [this](ClusterKey key) {
        if (key == m_cluster) {
            // Listeners must hear that it is closed before they hear anything else.
            const QSignalBlocker quiet(this);
            select({});
        }
        Q_EMIT closed(key);
        Q_EMIT playingChanged();
        Q_EMIT readOn();
    });
    connect(&live, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster && m_history)
            follow();
        if (!isPast(key))
            Q_EMIT changed(key);
    });
    connect(this, &LiveTimeline::answersWanted, this, &LiveTimeline::readDetails, Qt::QueuedConnection);
}

LiveTimeline::~LiveTimeline() = default;

void LiveTimeline::select(ClusterKey cluster)
{
    if (cluster == m_cluster)
        return;
    toEnd();
    m_cluster = cluster;
    m_history = cluster.isValid() ? m_live.history(cluster) : nullptr;
    disconnect(m_listening);
    disconnect(m_listeningFills);
    m_readingOutline = {};
    m_outline = m_own = {};
    m_moment = m_shown = m_readTo = m_end = {};
    if (!m_history) {
        Q_EMIT readOn();
        return;
    }
    m_listening = connect(&m_history->recorder(), &FlightRecorder::changed, this, &LiveTimeline::readOutline);
    m_listeningFills = connect(&m_history->series(), &SeriesSource::backfilled, this, &LiveTimeline::readOutline);
    extendTo(m_history->utc());
    readOutline();
}

QString LiveTimeline::file() const
{
    return m_history ? storedhistory::recordingIn(m_history->folder()) : QString();
}

Milliseconds LiveTimeline::shortestGap() const
{
    const auto file = m_live.state(m_cluster)->file;
    if (m_history && m_history->answerFetch()) // the recorder may have seen an incident in a short one, too
        return std::max<Milliseconds>(std::chrono::seconds(20), 2 * file->interval + file->timeout);
    return std::max<Milliseconds>(RecordingReader::ShortestGap, 2 * file->interval);
}

/// Only reads the recording again if a gap may have begun or ended.
void LiveTimeline::follow()
{
    const QDateTime now = m_history->utc();
    const bool isPaused = m_live.state(m_cluster)->isPaused;
    const bool isWriting = m_history->recorder().trouble() == StoreTrouble::None;
    const bool endsInGap = !m_outline.gaps.empty() && m_outline.gaps.back().end >= m_end;
    const bool isNewMinute = now.toSecsSinceEpoch() / 60 != m_end.toSecsSinceEpoch() / 60;
    if (std::exchange(m_wasPaused, isPaused) != isPaused || now < m_end || m_end.msecsTo(now) > shortestGap().count() ||
        ((isPaused || !isWriting) ? isNewMinute : endsInGap))
        readOutline();
    extendTo(now);
}

void LiveTimeline::readOutline()
{
    m_isOutlineOld = m_readingOutline.isRunning();
    if (m_isOutlineOld)
        return;
    const QDateTime now = m_history->utc();
    // One second more, so that a gap at the start includes the first moment.
    const QDateTime from = now.addSecs(-Lengths.back().count() - 1);
    m_readingOutline = m_history->recorder().readOutline(from, now, shortestGap(), [this](RecordingOutline &&outline) {
        if (!m_history->answerFetch() || outline.gaps.empty())
            return takeOutline(std::move(outline), {});
        using Spans = Result<std::vector<UptimeSpan>>;
        m_readingOutline = runInBackground<Spans>(
            std::bind_front(storedhistory::uptime, m_history->folder(), outline.begin.toMSecsSinceEpoch(),
                            outline.end.toMSecsSinceEpoch(), nullptr),
            [this, outline](Spans &&spans) {
                takeOutline(outline, spans ? spans.value() : std::vector<UptimeSpan>());
            });
    });
}

/// What the recorder has watched is no gap: its boards are here, and its answers can be fetched.
void LiveTimeline::takeOutline(RecordingOutline outline, const std::vector<UptimeSpan> &watched)
{
    const auto coverage = [this] { return std::pair(!m_own.gapAt(m_moment), !m_outline.gapAt(m_moment)); };
    const auto before = coverage();
    m_outline = std::move(outline);
    m_own.gaps = std::exchange(m_outline.gaps, {});
    for (const RecordingGap &gap : m_own.gaps) {
        for (const auto &[from, to] :
             unwatchedWithin(watched, gap.begin.toMSecsSinceEpoch(), gap.end.toMSecsSinceEpoch())) {
            if (watched.empty() || to - from > shortestGap().count())
                m_outline.gaps.push_back(
                    {QDateTime::fromMSecsSinceEpoch(from, Utc), QDateTime::fromMSecsSinceEpoch(to, Utc)});
        }
    }
    extendTo(m_history->utc());
    if (m_reader && coverage() != before)
        seek();
    if (m_isOutlineOld)
        readOutline();
}

void LiveTimeline::extendTo(const QDateTime &now)
{
    const RecordingGap *before = m_outline.gapAt(now.addSecs(-Lengths.back().count()));
    const QDateTime first = !before ? QDateTime() : m_reader ? std::min(before->end, m_moment) : before->end;
    const auto length = std::ranges::find_if(
        Lengths, [&](std::chrono::seconds each) { return first.isValid() && first.secsTo(now) <= each.count(); });
    m_outline.begin = now.addSecs(-(length == Lengths.end() ? Lengths.back() : *length).count());
    m_outline.end = m_readTo = m_end = now;
    if (m_reader && m_moment >= now) // the clock was set back
        returnToPresent();
    if (!m_reader)
        m_moment = m_shown = now;
    Q_EMIT readOn();
}

void LiveTimeline::seek()
{
    if (m_moment >= m_end || !m_history) {
        returnToPresent();
        return;
    }
    if (!m_reader)
        m_reader = std::make_unique<MomentReader>(file());
    m_readingDetails = {};
    m_isPending = true;
    if (!m_readingBoard.isRunning())
        readBoard();
}

/// One request at a time, so that a drag skips moments instead of queueing them.
void LiveTimeline::readBoard()
{
    m_readingBoard = storedboard::read(*m_history, m_live.state(m_cluster), m_moment, [this](ClusterStatePtr board) {
        const QDateTime moment = board->utc;
        m_stored = m_outline.gapAt(moment) ? storedboard::unknown(*m_live.state(m_cluster), moment) : std::move(board);
        if (moment != m_moment)
            readBoard();
        else
            readDetails();
        // During playback the details follow at once, and pages would flicker without them.
        if (isPlaying() && m_past && m_isPending)
            return;
        m_answersOf = {};
        show(m_stored, moment);
    });
}

/// Null if there are no answers to read, or not yet.
MomentReader *LiveTimeline::readerOfMoment()
{
    m_fetchNote.clear();
    if (m_outline.gapAt(m_moment))
        return nullptr;
    if (!m_own.gapAt(m_moment))
        return m_reader.get();
    if (!m_history->answerFetch())
        return nullptr;
    if (!m_fetched) {
        m_fetched = std::make_unique<FetchedMoments>(*m_history);
        connect(m_fetched.get(), &FetchedMoments::changed, this, &LiveTimeline::readDetails, Qt::QueuedConnection);
        connect(m_fetched.get(), &FetchedMoments::changed, this, &LiveTimeline::shown, Qt::QueuedConnection);
    }
    MomentReader *reader = m_fetched->readerAt(m_moment);
    if (!reader)
        m_fetchNote = m_fetched->note();
    return reader;
}

void LiveTimeline::readDetails()
{
    if (!m_reader || m_readingBoard.isRunning())
        return;
    MomentReader *reader = readerOfMoment();
    m_isPending = reader || (!m_fetchNote.isEmpty() && m_fetched->isFetching());
    if (!reader)
        return;
    m_readingDetails = reader->read(m_moment, m_target, [this](Result<RecordedMoment> &&read) {
        m_isPending = false;
        m_fault = read ? QString() : read.error().message;
        if (!read || !read.value().state)
            return show(m_stored, m_moment);
        m_answersOf = read.value().target;
        m_answers = read.value().answers;
        show(storedboard::completed(*read.value().state, m_stored), m_moment);
    });
}

void LiveTimeline::show(ClusterStatePtr state, const QDateTime &moment)
{
    m_past = std::move(state);
    m_shown = moment;
    Q_EMIT changed(m_cluster);
    Q_EMIT shown();
}

void LiveTimeline::returnToPresent()
{
    m_reader.reset();
    m_fetched.reset();
    m_fetchNote.clear();
    m_readingBoard = {};
    m_isPending = false;
    m_stored.reset();
    m_fault.clear();
    m_answers = {};
    m_target = m_answersOf = {};
    show(nullptr, m_end);
}

TimePoint LiveTimeline::now() const
{
    return m_past ? m_past->at + Milliseconds(m_past->utc.msecsTo(m_shown)) : m_live.now();
}

QString LiveTimeline::notice(ClusterKey key) const
{
    return isPast(key) && !m_fault.isEmpty() ? tr("The answers of this moment cannot be read: %1").arg(m_fault)
                                             : QString(); // the shell shows that of the live cluster
}

QString LiveTimeline::whyNotAsked(ClusterKey key) const
{
    return isPast(key) ? tr("You are looking at the past. Press End to return to the present.")
                       : m_live.whyNotAsked(key);
}

std::vector<ShownAnswer> LiveTimeline::lastAnswers(ClusterKey key, TargetId target) const
{
    if (!isPast(key))
        return m_live.lastAnswers(key, target);
    if (std::exchange(m_target, target) != target) {
        m_isPending = true;
        Q_EMIT answersWanted();
    }
    return target == m_answersOf ? m_answers : std::vector<ShownAnswer>();
}

} // namespace rollcall
