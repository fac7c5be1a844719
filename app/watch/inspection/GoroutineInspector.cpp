// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/GoroutineInspector.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "stacks/Places.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

bool countsGoroutines(Code code)
{
    return code == Code::GoroutinesRising || code == Code::GoroutinesAbovePeers || code == Code::GoroutinesWaiting ||
           code == Code::NodeGoroutinesOverThreshold;
}

bool isAboutHanging(const Finding &finding)
{
    return finding.code == Code::ErrorsHigh || finding.code == Code::AnswerSlow ||
           ((finding.code == Code::NodeUnreachable || finding.code == Code::ComponentFailed) &&
            (finding.evidence[u"kind"] == "timeout"_L1 || finding.evidence.contains(u"timeoutMs")));
}

bool runsGo(const TargetState &node)
{
    return node.settings.isNode() && (profileOf(node.settings.product).hasEnhancedPing ||
                                      (node.facts.metrics && node.facts.metrics->value.goroutines));
}

QStringList suspectsOf(const ClusterState &state)
{
    QStringList names;
    const auto add = [&](const Finding &finding) {
        for (const TargetId id : finding.targets) {
            if (finding.severity != Severity::Info && runsGo(state.target(id)))
                names.append(state.target(id).settings.name);
        }
    };
    // A count is looked into before people are told, because connections may account for it.
    for (const Finding &finding : state.findings) {
        if (countsGoroutines(finding.code))
            add(finding);
    }
    for (const Finding &finding : stableOf(state).findings) {
        if (countsGoroutines(finding.code) || (isAboutHanging(finding) && !finding.isPlanned))
            add(finding);
    }
    names.removeDuplicates();
    return state.file->rules->investigate ? names : QStringList();
}

const TargetState *inspectedNode(const ClusterState &state, const QString &name)
{
    const auto found =
        std::ranges::find(state.targets, name, [](const TargetStatePtr &each) { return each->settings.name; });
    return found == state.targets.end() ? nullptr : found->get();
}

QString healthyPeerOf(const ClusterState &state, const TargetSettings &like, const QStringList &suspects)
{
    for (const TargetStatePtr &node : state.targets) {
        if (node->state == State::Ok && arePeers(node->settings, like) && runsGo(*node) &&
            current(node->facts.metrics) && !suspects.contains(node->settings.name))
            return node->settings.name;
    }
    return {};
}

} // namespace

GoroutineInspector::GoroutineInspector(Watch &watch, Clock &clock, bool isAutomatic, Tell tell)
    : Inspector(&watch),
      m_watch(watch),
      m_clock(clock),
      m_tell(std::move(tell)),
      m_timer(clock.makeTimer([this] { inspect(); }))
{
    if (!isAutomatic)
        return;
    connect(&watch, &Watch::stateChanged, this, [this] {
        const ClusterStatePtr state = m_watch.state();
        if (!state->isFirstSweep && !state->isPaused && !state->isOffline)
            lookOnce();
    });
}

bool GoroutineInspector::lookOnce()
{
    if (m_visits.empty() && suspectsOf(*m_watch.state()).isEmpty())
        return false;
    m_timer->startAt(m_clock.now());
    return true;
}

void GoroutineInspector::forgetAllBut(const QStringList &suspects)
{
    for (auto &[name, visit] : m_visits) {
        if (visit.told.isEmpty() || suspects.contains(name))
            continue;
        // What was learnt about its connections stays, or the false alarm would return.
        QJsonObject learnt = std::exchange(visit.told, {});
        for (const auto key : {"places"_L1, "failure"_L1, "peer"_L1})
            learnt.remove(key);
        visit.dump = {};
        visit.dueAt = TimePoint::min();
        visit.pause = Pause;
        m_tell(name, {GoroutineTopic, learnt});
    }
    if (suspects.isEmpty())
        std::erase_if(m_visits, [this](const auto &each) { return each.second.freeAt <= m_clock.now(); });
}

void GoroutineInspector::inspect()
{
    if (m_fetch)
        return;
    const ClusterStatePtr state = m_watch.state();
    const QStringList suspects = suspectsOf(*state);
    forgetAllBut(suspects);
    const TimePoint now = m_clock.now();
    QStringList asked;
    TargetSettings like;
    // Where many nodes are sick at once, the first ones tell why.
    for (const QString &name : suspects.mid(0, 3 * MostNodesAtOnce)) {
        if (now < std::max(m_visits[name].freeAt, m_visits[name].dueAt) || asked.size() == MostNodesAtOnce)
            continue;
        const TargetState *node = inspectedNode(*state, name);
        if (node && (asked.isEmpty() || arePeers(node->settings, like))) {
            like = node->settings;
            asked.append(name);
        }
    }
    if (asked.isEmpty()) {
        Q_EMIT looked();
        return;
    }
    m_peer = healthyPeerOf(*state, like, suspects);
    if (!m_peer.isEmpty() && now >= m_visits[m_peer].freeAt)
        asked.append(m_peer);
    for (const QString &name : std::as_const(asked))
        m_visits[name].freeAt = now + Pause;
    m_fetch =
        std::make_unique<DumpFetch>(m_watch.bundleSource(), asked, false, state->file->timeout, [this] { conclude(); });
    if (m_fetch->isDone())
        conclude();
}

void GoroutineInspector::conclude()
{
    auto readings = std::move(m_fetch->readings);
    m_fetch.reset();
    if (const auto peer = readings.extract(m_peer))
        m_visits[m_peer].dump = std::move(peer.mapped().dump);
    const ClusterStatePtr state = m_watch.state();
    for (auto &[name, reading] : readings) {
        if (const TargetState *node = inspectedNode(*state, name))
            judge(*node, std::move(reading));
    }
    Q_EMIT looked();
}

void GoroutineInspector::judge(const TargetState &node, DumpFetch::Reading reading)
{
    Visit &visit = m_visits[node.settings.name];
    visit.dueAt = m_clock.now() + visit.pause;
    visit.pause = std::min(2 * visit.pause, 16 * Pause);
    if (reading.dump.groups.empty()) {
        visit.told.insert(u"failure", reading.failure); // earlier evidence stays
    } else {
        const auto lastOf = [this](const QString &name) {
            const auto found = m_visits.find(name);
            return found == m_visits.end() || found->second.dump.groups.empty() ? nullptr : &found->second.dump;
        };
        const MetricsFact *metrics = current(node.facts.metrics);
        visit.told = dumpSummary(
            reading.dump, {lastOf(node.settings.name), lastOf(m_peer), metrics ? metrics->websockets : std::nullopt});
        visit.told.insert(u"at", m_clock.utc().toString(Qt::ISODate));
        visit.told.insert(u"peer", m_peer);
        visit.dump = std::move(reading.dump);
    }
    m_tell(node.settings.name, {GoroutineTopic, visit.told});
}

} // namespace rollcall
