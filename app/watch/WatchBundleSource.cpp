// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/WatchBundleSource.h"

#include "base/Url.h"
#include "cluster/ExtraSettings.h"
#include "net/BodyStream.h"
#include "probe/HttpSequence.h"
#include "probe/Session.h"
#include "watch/WatchPrivate.h"
#include "watch/replay/LastKnown.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString originOf(const ProbeSpec &spec)
{
    const QUrl &url = spec.http().url;
    return url.host() % u':' % QString::number(httpPortOf(url));
}

/// The watch reads no secret that it does not send, but a log may contain one. Variables named `ROLLCALL_…` were set
/// for this program, so reading them needs no agreement.
std::vector<Secret> ownVariablesOf(const ClusterState &state)
{
    std::set<QString> names;
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &settings = target->settings;
        const auto password = settings.login ? std::optional(settings.login->password) : std::nullopt;
        for (const std::optional<SecretReference> &secret : {settings.token, settings.healthToken, password}) {
            if (secret && secret->kind == SecretReference::Kind::Environment && secret->name.startsWith("ROLLCALL_"_L1))
                names.insert(secret->name);
        }
    }
    std::vector<Secret> secrets;
    for (const QString &name : names) {
        if (const QByteArray value = qgetenv(qPrintable(name)).trimmed(); !value.isEmpty())
            secrets.emplace_back(value);
    }
    return secrets;
}

} // namespace

/// One run of one request, with a login and further ways if needed.
class WatchBundleSource::Asking final : public Exchange
{
public:
    Asking(Watch::Private &watch, const ProbeSpec &spec, Wish wish)
        : m_clock(watch.clock()), m_http(watch.http()), m_wish(std::move(wish)), m_spec(spec)
    {
        if (m_wish.isFirstWayOnly)
            m_spec.fallbacks.clear();
        m_spec.request = prepared(*std::get<0>(spec.request));
        for (auto &fallback : m_spec.fallbacks)
            fallback = prepared(*fallback);
        ask(m_course.begin(m_spec, m_clock.now()));
    }

private:
    std::shared_ptr<const HttpRequest> prepared(HttpRequest request)
    {
        if (m_wish.timeout > Milliseconds::zero())
            request.timeout = m_wish.timeout;
        if (!m_wish.query.isEmpty())
            request.url.setQuery(m_wish.query);
        if (m_wish.lastBytes > 0 && request.method == "GET") {
            request.headers.push_back({"Range", "bytes=-" + QByteArray::number(m_wish.lastBytes)});
            // A range of compressed bytes would be useless.
            request.headers.push_back({"Accept-Encoding", "identity"});
        }
        return std::make_shared<const HttpRequest>(std::move(request));
    }

    void ask(std::shared_ptr<const HttpRequest> request)
    {
        // The answer to a login has a token and no place in the bundle.
        const bool isLogin = m_spec.session && request == m_spec.session->login();
        BodySink sink;
        if (!isLogin)
            sink = [this](QByteArrayView piece) { return m_wish.sink(m_course.alternative(), piece); };
        m_call = startStream(m_http, std::move(request), std::move(sink), [this](HttpResult &&result) {
            std::shared_ptr<const HttpRequest> more = m_course.next(m_spec, result, m_clock.now());
            // Destroyed on return, because its callback is still running.
            const std::unique_ptr<HttpCall> done = std::move(m_call);
            if (more) {
                ask(std::move(more));
                return;
            }
            // The callback may destroy this object.
            const auto finished = std::move(m_wish.finished);
            finished(std::min(m_course.alternative(), m_spec.fallbacks.size()), std::move(result));
        });
    }

    Clock &m_clock;
    HttpClient &m_http;
    Wish m_wish;
    ProbeSpec m_spec;
    HttpSequence m_course;
    std::unique_ptr<HttpCall> m_call;
};

WatchBundleSource::WatchBundleSource(Watch &watch)
    : m_watch(&watch), m_state(watch.state()), m_redaction(watch.d->redaction().copy())
{
    connect(&watch, &Watch::begun, this, &BundleSource::progressed);
    connect(&watch, &Watch::answered, this, &BundleSource::progressed, Qt::QueuedConnection);
    connect(&watch, &Watch::finished, this, &BundleSource::progressed);
    connect(&watch, &Watch::stateChanged, this, [this] {
        m_state = WatchBundleSource::state();
        Q_EMIT progressed();
    });
}

