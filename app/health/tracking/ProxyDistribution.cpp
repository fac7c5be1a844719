// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/ProxyDistribution.h"
#include "base/Url.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"

#include <QHostAddress>
#include <algorithm>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr double LongestChance = 0.01;
constexpr double ChanceOfMissing = 1e-6;
/// From here on, it is worth opening more connections.
constexpr double ChanceToAsk = 0.02;
/// With more nodes than this, an identity is hardly ever unique.
constexpr std::size_t MostToTellByIdentity = 64;
/// An identity received before all nodes have reported theirs is compared later, but not after this time: the nodes'
/// identities may have changed by then.
constexpr std::chrono::seconds LongestOpen{30};

/// A canonical form of each host: IP addresses without brackets, names in lower case.
QString spelled(const QString &host)
{
    QString bare = host;
    if (bare.startsWith(u'[') && bare.endsWith(u']'))
        bare = bare.mid(1, bare.size() - 2);
    QHostAddress address;
    if (!address.setAddress(bare))
        return bare.toLower();
    bool isV4 = false;
    const quint32 v4 = address.toIPv4Address(&isV4); // also converts ::ffff:a.b.c.d
    return isV4 ? QHostAddress(v4).toString() : address.toString();
}

bool isAddress(const QString &spelledHost)
{
    return QHostAddress().setAddress(spelledHost);
}

/// Splits `host:port`; an IPv6 address needs brackets. Without a port: the whole text and -1.
std::pair<QString, int> split(const QString &place)
{
    const qsizetype colon = place.lastIndexOf(u':');
    const bool isPort = colon > 0 && (place.indexOf(u':') == colon || place.at(colon - 1) == u']');
    bool isNumber = false;
    const int port = isPort ? place.mid(colon + 1).toInt(&isNumber) : -1;
    return isNumber ? std::pair(place.left(colon), port) : std::pair(place, -1);
}

QString placeOf(const QString &spelledHost, int port)
{
    return spelledHost + u' ' + QString::number(port);
}

QString label(const QString &host)
{
    return host.section(u'.', 0, 0);
}

void enter(QHash<QString, TargetId> &index, const QString &key, TargetId target)
{
    if (key.isEmpty())
        return;
    const auto known = index.constFind(key);
    if (known == index.constEnd())
        index.insert(key, target);
    else if (*known != target)
        index.insert(key, TargetId{});
}

bool isSame(const IdentityFact &a, const IdentityFact &b)
{
    return a.version == b.version && a.build == b.build && a.clientConfigHash == b.clientConfigHash;
}

/// Unlike a 5xx, which is the proxy's failure, a refusal may have come from any node.
bool isRefusal(const ProxyConnectionFact &fact)
{
    return fact.end == ProxyConnectionFact::End::Error && fact.status < 500;
}

bool mayBeOfNode(const ProxyConnectionFact &fact)
{
    return fact.end == ProxyConnectionFact::End::Node || isRefusal(fact);
}

std::size_t placeIn(ProxyConnectionFact::Over over)
{
    return over == ProxyConnectionFact::Over::Http ? 0 : 1;
}

} // namespace

static int connectionsFor(std::size_t nodes, double chance)
{
    if (nodes < 2)
        return 1;
    const auto n = static_cast<double>(nodes);
    // n × (1 − 1/n)^k: an upper bound for the probability that some node gets none of k connections.
    return static_cast<int>(std::ceil(std::log(chance / n) / std::log1p(-1 / n)));
}

int connectionsToJudge(std::size_t nodes)
{
    return connectionsFor(nodes, LongestChance);
}

int connectionsToMiss(std::size_t nodes)
{
    return connectionsFor(nodes, ChanceOfMissing);
}

ProxyDistribution::ProxyDistribution(const std::vector<TargetSettings> &settings,
                                     const std::vector<TargetTracker> &targets)
    : m_settings(settings),
      m_targets(targets),
      m_servesSince(settings.size()),
      m_refusedUntil(settings.size(), TimePoint::min()),
      m_isKnown(settings.size(), false),
      m_hostnames(settings.size()),
      m_ownHostnames(settings.size())
{
    const auto proxy = std::find_if(settings.begin(), settings.end(), [](const auto &each) { return each.isProxy; });
    if (proxy != settings.end())
        m_product = proxy->product;
}

bool ProxyDistribution::isOfProxysProduct(std::size_t target) const
{
    return servesUsers(m_settings[target]) && m_settings[target].product == m_product;
}

