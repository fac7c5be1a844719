// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/StepRunner.h"

#include "cluster/RuleSettings.h"
#include "guide/rollout/HostLock.h"
#include "guide/rollout/RunProofs.h"
#include "guide/rollout/StepAdvice.h"
#include "host/RemoteRun.h"
#include "host/UserTerminal.h"
#include "redaction/CommandOutput.h"
#include "redaction/Redaction.h"

#include <QRegularExpression>
#include <QUuid>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

// Of a long output, the journal keeps the beginning and the end.
constexpr qsizetype HeadLength = 100'000;
constexpr qsizetype TailLength = 8000;

bool takesLock(const RemoteCommand &command)
{
    return runsOverSsh(command) && hostLock::isNeededBy(command.shell);
}

/// They respect a lock but take none, because Rollcall could not remove it without the password.
template <class Commands>
bool handToTerminal(const RolloutState &state, const Commands &commands)
{
    std::vector<TerminalCommand> remote;
    for (const StepOffer::Command &each : commands) {
        if (!api::nodeOf(each.remote.login).isEmpty())
            continue; // Rollcall offers these again
        remote.push_back({each.remote, each.remote.shell});
        if (takesLock(each.remote))
            remote.back().remote.shell = hostLock::checked(state, {each.host, each.remote.shell});
    }
    return openInTerminal(remote, StepRunner::tr("Press Enter to run this, or Ctrl+C to leave it."));
}

QString loginOf(const QString &host, const ClusterFile &file)
{
    if (file.kubernetes && host == file.targetName(file.workloadId()))
        return RemoteCommand::Here;
    for (const DatabaseServer &server : file.database.servers) {
        if (server.name == host)
            return server.ssh;
    }
    const auto node = std::ranges::find(file.nodes, host, &Node::name);
    if (node == file.nodes.end() && std::ranges::contains(file.nodes, api::nodeOf(host), &Node::name))
        return host;
    if (node == file.nodes.end())
        return host == "proxy"_L1 ? file.ssh.proxy : host == "database"_L1 ? file.ssh.database : QString();
    if (host == "proxy"_L1 || host == "database"_L1)
        return {}; // it could mean either machine
    return file.settings(TargetId{int(node - file.nodes.begin())}).ssh;
}

} // namespace

bool runsOverSsh(const RemoteCommand &command)
{
    return command.login != RemoteCommand::Here && api::nodeOf(command.login).isEmpty();
}

StepOffer wholeOfferOf(const ProcedureStep &step, const ClusterFile &file)
{
    StepOffer offer{.step = step.id};
    for (std::size_t i = 0; i < step.commands.size(); ++i) {
        const ProcedureCommand &command = step.commands[i];
        if (const QString login = loginOf(command.host, file); login.isEmpty() || step.isByHand)
            offer.byHand.push_back(command);
        else
            offer.commands.push_back({i, command.host, {login, file.jumpHost, command.run}});
        offer.isInteractive = offer.isInteractive || command.run.contains("sudoedit "_L1);
    }
    return offer;
}

bool asksForPassword(const QString &output)
{
    static const QRegularExpression AsksForPassword(
        u"^sudo(-rs)?: .*((password|terminal|authentication) is required|must "
        u"have a tty|incorrect (password|authentication) attempt|Authentication failed)|fe_sendauth: no password "
        u"supplied|"
        "Permission denied \\(.*password"_s,
        QRegularExpression::MultilineOption);
    return output.contains(AsksForPassword);
}

bool StepOffer::needsSsh() const
{
    return std::ranges::any_of(commands, runsOverSsh, &Command::remote);
}

bool StepOffer::needsApi() const
{
    return std::ranges::any_of(commands, [](const Command &each) { return !api::nodeOf(each.remote.login).isEmpty(); });
}

StepRunner::StepRunner(Rollout &rollout, Clock &clock, api::Post post, SudoPasswords *passwords)
    : m_rollout(rollout), m_clock(clock), m_post(std::move(post)), m_passwords(passwords)
{}

void StepRunner::observe(const ClusterState &cluster)
{
    if (cluster.isFirstSweep)
        return; // the secrets to hide may not be known yet
    m_file = cluster.file;
    const CommandRun *open = m_rollout.state().openRun();
    if (!open || isFollowing() || m_rollout.state().isOver() || !trouble().isEmpty())
        return;
    if (!api::nodeOf(open->login).isEmpty()) // its answer went to an earlier process
        return end(RunStatus::Killed, 0);
    attach({open->login, m_file->jumpHost});
    m_remote->follow();
}