bool WatchBundleSource::isReady() const
{
    if (!m_watch || (m_watch->d->hasBegun() && isSettled()))
        return true;
    // Pods have to be listed first. A login to the database takes many turns, and downloads would make it time out.
    const ClusterFile &file = m_watch->file();
    for (TargetId id = file.databaseId(0); file.isDatabase(id); ++id.value) {
        if (m_watch->lastAnswers(id).empty())
            return false;
    }
    return m_watch->d->hasBegun() && !file.kubernetes;
}

bool WatchBundleSource::isSettled() const
{
    return !m_watch || m_watch->d->isSettled();
}

ClusterStatePtr WatchBundleSource::state() const
{
    // The offers name their targets by ids, which shift when a pod comes or goes.
    return m_watch && (!m_hasOffers || !m_state->file->kubernetes || m_watch->state()->file == m_state->file)
               ? m_watch->state()
               : m_state;
}

std::vector<ShownAnswer> WatchBundleSource::lastAnswers(TargetId target) const
{
    if (!m_watch)
        return {};
    const ClusterFile &now = m_watch->file();
    if (now.kubernetes) {
        const QString name = state()->file->targetName(target);
        for (target.value = 0; target.value < now.targetCount() && now.targetName(target) != name;)
            ++target.value;
    }
    return m_watch->lastAnswers(target);
}

const std::vector<CollectOffer> &WatchBundleSource::offers()
{
    if (m_hasOffers || !m_watch || !isReady())
        return m_offers;
    m_hasOffers = true;
    m_state = m_watch->state();
    for (CollectRequest &request : m_watch->d->collection()) {
        request.offer.origin = originOf(*request.spec);
        m_offers.push_back(std::move(request.offer));
        m_specs.push_back(std::move(request.spec));
    }
    return m_offers;
}

std::unique_ptr<BundleSource::Exchange> WatchBundleSource::ask(Wish wish)
{
    if (!m_watch)
        return nullptr;
    const ProbeSpec &spec = *m_specs[wish.offer];
    wish.finished = [watch = m_watch, url = spec.http().url, finished = std::move(wish.finished)](std::size_t way,
                                                                                                  HttpResult &&result) {
        const kube::Refusal *refusal = watch && watch->d->pods() ? watch->d->pods()->refusal(url) : nullptr;
        if (refusal && result.failure == NetFailure::Closed) {
            result.failure = refusal->failure;
            result.detail = refusal->detail;
        }
        finished(way, std::move(result));
    };
    return std::make_unique<Asking>(*m_watch->d, spec, std::move(wish));
}

SeriesSource *WatchBundleSource::prometheus() const
{
    return m_watch && m_watch->file().extras->prometheus ? &m_watch->prometheus() : nullptr;
}

BundleSource::LastKnown WatchBundleSource::lastKnown() const
{
    return &lastKnownOf;
}

std::shared_ptr<const Redaction> WatchBundleSource::redaction() const
{
    if (m_watch) {
        m_redaction = m_watch->d->redaction().copy();
        // The proof needs them even if the watch ends before the archive is written.
        m_secrets = {m_watch->d->redaction().secrets(), m_watch->d->redaction().openTexts()};
    }
    auto redaction = std::make_shared<Redaction>(*m_redaction);
    for (const Secret &secret : ownVariablesOf(*state()))
        redaction->learn(secret);
    return redaction;
}

BundleSource::Secrets WatchBundleSource::secrets() const
{
    if (m_watch)
        m_secrets = {m_watch->d->redaction().secrets(), m_watch->d->redaction().openTexts()};
    Secrets secrets = m_secrets;
    for (const Secret &secret : ownVariablesOf(*state()))
        secrets.all.push_back(secret);
    for (const auto &spec : m_specs) { // the bundle logs in by itself
        if (spec->session && spec->session->token())
            secrets.all.push_back(*spec->session->token());
    }
    return secrets;
}

} // namespace rollcall
