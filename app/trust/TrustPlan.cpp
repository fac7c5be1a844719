// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/TrustPlan.h"

#include "base/Url.h"
#include "cluster/ExtraSettings.h"
#include "cluster/NodeAddress.h"
#include "cluster/Pods.h"
#include "gossip/MembershipQuery.h"
#include "kube/Contexts.h"
#include "net/SystemProxy.h"
#include "postgres/StatusSession.h"
#include "probe/Session.h"
#include "trust/ChannelAgreements.h"

#include <algorithm>
#include <array>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto MarkBegin = "rollcall-mark-";

/// With one of these headers, a server may treat a GET as another method.
constexpr std::array MethodHeaders{"x-http-method-override"_L1, "x-http-method"_L1, "x-method-override"_L1};

bool mayChangeSomething(const HttpRequest &request)
{
    if (request.method != "GET" && request.method != "HEAD")
        return true;
    return std::any_of(request.headers.begin(), request.headers.end(), [](const HttpHeader &header) {
        return std::find(MethodHeaders.begin(), MethodHeaders.end(), QLatin1StringView(header.name.toLower())) !=
               MethodHeaders.end();
    });
}

/// The request as shown to people for agreement: `POST /restart; X-Confirm: yes`.
QString nameOf(const HttpRequest &request)
{
    QString name =
        QString::fromLatin1(request.method) + u' ' + request.url.toString(QUrl::RemoveScheme | QUrl::RemoveAuthority);
    for (const HttpHeader &header : request.headers) {
        // Leave out this program's own header, which contains its version.
        if (header.name != "User-Agent" || !header.value.startsWith("Rollcall/"))
            name += u"; "_s + QString::fromLatin1(header.name) + u": "_s + QString::fromUtf8(header.value);
    }
    return name;
}

bool showsClientCertificate(const QUrl &url, const std::shared_ptr<const TlsTrust> &tls)
{
    return tls && !tls->clientCertificate.isEmpty() && (url.scheme() == "https"_L1 || url.scheme() == "wss"_L1);
}

template <class Request>
bool holdsSecret(const Request &request)
{
    return !request.secretHeaders.empty() || showsClientCertificate(request.url, request.tls);
}

bool isSensitiveRequest(const HttpRequest &request)
{
    return holdsSecret(request) || request.secretParameter || mayChangeSomething(request);
}

/// The same for all pods and their ports, because pods come and go.
Destination podsAt(const QString &apiServer, const KubernetesSettings &settings)
{
    const QUrl url(apiServer); // behind Rancher, its path tells clusters apart
    return {.scheme = u"kubernetes"_s,
            .host = url.host().isEmpty() ? u"unknown.invalid"_s : url.host(QUrl::FullyEncoded),
            .port = url.port(443),
            .connectTo = QString(url.path() + u" -n "_s + settings.space + u" -l "_s + settings.selector).trimmed()};
}

/// Null for any other probe.
const postgres::Access *databaseAccessOf(const ProbeSpec &spec)
{
    const auto *session =
        spec.isTcp() ? dynamic_cast<const postgres::StatusSession *>(spec.tcp().session.get()) : nullptr;
    return session ? &session->access() : nullptr;
}

/// The secrets in a TCP request; nothing if the request's type is unknown and cannot be inspected.
std::optional<std::vector<Secret>> secretsOf(const TcpRequest &request)
{
    if (request.session)
        return std::nullopt;
    if (!request.question)
        return std::vector<Secret>{};
    const auto *query = dynamic_cast<const gossip::MembershipQuery *>(request.question.get());
    return query ? std::optional(query->secrets()) : std::nullopt;
}

} // namespace

/// Inspects the probes of one target at a time.
class TrustPlan::Reader
{
public:
    explicit Reader(TrustPlan &plan) : m_plan(plan), m_file(*plan.m_file) {}

    enum class Purpose { Watch, Bundle };

