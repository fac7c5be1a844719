// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideCommand.h"

#include "base/ShellQuoting.h"
#include "cluster/ExtraSettings.h"
#include "commands/PrintedPlan.h"
#include "guide/plan/PlanTrial.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/rollout/JournalFolder.h"
#include "guide/rollout/OtherProcedure.h"
#include "guide/rollout/PastProcedures.h"
#include "guide/rollout/RehearsalSender.h"
#include "guide/rollout/Rollback.h"
#include "guide/run/LoginCheck.h"
#include "guide/run/ScriptExport.h"
#include "health/model/SiteShape.h"
#include "trust/HostAgreement.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The answer to an upgrade without `--to`. Never names a version below one that a node runs.
QString versionAdvice(const ClusterState &state, const ProcedureKind &kind, const UpgradeData &data)
{
    PlanInput input = fromCluster(state);
    input.way = kind.isRollingUpgrade() ? PlanInput::Way::Rolling : PlanInput::Way::Interruption;
    const std::optional<Version> running = runningVersion(input);
    if (!running)
        return u"no node reports its version, so none can be recommended"_s;
    if (const std::optional<Version> highest = halfDoneVersion(input))
        return u"only some nodes run %1; to bring the others there, add --to %1"_s.arg(highest->toString());
    if (needsInterruption(data, input))
        return u"this cluster runs %1, from which no rolling way is known; use upgrade-with-downtime"_s.arg(
            running->toString());
    const std::vector<PlanStage> way = recommendedWay(data, input);
    const std::optional<Version> next = way.empty() ? nextRelease(data, *running) : way.front().version;
    const QString runs = u"this cluster runs "_s + running->toString();
    const QString update = data.mayLackPatches(next.value_or(*running), input.today)
                               ? u"; the release data is of %1, so run rollcall releases --update first"_s.arg(
                                     data.versionsAsOf().toString(Qt::ISODate))
                               : QString();
    if (!next)
        return runs + u", and Rollcall knows no later version that it recommends"_s + update;
    return u"%1; for the %2, add --to %3%4"_s.arg(
        runs,
        way.empty()       ? u"next release"_s
        : way.size() == 1 ? u"recommended version"_s
                          : u"first of %1 stages to %2"_s.arg(way.size()).arg(way.back().advised()),
        update.isEmpty() ? next->toString() : u"with the newest patch of "_s + next->release(), update);
}

} // namespace

OptionRows GuideCommand::options()
{
    return clusterOptions({
        {"to"_L1, "VERSION"_L1, "the version to upgrade to; without it, an upgrade only suggests one"_L1},
        {"folder"_L1, "DIR"_L1, "with backup: where on the host to put it (/var/backups/mattermost)"_L1},
        {"command"_L1, "TEXT"_L1, "with maintain: your own command, to run on each node"_L1},
        {"reboot"_L1, {}, "with maintain: reboot each node"_L1},
        {"strategy"_L1, "NAME"_L1,
         "one-at-a-time or all-but-one; with disable-plugin: api, console, file or file-and-restart"_L1},
        {"config-in-database"_L1, {}, "the configuration to change or repair is stored in the database"_L1},
        {"allow-unknown-major"_L1, {}, "allow an upgrade to a major version that Rollcall does not know"_L1},
        {"trial"_L1, "FILE"_L1, "plan an upgrade with this result of rollcall trial"_L1},
        {"host-output"_L1, "FILE"_L1,
         "plan with what the script of audit --host-script printed (repeatable; - is standard input)"_L1},
        {"details"_L1, {}, "add all commands, notes and sources to the plan; with --run, all output"_L1},
        {"scripts"_L1, "DIR"_L1, "write the plan's scripts into this new folder, numbered, with a README"_L1},
        {"follow"_L1, {}, "go through the procedure, checking the conditions of each step"_L1},
        {"run"_L1, {}, "show all commands, ask once for the cluster's name, then run them over ssh"_L1},
        {"confirm-manual"_L1, {}, "with --follow: answer yes wherever a person would have to confirm"_L1},
        {"soak"_L1, "DURATION"_L1, "soak time: how long each node must stay healthy (2m; demo: 10s)"_L1},
        {"journal"_L1, "FILE"_L1, "with --follow: write the journal to this file"_L1},
        {"resume"_L1, "FILE"_L1, "continue the procedure in this journal"_L1},
    });
}

