// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/ActivityWording.h"
#include "health/wording/PlaceWording.h"
#include "stacks/PlaceKinds.h"

#include <QCoreApplication>

// Findings about a node's load, by its own figures and compared with its peers.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class LoadFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString overThreshold(const FindingText &s)
    {
        if (s.has(u"goroutines") && s.has(u"threshold"))
            return s.say({QT_TR_N_NOOP("{nodes} has {goroutines} goroutines, over the threshold of {threshold}"),
                          "{nodes} have {goroutines} goroutines, over the threshold of {threshold}"});
        if (s.has(u"goroutines"))
            return s.say({QT_TR_N_NOOP("{nodes} has {goroutines} goroutines, over its own threshold"),
                          "{nodes} have {goroutines} goroutines, over their own threshold"});
        return s.say(
            {QT_TR_N_NOOP("{nodes} is over its goroutine threshold"), "{nodes} are over their goroutine threshold"});
    }

    static QString overThresholdBrief(const FindingText &s)
    {
        return s.has(u"goroutines") ? s.say({QT_TR_NOOP("{goroutines} goroutines, over the threshold")})
                                    : s.say({QT_TR_NOOP("over the goroutine threshold")});
    }

    static QString errors(const FindingText &s)
    {
        return s.say(
            {QT_TR_NOOP("{nodes} answers {ratio} of its API requests with an error (the others {median})")},
            {{"ratio", s.phrases().percent(s.number(u"ratio"))}, {"median", s.phrases().percent(s.number(u"median"))}});
    }

    static QString failing(const FindingText &s)
    {
        const Argument share{"share", s.phrases().percent(s.number(u"share"))};
        if (s.has(u"everywhere"))
            return s.say({QT_TR_NOOP("{share} of requests fail, on all nodes")}, {share});
        return s.say({QT_TR_NOOP("{share} of requests fail on {nodes}")}, {share});
    }

    static QString rising(const FindingText &s)
    {
        if (s.has(u"memorySeconds"))
            return s.say({QT_TR_NOOP("the goroutines of {nodes} rise by {perMinute} a minute, and its memory lasts "
                                     "about {memorySeconds} (at least {earliestSeconds})")});
        if (s.has(u"doublingSeconds"))
            return s.say({QT_TR_NOOP("the goroutines of {nodes} rise by {perMinute} a minute and double in about "
                                     "{doublingSeconds}")});
        if (!s.has(u"timeToThreshold"))
            return s.say({QT_TR_NOOP("the goroutines of {nodes} rise by {perMinute} a minute")});
        if (!s.has(u"latestSeconds"))
            return s.say({QT_TR_NOOP("the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold "
                                     "in about {timeToThreshold} (not before {earliestSeconds})")});
        return s.say({QT_TR_NOOP("the goroutines of {nodes} rise by {perMinute} a minute and reach the threshold in "
                                 "about {timeToThreshold} (between {earliestSeconds} and {latestSeconds})")});
    }

    /// Whether the totals do not show the difference, because the others have more clients.
    static bool isHiddenByClients(const FindingText &s)
    {
        return s.has(u"withoutClients") && s.number(u"goroutines") <= s.number(u"factor") * s.number(u"median");
    }

    static QString abovePeers(const FindingText &s)
    {
        if (isHiddenByClients(s))
            return s.say({QT_TR_NOOP("{nodes} has {withoutClients} goroutines besides those of its WebSockets (the "
                                     "others about {medianWithoutClients})")});
        if (s.has(u"perMinute"))
            return s.say({QT_TR_NOOP(
                "{nodes} has {goroutines} goroutines, rising by {perMinute} a minute (the others about {median})")});
        return s.say({QT_TR_NOOP("{nodes} has {goroutines} goroutines (the others about {median})")});
    }

    static QString abovePeersBrief(const FindingText &s)
    {
        if (isHiddenByClients(s))
            return s.say({QT_TR_NOOP("{withoutClients} goroutines besides WebSockets, peers {medianWithoutClients}")});
        return s.say({QT_TR_NOOP("{goroutines} goroutines, peers {median}")});
    }

    static QString waiting(const FindingText &s)
    {
        return placeClause(s.phrases(), s.phrases().names(s.nodes()), s.evidence());
    }

    static QString waitingBrief(const FindingText &s)
    {
        return s.has(u"java") ? s.say({QT_TR_NOOP("{waiting} threads are stuck")})
                              : s.say({QT_TR_NOOP("{waiting} goroutines are stuck")});
    }

    static constexpr StepText leaking[] = {
        SharedSteps::Goroutines,
        {QT_TR_NOOP("Restart {node}. If it has peers, take it out of the proxy first."), serviceCommand::Restart,
         Where::Node},
    };
    static constexpr StepText overloaded[] = {
        {QT_TR_NOOP("If the node only has more users than before, raise the goroutine threshold."),
         nullptr,
         Where::Here,
         {docs::Environment, "Goroutine health threshold"}},
        leaking[0],
        leaking[1],
    };
    static constexpr StepText dumped[] = {
        {QT_TR_NOOP("The dump is saved, so restart {node}. If it has peers, take it out of the proxy first."),
         serviceCommand::Restart, Where::Node},
    };
    static constexpr StepText heldStop[] = {
        {QT_TR_NOOP("Find out what keeps these goroutines waiting, and send the dump to the vendor. Until then, any "
                    "stop can hang.")},
    };
    static constexpr StepText stuckThreads[] = {
        {QT_TR_NOOP("Restore the service that these threads wait for. If they wait for each other, restart the server "
                    "and send the dump to the vendor.")},
    };

    /// Begins with the advice on the place where they wait, if it has any.
    static Steps leakingAdvice(const AdviceContext &s)
    {
        const auto stepsBefore = [](Steps usual) {
            std::map<QString, std::vector<StepText>> steps;
            for (const PlaceKind &kind : placeKinds()) {
                std::vector<StepText> &own = steps[kind.id];
                if (!kind.advice.isEmpty())
                    own.push_back({kind.advice.constData()});
                if (kind.role != PlaceKind::Role::Database) // there, restarting the node does not help
                    own.insert(own.end(), usual.begin(), usual.end());
            }
            return steps;
        };
        static const auto unsaved = stepsBefore(leaking);
        static const auto saved = stepsBefore(dumped);
        const PlaceKind &kind = placeKindNamed(s.word(u"place"));
        const Steps steps = (s.has(u"saved") ? saved : unsaved).at(kind.id);
        if (s.has(u"java"))
            return kind.advice.isEmpty() ? Steps(stuckThreads) : steps.first(1);
        return s.has(u"stopping") ? Steps(heldStop) : steps;
    }

    static Steps overloadedAdvice(const AdviceContext &s)
    {
        return s.has(u"place") ? leakingAdvice(s) : Steps(overloaded);
    }

    static constexpr StepText erring[] = {
        {QT_TR_NOOP("Read the last errors in its log."),
         serviceCommand::Log,
         Where::Node,
         {docs::Alerting, "Number of API errors per second"}},
        {QT_TR_NOOP("While users get errors from {node}, take it out of the proxy.")},
    };
    static Steps failingAdvice(const AdviceContext &s)
    {
        return Steps(erring).first(s.nodes().size() == 1 && s.hasPeer() ? 2 : 1);
    }
    static QString withoutMetrics(const FindingText &s)
    {
        if (s.has(u"counted"))
            return s.say({QT_TR_N_NOOP("{nodes} offers no metrics, so only its goroutines are counted"),
                          "{nodes} offer no metrics, so only their goroutines are counted"});
        return s.say({QT_TR_N_NOOP("{nodes} offers no metrics, so there is no trend"),
                      "{nodes} offer no metrics, so there is no trend"});
    }
    static constexpr StepText unmeasured[] = {
        {QT_TR_NOOP("Set MetricsSettings.Enable, restart the node, and let this computer reach {metrics}. Without a "
                    "licence for metrics, only goroutines are counted."),
         nullptr,
         Where::Here,
         {docs::Metrics, "Mattermost configuration"}},
    };
    static constexpr StepText unmeasuredElsewhere[] = {
        {QT_TR_NOOP("Switch the metrics on in the server's own configuration and let this computer reach them, or set "
                    "\"metrics\": false in the cluster file.")},
    };
    static constexpr StepText unlicensed[] = {
        {QT_TR_NOOP("The other metrics need an Entry or Enterprise licence.")},
    };
    static Steps unmeasuredAdvice(const AdviceContext &s)
    {
        if (s.has(u"counted"))
            return unlicensed;
        return s.byProduct({{"mattermost", unmeasured}}, unmeasuredElsewhere);
    }

    static QString diskFilling(const FindingText &s)
    {
        if (s.number(u"fullSeconds") <= 1)
            return s.say({QT_TR_NOOP("the disk of {path} on {nodes} is full")});
        return s.say({QT_TR_NOOP("at this rate, the disk of {path} on {nodes} is full in about {fullSeconds}")});
    }
    static QString diskFillingBrief(const FindingText &s)
    {
        if (s.number(u"fullSeconds") <= 1)
            return s.say({QT_TR_NOOP("disk full")});
        return s.say({QT_TR_NOOP("disk full in about {fullSeconds}")});
    }
    static constexpr StepText filling[] = {
        {QT_TR_NOOP("Find what is growing there, and delete what is not needed, or enlarge the disk.")},
    };

    static constexpr StepText flood[] = {
        {QT_TR_NOOP("Find who sends them in the proxy's access log. Stop that client, or revoke its token.")},
        {QT_TR_NOOP("If the requests are wanted, limit their rate or add capacity.")},
    };

    static constexpr Entry entries[] = {
        {.code = Code::NodeGoroutinesOverThreshold,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Overload,
         .hold = Hold::Retry,
         .shownIn = ShownIn::HealthAndMetrics,
         .stageOf = StageOf::Leak,
         .breaks = {Need::Capacity, Need::UsualLoad},
         .traits = {Trait::OfGoroutines, Trait::InDumps, Trait::Fickle},
         .sentence = overThreshold,
         .brief = overThresholdBrief,
         .advice = overloadedAdvice,
         .past = {QT_TR_NOOP("goroutines piled up on {nodes}")}},
        {.code = Code::ErrorsAbovePeers,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Metrics,
         .warmUp = WarmUp::Readings,
         .needs = {Need::Parts, Need::Requests, Need::OneVersion},
         .charts = Shown::Requests,
         .traits = {Trait::OfRequests, Trait::Uncounted, Trait::Implied, Trait::AtDoor, Trait::Symptom},
         .sentence = errors,
         .brief = QT_TR_NOOP("more API errors than its peers"),
         .advice = erring,
         .past = {QT_TR_NOOP("errors on {nodes}")}},
        {.code = Code::GoroutinesRising,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Trend,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .stageOf = StageOf::Leak,
         .warmUp = WarmUp::Trend,
         .needs = Need::UsualLoad,
         .breaks = Need::UsualLoad,
         .traits = {Trait::OfGoroutines, Trait::InDumps},
         .sentence = rising,
         .brief = QT_TR_NOOP("goroutines rise by {perMinute} a minute"),
         .advice = leakingAdvice,
         .past = {QT_TR_NOOP("goroutines piled up on {nodes}")}},
        {.code = Code::GoroutinesAbovePeers,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Metrics,
         .stageOf = StageOf::Leak,
         .needs = {Need::UsualLoad, Need::Requests, Need::OneVersion},
         .traits = {Trait::OfGoroutines, Trait::InDumps, Trait::Fickle},
         .sentence = abovePeers,
         .brief = abovePeersBrief,
         .advice = leakingAdvice,
         .past = {QT_TR_NOOP("goroutines piled up on {nodes}")}},
        {.code = Code::MetricsUnavailable,
         .severity = Severity::Info,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Metrics,
         .sentence = withoutMetrics,
         .brief = QT_TR_NOOP("no metrics"),
         .advice = unmeasuredAdvice},
        {.code = Code::GoroutinesWaiting,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Health,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .stageOf = StageOf::Leak,
         .warmUp = WarmUp::Readings,
         .needs = Need::Capacity,
         .breaks = {Need::Capacity, Need::UsualLoad},
         .traits = {Trait::InDumps, Trait::Uncounted},
         .sentence = waiting,
         .brief = waitingBrief,
         .advice = leakingAdvice,
         .past = {QT_TR_NOOP("goroutines piled up on {nodes}")}},
        {.code = Code::ErrorsHigh,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Requests,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .warmUp = WarmUp::Readings,
         .needs = {Need::Parts, Need::Capacity, Need::Requests, Need::OneVersion},
         .breaks = Need::Requests,
         .charts = Shown::Requests,
         .traits = {Trait::OfRequests, Trait::InDumps, Trait::Implied, Trait::Symptom},
         .wait = Wait::NewFailure,
         .sentence = failing,
         .brief = QT_TR_NOOP("requests fail"),
         .advice = failingAdvice,
         .past = {QT_TR_NOOP("errors on {nodes}")}},
        {.code = Code::ClusterOverloaded,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Database,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .breaks = {Need::Requests, Need::Capacity, Need::UsualLoad, Need::Queries, Need::Links},
         .charts = Shown::Latency,
         .traits = Trait::Uncounted,
         .hardship = QT_TR_NOOP("Users wait: their requests take over a second."),
         .sentence = QT_TR_NOOP("the cluster is overloaded by requests for {name}"),
         .brief = QT_TR_NOOP("overloaded"),
         .advice = flood,
         .more = QT_TR_NOOP("there are {ratio} times as many as before, and each takes {ms}"),
         .past = {QT_TR_NOOP("the cluster was overloaded")}},
        {.code = Code::ActivityFailing,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Activity,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .stageOf = StageOf::Activity,
         .warmUp = WarmUp::Readings,
         .needs = {Need::Parts, Need::Capacity, Need::OneVersion},
         .breaks = Need::Requests,
         .charts = Shown::Requests,
         .traits = {Trait::OfRequests, Trait::Symptom},
         .sentence = activitySentence,
         .brief = activityBrief,
         .advice = activityAdvice,
         .more = activityFigures},
        {.code = Code::ActivitySlow,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Activity,
         .hold = Hold::None,
         .shownIn = ShownIn::Metrics,
         .stageOf = StageOf::Activity,
         .warmUp = WarmUp::Readings,
         .needs = {Need::Parts, Need::Capacity, Need::OneVersion},
         .breaks = Need::Requests,
         .charts = Shown::Requests,
         .traits = {Trait::OfRequests, Trait::Symptom},
         .sentence = activitySentence,
         .brief = activityBrief,
         .advice = activityAdvice,
         .more = activityFigures},
        {.code = Code::NodeDiskFilling,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Trend,
         .hold = Hold::None,
         .shownIn = ShownIn::Machine,
         .sentence = diskFilling,
         .brief = diskFillingBrief,
         .advice = filling,
         .past = {QT_TR_NOOP("a disk of {nodes} was filling up")}},
    };
    static_assert(isComplete(entries, Family::Load));
};

} // namespace

std::span<const Entry> loadEntries()
{
    return LoadFindings::entries;
}

} // namespace rollcall
