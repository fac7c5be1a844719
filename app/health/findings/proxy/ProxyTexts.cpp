// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/model/ValueTable.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <QJsonArray>

// Findings about the proxy and the nodes it reaches.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ProxyFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// What the first link that fails shows; empty if none is known.
    static QString stop(const FindingText &s)
    {
        const QString link = s.word(u"link");
        const Argument program{"program", s.word(u"daemon")};
        if (s.has(u"ledTo"))
            return s.say({QT_TR_NOOP("its name now leads to {leadsTo} instead of {ledTo}")});
        if (link == u"proxy")
            return s.say({s.evidence()[u"runs"].toBool() ? QT_TR_NOOP("{program} runs, but does not listen on its port")
                                                         : QT_TR_NOOP("{program} is not running")},
                         {program});
        return link == u"connection"
                   ? s.say({QT_TR_NOOP("{program} listens, but connections do not get to it")}, {program})
                   : QString();
    }

    static QString unreachable(const FindingText &s)
    {
        const QString clause =
            s.say({s.evidence()[u"runs"] == false ? QT_TR_NOOP("the proxy is down")
                                                  : QT_TR_NOOP("the public address does not answer")});
        const QString why = stop(s);
        return why.isEmpty() ? withAttempts(s, clause, failureReason(s))
                             : s.say({QT_TR_NOOP("{clause}: {why}")}, {{"clause", clause}, {"why", why}});
    }

    static QString unreachableBrief(const FindingText &s)
    {
        const QString link = s.word(u"link");
        if (s.has(u"ledTo"))
            return s.say({QT_TR_NOOP("its name leads elsewhere")});
        if (link == u"proxy")
            return s.say({s.evidence()[u"runs"].toBool() ? QT_TR_NOOP("does not listen") : QT_TR_NOOP("not running")});
        return link == u"connection" ? s.say({QT_TR_NOOP("blocked on the way")}) : failureReason(s);
    }

    static QString error(const FindingText &s)
    {
        if (s.has(u"hanging"))
            return s.say({QT_TR_N_NOOP("the proxy still sends people to {hanging}, which does not answer ({failed} of "
                                       "{connections} requests failed)"),
                          "the proxy still sends people to {hanging}, which do not answer ({failed} of {connections} "
                          "requests failed)"},
                         static_cast<int>(s.names(u"hanging").size()),
                         {{"hanging", s.phrases().list(s.names(u"hanging"))}});
        const int status = int(s.number(u"status"));
        if (!s.has(u"share"))
            return s.say({status == 502 ? QT_TR_NOOP("the proxy reaches no node (HTTP {status})")
                                        : QT_TR_NOOP("the proxy itself answers with HTTP {status}")});
        if (s.has(u"status"))
            return s.say(
                {QT_TR_NOOP("{failed} of {connections} requests through the proxy failed with HTTP {status}")});
        return s.say({QT_TR_NOOP("{failed} of {connections} requests through the proxy got no answer")});
    }

    static QString errorBrief(const FindingText &s)
    {
        if (s.has(u"share"))
            return s.say({QT_TR_NOOP("{part} of the requests fail")},
                         {{"part", s.phrases().percent(s.number(u"share"))}});
        return s.say({QT_TR_NOOP("HTTP {status}")});
    }

    static QString stranger(const FindingText &s)
    {
        if (s.has(u"share"))
            return s.say({QT_TR_NOOP("the proxy sends {strange} of {connections} connections to a server outside this "
                                     "cluster (version {version})")});
        return s.say({QT_TR_NOOP("the proxy leads to a server outside this cluster (version {version})")});
    }

    /// The affected connections: HTTP requests, WebSockets, or both.
    enum class Over { Both, Http, WebSocket };
    static Over over(const FindingText &s)
    {
        const QStringList kinds = s.names(u"over");
        if (kinds.size() != 1)
            return Over::Both;
        return kinds.front() == "http"_L1 ? Over::Http : Over::WebSocket;
    }

    static QString notReached(const FindingText &s)
    {
        std::vector<TargetId> nodes = s.nodes(); // the sentence names the proxy itself
        std::erase_if(nodes, [&](TargetId id) { return s.phrases().file()->isProxy(id); });
        const Argument left{"nodes", s.phrases().names(nodes)};
        if (s.has(u"proxyStatus"))
            return s.say({QT_TR_NOOP("HAProxy sends no new clients to {nodes}: its state there is {proxyStatus}")},
                         {left});
        if (!s.has(u"only")) {
            switch (over(s)) {
            case Over::Both:
                return s.say({QT_TR_NOOP("the proxy sends nothing to {nodes}")}, {left});
            case Over::Http:
                return s.say({QT_TR_NOOP("the proxy sends no HTTP requests to {nodes}")}, {left});
            case Over::WebSocket:
                return s.say({QT_TR_NOOP("the proxy opens no WebSockets to {nodes}")}, {left});
            }
        }
        switch (over(s)) {
        case Over::Both:
            return s.say({QT_TR_NOOP("all that went through the proxy led to {only}, nothing to {nodes} (so it is from "
                                     "this workstation: a proxy that binds an address to one node looks the same)")},
                         {left});
        case Over::Http:
            return s.say({QT_TR_NOOP("all HTTP requests through the proxy led to {only}, nothing to {nodes} (so it is "
                                     "from this workstation: a proxy that binds an address to one node looks the "
                                     "same)")},
                         {left});
        case Over::WebSocket:
            break;
        }
        return s.say({QT_TR_NOOP("all WebSockets through the proxy led to {only}, nothing to {nodes} (so it is from "
                                 "this workstation: a proxy that binds an address to one node looks the same)")},
                     {left});
    }

    static QString originRefused(const FindingText &s)
    {
        if (s.has(u"siteUrl"))
            return s.say({QT_TR_NOOP("browsers' WebSockets are refused{cut}, because their origin {origin} is not the "
                                     "servers' SiteURL {siteUrl}")});
        return s.say({QT_TR_NOOP("browsers' WebSockets are refused for their origin {origin}")});
    }

    static constexpr StepText stopped[] = {
        {QT_TR_NOOP("See whether its configuration is valid and whether it runs.\nA failed test: fix the line that it "
                    "names; inactive: start it; active: check the firewall, its address, and the name {publicHost}."),
         {"sudo nginx -t; systemctl is-active nginx", Does::ReadNginx},
         Where::Proxy,
         {docs::Nginx, "Manage the NGINX process"}},
        {QT_TR_NOOP("See where the name leads."), "getent ahosts {publicHost}"},
    };
    static constexpr StepText misnamed[] = {
        {QT_TR_NOOP("See where the name leads, here and on another computer.\nWrong on both: correct the DNS record; "
                    "only here: check this computer's name service and /etc/hosts."),
         "getent ahosts {publicHost}"},
    };
    static constexpr StepText notRunning[] = {
        {QT_TR_NOOP("Test its configuration, and start it unless it was stopped on purpose."),
         {"sudo nginx -t && sudo systemctl start nginx", Does::ReadNginx},
         Where::Proxy},
    };
    static constexpr StepText notListening[] = {
        {QT_TR_NOOP("See on which ports it listens.\nOnly others: correct its listen line, or check what forwards port "
                    "{publicPort} to it."),
         "sudo ss -Hltnp", Where::Proxy},
    };
    static constexpr StepText walledOff[] = {
        {QT_TR_NOOP("See on which address it listens.\nThe one that {publicHost} leads to, or all: a firewall or "
                    "security group blocks port {publicPort}; another: correct its listen line, or the DNS record."),
         "ss -Hltn 'sport = :{publicPort}'", Where::Proxy},
        stopped[1],
    };
    static Steps unreachableAdvice(const AdviceContext &s)
    {
        const QString link = s.word(u"link");
        if (link == u"proxy")
            return s.evidence()[u"runs"].toBool() ? notListening : notRunning;
        return link == u"name" ? Steps(misnamed) : link == u"connection" ? Steps(walledOff) : stopped;
    }
    static constexpr StepText erring[] = {
        {QT_TR_NOOP("See why the proxy does not get through.\n111: a node refuses; 110: a node hangs; 113: no route; "
                    "13: SELinux forbids it, see getsebool httpd_can_network_connect."),
         {"sudo grep -oE '\\([0-9]+: [A-Za-z ]+\\)|no live upstreams' /var/log/nginx/error.log | tail", Does::ReadNginx,
          Look::ProxyLog},
         Where::Proxy,
         {docs::Nginx, "Configure NGINX as a proxy"}},
        {QT_TR_NOOP("Ask a node from the proxy.\n200: the proxy's addresses or ports are wrong; 000: a firewall blocks "
                    "the connection."),
         {"curl -so /dev/null -m 5 -w '%{http_code}\\n' {peerUrl}", Does::AskPeer, Look::Machine},
         Where::Proxy},
        SharedSteps::Upstreams,
    };
    static constexpr StepText astray[] = {
        {QT_TR_NOOP("See which servers the proxy knows.\nA server that is not one of your nodes: correct its address, "
                    "then sudo nginx -t && sudo systemctl reload nginx; only your nodes: go to the next step."),
         SharedSteps::Upstreams.command,
         Where::Proxy,
         {docs::Availability, "Proxy server"}},
        {QT_TR_NOOP("See where the name leads. An old address sends people to an old server."),
         "getent ahosts {publicHost}"},
    };
    static constexpr StepText leftOut[] = {
        {QT_TR_NOOP("See whether the proxy knows {node}.\nMissing or down: put it back, then sudo nginx -t && sudo "
                    "systemctl reload nginx; listed: go to the next step."),
         {SharedSteps::Upstreams.command.text, Does::ReadNginx, Look::ProxySettings},
         Where::Proxy,
         {docs::Availability, "Proxy server"}},
        {QT_TR_NOOP("Ask the node from the proxy.\n000: a firewall blocks the connection; 200: the proxy binds each "
                    "address to one node, which is no fault."),
         {"curl -so /dev/null -m 5 -w '%{http_code}\\n' {url}{health}", Does::AskNode},
         Where::Proxy},
    };
    static constexpr StepText noUpgrade[] = {
        {QT_TR_NOOP("See which headers the proxy passes on.\nNo Upgrade $http_upgrade: add it to the location that "
                    "ends in websocket, and reload. Another proxy in front may remove it, too."),
         SharedSteps::Upstreams.command,
         Where::Proxy,
         {docs::Nginx, "Configure NGINX as a proxy"}},
    };
    static constexpr StepText otherOrigin[] = {
        {QT_TR_NOOP("If people use {origin}, set ServiceSettings.SiteURL to it, or add it to AllowCorsFrom. If it is "
                    "only an internal address, put the public one into publicUrl."),
         nullptr,
         Where::Here,
         {docs::Integrations, "Enable cross-origin requests from"}},
        {QT_TR_NOOP("If SiteURL is right or empty, see which Host header the proxy passes on.\nIt must be the one that "
                    "the browser sent, with its port ($http_host)."),
         SharedSteps::Upstreams.command,
         Where::Proxy,
         {docs::Nginx, "Configure NGINX as a proxy"}},
    };

    /// Null if the finding was stored by a version with other rules.
    static const ValueRule *ruleOf(const QJsonObject &evidence)
    {
        const auto found = std::ranges::find(valueRules(), evidence[u"rule"].toString(), &ValueRule::id);
        return found == valueRules().end() ? nullptr : &*found;
    }
    static QString misconfigured(const FindingText &s)
    {
        if (s.has(u"blocked"))
            return s.say({QT_TR_NOOP("the proxy cannot connect to {blocked} ({reason}), although this computer can")},
                         {{"reason", failureReason(s)}});
        if (s.has(u"refusal"))
            return s.say({QT_TR_NOOP("nginx itself turns requests away: {refusal}")});
        const ValueRule *rule = ruleOf(s.evidence());
        return s.say({rule ? rule->text.constData() : QT_TR_NOOP("the proxy's setting {setting} harms users")});
    }
    static QString misconfiguredBrief(const FindingText &s)
    {
        return s.say({s.has(u"blocked") ? QT_TR_NOOP("cannot connect to {blocked}") : QT_TR_NOOP("wrong setting")});
    }
    static Steps correction(const AdviceContext &s)
    {
        static constexpr StepText refusing[] = {
            {QT_TR_NOOP(
                 "Find the rule of nginx that turns them away.\nA deny line that covers your users, or a limit_req "
                 "or limit_conn that is too low: correct it, then sudo nginx -t && sudo systemctl reload nginx."),
             {"sudo nginx -T 2>/dev/null | grep -E '^\\s*(allow|deny|auth_|limit_)'", Does::ReadNginx},
             Where::Proxy}};
        static constexpr StepText blocked[] = {
            {QT_TR_NOOP("Check the firewalls, security groups and routes between the proxy's machine and {blocked}.")}};
        if (s.evidence().contains(u"blocked"))
            return blocked;
        if (s.evidence().contains(u"refusal"))
            return refusing;
        const ValueRule *rule = ruleOf(s.evidence());
        return {rule ? &rule->step : &SharedSteps::Upstreams, 1};
    }

    static constexpr Entry entries[] = {
        {.code = Code::ProxyUnreachable,
         .severity = Severity::Critical,
         .scope = Scope::Proxy,
         .rank = Rank::Proxy,
         .hold = Hold::None,
         .shownIn = ShownIn::Answer,
         .stageOf = StageOf::Proxy,
         .breaks = Need::Proxy,
         .charts = Shown::Latency,
         .traits = Trait::Symptom,
         .wait = Wait::Outages,
         .sentence = unreachable,
         .brief = unreachableBrief,
         .advice = unreachableAdvice,
         .past = {QT_TR_NOOP("no answer from {nodes}")}},
        {.code = Code::ProxyError,
         .severity = Severity::Critical,
         .scope = Scope::Proxy,
         .rank = Rank::Proxy,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Answer,
         .stageOf = StageOf::Proxy,
         .breaks = Need::Proxy,
         .charts = Shown::Latency,
         .traits = {Trait::Symptom, Trait::Sampled},
         .wait = Wait::Outages,
         .sentence = error,
         .brief = errorBrief,
         .advice = erring,
         .past = {QT_TR_NOOP("errors at the proxy")}},
        {.code = Code::ProxyStranger,
         .severity = Severity::Critical,
         .scope = Scope::Proxy,
         .rank = Rank::Proxy,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Answer,
         .warmUp = WarmUp::Readings,
         .charts = Shown::Latency,
         .traits = Trait::Sampled,
         .hardship = QT_TR_NOOP("Some users reach a server that is not in the cluster."),
         .sentence = stranger,
         .brief = QT_TR_NOOP("leads to another server"),
         .advice = astray,
         .past = {QT_TR_NOOP("the proxy led to another server")}},
        {.code = Code::ProxyNodeNotReached,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Answer,
         .warmUp = WarmUp::Readings,
         .needs = Need::Proxy,
         .charts = Shown::WebSockets,
         .traits = Trait::AtDoor,
         .sentence = notReached,
         .brief = QT_TR_NOOP("the proxy leaves a node out"),
         .advice = leftOut,
         .past = {QT_TR_NOOP("the proxy left out {nodes}")}},
        {.code = Code::ProxyWebsocketRefused,
         .severity = Severity::Warning,
         .scope = Scope::Proxy,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::WebSocket,
         .needs = Need::Proxy,
         .charts = Shown::WebSockets,
         .hardship = QT_TR_NOOP("Users get no live updates: WebSockets are refused."),
         .sentence = QT_TR_NOOP("WebSockets do not pass the proxy"),
         .brief = QT_TR_NOOP("WebSockets refused"),
         .advice = noUpgrade,
         .past = {QT_TR_NOOP("{nodes} refused WebSockets")}},
        {.code = Code::ProxyOriginRefused,
         .severity = Severity::Warning,
         .scope = Scope::Proxy,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::WebSocket,
         .needs = Need::Proxy,
         .charts = Shown::WebSockets,
         .hardship = QT_TR_NOOP("Users get no live updates: WebSockets are refused."),
         .sentence = originRefused,
         .brief = QT_TR_NOOP("browsers' WebSockets refused"),
         .advice = otherOrigin,
         .past = {QT_TR_NOOP("{nodes} refused WebSockets")}},
        {.code = Code::ProxyMisconfigured,
         .severity = Severity::Warning,
         .scope = Scope::Proxy,
         .rank = Rank::Configuration,
         .hold = Hold::None,
         .shownIn = ShownIn::ProxySettings,
         .charts = Shown::WebSockets,
         .traits = Trait::Uncounted,
         .sentence = misconfigured,
         .brief = misconfiguredBrief,
         .advice = correction,
         .past = {QT_TR_NOOP("the proxy was misconfigured")}},
    };
    static_assert(isComplete(entries, Family::Proxy));
};

} // namespace

std::span<const Entry> proxyEntries()
{
    return ProxyFindings::entries;
}

} // namespace rollcall
