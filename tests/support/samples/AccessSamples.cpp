// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/samples/SampleList.h"

#include "net/TlsFault.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

void addAccess(SampleList &all)
{
    constexpr int Proxy = SampleNodes;
    all.add(Code::SelfOffline, {}, {.answer = {.kind = u"no route"_s}});
    all.add(Code::SelfOffline, {}, {.answer = {.kind = u"silent"_s}});
    all.add(Code::SelfPath, {0, 1}, {.said = {.detail = u"the jump host names no port"_s}});
    all.add(Code::SecretUnreadable, {0, 1},
            {.subject = {.name = u"/etc/token"_s},
             .answer = {.kind = u"file"_s, .probes = QStringList{u"cluster.status"_s}},
             .said = {.reason = u"missing"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"/etc/token"_s},
             .answer = {.kind = u"file"_s, .probes = QStringList{u"config"_s, u"version"_s}},
             .said = {.reason = u"exposed"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"/etc/token"_s},
             .answer = {.kind = u"file"_s, .probes = QStringList{}},
             .said = {.reason = u"empty"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"chat"_s},
             .answer = {.kind = u"keychain"_s, .probes = QStringList{u"gossip"_s}},
             .said = {.reason = u"locked"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"KEY"_s},
             .answer = {.kind = u"env"_s, .probes = QStringList{u"gossip"_s}},
             .said = {.reason = u"unusable"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"chat"_s},
             .answer = {.kind = u"keychain"_s, .probes = QStringList{u"probe:own"_s}},
             .said = {.reason = u"pending"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"TOKEN"_s},
             .answer = {.kind = u"env"_s, .probes = QStringList{}},
             .said = {.reason = u"multiline"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"TOKEN"_s},
             .answer = {.kind = u"env"_s, .probes = QStringList{}},
             .said = {.reason = u"control_character"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"TOKEN"_s},
             .answer = {.kind = u"env"_s, .probes = QStringList{}},
             .said = {.reason = u"non_ascii"_s}});
    all.add(Code::SecretUnreadable, {0},
            {.subject = {.name = u"TOKEN"_s},
             .answer = {.kind = u"env"_s, .probes = QStringList{u"canary"_s}},
             .said = {.reason = u"unknown"_s}});
    all.add(Code::SecretUntrusted, {0, 1},
            {.subject = {.name = u"/etc/token"_s},
             .answer = {.kind = u"file"_s, .probes = QStringList{u"cluster.status"_s}}});
    all.add(
        Code::SecretUntrusted, {0},
        {.subject = {.name = u"POST /x"_s}, .answer = {.kind = u"request"_s, .probes = QStringList{u"probe:own"_s}}});
    all.add(Code::SecretUntrusted, {0},
            {.subject = {.name = u"team/town"_s}, .answer = {.kind = u"canary"_s, .probes = QStringList{u"canary"_s}}});
    all.add(Code::ProxyUnreachable, {Proxy},
            {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 2}, .details = {{"retryAfterMs", 15000}}});
    all.add(Code::ProxyUnreachable, {Proxy},
            {.answer = {.kind = u"timeout"_s, .timeoutMs = 5000}, .figures = {.attempts = 2}});
    all.add(Code::ProxyError, {Proxy}, {.answer = {.status = 502, .endpoint = u"GET /"_s}});
    all.add(Code::ProxyError, {Proxy},
            {.answer = {.status = 502}, .figures = {.share = 0.33, .failed = 7}, .details = {{"connections", 21}}});
    all.add(Code::ProxyError, {Proxy}, {.figures = {.share = 0.33, .failed = 7}, .details = {{"connections", 21}}});
    all.add(Code::ProxyError, {Proxy},
            {.proxy = {.hanging = QStringList{u"app3"_s}},
             .figures = {.share = 0.33, .failed = 1},
             .details = {{"connections", 3}}});
    all.add(Code::ProxyStranger, {Proxy}, {.version = u"9.5.1"_s, .details = {{"connections", 21}, {"strange", 21}}});
    all.add(Code::ProxyStranger, {Proxy},
            {.figures = {.share = 0.33}, .version = u"9.5.1"_s, .details = {{"connections", 21}, {"strange", 7}}});
    all.add(
        Code::ProxyNodeNotReached, {0},
        {.proxy = {.missedOver = QStringList{u"http"_s}}, .details = {{"connections", QJsonObject{{u"http"_s, 24}}}}});
    all.add(Code::ProxyNodeNotReached, {0}, {.proxy = {.missedOver = QStringList{u"websocket"_s}}});
    all.add(Code::ProxyNodeNotReached, {0}, {.proxy = {.missedOver = QStringList{u"http"_s, u"websocket"_s}}});
    all.add(Code::ProxyNodeNotReached, {0, 1},
            {.proxy = {.missedOver = QStringList{u"http"_s}}, .details = {{"only", u"app3"_s}}});
    all.add(Code::ProxyNodeNotReached, {0, 1},
            {.proxy = {.missedOver = QStringList{u"websocket"_s}}, .details = {{"only", u"app3"_s}}});
    all.add(Code::ProxyNodeNotReached, {0, 1},
            {.proxy = {.missedOver = QStringList{u"http"_s, u"websocket"_s}}, .details = {{"only", u"app3"_s}}});
    all.add(Code::ProxyMisconfigured, {Proxy},
            {.subject = {.setting = u"worker_connections"_s},
             .proxy = {.rule = u"nginx.workers"_s},
             .details = {{"limit", u"128"_s}}});
    all.add(Code::ProxyMisconfigured, {Proxy},
            {.subject = {.instance = u"app3"_s},
             .proxy = {.rule = u"haproxy.port"_s},
             .details = {{"wrongPort", u"8056"_s}, {"rightPort", u"8065"_s}}});
    all.add(Code::ProxyMisconfigured, {Proxy}, {.subject = {.setting = u"listen"_s}, .proxy = {.rule = u"later"_s}});
    all.add(Code::ProxyWebsocketRefused, {Proxy}, {.answer = {.status = 400}});
    all.add(Code::ProxyOriginRefused, {Proxy}, {.details = {{"origin", u"https://chat.example.com"_s}}});
    all.add(Code::ProxyOriginRefused, {Proxy},
            {.details = {{"origin", u"https://chat.example.com"_s}, {"siteUrl", u"http://app1:8065"_s}}});
    all.add(Code::TlsExpires, {0},
            {.figures = {.daysLeft = 1}, .details = {{"expiresAt", u"2026-11-21T20:00:00.000Z"_s}}});
    all.add(Code::TlsExpires, {0}, {.figures = {.daysLeft = 12}});
    all.add(Code::TlsExpires, {0}, {.figures = {.daysLeft = 0}});
    all.add(Code::TlsExpires, {0}, {.figures = {.daysLeft = -3}});
    all.add(Code::TlsUntrusted, {0},
            {.said = {.detail = u"unable to get local issuer certificate"_s}, .details = {{"pin", u"sha256//AAAA"_s}}});
    all.add(Code::TlsUntrusted, {0}, {.answer = {.endpoints = QStringList{u"GET https://h:9164/"_s}}});
    all.add(Code::TlsName, {0},
            {.details = {{"expected", u"10.0.0.1"_s}, {"names", QJsonArray{u"chat.example.com"_s}}}});
    all.add(Code::TlsPinChanged, {0}, {.details = {{"oldPin", u"sha256//AAAA"_s}, {"newPin", u"sha256//BBBB"_s}}});
    all.add(
        Code::AuthRejected, {0},
        {.answer = {.status = 401, .endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"cluster.status"_s}}});
    all.add(Code::AuthRejected, {0, 1, 2, 3},
            {.answer = {.status = 401,
                        .endpoints = QStringList{u"GET /a"_s},
                        .probes = QStringList{u"cluster.status"_s, u"config"_s}}});
    all.add(Code::AuthRejected, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"version"_s}},
             .said = {.detail = u"the token has expired"_s}},
            u"gitlab"_s);
    all.add(Code::AuthForbidden, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"config"_s}},
             .details = {{"permissions", QJsonArray{u"sysconsole_read_plugins"_s}}}});
    all.add(Code::AuthForbidden, {0, 1},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}}});
    all.add(Code::AuthForbidden, {0, 1},
            {.subject = {.setting = u"ExperimentalSettings.RestrictSystemAdmin"_s},
             .answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"cluster.status"_s}}});
    all.add(Code::AuthRejected, {0, 1},
            {.answer = {.endpoints = QStringList{u"POST /a"_s}, .probes = QStringList{u"canary.login"_s}}});
    all.add(Code::AuthRejected, {0},
            {.answer = {.endpoints = QStringList{u"POST /a"_s}, .probes = QStringList{u"canary.login"_s}},
             .said = {.detail = u"login_attempts.too_many"_s}});
    all.add(Code::AuthForbidden, {0, 1},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"config"_s}},
             .said = {.detail = u"api.context.mfa_required.app_error"_s}});
    all.add(Code::AccessNotAllowed, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .said = {.detail = u"add it to the list"_s},
             .details = {{"localAddress", u"10.0.0.99"_s}}},
            u"gitlab"_s);
    all.add(Code::AccessNotAllowed, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}}}, u"wso2-mi"_s);
    all.add(Code::AnswerMalformed, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .details = {{"firstBytes", u"{"_s}}});
    all.add(Code::AnswerTooLarge, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}}});
    all.add(Code::AnswerUnexpected, {0},
            {.answer = {.status = 301, .endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .details = {{"redirectTo", u"https://h"_s}}});
    all.add(Code::AnswerUnexpected, {0, 1},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .details = {{"firstBytes", u"<!DOCTYPE html>"_s}}});
    all.add(Code::AnswerUnexpected, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .said = {.detail = u"no such thing here"_s}});
    all.add(Code::AnswerUnexpected, {0},
            {.answer = {.status = 418, .endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}}});
    all.add(Code::AnswerRateLimited, {Proxy}, {.answer = {.isFromNodes = true}});
    all.add(Code::AnswerRateLimited, {0},
            {.answer = {.endpoints = QStringList{u"GET /a"_s}, .probes = QStringList{u"x"_s}},
             .details = {{"retryAfterMs", 5000}}});
    all.add(Code::AnswerSlow, {0},
            {.answer = {.endpoint = u"GET /a"_s}, .figures = {.ms = 2500}, .details = {{"limitMs", 2000}}});
    all.add(Code::AnswerSlow, {0, 1},
            {.answer = {.endpoint = u"GET /a"_s},
             .figures = {.ms = 5000},
             .details = {{"limitMs", 2000}, {"timeout", true}}});
}

void addTlsFaults(SampleList &all)
{
    for (int i = 1; i <= static_cast<int>(TlsReason::ClientPairRefused); ++i) {
        const TlsReason reason{i};
        const Code code = isOwnFault(reason)                                                   ? Code::SelfPath
                          : reason == TlsReason::Expired || reason == TlsReason::IssuerExpired ? Code::TlsExpires
                          : reason == TlsReason::OtherName                                     ? Code::TlsName
                          : reason == TlsReason::OtherKey                                      ? Code::TlsPinChanged
                                                                                               : Code::TlsUntrusted;
        const Evidence evidence{.said = {.reason = tlsReasonName(reason)},
                                .at = QDateTime(QDate(2026, 11, 20), QTime(20, 0), Utc),
                                .details = {{"about", u"/etc/ours.pem"_s},
                                            {"names", QJsonArray{u"chat.example.com"_s}},
                                            {"expected", u"10.0.0.1"_s},
                                            {"pin", u"sha256//AAAA"_s}}};
        all.add(code, {0}, evidence);
        all.add(code, {0, 1}, evidence);
    }
}

} // namespace rollcall::test