    /// What the target's probes send if only these secrets are available; `given` null: all secrets that it refers to.
    ProbeNeeds needs(TargetId id, const std::set<SecretReference> *given, Purpose purpose = Purpose::Watch)
    {
        m_purpose = purpose;
        ProbeNeeds needs;
        m_here.clear();
        m_settings = m_file.settings(id);
        const Product *product = productNamed(m_settings.product);
        if (!product)
            return needs;
        m_identity = clientIdentityOf(m_settings.tls);
        const SecretLookup mark = [this, given](const SecretReference &reference) -> std::optional<Secret> {
            if (given && !given->contains(reference))
                return std::nullopt;
            m_here.insert(reference);
            return Secret(markOf(reference));
        };
        Credentials credentials = credentialsOf(m_file, m_settings, mark);
        std::optional<Secret> key;
        if (m_identity)
            key = mark(*m_identity);
        credentials.tls = std::make_shared<const TlsTrust>(trustOf(m_settings.tls, key));
        std::vector<ProbeSpecPtr> specs;
        if (purpose == Purpose::Bundle) {
            for (CollectRequest &request : product->collection(m_file, id, credentials))
                specs.push_back(std::move(request.spec));
        } else {
            specs = product->probes(m_file, id, credentials);
        }
        for (const ProbeSpecPtr &spec : specs) {
            if (std::vector<Need> found = needsOf(*spec); !found.empty())
                needs.emplace(spec->id, std::move(found));
        }
        return needs;
    }
    /// The secrets passed to the target in the last call of needs().
    const std::set<SecretReference> &here() const { return m_here; }

    /// The canary's requests depend on earlier answers, so they cannot be built in advance. It uses each node's own
    /// credentials for that node, and those of any node through the proxy.
    void planCanary()
    {
        std::set<SecretReference> all;
        for (std::size_t i = 0; i < m_file.nodes.size(); ++i) {
            m_settings = m_file.settings(TargetId{static_cast<int>(i)});
            const Product *product = productNamed(m_settings.product);
            const std::set<SecretReference> own = credentialsOfCanary(m_settings);
            if (!product || product->canaryRemark(m_file).isEmpty() || own.empty())
                continue;
            all.insert(own.begin(), own.end());
            std::vector<Need> &needs = m_plan.m_targets[i].canary;
            const Destination to = destination(m_settings.url, m_settings.connectTo);
            add(needs, own, to);
            add(needs, std::nullopt,
                {Agreement::Kind::Canary, m_file.canary->team + u'/' + m_file.canary->channel, to});
        }
        if (!all.empty() && m_file.hasProxy()) {
            m_settings = m_file.settings(m_file.proxyId());
            all.merge(credentialsOfCanary(m_settings));
            add(m_plan.m_targets[m_file.proxyId().index()].canary, all, destination(m_settings.url, {}));
        }
    }

    void planPrometheus()
    {
        m_settings = {};
        m_settings.url = m_file.extras->prometheus->url;
        m_settings.tls = m_file.extras->prometheus->tls;
        add(m_plan.m_prometheus, secretsOfPrometheus(m_file), destination(m_file.extras->prometheus->url, {}));
    }

private:
    /// A marker that no server would accept as a secret, but that has a valid form for every kind: its 32 bytes are
    /// also a gossip key, and the hyphens prevent it from being read as base64.
    const QByteArray &markOf(const SecretReference &reference)
    {
        QByteArray &mark = m_marks[reference];
        if (mark.isEmpty())
            mark = MarkBegin + QByteArray::number(m_marks.size()).rightJustified(18, '0');
        return mark;
    }

    Destination destination(const QUrl &url, const QString &connectTo) const
    {
        const bool isTls = url.scheme() == "https"_L1 || url.scheme() == "wss"_L1;
        return destination(isTls ? u"https"_s : u"http"_s, url.host(QUrl::FullyEncoded), httpPortOf(url), connectTo);
    }
    Destination destination(const QString &scheme, const QString &host, int port, const QString &connectTo) const
    {
        if (m_settings.isPod())
            return podsAt(m_plan.m_apiServer, *m_file.kubernetes);
        return {.scheme = scheme,
                .host = host.toLower(),
                .port = port,
                .connectTo = connectTo,
                .httpProxy = m_file.httpProxy,
                .jumpHost = m_settings.isProxy ? QString() : m_file.jumpHost,
                .pin = m_settings.tls.pin,
                .caFile = m_settings.tls.caFile};
    }