bool ProxyDistribution::add(const ProxyConnectionFact &fact, const QString &probe, TimePoint at)
{
    Window &window = m_windows[placeIn(fact.over)];
    Entry entry{at, fact, probe, {}, true, false};
    if (mayBeOfNode(fact)) {
        resolve(entry);
        compare(entry);
    }
    // A node that was reached a moment ago is no news, but one that has been missed for long is.
    constexpr std::ptrdiff_t Recent = 16;
    const auto recent = window.size() > Recent ? window.end() - Recent : window.begin();
    const bool isStrange = entry.isOfNode() && !entry.node.isValid() && !entry.isFamiliar;
    const bool isNews = window.size() < Longest || !entry.isOfNode() || isStrange ||
                        std::none_of(recent, window.end(),
                                     [&](const Entry &known) { return known.isOfNode() && known.node == entry.node; });
    window.push_back(std::move(entry));
    if (window.size() > Longest)
        window.pop_front();
    return isNews;
}

void ProxyDistribution::setHostnames(std::span<const std::optional<Member>> rows)
{
    if (m_windows[0].empty() && m_windows[1].empty())
        return;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (const auto &own = m_targets[i].facts.hostname; own && own->value.name != m_ownHostnames[i]) {
            m_ownHostnames[i] = own->value.name;
            m_isIndexOld = true;
        }
        // A node that is temporarily missing from all lists keeps its name.
        if (!rows[i] || rows[i]->hostname.isEmpty() || rows[i]->hostname == m_hostnames[i])
            continue;
        m_hostnames[i] = rows[i]->hostname;
        m_isIndexOld = true;
    }
}

/// Whether there is no known reason for a proxy to avoid this node.
bool ProxyDistribution::serves(std::size_t target, const Rules &rules) const
{
    const TargetFacts &facts = m_targets[target].facts;
    if (!facts.reachability.isLive() || facts.latency > rules.slow)
        return false;
    for (const HealthFact *health : {current(facts.health), current(facts.deepHealth)}) {
        if (health && (health->healthy == false || health->phase != HealthFact::Phase::Serving))
            return false;
    }
    // After a 429 on any probe, the primary one may not run for minutes.
    const auto isLimited = [](const auto &last) { return last.second.kind == Outcome::Kind::RateLimited; };
    return isUrlWell(facts) && std::none_of(facts.outcomes.begin(), facts.outcomes.end(), isLimited);
}

void ProxyDistribution::review(TimePoint now, const Rules &rules)
{
    if (m_windows[0].empty() && m_windows[1].empty())
        return;
    for (Window &window : m_windows) {
        while (!window.empty() && window.front().at < now - Oldest)
            window.pop_front();
        for (Entry &entry : window) {
            entry.isIdentityOpen = entry.isIdentityOpen && now - entry.at < LongestOpen;
            if (entry.node.isValid() || !mayBeOfNode(entry.fact))
                continue;
            resolve(entry);
            compare(entry);
        }
    }
    for (std::size_t i = 0; i < m_settings.size(); ++i) {
        const Reachability &reachability = m_targets[i].facts.reachability;
        if (!isOfProxysProduct(i) || reachability.kind == Reachability::Kind::Unknown)
            continue;
        const bool isNew = !m_isKnown[i];
        m_isKnown[i] = true;
        if (const WebsocketFact *own = current(m_targets[i].facts.websocket); own && own->isRefused)
            m_refusedUntil[i] = TimePoint::max();
        else
            m_refusedUntil[i] = std::min(m_refusedUntil[i], now);
        if (!serves(i, rules)) {
            m_servesSince[i].reset();
            continue;
        }
        const TimePoint since = isNew ? TimePoint::min() : m_servesSince[i].value_or(now);
        m_servesSince[i] = reachability.beganWhileWatched ? std::max(since, reachability.answersSince) : since;
    }
}

void ProxyDistribution::noteReturn(TargetId node, TimePoint now)
{
    if (std::optional<TimePoint> &since = m_servesSince[node.index()])
        since = now;
}

void ProxyDistribution::adopt(const ProxyDistribution &old, std::span<const TargetId> origins,
                              std::span<const TargetId> successors)
{
    for (std::size_t i = 0; i < origins.size() && i < m_settings.size(); ++i) {
        if (!origins[i].isValid())
            continue;
        const std::size_t origin = origins[i].index();
        if (origin >= successors.size())
            continue;
        m_servesSince[i] = old.m_servesSince[origin];
        m_refusedUntil[i] = old.m_refusedUntil[origin];
        m_isKnown[i] = old.m_isKnown[origin];
        m_hostnames[i] = old.m_hostnames[origin];
        if (servesUsers(m_settings[i]))
            continue;
        m_windows = old.m_windows;
        for (Window &window : m_windows) {
            for (Entry &entry : window)
                entry.node = entry.node.isValid() ? successors[entry.node.index()] : TargetId{};
        }
    }
}

