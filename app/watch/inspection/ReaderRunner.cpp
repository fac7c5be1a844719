// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/ReaderRunner.h"

#include "trust/HostAgreement.h"

namespace rollcall {

WatchReader::WatchReader(ReaderRunner &runner) : m_runner(runner), m_watch(runner.m_watch), m_clock(runner.m_clock) {}

ReaderRunner::ReaderRunner(Watch &watch, Clock &clock, const Watch::Options &options, Tell tell)
    : m_watch(watch),
      m_clock(clock),
      m_repeats(!options.isOneRound),
      m_isAgreed(options.agreements ? agreedCommands(*options.agreements) : nullptr),
      m_tell(std::move(tell)),
      m_timer(clock.makeTimer([this] { work(); }))
{
    if (m_repeats)
        connect(&watch, &Watch::stateChanged, this, &ReaderRunner::lookOnce);
}

ReaderRunner::~ReaderRunner()
{
    for (const auto &reader : m_readers) // their visits refer to them
        reader->m_turns.clear();
}

void ReaderRunner::lookOnce()
{
    for (const auto &reader : m_readers)
        wake(*reader);
}

void ReaderRunner::lookAhead()
{
    for (const auto &reader : m_readers) {
        for (const WatchReader::Request &request : reader->wantedAhead())
            begin(*reader, request);
    }
}

void ReaderRunner::readNow(WatchReader &reader)
{
    reader.m_hasBegun = true;
    if (!reader.keepsRefusals())
        reader.m_refusedUntil.clear();
    refresh(reader, {});
}

void ReaderRunner::refresh(WatchReader &reader, Milliseconds age)
{
    for (auto &[target, turn] : reader.m_turns) {
        if (turn.at <= m_clock.now() - age)
            turn.at.reset();
    }
    wake(reader);
}

void ReaderRunner::wake(WatchReader &reader)
{
    reader.m_planAt = TimePoint::min();
    m_timer->startAt(m_clock.now());
}

bool ReaderRunner::isBusy(const WatchReader &reader)
{
    return reader.m_planAt != TimePoint::max() ||
           std::ranges::any_of(reader.m_turns, [](const auto &each) { return each.second.visit != nullptr; });
}

bool ReaderRunner::isBusy() const
{
    return std::ranges::any_of(m_readers, [](const auto &each) { return isBusy(*each); });
}

void ReaderRunner::noteRefusal(WatchReader &reader, const QString &target, Milliseconds pause) const
{
    reader.m_refusedUntil[target] = m_clock.now() + pause;
}

bool ReaderRunner::isRefused(const WatchReader &reader, const QString &target) const
{
    const auto until = reader.m_refusedUntil.find(target);
    return until != reader.m_refusedUntil.end() && m_clock.now() < until->second;
}

void ReaderRunner::work()
{
    TimePoint next = TimePoint::max();
    for (auto each = m_readers.rbegin(); each != m_readers.rend(); ++each) {
        WatchReader &reader = **each;
        for (auto &[target, turn] : reader.m_turns) {
            if (!turn.visit || !turn.visit->isOver())
                continue;
            turn.visit.reset();
            Q_EMIT visitEnded();
            if (std::exchange(turn.isAwaited, false) || m_repeats)
                reader.m_planAt = TimePoint::min();
        }
        if (reader.m_planAt <= m_clock.now())
            plan(reader);
    }
    for (const auto &reader : m_readers)
        next = std::min(next, reader->m_planAt);
    if (next != TimePoint::max())
        m_timer->startAt(std::max(next, m_clock.now()));
    else if (!isBusy())
        Q_EMIT idle();
}

void ReaderRunner::plan(WatchReader &reader)
{
    reader.m_planAt = TimePoint::max();
    const ClusterStatePtr state = m_watch.state();
    if (m_repeats && (state->isPaused || state->isOffline)) {
        if (!isBusy(reader))
            reader.rest();
        return;
    }
    if (reader.needsState() ? m_repeats && state->isFirstSweep : !reader.m_hasBegun)
        return;
    const std::vector<WatchReader::Request> requests = reader.wanted(*state);
    QStringList unwanted;
    for (const auto &[target, turn] : reader.m_turns) {
        if (std::ranges::count(requests, target, &WatchReader::Request::target) == 0)
            unwanted << target;
    }
    for (const QString &target : std::as_const(unwanted)) {
        reader.m_turns.erase(target);
        reader.forget(target);
    }
    for (const WatchReader::Request &request : requests) {
        WatchReader::Turn &turn = reader.m_turns[request.target];
        if (request.isOutdated && !m_repeats) // there is no later reading to wait for
            turn = {};
        TimePoint due = request.askedFor;
        if (request.pause && (!turn.at || m_repeats))
            due = std::min(due, turn.at ? *turn.at + *request.pause : TimePoint::min());
        if (isRefused(reader, request.target))
            due = std::max(due, reader.m_refusedUntil[request.target]);
        if (due > m_clock.now())
            reader.m_planAt = std::min(reader.m_planAt, due);
        else if (!turn.visit)
            begin(reader, request);
        else
            turn.isAwaited = true;
    }
}

void ReaderRunner::begin(WatchReader &reader, const WatchReader::Request &request)
{
    const auto over = [this] { m_timer->startAt(m_clock.now()); };
    WatchReader::Turn &turn = reader.m_turns[request.target];
    turn = {m_clock.now(),
            std::make_unique<Visit>(m_clock, m_repeats ? request.timeout : m_watch.file().timeout, over)};
    reader.read(request.target, *turn.visit);
}

} // namespace rollcall
