// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RolloutSession.h"

#include "guide/rollout/OtherProcedure.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/SavedGoroutines.h"
#include "guide/rollout/Standing.h"
#include "guide/run/Unlocking.h"
#include "guide/soak/Comparison.h"
#include "health/model/EvidenceJson.h"
#include "platform/FileLock.h"

#include <QDir>
#include <QFile>
#include <QPointer>
#include <QScopedValueRollback>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the journal is only to be looked at.
bool isFinished(const QString &journal)
{
    const Result<std::vector<QJsonObject>> entries = Journal::read(journal);
    const Result<RolloutState> state = entries ? rolloutFrom(entries.value()) : entries.error();
    return state && state.value().isOver();
}

std::optional<Error> conflictOf(const RolloutSession::Options &options, const ClusterFile &file, const QDateTime &utc)
{
    const auto other = OtherProcedure::find(file, options.workFolder, utc, options.plan ? QString() : options.journal);
    const bool isNewWork = options.plan && options.plan->request.undo.isEmpty();
    if (!other || (!other->isRunning && !isNewWork) || (!options.plan && isFinished(options.journal)))
        return std::nullopt;
    return Error{u"rollout.other_procedure"_s, other->explanation(options.clusterFile, options.language)};
}

} // namespace

Result<std::unique_ptr<RolloutSession>> RolloutSession::open(Cluster cluster, Clock &clock, Options options)
{
    Rollout::Options settings;
    settings.soak = options.soak.value_or(settings.soak);
    settings.redact = cluster.withoutSecrets;
    const ClusterStatePtr state = cluster.state();
    // Held until the work is published, so that of two that start together, one finds the other.
    Result<std::unique_ptr<FileLock>> starting = Error();
    if (!options.workFolder.isEmpty() && QDir().mkpath(options.workFolder))
        starting = FileLock::take(options.workFolder + u"/starting.lock"_s, std::chrono::seconds(3));
    if (!starting && starting.error().code == FileLock::Held)
        return Error{u"rollout.other_procedure"_s, u"another procedure is just being started; try again"_s};
    if (const std::optional<Error> conflict = conflictOf(options, *state->file, clock.utc()))
        return *conflict;
    Result<std::unique_ptr<Rollout>> opened =
        options.plan ? Rollout::start(std::move(*options.plan), *state, options.journal, clock, settings)
                     : Rollout::continueFrom(options.journal, *state->file, clock, settings);
    if (!opened)
        return opened.error();
    return std::unique_ptr<RolloutSession>(
        new RolloutSession(std::move(cluster), clock, std::move(opened).value(), options));
}

RolloutSession::RolloutSession(Cluster cluster, Clock &clock, std::unique_ptr<Rollout> rollout, const Options &options)
    : m_cluster(std::move(cluster)),
      m_clock(clock),
      m_rollout(std::move(rollout)),
      m_runner(*m_rollout, clock, m_cluster.post, m_cluster.passwords.get()),
      m_judging(clock.makeTimer([this] {
          if (!m_rollout->state().isOver())
              observe();
      })),
      m_proceeding(clock.makeTimer([this] { proceed(); })),
      m_options{.workFolder = options.workFolder,
                .isRehearsal = options.isRehearsal,
                .asksForPassword = options.asksForPassword,
                .clusterFile = options.clusterFile,
                .language = options.language}
{
    if (m_rollout->state().isOver())
        return;
    m_isNewWork = options.plan && m_rollout->state().plan->request.undo.isEmpty();
    openWork();
    connect(m_rollout.get(), &Rollout::changed, this, &RolloutSession::follow);
    connect(&m_runner, &StepRunner::changed, this, &RolloutSession::changed);
    connect(this, &RolloutSession::changed, this, [this] {
        if (m_goAhead)
            m_proceeding->startAt(m_clock.now());
    });
    connect(&m_runner, &StepRunner::stopped, this, [this] {
        m_cluster.probeNow({});
        m_judging->startAt(m_clock.now() + Rollout::StopGrace + Milliseconds(50));
    });
}

RolloutSession::~RolloutSession()
{
    if (m_published != PlannedWork())
        m_cluster.expect({});
}

void RolloutSession::observe()
{
    const ClusterStatePtr seen = m_cluster.state();
    if (!m_rollout->state().isOver())
        storePending(*seen);
    m_runner.observe(*seen);
    if (seen->isFirstSweep)
        publishWork(); // a resumed procedure may have stopped a node, which must raise no alarm
    else
        m_rollout->observe(seen);
}

