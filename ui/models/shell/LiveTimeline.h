// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/shell/Timeline.h"

#include <QPointer>

namespace rollcall {

struct UptimeSpan;
class FetchedMoments;
class MomentReader;

/// Live clusters, one of which can be shown as it was during the last 24 hours while its watch continues. A past moment
/// arrives in two steps: the stored board at once, then member lists and raw answers from a short replay.
class LiveTimeline final : public Timeline
{
    Q_OBJECT
public:
    /// Both must outlive this object.
    LiveTimeline(OpenClusters &live, Clock &clock, QObject *parent = nullptr);
    ~LiveTimeline() override;

    /// Selecting another cluster returns to the present.
    void select(ClusterKey cluster) override;
    QString file() const override;
    bool endsLive() const override { return true; }

    bool isRecorded() const override { return m_past != nullptr; }
    ClusterStatePtr state(ClusterKey key) const override { return isPast(key) ? m_past : m_live.state(key); }
    TimePoint now() const override;
    QString notice(ClusterKey key) const override;
    QString whyNotAsked(ClusterKey key) const override;
    std::vector<ShownAnswer> lastAnswers(ClusterKey key, TargetId target) const override;

    /// How the fetching of the shown moment from the recorder goes; empty if there is nothing to say.
    const QString &fetchNote() const { return m_fetchNote; }

    // The same as for the live clusters.
    std::vector<ClusterKey> keys() const override { return m_live.keys(); }
    QString path(ClusterKey key) const override { return m_live.path(key); }
    ClusterAlerts *alerts(ClusterKey key) const override { return m_live.alerts(key); }
    QStringList secretErrors(ClusterKey key) const override { return m_live.secretErrors(key); }
    ClusterHistory *history(ClusterKey key) const override { return m_live.history(key); }
    SeriesSource *series(ClusterKey key) const override { return m_live.series(key); }
    QString historyTrouble(ClusterKey key) const override { return m_live.historyTrouble(key); }
    AgreementRequest awaited(ClusterKey key) const override { return m_live.awaited(key); }
    void probeNow(ClusterKey key, TargetId target) override { m_live.probeNow(key, target); }
    void testNow(ClusterKey key) override { m_live.testNow(key); }
    void retryLogins(ClusterKey key) override { m_live.retryLogins(key); }
    void setPaused(ClusterKey key, bool isPaused) override { m_live.setPaused(key, isPaused); }
    Result<ClusterKey> open(const QString &path) override { return m_live.open(path); }
    void close(ClusterKey key) override { m_live.close(key); }
    Result<void> reload(ClusterKey key) override { return m_live.reload(key); }
    Result<void> setGoroutineThreshold(ClusterKey key, int threshold) override
    {
        return m_live.setGoroutineThreshold(key, threshold);
    }

Q_SIGNALS:
    /// Internal: a page has asked for the answers of another target.
    void answersWanted() const;

private:
    bool isPast(ClusterKey key) const { return m_past && key == m_cluster; }
    Milliseconds shortestGap() const;
    void follow();
    void readOutline();
    void takeOutline(RecordingOutline outline, const std::vector<UptimeSpan> &watched);
    MomentReader *readerOfMoment();
    void extendTo(const QDateTime &now);
    void seek() override;
    void readBoard();
    void readDetails();
    void show(ClusterStatePtr state, const QDateTime &moment);
    void returnToPresent();

    OpenClusters &m_live;
    ClusterKey m_cluster;
    QPointer<ClusterHistory> m_history;
    QMetaObject::Connection m_listening;
    QMetaObject::Connection m_listeningFills;
    RecordingOutline m_own; ///< only its gaps, also those that the recorder has filled
    Job m_readingOutline;
    bool m_isOutlineOld = false;
    bool m_wasPaused = false;

    // Only while a past moment is selected.
    std::unique_ptr<MomentReader> m_reader;
    std::unique_ptr<FetchedMoments> m_fetched;
    QString m_fetchNote;
    Job m_readingBoard;
    Job m_readingDetails;
    ClusterStatePtr m_stored;
    ClusterStatePtr m_past;
    QString m_fault;           ///< why there are no raw answers
    mutable TargetId m_target; ///< the target whose answers are wanted
    TargetId m_answersOf;
    std::vector<ShownAnswer> m_answers;
};

} // namespace rollcall
