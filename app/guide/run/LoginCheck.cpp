// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/LoginCheck.h"

#include "host/RemoteRun.h"

#include <QUuid>

namespace rollcall {

using namespace Qt::StringLiterals;

LoginCheck::LoginCheck(Clock &clock, const std::vector<StepOffer::Command> &checks, Done done)
    : m_done(std::move(done)), m_open(checks.size())
{
    m_stop.kind = RunStop::Kind::Login;
    m_stop.advice.headline.text =
        QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "A login failed its test, before any step was run."));
    for (const StepOffer::Command &check : checks) {
        auto *run = new RemoteRun(clock, QUuid::createUuid().toString(QUuid::Id128), check.remote, this);
        const auto output = std::make_shared<QByteArray>();
        const auto end = [this, run, check, output](RunStatus status, int exitStatus) {
            run->disconnect(this);
            run->release();
            take(check, status, exitStatus, QString::fromUtf8(*output).trimmed().section(u'\n', -1));
        };
        connect(run, &RemoteRun::output, this, [output](const QByteArray &bytes) { output->append(bytes); });
        connect(run, &RemoteRun::finished, this, end);
        connect(run, &RemoteRun::troubleChanged, this, [run, output, end] { // it would keep reconnecting
            *output = run->trouble().toUtf8();
            end(RunStatus::NotStarted, 0);
        });
        run->start(std::chrono::seconds(30));
    }
}

void LoginCheck::take(const StepOffer::Command &check, RunStatus status, int exitStatus, const QString &output)
{
    if (status != RunStatus::Exited || exitStatus != 0) {
        const char *text =
            status != RunStatus::Exited ? QT_TRANSLATE_NOOP("Wording", "Rollcall cannot run commands on {host}: {why}")
            : asksForPassword(output)
                ? QT_TRANSLATE_NOOP("Wording", "sudo on {host} needs a password. Allow {login} to use it without one "
                                               "(NOPASSWD), or go step by step.")
                : QT_TRANSLATE_NOOP("Wording", "sudo does not work on {host}: {why}");
        m_stop.hosts << check.host;
        m_stop.advice.details.push_back(
            {.text = QString::fromUtf8(text),
             .values = {{u"host"_s, check.host}, {u"login"_s, check.remote.login}, {u"why"_s, output}}});
    }
    if (--m_open == 0)
        m_done(m_stop.hosts.isEmpty() ? std::nullopt : std::optional(m_stop));
}

} // namespace rollcall
