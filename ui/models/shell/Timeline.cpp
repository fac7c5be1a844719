// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/Timeline.h"

#include <algorithm>

namespace rollcall {

namespace {
constexpr Milliseconds PlayStep{100};
} // namespace

Timeline::Timeline(Clock &clock, QObject *parent)
    : OpenClusters(parent), m_clock(clock), m_timer(clock.makeTimer([this] { playOn(); }))
{}

void Timeline::setMoment(const QDateTime &utc)
{
    if (!m_end.isValid())
        return;
    const QDateTime moment = std::clamp(utc.toUTC(), m_outline.begin, m_end);
    if (moment == m_moment)
        return;
    m_moment = moment;
    seek();
    Q_EMIT momentChanged();
}

void Timeline::toPreviousChange()
{
    const auto after = std::ranges::lower_bound(m_outline.changes, m_moment, {}, &RecordedChange::utc);
    setMoment(after == m_outline.changes.begin() ? m_outline.begin : std::prev(after)->utc);
}

void Timeline::toNextChange()
{
    const auto next = std::ranges::upper_bound(m_outline.changes, m_moment, {}, &RecordedChange::utc);
    setMoment(next == m_outline.changes.end() ? m_end : next->utc);
}

void Timeline::toEnd()
{
    setPlaying(false);
    setMoment(m_end);
}

void Timeline::setSpeed(int speed)
{
    m_speed = speed;
}

void Timeline::setPlaying(bool isPlaying)
{
    if (isPlaying == m_isPlaying)
        return;
    m_isPlaying = isPlaying;
    if (isPlaying) {
        if (!canGoOn())
            setMoment(m_outline.begin);
        m_playedAt = m_clock.now();
        m_timer->startAt(m_playedAt + PlayStep);
    } else {
        m_timer->stop();
    }
    Q_EMIT playingChanged();
}

void Timeline::playOn()
{
    const TimePoint now = m_clock.now();
    const auto passed = std::chrono::duration_cast<Milliseconds>(now - m_playedAt);
    m_playedAt = now;
    // If the current moment is still loading, playback waits instead of skipping it.
    if (!m_isPending) {
        QDateTime next = m_moment.addMSecs(passed.count() * m_speed);
        if (const RecordingGap *gap = m_outline.gapAt(next))
            next = gap->end;
        setMoment(next);
    }
    if (!canGoOn())
        setPlaying(false);
    else
        m_timer->startAt(now + PlayStep);
}

} // namespace rollcall
