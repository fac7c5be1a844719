// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Rollout.h"

#include "base/Utc.h"
#include "guide/gates/OwnSettings.h"
#include "guide/gates/Stickiness.h"
#include "guide/procedure/WantedSettings.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/OwnPlan.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/ServiceStops.h"
#include "guide/rollout/Statements.h"
#include "guide/rollout/UnplannedVersion.h"
#include "guide/soak/Hold.h"
#include "platform/Process.h"

#include <QCoreApplication>
#include <QFile>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = RolloutEvent::Kind;
using Phase = RolloutPhase;
using Verdict = GateResult::Verdict;

namespace {

constexpr std::size_t MostSamples = 64;

std::optional<Error> missingNode(const ProcedurePlan &plan, const ClusterFile &file)
{
    for (const QString &name : plan.nodes) {
        const bool isThere =
            name == file.targetName(file.workloadId()) ||
            std::any_of(file.nodes.begin(), file.nodes.end(), [&name](const Node &node) { return node.name == name; });
        if (!isThere)
            return Error{
                u"rollout.other_cluster"_s,
                u"the plan is for the cluster %1, and the cluster file has no node %2"_s.arg(plan.cluster, name)};
    }
    return std::nullopt;
}

/// Whether the gate failed in this step until a moment ago. The counters then get their time before anybody is asked.
bool hasJustFailed(const RolloutState &state, const Gate &gate, const QDateTime &utc, Milliseconds interval)
{
    const auto memory = state.gates.find(gate.id);
    if (memory == state.gates.end() || !state.unsafeAt.isValid() || state.unsafeAt < state.times[state.step].enteredAt)
        return false;
    return memory->second.verdict == Verdict::NotYet ||
           (memory->second.verdict == Verdict::Unknown && memory->second.since.msecsTo(utc) < 5 * interval.count());
}

} // namespace

Rollout::Rollout(Journal journal, Clock &clock, const Options &options)
    : m_journal(std::move(journal)),
      m_clock(clock),
      m_options(options),
      m_enteredAt(clock.now()),
      m_takenAt(clock.now())
{
    if (m_options.person.isEmpty())
        m_options.person = userOfProcess();
    m_options.person = Wording::plain(m_options.person); // as it is read back
}

Rollout::~Rollout() = default;

Result<std::unique_ptr<Rollout>> Rollout::start(ProcedurePlan plan, const ClusterState &state, const QString &path,
                                                Clock &clock, const Options &options)
{
    if (const std::optional<Error> error = missingNode(plan, *state.file))
        return *error;
    if (state.isFirstSweep)
        return Error{u"rollout.too_early"_s, u"the cluster has not been looked at yet"_s};
    Result<Journal> journal = Journal::create(path);
    if (!journal)
        return journal.error();
    std::unique_ptr<Rollout> rollout(new Rollout(std::move(journal).value(), clock, options));
    RolloutEvent started = rollout->newEvent(Kind::Started);
    started.by = rollout->m_options.person;
    started.soak = options.soak;
    started.before = baselineOf(state);
    rollout->m_meter =
        ImpactMeter({.failingSince = Impact::fromJson(priorAccountOf(plan)[u"impact"].toObject()).failingSince});
    rollout->m_meter.skipWarningsOf(state, plan.addedNode());
    started.plan = std::make_shared<const ProcedurePlan>(std::move(plan));
    if (const Result<void> recorded = rollout->record(started); !recorded) {
        runWithTimeout([path] { QFile::remove(path); }); // empty, and in the way of the next attempt
        return recorded.error();
    }
    return rollout;
}

Result<std::unique_ptr<Rollout>> Rollout::continueFrom(const QString &path, const ClusterFile &file, Clock &clock,
                                                       const Options &options)
{
    Result<Journal> journal = Journal::open(path);
    if (!journal)
        return journal.error();
    std::unique_ptr<Rollout> rollout(new Rollout(std::move(journal).value(), clock, options));
    Result<RolloutState> recorded = rolloutFrom(rollout->m_journal.entries());
    if (!recorded)
        return recorded.error();
    RolloutState &state = rollout->m_state = std::move(recorded).value();
    if (const std::optional<Error> error = missingNode(*state.plan, file); error && !state.isOver())
        return *error;
    rollout->m_meter = ImpactMeter(state.impact);
    Result<ProcedurePlan> own = ownPlanFor(state, file);
    if (!own)
        return own.error();
    const auto plan = std::make_shared<const ProcedurePlan>(std::move(own).value());
    if (!state.isOver()) {
        RolloutEvent taken = rollout->newEvent(Kind::TakenOver);
        taken.by = rollout->m_options.person;
        if (!isSameWork(*plan, *state.plan))
            taken.plan = plan;
        if (const Result<void> written = rollout->record(taken); !written)
            return written.error();
    }
    state.adopt(plan);
    return rollout;
}

