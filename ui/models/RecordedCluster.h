// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/shell/Timeline.h"
#include "watch/replay/RecordingReader.h"

#include <QTemporaryDir>

namespace rollcall {

class IncidentSource;
class SampleStore;

/// Presents a recording as the only open cluster, in its state at the selected moment. Reads on a separate thread and
/// never contacts a server.
class RecordedCluster final : public Timeline
{
    Q_OBJECT

public:
    /// `clock` drives the playback and must outlive this object.
    RecordedCluster(const QString &path, Clock &clock, QObject *parent = nullptr);
    ~RecordedCluster() override;

    /// Call this first, and only once. `done` gets an error that can be shown to the user; on success the cluster is
    /// open at its last moment, and blank until that has been read.
    Job load(std::function<void(const Result<void> &)> done);
    /// The first call finds them, in the background. The answer is never null.
    Job readIncidents(std::function<void(std::shared_ptr<const IncidentSource> &&)> done);
    QString file() const override { return m_path; }
    /// For the recording in a bundle: when that was made.
    void setBundledAt(const QDateTime &utc) { m_bundledAt = utc; }
    /// Whether it ends well before its bundle was made.
    bool endsEarly() const { return m_end.secsTo(m_bundledAt) > 300; }

    std::vector<ClusterKey> keys() const override;
    ClusterStatePtr state(ClusterKey) const override { return m_state; }
    /// Empty: a recording does not change the cluster's file, which may not even be on this computer.
    QString path(ClusterKey) const override { return {}; }
    QString notice(ClusterKey) const override;
    QString caption() const override;
    bool isRecorded() const override { return true; }
    bool isOneMoment() const override { return m_outline.begin == m_outline.end; }
    QString whyNotAsked(ClusterKey) const override;
    QStringList secretErrors(ClusterKey) const override { return {}; }
    std::vector<ShownAnswer> lastAnswers(ClusterKey key, TargetId target) const override;
    void probeNow(ClusterKey, TargetId) override {}
    void setPaused(ClusterKey, bool) override {}
    Result<ClusterKey> open(const QString &path) override;
    void close(ClusterKey key) override;
    Result<void> reload(ClusterKey) override { return {}; }
    /// The recording's own time series, as far as it has been read.
    SeriesSource *series(ClusterKey) const override;
    QString historyTrouble(ClusterKey) const override;
    TimePoint now() const override;

private:
    void seek() override;
    void goBlank();
    void ask() const;
    void arrive(const RecordedMoment &moment, bool isPreview);
    QString name() const;

    Clock &m_time;
    std::unique_ptr<Timer> m_patience; ///< until a state of another moment goes blank
    QString m_path;
    QDateTime m_bundledAt;
    std::unique_ptr<RecordingReader> m_reader;
    QTemporaryDir m_folder; ///< for the time series; deleted with this object
    std::unique_ptr<SampleStore> m_samples;
    bool m_isOpen = false;
    bool m_isPreview = false;
    QString m_fault; ///< why it cannot be read to the end
    ClusterStatePtr m_state;
    mutable TargetId m_target; ///< the target whose answers are wanted
    TargetId m_answersOf;
    std::vector<ShownAnswer> m_answers;
    std::shared_ptr<const IncidentSource> m_incidents;
    std::vector<Job::Reply<std::shared_ptr<const IncidentSource>>> m_awaitingIncidents;
    Job m_findingIncidents;
};

} // namespace rollcall
