// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/SnapshotPublisher.h"

#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/SharedWork.h"
#include "health/wording/summary/Judgement.h"
#include "incidents/IncidentTracker.h"
#include "watch/TimeSlice.h"

#include <algorithm>

namespace rollcall {

namespace {

// Snapshots may take at most 1/SnapshotShare of the time.
constexpr int SnapshotShare = 10;
// Goroutine histories are sent this long after a ten-minute slot ends. Nodes are probed more often than that, so each
// has completed its slot by then.
constexpr qint64 PastDelay = 60'000;

Evaluator::Options evaluatorOptions(const Watch::Options &options)
{
    return {.attempts = options.retries ? 2 : 1, .confirmViews = options.retries, .isOneRound = options.isOneRound};
}

} // namespace

SnapshotPublisher::SnapshotPublisher(std::shared_ptr<const ClusterFile> file, Clock &clock,
                                     const Watch::Options &options, TargetSet &targets, Calls calls)
    : m_file(std::move(file)),
      m_clock(clock),
      m_options(options),
      m_targets(targets),
      m_calls(std::move(calls)),
      m_snapshots(std::make_unique<SnapshotBuilder>(m_file, evaluatorOptions(options))),
      m_snapshotTimer(clock.makeTimer([this] { makeSnapshot(); })),
      m_snapshotGap(options.shortestSnapshot)
{}

SnapshotPublisher::~SnapshotPublisher() = default;

IncidentTracker &SnapshotPublisher::incidents()
{
    if (IncidentTracker *kept = m_options.history ? m_options.history->tracker() : nullptr)
        return *kept;
    return *(m_incidents ? m_incidents : m_incidents = std::make_unique<IncidentTracker>());
}

void SnapshotPublisher::flush()
{
    completeDraft();
    if (m_draft) // its rules have run, so a replay needs it
        publish(std::exchange(m_draft, std::nullopt)->state);
}

void SnapshotPublisher::setFile(std::shared_ptr<const ClusterFile> file, const std::vector<TargetId> &origins)
{
    m_file = std::move(file);
    const auto old = std::exchange(m_snapshots, std::make_unique<SnapshotBuilder>(m_file, evaluatorOptions(m_options)));
    m_snapshots->adopt(*old, origins);
    m_pastsTold = -1;
    m_snapshotTimer->stop();
    publish(stateAtOnce());
}

void SnapshotPublisher::refresh()
{
    m_snapshots->invalidate();
    requestSnapshot();
}

void SnapshotPublisher::requestSnapshot()
{
    if (m_options.isOneRound || m_draft || m_snapshotTimer->isActive() || !m_snapshots->isOutdated())
        return;
    TimePoint when = m_clock.now() + std::min(m_options.batch, m_options.shortestSnapshot);
    if (m_snapshotAt != TimePoint::min())
        when = std::max(when, m_snapshotAt + m_snapshotGap);
    m_snapshotTimer->startAt(when);
}

/// A cheap snapshot takes one event. An expensive one takes one for each step.
void SnapshotPublisher::makeSnapshot()
{
    do {
        if (m_draft && m_draft->isComplete)
            return endSnapshot();
        advanceSnapshot();
    } while (m_draft->cost < LongestSlice / 2);
    m_snapshotTimer->startAt(m_clock.now());
}

void SnapshotPublisher::advanceSnapshot()
{
    const TimePoint begun = m_clock.now();
    if (!m_draft) {
        readOngoingWork();
        const auto isEnough = [this] { return m_clock.now() - m_draft->stepBegun >= LongestSlice; };
        m_draft = Draft{m_snapshots->steps({m_calls.moment()}, isEnough)};
    }
    m_draft->stepBegun = begun;
    if (!m_draft->state) {
        auto &step = m_draft->step;
        m_draft->state = step ? *++*step : *step.emplace(m_draft->steps.begin());
        if (m_draft->state)
            m_calls.rulesRan();
    } else {
        m_draft->isComplete = !m_options.judgesAhead || !judgeNext(*m_draft->state);
    }
    m_draft->cost += m_clock.now() - begun;
}

/// For rare changes of the facts that cannot wait.
void SnapshotPublisher::completeDraft()
{
    while (m_draft && !m_draft->isComplete)
        advanceSnapshot();
}

void SnapshotPublisher::endSnapshot()
{
    const Draft draft = *std::exchange(m_draft, std::nullopt);
    m_snapshotAt = m_clock.now(); // the whole gap is for the answers that have waited
    m_snapshotGap = std::max(m_options.shortestSnapshot, std::chrono::ceil<Milliseconds>(SnapshotShare * draft.cost));
    publish(draft.state);
    for (const std::function<void()> &change : draft.postponed)
        change();
    requestSnapshot();
    m_calls.published(); // must come last, because a receiver may delete this watch
}

/// Facts stand still while a snapshot is made. Otherwise it would show facts that the rules have not seen, and its
/// replay would differ.
void SnapshotPublisher::betweenSnapshots(std::function<void()> change)
{
    if (m_draft)
        m_draft->postponed.push_back(std::move(change));
    else
        change();
}

void SnapshotPublisher::expect(PlannedWork work)
{
    m_hasOwnWork = !work.isEmpty() || work.isRolling;
    m_work = std::move(work);
    if (applyWork())
        requestSnapshot();
}

void SnapshotPublisher::expectOfPods(std::vector<PlannedWork::Work> works)
{
    m_podWorks = std::move(works);
    applyWork();
}

bool SnapshotPublisher::applyWork()
{
    PlannedWork all = m_work;
    all.works.insert(all.works.end(), m_podWorks.begin(), m_podWorks.end());
    if (m_snapshots->evaluator().plannedWork() == all)
        return false;
    completeDraft();
    m_snapshots->evaluator().expect(std::move(all));
    m_snapshots->invalidate();
    return true;
}

void SnapshotPublisher::readOngoingWork()
{
    // Sooner if the rules have news, which may be a stop that another process has just announced.
    const Milliseconds interval{m_snapshots->evaluator().isDirty() ? 500 : 5000};
    if (m_hasOwnWork || (m_workReadAt && m_clock.now() - *m_workReadAt < interval))
        return;
    m_workReadAt = m_clock.now();
    const QString folder = m_options.workFolder.isEmpty() ? OngoingWork::usualFolder() : m_options.workFolder;
    m_work = OngoingWork::read(*m_file, folder);
    OngoingWork::combine(m_work, SharedWork::told(*m_file, folder, m_clock.utc()).work);
    applyWork();
}

ClusterStatePtr SnapshotPublisher::stateAtOnce(bool isSure)
{
    return m_snapshots->snapshot({m_calls.moment(), isSure, m_options.isOneRound});
}

void SnapshotPublisher::publish(ClusterStatePtr state)
{
    m_state = std::move(state);
    if (!m_state->judgement.made) // before another thread gets the state
        m_state->judgement.made = std::make_shared<Judgement>();
    if (!m_options.isOneRound)
        incidents().setSuspended(m_clock.suspended());
    if (m_options.history)
        m_options.history->published(m_state);
    tellPasts();
    if (m_options.isOneRound)
        return;
    IncidentTracker &tracker = incidents();
    if (m_incidents && tracker.isDue(*m_state))
        tracker.take(*m_state);
    tracker.attachTo(*m_state);
    if (const QJsonObject known = tracker.takeRecollection(m_state->utc); !known.isEmpty() && m_targets.size() > 0)
        tell(TargetId{0}, QStringLiteral("recalled"), RecalledFact{known});
}

/// Sends the goroutine histories every ten minutes, and with the next snapshot after stored values were added. So a
/// replay that starts at any moment soon gets one and continues from what this watch knew.
void SnapshotPublisher::tellPasts()
{
    if (!m_options.history)
        return;
    const qint64 number = (m_state->utc.toMSecsSinceEpoch() - PastDelay) / GoroutineTracker::SlotLength;
    const bool isDue = std::exchange(m_pastsTold, number) != number;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        const bool isNew = std::exchange(m_targets[i].isPastNew, false);
        const GoroutineTracker *past = m_snapshots->evaluator().goroutines(TargetId{static_cast<int>(i)});
        if ((isDue || isNew) && past)
            m_options.history->remembered(*past, m_state->utc, m_targets[i].settings.name);
    }
}