Result<CommandMaker> GuideCommand::readArguments(CommandArguments &arguments)
{
    const qsizetype files = arguments.invocation().isDemo ? 0 : 1;
    Result<Wish> wish = Wish::read(arguments, arguments.words().mid(files));
    if (!wish)
        return wish.error();
    if (const Result<void> cluster = arguments.readCluster(arguments.paths().mid(0, files)); !cluster)
        return cluster.error();
    return MakerOf<GuideCommand>::with(std::move(wish).value());
}

GuideCommand::GuideCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> GuideCommand::start()
{
    if (!m_wish.trial.isEmpty()) {
        const Result<TrialResult> trial = loadTrialResult(m_wish.trial);
        if (!trial)
            return trial.error();
        m_trial = trial.value();
    }
    if (m_invocation.isDemo && m_wish.follows) {
        if (m_invocation.product == u"mattermost-free")
            return usageError(u"a rehearsal needs --product mattermost"_s);
        m_wish.soak = m_wish.soak.value_or(std::chrono::seconds(10));
        openRehearsal();
        return {};
    }
    return startRound();
}

void GuideCommand::openRehearsal()
{
    // A journal goes on with the rehearsal that runs, whatever its product.
    m_rehearsal = std::make_unique<RehearsalClient>(
        m_clock, RehearsalClient::Options{.release = m_invocation.release,
                                          .product = m_wish.resume.isEmpty() ? m_invocation.product : QString()});
    connect(m_rehearsal.get(), &RehearsalClient::failed, this, [this](const Error &error) {
        if (std::exchange(m_isRestarting, false))
            m_rehearsal->open();
        else
            fail(error);
    });
    connect(m_rehearsal.get(), &RehearsalClient::opened, this, [this] {
        if (isRehearsed()) {
            m_isRestarting = true;
            m_rehearsal->send(u"quit"_s);
            return;
        }
        m_invocation.isDemo = false;
        m_invocation.file = m_rehearsal->clusterFile();
        injectFaults();
    });
    m_rehearsal->open();
}

/// Sends the faults to the rehearsal one by one, then starts the round.
void GuideCommand::injectFaults()
{
    if (m_invocation.faults.isEmpty()) {
        if (const Result<void> started = startRound(); !started)
            fail(started.error());
        return;
    }
    m_rehearsal->send(u"fault "_s + m_invocation.faults.takeFirst(), [this](const Result<QString> &answer) {
        if (answer)
            injectFaults();
        else if (m_rehearsal->isOpen())
            fail(answer.error());
    });
}

/// Whether the built-in cluster was left behind by a rehearsal of this upgrade that is complete.
bool GuideCommand::isRehearsed() const
{
    const std::vector<RehearsalClient::Node> &nodes = m_rehearsal->nodes();
    return m_wish.to && m_wish.resume.isEmpty() &&
           std::all_of(nodes.begin(), nodes.end(),
                       [this](const RehearsalClient::Node &node) { return node.installed == m_wish.to->toString(); });
}

Result<void> GuideCommand::startRound()
{
    if (!m_wish.resume.isEmpty()) {
        const Result<ClusterFile> file = loadCluster(m_invocation.file);
        if (file && !m_invocation.isQuiet) {
            for (const QString &warning : file.value().warnings())
                complain(m_terminal.errors, warning);
        }
        return file ? follow({}, file.value()) : file.error();
    }
    Result<std::unique_ptr<CommandWatch>> made = CommandWatch::makeRound(m_invocation, {.alsoAsked = {u"config"_s}});
    if (!made)
        return made.error();
    m_watch = std::move(made).value();
    m_rules = std::make_unique<const GuideRules>(GuideRules::load(m_watch->watch().file().product));
    const Result<LoadedUpgradeData> &data = m_rules->upgrades;
    if (!data && m_wish.kind().isUpgrade())
        return data.error();
    if (data && !data.value().complaint.isEmpty())
        complain(m_terminal.errors, data.value().complaint);
    connect(&m_watch->watch(), &Watch::finished, this, &GuideCommand::fetchFromHosts);
    m_outputs = std::make_unique<HostOutputs>(m_watch->watch().file(), m_pasted, m_terminal.errors, m_kept.get());
    return m_outputs->read(m_wish.hostOutputs, [this] { ask(); });
}

