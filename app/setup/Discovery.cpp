// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/Discovery.h"

#include "cluster/FieldForms.h"
#include "cluster/ProductProfile.h"
#include "gossip/MembershipQuery.h"
#include "net/SystemProxy.h"
#include "secrets/SecretVault.h"
#include "setup/AccessHelp.h"
#include "setup/ClusterMark.h"
#include "setup/ClusterSaver.h"

#include <QHostAddress>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

using Source = FoundServer::Source;
using Doubt = FoundServer::Doubt;
using Remedy = ConnectionReport::Remedy;

namespace {

constexpr int BalancerSamples = 16;

bool isHostName(const QString &host)
{
    return QHostAddress(host).isNull();
}

} // namespace

struct Discovery::Entry : FoundServer
{
    PastedNode address;
    QString peer; ///< its numeric address, if known
    QString certifiedName;
    ClusterMark mark;
    const Entry *namedBy = nullptr; ///< null if it was pasted
    bool isOneOfMany = false;       ///< pasted in a list, which may mix products
    bool mayBeSite = false;
    bool isDecided = false; ///< the user has set `isChosen`
    bool isBehindJumpHost = false;
    bool hasListed = false;
    LicenceMark licence;
    bool listsNobody = false;
    std::vector<Entry *> members;

    QList<QUrl> urls;  ///< still to try
    QStringList paths; ///< still to ask at the current URL
    std::optional<std::pair<Node, ConnectionReport>> furthest;
    std::unique_ptr<HttpCall> call;
    std::unique_ptr<TcpConnect> gossip;
    std::unique_ptr<ConnectionTest> test;

    bool isRecognised() const { return !node.product.isEmpty() && !profileOf(node.product).isAnyServer; }
    bool lists(const Entry &other) const { return other.namedBy == this || std::ranges::contains(members, &other); }
    bool isWith(const Entry &other) const { return mark.matches(other.mark, lists(other) || other.lists(*this)); }
    bool isAt(const PastedNode &other) const
    {
        const bool isNamed = isHostName(address.host) && !other.name.isEmpty() &&
                             other.name.section(u'.', 0, 0) == address.host.section(u'.', 0, 0);
        if (other.host != address.host && other.host != peer && !isNamed)
            return false;
        if (!other.scheme.isEmpty() && other.scheme != node.url.scheme())
            return false;
        return other.port == 0 ? !isBalancer : other.port == dialledUrl(node.url, node.connectTo).port();
    }
};

Discovery::Discovery(SetupMeans means) : m_means(std::move(means)), m_typed(std::make_unique<SecretVault>())
{
    m_means.secrets = {.keychain = m_typed.get()};
    m_means.agreements = nullptr;
    retry();
}

Discovery::~Discovery() = default;

const FoundServer &Discovery::at(int index) const
{
    return entryAt(index);
}

bool Discovery::isBusy() const
{
    return isLookingUp() || std::ranges::any_of(m_entries, [](const auto &entry) { return entry->isBusy; });
}

bool Discovery::add(const std::vector<PastedNode> &pasted)
{
    keepCluster();
    const bool isFirst = std::ranges::none_of(
        m_entries, [](const auto &each) { return !each->node.product.isEmpty() || each->isBalancer; });
    bool isComplete = true;
    for (const PastedNode &address : pasted) {
        Entry *entry = insert(address, Source::Pasted);
        isComplete = isComplete && entry;
        if (!entry)
            continue;
        entry->mayBeSite = isFirst && pasted.size() == 1;
        entry->isOneOfMany = pasted.size() > 1;
        if (!entry->isBusy && entry->report.hasFailed())
            start(*entry);
    }
    Q_EMIT changed();
    return isComplete;
}