void SnapshotPublisher::rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values)
{
    completeDraft();
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        if (!m_targets[i].settings.isNode() || m_targets[i].settings.name != node)
            continue;
        m_snapshots->evaluator().rememberGoroutines(TargetId{static_cast<int>(i)}, values);
        m_targets[i].isPastNew = true;
    }
}

void SnapshotPublisher::tell(TargetId target, const QString &probe, Fact fact)
{
    const TargetSettings &settings = m_targets[target.index()].settings;
    Observation observation;
    observation.spec =
        std::make_shared<const ProbeInfo>(ProbeInfo{.id = probe, .target = target, .timeout = settings.timeout});
    observation.outcome.at = m_clock.now();
    observation.outcome.utc = m_clock.utc();
    observation.facts.push_back(std::move(fact));
    builder().observe(observation);
    if (m_options.history)
        m_options.history->observed(observation, m_clock.utc(), settings.name);
}

void SnapshotPublisher::tellRead(const std::vector<std::pair<QString, Fact>> &facts)
{
    if (facts.empty())
        return;
    betweenSnapshots([this, byName = std::multimap<QString, Fact>(facts.begin(), facts.end())] {
        for (std::size_t i = 0; i < m_targets.size(); ++i) {
            for (auto [each, end] = byName.equal_range(m_targets[i].settings.name); each != end; ++each) {
                const bool isLog = std::holds_alternative<LogFact>(each->second);
                tell(TargetId{int(i)}, isLog ? QStringLiteral("logs") : QStringLiteral("inspection"), each->second);
            }
        }
        // Before every target has answered, the rules would find member lists that seem to differ.
        if (m_isRoundOver)
            publish(stateAtOnce());
        else
            requestSnapshot();
    });
}

void SnapshotPublisher::endRound()
{
    m_isRoundOver = true;
    publish(stateAtOnce());
}

/// Reports missing secrets as an observation without a request, so that the rules see them and a
/// recording includes them.
void SnapshotPublisher::tellMissingSecrets(const SecretGate &secrets)
{
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        const TargetId id{static_cast<int>(i)};
        std::vector<MissingSecret> missing = secrets.missing(id);
        // A pending secret does not count as missing yet, except in a single round, which does not wait for it.
        if (!m_options.isOneRound)
            std::erase_if(missing, [](const MissingSecret &secret) { return secret.detail == u"pending"; });
        if (builder().facts()[i]->missingSecrets != missing)
            tell(id, QStringLiteral("secrets"), SecretsFact{std::move(missing)});
    }
}

} // namespace rollcall