RolloutEvent Rollout::newEvent(Kind kind) const
{
    RolloutEvent made;
    made.kind = kind;
    if (impact() != m_state.impact)
        made.impact = impact();
    // As the journal has it: what is read back is equal.
    made.utc = QDateTime::fromMSecsSinceEpoch(m_clock.utc().toMSecsSinceEpoch(), Utc);
    if (const ProcedureStep *step = m_state.current())
        made.step = step->id;
    return made;
}

Result<void> Rollout::record(const RolloutEvent &event)
{
    Result<RolloutState> next = m_state.after(event);
    if (!next)
        return next.error();
    if (const Result<void> written = m_journal.append(event.toJson()); !written) {
        m_trouble = written.error().message;
        return written.error();
    }
    m_trouble.clear();
    m_state = std::move(next).value();
    if (event.kind == Kind::Begun && m_state.times[m_state.step].begunAt == event.utc)
        m_begun.insert_or_assign(event.step, m_clock.now());
    const bool isOtherStep = event.kind == Kind::Done || event.plan;
    if (isOtherStep)
        m_enteredAt = m_clock.now();
    Q_EMIT happened(event);
    if (isOtherStep)
        m_trial.reset();
    return {};
}

TimePoint Rollout::pointOf(const QDateTime &utc) const
{
    return m_clock.now() - Milliseconds(utc.msecsTo(m_clock.utc()));
}

std::optional<TimePoint> Rollout::begunAt(const QString &step) const
{
    if (const auto seen = m_begun.find(step); seen != m_begun.end())
        return seen->second;
    for (std::size_t i = 0; i < m_state.times.size(); ++i) {
        if (m_state.plan->steps[i].id == step && m_state.times[i].begunAt.isValid())
            return pointOf(m_state.times[i].begunAt);
    }
    return std::nullopt;
}

std::map<QString, TimePoint> Rollout::stoppedNodes() const
{
    std::map<QString, TimePoint> stopped;
    for (std::size_t i = 0; i <= m_state.step && i < m_state.plan->steps.size(); ++i) {
        for (const Gate &gate : m_state.plan->steps[i].exit) {
            const auto memory = m_state.gates.find(gate.id);
            if (gate.kind != GateKind::Stopped || memory == m_state.gates.end() ||
                memory->second.verdict != Verdict::Holds)
                continue;
            for (const QString &node : gate.nodes)
                stopped.insert_or_assign(node, pointOf(memory->second.since));
        }
    }
    // A step that restarts in one go has no such gate, and the watch takes a proxy's 502 for no restart.
    const std::optional<TimePoint> begun = m_state.current() ? begunAt(m_state.current()->id) : std::nullopt;
    for (const auto &[node, at] : m_seenStopped) {
        if (begun && at > *begun)
            stopped.try_emplace(node, at);
    }
    return stopped;
}

GateContext Rollout::contextOf(const Gate &gate, bool isEntry, const std::map<QString, TimePoint> &stopped) const
{
    GateContext context;
    if (!gate.sinceStep.isEmpty())
        context.since = begunAt(gate.sinceStep);
    else if (!isEntry)
        context.since = begunAt(m_state.current()->id);
    if (gate.kind == GateKind::UsersServed) // a node may have been taken out by hand a moment ago
        context.since = std::max(context.since.value_or(m_enteredAt), m_takenAt);
    if (gate.kind == GateKind::NoOpenTransactions && m_state.phase == Phase::Entering)
        context.since = m_enteredAt;
    if (const ProcedureStep *step = m_state.current();
        gate.kind == GateKind::Restarted && step && step->traits.has(PlanTrait::Reboots)) {
        // An earlier gap may be the user's own command restarting the service.
        if (const Statement *ran = statementFor(m_state, step->exit.front()); ran && ran->proof)
            context.since = pointOf(ran->utc);
    }
    if (gate.kind == GateKind::Stopped) {
        for (const auto &[node, utc] : confirmedStopsOf(m_state)) {
            if (const TimePoint at = pointOf(utc); m_clock.now() - at >= StopGrace)
                context.confirmedStops.emplace(node, at);
        }
    }
    context.before = &m_state.before;
    context.stopped = &stopped;
    context.trial = trial();
    context.calls = &m_calls;
    context.wantedSettings = wantedsettings::of(m_state.plan->request);
    context.wantsNothingElse = context.wantedSettings.size() == m_state.plan->request.keys.size();
    context.requests = &m_requests;
    context.statement = statementFor(m_state, gate);
    if (!m_hasProxySpread)
        context.stickyNode = m_state.plan->request.values.value(gates::StickyNode);
    return context;
}