std::vector<Agreement> GuideCommand::awaitedForHosts() const
{
    return awaitedHostAgreements(m_watch->watch().file(), m_watch->agreements(), true);
}

void GuideCommand::ask()
{
    if (m_outputs->isIncomplete()) // deferred, because the event loop may not run yet
        return QTimer::singleShot(0, this, [this] { end(ExitUnknown); });
    std::vector<Agreement> awaited = m_watch->awaited();
    std::ranges::move(awaitedForHosts(), std::back_inserter(awaited));
    m_question =
        TrustQuestion::ask(awaited, m_watch->agreements(), m_invocation, m_terminal, [this](bool) { begin(); });
    if (!m_question)
        begin();
}

void GuideCommand::begin()
{
    m_watch->startRound([this] { fetchFromHosts(); });
}

void GuideCommand::interrupt()
{
    if (m_lingering) // the end of an alert can be left to a watch, but not its beginning
        return m_follow->hasStopped() ? void() : end(m_status);
    if (m_follow) {
        m_follow->interrupt();
        return;
    }
    if (!m_isFinished)
        complain(m_terminal.errors, u"interrupted before the round was complete"_s);
    end(ExitUnknown);
}

void GuideCommand::fail(const Error &error)
{
    if (m_isFinished)
        return;
    complain(m_terminal.errors, error.message);
    end(ExitUnknown);
}

/// An alert ends only after a calm time, which may outlast the last step.
void GuideCommand::endAfterAlerts(int status)
{
    using namespace std::chrono_literals;
    const Rollout *rollout = m_follow->rollout();
    if (const auto offer = rollout ? dumpOfferOf(rollout->state()) : std::nullopt; offer && !m_invocation.isQuiet)
        complainInLines(m_terminal.errors, u"%1\n  rollcall guide %2 restore %3 --run"_s.arg(
                                               offer->text.english(), clusterWords(), shellWord(offer->path)));
    const bool isLeftStopped = m_follow->hasStopped() && !m_watch->watch().file().extras->notify.empty();
    if (!isLeftStopped &&
        (!m_alerts || !m_alerts->owesMessages() || !rollout || rollout->state().phase != RolloutPhase::Completed))
        return end(status);
    complain(m_terminal.errors, isLeftStopped
                                    ? u"waiting up to a minute to send the alert"_s
                                    : u"waiting up to 3 minutes to send the end of the alerts; Ctrl+C skips that"_s);
    m_status = status;
    m_lingering = m_clock.makeTimer([this, isLeftStopped, deadline = m_clock.now() + (isLeftStopped ? 1min : 3min)] {
        const bool isDone = isLeftStopped ? m_alerts && m_alerts->hasSentOpenAlerts() : !m_alerts->owesMessages();
        if (!isDone && m_clock.now() < deadline)
            m_lingering->startAt(m_clock.now() + 1s);
        else
            end(m_status);
    });
    m_lingering->startAt(m_clock.now());
}

void GuideCommand::end(int status)
{
    if (std::exchange(m_isFinished, true))
        return;
    m_hidden.reset();
    if (m_alerts && m_alerts->owesMessages())
        complain(m_terminal.errors, u"an alert is still open; rollcall watch or the window will send its end"_s);
    Q_EMIT finished(status);
}

void GuideCommand::fetchFromHosts()
{
    if (std::exchange(m_isRoundOver, true) || m_isFinished)
        return;
    m_watch->limit().stop();
    if (m_wish.kind().isUpgrade() && !m_wish.to)
        return fail(usageError(
            u"%1 needs --to: %2"_s.arg(m_wish.procedure, versionAdvice(*m_watch->watch().state(), m_wish.kind(),
                                                                       m_rules->upgrades.value().data))));
    readHosts();
}

