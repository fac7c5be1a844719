// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/MemberMatcher.h"

#include <QHostAddress>
#include <QUrl>
#include <algorithm>
#include <map>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A canonical form of an IP address; empty if the text is none.
QString canonicalAddress(const QString &text)
{
    QString bare = text;
    if (bare.startsWith(u'[') && bare.endsWith(u']'))
        bare = bare.mid(1, bare.size() - 2);
    QHostAddress address;
    if (bare.isEmpty() || !address.setAddress(bare))
        return {};
    bool isV4 = false;
    const quint32 v4 = address.toIPv4Address(&isV4); // also converts ::ffff:a.b.c.d
    return isV4 ? QHostAddress(v4).toString() : address.toString();
}

QString hostOfConnectTo(const QString &connectTo)
{
    const auto colon = connectTo.lastIndexOf(u':');
    return colon < 0 ? connectTo : connectTo.left(colon);
}

/// The network that an address belongs to, roughly: nodes of one cluster usually share it. Empty for loopback, where a
/// port forward may end.
QString networkOf(const QString &canonical)
{
    const QHostAddress address(canonical);
    if (address.isNull() || address.isLoopback())
        return {};
    const bool isV4 = address.protocol() == QAbstractSocket::IPv4Protocol;
    const QString separator = isV4 ? u"."_s : u":"_s;
    return canonical.section(separator, 0, isV4 ? 1 : 2);
}

QString label(const QString &host)
{
    const auto dot = host.indexOf(u'.');
    return dot < 0 ? host : host.left(dot);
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

QString addressAndPort(const QString &address, int port)
{
    return address % u':' % QString::number(port);
}

QString strangerKey(const Member &member)
{
    // The id is the same in all lists, even if other fields are missing.
    return member.id.isEmpty() ? QString(member.address % u'|' % member.hostname) : member.id;
}

/// Alive and suspected nodes are members. So are nodes in a state that this version does not
/// know, to avoid false alarms.
bool isMember(gossip::MemberState state)
{
    return state != gossip::MemberState::Dead && state != gossip::MemberState::Left;
}

int lifeOf(gossip::MemberState state)
{
    switch (state) {
    case gossip::MemberState::Alive:
        return 4;
    case gossip::MemberState::Suspect:
        return 3;
    case gossip::MemberState::Unknown:
        return 2;
    case gossip::MemberState::Left:
        return 1;
    case gossip::MemberState::Dead:
        return 0;
    }
    return 0;
}

} // namespace

bool MemberView::lists(TargetId node) const
{
    return std::binary_search(nodes.begin(), nodes.end(), node);
}

bool MemberView::mayList(TargetId node) const
{
    return lists(node) || std::binary_search(maybe.begin(), maybe.end(), node);
}

bool MemberView::isAlone(TargetId self) const
{
    if (size == 0)
        return true;
    if (size == 1 && nodes.empty())
        return true;
    return strangers.empty() && unclear.empty() && nodes.size() == 1 && nodes.front() == self;
}

MemberMatcher::MemberMatcher(const std::vector<TargetSettings> &targets)
{
    m_names.reserve(targets.size());
    for (const TargetSettings &target : targets) {
        Names names;
        names.isProxy = target.isProxy;
        names.product = target.product;
        names.gossipPort = target.gossip && target.gossip->enabled ? target.gossip->port : 0;
        for (const QString &host : {target.url.host(), hostOfConnectTo(target.connectTo), target.name}) {
            const QString address = canonicalAddress(host);
            if (!address.isEmpty())
                names.addresses.append(address);
            else if (!host.isEmpty())
                names.hosts.append(host.toLower());
        }
        m_names.push_back(std::move(names));
    }
}

void MemberMatcher::setPeerAddress(TargetId target, const QString &address)
{
    const QString canonical = canonicalAddress(address);
    if (m_names[target.index()].peerAddress == canonical)
        return;
    m_names[target.index()].peerAddress = canonical;
    m_isIndexOld = true;
}