/// What the nodes have counted, for rates, and when they were stopped.
void Rollout::count(const ClusterState &state)
{
    for (const TargetStatePtr &target : state.targets) {
        if (const GateResult down =
                evaluateGate({.kind = GateKind::Stopped, .nodes = {target->settings.name}}, state, {});
            !state.file->kubernetes && down.holds() && down.at)
            m_seenStopped[target->settings.name] = *down.at;
        OwnRequests &own = m_own[target->settings.name];
        const auto scrape = target->facts.outcomes.find(u"metrics"_s);
        double ownDuring = 0;
        for (const auto &[probe, outcome] : target->facts.outcomes) {
            // Metrics have a port of their own, where nobody counts.
            const auto spec = target->facts.specs.find(probe);
            const bool isCounted =
                spec != target->facts.specs.end() && probe != "metrics"_L1 &&
                (spec->second->kind == ProbeInfo::Kind::Http || spec->second->kind == ProbeInfo::Kind::WebSocket);
            if (isCounted && std::exchange(own.last[probe], outcome.at) != outcome.at)
                ++own.count;
            if (isCounted && scrape != target->facts.outcomes.end() &&
                outcome.at > scrape->second.at - scrape->second.latency)
                ++ownDuring;
        }
        const MetricsFact *metrics = current(target->facts.metrics);
        if (!metrics || !metrics->httpRequests)
            continue;
        std::vector<RequestSample> &samples = m_requests[target->settings.name];
        if (!samples.empty() && samples.back().at == target->facts.metrics->at)
            continue;
        if (!samples.empty() && samples.back().requests > *metrics->httpRequests)
            samples.clear(); // another process counts from nothing
        samples.push_back(
            {target->facts.metrics->at, *metrics->httpRequests, own.count, metrics->monitorRequests, ownDuring});
        if (samples.size() > MostSamples)
            samples.erase(samples.begin());
    }
}

void Rollout::observe(const ClusterStatePtr &state)
{
    if (m_state.isOver())
        return;
    const Milliseconds longestGap = 3 * state->file->interval + state->file->timeout;
    const bool isGap = m_cluster && state->at - m_cluster->at > longestGap;
    if (isGap || m_clock.now() - state->at > longestGap)
        m_calmSince.reset();
    m_cluster = state;
    count(*state);
    m_hasProxySpread = m_hasProxySpread || gates::isProxySpreading(*state);
    const bool isTakenUp = m_state.interruptions > 0 || !m_state.plan->request.undo.isEmpty();
    m_meter.observe(*state, !isTakenUp || !state->plannedWork.isEmpty() || expectations().isEmpty());
    while (judge() && advance()) {
    }
    if (!m_state.isOver() && m_meter.hasNewsSince(m_state.impact))
        std::ignore = record(newEvent(Kind::Noticed));
    Q_EMIT changed();
}

void Rollout::compare()
{
    if (!soak::comparingGate(m_state.current()) || m_state.phase == Phase::Entering)
        return;
    if (!m_trial) {
        m_trial = std::make_unique<soak::Comparison>(
            m_state.figuresBefore,
            std::clamp<Milliseconds>(m_state.soak, std::chrono::minutes(5), std::chrono::minutes(30)));
        if (m_beforeUsers) // proving that users arrive may have taken a while
            m_trial->countFrom(*m_beforeUsers);
    }
    using Soak = soak::Comparison::Soak;
    if (m_state.current()->isSoak)
        m_trial->setSoak(soakLeft() == Milliseconds(0) ? Soak::Over : Soak::Running);
    m_trial->observe(*m_cluster, soak::sidesOf(m_state, *m_cluster), soak::holdToCheck(m_state));
    if (!soak::holdOf(m_state))
        m_meter.noteHold(m_trial->regression());
}

bool Rollout::begin()
{
    const std::vector<ProcedureStep> &steps = m_state.plan->steps;
    RolloutEvent begun = newEvent(Kind::Begun);
    if (std::ranges::find_if(steps, soak::beginsChange) - steps.begin() == std::ptrdiff_t(m_state.step) &&
        !m_state.times[m_state.step].begunAt.isValid() &&
        std::ranges::any_of(steps, [](const ProcedureStep &step) { return soak::comparingGate(&step) != nullptr; }))
        begun.figures = soak::figuresBefore(*m_cluster);
    if (const ProcedureStep *step = m_state.current(); !soak::comparingGate(step))
        m_beforeUsers = std::ranges::count(step->exit, GateKind::InProxy, &Gate::kind) > 0 ? m_cluster : nullptr;
    return record(begun).ok();
}

