// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/DifferentSettings.h"
#include "diagnosis/checks/Examination.h"
#include "health/findings/Rules.h"
#include "health/model/Databases.h"
#include "health/model/PartSubject.h"
#include "health/tracking/UserTraffic.h"
#include "health/wording/CauseWording.h"

using namespace Qt::StringLiterals;

namespace rollcall {

// Checks of what the nodes themselves report.

namespace {

std::optional<Finding> firstLoggedCause(const Examination &exam)
{
    for (const auto *findings : {&exam.problem.roots, &exam.problem.effects}) {
        for (const Finding &finding : *findings) {
            std::optional<Finding> logged = loggedCause(*exam.state.file, *finding.evidence);
            // Failed requests may have a second cause in another part, whose lines say nothing of this one.
            const PartKind *part =
                logged && findings == &exam.problem.effects ? PartSubject::of(*logged).type : nullptr;
            const bool isOfOtherPart = part && exam.problem.part && part->kind != exam.problem.part->kind;
            if (logged && !isOfOtherPart)
                return logged;
        }
    }
    return std::nullopt;
}

void checkDiscovery(Examination &exam, const TargetState &node)
{
    constexpr double FreshSeconds = 150; // a node renews its row once a minute
    const TargetState *primary = primaryOf(exam.state);
    const DatabaseFact *status = primary ? statusOf(primary->facts) : nullptr;
    if (!status || !status->discovery)
        return exam.lacking(
            u"database"_s,
            QT_TRANSLATE_NOOP("Wording",
                              "ClusterDiscovery was not checked: that needs a database.login that may read it"),
            {});
    exam.done.insert(Look::Discovery);
    const Argument name{"node", node.settings.name};
    QStringList hosts{node.hostname.value_or(QString()), node.settings.url.host(), node.facts.peerAddress,
                      node.settings.name};
    hosts.removeIf([status](const QString &host) { return !status->discovery->contains(host); });
    if (hosts.isEmpty())
        return exam.unknown(
            QT_TRANSLATE_NOOP("Wording", "no row of ClusterDiscovery has a known address of {node} ({hosts})"),
            {name, {"hosts", status->discovery->isEmpty() ? u"–"_s : exam.phrases.list(status->discovery->keys())}});
    const QString host =
        std::ranges::min(hosts, {}, [status](const QString &each) { return status->discovery->value(each); });
    if (status->discovery->value(host) > FreshSeconds)
        exam.found(QT_TRANSLATE_NOOP("Wording", "{node} has stopped renewing its row in ClusterDiscovery"), {name});
    else
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "{node} announces itself in ClusterDiscovery as {host}"),
                      {name, {"host", host}});
}

} // namespace

void checkLog(Examination &exam)
{
    if (const std::optional<Finding> logged = firstLoggedCause(exam)) {
        exam.done.insert(Look::Log);
        const FindingText text(exam.phrases, *logged, logged->targets);
        const Evidence &evidence = *logged->evidence;
        if (!evidence.logged.holderPid && !evidence.logged.isStillTaken)
            exam.checks.push_back(
                {ProblemCheck::Result::Found, exam.phrases.sentence({clausesWithCause(text).constFirst()})});
        else if (!evidence.said.logged->isEmpty())
            exam.found(QT_TRANSLATE_NOOP("Wording", "{node} logged: {words}"),
                       {{"node", Wording::plain(exam.state.file->targetName(logged->targets.front()), 120)},
                        {"words", Wording::plain(*evidence.said.logged, 300)}});
        return;
    }
    if (exam.leads.nodes.empty() || !isExplainedByLogs(exam.problem.cause().code))
        return;
    const TargetState &node = *exam.leads.nodes.front();
    const Argument name{"node", node.settings.name};
    const LogFact log = node.facts.logReadAt.isValid() ? node.facts.log : LogFact();
    if (log.status == LogFact::Status::Read && node.facts.host.orEmpty().answers[u"journal"][u"unread"] != true) {
        exam.done.insert(Look::Log);
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "no cause was recognised at the end of the log of {node}"), {name});
    } else if (log.status == LogFact::Status::Failed) {
        exam.unknown(QT_TRANSLATE_NOOP("Wording", "the log of {node} could not be read"), {name});
    } else if (log.status == LogFact::Status::Forbidden) {
        exam.unknown(
            QT_TRANSLATE_NOOP("Wording", "the log of {node} was not read: the token or login may not read logs"),
            {name});
    } else if (log.status == LogFact::Status::NoAccess) {
        exam.lacking(u"hosts"_s,
                     QT_TRANSLATE_NOOP("Wording", "the log of {node} was not read: that needs agreed ssh access"),
                     {name});
    }
}

