// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "host/SshAccess.h"
#include "watch/Watch.h"
#include "watch/inspection/Visit.h"

#include <map>

namespace rollcall {

class ReaderRunner;

/// Reads one kind of thing beside the probes, mostly on hosts. Its runner says when.
class WatchReader : public QObject
{
public:
    struct Request
    {
        QString target = {};                    ///< empty: the reading covers several
        std::optional<Milliseconds> pause = {}; ///< between the starts of two readings; absent: only when asked for
        TimePoint askedFor = TimePoint::max();  ///< it is then read in spite of the pause
        bool isOutdated = false;                ///< what the last reading found no longer holds
        Milliseconds timeout{40'000};           ///< in a single round, that of the cluster file counts
    };

    /// False: it begins with the probes, by ReaderRunner::readNow(), rather than once all targets have answered.
    virtual bool needsState() const { return true; }
    /// Called for each snapshot. A reading that is no longer listed ends.
    virtual std::vector<Request> wanted(const ClusterState &state) = 0;
    /// During a single round, which leaves no time at its end if a node does not answer.
    virtual std::vector<Request> wantedAhead() { return {}; }
    /// Makes the requests, and tells what their answers say.
    virtual void read(const QString &target, Visit &visit) = 0;
    /// When the cluster file is read again: true if nothing has changed that a refusal may depend on.
    virtual bool keepsRefusals() const { return false; }
    /// It was read, and is no longer wanted.
    virtual void forget(const QString & /*target*/) {}
    /// The watch is paused or offline, and no reading is under way.
    virtual void rest() {}

protected:
    explicit WatchReader(ReaderRunner &runner);

    ReaderRunner &m_runner;
    Watch &m_watch;
    Clock &m_clock;

private:
    friend class ReaderRunner;
    struct Turn
    {
        std::optional<TimePoint> at = {}; ///< when the last reading began
        std::unique_ptr<Visit> visit = {};
        bool isAwaited = false; ///< the next reading is due as soon as this one is over
    };

    std::map<QString, Turn> m_turns;
    std::map<QString, TimePoint> m_refusedUntil;
    TimePoint m_planAt = TimePoint::max();
    bool m_hasBegun = false;
};

/// Owns the readers of a watch, with their timers, deadlines and refusals. It follows the watch's state. In a single
/// round it waits for lookOnce(), and repeats only what is asked for.
class ReaderRunner final : public QObject
{
    Q_OBJECT

public:
    using Tell = std::function<void(const QString &target, const Fact &)>;
    ReaderRunner(Watch &watch, Clock &clock, const Watch::Options &options, Tell tell);
    ~ReaderRunner() override;

    /// Later ones have their turn first, so that what they want of an earlier one becomes part of its reading.
    template <class Reader, class... Arguments>
    Reader &add(Arguments &&...arguments)
    {
        auto reader = std::make_unique<Reader>(*this, std::forward<Arguments>(arguments)...);
        Reader &added = *reader;
        m_readers.push_back(std::move(reader));
        return added;
    }

    /// Has the readers look into the present state. idle() follows.
    void lookOnce();
    /// See WatchReader::wantedAhead().
    void lookAhead();
    /// In spite of pauses, and of refusals unless the reader keeps them.
    void readNow(WatchReader &reader);
    /// Reads what is older than `age`, unless it was refused.
    void refresh(WatchReader &reader, Milliseconds age);
    /// Asks the reader again what it wants.
    void wake(WatchReader &reader);
    /// Whether a reading is under way or planned.
    bool isBusy() const;
    static bool isBusy(const WatchReader &reader);

    // For the readers.
    void tell(const QString &target, const Fact &fact) const { m_tell(target, fact); }
    /// Leaves the target alone for a while, because sudo may mail each refusal to root.
    void noteRefusal(WatchReader &reader, const QString &target, Milliseconds pause) const;
    bool isRefused(const WatchReader &reader, const QString &target) const;
    /// Whether a later reading can confirm what one has found.
    bool repeats() const { return m_repeats; }
    /// Null if nothing may run.
    const SshAccess::IsAgreed &isAgreed() const { return m_isAgreed; }

Q_SIGNALS:
    void visitEnded();
    /// Nothing is under way or planned any more.
    void idle();

private:
    friend class WatchReader;
    void work();
    void plan(WatchReader &reader);
    void begin(WatchReader &reader, const WatchReader::Request &request);

    Watch &m_watch;
    Clock &m_clock;
    bool m_repeats;
    SshAccess::IsAgreed m_isAgreed;
    Tell m_tell;
    std::unique_ptr<Timer> m_timer;
    std::vector<std::unique_ptr<WatchReader>> m_readers;
};

} // namespace rollcall
