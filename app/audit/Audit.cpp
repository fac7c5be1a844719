// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Audit.h"

#include "audit/AuditInput.h"
#include "audit/ValueRules.h"
#include "cluster/ProductProfile.h"
#include "health/model/SiteShape.h"

#include <QJsonArray>
#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto ProxyName = "proxy"_L1;
constexpr auto OpenProblems = "nodes.findings"_L1;

/// Whether a check asks a single server for a peer, or a free one for metrics or the tuning of a large site.
bool isBeyondOneServer(const ClusterState &state, QLatin1StringView id)
{
    static constexpr std::array OfPeers{"nodes.count"_L1,       "nodes.machines"_L1, "nodes.capacity"_L1,
                                        "data.shared_files"_L1, "data.replicas"_L1,  "database.discovery"_L1,
                                        "proxy.spreads"_L1,     "nginx.upstream"_L1, "nginx.health_path"_L1};
    if (id == "data.metrics"_L1 || id == "nodes.goroutines"_L1 || id == "host.kernel"_L1)
        return isFreeServer(state);
    if (id == "database.replication"_L1)
        return state.file->database.servers.size() < 2;
    return id.startsWith("cluster."_L1) || id.startsWith("same."_L1) || std::ranges::count(OfPeers, id) > 0;
}

Check checkOf(const AuditRow &row, const AuditInput &input, unsigned blocks)
{
    Verdict verdict = row.judge(input);
    Check check;
    check.id = QLatin1StringView(row.id);
    check.result = verdict.result;
    check.message = std::move(verdict.message);
    check.evidence = std::move(verdict.evidence);
    check.nodes = std::move(verdict.nodes);
    // The sources are Mattermost's documents and mean nothing for other products.
    if (profileOf(input.file().product).hasSettingsAudit)
        check.source = u"%1: %2"_s.arg(QString::fromUtf8(row.source.page), QString::fromUtf8(row.source.heading));
    check.isBlocking = (row.blocks & blocks) != 0;
    check.isOffline = row.isOffline;
    if (row.remedy.one && check.result >= Check::Result::Warn)
        check.remedy = input.phrases().say(row.remedy, {});
    return check;
}

std::vector<Check> judge(const ClusterState &state, const HostAnswers &answers, const Wording &wording,
                         unsigned matters, unsigned blocks, const QString &absent = {})
{
    AuditInput input(state, answers, wording);
    input.leaveOut(absent);
    const bool hasSettingsAudit = profileOf(input.file().product).hasSettingsAudit;
    const bool isAlone = matters != AddNode && isSingleServer(state);
    std::vector<Check> checks;
    for (const auto rows : {nodeChecks(), clusterChecks(), samenessChecks(), dataChecks(),
                            state.file->database.servers.empty() ? std::span<const AuditRow>() : databaseChecks(),
                            workloadChecks(state), proxyChecks(), nginxChecks(), hostChecks()}) {
        for (const AuditRow &row : rows) {
            if ((row.isOfMattermost && !hasSettingsAudit) || (matters != 0 && (row.matters & matters) == 0))
                continue;
            const QLatin1StringView id(row.id);
            if (id == "nodes.roles"_L1 && std::ranges::all_of(state.file->nodes, &QString::isEmpty, &Node::role))
                continue;
            if (id == "data.backup"_L1 && !answers.lastBackup()) // other tools' backups cannot be seen
                continue;
            const bool refusesOne = id == "nodes.count"_L1 && (row.blocks & matters) != 0;
            if (isAlone && !refusesOne && isBeyondOneServer(state, id))
                continue;
            if (matters == 0) // a procedure must know of every node; a comparison needs two
                input.setAsideDown(rows.data() == samenessChecks().data() ? 2 : 1);
            checks.push_back(checkOf(row, input, blocks));
        }
    }
    if (matters != 0)
        return checks;
    // Judged again, without what the checks after it have reported: one fault fails one check.
    input.setTold(checks);
    const auto row =
        std::ranges::find(nodeChecks(), OpenProblems, [](const AuditRow &each) { return QLatin1StringView(each.id); });
    *std::ranges::find(checks, OpenProblems, &Check::id) = checkOf(*row, input, blocks);
    std::ranges::move(valueChecks(input), std::back_inserter(checks));
    return checks;
}

} // namespace

std::vector<Check> auditCluster(const ClusterState &state, const HostAnswers &answers, const Wording &wording)
{
    return judge(state, answers, wording, 0, Upgrade);
}

