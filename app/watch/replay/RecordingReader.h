// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/StoreThread.h"
#include "history/samples/Series.h"
#include "watch/replay/Replay.h"

#include <QObject>
#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

/// The board at one moment of a recording.
struct RecordedMoment
{
    QDateTime utc; ///< the requested time, limited to begin and end
    ClusterStatePtr state;
    TargetId target;                  ///< target of `answers`; invalid: none were requested
    std::vector<ShownAnswer> answers; ///< see Replay::lastAnswers()
};

/// Reads a recording on a separate thread so that any moment can be shown quickly. Reads ahead to the end and stores
/// positions to resume from, so that seeking in either direction reads at most a few minutes of data. Memory use is
/// bounded, however long the recording is.
class RecordingReader final : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::minutes ShortestGap{2};

    explicit RecordingReader(QString path, QObject *parent = nullptr);
    /// May be called while the file is still being opened.
    ~RecordingReader() override;

    /// Call once; a seek() waits for it. If the file cannot be read, the error is ready to be shown, and no other
    /// function may be called.
    Job open(std::function<void(Result<RecordingOutline> &&)> done);
    /// Emits arrived() when done, unless a newer request replaces this one. `target`: also return the answers of
    /// this target; may be invalid. With `wantsPreview`, a moment that is far from read yet is previewed() first, and
    /// then waits for figuresWritten() like reading ahead.
    void seek(const QDateTime &utc, TargetId target, bool wantsPreview = false);
    /// Call after the figures have been stored. Reading ahead waits for this, so that they do not pile up.
    void figuresWritten();

Q_SIGNALS:
    /// The figures and events in the recording up to that time; in order, each once.
    void figures(const std::vector<rollcall::Sample> &samples, const std::vector<rollcall::HistoryEvent> &events,
                 const QDateTime &utc);
    /// See ShortReplay.
    void previewed(const rollcall::RecordedMoment &moment);
    void arrived(const rollcall::RecordedMoment &moment);
    /// Everything up to this time has been read, so seeking beyond it takes longer. Emitted at most ten times a second.
    void readTo(const QDateTime &utc);
    /// The recording cannot be read after that time; `message` gives the reason. Emitted once. That time
    /// is the end from then on.
    void broken(const QDateTime &after, const QString &message);

private:
    class Worker;
    struct Wishes;

    std::shared_ptr<Wishes> m_wishes;
    StoreThread m_thread;
    Worker *m_worker;
};

} // namespace rollcall
