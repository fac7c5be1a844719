// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/SecretGate.h"

#include "base/ChildEnvironment.h"
#include "base/ProgramVersion.h"
#include "cluster/ExtraSettings.h"
#include "gossip/Requests.h"
#include "trust/Agreements.h"

#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The last part of an error code, which is stable: `missing`, `locked`, …
QString reasonOf(const Error &error)
{
    return error.code.section(u'.', 1);
}

/// Why a secret is not a valid gossip key; nothing if it is valid or missing.
std::optional<Error> keyError(const SecretReference &reference, const std::optional<Secret> &key)
{
    if (!key)
        return std::nullopt;
    const auto keys = gossip::keysFrom(*key);
    if (keys)
        return std::nullopt;
    return Error{u"secret.unusable"_s, placeOf(reference) % u": "_s % keys.error().message};
}

void add(std::vector<MissingSecret> &all, MissingSecret::Reason reason, const Agreement &thing, const QString &detail,
         const QString &probe)
{
    const QString kind = kindName(thing.kind);
    auto known = std::find_if(all.begin(), all.end(), [&](const MissingSecret &other) {
        return other.reason == reason && other.kind == kind && other.name == thing.name;
    });
    if (known == all.end())
        known = all.insert(all.end(), MissingSecret{reason, kind, thing.name, detail, {}});
    if (!probe.isEmpty() && !known->probes.contains(probe))
        known->probes.append(probe);
}

} // namespace

/// The probes of one target, or its requests for a bundle. The product creates them with all available secrets, and
/// again without any secret that may not be sent to a probe's destination.
class SecretGate::Asking
{
public:
    Asking(SecretGate &gate, TargetId target, const Product &product, QString proxy)
        : m_gate(gate), m_target(target), m_product(product), m_proxy(std::move(proxy))
    {}

    std::vector<ProbeSpecPtr> probes()
    {
        const std::set<SecretReference> there = secretsThere();
        std::vector<ProbeSpecPtr> allowed;
        for (const ProbeSpecPtr &spec : form(there).specs) { // references to elements of a map stay valid
            if (ProbeSpecPtr agreed = agreedForm(spec, there))
                allowed.push_back(std::move(agreed));
        }
        return allowed;
    }

    /// Those of which every secret was agreed for its destination.
    std::vector<CollectRequest> collection()
    {
        const std::set<SecretReference> there = secretsThere();
        std::vector<CollectRequest> requests =
            m_product.collection(*m_gate.m_asked, m_target, m_gate.credentials(m_target, there, m_proxy));
        const TrustPlan::ProbeNeeds all = m_gate.m_plan.bundleNeeds(m_target, there);
        m_gate.reviewNewAgreements();
        std::erase_if(requests, [&](const CollectRequest &request) {
            const auto needs = all.find(request.spec->id);
            if (needs == all.end())
                return isSensitive(*request.spec);
            return !std::all_of(needs->second.begin(), needs->second.end(),
                                [this](const TrustPlan::Need &need) { return m_gate.isAgreed(need); });
        });
        return requests;
    }

private:
    std::set<SecretReference> secretsThere() const
    {
        std::set<SecretReference> there;
        for (const SecretReference &secret : m_gate.m_plan.secrets(m_target)) {
            if (m_gate.isThere(secret))
                there.insert(secret);
        }
        return there;
    }

    struct Form
    {
        std::vector<ProbeSpecPtr> specs;
        TrustPlan::ProbeNeeds needs;
    };

    const Form &form(const std::set<SecretReference> &given)
    {
        const auto known = m_forms.find(given);
        if (known != m_forms.end())
            return known->second;
        Form made{m_product.probes(*m_gate.m_asked, m_target, m_gate.credentials(m_target, given, m_proxy)),
                  m_gate.m_plan.needs(m_target, given)};
        m_gate.reviewNewAgreements();
        return m_forms.emplace(given, std::move(made)).first->second;
    }

    /// The probe itself if everything it sends was agreed, otherwise a version without the rest. Null if
    /// it may not be sent at all.
    ProbeSpecPtr agreedForm(ProbeSpecPtr spec, std::set<SecretReference> given)
    {
        while (spec) {
            const TrustPlan::ProbeNeeds &all = form(given).needs;
            const auto needs = all.find(spec->id);
            if (needs == all.end()) // it sends nothing sensitive, or its needs are unknown
                return isSensitive(*spec) ? nullptr : spec;
            bool isAgreed = true;
            bool canDoWithout = false;
            for (const TrustPlan::Need &need : needs->second) {
                if (m_gate.isAgreed(need))
                    continue;
                if (!need.secret)
                    return nullptr;
                isAgreed = false;
                canDoWithout = given.erase(*need.secret) > 0 || canDoWithout;
            }
            if (isAgreed)
                return spec;
            if (!canDoWithout)
                return nullptr;
            const auto &others = form(given).specs;
            const auto same = std::find_if(others.begin(), others.end(),
                                           [&spec](const ProbeSpecPtr &other) { return other->id == spec->id; });
            spec = same == others.end() ? nullptr : *same;
        }
        return spec;
    }