void GuideCommand::finish()
{
    if (m_isFinished)
        return;
    if (!m_invocation.isQuiet) {
        for (const QString &problem :
             m_watch->problems() + m_fetch->problems() + (m_keptFetch ? m_keptFetch->problems() : QStringList()))
            complain(m_terminal.errors, problem);
        if (!m_question && m_fetch->problems().isEmpty() && !awaitedForHosts().empty())
            complain(m_terminal.errors,
                     u"some commands that read the hosts still need your consent; see rollcall trust"_s);
    }
    const ClusterStatePtr state = m_watch->watch().state();
    Result<GuideRequest> request = m_wish.requestFor(*state->file);
    if (!request)
        return fail(request.error());
    request.value().answers = m_answers;
    request.value().trial = m_trial;
    const QFileInfo source(m_invocation.file);
    const QString keptTrial =
        keptTrialPath(journals::usualFolder(), source.isFile() ? source.absoluteFilePath() : state->file->name);
    if (const Result<TrialResult> last = loadTrialResult(keptTrial))
        request.value().lastTrial = last.value();
    if (m_wish.to)
        std::ranges::copy_if(pastRollbacksIn(journals::usualFolder()), std::back_inserter(request.value().rollbacks),
                             [&state](const PastRollback &each) { return each.cluster == state->file->name; });
    request.value().times = pastTimesIn(journals::usualFolder());
    request.value().kept = m_kept;
    request.value().changes = m_changes;
    request.value().hook = m_hook;
    if (m_keptFetch)
        request.value().unfinished = unfinishedRequests(*state->file);
    const auto other = OtherProcedure::find(*state->file, OngoingWork::usualFolder(), m_clock.utc());
    if (other && m_wish.follows) // says more than the checks that fail because of it
        return meet(*other, request.value().choices);
    const Preparation prepared = prepare(*state, request.value(), *m_rules);
    if (prepared.cleanUp && prepared.decision != Plan::Decision::Refuse && !prepared.steps->ok())
        return printKept(prepared);
    if (prepared.plugins && m_wish.subjects.isEmpty())
        return printCandidates(prepared);
    if (prepared.plan.trial && !m_invocation.isDemo && !m_rehearsal) {
        if (const Result<void> kept = keepTrialAt(keptTrial, prepared.plan.trial); !kept)
            complain(m_terminal.errors, kept.error().message);
    }
    if (m_wish.kind().isRollingUpgrade() && !m_invocation.isJson && isSingleServer(*state) &&
        !findReason(prepared.plan, PlanReason::Kind::NothingToDo)) {
        if (!m_invocation.isQuiet)
            m_terminal.out.write(
                u"REFUSED: a rolling upgrade needs two nodes, and this site is one server.\n"
                "Upgrade it with a short downtime:\n\n  rollcall guide %1 upgrade-with-downtime --to %2%3\n"_s.arg(
                    clusterWords(), prepared.plan.to.toString(),
                    m_trial ? QString(u" --trial " + shellWord(m_wish.trial)) : QString()));
        return end(static_cast<int>(Plan::Decision::Refuse));
    }
    const bool follows = m_wish.follows;
    std::optional<ProcedurePlan> steps;
    if (prepared.decision != Plan::Decision::Refuse) {
        if (prepared.steps->ok())
            steps = prepared.steps->value();
        else if (follows || !prepared.plan.from || !findReason(prepared.plan, PlanReason::Kind::Untried))
            return fail(prepared.steps->error());
        else // the path is known, and the steps are the vendor's
            complain(m_terminal.errors, prepared.steps->error().message);
    } else if ((m_wish.kind().isFailover() || ((m_wish.kind().isRepair() || m_wish.kind().copiesData() ||
                                                m_wish.kind().isCleanUp() || m_wish.kind().disablesPlugin()) &&
                                               m_invocation.isJson)) &&
               !prepared.steps->ok()) {
        complain(m_terminal.errors, prepared.steps->error().message);
    }
    if (follows && m_rehearsal && steps) {
        if (const Result<void> possible = checkRehearsal(*steps); !possible)
            return fail(possible.error());
    }
    if (m_wish.runs && steps) {
        if (const QStringList unread = unreadNodes(*steps, m_answers); !unread.isEmpty())
            return refuse(u"nothing was run: Rollcall has not read %1, where sudo needs a password\n"
                          "Run this in a terminal, without --json or --quiet, and type the password. Or run the script "
                          "of rollcall audit --host-script there, and pass its output with --host-output."_s.arg(
                              Wording::plain(unread.join(u", "_s), 400)));
        if (const Result<RunScope> scope = RunScope::of(*steps, 0, *state, m_rehearsal != nullptr);
            !scope && prepared.file == state->file)
            return refuse(scope.error().message + u"; use --follow"_s);
    }
    if (!follows || !m_invocation.isJson) {
        print(prepared, steps ? &*steps : nullptr);
    } else if (!steps) { // one object a line is all that a follower gets
        QStringList why;
        std::ranges::transform(blockersOf(prepared), std::back_inserter(why), &Blocker::text);
        printRefusal(why.join(u' '));
    }
    if (other && !m_invocation.isQuiet)
        complainInLines(m_terminal.errors, other->explanation(clusterArgument(), Wording().language()));
    if (!m_wish.scripts.isEmpty() && steps) {
        if (const Result<void> written = exportScripts(*steps, m_wish.scripts); !written)
            return fail(written.error());
        if (!m_invocation.isQuiet)
            complain(m_terminal.errors, u"wrote the scripts; begin with %1/README"_s.arg(m_wish.scripts));
    } else if (!m_wish.scripts.isEmpty()) {
        complain(m_terminal.errors, u"no scripts were written, because the plan has no steps"_s);
    }
    if (!follows || !steps)
        return end(static_cast<int>(prepared.decision));
    if (const Result<void> begun = follow(std::move(steps), *prepared.file); !begun)
        fail(begun.error());
}