QString StepRunner::trouble() const
{
    if (m_remote)
        return m_rollout.withoutKnownSecrets(m_remote->trouble());
    const RolloutState &state = m_rollout.state();
    const CommandRun *open = state.openRun();
    if (!open || !m_file || state.isOver())
        return {};
    // Anybody can write a journal, so only the cluster file decides where to log in.
    const QString login = loginOf(state.current()->commands[open->command].host, *m_file);
    return !login.isEmpty() && login == open->login ? QString() : u"the cluster file does not have this login"_s;
}

StepOffer StepRunner::offer(bool isWhole) const
{
    const RolloutState &state = m_rollout.state();
    if (!m_file || state.phase != RolloutPhase::Working || state.isPaused || state.openRun() || !m_rollout.cluster() ||
        !m_rollout.unsafeGates().empty())
        return {};
    const ProcedureStep &step = *state.current();
    StepOffer offer = wholeOfferOf(step, *m_file);
    offer.earlierRuns = state.runs.size();
    const auto done = successesOf(state);
    const auto first =
        std::ranges::find_if(offer.commands, [&done](const auto &each) { return !done.contains(each.index); });
    offer.isRepeat = first == offer.commands.end();
    // The advice on an unsafe draining is to undo it, so its first commands may be needed again.
    const bool wasUnsafe = state.unsafeAt.isValid() && state.unsafeAt >= state.times[state.step].begunAt;
    const bool mayBeUndone =
        std::ranges::count(step.exit, GateKind::OutOfProxy, &Gate::kind) > 0 && (wasUnsafe || isPartlyRun(state));
    const bool startsOver = step.traits.has(PlanTrait::StartsOver) && first != offer.commands.begin() &&
                            !isPartlyRun(state) && state.runs.back().status != RunStatus::NotStarted &&
                            state.runs.back().status != RunStatus::NeedsPassword;
    offer.isRest =
        !isWhole && !mayBeUndone && !startsOver && first != offer.commands.begin() && first != offer.commands.end();
    if (offer.isRest)
        offer.commands.erase(offer.commands.begin(), first);
    return offer;
}

Result<void> StepRunner::check(const StepOffer &consented) const
{
    if (!m_rollout.unsafeGates().empty())
        return Error{u"rollout.unsafe"_s, tr("This step is not safe now. Nothing was run.")};
    if (consented.commands.empty() || consented != offer(!consented.isRest))
        return Error{u"rollout.changed"_s, tr("The step or its hosts changed in the meantime. Nothing was run.")};
    return {};
}

Result<void> StepRunner::run(const StepOffer &consented, bool isAttended)
{
    if (Result<void> current = check(consented); !current)
        return current;
    m_queue.assign(consented.commands.begin(), consented.commands.end());
    m_isAttended = isAttended;
    return startNext();
}

Result<void> StepRunner::runInTerminal(const StepOffer &consented) const
{
    if (Result<void> current = check(consented); !current)
        return current;
    if (!consented.needsApi() && handToTerminal(m_rollout.state(), consented.commands))
        return {};
    return Error{u"rollout.no_terminal"_s,
                 tr("No terminal was found. Set the variable TERMINAL, or copy the commands.")};
}

Result<void> StepRunner::startNext()
{
    StepOffer::Command next = m_queue.front();
    const bool locks = takesLock(next.remote);
    if (locks)
        next.remote.shell = hostLock::guarded(m_rollout.state(), {next.host, next.remote.shell}, m_rollout.person());
    Result<void> recorded = m_rollout.recordRun({.id = QUuid::createUuid().toString(QUuid::Id128),
                                                 .step = m_rollout.state().current()->id,
                                                 .command = next.index,
                                                 .login = next.remote.login,
                                                 .lockedHost = locks ? next.host : QString()});
    if (recorded && !api::nodeOf(next.remote.login).isEmpty()) {
        send(next.remote);
    } else if (recorded) {
        attach(next.remote);
        // Without a limit: killing it would leave its work half done.
        m_remote->start({}, m_passwords ? m_passwords->value(next.remote.login) : QString());
    }
    Q_EMIT changed();
    return recorded;
}