std::vector<ProxyDistribution::Result> ProxyDistribution::results(ProxyConnectionFact::Over over) const
{
    std::vector<Result> results;
    const IdentityFact *stranger = nullptr; // once it is proven, later connections to it need no proof of their own
    for (const Entry &entry : m_windows[placeIn(over)]) {
        if (!entry.isOfNode())
            continue;
        const bool isStrange = !entry.node.isValid() && !entry.isFamiliar &&
                               ((stranger && isSame(*stranger, *entry.fact.identity)) || haveAllSpokenSince(entry.at));
        if (isStrange)
            stranger = &*entry.fact.identity;
        results.push_back({entry.at, entry.node, isStrange ? entry.fact.identity->version : QString()});
    }
    return results;
}

std::vector<TimePoint> ProxyDistribution::attempts(ProxyConnectionFact::Over over) const
{
    std::vector<TimePoint> times;
    std::ranges::transform(m_windows[placeIn(over)], std::back_inserter(times), &Entry::at);
    return times;
}

ProxyMisses ProxyDistribution::missesOf(TargetId node, ProxyConnectionFact::Over over) const
{
    TimePoint since = *m_servesSince[node.index()];
    if (over == ProxyConnectionFact::Over::WebSocket)
        since = std::max(since, m_refusedUntil[node.index()]);
    ProxyMisses misses;
    for (const Entry &entry : m_windows[placeIn(over)]) {
        if (entry.at <= since || !mayBeOfNode(entry.fact))
            continue;
        if (entry.node == node) {
            misses = ProxyMisses{.counts = {}, .wasReached = true};
        } else if (entry.node.isValid()) {
            ++misses.known;
            ++misses.counts[entry.node];
        } else {
            ++misses.unknown;
        }
    }
    return misses;
}

bool ProxyDistribution::isDoubtful() const
{
    const auto nodes = static_cast<std::size_t>(
        std::count_if(m_servesSince.begin(), m_servesSince.end(), [](const auto &since) { return since.has_value(); }));
    const int enough = connectionsToMiss(nodes);
    if (nodes < 2 || enough > static_cast<int>(Longest))
        return false;
    for (std::size_t i = 0; i < m_servesSince.size(); ++i) {
        if (!m_servesSince[i])
            continue;
        const ProxyMisses misses = missesOf(TargetId{static_cast<int>(i)}, ProxyConnectionFact::Over::Http);
        // So many are unidentified that even a full window of connections would prove nothing.
        if (misses.unknown * 10 > static_cast<int>(Longest) - misses.unknown)
            continue;
        if (misses.wasReached && misses.known >= connectionsFor(nodes, ChanceToAsk * static_cast<double>(nodes)) &&
            misses.known < std::max(enough, misses.unknown * 10))
            return true;
    }
    return false;
}

std::vector<ProxyDistribution::Exchange> ProxyDistribution::exchanges(std::size_t most) const
{
    const Window &window = m_windows[placeIn(ProxyConnectionFact::Over::Http)];
    std::vector<Exchange> result;
    for (auto entry = window.rbegin(); entry != window.rend() && result.size() < most; ++entry) {
        if (!isRefusal(entry->fact))
            result.push_back({entry->at, entry->fact.end, entry->fact.status, entry->probe});
    }
    std::ranges::reverse(result);
    return result;
}

bool ProxyDistribution::isStrangerSuspected() const
{
    return std::any_of(m_windows.begin(), m_windows.end(), [this](const Window &window) {
        return std::any_of(window.begin(), window.end(), [this](const Entry &entry) {
            return entry.isOfNode() && !entry.node.isValid() && !entry.isFamiliar && !haveAllSpokenSince(entry.at);
        });
    });
}

std::optional<ProxyShare> ProxyDistribution::share(ProxyConnectionFact::Over over) const
{
    ProxyShare share;
    std::map<TargetId, int> counts;
    for (const Entry &entry : m_windows[placeIn(over)]) {
        if (!entry.isOfNode())
            continue;
        ++share.connections;
        if (entry.node.isValid())
            ++counts[entry.node];
        else
            ++share.unknown;
    }
    if (share.connections == 0)
        return std::nullopt;
    share.nodes.assign(counts.begin(), counts.end());
    return share;
}

