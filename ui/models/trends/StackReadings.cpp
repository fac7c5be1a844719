// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/StackReadings.h"
#include "cluster/Roles.h"
#include "stacks/Places.h"
#include "ui/models/Words.h"
#include "watch/inspection/GoroutineReader.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// With more places than the watch keeps, and with their counts in `earlier`.
DumpSummary longSummaryOf(const StackDump &dump, const StackDump *peer, const DumpSummary &earlier)
{
    constexpr qsizetype MostPlaces = 100;
    QJsonObject before;
    for (const auto each : earlier.places)
        before.insert(placeKeyOf(each.toObject()), each.toObject().value(u"waiting"));
    const bool isComparable = !dump.isPartial && !earlier.isPartial;
    std::vector<WaitPlace> all = placesOf(dump, {.peer = peer});
    for (WaitPlace &place : all)
        place.isExcess = place.isStuck || (place.isExcess && place.peer);
    std::ranges::stable_partition(all, &WaitPlace::isExcess);
    QJsonArray places = listedPlaces(dump, all, MostPlaces);
    for (QJsonValueRef each : places) {
        QJsonObject json = each.toObject();
        if (const QString key = placeKeyOf(json); isComparable && before.contains(key))
            json.insert(u"before", before.value(key));
        each = json;
    }
    return {.total = dump.total, .places = places, .beforeAt = earlier.at, .isPartial = dump.isPartial};
}

} // namespace

StackReadings::StackReadings(const OpenClusters &shown, const OpenClusters &live) : m_shown(shown), m_live(live)
{
    m_cluster.onClosed(this, [this] { setCluster({}); });
}

StackReadings::~StackReadings() = default;

void StackReadings::setCluster(ClusterKey cluster)
{
    if (!m_cluster.set(cluster))
        return;
    m_fetch.reset();
    m_readings.clear();
}

DumpSummary StackReadings::summary(const TargetState &node) const
{
    const DumpSummary &watched = node.facts.dump.orEmpty();
    const auto found = m_readings.find(node.settings.name);
    const DumpSummary own = found == m_readings.end() || m_shown.isRecorded() ? DumpSummary() : found->second.summary;
    return !own.at.isValid() || (!watched.places.isEmpty() && watched.at > own.at) ? watched : own;
}

QDateTime StackReadings::utcNow() const
{
    const ClusterStatePtr state = m_live.state(m_cluster);
    return state->utc.addMSecs(std::chrono::duration_cast<Milliseconds>(m_live.now() - state->at).count());
}

Milliseconds StackReadings::restOfPause(const QString &node) const
{
    Milliseconds rest{0};
    if (const auto own = m_readings.find(node); own != m_readings.end() && own->second.freeAt > m_live.now())
        rest = std::chrono::ceil<Milliseconds>(own->second.freeAt - m_live.now());
    const ClusterStatePtr state = m_live.state(m_cluster);
    for (const TargetStatePtr &target : state->targets) {
        const QDateTime &at = target->facts.dump.orEmpty().at;
        if (at.isValid() && target->settings.name == node)
            rest = std::max(rest, GoroutineReader::Pause - Milliseconds(std::abs(at.msecsTo(utcNow()))));
    }
    return rest;
}

QString StackReadings::peerOf(const TargetState &node) const
{
    const ClusterStatePtr state = m_live.state(m_cluster);
    for (const TargetStatePtr &other : state->targets) {
        if (other->id != node.id && other->state == State::Ok && other->goroutines &&
            arePeers(other->settings, node.settings))
            return other->settings.name;
    }
    return {};
}

void StackReadings::read(const TargetState &node)
{
    if (m_fetch || !m_cluster.isOpen())
        return;
    const QString name = node.settings.name;
    if (const Milliseconds rest = restOfPause(name); rest.count() > 0) {
        Q_EMIT finished(name, tr("A node is read at most once a minute. Try again in %1.")
                                  .arg(words::age(std::chrono::ceil<std::chrono::seconds>(rest))));
        return;
    }
    const ClusterStatePtr state = m_live.state(m_cluster);
    std::unique_ptr<BundleSource> source = m_live.bundleSource(m_cluster);
    if (!source || !source->isReady() || state->isPaused) {
        Q_EMIT finished(name, tr("Stacks can only be read while the cluster is being watched."));
        return;
    }
    QStringList asked{name};
    const QString peer = peerOf(node);
    if (!peer.isEmpty() && restOfPause(peer).count() <= 0)
        asked << peer;
    for (const QString &each : std::as_const(asked))
        m_readings[each].freeAt = m_live.now() + GoroutineReader::Pause;
    const auto done = [this, name, peer, earlier = summary(node)] { conclude(name, peer, earlier); };
    m_fetch = std::make_unique<DumpFetch>(std::move(source), asked, false, state->file->timeout, done);
    if (m_fetch->isDone())
        done();
}

void StackReadings::conclude(const QString &node, const QString &peer, const DumpSummary &earlier)
{
    auto fetched = std::move(m_fetch->readings);
    m_fetch.reset();
    for (auto &[name, reading] : fetched)
        m_readings[name].dump = std::move(reading.dump);
    const Reading &other = m_readings[peer];
    for (const auto &each : fetched) {
        Reading &own = m_readings[each.first];
        if (own.dump.groups.empty())
            continue;
        const bool isCompared = each.first == node && !other.dump.groups.empty() && other.freeAt > m_live.now();
        own.summary =
            longSummaryOf(own.dump, isCompared ? &other.dump : nullptr, each.first == node ? earlier : own.summary);
        own.summary.at = utcNow();
        own.summary.peer = isCompared ? peer : QString();
    }
    const QString &failure = fetched[node].failure;
    if (!m_readings[node].dump.groups.empty())
        Q_EMIT finished(node, {});
    else if (failure.isEmpty())
        Q_EMIT finished(node, tr("To read stacks, set the metrics port to the one that serves /debug/pprof."));
    else
        Q_EMIT finished(node, tr("No stacks came from /debug/pprof on the metrics port (%1).").arg(failure));
}

} // namespace rollcall
