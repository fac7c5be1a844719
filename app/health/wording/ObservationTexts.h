// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include <QJsonArray>

// Visits every text of an observation that may come from a node. Each fact is unpacked into all its fields, so that
// adding a field does not compile until somebody has decided here whether it is such a text.

namespace rollcall {

namespace texts {

template <class Value, class Change>
void eachKey(QMap<QString, Value> &map, Change &change)
{
    std::vector<std::pair<QString, QString>> renamed;
    for (auto it = map.cbegin(); it != map.cend(); ++it) {
        QString key = it.key();
        change(key);
        if (key != it.key())
            renamed.emplace_back(it.key(), std::move(key));
    }
    for (const auto &[before, after] : renamed)
        map.insert(after, map.take(before));
}

template <class Change>
void each(std::vector<Component> &components, Change &change)
{
    for (auto &[name, ok, message, instance, isOptional, isAssumed] : components) {
        change(name);
        change(message);
        change(instance);
    }
}

template <class Change>
void each(HealthFact &fact, Change &change)
{
    auto &[healthy, phase, isOnlyAlive, isDeep, message, components, searchBackend, release] = fact;
    change(release);
    change(message);
    each(components, change);
    if (searchBackend)
        change(*searchBackend);
}

template <class Change>
void each(ComponentsFact &fact, Change &change)
{
    auto &[components] = fact;
    each(components, change);
}

template <class Change>
void each(ExpectationFact &fact, Change &change)
{
    auto &[level, name, expected, got, isOfCluster, value] = fact; // the name comes from the file
    change(expected);
    change(got);
}

template <class Change>
void each(IdentityFact &fact, Change &change)
{
    auto &[version, currentVersion, build, clientConfigHash, licensed] = fact;
    for (QString *text : {&version, &currentVersion, &build, &clientConfigHash})
        change(*text);
}

template <class Change>
void each(MembershipFact &fact, Change &change)
{
    auto &[members] = fact;
    for (auto &[id, hostname, address, version, configHash, schemaVersion, port] : members) {
        for (QString *text : {&id, &hostname, &address, &version, &configHash, &schemaVersion})
            change(*text);
    }
}

template <class Change>
void each(GossipFact &fact, Change &change)
{
    auto &[access, members, isSealed, isCompressed, complaint] = fact;
    for (auto &[name, address, port, state, incarnation, protocol, meta, metaSize] : members) {
        change(name);
        change(address);
        if (meta)
            change(*meta);
    }
    change(complaint);
}

template <class Change>
void each(MetricsFact &fact, Change &change)
{
    auto &[goroutines, threads, httpRequests, httpErrors, startTime, clusterHealthScore, websockets, series, isProfile,
           monitorRequests, pools, lags, users, parts, attempts, timers] = fact;
    for (UserRequests &timer : timers)
        change(timer.endpoint);
    for (UserRequests &each : users)
        change(each.endpoint);
    eachKey(pools, change);
    eachKey(lags, change);
    eachKey(series, change);
}

template <class Change>
void each(SettingsFact &fact, Change &change)
{
    auto &[values, clusterEnabled, goroutineThreshold, siteUrl, isEnterpriseBuild] = fact;
    change(siteUrl);
    eachKey(values, change);
    for (QString &value : values)
        change(value);
}

template <class Change>
void each(ConfigFact &fact, Change &change)
{
    auto &[digests, values, unreadable] = fact;
    eachKey(digests, change);
    eachKey(values, change);
    for (QString &value : values)
        change(value);
    for (QString &path : unreadable)
        change(path);
}

template <class Change>
void each(LicenseFact &fact, Change &change)
{
    auto &[isLicensed, cluster, metrics, sku, expiresAt] = fact;
    change(sku);
}

template <class Change>
void each(SchemaFact &fact, Change &change)
{
    auto &[version, migrations, name] = fact; // numbers hold no secret
    change(version);
    change(name);
}

template <class Change>
void each(PluginsFact &fact, Change &change)
{
    auto &[plugins] = fact;
    for (auto &[id, clusterId, version, state, error] : plugins) {
        change(id);
        change(error);
        change(clusterId);
        change(version);
    }
}

template <class Change>
void each(ClockFact &fact, Change &)
{
    [[maybe_unused]] auto &[offset] = fact;
}

template <class Change>
void each(DeliveryFact &fact, Change &)
{
    // The names come from the file.
    [[maybe_unused]] auto &[deliveries] = fact;
}

template <class Change>
void each(WebsocketFact &fact, Change &change)
{
    auto &[isRefused, status, detail, reached, refusedOrigin] = fact; // the names in `reached` come from the file
    change(detail);
    change(refusedOrigin);
}

template <class Change>
void each(HostnameFact &fact, Change &change)
{
    auto &[name] = fact;
    change(name);
}

template <class Change>
void each(ProxyConnectionFact &fact, Change &change)
{
    auto &[over, hints, identity, end, status] = fact;
    for (QString &hint : hints)
        change(hint);
    if (identity)
        each(*identity, change);
}

template <class Change>
void each(BalancerFact &fact, Change &change)
{
    for (auto &[backend, name, address, status, hasWeight] : fact.servers) {
        for (QString *text : {&backend, &name, &address, &status})
            change(*text);
    }
}

template <class Change>
void each(DatabaseFact &fact, Change &change)
{
    for (QString *text : {&fact.error, &fact.system, &fact.migration, &fact.manager, &fact.address, &fact.sourceHost})
        change(*text);
    change(fact.limitedName);
    for (QString &part : fact.unread)
        change(part);
    for (auto &[address, user, position, seconds, application] : fact.senders) {
        change(address);
        change(user);
        change(application);
    }
    for (auto &[name, isActive, isLost, bytes, isLogical] : fact.slots)
        change(name);
    for (auto &[pid, user, application, address, state, statement, seconds, process, isClient, isWaiting, database] :
         fact.sessions) {
        for (QString *text : {&user, &application, &address, &state, &statement, &process, &database})
            change(*text);
    }
    for (QString &name : fact.invalidIndexes)
        change(name);
    for (QMap<QString, QString> *map : {&fact.builds, &fact.settings}) {
        eachKey(*map, change);
        for (QString &value : *map)
            change(value);
    }
    for (auto &[pid, seconds, isCommit, blockers, table, isElsewhere] : fact.waits)
        change(table);
    eachKey(fact.clients, change);
    eachKey(fact.rows, change);
    if (fact.discovery)
        eachKey(*fact.discovery, change);
}

template <class Change>
void each(WorkloadFact &fact, Change &change)
{
    change(fact.message);
    for (WorkloadFact::Pod &pod : fact.pods)
        change(pod.message);
    if (fact.jobLog) {
        for (QString &line : *fact.jobLog)
            change(line);
    }
}

template <class Change>
void each(JobFact &fact, Change &change)
{
    auto &[type, status, error, progress, begun, active] = fact;
    for (QString *text : {&type, &status, &error})
        change(*text);
}

template <class Change>
void each(BackgroundMigrationsFact &fact, Change &change)
{
    auto &[running, stuck, isComplete] = fact;
    for (QStringList *names : {&running, &stuck}) {
        for (QString &name : *names)
            change(name);
    }
}

template <class Change>
void each(StatementsFact &fact, Change &change)
{
    auto &[at, statements] = fact;
    for (auto &[text, sessions, seconds] : statements)
        change(text);
}

template <class T, class... Types>
concept OneOf = (std::is_same_v<T, Types> || ...);

/// These have no text, or their readers have hidden the secrets.
template <OneOf<UpstreamFact, RecalledFact, LogFact, LogSurveyFact, HostFact, ProxyFact, AccessFact, DumpSummary,
                FileSettings, MachineFact>
              T,
          class Change>
void each(T &, Change &)
{}

template <class Change>
void each(SecretsFact &fact, Change &)
{
    // Names from the file and local error reasons: nothing here comes from a node.
    [[maybe_unused]] auto &[missing] = fact;
}

template <class Change>
void each(Outcome &outcome, Change &change)
{
    auto &[kind, failure, status, detail, tlsFault, permission, redirectTo, firstBytes, localAddress, retryAfter,
           latency, at, utc, isFromNode, redirectsToItself] = outcome;
    change(detail);
    change(tlsFault.about);
    change(permission);
    change(redirectTo);
    change(firstBytes);
}

} // namespace texts

/// Calls `change` with each QString or QByteArray that came from the node; it may modify them. The certificate is left
/// out, because it is shared with the answer.
template <class Change>
void changeTexts(Observation &observation, Change change)
{
    texts::each(observation.outcome, change);
    for (Fact &fact : observation.facts)
        std::visit([&change](auto &each) { texts::each(each, change); }, fact);
}

} // namespace rollcall
