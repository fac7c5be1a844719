// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/desktop/StateCommand.h"

#include "base/ChildEnvironment.h"
#include "diagnosis/Report.h"
#include "health/wording/Wording.h"
#include "platform/Process.h"

#include <QJsonDocument>
#include <QProcess>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostErrors = 4096;

} // namespace

StateCommand::StateCommand(Clock &clock, QObject *parent)
    : QObject(parent), m_clock(clock), m_timeout(clock.makeTimer([this] {
          m_isLate = true;
          if (m_process != nullptr)
              m_process->kill();
      }))
{}

StateCommand::~StateCommand()
{
    if (m_process == nullptr)
        return;
    m_process->disconnect(this);
    // Kill it first, because close() waits for the program to end.
    m_process->kill();
    m_process->close();
}

void StateCommand::setCommand(const QStringList &command)
{
    m_command = command;
    if (command.isEmpty() || command.front().isEmpty()) {
        m_command.clear();
        m_waiting.clear();
    }
}

void StateCommand::take(ClusterKey key, const ClusterStatePtr &state)
{
    if (state->isFirstSweep || state->isPaused)
        return;
    const State before = std::exchange(m_last.try_emplace(key, State::Ok).first->second, state->confirmedState());
    if (before != state->confirmedState())
        run(key, state);
}

void StateCommand::forget(ClusterKey key)
{
    m_last.erase(key);
    m_waiting.erase(key);
}

/// It is the confirmed state that has changed, so the report leaves out the findings that are pending.
static QJsonObject confirmedReport(ClusterState state)
{
    state.state = state.confirmedState();
    state.findings = state.confirmedFindings();
    for (TargetStatePtr &each : state.targets) {
        auto target = std::make_shared<TargetState>(*each);
        target->state = state.confirmedState(target->id);
        target->findings.clear();
        std::ranges::copy_if(state.findings, std::back_inserter(target->findings),
                             [id = target->id](const Finding &one) { return std::ranges::contains(one.targets, id); });
        each = std::move(target);
    }
    return toReport(state);
}

void StateCommand::run(ClusterKey key, const ClusterStatePtr &state)
{
    if (m_command.isEmpty())
        return;
    m_waiting[key] = {state->file->name, QJsonDocument(confirmedReport(*state)).toJson()};
    startNext();
}

void StateCommand::startNext()
{
    if (m_process != nullptr || m_waiting.empty())
        return;
    const auto next = m_waiting.extract(m_waiting.begin());
    start(next.mapped());
}

void StateCommand::start(const Run &run)
{
    m_cluster = run.cluster;
    m_errors.clear();
    m_isLate = false;
    m_process = new QProcess(this);
    m_process->setProgram(m_command.front());
    m_process->setArguments(m_command.mid(1));
    m_process->setProcessEnvironment(childEnvironment());
    m_process->setStandardOutputFile(QProcess::nullDevice());
    giveInheritedMask(*m_process);
    connect(m_process, &QProcess::readyReadStandardError, this, [this] {
        m_errors += m_process->readAllStandardError();
        m_errors = m_errors.right(mostErrors);
    });
    connect(m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        // Other errors are no failure: a program need not read its input, and the exit status is handled below.
        if (error == QProcess::FailedToStart)
            end(u"it cannot be started: "_s + m_process->errorString());
    });
    connect(m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        m_errors += m_process->readAllStandardError();
        const QString said = Wording::plain(QString::fromUtf8(m_errors).trimmed().section(u'\n', -1));
        const QString detail = said.isEmpty() ? QString() : u": "_s + said;
        if (m_isLate)
            end(u"it took longer than %1 s and was ended"_s.arg(Timeout.count() / 1000) + detail);
        else if (status != QProcess::NormalExit)
            end(u"it crashed"_s + detail);
        else
            end(code == 0 ? QString() : u"it ended with %1"_s.arg(code) + detail);
    });
    m_timeout->startAt(m_clock.now() + Timeout);
    QProcess *process = m_process;
    process->start();
    if (m_process != process) // it has already failed
        return;
    process->write(run.report);
    process->closeWriteChannel();
}

void StateCommand::end(const QString &failure)
{
    m_timeout->stop();
    m_process->disconnect(this);
    m_process->deleteLater();
    m_process = nullptr;
    if (failure.isEmpty())
        Q_EMIT succeeded(m_cluster);
    else
        Q_EMIT failed(m_cluster, failure);
    startNext();
}

} // namespace rollcall