bool Rollout::judge()
{
    m_gates.clear();
    compare();
    const ProcedureStep *step = m_state.current();
    if (!step)
        return !m_state.isOver() && judgeLasting();
    const std::map<QString, TimePoint> stopped = stoppedNodes();
    // Stopping a node that is down costs nothing, and in an outage the way back leads through that step.
    const GateResult down = m_state.plan->isRollback() && step->traits.has(PlanTrait::Starts)
                                ? evaluateGate({.kind = GateKind::Stopped, .nodes = step->nodes}, *m_cluster, {})
                                : GateResult();
    const bool isEntering = m_state.phase == Phase::Entering;
    for (const bool isEntry : {true, false}) {
        for (const Gate &gate : isEntry ? step->entry : step->exit) {
            GateStatus status{gate, {}, isEntry};
            const auto memory = m_state.gates.find(gate.id);
            if (isEntry || !isEntering)
                status.result =
                    isEntry && down.holds() ? down : evaluateGate(gate, *m_cluster, contextOf(gate, isEntry, stopped));
            status.result = resultOnceStarted(*this, gate).value_or(status.result);
            askAboutVersion(status, *this);
            if (gate.kind == GateKind::UsersServed && !status.result.isDoubtful &&
                hasJustFailed(m_state, gate, m_clock.utc(), m_cluster->file->interval))
                status.result.isForPerson = false;
            // Counting connections starts anew from time to time, which is no news about the proxy.
            const bool isCounting =
                isEntry && !isEntering && status.result.verdict == Verdict::Unknown &&
                (gate.kind == GateKind::UsersServed
                     ? !status.result.isDoubtful && m_state.isPassed(gate) && m_seenHolding.contains(gate.id)
                     : gate.kind == GateKind::OutOfProxy && !status.result.isForPerson);
            if (status.result.holds())
                m_seenHolding.insert(gate.id);
            if ((isEntry || !isEntering) && !isCounting) {
                const bool isNews =
                    memory == m_state.gates.end() || memory->second.verdict != status.result.verdict ||
                    memory->second.isProven != status.result.isProven ||
                    ((isOfDatabase(gate.kind) || gate.kind == GateKind::NoWorse || status.result.isDoubtful) &&
                     memory->second.evidence.text != status.result.evidence.text) ||
                    ((gate.kind == GateKind::RolledOut || gate.kind == GateKind::BackgroundMigrations ||
                      (gate.kind == GateKind::NoWorse &&
                       (!status.result.holds() || soakLeft().value_or(Milliseconds(0)) < m_cluster->file->interval))) &&
                     memory->second.evidence != status.result.evidence);
                if (isNews) {
                    RolloutEvent news = newEvent(Kind::Gate);
                    news.gate = gate.id;
                    news.verdict = status.result.verdict;
                    news.isProven = status.result.isProven;
                    news.evidence = status.result.evidence;
                    if (status.result.at)
                        news.seenAt = news.utc.addMSecs(
                            -std::chrono::duration_cast<Milliseconds>(m_clock.now() - *status.result.at).count());
                    if (!record(news))
                        return false;
                }
            } else if (memory != m_state.gates.end()) {
                status.result.verdict = memory->second.verdict;
                status.result.evidence = memory->second.evidence;
                status.result.isProven = memory->second.isProven;
            }
            for (const GateOverride &each : m_state.overrides) {
                if (each.gate == gate.id)
                    status.override = each;
            }
            m_gates.push_back(std::move(status));
        }
    }
    return judgeLasting();
}