    /// A proxy can read what is not encrypted, so `system` does not cover it. In such a destination it means none.
    Destination withProxyNamed(Destination to) const
    {
        if (to.scheme != "http"_L1 || to.httpProxy != "system"_L1 || !to.jumpHost.isEmpty())
            return to;
        if (const QString &proxy = m_plan.proxyTo(m_settings.url); !proxy.isEmpty())
            to.httpProxy = QUrl(proxy).toString(QUrl::RemoveUserInfo);
        return to;
    }

    std::set<SecretReference> marksIn(const QList<QByteArray> &texts) const
    {
        QByteArray all;
        for (const QByteArray &text : texts) // `Basic` and similar schemes have base64 in the last word
            all += text + '\n' + QByteArray::fromBase64(text.mid(text.lastIndexOf(' ') + 1)) + '\n';
        std::set<SecretReference> found;
        if (!all.contains(MarkBegin))
            return found; // the usual case; skips the search for each secret
        for (const SecretReference &reference : m_here) {
            if (all.contains(m_marks.at(reference)))
                found.insert(reference);
        }
        return found;
    }

    template <class Request>
    std::set<SecretReference> secretsIn(const Request &request, QList<QByteArray> texts) const
    {
        texts.append(request.url.toEncoded());
        for (const HttpHeader &header : request.headers)
            texts.append(header.value);
        for (const auto &[name, secret] : request.secretHeaders)
            texts.append(secret.reveal());
        std::set<SecretReference> found = marksIn(texts);
        if (found.empty() && !request.secretHeaders.empty())
            found = m_here; // the secret is in an unknown form, so it may be any of them
        if (m_identity && showsClientCertificate(request.url, request.tls))
            found.insert(*m_identity);
        return found;
    }

    std::set<SecretReference> secretsIn(const HttpRequest &request) const
    {
        QList<QByteArray> texts{request.body};
        if (request.secretParameter)
            texts.append(request.secretParameter->second.reveal());
        return secretsIn(request, std::move(texts));
    }

    void add(std::vector<Need> &needs, const std::optional<SecretReference> &secret, Agreement agreement)
    {
        const Need need{secret, m_plan.placeOf(std::move(agreement))};
        if (std::find(needs.begin(), needs.end(), need) == needs.end())
            needs.push_back(need);
    }

    void add(std::vector<Need> &needs, const std::set<SecretReference> &secrets, const Destination &to)
    {
        for (const SecretReference &secret : secrets) {
            Agreement agreement = m_plan.thingOf(secret);
            agreement.to = withProxyNamed(to);
            add(needs, secret, std::move(agreement));
        }
    }

    void addRequest(std::vector<Need> &needs, const HttpRequest &request, std::set<SecretReference> besides)
    {
        const Destination to = destination(request.url, request.connectTo);
        besides.merge(secretsIn(request));
        add(needs, besides, to);
        if (m_purpose == Purpose::Watch && mayChangeSomething(request))
            add(needs, std::nullopt, {Agreement::Kind::Request, nameOf(request), to});
    }