/// Finds the node that answered. A match by name stays valid. An identity is only valid at the time,
/// because nodes change theirs.
void ProxyDistribution::resolve(Entry &entry) const
{
    for (const QString &hint : entry.fact.hints) {
        entry.node = named(hint);
        if (entry.node.isValid())
            return;
    }
    if (entry.isIdentityOpen)
        byIdentity(entry);
}

TargetId ProxyDistribution::named(const QString &hint) const
{
    if (m_isIndexOld)
        buildIndex();
    const auto [text, port] = split(hint);
    const QString host = spelled(text);
    if (port >= 0) {
        // Where nodes share an address, the port distinguishes them.
        if (const auto known = m_byPlace.constFind(placeOf(host, port)); known != m_byPlace.constEnd())
            return *known;
    }
    if (const auto known = m_byHost.constFind(host); known != m_byHost.constEnd())
        return *known;
    return isAddress(host) ? TargetId{} : m_byLabel.value(label(host));
}

/// Sets the only node with this identity, unless a node with an unknown identity could match as well.
void ProxyDistribution::byIdentity(Entry &entry) const
{
    entry.isIdentityOpen = false;
    if (!entry.fact.identity || m_settings.size() > MostToTellByIdentity)
        return;
    TargetId found;
    int alike = 0;
    for (std::size_t i = 0; i < m_settings.size(); ++i) {
        const TargetFacts &facts = m_targets[i].facts;
        if (!isOfProxysProduct(i) || facts.reachability.kind == Reachability::Kind::Down)
            continue;
        if (!facts.identity || (facts.reachability.isLive() && !facts.identity->isCurrent)) {
            entry.isIdentityOpen = true;
            return;
        }
        if (isSame(facts.identity->value, *entry.fact.identity)) {
            found = TargetId{static_cast<int>(i)};
            ++alike;
        }
    }
    if (alike == 1)
        entry.node = found;
}

/// Notes whether a node of the file has the identity of this connection. Nodes change theirs, so it is compared until
/// all of them have said theirs again.
void ProxyDistribution::compare(Entry &entry) const
{
    if (entry.isFamiliar || entry.node.isValid())
        return;
    const std::optional<IdentityFact> &identity = entry.fact.identity;
    entry.isFamiliar = !identity || identity->version.isEmpty() || m_settings.size() > MostToTellByIdentity;
    for (std::size_t i = 0; i < m_settings.size() && !entry.isFamiliar; ++i) {
        const Boxed<Known<IdentityFact>> &known = m_targets[i].facts.identity;
        entry.isFamiliar = isOfProxysProduct(i) && known && isSame(known->value, *identity);
    }
}

/// Whether every node that may be behind the proxy has reported its identity since then. One that refuses connections
/// has no process that could answer there.
bool ProxyDistribution::haveAllSpokenSince(TimePoint time) const
{
    for (std::size_t i = 0; i < m_settings.size(); ++i) {
        const TargetFacts &facts = m_targets[i].facts;
        if (!isOfProxysProduct(i))
            continue;
        const bool isGone =
            facts.reachability.kind == Reachability::Kind::Down && facts.reachability.failure == NetFailure::Refused;
        const bool hasSpoken = facts.reachability.isLive() && current(facts.identity) && facts.identity->at >= time &&
                               !facts.identity->value.clientConfigHash.isEmpty();
        if (!isGone && !hasSpoken)
            return false;
    }
    return true;
}

void ProxyDistribution::buildIndex() const
{
    m_isIndexOld = false;
    m_byPlace.clear();
    m_byHost.clear();
    m_byLabel.clear();
    for (std::size_t i = 0; i < m_settings.size(); ++i) {
        if (!isOfProxysProduct(i))
            continue;
        const TargetSettings &node = m_settings[i];
        const TargetId id{static_cast<int>(i)};
        const int port = httpPortOf(node.url);
        const auto [otherHost, otherPort] = split(node.connectTo);
        enter(m_byPlace, placeOf(spelled(node.url.host()), port), id);
        if (otherPort >= 0)
            enter(m_byPlace, placeOf(spelled(otherHost), otherPort), id);
        for (const QString &text : {node.url.host(), otherHost, node.name, m_hostnames[i], m_ownHostnames[i]}) {
            const QString host = spelled(text);
            enter(m_byHost, host, id);
            if (!isAddress(host))
                enter(m_byLabel, label(host), id);
        }
    }
}

} // namespace rollcall