void MemberMatcher::setHostname(TargetId target, const QString &name)
{
    if (m_names[target.index()].hostname == name)
        return;
    m_names[target.index()].hostname = name;
    m_isIndexOld = true;
}

void MemberMatcher::buildIndex()
{
    m_isIndexOld = false;
    m_byAddress.clear();
    m_byHost.clear();
    m_byLabel.clear();
    m_byGossip.clear();
    for (std::size_t i = 0; i < m_names.size(); ++i) {
        const Names &names = m_names[i];
        if (names.isProxy || !m_listing.contains(names.product))
            continue;
        const TargetId target{static_cast<int>(i)};
        for (const QString &address : names.addresses)
            enter(m_byAddress, address, target);
        enter(m_byAddress, names.peerAddress, target);
        if (names.gossipPort != 0) {
            for (const QString &address : names.addresses)
                enter(m_byGossip, addressAndPort(address, names.gossipPort), target);
            if (!names.peerAddress.isEmpty())
                enter(m_byGossip, addressAndPort(names.peerAddress, names.gossipPort), target);
        }
        for (const QString &host : names.hosts + QStringList{names.hostname.toLower()}) {
            enter(m_byHost, host, target);
            enter(m_byLabel, label(host), target);
        }
    }
}

TargetId MemberMatcher::find(const Member &member) const
{
    const QString address = canonicalAddress(member.address);
    if (!address.isEmpty()) {
        for (const TargetId target :
             {m_byGossip.value(addressAndPort(address, member.port)), m_byAddress.value(address)}) {
            if (target.isValid())
                return target;
        }
    }
    // A node may report its address as its host name.
    const QString asAddress = canonicalAddress(member.hostname);
    if (!asAddress.isEmpty())
        return m_byAddress.value(asAddress);
    const QString host = member.hostname.toLower();
    if (host.isEmpty())
        return {};
    if (const auto known = m_byHost.constFind(host); known != m_byHost.constEnd())
        return *known;
    return m_byLabel.value(label(host));
}

/// The gossip name usually equals the id in the API's list; it may also be a host name.
TargetId MemberMatcher::find(const gossip::Member &member) const
{
    const QString address = canonicalAddress(member.address);
    if (!address.isEmpty()) {
        if (const TargetId target = m_byGossip.value(addressAndPort(address, member.port)); target.isValid())
            return target;
    }
    if (const TargetId target = m_byId.value(member.name); target.isValid())
        return target;
    Member like;
    like.address = member.address;
    like.hostname = member.name;
    if (const TargetId target = find(like); target.isValid())
        return target;
    return m_byRowAddress.value(addressAndPort(address, member.port), m_byRowAddress.value(address));
}

/// A machine may run several members. Of the rows with one address, only that with the node's gossip port is its own.
std::vector<TargetId> MemberMatcher::findAll(const std::vector<Member> &members) const
{
    std::vector<TargetId> found;
    std::map<std::pair<TargetId, QString>, std::set<int>> ports;
    for (const Member &member : members) {
        found.push_back(find(member));
        if (member.port > 0)
            ports[{found.back(), member.address}].insert(member.port);
    }
    for (std::size_t row = 0; row < members.size(); ++row) {
        if (found[row].isValid() && members[row].port > 0 && ports[{found[row], members[row].address}].size() > 1 &&
            members[row].port != m_names[found[row].index()].gossipPort)
            found[row] = {};
    }
    return found;
}

void MemberMatcher::takeInProduct(std::size_t target)
{
    if (m_listing.contains(m_names[target].product))
        return;
    m_listing.append(m_names[target].product);
    m_isIndexOld = true;
}

/// Collects the networks of members that were found by their address. Lists repeat each other, so a few suffice.
void MemberMatcher::noteNetworks(std::span<const OpenRows> open, const std::vector<MemberView> &views,
                                 const std::function<QString(std::size_t, std::size_t)> &addressAt)
{
    constexpr int Enough = 4;
    int looked = 0;
    m_networks.clear();
    for (std::size_t i = 0; i < open.size() && looked < Enough; ++i) {
        if (open[i].empty())
            continue;
        ++looked;
        for (const auto &[node, row] : views[i].rows) {
            const QString address = canonicalAddress(addressAt(i, row));
            if (m_byAddress.value(address) == node)
                m_networks.insert(networkOf(address));
        }
    }
    m_networks.remove(QString());
}