    SecretGate &m_gate;
    TargetId m_target;
    const Product &m_product;
    QString m_proxy;
    std::map<std::set<SecretReference>, Form> m_forms; ///< by the secrets used to create them
};

SecretGate::SecretGate(std::shared_ptr<const ClusterFile> file, Agreements *agreements, SecretStores stores,
                       std::function<void()> progressed)
    : m_file(std::move(file)), m_asked(m_file), m_agreements(agreements), m_plan(m_file)
{
    if (m_agreements)
        m_agreements->agreeToRunningDemo(m_plan.agreements());
    reviewNewAgreements();
    const auto count = static_cast<std::size_t>(m_file->targetCount());
    m_missing.resize(count);
    for (const Agreement &agreement : m_plan.agreements()) {
        if (agreement.kind == Agreement::Kind::Environment)
            withholdVariable(agreement.name);
    }
    // Also those that no probe uses, such as a channel's.
    static const QRegularExpression Reference(QStringLiteral(R"re(\{ "env": "([^"]+)" \})re"));
    for (const QRegularExpressionMatch &match : Reference.globalMatch(QString::fromUtf8(m_file->toJson())))
        withholdVariable(match.captured(1));

    // Secrets that may not be sent anywhere are not even read.
    std::set<std::pair<Agreement::Kind, QString>> readable;
    for (std::size_t i = 0; i < m_isAgreed.size(); ++i) {
        if (const Agreement &agreement = m_plan.agreements()[i]; m_isAgreed[i])
            readable.emplace(agreement.kind, agreement.name);
    }
    std::map<SecretReference, QString> names;
    for (std::size_t i = 0; i < count; ++i) {
        const TargetId id{static_cast<int>(i)};
        const std::vector<TrustPlan::Need> &canary = m_plan.canary(id);
        m_isCanaryAgreed = m_isCanaryAgreed && std::all_of(canary.begin(), canary.end(),
                                                           [this](const auto &need) { return isAgreed(need); });
        const TlsSettings tls = m_file->settings(id).tls;
        const auto certificate = tls.clientKey ? std::nullopt : clientIdentityOf(tls);
        for (const SecretReference &secret : m_plan.secrets(id)) {
            const Agreement &thing = m_plan.thingOf(secret);
            if (!readable.contains({thing.kind, thing.name}))
                continue;
            if (secret == certificate)
                m_certificates.insert(secret);
            else
                names.emplace(secret, thing.name);
        }
    }
    for (const TrustPlan::Need &need : m_plan.prometheus()) {
        const TlsSettings &tls = m_file->extras->prometheus->tls;
        if (isAgreed(need) && (tls.clientKey || need.secret != clientIdentityOf(tls)))
            names.emplace(*need.secret, m_plan.thingOf(*need.secret).name);
    }
    if (!m_isCanaryAgreed) {
        auto asked = std::make_shared<ClusterFile>(*m_file);
        asked->canary.reset();
        m_asked = std::move(asked);
    }
    m_reader = std::make_unique<SecretReader>(*m_file, names, stores, std::move(progressed));
}

SecretGate::~SecretGate() = default;

void SecretGate::reviewNewAgreements()
{
    const std::vector<Agreement> &all = m_plan.agreements();
    for (std::size_t i = m_isAgreed.size(); i < all.size(); ++i)
        m_isAgreed.push_back(m_agreements && m_agreements->covers(all[i]));
}

bool SecretGate::isThere(const SecretReference &secret) const
{
    return m_certificates.contains(secret) || m_reader->secret(secret).has_value();
}

std::vector<ProbeSpecPtr> SecretGate::probes(TargetId target, const QString &proxy)
{
    const Product *product = productNamed(m_file->settings(target).product);
    if (!product)
        return {};
    std::vector<ProbeSpecPtr> probes = Asking(*this, target, *product, proxy).probes();
    findMissing(target, probes);
    return probes;
}

std::vector<CollectRequest> SecretGate::collection(TargetId target, const QString &proxy)
{
    const Product *product = productNamed(m_file->settings(target).product);
    return product ? Asking(*this, target, *product, proxy).collection() : std::vector<CollectRequest>{};
}

void SecretGate::findMissing(TargetId target, const std::vector<ProbeSpecPtr> &asked)
{
    std::vector<MissingSecret> &missing = m_missing[target.index()];
    missing.clear();
    const auto look = [&](const TrustPlan::Need &need, const QString &probe) {
        const Agreement &agreement = m_plan.agreements()[need.agreement];
        if (!isAgreed(need)) {
            add(missing, MissingSecret::Reason::Untrusted, agreement, {}, probe);
        } else if (need.secret) {
            std::optional<Error> error = m_reader->error(*need.secret);
            if (!error && probe == "gossip"_L1)
                error = keyError(*need.secret, m_reader->secret(*need.secret));
            if (error)
                add(missing, MissingSecret::Reason::Unreadable, agreement, reasonOf(*error), probe);
        }
    };
    for (const auto &[probe, needs] : m_plan.needs(target)) {
        const bool isAsked = std::any_of(asked.begin(), asked.end(),
                                         [&probe = probe](const ProbeSpecPtr &spec) { return spec->id == probe; });
        for (const TrustPlan::Need &need : needs)
            look(need, isAsked ? QString() : probe);
    }
    for (const TrustPlan::Need &need : m_plan.canary(target))
        look(need, m_isCanaryAgreed ? QString() : u"canary"_s);
}

Credentials SecretGate::known(TargetId target, const QString &proxy)
{
    const std::set<SecretReference> &secrets = m_plan.secrets(target);
    Credentials all = credentialsOf(*m_file, m_file->settings(target), [&](const SecretReference &secret) {
        return secrets.contains(secret) ? m_reader->known(secret) : std::nullopt;
    });
    all.proxy = proxy;
    all.tls = credentials(target, secrets, proxy).tls;
    return all;
}

Credentials SecretGate::canaryCredentials(TargetId target, const QString &proxy)
{
    const std::set<SecretReference> given =
        m_isCanaryAgreed ? credentialsOfCanary(m_file->settings(target)) : std::set<SecretReference>{};
    return credentials(target, given, proxy);
}

Credentials SecretGate::credentials(TargetId target, const std::set<SecretReference> &given, const QString &proxy)
{
    const TargetSettings settings = m_file->settings(target);
    const SecretLookup secretOf = [&](const SecretReference &secret) {
        return given.contains(secret) ? m_reader->secret(secret) : std::nullopt;
    };
    Credentials credentials = credentialsOf(*m_file, settings, secretOf);
    credentials.proxy = proxy;
    const TlsSettings &tls = settings.tls;
    if (tls == TlsSettings{})
        return credentials;
    if (std::exchange(m_trustsAt, m_reader->answered()) != m_reader->answered())
        m_trusts.clear();
    const auto identity = clientIdentityOf(tls);
    std::optional<Secret> key;
    if (identity && given.contains(*identity))
        key = tls.clientKey ? m_reader->secret(*tls.clientKey) : Secret();
    QString place = tls.caFile % u'\n' % tls.pin % u'\n';
    if (key)
        place += tls.clientCertificate % u'\n' % placeOf(*identity);
    std::shared_ptr<const TlsTrust> &trust = m_trusts[place];
    if (!trust)
        trust = std::make_shared<const TlsTrust>(trustOf(tls, key));
    credentials.tls = trust;
    return credentials;
}

Result<HttpRequest> SecretGate::prometheusAccess(const QString &proxy) const
{
    if (!std::ranges::all_of(m_plan.prometheus(), [this](const auto &need) { return isAgreed(need); }))
        return Error{u"secret.untrusted"_s, u"nobody has agreed yet to send its credentials there"_s};
    std::optional<Error> error;
    const auto read = [&](const SecretReference &reference) {
        const std::optional<Secret> secret = m_reader->secret(reference);
        if (!secret)
            error =
                m_reader->error(reference).value_or(Error{u"secret.pending"_s, u"waiting for "_s + placeOf(reference)});
        return secret.value_or(Secret());
    };
    const PrometheusSettings &settings = *m_file->extras->prometheus;
    HttpRequest request;
    request.url = settings.url;
    request.proxy = proxy;
    request.headers.push_back({"User-Agent", QByteArray("Rollcall/").append(programVersion())});
    request.tls = std::make_shared<const TlsTrust>(
        trustOf(settings.tls, settings.tls.clientKey ? read(*settings.tls.clientKey) : Secret()));
    if (settings.token)
        request.secretHeaders.emplace_back("Authorization",
                                           Secret(QByteArray("Bearer ").append(read(*settings.token).reveal())));
    if (settings.login) {
        const Secret pair(settings.login->user.toUtf8().append(':').append(read(settings.login->password).reveal()));
        request.secretHeaders.emplace_back("Authorization", Secret(pair.reveal().toBase64().prepend("Basic ")));
    }
    if (error)
        return *error;
    return request;
}

std::vector<Agreement> SecretGate::awaited() const
{
    std::vector<Agreement> awaited;
    for (std::size_t i = 0; i < m_isAgreed.size(); ++i) {
        if (!m_isAgreed[i])
            awaited.push_back(m_plan.agreements()[i]);
    }
    return awaited;
}

const QStringList &SecretGate::problems()
{
    if (std::exchange(m_problemsAt, m_reader->answered()) == m_reader->answered())
        return m_problems;
    m_problems.clear();
    const auto say = [this](const std::optional<Error> &error) {
        if (error && !m_problems.contains(error->message))
            m_problems.append(error->message);
    };
    for (int i = 0; i < m_file->targetCount(); ++i) {
        for (const SecretReference &secret : m_plan.secrets(TargetId{i}))
            say(m_reader->error(secret));
        // The secret was read but is not a valid key. The message must not contain any of it.
        if (const auto gossip = m_file->settings(TargetId{i}).gossip; gossip && gossip->key)
            say(keyError(*gossip->key, m_reader->secret(*gossip->key)));
    }
    return m_problems;
}

} // namespace rollcall
