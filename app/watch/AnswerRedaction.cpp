// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/AnswerRedaction.h"

#include "gossip/MembershipQuery.h"
#include "health/wording/ObservationTexts.h"
#include "probe/Session.h"
#include "redaction/SettingValues.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostSessions = 256;

/// The password of the HTTP proxy, which is part of its URL.
Secret passwordOf(const QString &proxy)
{
    return Secret(QUrl(proxy).password(QUrl::FullyDecoded).toUtf8());
}

/// Returns the same object if it contains no secret, because many answers share it.
std::shared_ptr<const PeerCertificate> without(const Redaction &redaction,
                                               const std::shared_ptr<const PeerCertificate> &certificate)
{
    const auto hide = [&redaction](auto &text) { return redaction.hideKnown(text); };
    const auto isHolding = [&hide](QString text) { return hide(text); };
    if (!certificate || !(isHolding(certificate->subject) || isHolding(certificate->issuer) ||
                          std::any_of(certificate->names.begin(), certificate->names.end(), isHolding) ||
                          std::any_of(certificate->chain.begin(), certificate->chain.end(), isHolding)))
        return certificate;
    auto plain = std::make_shared<PeerCertificate>(*certificate);
    hide(plain->subject);
    hide(plain->issuer);
    std::for_each(plain->names.begin(), plain->names.end(), hide);
    std::for_each(plain->chain.begin(), plain->chain.end(), hide);
    return plain;
}

/// Whether two observations are equal apart from their texts.
bool saysTheSame(Observation a, Observation b)
{
    for (Observation *each : {&a, &b})
        changeTexts(*each, [](auto &text) { text.clear(); });
    return a.outcome == b.outcome && a.facts == b.facts && a.isPointless == b.isPointless;
}

} // namespace

void AnswerRedaction::learnOne(const Secret &secret)
{
    if (secret.reveal().isEmpty())
        return;
    m_redaction.learn(secret);
    m_secrets.insert(secret);
}

template <class Request>
void AnswerRedaction::learnHeaders(const Request &request)
{
    for (const auto &[name, secret] : request.secretHeaders)
        learnOne(secret);
    for (const HttpHeader &header : request.headers) { // the file may contain a secret header in plain text
        if (Redaction::namesSecret(QString::fromLatin1(header.name)))
            learnOne(Secret(header.value));
    }
}

void AnswerRedaction::setFile(const ClusterFile &file)
{
    QStringList texts{file.name, file.publicUrl.host()};
    if (file.canary)
        texts << file.canary->team << file.canary->channel;
    for (int i = 0; i < file.targetCount(); ++i) {
        const TargetSettings settings = file.settings(TargetId{i});
        texts << settings.name << settings.url.host() << settings.connectTo << settings.product;
        if (settings.login)
            texts << settings.login->user;
    }
    if (!file.database.servers.empty())
        texts << file.databaseName();
    texts.removeDuplicates();
    const QWriteLocker lock(&m_lock);
    m_redaction.setOpenTexts(texts);
    m_openTexts = texts;
}

void AnswerRedaction::learn(const Credentials &credentials)
{
    const QWriteLocker lock(&m_lock);
    for (const auto &secret :
         {credentials.token, credentials.healthToken, credentials.password, credentials.gossipKey}) {
        if (secret)
            learnOne(*secret);
    }
    for (const auto &[reference, secret] : credentials.headers)
        learnOne(secret);
    if (credentials.tls)
        learnOne(credentials.tls->clientKey);
    learnOne(passwordOf(credentials.proxy));
}

void AnswerRedaction::learn(const ProbeSpec &spec)
{
    const QWriteLocker lock(&m_lock);
    if (spec.isHttp()) {
        learnHeaders(spec.http());
        if (spec.http().secretParameter)
            learnOne(spec.http().secretParameter->second);
        for (const auto &other : spec.fallbacks) {
            learnHeaders(*other);
            if (other->secretParameter)
                learnOne(other->secretParameter->second);
        }
    } else if (spec.isWebSocket()) {
        learnHeaders(*spec.webSocket().request);
    } else if (const auto *query = dynamic_cast<const gossip::MembershipQuery *>(spec.tcp().question.get())) {
        for (const Secret &key : query->secrets())
            learnOne(key);
    }
    if (spec.session)
        learnHeaders(*spec.session->login());
}