Discovery::Entry *Discovery::insert(const PastedNode &address, Source source, const Entry *namedBy)
{
    const auto known = std::ranges::find_if(m_entries, [&](const auto &each) { return each->isAt(address); });
    const bool isNew = known == m_entries.end();
    if (isNew && m_entries.size() >= MostPastedNodes)
        return nullptr;
    Entry &entry = isNew ? *m_entries.emplace_back(std::make_unique<Entry>()) : **known;
    if (isNew) {
        entry.address = address;
        entry.address.name.clear();
        entry.source = source;
        entry.namedBy = namedBy;
        entry.mark.groups = namedBy ? namedBy->mark.groups : address.groups;
        entry.node.name = address.host.left(100);
        entry.node.url = urlsToTry(address, {}).first();
    }
    if (entry.address.name.isEmpty() && isName(address.name.left(100)) && !hasControlCharacter(address.name))
        entry.node.name = entry.address.name = address.name.left(100);
    if (address.metricsPort > 0 && address.metricsPort != MetricsSettings().port)
        entry.node.metrics = MetricsSettings{.port = address.metricsPort};
    if (address.gossipPort > 0 && address.gossipPort != GossipSettings().port)
        entry.node.gossip = GossipSettings{.port = address.gossipPort};
    if (isNew)
        start(entry);
    return &entry;
}

std::vector<Discovery::Entry *> Discovery::follow(const Entry &from, const std::vector<PastedNode> &named,
                                                  Source source)
{
    std::vector<Entry *> found;
    for (const PastedNode &address : std::span(named).first(std::min(named.size(), MostPastedNodes))) {
        if (Entry *entry = mayFollow(from.address.host, address.host) ? insert(address, source, &from) : nullptr)
            found.push_back(entry);
    }
    return found;
}

HttpRequest Discovery::requestTo(const Entry &entry, const QString &path) const
{
    auto tls = std::make_shared<TlsTrust>();
    tls->caFile = m_shared.tls.caFile;
    tls->pin = entry.node.tls.value_or(TlsSettings()).pin;
    HttpRequest request;
    request.url = entry.node.url;
    request.url.setPath(request.url.path() + path);
    request.connectTo = entry.node.connectTo;
    request.proxy = entry.isBehindJumpHost ? m_route->proxyTo(request.url, m_shared.httpProxy)
                                           : proxyFor(request.url, m_shared.httpProxy);
    if (request.url.scheme() == u"https")
        request.tls = tls;
    request.maxBody = qint64{1024} * 1024;
    request.freshConnection = true;
    return request;
}

void Discovery::start(Entry &entry)
{
    entry.call.reset();
    entry.gossip.reset();
    entry.test.reset();
    entry.furthest.reset();
    entry.isBusy = true;
    entry.report = {};
    if (!m_route->isSettled())
        return;
    // A watch reaches the load balancer without the jump host, so one that answered directly stays direct.
    entry.isBehindJumpHost = !m_shared.jumpHost.isEmpty() && (!entry.isBalancer || entry.isBehindJumpHost);
    if (entry.isBehindJumpHost && m_route->failure().hasFailed()) {
        entry.report = m_route->failure();
        return finish(entry);
    }
    QUrl sibling = entry.namedBy && !entry.namedBy->isBalancer ? entry.namedBy->node.url : QUrl();
    for (const auto &other : m_entries) {
        if (sibling.isEmpty() && other->isRecognised() && !other->isBalancer && other->doubt == Doubt::None)
            sibling = other->node.url;
    }
    entry.urls = entry.isRecognised() ? QList{entry.node.url} : urlsToTry(entry.address, sibling);
    for (const QUrl &url : entry.isOneOfMany && !entry.isRecognised() ? urlsToTry(entry.address, {}) : QList<QUrl>()) {
        if (!entry.urls.contains(url))
            entry.urls += url;
    }
    tryNextUrl(entry);
}

void Discovery::tryNextUrl(Entry &entry)
{
    entry.node.url = entry.urls.takeFirst();
    entry.node.url.setHost(entry.address.host);
    if (!entry.certifiedName.isEmpty()) {
        entry.node.connectTo = dialledUrl(entry.node.url, {}).authority();
        entry.node.url.setHost(entry.certifiedName);
    }
    entry.paths = recognitionPaths(entry.node.url.port());
    askNextPath(entry);
}

