// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/GoroutineReader.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "stacks/Places.h"
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QDateTime asRecorded(const QDateTime &utc)
{
    return QDateTime::fromSecsSinceEpoch(utc.toSecsSinceEpoch(), QTimeZone::utc());
}

bool countsGoroutines(Code code)
{
    return code == Code::GoroutinesRising || code == Code::GoroutinesAbovePeers || code == Code::GoroutinesWaiting ||
           code == Code::NodeGoroutinesOverThreshold;
}

bool isAboutHanging(const Finding &finding)
{
    return finding.code == Code::ErrorsHigh || finding.code == Code::AnswerSlow ||
           ((finding.code == Code::NodeUnreachable || finding.code == Code::ComponentFailed) &&
            (finding.evidence->answer.kind == "timeout"_L1 || finding.evidence->answer.timeoutMs));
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
    for (const Finding &finding : state.confirmedFindings()) {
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

void GoroutineReader::forgetAllBut(const QStringList &suspects)
{
    for (auto &[name, node] : m_nodes) {
        if (node.told == DumpSummary() || suspects.contains(name))
            continue;
        // What was learnt about its connections stays, or the false alarm would return.
        const DumpSummary told = std::exchange(node, {.freeAt = node.freeAt}).told;
        m_runner.tell(name, DumpSummary{.total = told.total,
                                        .ofWebSockets = told.ofWebSockets,
                                        .perWebSocket = told.perWebSocket,
                                        .at = told.at});
    }
    if (suspects.isEmpty())
        std::erase_if(m_nodes, [this](const auto &each) { return each.second.freeAt <= m_clock.now(); });
}

std::vector<WatchReader::Request> GoroutineReader::wanted(const ClusterState &state)
{
    if (m_fetch)
        return {Request()};
    const QStringList suspects = suspectsOf(state);
    forgetAllBut(suspects);
    m_due.clear();
    TargetSettings like;
    // Where many nodes are sick at once, the first ones tell why.
    for (const QString &name : suspects.mid(0, 3 * MostNodesAtOnce)) {
        if (m_clock.now() < std::max(m_nodes[name].freeAt, m_nodes[name].dueAt) || m_due.size() == MostNodesAtOnce)
            continue;
        const TargetState *node = inspectedNode(state, name);
        if (node && (m_due.isEmpty() || arePeers(node->settings, like))) {
            like = node->settings;
            m_due.append(name);
        }
    }
    if (m_due.isEmpty())
        return {};
    m_peer = healthyPeerOf(state, like, suspects);
    return {{.askedFor = TimePoint::min()}};
}

void GoroutineReader::read(const QString &, Visit &visit)
{
    if (!m_peer.isEmpty() && m_clock.now() >= m_nodes[m_peer].freeAt)
        m_due.append(m_peer);
    for (const QString &name : std::as_const(m_due))
        m_nodes[name].freeAt = m_clock.now() + Pause;
    m_fetch = std::make_unique<DumpFetch>(m_watch.bundleSource(), m_due, false, m_watch.file().timeout,
                                          [&visit] { visit.release(); });
    if (!m_fetch->isDone())
        visit.hold();
    visit.then([this] { conclude(); });
}

void GoroutineReader::conclude()
{
    auto readings = std::move(m_fetch->readings);
    m_fetch.reset();
    if (const auto peer = readings.extract(m_peer)) {
        m_nodes[m_peer].dump = std::move(peer.mapped().dump);
        m_nodes[m_peer].dumpedAt = asRecorded(m_clock.utc());
    }
    const ClusterStatePtr state = m_watch.state();
    for (auto &[name, reading] : readings) {
        if (const TargetState *node = inspectedNode(*state, name))
            judge(*node, std::move(reading));
    }
}

void GoroutineReader::judge(const TargetState &node, DumpFetch::Reading reading)
{
    Dumped &own = m_nodes[node.settings.name];
    own.dueAt = m_clock.now() + own.pause;
    own.pause = std::min(2 * own.pause, 16 * Pause);
    if (reading.dump.groups.empty()) {
        own.told.failure = reading.failure; // earlier evidence stays
    } else {
        const auto lastOf = [this](const QString &name) {
            const auto found = m_nodes.find(name);
            return found == m_nodes.end() || found->second.dump.groups.empty() ? nullptr : &found->second.dump;
        };
        const MetricsFact *metrics = current(node.facts.metrics);
        own.told = dumpSummary(
            reading.dump, {lastOf(node.settings.name), lastOf(m_peer), metrics ? metrics->websockets : std::nullopt});
        own.told.at = asRecorded(m_clock.utc());
        own.told.beforeAt = std::exchange(own.dumpedAt, own.told.at);
        own.told.peer = m_peer;
        own.dump = std::move(reading.dump);
    }
    m_runner.tell(node.settings.name, own.told);
}

} // namespace rollcall