Result<RolloutSession::Options> RolloutSession::turnBack()
{
    const RolloutState &state = m_rollout->state();
    Options back = m_options;
    back.journal = rollbackJournalOf(m_rollout->journalPath());
    if (state.isOver() && QFile::exists(back.journal))
        return back;
    if (QFile::exists(back.journal))
        return Error{u"journal.exists"_s, u"%1 is there already"_s.arg(back.journal)};
    if (!state.isOver() && state.openRun())
        return Error{u"rollout.not_allowed"_s, u"a command is still running"_s};
    Result<ProcedurePlan> plan = wayBack();
    if (!plan)
        return plan.error();
    const QScopedValueRollback turning(m_isTurning, true);
    if (const Result<void> aborted = state.isOver() ? Result<void>() : m_rollout->abort(u"rollback"_s); !aborted)
        return aborted.error();
    back.plan = std::move(plan).value();
    return back;
}

Result<ProcedurePlan> RolloutSession::wayBack() const
{
    RolloutState latest = m_rollout->state();
    if (!latest.isOver()) // the journal gets these figures only with the abort
        latest.impact = m_rollout->impact();
    return planRollback(latest, *m_cluster.state());
}

bool RolloutSession::isWayBack(const ProcedurePlan &shown) const
{
    const Result<ProcedurePlan> now = wayBack();
    return now && std::ranges::equal(now.value().steps, shown.steps, {}, &ProcedureStep::id, &ProcedureStep::id) &&
           lossNotices(now.value()) == lossNotices(shown) && schemaNotice(now.value()) == schemaNotice(shown);
}

Result<RunScope> RolloutSession::scope() const
{
    return RunScope::ofRest(m_rollout->state(), *m_cluster.state(), m_options.isRehearsal);
}

Result<RunScope> RolloutSession::scopeOf(const ProcedurePlan &plan) const
{
    return RunScope::of(plan, 0, *m_cluster.state(), m_options.isRehearsal);
}

void RolloutSession::run(RunScope shown)
{
    GoAhead::Hands hands{.offer = [this] { return m_runner.offer(); },
                         .run = [this](const StepOffer &offer) { return m_runner.run(offer, false); },
                         .trouble = [this] { return m_runner.trouble(); },
                         .check = std::bind_front(&RolloutSession::checkLogins, this),
                         .rehearse =
                             [this](const GoAhead::Done &done) {
                                 m_cluster.rehearse(*m_rollout->state().plan, *m_rollout->state().current(),
                                                    [self = QPointer(this), done](const Result<void> &result) {
                                                        done(result);
                                                        if (self)
                                                            self->m_cluster.probeNow({});
                                                    });
                             }};
    m_leftAt.reset();
    m_goAhead =
        std::make_unique<GoAhead>(*m_rollout, m_clock, std::move(shown), std::move(hands), Wording(m_options.language));
    connect(m_goAhead.get(), &GoAhead::changed, this, [this] {
        publishWork();
        Q_EMIT changed();
    });
    publishWork();
    Q_EMIT changed();
}

void RolloutSession::checkLogins(const std::vector<StepOffer::Command> &checks, LoginCheck::Done done)
{
    const auto take = [this, done = std::move(done)](std::optional<RunStop> failure) {
        if (failure && !m_options.asksForPassword)
            failure->needPassword.clear();
        done(std::move(failure));
    };
    m_logins = std::make_unique<LoginCheck>(m_clock, m_rollout->state(), checks, *m_cluster.passwords, take);
}

void RolloutSession::endRun(bool isLeft)
{
    m_leftAt = isLeft ? std::optional(m_rollout->state().step) : std::nullopt;
    m_goAhead.reset();
    m_logins.reset();
    publishWork();
    Q_EMIT changed();
}

void RolloutSession::proceed()
{
    if (!m_goAhead)
        return;
    m_goAhead->proceed();
    publishWork();
}

void RolloutSession::follow()
{
    publishWork();
    if (m_rollout->state().isOver()) {
        m_work.reset();
        unlock();
    } else {
        probeEarly();
        countPluginCalls();
    }
    Q_EMIT changed();
}

void RolloutSession::unlock()
{
    if (!m_isTurning && !m_unlocking)
        m_unlocking = std::make_unique<Unlocking>(m_clock, *m_rollout, *m_cluster.state()->file, *m_cluster.passwords,
                                                  [this] { Q_EMIT changed(); });
}

bool RolloutSession::isUnlocking() const
{
    return m_unlocking && m_unlocking->isRunning();
}

