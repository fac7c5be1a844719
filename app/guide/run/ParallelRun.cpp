// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/ParallelRun.h"

#include "host/RemoteRun.h"

#include <QUuid>

namespace rollcall {

ParallelRun::ParallelRun(Clock &clock, const std::vector<StepOffer::Command> &commands, const SudoPasswords &passwords,
                         Milliseconds limit, Done done)
    : m_done(std::move(done)), m_open(commands.size())
{
    for (const StepOffer::Command &command : commands) {
        auto *run = new RemoteRun(clock, QUuid::createUuid().toString(QUuid::Id128), command.remote, this);
        const auto output = std::make_shared<QByteArray>();
        const auto end = [this, run, command, output](RunStatus status, int exitStatus) {
            run->disconnect(this);
            run->release();
            if (status != RunStatus::Exited || exitStatus != 0)
                m_failures.push_back(
                    {command, status == RunStatus::Exited, QString::fromUtf8(*output).trimmed().section(u'\n', -1)});
            if (--m_open == 0)
                m_done(m_failures);
        };
        connect(run, &RemoteRun::output, this, [output](const QByteArray &bytes) { output->append(bytes); });
        connect(run, &RemoteRun::finished, this, end);
        connect(run, &RemoteRun::troubleChanged, this, [run, output, end] { // it would keep reconnecting
            *output = run->trouble().toUtf8();
            end(RunStatus::NotStarted, 0);
        });
        run->start(limit, passwords.value(command.remote.login));
    }
}

} // namespace rollcall
