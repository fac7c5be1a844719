// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/ClusterState.h"
#include "history/recording/RecordingOutline.h"
#include "probe/ProbeResult.h"

#include <QDateTime>
#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

/// Replays a recording with the parsers and rules of a live watch, at the recorded moments. Gives the same state
/// changes as the watch did. The recording includes what the watch knew of earlier days (the goroutine history, needed
/// to detect climbs); recordings by old versions lack it. Only reads the file, sends no requests and needs no secrets.
/// All calls read from disk, so use a thread that may block, or small steps.
class Replay
{
public:
    /// A position in the replay with the complete state of the rules. Takes about as much memory as
    /// the facts of the cluster.
    struct Place;
    using PlacePtr = std::shared_ptr<const Place>;

    /// Whether the file's first bytes look like a recording. Reads nothing else, and only from regular files. May
    /// block.
    static bool isRecording(const QString &path);

    /// Fails for files that are no recording, have no readable moment, or come from a newer version; the error is one
    /// line. `stop` is called repeatedly during any reading, on that thread; returning true aborts with an error.
    static Result<std::unique_ptr<Replay>> open(const QString &path, std::function<bool()> stop = {},
                                                bool findsDamage = true);
    /// Opens a recording, which may still be written, to replay it from that time on. Starts with the
    /// last answers of the hour before. Takes no longer for a long recording, and does not look for damage.
    static Result<std::unique_ptr<Replay>> openFrom(const QString &path, const QDateTime &utc,
                                                    std::function<bool()> stop = {});
    /// A second replay of the same file, positioned before its first moment. Skips the check for damage, which takes
    /// most of the time in open().
    Result<std::unique_ptr<Replay>> another() const;
    ~Replay();

    /// Called for every answer that is read from now on.
    using Listener = std::function<void(const Observation &, const QString &target, const QDateTime &utc)>;
    void setListener(Listener listener);

    /// The first and last moment that can be shown, UTC.
    QDateTime begin() const;
    QDateTime end() const;

    /// Advances to the next moment at which the watch had a new state. Returns false at the end. After an error, the
    /// rest cannot be read, and state() is the last one before it. With `goesOn`, it calls that at each moment and
    /// advances again while it returns true, which is quicker than a loop. `goesOn` must not move this replay.
    Result<bool> next(const std::function<bool()> &goesOn = {});
    /// The same, but also returns false if the next moment is after `last`.
    Result<bool> next(const QDateTime &last, const std::function<bool()> &goesOn = {});
    /// Advances to the last moment up to `last`, reading only the newest answer of each probe on the way.
    Result<bool> skim(const QDateTime &last);
    /// Goes to the board at that moment: the last state that is not later, or the first one. Going back
    /// restarts from the beginning.
    Result<void> seek(const QDateTime &utc);
    /// Null before the first next() or seek().
    ClusterStatePtr state() const;
    /// A position to return to, also with another replay of the same file.
    PlacePtr place() const;
    /// Jumps to a position without reading the data in between.
    void goTo(const Place &place);
    /// The last answer of each of the target's probes up to state(), newest first; bodies are cut as in a watch.
    Result<std::vector<ShownAnswer>> lastAnswers(TargetId target) const;

    /// Within begin() and end(), oldest first.
    Result<std::vector<RecordedChange>> changes() const;
    /// Periods longer than `shortest` without any recorded moment.
    Result<std::vector<RecordingGap>> gaps(Milliseconds shortest) const;

private:
    Replay();
    static Result<std::unique_ptr<Replay>> openFile(const QString &path, std::function<bool()> stop);
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace rollcall
