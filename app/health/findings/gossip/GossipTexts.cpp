// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>

// Findings from the nodes' gossip layers, and about access to them.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class GossipFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString unreachable(const FindingText &s)
    {
        return s.say({QT_TR_N_NOOP("the gossip port of {nodes} does not answer: {reason}"),
                      "the gossip ports of {nodes} do not answer: {reason}"},
                     {{"reason", failureReason(s)}});
    }

    static QString encrypted(const FindingText &s)
    {
        if (s.word(u"key") == "refused"_L1)
            return s.say({QT_TR_NOOP("the gossip of {nodes} is encrypted with another key than the one given")});
        return s.say({QT_TR_NOOP("the gossip of {nodes} is encrypted and no key is given")});
    }

    static QString suspect(const FindingText &s)
    {
        return s.say({QT_TR_N_NOOP("{by} suspects {nodes} of having failed"), "{by} suspect {nodes} of having failed"},
                     static_cast<int>(s.names(u"by").size()));
    }

    static QString dead(const FindingText &s)
    {
        const int by = static_cast<int>(s.names(u"by").size());
        if (!s.has(u"answers"))
            return s.say({QT_TR_N_NOOP("{by} reports {nodes} as dead"), "{by} report {nodes} as dead"}, by);
        if (s.count() == 1)
            return s.say({QT_TR_N_NOOP("{by} reports {nodes} as dead, though it answers"),
                          "{by} report {nodes} as dead, though it answers"},
                         by);
        return s.say({QT_TR_N_NOOP("{by} reports {nodes} as dead, though they answer"),
                      "{by} report {nodes} as dead, though they answer"},
                     by);
    }

    static constexpr StepText closed[] = {
        {QT_TR_NOOP(
             "Try the port from {peer}.\n0: only this computer is shut out, so allow it, or set \"gossip\": false in "
             "the cluster file; anything else: the nodes are cut off from each other, which is urgent."),
         SharedSteps::GossipFromPeer.command,
         Where::Peer,
         {docs::Environment, "Gossip port"}},
        {QT_TR_NOOP("See whether the server listens there.\nNo output: clustering is off, or it uses another port."),
         "sudo ss -Hltn 'sport = :{gossipPort}'", Where::Node},
    };
    static constexpr StepText keyless[] = {
        {QT_TR_NOOP("Read the key into a file, and copy that here: it is a secret, and lets its holder join the "
                    "cluster.\nThen add \"gossip\":{\"key\":{\"file\":\"gossip.key\"}} to the cluster file. All other "
                    "checks work without the key."),
         {"(umask 077; {asAdmin}psql{at} {dbName} -Atc \"SELECT value FROM systems WHERE name='ClusterEncryptionKey'\" "
          "> gossip.key)",
          Does::Query},
         Where::Database,
         {docs::Environment, "Enable gossip encryption"}},
    };
    static constexpr StepText otherKey[] = {
        {QT_TR_NOOP("Read the key again and compare.\nA different key: use that one; the same key: this node has "
                    "another database, or was not restarted since the key changed."),
         keyless[0].command,
         Where::Database,
         {docs::Environment, "Enable gossip encryption"}},
    };
    static Steps encryptedAdvice(const AdviceContext &s)
    {
        return s.word(u"key") == "refused"_L1 ? Steps(otherKey) : keyless;
    }
    static constexpr StepText suspected[] = {
        {QT_TR_NOOP("Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions."),
         nullptr,
         Where::Here,
         {docs::Monitoring, "Cluster metrics"}},
        {QT_TR_NOOP("See whether the node is overloaded: a load far above the number of its processors."),
         "uptime; nproc", Where::Node},
    };
    static constexpr StepText reportedDead[] = {
        SharedSteps::GossipFromPeer,
        SharedSteps::Discovery,
        {QT_TR_NOOP("If the port is open for TCP and UDP, restart {node} so that it joins again. Its users reconnect "
                    "elsewhere."),
         serviceCommand::Restart,
         Where::Node,
         {docs::Availability, "Red server status"}},
    };

    static constexpr Entry entries[] = {
        {.code = Code::GossipUnreachable,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::GossipPort,
         .charts = Shown::Gossip,
         .sentence = unreachable,
         .brief = QT_TR_NOOP("gossip does not answer"),
         .advice = closed,
         .past = {QT_TR_NOOP("the gossip port of {nodes} did not answer")}},
        {.code = Code::GossipEncrypted,
         .severity = Severity::Info,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Members,
         .charts = Shown::Gossip,
         .sentence = encrypted,
         .brief = QT_TR_NOOP("gossip is encrypted"),
         .advice = encryptedAdvice},
        {.code = Code::GossipSuspect,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Gossip,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .stageOf = StageOf::Member,
         .needs = Need::Links,
         .breaks = Need::Links,
         .charts = Shown::Gossip,
         .sentence = suspect,
         .brief = QT_TR_NOOP("suspected by its peers"),
         .advice = suspected,
         .past = {QT_TR_NOOP("other nodes suspected {nodes} of having failed")}},
        {.code = Code::GossipDead,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Gossip,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Members,
         .stageOf = StageOf::Member,
         .needs = Need::Links,
         .breaks = Need::Links,
         .charts = Shown::Gossip,
         .sentence = dead,
         .brief = QT_TR_NOOP("dead to its peers"),
         .advice = reportedDead,
         .past = {QT_TR_NOOP("the cluster lost contact with {nodes}")}},
    };
    static_assert(isComplete(entries, Family::Gossip));
};

} // namespace

std::span<const Entry> gossipEntries()
{
    return GossipFindings::entries;
}

} // namespace rollcall