std::vector<GuideText> RolloutSession::locksLeft() const
{
    return m_unlocking ? m_unlocking->left() : std::vector<GuideText>();
}

void RolloutSession::openWork()
{
    Result<std::unique_ptr<OngoingWork>> work =
        OngoingWork::publish(*m_cluster.state()->file, m_options.workFolder, m_rollout->journalPath(),
                             {.isRehearsal = m_options.isRehearsal, .leavesOthers = !m_isNewWork});
    if (work)
        m_work = std::move(work).value();
    else
        m_workTrouble = work.error().message;
}

void RolloutSession::publishWork()
{
    PlannedWork planned = m_rollout->expectations();
    const RolloutState &state = m_rollout->state();
    if (m_leftAt && state.step > *m_leftAt + 1 && !state.plan->steps[state.step - 1].commands.empty())
        m_leftAt.reset(); // somebody has gone on by hand
    EvidencePtr ended = evidenceOfEnd(*state.plan);
    if (state.current())
        ended.edit().said.detail = u"at the step “%1”"_s.arg(state.current()->title.english());
    if (const RunStop *stop = m_goAhead && !state.isOver() ? m_goAhead->stop() : nullptr) {
        planned.stop = evidenceOf(*stop, *m_rollout);
    } else if (m_leftAt && !state.isOver()) {
        planned.stop = ended;
        if (m_rollout->cluster() && areUsersCutOff(*m_rollout))
            planned.stop.edit().work.cutsOff = true;
    }
    const bool isChanged = planned != m_published;
    m_published = std::move(planned);
    QJsonObject about{{u"title"_s, state.plan->title.toJson()},
                      {u"step"_s, state.current() ? state.current()->title.toJson() : QJsonObject()}};
    if (m_goAhead || m_leftAt)
        about.insert(OngoingWork::StopIfEnded, evidenceJson(*ended));
    const bool isNews = std::exchange(m_publishedAbout, about) != about;
    if (m_work && (isChanged || isNews || !m_workTrouble.isEmpty())) {
        const Result<void> written = m_work->update(m_published, about);
        m_workTrouble = written ? QString() : written.error().message;
    }
    if (isChanged)
        m_cluster.expect(m_published);
}

void RolloutSession::storePending(const ClusterState &state)
{
    const std::pair before(m_workTrouble, m_dumpTrouble);
    const Result<void> saved = saveGoroutines(state, m_rollout->journalPath());
    m_dumpTrouble = saved ? QString() : saved.error().message;
    if (!m_work)
        openWork();
    if (!m_workTrouble.isEmpty())
        publishWork();
    if (before != std::pair(m_workTrouble, m_dumpTrouble))
        Q_EMIT changed();
}

void RolloutSession::probeEarly()
{
    const TimePoint now = m_clock.now();
    if (!m_rollout->trial() || !m_rollout->trial()->wantsTest()) {
        m_testedAt.reset();
    } else if (!m_testedAt || now - *m_testedAt >= 4 * BetweenProbes) {
        m_testedAt = now;
        m_cluster.testNow();
    }
    for (const TargetId target : m_rollout->wanted()) {
        const auto last = m_probed.find(target);
        if (last != m_probed.end() && now - last->second < BetweenProbes)
            continue;
        m_probed.insert_or_assign(target, now);
        m_cluster.probeNow(target);
    }
}

void RolloutSession::countPluginCalls()
{
    const std::vector<ProcedureStep> &steps = m_rollout->state().plan->steps;
    const auto test = std::ranges::find(steps.back().exit, GateKind::CallsJudged, &Gate::kind);
    if (test == steps.back().exit.end() || m_counting.isRunning() || m_clock.now() < m_countedAt + BetweenProbes)
        return;
    const QStringList nodes = m_rollout->pluginCalls().worthReading(test->nodes);
    if (nodes.isEmpty() || !m_cluster.readStacks)
        return;
    m_countedAt = m_clock.now();
    m_counting = m_cluster.readStacks(nodes, [this, plugin = test->expected](std::map<QString, StackDump> &&dumps) {
        const ClusterStatePtr state = m_cluster.state();
        for (const TargetStatePtr &node : state->targets) {
            if (const auto dump = dumps.find(node->settings.name); dump != dumps.end())
                m_rollout->pluginCalls().take(*node, dump->second, plugin, m_clock.now());
        }
        m_judging->startAt(m_clock.now() + BetweenProbes);
        observe();
    });
}

} // namespace rollcall
