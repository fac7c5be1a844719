// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ReplayCommand.h"

#include "diagnosis/Report.h"
#include "platform/Exit.h"
#include "watch/replay/Replay.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// How long to wait for the thread if it is computing or the disk is slow. An interrupted command
/// must end within a second.
constexpr std::chrono::milliseconds Patience{700};

} // namespace

Result<CommandMaker> ReplayCommand::readArguments(CommandArguments &arguments)
{
    if (!arguments.takeOneFile(SavedNames::No))
        return usageError(u"replay takes one recording"_s);
    return CommandMaker([](const Invocation &invocation, Terminal terminal) {
        return std::make_unique<ReplayCommand>(invocation, terminal);
    });
}

ReplayCommand::ReplayCommand(Invocation invocation, Terminal terminal)
    : m_invocation(std::move(invocation)), m_terminal(terminal)
{}

ReplayCommand::~ReplayCommand()
{
    m_isStopped = true;
    if (m_thread && !m_thread->wait(QDeadlineTimer(Patience)))
        exitNow(ExitUnknown); // safe, because this command writes no files
}

Result<void> ReplayCommand::start()
{
    m_thread.reset(QThread::create([this] {
        // The destructor waits for this thread.
        QMetaObject::invokeMethod(
            this, [this, outcome = readThrough()] { end(outcome); }, Qt::QueuedConnection);
    }));
    m_thread->start();
    return {};
}

ReplayCommand::Outcome ReplayCommand::readThrough() const
{
    Outcome outcome;
    const Result<std::unique_ptr<Replay>> opened =
        Replay::open(m_invocation.file, [this] { return m_isStopped.load(); });
    if (!opened) {
        outcome.complaint = opened.error().message;
        return outcome;
    }
    Replay &replay = *opened.value();
    ChangeLines lines(m_invocation);
    const Result<bool> went = replay.next([&] {
        if (std::optional<QString> line = lines.lineFor(*replay.state(), m_terminal.out))
            outcome.lines.append(*std::move(line));
        return true;
    });
    if (!went) {
        outcome.complaint = went.error().message;
        return outcome;
    }
    if (lines.hasSpoken())
        outcome.status = exitStatus(replay.state()->confirmedState());
    return outcome;
}

void ReplayCommand::end(const Outcome &outcome)
{
    if (m_isStopped.exchange(true))
        return; // it was interrupted
    // It has only to end. On a busy machine, the destructor's limit could pass first and spoil the exit status.
    m_thread->wait();
    if (!outcome.complaint.isEmpty())
        complain(m_terminal.errors, outcome.complaint);
    for (const QString &line : outcome.lines) {
        if (!m_terminal.out.write(line))
            break;
    }
    Q_EMIT finished(outcome.status);
}

void ReplayCommand::interrupt()
{
    if (!m_isStopped.exchange(true))
        Q_EMIT finished(ExitUnknown);
}

} // namespace rollcall