/// After the products' paths comes the address as it was pasted, for a server of any other kind.
void Discovery::askNextPath(Entry &entry)
{
    if (entry.paths.isEmpty())
        entry.node.url.setPath(entry.address.path);
    entry.call = m_means.http.start(std::make_shared<HttpRequest>(requestTo(entry, entry.paths.value(0))),
                                    [this, &entry](HttpResult &&result) { answered(entry, result); });
}

void Discovery::answered(Entry &entry, const HttpResult &result)
{
    const QString recognised = result.answered() && !entry.paths.isEmpty() ? recognisedProduct(result) : QString();
    // GitLab and Portus give themselves away in a 404, but the first answer should be that of their own path.
    if (!recognised.isEmpty())
        entry.node.product = recognised;
    const bool isReadiness = !AccessHelp::of(entry.node.product).notAllowed.isEmpty() &&
                             entry.paths.value(0) == profileOf(entry.node.product).recognitionPath && result.answered();
    const bool isKnown = isReadiness || (!recognised.isEmpty() && result.status != 404);
    if (!isKnown && result.status > 0 && !entry.paths.isEmpty()) {
        entry.paths.removeFirst();
        return askNextPath(entry);
    }
    if (useSiteName(entry, result))
        return start(entry);

    const QString proxy = requestTo(entry).proxy;
    TargetSettings target;
    target.url = entry.node.url;
    target.connectTo = entry.node.connectTo;
    target.tls = entry.node.tls.value_or(TlsSettings());
    target.product = isKnown ? entry.node.product : product();
    entry.report = ConnectionReport::of(target, proxy, result);
    if (proxy.isEmpty() && !result.peerAddress.isEmpty())
        entry.peer = result.peerAddress;
    if (entry.mayBeSite && result.answered())
        entry.isBalancer = showsBalancer(result, proxy.startsWith(u"http:"));
    if (isKnown)
        return identify(entry, result);
    // A certificate that is refused must not lead to an unencrypted connection.
    if (isTls(result.failure) && result.certificate)
        return finish(entry);

    if (!entry.furthest || entry.report.lines.size() > entry.furthest->second.lines.size() ||
        (entry.furthest->second.hasFailed() && !entry.report.hasFailed()))
        entry.furthest = {entry.node, entry.report};
    if (!entry.urls.isEmpty() && !entry.isBalancer && entry.report.lines.back().step >= ConnectionReport::Step::Tcp)
        return tryNextUrl(entry);
    entry.node.url = entry.furthest->first.url;
    entry.node.connectTo = entry.furthest->first.connectTo;
    entry.report = entry.furthest->second;
    if (!entry.report.hasFailed() && entry.source == Source::Pasted)
        entry.node.product = u"generic"_s;
    finish(entry);
}

/// Nodes at private addresses often present the site's certificate. Only a name that the user pasted is taken unasked.
bool Discovery::useSiteName(Entry &entry, const HttpResult &result)
{
    if (result.failure != NetFailure::TlsName || !result.certificate || !entry.certifiedName.isEmpty())
        return false;
    for (const auto &other : m_entries) {
        const QString name = other->node.url.host();
        const QStringList &names = result.certificate->names;
        if (other->source == Source::Pasted && isHostName(name) &&
            (names.contains(name) || names.contains(QString(u"*." + name.section(u'.', 1)))))
            entry.certifiedName = name;
    }
    return !entry.certifiedName.isEmpty();
}

void Discovery::identify(Entry &entry, const HttpResult &result)
{
    entry.licence = licenceIn(result);
    if (!profileOf(entry.node.product).hasClientConfig)
        return explore(entry, result);
    const auto ask = [this, &entry](const QString &subject, HttpClient::Finished finished) {
        auto request = std::make_shared<HttpRequest>(requestTo(entry, u"/api/v4/%1/client"_s.arg(subject)));
        request->url.setQuery(u"format=old"_s);
        entry.call = m_means.http.start(request, std::move(finished));
    };
    ask(u"config"_s, [this, &entry, ask, ping = result](HttpResult &&config) {
        entry.mark.readClientConfig(config);
        if (entry.licence.isMissing)
            return explore(entry, ping);
        ask(u"license"_s, [this, &entry, ping](HttpResult &&licence) {
            entry.licence = licenceIn(licence);
            explore(entry, ping);
        });
    });
}