/// The node's addresses if the cluster would list it by one of them: if it lists others in the same network.
QStringList MemberMatcher::addressesOf(std::size_t target) const
{
    const Names &names = m_names[target];
    QStringList all = names.addresses;
    if (!names.peerAddress.isEmpty())
        all.append(names.peerAddress);
    const bool isComparable = std::any_of(
        all.begin(), all.end(), [this](const QString &address) { return m_networks.contains(networkOf(address)); });
    return isComparable ? all : QStringList();
}

MemberElimination MemberMatcher::eliminate(std::span<const OpenRows> open, const std::vector<MemberView> &views,
                                           std::span<const NodeStatus> nodes, bool isGossip) const
{
    if (std::all_of(open.begin(), open.end(), [](const OpenRows &rows) { return rows.empty(); }))
        return {};
    std::vector<bool> isFound(m_names.size(), false);
    std::vector<std::vector<OpenRow>> lists(open.size());
    QSet<QString> versions;
    for (std::size_t i = 0; i < open.size(); ++i) {
        const bool isCurrent = isGossip ? nodes[i].hasGossipList : nodes[i].hasList;
        versions.insert(nodes[i].version);
        if (!isCurrent)
            continue;
        for (const TargetId node : views[i].nodes)
            isFound[node.index()] = true;
        for (const auto &[place, row] : open[i])
            lists[i].push_back(row);
    }
    std::vector<SoughtNode> sought;
    for (std::size_t i = 0; i < m_names.size(); ++i) {
        if (isFound[i] || m_names[i].isProxy || !m_listing.contains(m_names[i].product))
            continue;
        const bool isCurrent = isGossip ? nodes[i].hasGossipList : nodes[i].hasList;
        sought.push_back({.node = TargetId{static_cast<int>(i)},
                          .isLive = nodes[i].isLive,
                          .hasList = isCurrent && views[i].size > 0,
                          .version = nodes[i].version,
                          .addresses = addressesOf(i)});
    }
    return {lists, sought, versions};
}

/// Completes a view with what elimination found.
void MemberMatcher::settle(const MemberElimination &elimination, const OpenRows &open, MemberView &view)
{
    std::vector<OpenRow> rows;
    for (const auto &[place, row] : open) {
        if (const TargetId node = elimination.nodeOf(row.key); node.isValid()) {
            view.nodes.push_back(node);
            view.rows.emplace_back(node, place);
            continue;
        }
        rows.push_back(row);
        view.strangerKeys.append(row.key);
        (elimination.mayBeNode(row.key) ? view.unclear : view.strangers).push_back(place);
    }
    for (const TargetId node : elimination.open()) {
        const MemberElimination::Listing listing = elimination.listing(node, rows);
        if (listing == MemberElimination::Listing::Yes)
            view.nodes.push_back(node);
        else if (listing == MemberElimination::Listing::Maybe)
            view.maybe.push_back(node);
    }
    std::sort(view.nodes.begin(), view.nodes.end());
    view.nodes.erase(std::unique(view.nodes.begin(), view.nodes.end()), view.nodes.end());
    view.strangerKeys.sort();
}