    std::vector<Need> needsOf(const ProbeSpec &spec)
    {
        std::vector<Need> needs;
        if (spec.isHttp() && !spec.expectation && spec.id.startsWith(u"test.")) {
            // The product's own test of a part changes nothing, although it is a POST.
            add(needs, secretsIn(spec.http()), destination(spec.http().url, spec.http().connectTo));
        } else if (spec.isHttp()) {
            // A session token gives the same access as the login that it came from.
            std::set<SecretReference> session;
            if (spec.session) {
                addRequest(needs, *spec.session->login(), {});
                session = secretsIn(*spec.session->login());
            }
            addRequest(needs, spec.http(), session);
            for (const auto &other : spec.fallbacks)
                addRequest(needs, *other, session);
        } else if (spec.isWebSocket()) {
            const WebSocketRequest &request = *spec.webSocket().request;
            add(needs, secretsIn(request, {}), destination(request.url, request.connectTo));
        } else if (const postgres::Access *access = databaseAccessOf(spec)) {
            Destination to = destination(access->tls ? u"postgresql+tls"_s : u"postgresql"_s,
                                         m_settings.url.host(QUrl::FullyEncoded), spec.tcp().port, {});
            to.httpProxy.clear();
            if (!access->certificateName.isEmpty()) {
                QUrl named;
                named.setHost(access->certificateName);
                to.host = named.host(QUrl::FullyEncoded);
                to.connectTo = m_settings.url.authority(QUrl::FullyEncoded);
            }
            add(needs, m_here, to);
        } else {
            const TcpRequest &request = spec.tcp();
            std::set<SecretReference> found = m_here;
            if (const auto secrets = secretsOf(request)) {
                QList<QByteArray> texts;
                for (const Secret &secret : *secrets)
                    texts.append(secret.reveal());
                found = marksIn(texts);
            }
            add(needs, found, destination(u"tcp"_s, request.host, request.port, m_settings.connectTo));
        }
        return needs;
    }

    TrustPlan &m_plan;
    const ClusterFile &m_file;
    Purpose m_purpose = Purpose::Watch;
    TargetSettings m_settings;                 ///< of the current target
    std::set<SecretReference> m_here;          ///< the secrets passed to the target
    std::optional<SecretReference> m_identity; ///< the target's client certificate
    std::map<SecretReference, QByteArray> m_marks;
};

TrustPlan::TrustPlan(std::shared_ptr<const ClusterFile> file) : m_file(std::move(file))
{
    if (m_file->kubernetes)
        m_apiServer = kube::serverOf(m_file->kubernetes->context);
    if (!m_apiServer.isEmpty()) {
        placeOf({Agreement::Kind::Kubernetes, m_file->kubernetes->context, podsAt(m_apiServer, *m_file->kubernetes)});
        // People are asked once, before any pod is known.
        if (m_file->nodes.empty() || m_file->nodes.back().slot == 0) {
            for (const Agreement &agreement : agreementsFor(withPods(*m_file, {u"pod.invalid"_s})))
                placeOf(agreement);
        }
    }
    Reader reader(*this);
    for (int i = 0; i < m_file->targetCount(); ++i) {
        ProbeNeeds needs = reader.needs(TargetId{i}, nullptr);
        m_targets.push_back({reader.here(), std::move(needs)});
        // A product may prefer one credential and use another if that is missing.
        const TargetSettings settings = m_file->settings(TargetId{i});
        std::set<SecretReference> credentials;
        for (const std::optional<SecretReference> &each :
             {settings.token, settings.healthToken,
              settings.login ? std::optional(settings.login->password) : std::nullopt}) {
            if (each)
                credentials.insert(*each);
        }
        if (credentials.size() < 2)
            continue;
        for (const SecretReference &each : credentials) {
            std::set<SecretReference> given = m_targets.back().secrets;
            std::erase_if(given,
                          [&](const SecretReference &other) { return other != each && credentials.contains(other); });
            reader.needs(TargetId{i}, &given);
        }
    }
    if (m_file->canary)
        reader.planCanary();
    if (m_file->extras->prometheus)
        reader.planPrometheus();
    for (const AlertChannel &channel : channelsOf(*m_file)) {
        for (const Agreement &agreement : agreementsOfChannel(channel, m_file->httpProxy))
            placeOf(agreement);
    }
}

TrustPlan::ProbeNeeds TrustPlan::needs(TargetId target, const std::set<SecretReference> &given)
{
    return given == secrets(target) ? needs(target) : Reader(*this).needs(target, &given);
}

TrustPlan::ProbeNeeds TrustPlan::bundleNeeds(TargetId target, const std::set<SecretReference> &given)
{
    return Reader(*this).needs(target, &given, Reader::Purpose::Bundle);
}

std::size_t TrustPlan::placeOf(Agreement agreement)
{
    const auto [place, isNew] = m_places.try_emplace(agreement, m_agreements.size());
    if (isNew)
        m_agreements.push_back(std::move(agreement));
    return place->second;
}

