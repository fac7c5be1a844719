// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "cluster/Roles.h"

#include <algorithm>

// The behaviour of the proxy as seen from here.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ProxyChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict up(const AuditInput &input)
    {
        if (!input.proxy())
            return nameless(input);
        if (auto found = input.found({Code::ProxyUnreachable, Code::ProxyError}))
            return *found;
        if (input.proxy()->facts.reachability.isLive())
            return input.say(Grade::Pass, {QT_TR_NOOP("the proxy answers")});
        return input.unknown(Needs::Answer, {QT_TR_NOOP("it is unknown whether the proxy answers")});
    }

    static Verdict spreads(const AuditInput &input)
    {
        if (!input.proxy())
            return nameless(input);
        if (auto found = input.found({Code::ProxyStranger, Code::ProxyNodeNotReached}))
            return *found;
        const TargetState &proxy = *input.proxy();
        std::map<TargetId, int> counts;
        for (const auto *share : {&proxy.httpShare, &proxy.websocketShare}) {
            if (!*share)
                continue;
            for (const auto &[node, count] : (*share)->nodes)
                counts[node] += count;
        }
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            if (!servesUsers(node->settings))
                continue;
            const auto count = counts.find(node->id);
            const bool isReached = count != counts.end() && count->second > 0;
            tally.add(*node, isReached ? Grade::Pass : Grade::Unknown, {},
                      isReached ? QJsonValue(count->second) : QJsonValue());
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the proxy sends requests to every node")},
             .unknown = {QT_TR_NOOP("no connection through the proxy was seen to reach {nodes}; nginx can name the "
                                    "node with add_header X-Upstream $upstream_addr always")},
             .needs = Needs::Proxy});
    }

    static Verdict websocket(const AuditInput &input)
    {
        if (!input.proxy())
            return nameless(input);
        if (auto found =
                input.found({Code::ProxyWebsocketRefused, Code::ProxyOriginRefused, Code::NodeWebsocketRefused}))
            return *found;
        const WebsocketFact *websocket = current(input.proxy()->facts.websocket);
        const std::optional<ProxyShare> &share = input.proxy()->websocketShare;
        if ((websocket && !websocket->isRefused) || (share && !share->nodes.empty()))
            return input.say(Grade::Pass, {QT_TR_NOOP("WebSockets work through the proxy")});
        return input.unknown(Needs::Answer, {QT_TR_NOOP("it is unknown whether WebSockets work through the proxy")});
    }

    static Verdict certificates(const AuditInput &input)
    {
        if (auto found = input.found({Code::TlsExpires, Code::TlsUntrusted, Code::TlsName, Code::TlsPinChanged}))
            return *found;
        if (!input.proxy())
            return nameless(input);
        const TargetState &proxy = *input.proxy();
        if (proxy.settings.url.scheme() != "https"_L1)
            return input.say(Grade::Warn, {QT_TR_NOOP("the proxy's public address does not use TLS")});
        if (!proxy.certificateExpiresAt)
            return input.unknown(Needs::Answer, {QT_TR_NOOP("the proxy's certificate is unknown")});
        const qint64 days = input.state().utc.daysTo(*proxy.certificateExpiresAt);
        return input.say(Grade::Pass, {QT_TR_NOOP("the proxy's certificate is trusted and valid for {time}")},
                         {{"time", input.phrases().duration(std::chrono::hours(24 * days))}},
                         {{u"expiresAt"_s, proxy.certificateExpiresAt->toUTC().toString(Qt::ISODate)}});
    }

    static Verdict nameless(const AuditInput &input)
    {
        return input.unknown(Needs::Answer, {QT_TR_NOOP("the cluster file does not name a proxy (publicUrl)")});
    }
};

} // namespace

std::span<const AuditRow> proxyChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "proxy.answers",
         .source = {docs::Availability, "Infrastructure"},
         .judge = ProxyChecks::up,
         .matters = OneAway,
         .blocks = Upgrade,
         .isOfMattermost = false},
        {.id = "proxy.spreads",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = ProxyChecks::spreads,
         .matters = OneAway},
        {.id = "proxy.websocket",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = ProxyChecks::websocket,
         .matters = OneAway},
        {.id = "proxy.certificates",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = ProxyChecks::certificates,
         .matters = Upgrade,
         .isOfMattermost = false},
    };
    return rows;
}

} // namespace rollcall