void MemberMatcher::matchGossip(std::span<const std::vector<gossip::Member> *const> lists,
                                std::span<const NodeStatus> nodes, std::vector<MemberView> &views)
{
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (lists[i])
            takeInProduct(i);
    }
    if (m_isIndexOld)
        buildIndex();
    views.resize(lists.size());
    std::vector<OpenRows> open(lists.size());
    for (std::size_t i = 0; i < lists.size(); ++i) {
        MemberView &view = views[i];
        view = MemberView{};
        if (!lists[i])
            continue;
        view.wasRead = true;
        std::map<TargetId, gossip::MemberState> held;
        for (std::size_t r = 0; r < lists[i]->size(); ++r) {
            const gossip::Member &member = (*lists[i])[r];
            const bool counts = isMember(member.state);
            const TargetId target = find(member);
            if (target.isValid()) {
                // A node gets a new name at each start, and the old name is listed as dead for a
                // while. The live entry counts.
                const auto [entry, isNew] = held.try_emplace(target, member.state);
                if (!isNew && lifeOf(member.state) > lifeOf(entry->second))
                    entry->second = member.state;
                if (counts)
                    view.rows.emplace_back(target, r);
            } else if (counts) {
                open[i].emplace_back(r, OpenRow{member.name, {}, canonicalAddress(member.address)});
            }
            view.size += counts ? 1 : 0;
        }
        view.held.assign(held.begin(), held.end());
        for (const auto &[target, state] : view.held) {
            if (isMember(state))
                view.nodes.push_back(target);
        }
    }
    noteNetworks(open, views, [&lists](std::size_t i, std::size_t row) { return (*lists[i])[row].address; });
    const MemberElimination elimination = eliminate(open, views, nodes, true);
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (!lists[i])
            continue;
        settle(elimination, open[i], views[i]);
        for (const auto &[row, member] : open[i]) {
            if (const TargetId node = elimination.nodeOf(member.key); node.isValid())
                views[i].held.emplace_back(node, (*lists[i])[row].state);
        }
        std::sort(views[i].held.begin(), views[i].held.end());
    }
}

void MemberMatcher::match(std::span<const MembershipFact *const> lists, std::span<const NodeStatus> nodes,
                          std::vector<MemberView> &views)
{
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (lists[i])
            takeInProduct(i);
    }
    if (m_isIndexOld)
        buildIndex();
    m_byId.clear();
    m_byRowAddress.clear();
    views.resize(lists.size());
    std::vector<std::vector<TargetId>> found(lists.size());
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (!lists[i])
            continue;
        found[i] = findAll(lists[i]->members);
        for (std::size_t r = 0; r < found[i].size(); ++r) {
            const Member &member = lists[i]->members[r];
            if (!found[i][r].isValid())
                continue;
            const QString address = canonicalAddress(member.address);
            enter(m_byId, member.id, found[i][r]);
            enter(m_byRowAddress, member.port > 0 ? addressAndPort(address, member.port) : address, found[i][r]);
        }
    }
    std::vector<OpenRows> open(lists.size());
    for (std::size_t i = 0; i < lists.size(); ++i) {
        MemberView &view = views[i];
        view = MemberView{};
        if (!lists[i])
            continue;
        view.wasRead = true;
        for (std::size_t r = 0; r < lists[i]->members.size(); ++r) {
            const Member &member = lists[i]->members[r];
            if (!isConnected(member))
                continue;
            ++view.size;
            TargetId target = found[i][r];
            if (!target.isValid() && !member.id.isEmpty())
                target = m_byId.value(member.id);
            if (target.isValid()) {
                view.nodes.push_back(target);
                view.rows.emplace_back(target, r);
            } else {
                open[i].emplace_back(r, OpenRow{strangerKey(member), member.version, canonicalAddress(member.address)});
            }
        }
    }
    noteNetworks(open, views, [&lists](std::size_t i, std::size_t row) { return lists[i]->members[row].address; });
    const MemberElimination elimination = eliminate(open, views, nodes, false);
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (!lists[i])
            continue;
        settle(elimination, open[i], views[i]);
        const Member *lowest = nullptr;
        for (const Member &member : lists[i]->members) {
            if (isConnected(member) && !member.id.isEmpty() && (!lowest || member.id < lowest->id))
                lowest = &member;
        }
        for (const auto &[place, row] : open[i])
            enter(m_byId, lists[i]->members[place].id, elimination.nodeOf(row.key));
        if (lowest)
            views[i].lowest = m_byId.value(lowest->id);
    }
}

TargetId MemberMatcher::nodeOfId(const QString &id) const
{
    return m_byId.value(id);
}

} // namespace rollcall