void AnswerRedaction::learnSession(const Secret &token)
{
    const QWriteLocker lock(&m_lock);
    m_redaction.learnPassing(token);
    if (!std::ranges::contains(m_sessions, token))
        m_sessions.push_back(token);
    if (m_sessions.size() > MostSessions)
        m_sessions.pop_front();
}

Observation AnswerRedaction::read(const Product &product, Answer &answer) const
{
    Observation observation = product.read(answer);
    if (hideIn(answer)) {
        // Parsing may alter a secret so that it is no longer recognized (a parser drops a backslash, a text is cut), so
        // it is safer to parse the redacted answer. But a password may equal a word that the parser needs, such as
        // `database`. So the result is only used if it has the same meaning.
        Observation without = product.read(answer);
        if (saysTheSame(observation, without))
            observation = std::move(without);
    }
    hideIn(observation);
    return observation;
}

/// Returns whether the answer contained a secret.
bool AnswerRedaction::hideIn(Answer &answer) const
{
    const QReadLocker lock(&m_lock);
    const auto hide = [this](auto &...texts) { return (int(m_redaction.hideKnown(texts)) + ...) > 0; };
    const auto hideInCertificate = [this](std::shared_ptr<const PeerCertificate> &certificate) {
        const auto before = certificate;
        certificate = without(m_redaction, certificate);
        return certificate != before;
    };
    if (auto *http = std::get_if<HttpResult>(&answer.result)) {
        const bool isIn = hide(http->detail, http->head, http->body, http->redirectTo);
        return hideInCertificate(http->certificate) || isIn;
    }
    if (auto *socket = std::get_if<WebSocketResult>(&answer.result)) {
        const bool isIn = hide(socket->detail, socket->message);
        return hideInCertificate(socket->certificate) || isIn;
    }
    auto *tcp = std::get_if<TcpResult>(&answer.result);
    return hide(tcp->detail, tcp->answer);
}

void AnswerRedaction::hideIn(Observation &observation) const
{
    const QReadLocker lock(&m_lock);
    changeTexts(observation, [this](auto &text) { m_redaction.hideKnown(text); });
    for (Fact &fact : observation.facts) {
        if (auto *job = std::get_if<JobFact>(&fact))
            job->error = m_redaction.text(job->error, TextSource::ServerLog);
        // Findings quote it if it differs. A path alone stays, because it may be the difference.
        if (auto *settings = std::get_if<SettingsFact>(&fact)) {
            const QString key = QStringLiteral("ServiceSettings.SiteURL");
            if (const QString url = settings->values.value(key);
                url.contains(u'@') || url.contains(u'?') || url.contains(u'#'))
                settings->values.insert(key, exportedSetting(key, url, m_redaction));
        }
        // Plugins quote data sources and URLs in their errors, with passwords that are not known here.
        if (auto *plugins = std::get_if<PluginsFact>(&fact)) {
            for (PluginState &plugin : plugins->plugins)
                plugin.error = m_redaction.text(plugin.error, TextSource::ServerLog);
        }
    }
    observation.certificate = without(m_redaction, observation.certificate);
}

std::shared_ptr<const Redaction> AnswerRedaction::copy() const
{
    const QReadLocker lock(&m_lock);
    return std::make_shared<const Redaction>(m_redaction);
}

std::vector<Secret> AnswerRedaction::secrets() const
{
    const QReadLocker lock(&m_lock);
    std::vector<Secret> all(m_secrets.begin(), m_secrets.end());
    all.insert(all.end(), m_sessions.begin(), m_sessions.end());
    return all;
}

QStringList AnswerRedaction::openTexts() const
{
    const QReadLocker lock(&m_lock);
    return m_openTexts;
}

QString AnswerRedaction::text(const QString &text) const
{
    const QReadLocker lock(&m_lock);
    return m_redaction.text(text);
}

void AnswerRedaction::learnAccess(const HttpRequest &request)
{
    ProbeSpec spec;
    spec.request = std::make_shared<const HttpRequest>(request);
    Credentials credentials;
    credentials.tls = request.tls;
    learn(credentials);
    learn(spec);
}

} // namespace rollcall