std::vector<Check> preflightOf(const QString &procedure, const ClusterState &state, const HostAnswers &answers,
                               const Wording &wording, const QString &node)
{
    static constexpr std::array<std::pair<QLatin1StringView, Procedure>, 17> Procedures{{
        {"upgrade"_L1, Upgrade},
        {"upgrade-with-downtime"_L1, UpgradeWithDowntime},
        {"config-change"_L1, ConfigChange},
        {"add-node"_L1, AddNode},
        {"remove-node"_L1, RemoveNode},
        {"restart"_L1, Restart},
        {"start"_L1, Capture},
        {"drain"_L1, Restart},
        {"undrain"_L1, Capture},
        {"disable-plugin"_L1, Capture},
        {"maintain"_L1, Restart},
        {"config-repair"_L1, Restart},
        {"capture"_L1, Capture},
        {"backup"_L1, Capture},
        {"restore"_L1, Capture},
        {"upgrade-database"_L1, UpgradeWithDowntime},
        {"database-failover"_L1, DatabaseFailover},
    }};
    for (const TargetStatePtr &target : state.targets) {
        if (procedure != "add-node"_L1 || target->settings.name != node || target->facts.reachability.isLive())
            continue;
        ClusterState present = state;
        present.diagnosis.reset();
        std::erase_if(present.findings,
                      [&target](const Finding &each) { return each.targets == std::vector{target->id}; });
        return judge(present, answers, wording, AddNode, AddNode, node);
    }
    for (const auto &[name, flag] : Procedures) {
        if (procedure == name)
            return judge(state, answers, wording, flag, flag);
    }
    return auditCluster(state, answers, wording);
}

std::vector<OpenQuestion> openQuestions(const ClusterState &state, const std::vector<Check> &checks,
                                        std::size_t mostNodes)
{
    QStringList hosts;
    bool isProxyOpen = false;
    for (const Check &check : checks) {
        const QString needs = check.evidence.value("needs"_L1).toString();
        isProxyOpen = isProxyOpen || needs == "proxy"_L1;
        if (needs != "host"_L1)
            continue;
        const QJsonArray nodes = check.evidence.value("unknown"_L1).toArray();
        if (nodes.isEmpty()) { // the check needs all hosts
            for (const TargetStatePtr &target : state.targets)
                hosts.append(Wording::plain(target->settings.name, 64));
        }
        for (const auto &node : nodes)
            hosts.append(node.toString());
    }
    std::vector<OpenQuestion> questions;
    for (const TargetStatePtr &target : state.targets) {
        if (questions.size() < mostNodes && target->settings.isNode() &&
            hosts.contains(Wording::plain(target->settings.name, 64)))
            questions.push_back({target->settings.name, hostCommand(*target)});
    }
    if (isProxyOpen)
        questions.push_back({ProxyName, proxyCommand()});
    return questions;
}

QString checkResultName(Check::Result result)
{
    switch (result) {
    case Check::Result::Pass:
        return u"pass"_s;
    case Check::Result::Unknown:
        return u"unknown"_s;
    case Check::Result::Warn:
        return u"warn"_s;
    case Check::Result::Fail:
        return u"fail"_s;
    }
    return u"unknown"_s;
}

QJsonObject auditReport(const ClusterState &state, const std::vector<Check> &checks)
{
    QJsonArray rows;
    QJsonObject summary;
    for (const Check::Result result :
         {Check::Result::Pass, Check::Result::Warn, Check::Result::Fail, Check::Result::Unknown})
        summary.insert(checkResultName(result),
                       static_cast<int>(std::count_if(checks.begin(), checks.end(), [result](const Check &check) {
                           return check.result == result;
                       })));
    for (const Check &check : checks)
        rows.append(QJsonObject{{u"id"_s, check.id},
                                {u"result"_s, checkResultName(check.result)},
                                {u"message"_s, check.message},
                                {u"remedy"_s, check.remedy},
                                {u"evidence"_s, check.evidence},
                                {u"source"_s, check.source}});
    QJsonArray questions;
    for (const OpenQuestion &question : openQuestions(state, checks))
        questions.append(QJsonObject{{u"host"_s, question.host}, {u"command"_s, question.command}});
    return {{u"cluster"_s, state.file->name}, {u"checks"_s, rows}, {u"summary"_s, summary}, {u"commands"_s, questions}};
}

} // namespace rollcall
