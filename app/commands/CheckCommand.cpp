// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CheckCommand.h"

#include "cluster/RuleSettings.h"
#include "commands/PlainReport.h"
#include "diagnosis/Report.h"
#include "watch/LogTails.h"
#include "watch/access/AccessLogReader.h"

#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

static auto outcomeOf(const ClusterState &state)
{
    std::vector<std::tuple<Code, Severity, std::vector<TargetId>>> outcome;
    for (const Finding &finding : state.findings) {
        // These become critical once it is known that another program has the node's port.
        if (finding.code == Code::AnswerUnexpected || finding.code == Code::AnswerMalformed)
            outcome.emplace_back(finding.code, Severity::Warning, finding.targets);
        else if (finding.code != Code::GoroutinesAbovePeers && finding.code != Code::GoroutinesWaiting &&
                 finding.code != Code::ProxyMisconfigured && familyOf(finding.code) != Family::Logs)
            outcome.emplace_back(finding.code, finding.severity, finding.targets);
    }
    std::ranges::sort(outcome); // the findings are in the order of their severity
    return outcome;
}

/// For each activity that fails by the access log, whether that is only a doubt.
static QMap<QString, bool> failuresAtProxy(const ClusterState &state)
{
    QMap<QString, bool> failures;
    for (const Finding &each : state.findings) {
        if (each.evidence->users.proxyStatus)
            failures[*each.evidence->subject.activity] = each.evidence->users.isUnconfirmed;
    }
    return failures;
}

OptionRows CheckCommand::options()
{
    return clusterOptions({{"logs"_L1, {}, "report all errors of the last hour, and ask for access to the logs"_L1},
                           {"no-logs"_L1, {}, "read only the logs of nodes that are in trouble"_L1}});
}

Result<CommandMaker> CheckCommand::readArguments(CommandArguments &arguments)
{
    const Wish wish{.readsLogs = !arguments.isSet(u"no-logs"_s), .awaitsLogs = arguments.isSet(u"logs"_s)};
    if (wish.awaitsLogs && !wish.readsLogs)
        return usageError(u"give either --logs or --no-logs"_s);
    if (const Result<void> cluster = arguments.readCluster(arguments.paths()); !cluster)
        return cluster.error();
    return MakerOf<CheckCommand>::with(wish);
}

CheckCommand::CheckCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(wish), m_terminal(terminal)
{}

Result<void> CheckCommand::start()
{
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::makeRound(m_invocation);
    if (!engine.ok())
        return engine.error();
    m_engine = std::move(engine).value();
    connect(&m_engine->watch(), &Watch::finished, this, &CheckCommand::finish);
    connect(&m_engine->watch(), &Watch::answered, &m_engine->watch().readers(), &ReaderRunner::lookAhead);
    if (!m_wish.isSilent)
        m_question = TrustQuestion::ask(m_engine->awaited(m_wish.awaitsLogs), m_engine->agreements(), m_invocation,
                                        m_terminal, [this](bool) { begin(); });
    if (!m_question)
        begin();
    return {};
}

void CheckCommand::begin()
{
    // Guarantees the time limit of the contract: when it is reached, whatever is known is printed.
    m_deadline = m_engine->startRound([this] { finish(); });
}

void CheckCommand::interrupt()
{
    if (std::exchange(m_isFinished, true))
        return;
    complain(m_terminal.errors, u"interrupted before the round was complete"_s);
    Q_EMIT finished(ExitUnknown);
}

bool CheckCommand::inspect()
{
    constexpr Milliseconds Margin(500);
    Watch &watch = m_engine->watch();
    watch.disconnect(this);
    m_round = watch.state();
    const TimePoint now = m_engine->clock().now();
    Milliseconds left = watch.file().timeout + 2 * Margin;
    if (!m_wish.awaitsLogs)
        left = std::min(left, std::chrono::duration_cast<Milliseconds>(m_deadline - now) - Margin);
    if (left <= Milliseconds::zero())
        return false;
    using enum LogTails::Scope;
    watch.logs().readOnce(m_wish.awaitsLogs                                     ? AllErrors
                          : m_wish.readsLogs && watch.file().rules->investigate ? Alarms
                                                                                : Trouble);
    watch.logs().addProxyToRound();
    m_engine->limit().startAt(now + left);
    connect(&watch.readers(), &ReaderRunner::idle, this, &CheckCommand::finish, Qt::UniqueConnection);
    watch.readers().lookOnce();
    return true;
}

bool CheckCommand::followAccessLog()
{
    constexpr std::chrono::seconds Pause(3);
    Watch &watch = m_engine->watch();
    const QMap<QString, bool> failures = failuresAtProxy(*watch.state());
    const TimePoint next = m_engine->clock().now() + Pause;
    const bool isIdle = !watch.readers().isBusy();
    if (isIdle && m_invocation.retries && failures.values().contains(true) &&
        next + watch.file().timeout < m_deadline) {
        watch.accessLog()->readAt(next);
        m_engine->limit().startAt(m_deadline);
        return true;
    }
    if (failures == failuresAtProxy(*m_round))
        return false;
    const bool wasLookedInto = std::exchange(m_round, watch.state())->state >= State::Warning;
    return isIdle && !wasLookedInto && !m_wish.awaitsLogs && inspect();
}

void CheckCommand::finish()
{
    if (!m_isFinished && ((!m_round && inspect()) || followAccessLog()))
        return;
    if (std::exchange(m_isFinished, true))
        return;
    m_engine->limit().stop();
    ClusterStatePtr state = m_engine->watch().state();
    // Answers age while the readers work, which must not change the result. Only what they find may.
    if (!m_wish.awaitsLogs && (outcomeOf(*state) != outcomeOf(*m_round) ||
                               (state->state == State::Unknown) != (m_round->state == State::Unknown)))
        state = m_round;
    m_result = state;
    if (!m_wish.isSilent)
        print(*state);
    Q_EMIT finished(exitStatus(state->state));
}

void CheckCommand::print(const ClusterState &state)
{
    if (!m_invocation.isQuiet) {
        for (const QString &problem : m_engine->problems())
            complain(m_terminal.errors, problem);
    }
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(toReport(state)).toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(plainReport(state, m_terminal.out));
}

} // namespace rollcall
