// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"
#include "health/wording/Wso2Steps.h"

#include <QCoreApplication>

// Findings about single answers.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class AnswerFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// Only a detail of several words is a sentence for people; a bare status or error id is not.
    static bool isTelling(const QString &detail) { return detail.count(u' ') > 1; }

    static QString unexpected(const FindingText &s)
    {
        if (s.has(u"toItself"))
            return s.say({QT_TR_NOOP("the address of {nodes} redirects to itself")});
        if (s.has(u"redirectTo"))
            return s.say({QT_TR_N_NOOP("{nodes} redirects {endpoints} to {redirectTo}"),
                          "{nodes} redirect {endpoints} to {redirectTo}"});
        // A product may know more about a page than that it is one.
        const QString detail = s.word(u"detail");
        const bool isExplained = isTelling(detail) && !detail.contains("a web page"_L1);
        if (s.word(u"firstBytes").trimmed().startsWith(u'<') && !isExplained)
            return s.say({QT_TR_N_NOOP("{nodes} answers with a web page{cut} to {endpoints}"),
                          "{nodes} answer with a web page{cut} to {endpoints}"});
        if (isTelling(s.word(u"detail")))
            return s.say({QT_TR_NOOP("unexpected answer from {nodes} to {endpoints}: {detail}")});
        return s.say({QT_TR_NOOP("unexpected answer from {nodes} to {endpoints}")});
    }

    static QString slow(const FindingText &s)
    {
        if (s.word(u"starved") == u"cpu")
            return s.say({QT_TR_NOOP("{nodes} is starved of CPU")});
        if (s.word(u"starved") == u"memory")
            return s.say({QT_TR_NOOP("{nodes} is starved of memory")});
        if (s.has(u"starved"))
            return s.say({QT_TR_NOOP("{nodes} answers everything slowly")});
        if (s.has(u"timeout"))
            return s.say({QT_TR_N_NOOP("{nodes} does not answer {endpoint} in time"),
                          "{nodes} do not answer {endpoint} in time"});
        return s.say({QT_TR_N_NOOP("{nodes} answers slowly ({ms} for {endpoint})"),
                      "{nodes} answer slowly ({ms} for {endpoint})"});
    }

    static constexpr StepText foreign[] = {
        {QT_TR_NOOP("See what answers.\nX-Version-Id: it is Mattermost, and the answer was cut off; HTML or Location: "
                    "a wrong port, or a proxy or login page in front of the node."),
         {"curl -ski -m 10 {url}{health} | head -c 600", Does::AskNode}},
        SharedSteps::Local,
    };
    static constexpr StepText redirected[] = {
        {QT_TR_NOOP("If {redirectTo} is the right address, put it into the cluster file. Otherwise find the proxy's "
                    "rule that redirects there. "
                    "Rollcall follows no redirect, so that no secret goes astray."),
         {"curl -skI -m 10 {url}{health}", Does::AskNode}},
    };
    static constexpr StepText foreignElsewhere[] = {
        {QT_TR_NOOP(
             "See what answers.\nHTML or Location: a wrong port, or a proxy or login page in front of the node."),
         foreign[0].command},
        SharedSteps::Local,
    };
    static Steps foreignAdvice(const AdviceContext &s)
    {
        return s.byProduct({{"mattermost", foreign}}, foreignElsewhere);
    }
    static constexpr StepText looping[] = {
        {QT_TR_NOOP("Find the rule that redirects, in the proxy or in a balancer in front of it."),
         redirected[0].command}};
    static Steps unexpectedAdvice(const AdviceContext &s)
    {
        return s.has(u"toItself") ? Steps(looping) : s.has(u"redirectTo") ? Steps(redirected) : foreignAdvice(s);
    }
    static constexpr StepText tooLarge[] = {
        {QT_TR_NOOP("See what answers.\nAnother program: correct the node's url; a huge page of metrics: set "
                    "\"metrics\": false in the cluster file."),
         {"curl -sk -m 20 {url}{health} | head -c 300", Does::AskNode}},
    };
    static constexpr StepText limited[] = {
        {QT_TR_NOOP("See who limits the rate.\nLines with ratelimit: the server sets the limit; no such lines: the "
                    "proxy sets it, so look for limit_req."),
         {"curl -sD- -o /dev/null {url}{health} | grep -i ratelimit", Does::AskNode}},
        {QT_TR_NOOP("Ask the nodes directly instead of through a proxy, or raise RateLimitSettings.PerSec, which needs "
                    "a restart."),
         nullptr,
         Where::Here,
         {docs::RateLimiting, "Vary rate limit by remote address"}},
    };
    static constexpr StepText sharedLimit[] = {
        {QT_TR_NOOP(
             "Set ServiceSettings.TrustedProxyIPHeader to the header in which the proxy passes the client's "
             "address, such as X-Real-IP, and restart the nodes one by one. Without it, all users share one limit."),
         nullptr, Where::Here, limited[1].source},
        {QT_TR_NOOP("If each client has its own limit, raise RateLimitSettings.PerSec and MaxBurst, and restart the "
                    "nodes one by one.")},
    };
    static QString rateLimited(const FindingText &s)
    {
        if (s.has(u"fromNodes"))
            return s.say({QT_TR_NOOP("Mattermost's rate limit refuses requests to the users' address")});
        return s.say({QT_TR_N_NOOP("{nodes} is rate-limiting requests"), "{nodes} are rate-limiting requests"});
    }
    static Steps limitedAdvice(const AdviceContext &s)
    {
        const Steps own = s.has(u"fromNodes") ? Steps(sharedLimit).subspan(s.has(u"perClient") ? 1 : 0) : limited;
        return s.byProduct({{"mattermost", own}}, Steps(limited).first(1));
    }
    static constexpr StepText slowMattermost[] = {
        {QT_TR_NOOP("Ask the server on its own machine.\nA quick answer: the delay is on the way to it, or only in "
                    "certain requests; a slow "
                    "answer: go to the next step."),
         SharedSteps::Local.command,
         Where::Node,
         {docs::Alerting, "Mean API request time"}},
        SharedSteps::Blocked,
        {QT_TR_NOOP(
             "If only this node is slow, see whether it is overloaded: a load far above the number of its processors."),
         "uptime; nproc", Where::Node},
    };
    static constexpr StepText slowWso2[] = {slowMattermost[0], slowMattermost[2], Wso2Steps::ThreadDump};
    static constexpr StepText slowOther[] = {slowMattermost[0], slowMattermost[2]};
    static constexpr StepText starved[] = {
        {QT_TR_NOOP("Take {node} out of the proxy, so that no more users are sent to it.")},
        {QT_TR_NOOP("Check the CPU quota and memory limit of {node}, and what else runs on its machine."),
         "uptime; nproc; free -m", Where::Node},
        SharedSteps::Local,
    };
    static constexpr StepText slowPortus[] = {
        {QT_TR_NOOP("Its health check waits for the registry, Clair, LDAP and the database. See which of them hangs "
                    "before you touch Portus.")}};

    static Steps slowAdvice(const AdviceContext &s)
    {
        if (s.has(u"starved"))
            return Steps(starved).subspan(s.hasPeer() ? 0 : 1);
        if (s.has(u"timeout") && s.profile().healthTimeouts > 0 && s.word(u"endpoint").endsWith(u"health"))
            return slowPortus;
        const Steps gateway =
            s.word(u"endpoint").endsWith("/health-check"_L1) ? Steps(Wso2Steps::silentTraffic) : slowWso2;
        return s.byProduct({{"mattermost", slowMattermost}, {"wso2-apim", gateway}, {"wso2", slowWso2}}, slowOther);
    }

    static constexpr Entry entries[] = {
        {.code = Code::AnswerMalformed,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .charts = Shown::Latency,
         .traits = {Trait::Symptom, Trait::Fickle, Trait::Sampled},
         .sentence = {QT_TR_N_NOOP("{nodes} sends unreadable answers{cut} to {endpoints}"),
                      "{nodes} send unreadable answers{cut} to {endpoints}"},
         .brief = QT_TR_NOOP("unreadable answer"),
         .advice = foreignAdvice,
         .past = {QT_TR_NOOP("unexpected answers from {nodes}")}},
        {.code = Code::AnswerTooLarge,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .charts = Shown::Latency,
         .traits = {Trait::Fickle, Trait::Sampled},
         .sentence = QT_TR_NOOP("the answer of {nodes} to {endpoints} is too large"),
         .brief = QT_TR_NOOP("answer too large"),
         .advice = tooLarge,
         .past = {QT_TR_NOOP("answers from {nodes} were too large")}},
        {.code = Code::AnswerUnexpected,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .needs = {Need::Parts, Need::Requests},
         .charts = Shown::Latency,
         .traits = {Trait::Symptom, Trait::Fickle, Trait::Sampled},
         .sentence = unexpected,
         .brief = QT_TR_NOOP("unexpected answer"),
         .advice = unexpectedAdvice,
         .past = {QT_TR_NOOP("unexpected answers from {nodes}")}},
        {.code = Code::AnswerRateLimited,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Probes,
         .charts = Shown::Latency,
         .traits = {Trait::Uncounted, Trait::Sampled},
         .sentence = rateLimited,
         .brief = QT_TR_NOOP("rate limited"),
         .advice = limitedAdvice,
         .past = {QT_TR_NOOP("requests to {nodes} hit a rate limit")}},
        {.code = Code::AnswerSlow,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Probes,
         .needs = {Need::Parts, Need::Requests},
         .charts = Shown::Latency,
         .traits = {Trait::OfRequests, Trait::InDumps, Trait::Uncounted, Trait::Symptom, Trait::Fickle, Trait::Sampled},
         .sentence = slow,
         .brief = QT_TR_NOOP("slow"),
         .advice = slowAdvice,
         .past = {QT_TR_NOOP("slow answers from {nodes}")}},
    };
    static_assert(isComplete(entries, Family::Answers));
};

} // namespace

std::span<const Entry> answerEntries()
{
    return AnswerFindings::entries;
}

} // namespace rollcall