void Discovery::explore(Entry &entry, const HttpResult &result)
{
    const bool namesNodes = std::ranges::any_of(nodesBehind(result), [&](const PastedNode &node) {
        return mayFollow(entry.address.host, node.host) && node.host != entry.peer;
    });
    if (namesNodes && entry.source == Source::Pasted && (entry.mayBeSite || !entry.isDecided)) {
        entry.isBalancer = true;
        follow(entry, nodesBehind(result), Source::Balancer);
        sampleBalancer(entry, BalancerSamples);
    } else if (profileOf(entry.node.product).hasGossip && !entry.hasListed && entry.source != Source::Gossip &&
               entry.source != Source::MemberList) {
        askGossip(entry);
    } else {
        return finish(entry);
    }
    Q_EMIT changed();
}

void Discovery::sampleBalancer(Entry &entry, int times)
{
    entry.call = m_means.http.start(std::make_shared<HttpRequest>(requestTo(entry, entry.paths.value(0))),
                                    [this, &entry, times](HttpResult &&result) {
                                        follow(entry, nodesBehind(result), Source::Balancer);
                                        if (times > 1 && result.status == 200)
                                            sampleBalancer(entry, times - 1);
                                        else
                                            finish(entry);
                                    });
}

void Discovery::askGossip(Entry &entry)
{
    const auto query = std::make_shared<gossip::MembershipQuery>();
    const TcpRequest request{.host = entry.address.host,
                             .port = static_cast<quint16>(entry.node.gossip.value_or(GossipSettings()).port),
                             .proxy = requestTo(entry).proxy,
                             .question = query};
    entry.gossip = TcpConnect::start(m_means.clock, request, [this, &entry, query](TcpResult &&result) {
        const gossip::Reply reply = query->read(result.answer);
        entry.hasListed = reply.kind == gossip::Reply::Kind::Members || reply.kind == gossip::Reply::Kind::NeedsKey;
        if (entry.hasListed && entry.mayBeSite) // a load balancer does not pass this port on
            entry.isBalancer = entry.mayBeSite = false;
        entry.members = follow(entry, nodesIn(reply), Source::Gossip);
        finish(entry);
    });
}

void Discovery::finish(Entry &entry)
{
    entry.isBusy = false;
    entry.mark.product = entry.node.product;
    chooseMembers();
    Q_EMIT changed();
}

/// The servers that stand for the cluster: those that the user went on with, or else the one that most of the pasted
/// servers belong with. Empty if no product was recognised.
std::vector<const Discovery::Entry *> Discovery::clusterCore() const
{
    std::vector<const Entry *> chosen;
    const Entry *likeliest = nullptr;
    std::ptrdiff_t most = -1;
    for (const auto &each : m_entries) {
        if (!each->isRecognised() || each->mark.product.isEmpty() || (each->isDecided && !each->isChosen))
            continue;
        if (m_isClusterKept && each->isChosen)
            chosen.push_back(each.get());
        const std::ptrdiff_t votes = std::ranges::count_if(m_entries, [&](const auto &other) {
            return !each->namedBy && !other->namedBy && !other->address.isOff && each->isWith(*other);
        });
        if (votes > most) {
            likeliest = each.get();
            most = votes;
        }
    }
    return chosen.empty() && likeliest ? std::vector{likeliest} : chosen;
}