const QString &TrustPlan::proxyTo(const QUrl &url)
{
    const auto known = m_proxies.find(url);
    return known != m_proxies.end() ? known->second
                                    : m_proxies.emplace(url, proxyFor(url, m_file->httpProxy)).first->second;
}

const Agreement &TrustPlan::thingOf(const SecretReference &secret)
{
    const auto known = m_things.find(secret);
    return known != m_things.end() ? known->second : m_things.emplace(secret, agreementOn(secret)).first->second;
}

std::vector<Agreement> agreementsFor(const ClusterFile &file)
{
    return TrustPlan(std::make_shared<const ClusterFile>(file)).agreements();
}

std::set<SecretReference> credentialsOfCanary(const TargetSettings &settings)
{
    std::set<SecretReference> secrets;
    if (settings.token)
        secrets.insert(*settings.token);
    if (settings.login)
        secrets.insert(settings.login->password);
    const auto identity = clientIdentityOf(settings.tls);
    if (!secrets.empty() && identity && settings.url.scheme() == "https"_L1)
        secrets.insert(*identity);
    return secrets;
}

std::set<SecretReference> secretsOfPrometheus(const ClusterFile &file)
{
    const PrometheusSettings settings = file.extras->prometheus.value_or(PrometheusSettings{});
    const auto password = settings.login ? std::optional(settings.login->password) : std::nullopt;
    std::set<SecretReference> secrets;
    for (const auto &secret : {settings.token, password, clientIdentityOf(settings.tls)}) {
        if (secret)
            secrets.insert(*secret);
    }
    return secrets;
}

bool isSensitive(const ProbeSpec &spec)
{
    if (spec.session)
        return true;
    if (spec.isHttp())
        return isSensitiveRequest(spec.http()) ||
               std::any_of(spec.fallbacks.begin(), spec.fallbacks.end(),
                           [](const auto &other) { return isSensitiveRequest(*other); });
    if (spec.isWebSocket())
        return holdsSecret(*spec.webSocket().request);
    if (const postgres::Access *access = databaseAccessOf(spec))
        return access->password || (access->tls && !access->tls->clientCertificate.isEmpty());
    const auto secrets = secretsOf(spec.tcp());
    return !secrets || !secrets->empty();
}

Credentials credentialsOf(const ClusterFile &file, const TargetSettings &settings, const SecretLookup &secretOf)
{
    Credentials credentials;
    if (settings.token)
        credentials.token = secretOf(*settings.token);
    if (settings.healthToken)
        credentials.healthToken = secretOf(*settings.healthToken);
    if (settings.login)
        credentials.password = secretOf(settings.login->password);
    if (settings.isDatabase)
        return credentials;
    if (settings.gossip && settings.gossip->key)
        credentials.gossipKey = secretOf(*settings.gossip->key);
    if (settings.isProxy && file.proxy.login) {
        if (auto secret = secretOf(file.proxy.login->password))
            credentials.headers.insert_or_assign(file.proxy.login->password, std::move(*secret));
    }
    for (const GenericProbe &probe : file.probes) {
        // A probe with its own URL belongs to no node, so any target may run it and needs its headers.
        if (!probe.node.isEmpty() && (settings.isProxy || nodeOfProbe(file, probe) != settings.name))
            continue;
        for (const HeaderValue &value : probe.headers) {
            if (!value.secret)
                continue;
            if (auto secret = secretOf(*value.secret))
                credentials.headers.insert_or_assign(*value.secret, std::move(*secret));
        }
    }
    return credentials;
}

TlsTrust trustOf(const TlsSettings &settings, const std::optional<Secret> &clientKey)
{
    TlsTrust trust;
    trust.caFile = settings.caFile;
    trust.pin = settings.pin;
    if (clientKey) {
        trust.clientCertificate = settings.clientCertificate;
        trust.clientKey = *clientKey;
    }
    return trust;
}

std::optional<SecretReference> clientIdentityOf(const TlsSettings &settings)
{
    if (settings.clientKey)
        return settings.clientKey;
    if (settings.clientCertificate.isEmpty())
        return std::nullopt;
    return SecretReference{SecretReference::Kind::File, settings.clientCertificate};
}

} // namespace rollcall