void StepRunner::attach(const RemoteCommand &command)
{
    const CommandRun &run = *m_rollout.state().openRun();
    m_filter.emplace(
        [this, patterns = Redaction()](const QString &text) {
            return outputWithoutRows(patterns.text(m_rollout.withoutKnownSecrets(text), TextSource::ServerLog));
        },
        run.bytes);
    m_remote = new RemoteRun(m_clock, run.id, command, this);
    connect(m_remote, &RemoteRun::output, this, [this](const QByteArray &bytes) { takeOutput(m_filter->take(bytes)); });
    connect(m_remote, &RemoteRun::troubleChanged, this, &StepRunner::changed);
    connect(m_remote, &RemoteRun::finished, this, [this](RunStatus status, int exitStatus) {
        m_unsaved += m_filter->finish();
        end(status, exitStatus);
    });
}

void StepRunner::send(const RemoteCommand &request)
{
    const QString path = request.shell.sliced(api::Method.size());
    m_request = m_post(api::nodeOf(request.login), path, [this](api::Answer &&answer) {
        const QString said = answer.status == 0 ? answer.detail : u"HTTP %1 %2"_s.arg(answer.status).arg(answer.detail);
        m_unsaved = Wording::plain(m_rollout.withoutKnownSecrets(said.trimmed()), 1000) + u'\n';
        if (answer.status == 0)
            end(answer.isSent ? RunStatus::Killed : RunStatus::NotStarted, 0);
        else
            end(RunStatus::Exited, answer.status == 200 ? 0 : answer.status);
    });
}

void StepRunner::takeOutput(const QString &lines)
{
    if (lines.isEmpty())
        return;
    m_unsaved += lines;
    CommandRun run = *m_rollout.state().openRun();
    const bool fits = std::exchange(run.output, m_unsaved).size() < HeadLength;
    run.bytes = m_filter->bytes();
    if (fits && m_rollout.recordRun(run))
        m_unsaved.clear();
    else if (m_unsaved.size() > TailLength)
        m_unsaved.replace(0, m_unsaved.indexOf(u'\n', -TailLength), u"[…]"_s);
    Q_EMIT changed();
}

void StepRunner::cancel()
{
    m_queue.clear();
    if (m_remote)
        m_remote->cancel();
    else if (m_request.isRunning())
        end(RunStatus::Killed, 0);
    Q_EMIT changed();
}

bool StepRunner::isCancelling() const
{
    return m_remote && m_remote->isCancelling();
}

void StepRunner::dropUnsent()
{
    if (m_remote && m_remote->isUnsent())
        end(RunStatus::NotStarted, 0);
}

void StepRunner::abandon()
{
    if (m_rollout.state().openRun())
        end(RunStatus::Abandoned, 0);
}

void StepRunner::end(RunStatus status, int exitStatus)
{
    m_request = {};
    CommandRun run = *m_rollout.state().openRun();
    // Whatever the exit status: a pipeline hides the failure of its first part.
    const bool needsPassword = status == RunStatus::Exited && asksForPassword(run.output + m_unsaved);
    run.status = needsPassword ? RunStatus::NeedsPassword : status;
    if (needsPassword && m_passwords && !m_queue.empty())
        m_passwords->remove(m_queue.front().remote.login);
    if (status == RunStatus::Exited && exitStatus != 0 && hostLock::refusalIn(run.output + m_unsaved, {}))
        run.status = RunStatus::NotStarted;
    run.exitStatus = run.status == RunStatus::Exited ? exitStatus : 0;
    run.output = std::exchange(m_unsaved, {});
    const bool isRecorded = m_rollout.recordRun(run).ok(); // if not, observe() asks the host again
    if (RemoteRun *remote = std::exchange(m_remote, nullptr)) {
        remote->disconnect(this);
        isRecorded ? remote->release() : remote->deleteLater();
    }
    if (isRecorded && run.hasSucceeded() && m_queue.size() > 1) {
        m_queue.pop_front();
        if (startNext())
            return;
    }
    if (run.status == RunStatus::NeedsPassword && m_isAttended && !m_queue.empty() && !m_rollout.state().isPaused)
        handToTerminal(m_rollout.state(), m_queue);
    m_queue.clear();
    if (isRecorded) {
        Q_EMIT stopped();
        judgeRuns(m_rollout, m_clock.utc());
    }
    Q_EMIT changed();
}

} // namespace rollcall