void checkSettings(Examination &exam)
{
    constexpr qsizetype MostSettings = 5;
    if (!exam.leads.settings)
        return;
    Finding first = exam.problem.cause();
    first.evidence.edit().compared.keys = differingKeys(first).mid(0, MostSettings);
    // At the start of a sentence, a file's key would get a capital letter.
    const char *text = first.evidence->file ? QT_TRANSLATE_NOOP("Wording", "setting {clause}: {why}")
                                            : QT_TRANSLATE_NOOP("Wording", "{clause}: {why}");
    for (const DifferentSetting &setting : differentSettings(exam.state, first)) {
        exam.found(text, {{"clause", setting.key}, {"why", exam.wording.values(*exam.state.file, setting)}});
        exam.checks.back().setting = setting.key;
    }
}

void checkRequests(Examination &exam)
{
    if (!exam.leads.requests)
        return;
    const Finding *errors = exam.problem.find(Code::ErrorsHigh);
    for (const TargetId id : errors ? errors->targets : exam.problem.cause().targets) {
        const UserTraffic *traffic =
            id.index() < exam.state.targets.size() ? exam.state.target(id).facts.traffic.get() : nullptr;
        if (!traffic)
            continue;
        const auto list = [&](const char *clause, const std::vector<UserRequests> &endpoints) {
            QStringList names;
            for (const UserRequests &each : endpoints)
                names.append(Wording::plain(each.endpoint, 60));
            names.removeAll(QString());
            if (!names.isEmpty())
                exam.found(clause,
                           {{"node", exam.state.target(id).settings.name}, {"endpoints", exam.phrases.list(names)}});
        };
        list(QT_TRANSLATE_NOOP("Wording", "the requests that fail most on {node}: {endpoints}"), traffic->failing());
        list(QT_TRANSLATE_NOOP("Wording", "requests that take over a second on {node}: {endpoints}"),
             traffic->slowest());
        return;
    }
}

void checkWebSockets(Examination &exam)
{
    constexpr double GoroutinesEach = 3;
    if (!exam.leads.goroutines || exam.leads.nodes.empty())
        return;
    const TargetState &node = *exam.leads.nodes.front();
    const MetricsFact *metrics = current(node.facts.metrics);
    if (!metrics || !metrics->websockets || metrics->goroutines.value_or(0) <= 0)
        return;
    const double share = std::min(1.0, GoroutinesEach * *metrics->websockets / *metrics->goroutines);
    // The rules for a climb and for peers have already allowed for clients.
    exam.foundIf(share > 0.8 && exam.problem.cause().code == Code::NodeGoroutinesOverThreshold,
                 QT_TRANSLATE_NOOP("Wording", "WebSockets account for about {share} of the goroutines of {node}"),
                 {{"share", exam.phrases.percent(share)}, {"node", node.settings.name}});
}

void checkMembership(Examination &exam)
{
    if (!exam.leads.membership || exam.leads.nodes.empty())
        return;
    const TargetState &node = *exam.leads.nodes.front();
    checkDiscovery(exam, node);
    const GossipFact *gossip = current(node.facts.gossip);
    if (!gossip || exam.problem.find(Code::GossipUnreachable))
        return;
    if (gossip->access == GossipFact::Access::Silent)
        exam.unknown(QT_TRANSLATE_NOOP("Wording", "this computer cannot reach the gossip port of {node}"),
                     {{"node", node.settings.name}});
    else
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "the gossip port of {node} answers this computer over TCP"),
                      {{"node", node.settings.name}});
}

} // namespace rollcall
