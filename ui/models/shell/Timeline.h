// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/recording/RecordingOutline.h"
#include "ui/models/OpenClusters.h"

namespace rollcall {

/// Clusters as they were at a selected moment: a recording, or live clusters with their last day. During playback, the
/// moment advances by itself.
class Timeline : public OpenClusters
{
    Q_OBJECT
public:
    /// `clock` drives the playback and must outlive this object.
    explicit Timeline(Clock &clock, QObject *parent = nullptr);

    /// Its times are invalid while there is nothing to show.
    const RecordingOutline &outline() const { return m_outline; }
    /// The path of the recording; empty if there is none.
    virtual QString file() const = 0;
    /// Selects the cluster that the outline and the moment apply to.
    virtual void select(ClusterKey) {}
    /// Whether end() is the present.
    virtual bool endsLive() const { return false; }
    /// Whether a live cluster is shown as it was earlier.
    bool isRewound() const { return endsLive() && isRecorded(); }

    /// The selected moment. Its state follows with the next shown().
    QDateTime moment() const { return m_moment; }
    /// The moment whose state is currently shown.
    QDateTime shownMoment() const { return m_shown; }
    /// Whether more of the selected moment is still being read.
    bool isPending() const { return m_isPending; }
    /// Whether it is being read for so long that no moment is shown. Nothing is known of any node then.
    bool isBlank() const { return m_isPending && !m_shown.isValid(); }
    /// How far the recording has been read. Later moments take longer to load.
    QDateTime readTo() const { return m_readTo; }
    /// The last moment that can be shown: before the outline's end if the file is damaged.
    QDateTime end() const { return m_end; }
    void setMoment(const QDateTime &utc);
    /// Jump to the previous or next change of findings, or to the start or end if there is none.
    void toPreviousChange();
    void toNextChange();
    void toEnd();
    bool canShow(const QDateTime &utc) const { return utc >= m_outline.begin && utc <= m_end; }
    bool canGoBack() const { return m_moment > m_outline.begin; }
    bool canGoOn() const { return m_moment < m_end; }

    /// Seconds of the recording per second of playback.
    int speed() const { return m_speed; }
    void setSpeed(int speed);
    bool isPlaying() const { return m_isPlaying; }
    /// Restarts from the beginning if it is at the end. Skips gaps, and stops at the end.
    void setPlaying(bool isPlaying);

Q_SIGNALS:
    /// Another moment was selected.
    void momentChanged();
    /// The state of the selected moment is available.
    void shown();
    void playingChanged();
    /// outline(), readTo() or end() has changed.
    void readOn();

protected:
    /// Starts loading the selected moment.
    virtual void seek() = 0;

    RecordingOutline m_outline;
    QDateTime m_moment;
    QDateTime m_shown;
    QDateTime m_readTo;
    QDateTime m_end;
    mutable bool m_isPending = false;

private:
    void playOn();

    Clock &m_clock;
    std::unique_ptr<Timer> m_timer;
    int m_speed = 10;
    bool m_isPlaying = false;
    TimePoint m_playedAt;
};

} // namespace rollcall