void Discovery::chooseMembers()
{
    const std::vector<const Entry *> core = clusterCore();
    for (const auto &each : m_entries) {
        const ClusterMark &mark = each->mark;
        if (each->isDecided && each->doubt != Doubt::None) // the warning stays, also if the user has chosen it
            continue;
        if (core.empty() || mark.product.isEmpty() ||
            std::ranges::any_of(core, [&](const Entry *member) { return member->isWith(*each); }))
            each->doubt = Doubt::None;
        else if (mark.product != core[0]->mark.product)
            each->doubt = Doubt::OtherProduct;
        else if (mark.installation.isEmpty() || core[0]->mark.installation.isEmpty())
            each->doubt = Doubt::Unproven;
        else
            each->doubt = Doubt::OtherCluster;
        // Anyone on the path can forge a gossip answer, and a certificate for the address it names proves nothing.
        const bool isHearsay = each->source == Source::Gossip && each->node.url.scheme() == u"https" &&
                               each->certifiedName.isEmpty() && !each->node.tls;
        // A node is in its own member list. If it matches none of them and all answer, it has a second address.
        each->isDuplicate =
            !each->isBalancer && !each->members.empty() && std::ranges::all_of(each->members, [&](const Entry *member) {
                return member != each.get() && member->isRecognised() &&
                       (each->node.url.scheme() != u"https" || member->isChosen);
            });
        // Without a recognised product there is no credential, so whatever answers may be watched.
        const bool isMember = mark.product.isEmpty() ? each->isBalancer && !each->isBusy : each->doubt == Doubt::None;
        if (!each->isDecided)
            each->isChosen = isMember && !each->isDuplicate && !each->address.isOff && !isHearsay;
    }
}

/// From now on, only the user can choose a server that is known to be foreign.
void Discovery::keepCluster()
{
    if (std::ranges::none_of(m_entries, [](const auto &each) { return each->isChosen && each->isRecognised(); }))
        return;
    m_isClusterKept = true;
    for (const auto &each : m_entries)
        each->isDecided = each->isDecided || each->doubt == Doubt::OtherProduct || each->doubt == Doubt::OtherCluster;
}

void Discovery::choose(int index, bool isChosen)
{
    keepCluster();
    entryAt(index).isChosen = isChosen;
    entryAt(index).isDecided = true;
    Q_EMIT changed();
}

void Discovery::setBalancer(int index, bool isBalancer)
{
    entryAt(index).isBalancer = isBalancer;
    entryAt(index).mayBeSite = false;
    choose(index, true);
}

void Discovery::retry()
{
    m_route = std::make_unique<JumpRoute>(m_means, m_shared.jumpHost);
    const auto startAll = [this] {
        for (const auto &entry : m_entries)
            start(*entry);
        Q_EMIT changed();
    };
    connect(m_route.get(), &JumpRoute::settled, this, startAll);
    startAll();
}

void Discovery::setRoute(const QString &jumpHost, const QString &httpProxy)
{
    m_shared.jumpHost = jumpHost;
    m_shared.httpProxy = httpProxy;
    retry();
}

void Discovery::setCaFile(const QString &path)
{
    m_shared.tls.caFile = path;
    retry();
}

Result<void> Discovery::accept(int index)
{
    const ConnectionReport shown = at(index).report;
    if (shown.remedy == Remedy::AcceptHostKey) {
        Result<void> kept = m_route->acceptHostKey();
        if (kept)
            retry();
        return kept;
    }
    // One decision covers all servers that present the same key.
    for (const auto &entry : m_entries) {
        if (entry->report.remedy != shown.remedy || entry->report.pin != shown.pin)
            continue;
        if (shown.remedy == Remedy::TrustCertificate)
            entry->node.tls.emplace().pin = shown.pin;
        else if (shown.remedy == Remedy::UseCertifiedName)
            entry->certifiedName = shown.certifiedName;
        start(*entry);
    }
    Q_EMIT changed();
    return {};
}