/// Only the command that began a procedure offers to take it up again.
void GuideCommand::meet(const OtherProcedure &other, const ProcedureRequest &wanted)
{
    const QString explanation = other.explanation(clusterArgument(), Wording().language());
    const bool isSame = other.request.procedure == wanted.procedure && other.request.to == wanted.to &&
                        other.request.node == wanted.node && other.request.keys == wanted.keys &&
                        std::ranges::all_of(wanted.values.keys(), [&](const QString &key) {
                            return other.request.values.value(key) == wanted.values.value(key);
                        });
    if (other.isRunning || !isSame || m_invocation.isJson || m_invocation.isQuiet)
        return refuse(explanation);
    complainInLines(m_terminal.errors, explanation);
    m_wish.resume = other.journal;
    const ClusterStatePtr state = m_watch->watch().state();
    if (const Result<void> begun = follow({}, *state->file, other.position); !begun)
        fail(begun.error());
}

QString GuideCommand::clusterArgument() const
{
    return m_rehearsal ? u"--demo"_s : m_invocation.file;
}

QString GuideCommand::clusterWords() const
{
    return m_invocation.isDemo || m_rehearsal ? QString(u"--demo --product " + m_invocation.product)
                                              : shellWord(m_invocation.file);
}

void GuideCommand::refuse(const QString &why)
{
    if (m_invocation.isJson)
        printRefusal(why);
    complainInLines(m_terminal.errors, why);
    end(static_cast<int>(Plan::Decision::Refuse));
}