bool Rollout::judgeLasting()
{
    m_isHeld = false;
    const ProcedureStep *step = m_state.current();
    const bool isEntering = m_state.phase == Phase::Entering;
    const bool isEnd = m_state.step + 1 >= m_state.plan->steps.size();
    const std::map<QString, TimePoint> stopped = stoppedNodes();
    for (const Gate &gate : m_state.lastingGates()) {
        // The work on one node may disturb the others for a moment, but changes neither what they run nor how.
        const bool isSteady = gate.kind == GateKind::Version || gate.kind == GateKind::ConfigurationChanged;
        if (!isEntering && !isEnd && !isSteady)
            continue;
        // Who sees whom changes while a node is being worked on; that step's own gates ask for it when it is back.
        if (gate.kind == GateKind::InCluster && step && !step->worked.isEmpty())
            continue;
        GateStatus status{gate, evaluateGate(gate, *m_cluster, contextOf(gate, true, stopped)), isEntering};
        askAboutVersion(status, *this);
        const bool isBroken = status.result.verdict == Verdict::NotYet;
        const auto memory = m_state.gates.find(gate.id);
        const bool wasBroken = memory != m_state.gates.end() && memory->second.verdict == Verdict::NotYet;
        if (isBroken != wasBroken && (isBroken || status.result.holds())) {
            RolloutEvent news = newEvent(Kind::Gate);
            news.step = m_state.stepWith(gate.id)->id;
            news.gate = gate.id;
            news.verdict = status.result.verdict;
            news.isProven = status.result.isProven;
            news.evidence = status.result.evidence;
            if (!record(news))
                return false;
        }
        // On the way an answer may be late. The end is proven, as far as anything can be seen at all.
        if (isBroken || (isEnd && !status.result.holds() && !status.result.isForPerson)) {
            m_isHeld = true;
            m_gates.push_back(std::move(status));
        }
    }
    return true;
}

bool Rollout::advance()
{
    if (m_state.isOver() || m_state.isPaused || m_isHeld)
        return false;
    const ProcedureStep *step = m_state.current();
    if (!step)
        return record(newEvent(Kind::Completed)).ok();
    const auto arePassed = [this](const std::vector<Gate> &gates) {
        return std::all_of(gates.begin(), gates.end(), [this](const Gate &gate) { return m_state.isPassed(gate); });
    };
    switch (m_state.phase) {
    case Phase::Entering:
        return arePassed(step->entry) && begin();
    case Phase::Working:
        if (!step->isSoak)
            return arePassed(step->exit) && record(newEvent(Kind::Done)).ok();
        if (!std::ranges::all_of(step->exit, [this](const Gate &gate) { return m_state.allowsSoak(gate); }))
            return false;
        m_calmSince = m_clock.now();
        m_disturbance = {};
        return record(newEvent(Kind::Soaking)).ok();
    case Phase::Soaking:
        return advanceSoak();
    case Phase::Completed:
    case Phase::Aborted:
        return false;
    }
    return false;
}

bool Rollout::advanceSoak()
{
    const ProcedureStep &step = *m_state.current();
    std::optional<GuideText> disturbance;
    const auto disturbedBy = [&disturbance](const char *text, QJsonObject values = {}) {
        if (!disturbance)
            disturbance = GuideText{.text = QString::fromUtf8(text), .values = std::move(values)};
    };
    for (const Gate &gate : step.exit) {
        if (!m_state.allowsSoak(gate))
            disturbance = disturbance.value_or(m_state.gates.at(gate.id).evidence);
    }
    for (const Finding &finding : m_cluster->findings) {
        if (m_state.plan->kind().isRepair() && isSettingsMismatch(finding.code))
            continue; // another node may still await its repair
        if (finding.severity == Severity::Critical && !finding.isPlanned)
            disturbedBy(QT_TRANSLATE_NOOP("Wording", "The watch reports: {finding}"),
                        {{u"finding"_s, Wording().message(*m_cluster->file, finding)}});
    }
    if (m_cluster->isOffline || m_cluster->isPaused)
        disturbedBy(QT_TRANSLATE_NOOP("Wording", "The cluster was not watched for a while."));
    // Nobody looked: this process has only just taken over, or the computer slept.
    if (!m_calmSince && m_disturbance.isEmpty())
        disturbedBy(QT_TRANSLATE_NOOP("Wording", "The cluster was not watched for a while."));
    if (disturbance) {
        m_calmSince.reset();
        if (std::exchange(m_disturbance, *disturbance).isEmpty() && !soak::holdOf(m_state)) {
            RolloutEvent disturbed = newEvent(Kind::Disturbed);
            disturbed.evidence = *disturbance;
            std::ignore = record(disturbed);
        }
        return false;
    }
    m_disturbance = {};
    if (!m_calmSince)
        m_calmSince = m_clock.now();
    const auto calm = std::chrono::duration_cast<Milliseconds>(m_clock.now() - *m_calmSince);
    const Gate *comparison = soak::comparingGate(&step);
    if (calm < m_state.soak || (m_trial && m_trial->needsTime()) || (comparison && !m_state.isPassed(*comparison)))
        return false;
    RolloutEvent done = newEvent(Kind::Done);
    done.calm = calm;
    return record(done).ok();
}
} // namespace rollcall