void Discovery::tryCredential(const TypedCredential &credential)
{
    if (isBusy())
        return;
    keepCluster();
    const bool hasMemberList = profileOf(product()).hasMemberList;
    const bool isSession = hasMemberList && !credential.user.isEmpty();
    ClusterFile single = m_shared;
    single.product = product();
    setKeychainCredential(single, u"typed"_s, credential.user);
    if (!isSession)
        m_typed->keepInMemory(u"typed"_s, credential.secret);
    Entry *asked = nullptr;
    bool hasTried = false;
    for (const auto &each : m_entries) {
        Entry *entry = each.get();
        if (!entry->isChosen || !entry->isRecognised() || entry->node.product != single.product)
            continue;
        if (!asked)
            asked = entry;
        // A wrong password that is tried on every node locks the account.
        if (isSession || (entry->isBalancer && !isWholeSite(*entry)) ||
            (!credential.user.isEmpty() && std::exchange(hasTried, true)))
            continue;
        single.nodes = {entry->node};
        entry->isBusy = true;
        entry->test = std::make_unique<ConnectionTest>(m_means, single, TargetId{0}, *m_route, true);
        connect(entry->test.get(), &ConnectionTest::changed, this, [this, entry, secret = credential.secret] {
            static const QRegularExpression OfContainer(u"^[0-9a-f]{12}$"_s); // changes with each new container
            // A secret that comes back as a name must not reach the cluster file.
            if (const QString name = entry->test->hostname().left(100);
                entry->address.name.isEmpty() && isHost(name) && !name.contains(OfContainer) &&
                !entry->test->hostname().toUtf8().contains(secret.reveal()))
                entry->node.name = name;
            entry->report = entry->test->report();
            entry->isBusy = !entry->test->isFinished();
            Q_EMIT changed();
        });
    }
    if (hasMemberList && asked) {
        m_lookup = std::make_unique<MemberLookup>(
            m_means.http, requestTo(*asked), credential, [this, asked](const MemberLookup::Found &found) {
                asked->listsNobody = found.isRead && found.members.empty();
                if (!found.members.empty())
                    asked->members = follow(*asked, found.members, Source::MemberList);
                chooseMembers();
                Q_EMIT lookedUp(found.message, found.needsCode);
                Q_EMIT changed();
            });
    }
    Q_EMIT changed();
}

QString Discovery::product() const
{
    const std::vector<const Entry *> core = clusterCore();
    // A server of another product that the user adds does not change the cluster's.
    const auto own = std::ranges::find(core, Doubt::None, &Entry::doubt);
    return core.empty() ? u"generic"_s : (own == core.end() ? core.front() : *own)->node.product;
}

bool Discovery::licenceShows(bool LicenceMark::*what) const
{
    return std::ranges::any_of(m_entries, [what](const auto &each) { return each->isChosen && each->licence.*what; });
}

bool Discovery::isWholeSite(const Entry &entry) const
{
    return (entry.licence.lacksCluster || entry.listsNobody) &&
           std::ranges::none_of(m_entries,
                                [&entry](const auto &each) { return each->isChosen && each.get() != &entry; });
}

ClusterFile Discovery::file() const
{
    ClusterFile result = m_shared;
    result.product = product();
    QStringList names{u"proxy"_s};
    for (const auto &entry : m_entries) {
        if (!entry->isChosen)
            continue;
        if (result.name.isEmpty())
            result.name = isHostName(entry->node.url.host()) ? entry->node.url.host().left(100) : result.product;
        Node node = entry->node;
        if (entry->isBalancer) {
            if (!entry->isBehindJumpHost && !result.hasProxy()) {
                result.publicUrl = node.url;
                result.tls.pin = node.tls.value_or(TlsSettings()).pin;
            }
            if (!isWholeSite(*entry))
                continue;
            result.gossip = GossipSettings{.enabled = false}; // a proxy passes neither port on
            result.metrics = MetricsSettings{.enabled = false};
        }
        for (int number = 2; names.contains(node.name, Qt::CaseInsensitive); ++number)
            node.name = entry->node.name + u'-' + QString::number(number);
        names += node.name;
        if (node.product == result.product)
            node.product.clear();
        result.nodes.push_back(node);
    }
    // The load balancer's pin can only be the cluster's, which would lock out nodes that rely on a CA.
    if (!result.tls.pin.isEmpty() && std::ranges::any_of(result.nodes, [](const Node &node) {
            return !node.tls && node.url.scheme() == u"https";
        })) {
        result.tls.pin.clear();
        result.publicUrl.clear();
    }
    return result;
}

} // namespace rollcall