void GuideCommand::printRefusal(const QString &why)
{
    const QJsonObject line{{u"at"_s, m_clock.utc().toString(Qt::ISODateWithMs)},
                           {u"event"_s, u"failed"_s},
                           {u"step"_s, QJsonValue()},
                           {u"node"_s, QJsonValue()},
                           {u"gate"_s, QJsonValue()},
                           {u"holds"_s, false},
                           {u"evidence"_s, why}};
    m_terminal.out.write(QByteArray(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n'));
}

void GuideCommand::print(const Preparation &prepared, const ProcedurePlan *steps)
{
    const PlanOutline outline = outlineOf(prepared, {.soak = m_wish.soak.value_or(PlanOutline::Options().soak)});
    if (m_invocation.isJson) {
        m_terminal.out.write(printedPlanJson(prepared, outline, steps));
    } else if (!m_invocation.isQuiet) {
        m_terminal.out.write(printedPlanText(prepared, outline, steps, m_wish.showsDetails, m_wish.runs));
        for (const Blocker &blocker : outline.blockers) {
            if (!blocker.firstStage.isEmpty())
                m_terminal.out.write(
                    u"\nFirst stage: back up, and upgrade PostgreSQL. Then plan this again.\n"
                    "  rollcall guide %1 backup --run\n"
                    "  rollcall guide %1 upgrade-database --to %2 --run\n"_s.arg(clusterWords(), blocker.firstStage));
        }
        if (!m_wish.showsDetails && !m_wish.follows && !findReason(prepared.plan, PlanReason::Kind::NothingToDo))
            m_terminal.out.write(u"\n--details shows all tasks, checks, steps, commands and sources.\n"_s);
    }
}

Result<void> GuideCommand::follow(std::optional<ProcedurePlan> plan, const ClusterFile &file, const QString &leftAt)
{
    GuideFollow::Options options;
    options.session.journal = m_wish.resume.isEmpty() ? m_wish.journal : m_wish.resume;
    if (options.session.journal.isEmpty()) {
        const Result<QString> path = journals::newPath(journals::usualFolder(), m_clock.utc(), m_wish.procedure);
        if (!path)
            return path.error();
        options.session.journal = path.value();
    }
    options.session.plan = std::move(plan);
    options.session.soak = m_wish.soak;
    options.session.workFolder = OngoingWork::usualFolder();
    options.session.isRehearsal = m_rehearsal != nullptr;
    options.session.clusterFile = clusterArgument();
    options.session.asksForPassword = canAskForPassword();
    options.passwords = m_passwords;
    options.leftAt = leftAt;
    options.aborts = m_wish.procedure == "abort"_L1;
    options.confirmsManual = m_wish.confirmsManual;
    options.runs = m_wish.runs;
    options.showsOutput = m_wish.showsDetails;
    options.rollsBack = m_wish.procedure == "rollback"_L1;
    options.isJson = m_invocation.isJson;
    options.isQuiet = m_invocation.isQuiet;
    if (m_invocation.trusts && !m_rehearsal)
        options.flags << u"--trust"_s;
    if (m_wish.confirmsManual)
        options.flags << u"--confirm-manual"_s;
    if (m_invocation.isJson)
        options.flags << u"--json"_s;
    if (m_rehearsal)
        options.perform = std::bind_front(&GuideCommand::perform, this);
    m_question.reset();
    m_fetch.reset();
    m_keptFetch.reset();
    m_watch.reset(); // the round's own
    Watch::Options watching;
    watching.readsLogs = true;
    watching.isBuiltIn = m_rehearsal != nullptr;
    if (m_wish.kind().isOfSettings())
        watching.alsoAsked = QStringList{u"config"_s};
    Result<std::unique_ptr<CommandWatch>> made = CommandWatch::make(m_invocation, watching);
    if (!made)
        return made.error();
    m_watch = std::move(made).value();
    if (file.nodes.size() != m_watch->watch().file().nodes.size())
        m_watch->watch().setFile(file);
    options.agreements = &m_watch->agreements();
    m_follow = std::make_unique<GuideFollow>(m_watch->watch(), m_clock, m_terminal, std::move(options));
    connect(m_follow.get(), &GuideFollow::finished, this, &GuideCommand::endAfterAlerts);
    connect(&m_watch->watch(), &Watch::stateChanged, this, [this] {
        if (m_alerts || (!m_watch->watch().state()->plannedWork.hold && !m_follow->hasStopped()))
            return;
        m_alerts = m_watch->sendAlerts(m_terminal.errors);
        m_alerts->omitHeartbeat();
        m_alerts->take(m_watch->watch().state());
    });
    m_follow->start();
    m_watch->watch().start();
    return {};
}

void GuideCommand::perform(const ProcedurePlan &plan, const ProcedureStep &step, GoAhead::Done done)
{
    RehearsalSender sender;
    sender.send = std::bind_front(&RehearsalClient::send, m_rehearsal.get());
    // A resumed step may be half done, so a refusal does not end it.
    sender.skipped = [this](const Error &error) { complain(m_terminal.errors, error.message); };
    sender.done = std::move(done);
    sender.run(rehearsalOf(plan, step));
}

} // namespace rollcall
