// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/LoginCheck.h"

#include "audit/HostAnswers.h"
#include "guide/rollout/HostLock.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<StepOffer::Command> withLocks(const RolloutState &state, std::vector<StepOffer::Command> checks)
{
    for (StepOffer::Command &check : checks)
        check.remote.shell = hostLock::checked(state, {check.host, check.remote.shell});
    return checks;
}

GuideText reasonOf(const ParallelRun::Failure &failure, bool hadPassword)
{
    const char *text = !failure.hasRun ? QT_TRANSLATE_NOOP("Wording", "Rollcall cannot run commands on {host}: {why}")
                       : asksForPassword(failure.lastLine) && !hadPassword
                           ? QT_TRANSLATE_NOOP("Wording", "sudo on {host} needs a password for {login}.")
                           : QT_TRANSLATE_NOOP("Wording", "sudo does not work on {host}: {why}");
    return guideText(
        text,
        {{u"host"_s, failure.command.host}, {u"login"_s, failure.command.remote.login}, {u"why"_s, failure.lastLine}});
}

std::optional<RunStop> stopFor(const std::vector<ParallelRun::Failure> &failures, SudoPasswords &passwords)
{
    const QStringList withPassword = passwords.keys();
    RunStop stop{RunStop::Kind::Login,
                 {guideText(QT_TRANSLATE_NOOP("Wording", "A login failed its test, before any step was run."))}};
    for (const ParallelRun::Failure &failure : failures) {
        const std::optional<GuideText> refusal = hostLock::refusalIn(failure.lastLine, failure.command.host);
        if (refusal)
            stop.advice.headline = guideText(QT_TRANSLATE_NOOP("Wording", "Another run has locked a host."));
        stop.hosts << failure.command.host;
        stop.advice.details.push_back(
            refusal.value_or(reasonOf(failure, withPassword.contains(failure.command.remote.login))));
        if (failure.hasRun && asksForPassword(failure.lastLine))
            stop.needPassword << failure.command.remote.login;
    }
    for (const QString &login : std::as_const(stop.needPassword))
        passwords.remove(login); // a wrong one that is tried again could lock the account
    if (stop.needPassword.size() < std::ssize(failures))
        stop.needPassword.clear();
    else
        stop.advice.headline = guideText(QT_TRANSLATE_NOOP("Wording", "sudo needs a password."));
    return failures.empty() ? std::nullopt : std::optional(stop);
}

} // namespace

LoginCheck::LoginCheck(Clock &clock, const RolloutState &state, const std::vector<StepOffer::Command> &checks,
                       SudoPasswords &passwords, Done done)
    : m_run(clock, withLocks(state, checks), passwords, std::chrono::seconds(30),
            [done = std::move(done), &passwords](const std::vector<ParallelRun::Failure> &failures) {
                done(stopFor(failures, passwords));
            })
{}

QStringList unreadNodes(const ProcedurePlan &plan, const HostAnswers &answers)
{
    QStringList nodes;
    for (const ProcedureStep &step : plan.steps) {
        for (const ProcedureCommand &command : step.commands) {
            const HostFacts *host = answers.host(command.host);
            if (host && host->installation.isSudoRefused && !nodes.contains(command.host))
                nodes << command.host;
        }
    }
    return nodes;
}

} // namespace rollcall
