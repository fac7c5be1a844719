// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <QJsonArray>

// Findings about member lists.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class MembershipFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// The most readable name for a member in the lists.
    static QString memberOf(const FindingText &s)
    {
        const QJsonObject member = s.evidence().value("member"_L1).toObject();
        for (const QLatin1StringView key : {"hostname"_L1, "address"_L1, "id"_L1}) {
            if (const QString name = member.value(key).toString(); !name.isEmpty())
                return Wording::plain(name, 64);
        }
        return u"?"_s;
    }

    static QString missing(const FindingText &s)
    {
        const bool isOne = s.count() == 1;
        if (s.evidence().value("source"_L1) == "gossip"_L1)
            return s.say({QT_TR_N_NOOP("{nodes} is missing from the cluster: the gossip of {by} does not hold it"),
                          "{nodes} are missing from the cluster: the gossip of {by} does not hold them"});
        const int by = static_cast<int>(s.names(u"by").size());
        if (isOne)
            return s.say({QT_TR_N_NOOP("{nodes} is missing from the cluster: {by} does not list it"),
                          "{nodes} is missing from the cluster: {by} do not list it"},
                         by);
        return s.say({QT_TR_N_NOOP("{nodes} are missing from the cluster: {by} does not list them"),
                      "{nodes} are missing from the cluster: {by} do not list them"},
                     by);
    }

    static QString unasked(const FindingText &s)
    {
        if (s.count() > 0)
            return s.say({QT_TR_NOOP("{by} could not ask {nodes} over the cluster")});
        return s.say({QT_TR_NOOP("{by} could not ask the member {member} over the cluster")},
                     {{"member", memberOf(s)}});
    }

    static QString unexpected(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("the cluster lists {member}, which is no node of the file")},
                     {{"member", memberOf(s)}});
    }

    static QString anonymous(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("members such as {member} match no address or name in the file, so it cannot be told "
                                 "which node is which")},
                     {{"member", memberOf(s)}});
    }

    /// A node that is isolated from all others, and those others.
    struct OneAgainstAll
    {
        QString one;
        QStringList others;
    };
    static OneAgainstAll oneAgainstAll(const QJsonArray &islands)
    {
        const QStringList first = namesIn(islands.first());
        const QStringList second = namesIn(islands.last());
        return first.size() == 1 ? OneAgainstAll{first.front(), second} : OneAgainstAll{second.value(0), first};
    }

    /// Names the isolated node first. Islands also get their consequence: each elects its own leader, which
    /// runs the scheduled jobs.
    static QString split(const FindingText &s)
    {
        const QString shape = s.word(u"shape");
        const QJsonArray islands = s.evidence().value("islands"_L1).toArray();
        if (shape == "loner"_L1 || shape == "unseen"_L1 || shape == "blind"_L1)
            return loner(s, shape, islands);
        if (shape == "oneWay"_L1)
            return oneWay(s);
        if (shape == "views"_L1)
            return s.say({QT_TR_NOOP("the member lists differ: each of these has its own: {groups}")},
                         {{"groups", sides(s, s.evidence().value("views"_L1).toArray()).join(u" | "_s)}});
        const QStringList all = sides(s, islands);
        if (all.size() == 2)
            return s.say({QT_TR_NOOP("the cluster is split: {one} on one side, {other} on the other{cut}, and each "
                                     "side elects its own leader and runs the scheduled jobs")},
                         {{"one", all.front()}, {"other", all.back()}});
        return s.say({QT_TR_NOOP("the cluster is split into {count} parts: {parts}; each elects its own leader and "
                                 "runs the scheduled jobs")},
                     {{"count", s.phrases().number(static_cast<int>(all.size()))}, {"parts", all.join(u" | "_s)}});
    }

    static QStringList sides(const FindingText &s, const QJsonArray &groups)
    {
        QStringList result;
        for (const auto &group : groups)
            result.append(s.phrases().list(namesIn(group)));
        return result;
    }

    static QString loner(const FindingText &s, const QString &shape, const QJsonArray &islands)
    {
        const auto [one, others] = oneAgainstAll(islands);
        if (shape == "loner"_L1)
            return s.say({QT_TR_NOOP("{node} is split off from {others}: it sees nobody, nobody sees it{cut}, and it "
                                     "elects itself leader and runs the scheduled jobs a second time")},
                         {{"node", one}, {"others", s.phrases().list(others)}});
        // For a one-way link, only the other end is named.
        QStringList ends;
        const bool isBlind = shape == "blind"_L1;
        for (const auto &link : s.evidence().value("oneWay"_L1).toArray())
            ends.append(link.toObject().value(isBlind ? "to"_L1 : "from"_L1).toString());
        const int count = static_cast<int>(ends.size());
        if (isBlind)
            return s.say({QT_TR_N_NOOP("{node} sees nobody, though {others} sees it"),
                          "{node} sees nobody, though {others} see it"},
                         count, {{"node", one}, {"others", s.phrases().list(ends)}});
        return s.say({QT_TR_NOOP("{node} is seen by nobody, though it sees {others}")},
                     {{"node", one}, {"others", s.phrases().list(ends)}});
    }

    static QString oneWay(const FindingText &s)
    {
        constexpr qsizetype MostLinks = 3;
        const QJsonArray missing = s.evidence().value("missing"_L1).toArray();
        QStringList links;
        for (const auto &link : missing)
            links.append(
                s.say({QT_TR_NOOP("{from} does not see {to}")}, {{"from", link.toObject().value("from"_L1).toString()},
                                                                 {"to", link.toObject().value("to"_L1).toString()}}));
        return s.say({QT_TR_NOOP("the member lists differ: {links}")}, {{"links", s.phrases().list(links, MostLinks)}});
    }

    static QString alone(const FindingText &s)
    {
        if (s.word(u"lists") == "nobody"_L1)
            return s.say(
                {QT_TR_N_NOOP("{nodes} is alone: it lists no member"), "{nodes} are alone: they list no member"});
        return s.say(
            {QT_TR_N_NOOP("{nodes} is alone: it lists only itself"), "{nodes} are alone: each lists only itself"});
    }

    static QString notFormed(const FindingText &s)
    {
        const QString reason = s.word(u"reason");
        const int lacking = static_cast<int>(s.names(u"lacking").size());
        const bool isOfAll = lacking == s.count();
        QString why;
        if (reason == "gossip"_L1)
            why = s.say({QT_TR_NOOP("clustering is on and licensed, yet each is alone")});
        else if (reason == "licence"_L1)
            why = isOfAll ? s.say({QT_TR_NOOP("they have no licence for it")})
                          : s.say({QT_TR_NOOP("the licence for it is missing on {lacking}")});
        else if (reason == "disabled"_L1)
            why = isOfAll ? s.say({QT_TR_NOOP("clustering is switched off")})
                          : s.say({QT_TR_NOOP("clustering is switched off on {lacking}")});
        return s.phrases().joined(
            {withWords(s, s.say({QT_TR_NOOP("{nodes} serve one address but form no cluster")}), why),
             s.say({QT_TR_NOOP("new messages reach only people on the same node")})});
    }

    static constexpr StepText missingAdvice[] = {
        SharedSteps::Discovery,
        SharedSteps::GossipFromPeer,
        {QT_TR_NOOP("If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect "
                    "elsewhere."),
         serviceCommand::Restart, Where::Node},
    };
    static constexpr StepText unaskedAdvice[] = {
        SharedSteps::GossipFromPeer,
        {QT_TR_NOOP("If the port is open, see how fast the node answers itself.\nOver two seconds: it is overloaded; a "
                    "quick answer: its version may be too far from the others'."),
         SharedSteps::Local.command, Where::Node},
    };
    static constexpr StepText strangerAdvice[] = {
        {QT_TR_NOOP("Find out which server this is.\nOne of your nodes: add it to the cluster file; an old server: "
                    "stop it, because it runs jobs on your database."),
         "curl -sm 5 http://{member}:8065/api/v4/system/ping",
         Where::Here,
         {docs::Availability, "Operations and maintenance"}},
        SharedSteps::Discovery,
    };
    static constexpr StepText splitAdvice[] = {
        {QT_TR_NOOP("Try the gossip port between the sides, from {peer} first, then the other way.\n124: a firewall or "
                    "the network blocks it; 0 both ways: go to the next step."),
         SharedSteps::GossipFromPeer.command,
         Where::Peer,
         {docs::Environment, "Gossip port"}},
        SharedSteps::Discovery,
        {QT_TR_NOOP("If all that is well, restart the nodes of the smaller side, one after the other: they join anew."),
         serviceCommand::Restart,
         Where::Node,
         {docs::Availability, "Red server status"}},
    };
    static constexpr StepText oneWayAdvice[] = {
        {QT_TR_NOOP("Try the gossip port in both directions. The one that does not give 0 is the rule to mend."),
         SharedSteps::GossipFromPeer.command,
         Where::Peer,
         {docs::Environment, "Gossip port"}},
        {QT_TR_NOOP("If both are open, watch the packets.\nOnly outgoing ones: UDP towards this node is dropped."),
         "sudo timeout 20 tcpdump -ni any -c 20 udp port {gossipPort}", Where::Node},
    };
    static Steps divided(const AdviceContext &s)
    {
        const QString shape = s.word(u"shape");
        return shape == "oneWay"_L1 || shape == "blind"_L1 || shape == "unseen"_L1 ? Steps(oneWayAdvice) : splitAdvice;
    }
    static constexpr StepText aloneAdvice[] = {SharedSteps::Discovery, SharedSteps::GossipFromPeer, missingAdvice[2]};
    static constexpr StepText anonymousAdvice[] = {
        {QT_TR_NOOP("This is no fault: containers and address translation give the nodes inner addresses.\nTo have "
                    "them told apart, set ClusterSettings.OverrideHostname of each node to its name in the cluster "
                    "file, and restart one after the other."),
         nullptr,
         Where::Here,
         {docs::Environment, "Override hostname"}},
    };
    static constexpr StepText disabledAdvice[] = {
        {QT_TR_NOOP("A single server needs no cluster. For several, install a licence that covers clustering, set "
                    "ClusterSettings.Enable on each node, and restart it."),
         nullptr,
         Where::Here,
         {docs::Availability, "Deployment guide"}},
    };
    static constexpr StepText clusterSettings{
        SharedSteps::SameCluster.text, nullptr, Where::Here, {docs::Availability, "Deployment guide"}};
    static constexpr StepText useOneNode{
        QT_TR_NOOP("Until they form a cluster, let the proxy send everyone to one node, and stop the others.")};
    static constexpr StepText allAloneAdvice[] = {
        {QT_TR_NOOP(
             "Try the gossip port of {node} here, then from another node; it must be open for TCP and UDP.\n0: TCP is "
             "open; 1: refused or no route; 124: a firewall drops it."),
         SharedSteps::GossipFromPeer.command,
         Where::Here,
         {docs::Environment, "Gossip port"}},
        clusterSettings,
        SharedSteps::Discovery,
    };
    static constexpr StepText licenceStep{
        QT_TR_NOOP("Install a licence that covers clustering, and restart the nodes one after the other."),
        nullptr,
        Where::Here,
        {docs::Availability, "Deployment guide"}};
    static constexpr StepText unlicensedAdvice[] = {licenceStep, useOneNode};
    static constexpr StepText switchedOffAdvice[] = {clusterSettings, useOneNode};
    static Steps notFormedAdvice(const AdviceContext &s)
    {
        const QString reason = s.word(u"reason");
        if (reason == "licence"_L1)
            return unlicensedAdvice;
        return reason == "disabled"_L1 ? Steps(switchedOffAdvice) : allAloneAdvice;
    }

    static constexpr Entry entries[] = {
        {.code = Code::NodeMissingFromCluster,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Missing,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .stageOf = StageOf::Member,
         .needs = Need::Links,
         .breaks = Need::Links,
         .sentence = missing,
         .brief = QT_TR_NOOP("missing from the cluster"),
         .advice = missingAdvice,
         .past = {QT_TR_NOOP("the cluster lost contact with {nodes}")}},
        {.code = Code::NodeUnasked,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Membership,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .needs = {Need::OneVersion, Need::Links},
         .sentence = unasked,
         .brief = QT_TR_NOOP("its peers could not ask it"),
         .advice = unaskedAdvice,
         .past = {QT_TR_NOOP("other nodes could not get the status of {nodes}")}},
        {.code = Code::NodeUnexpected,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Members,
         .sentence = unexpected,
         .brief = QT_TR_NOOP("a member that is no node of the file"),
         .advice = strangerAdvice,
         .past = {QT_TR_NOOP("the cluster had a member that is not in the cluster file")}},
        {.code = Code::ClusterSplit,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Split,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .needs = Need::Links,
         .breaks = Need::Links,
         .hardship = QT_TR_NOOP("New messages show up live on only one side of the split."),
         .sentence = split,
         .brief = QT_TR_NOOP("the cluster is split"),
         .advice = divided,
         .past = {QT_TR_NOOP("the cluster was split")}},
        {.code = Code::ClusterAlone,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Membership,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .stageOf = StageOf::Member,
         .needs = Need::Links,
         .breaks = Need::Links,
         .sentence = alone,
         .brief = QT_TR_NOOP("alone in its cluster"),
         .advice = aloneAdvice,
         .past = {QT_TR_NOOP("the cluster lost contact with {nodes}")}},
        {.code = Code::ClusterAnonymous,
         .severity = Severity::Info,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Members,
         .sentence = anonymous,
         .brief = QT_TR_NOOP("its members cannot be told apart"),
         .advice = anonymousAdvice},
        {.code = Code::ClusterDisabled,
         .severity = Severity::Info,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Members,
         .sentence = QT_TR_NOOP("no node lists a member: this is no cluster, as far as can be told"),
         .brief = QT_TR_NOOP("not clustered"),
         .advice = disabledAdvice},
        {.code = Code::ClusterNotFormed,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Configuration,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .breaks = Need::Links,
         .traits = Trait::Uncounted,
         .sentence = notFormed,
         .brief = QT_TR_NOOP("the nodes form no cluster"),
         .advice = notFormedAdvice,
         .past = {QT_TR_NOOP("the nodes did not form a cluster")}},
    };
    static_assert(isComplete(entries, Family::Membership));
};

} // namespace

std::span<const Entry> membershipEntries()
{
    return MembershipFindings::entries;
}

} // namespace rollcall
