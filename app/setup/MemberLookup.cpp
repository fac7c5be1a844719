// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/MemberLookup.h"

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Never the server's own words, which could repeat the password.
QString troubleOf(const HttpResult &result)
{
    if (result.failure == NetFailure::BadRequest)
        return result.detail;
    return result.answered() ? u"HTTP %1"_s.arg(result.status) : failureName(result.failure);
}

std::vector<PastedNode> membersOf(const QJsonArray &list)
{
    std::vector<PastedNode> members;
    for (const auto &entry : list) {
        const QJsonObject member = entry.toObject();
        const QString name = member[u"hostname"].toString();
        const QString address = member[u"ipaddress"].toString();
        if (const auto node = readPastedAddress(address.isEmpty() ? name : address))
            members.push_back({.host = node->host, .name = QHostAddress(name).isNull() ? name : QString()});
    }
    return members;
}

} // namespace

MemberLookup::MemberLookup(HttpClient &http, HttpRequest base, const TypedCredential &credential,
                           std::function<void(const Found &)> done)
    : m_http(http), m_base(std::move(base)), m_done(std::move(done))
{
    if (credential.user.isEmpty()) {
        list(credential.secret, false);
        return;
    }
    const QJsonObject login{{u"login_id"_s, credential.user},
                            {u"password"_s, QString::fromUtf8(credential.secret.reveal())},
                            {u"token"_s, QString::fromUtf8(credential.code.reveal())}};
    send(u"/users/login"_s, QJsonDocument(login).toJson(QJsonDocument::Compact),
         [this](HttpResult &&result) { loggedIn(result); });
}

void MemberLookup::send(const QString &path, const QByteArray &body, HttpClient::Finished finished)
{
    auto request = std::make_shared<HttpRequest>(m_base);
    request->url.setPath(m_base.url.path() + u"/api/v4" + path);
    if (!body.isEmpty()) {
        request->method = "POST";
        request->headers.push_back({"Content-Type", "application/json"});
        request->body = body;
        request->isConfidential = true;
    }
    m_call = m_http.start(request, std::move(finished));
}

void MemberLookup::loggedIn(const HttpResult &result)
{
    if (result.status == 200 && !result.header("Token").isEmpty())
        return list(Secret(result.header("Token")), true);
    const QString id = QJsonDocument::fromJson(result.body).object().value(u"id").toString();
    const bool isWrongCode = id.contains(u"check_user_mfa.bad_code");
    m_found.needsCode = isWrongCode || id.startsWith(u"mfa.validate_token");
    if (isWrongCode)
        finish(tr("The code is wrong or already used. Enter the next one."));
    else if (m_found.needsCode)
        finish(tr("Enter the code from your authenticator app."));
    else if (id.contains(u"too_many"))
        finish(tr("The account is locked after too many attempts."));
    else if (id.contains(u"invalid_credentials"))
        finish(tr("Wrong user or password. Accounts with single sign-on need a token instead."));
    else
        finish(tr("The login failed (%1).").arg(troubleOf(result)));
}

void MemberLookup::list(const Secret &token, bool isSession)
{
    m_base.secretHeaders.emplace_back("Authorization", Secret("Bearer " + token.reveal()));
    send(u"/cluster/status"_s, {}, [this, token, isSession](HttpResult &&result) {
        // A secret that comes back as a name must not reach the cluster file or a name server.
        const QJsonDocument json = QJsonDocument::fromJson(result.body.replace(token.reveal(), ""));
        const bool isRead = result.status == 200 && json.isArray();
        if (isRead)
            m_found.members = membersOf(json.array());
        m_found.isRead = isRead;
        QString message = !isRead     ? tr("The member list cannot be read (%1).").arg(troubleOf(result))
                          : isSession ? tr("The login works.")
                                      : tr("The token works.");
        if (!m_found.members.empty()) // a single server lists nobody
            message += u' ' + tr("Nodes in the member list: %1.").arg(m_found.members.size());
        if (!isSession)
            return finish(message);
        send(u"/users/logout"_s, "{}", [this, message](HttpResult &&ended) {
            finish(message + u' ' +
                   (ended.status == 200 ? tr("You are logged out again.")
                                        : tr("Logging out failed. End the session under Profile > Security.")));
        });
    });
}

void MemberLookup::finish(const QString &message)
{
    m_base.secretHeaders.clear();
    m_found.message = message;
    m_isFinished = true;
    m_done(m_found);
}

} // namespace rollcall
