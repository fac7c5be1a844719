// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "cluster/Roles.h"
#include "health/tracking/UserTraffic.h"
#include "health/wording/CauseWording.h"

#include <QHostAddress>
#include <QJsonArray>
#include <algorithm>
#include <map>
#include <set>

// Are the nodes running and healthy, and can the cluster lose one?

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class NodeChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict count(const AuditInput &input)
    {
        const std::size_t all = input.nodes().size();
        const std::size_t live = input.liveNodes().size();
        const QJsonObject evidence{{u"nodes"_s, static_cast<int>(all)}, {u"running"_s, static_cast<int>(live)}};
        if (all < 2)
            return input.say(
                Grade::Fail,
                {QT_TR_NOOP("the cluster file contains only one node, so nothing takes over when it stops")}, {},
                evidence);
        if (live >= 2)
            return input.say(Grade::Pass, {QT_TR_NOOP("{count} nodes are running")},
                             {{"count", input.phrases().number(static_cast<int>(live))}}, evidence);
        const bool isSure = std::all_of(input.nodes().begin(), input.nodes().end(), [](const TargetState *node) {
            const Reachability::Kind kind = node->facts.reachability.kind;
            return kind == Reachability::Kind::Answers || kind == Reachability::Kind::Down;
        });
        if (!isSure)
            return input.unknown(Needs::Answer, {QT_TR_NOOP("it is unknown whether at least two nodes are running")});
        return input.say(Grade::Fail,
                         {QT_TR_NOOP("fewer than two nodes are running, so nothing takes over when one stops")}, {},
                         evidence);
    }

    static Verdict roles(const AuditInput &input)
    {
        const std::vector<const TargetState *> live = input.liveNodes();
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const NodeRole &role = nodeRole(node->settings);
            // As Praefect does for Gitaly.
            const bool mayBeReplicated =
                role.hasOwnData && std::ranges::any_of(live, [&role](const TargetState *other) {
                    return nodeRole(other->settings).part == role.part && !nodeRole(other->settings).hasOwnData;
                });
            const auto has = [&](auto relation) {
                return std::ranges::any_of(live, [&](const TargetState *other) {
                    return other != node && relation(node->settings, other->settings);
                });
            };
            if (!role.isWatchedOnly)
                tally.add(*node,
                          has(standsIn)                      ? Grade::Pass
                          : mayBeReplicated && has(arePeers) ? Grade::Unknown
                                                             : Grade::Warn,
                          node->settings.role);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("every node has a running peer of its role")},
                              .unknown = {QT_TR_NOOP("it is unknown whether the data of {nodes} is replicated")},
                              .warn = {QT_TR_NOOP("no node of the same role can take over from {nodes}")}});
    }

    static Verdict answer(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            switch (node->facts.reachability.kind) {
            case Reachability::Kind::Answers:
                tally.add(*node, Grade::Pass);
                break;
            case Reachability::Kind::Down:
                tally.add(*node, Grade::Fail, {}, failureName(node->facts.reachability.failure));
                break;
            case Reachability::Kind::Unknown:
            case Reachability::Kind::Doubtful:
            case Reachability::Kind::NoTls:
                tally.add(*node, Grade::Unknown);
                break;
            }
        }
        Verdict verdict = tally.verdict({.pass = {QT_TR_NOOP("every node answers")},
                                         .unknown = {QT_TR_NOOP("it is unknown whether {nodes} can be reached")},
                                         .fail = {QT_TR_N_NOOP("{nodes} does not answer"), "{nodes} do not answer"}});
        for (const Finding &finding : input.state().findings) { // nodes.findings leaves the reason to this check
            if (finding.code == Code::NodeUnreachable && finding.targets == input.setAside() &&
                input.liveNodes().size() + finding.targets.size() == input.nodes().size())
                verdict.message =
                    input.phrases().sentence(clausesWithCause(FindingText(input.phrases(), finding, finding.targets)));
        }
        return verdict;
    }

    static Verdict healthy(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const Known<HealthFact> *health = newestHealth(node->facts);
            tally.add(*node, health ? health->value.healthy : std::nullopt, Grade::Fail);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("every node reports itself healthy")},
             .unknown = {QT_TR_NOOP("the health of {nodes} is unknown")},
             .fail = {QT_TR_N_NOOP("{nodes} reports itself unhealthy"), "{nodes} report themselves unhealthy"}});
    }

    static Verdict database(const AuditInput &input)
    {
        return component(input, u"database"_s)
            .verdict({.pass = {QT_TR_NOOP("every node can reach the database")},
                      .unknown = {QT_TR_NOOP("it is unknown whether {nodes} can reach the database")},
                      .fail = {QT_TR_NOOP("{nodes} cannot reach the database")}});
    }

    static Verdict filestore(const AuditInput &input)
    {
        return component(input, u"filestore"_s)
            .verdict({.pass = {QT_TR_NOOP("every node can reach the file store")},
                      .unknown = {QT_TR_NOOP("it is unknown whether {nodes} can reach the file store")},
                      .fail = {QT_TR_NOOP("{nodes} cannot use the file store")}});
    }

    static Verdict machines(const AuditInput &input)
    {
        const auto bootOf = [&input](const TargetState &node) {
            const HostFacts *host = input.host(node);
            return host ? host->kernel.value(u"kernel.random.boot_id"_s) : QString();
        };
        std::map<QString, std::vector<const TargetState *>> byMachine;
        for (const TargetState *node : input.nodes()) {
            const QString boot = bootOf(*node);
            const QString &address = node->facts.peerAddress;
            // All loopback addresses belong to the same machine.
            const bool isLoopback = QHostAddress(address).isLoopback();
            if (!boot.isEmpty() || !address.isEmpty())
                byMachine[!boot.isEmpty() ? boot : isLoopback ? u"loopback"_s : address].push_back(node);
        }
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const auto home = std::find_if(byMachine.begin(), byMachine.end(), [node](const auto &entry) {
                return std::find(entry.second.begin(), entry.second.end(), node) != entry.second.end();
            });
            const bool isShared =
                home != byMachine.end() && std::ranges::count_if(home->second, [node](const TargetState *other) {
                                               return other == node ||
                                                      (servesUsers(node->settings) && servesUsers(other->settings)) ||
                                                      arePeers(node->settings, other->settings);
                                           }) > 1;
            // Different addresses may still belong to one machine; only the boot id is proof.
            tally.add(*node, isShared ? Grade::Warn : bootOf(*node).isEmpty() ? Grade::Unknown : Grade::Pass);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("every node runs on its own machine")},
                              .unknown = {QT_TR_N_NOOP("it is unknown whether {nodes} runs on its own machine"),
                                          "it is unknown whether {nodes} run on separate machines"},
                              .warn = {QT_TR_NOOP("{nodes} run on the same machine and would fail together")},
                              .needs = Needs::Host});
    }

    static Verdict goroutines(const AuditInput &input)
    {
        if (auto found =
                input.found({Code::NodeGoroutinesOverThreshold, Code::GoroutinesRising, Code::GoroutinesAbovePeers}))
            return *found;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const MetricsFact *metrics = current(node->facts.metrics);
            const bool isKnown = metrics && metrics->goroutines;
            tally.add(*node, isKnown ? Grade::Pass : Grade::Unknown, {},
                      isKnown ? QJsonValue(*metrics->goroutines) : QJsonValue());
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the number of goroutines is normal on every node")},
                              .unknown = {QT_TR_NOOP("the number of goroutines on {nodes} is unknown")}});
    }

    static Verdict speed(const AuditInput &input)
    {
        if (auto found = input.found({Code::AnswerSlow}))
            return *found;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const bool isKnown = node->latencyMs && node->facts.reachability.isLive();
            tally.add(*node, isKnown ? Grade::Pass : Grade::Unknown, {},
                      isKnown ? QJsonValue(*node->latencyMs) : QJsonValue());
        }
        return tally.verdict({.pass = {QT_TR_NOOP("every node answers quickly")},
                              .unknown = {QT_TR_NOOP("the response time of {nodes} is unknown")}});
    }

    static Verdict capacity(const AuditInput &input);
    static Verdict capacityOf(const AuditInput &input, const std::vector<const TargetState *> &live);
    static Verdict findings(const AuditInput &input);

private:
    static Tally component(const AuditInput &input, const QString &name)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            std::optional<bool> isWell;
            if (const HealthFact *health = current(node->facts.deepHealth)) {
                for (const Component &each : health->components) {
                    if (each.name == name)
                        isWell = isWell.value_or(true) && each.ok;
                }
            }
            tally.add(*node, isWell, Grade::Fail);
        }
        return tally;
    }
};

/// Projected usage of one resource per node if the others take over the load of one.
struct Share
{
    const char *name;
    double part; ///< of the capacity; above 1 it does not suffice
    bool isLoadAverage = false;
};

std::vector<Share> sharesWithoutOne(const AuditInput &input, const std::vector<const TargetState *> &live)
{
    std::vector<Share> shares;
    const auto stay = static_cast<double>(live.size()) - 1;
    // The total use is divided among the remaining nodes and compared with the smallest capacity. A resource counts
    // only if it is known for every node.
    const auto add = [&](const char *name, auto use, auto room) {
        double sum = 0;
        double least = std::numeric_limits<double>::max();
        for (const TargetState *node : live) {
            const std::optional<double> used = use(*node);
            const std::optional<double> has = room(*node);
            if (!used || !has || *has <= 0)
                return;
            sum += *used;
            least = std::min(least, *has);
        }
        shares.push_back({name, sum / stay / least});
    };
    const auto figure = [](const TargetState &node, const QString &name) -> std::optional<double> {
        const MetricsFact *metrics = current(node.facts.metrics);
        const auto value = metrics ? metrics->series.find(name) : QMap<QString, double>::const_iterator();
        return metrics && value != metrics->series.end() ? std::optional(*value) : std::nullopt;
    };
    const auto ofSeries = [&figure](const QString &name) {
        return [&figure, name](const TargetState &node) { return figure(node, name); };
    };
    const auto host = [&input](auto member) {
        return [&input, member](const TargetState &node) -> std::optional<double> {
            const HostFacts *facts = input.host(node);
            return facts && facts->*member ? std::optional(static_cast<double>(*(facts->*member))) : std::nullopt;
        };
    };
    // As on the board, once a watch has run for a while: the second of a single check tells nothing. A host's load also
    // counts other programs and what waits for a disk, so it is the second choice.
    if (input.state().startedAt.secsTo(input.state().utc) >= 60)
        add(
            QT_TRANSLATE_NOOP("Wording", "processors"),
            [](const TargetState &node) { return node.facts.traffic ? node.facts.traffic->cores() : std::nullopt; },
            ofSeries(u"cpu_cores"_s));
    if (shares.empty()) {
        add(QT_TRANSLATE_NOOP("Wording", "processors"), host(&HostFacts::load), host(&HostFacts::processors));
        if (!shares.empty())
            shares.back().isLoadAverage = true;
    }
    add(QT_TRANSLATE_NOOP("Wording", "database connections"), ofSeries(u"go_sql_in_use_connections"_s),
        ofSeries(u"go_sql_max_open_connections"_s));
    add(QT_TRANSLATE_NOOP("Wording", "open files"), ofSeries(u"open_fds"_s), ofSeries(u"max_fds"_s));
    // Only the server's own memory moves to other nodes.
    const auto memory = [&](const TargetState &node) -> std::optional<double> {
        const std::optional<double> resident = figure(node, u"resident_memory_bytes"_s);
        const std::optional<double> available = host(&HostFacts::availableMemoryMiB)(node);
        return resident && available ? std::optional(*resident / 1048576 + *available) : std::nullopt;
    };
    add(
        QT_TRANSLATE_NOOP("Wording", "memory"),
        [&](const TargetState &node) -> std::optional<double> {
            const std::optional<double> resident = figure(node, u"resident_memory_bytes"_s);
            return resident ? std::optional(*resident / 1048576) : std::nullopt;
        },
        memory);
    return shares;
}

Verdict NodeChecks::capacity(const AuditInput &input)
{
    const std::vector<const TargetState *> live = input.liveNodes();
    std::map<QString, std::vector<const TargetState *>> byRole;
    for (const TargetState *node : live)
        byRole[node->settings.role].push_back(node);
    std::optional<Verdict> worst;
    for (const auto &[role, peers] : byRole) {
        if (peers.size() < 2 || nodeRole(peers.front()->settings).hasOwnData) // see roles()
            continue;
        if (Verdict verdict = capacityOf(input, peers); !worst || verdict.result > worst->result)
            worst = std::move(verdict);
    }
    if (worst)
        return *worst;
    return live.size() == input.nodes().size()
               ? input.say(live.size() < 2 ? Grade::Fail : Grade::Warn,
                           {QT_TR_NOOP("no other node could take over the load")})
               : input.unknown(Needs::Answer,
                               {QT_TR_NOOP("it is unknown whether another node could take over the load")});
}

Verdict NodeChecks::capacityOf(const AuditInput &input, const std::vector<const TargetState *> &live)
{
    constexpr double High = 0.8;
    const Phrases &phrases = input.phrases();
    const std::vector<Share> shares = sharesWithoutOne(input, live);
    QStringList high;
    QJsonObject evidence;
    Grade result = Grade::Pass;
    for (const Share &share : shares) {
        evidence.insert(QString::fromLatin1(share.name), std::round(share.part * 100) / 100);
        if (share.part <= High)
            continue;
        result = std::max(result, share.part > 1 ? Grade::Fail : Grade::Warn);
        high.append(share.isLoadAverage
                        ? phrases.say({QT_TR_NOOP("a load average of {load} per processor")},
                                      {{"load", phrases.figure(share.part, 1)}})
                        : phrases.say({QT_TR_NOOP("{what} at {part}")},
                                      {{"what", phrases.text({share.name})}, {"part", phrases.percent(share.part)}}));
    }
    const QJsonObject all{{u"withoutOne"_s, evidence}};
    if (result != Grade::Pass)
        return input.say(result,
                         {result == Grade::Fail
                              ? QT_TR_NOOP("if one node were down now, the others would be overloaded: {what}")
                              : QT_TR_NOOP("if one node were down now, the others would be close to their limits: "
                                           "{what}")},
                         {{"what", phrases.list(high)}}, all);
    // The other resources alone are not enough to tell.
    const bool hasProcessors = !shares.empty() && qstrcmp(shares.front().name, "processors") == 0;
    if (!hasProcessors) {
        Verdict verdict = input.unknown(
            Needs::Host, {QT_TR_NOOP("it is unknown whether the other nodes can carry the load while one is down")});
        if (!evidence.isEmpty())
            verdict.evidence.insert(u"withoutOne"_s, evidence);
        QJsonArray silent;
        for (const TargetState *node : live) {
            const HostFacts *host = input.host(*node);
            if (!host || !host->load || !host->processors)
                silent.append(Wording::plain(node->settings.name, 64));
        }
        verdict.evidence.insert(u"unknown"_s, silent);
        return verdict;
    }
    return input.say(Grade::Pass, {QT_TR_NOOP("the other nodes can carry the current load while one is down")}, {},
                     all);
}

Verdict NodeChecks::findings(const AuditInput &input)
{
    const ClusterState &state = input.state();
    Grade result = Grade::Pass;
    QStringList codes;
    QStringList clauses;
    bool isAnyTold = false;
    for (const Finding &finding : state.findings) {
        if (finding.isPlanned || finding.severity == Severity::Info || input.isSetAside(finding))
            continue;
        const Grade grade = finding.severity == Severity::Critical  ? Grade::Fail
                            : finding.severity == Severity::Warning ? Grade::Warn
                                                                    : Grade::Unknown;
        if (input.isTold(finding, grade)) {
            isAnyTold = true;
            continue;
        }
        result = std::max(result, grade);
        if (codes.contains(codeName(finding.code)))
            continue;
        codes.append(codeName(finding.code));
        clauses.append(clausesWithCause(FindingText(input.phrases(), finding, finding.targets)).value(0));
    }
    if (result == Grade::Pass && (state.isFirstSweep || state.isOffline || state.targets.empty()))
        return input.unknown(Needs::Answer, {QT_TR_NOOP("not every target has been checked yet")});
    const QJsonObject evidence{{u"codes"_s, QJsonArray::fromStringList(codes)}};
    if (result == Grade::Pass && isAnyTold)
        return input.say(result, {QT_TR_NOOP("there are no open problems beyond those that other checks report")}, {},
                         evidence);
    if (result == Grade::Pass && !input.setAside().empty())
        return input.say(result, {QT_TR_NOOP("not counting {nodes}, the cluster has no open problems")},
                         {{"nodes", input.phrases().names(input.setAside())}}, evidence);
    if (result == Grade::Pass)
        return input.say(result, {QT_TR_NOOP("the cluster has no open problems")}, {}, evidence);
    return input.say(result, {QT_TR_NOOP("there are open problems: {codes}")},
                     {{"codes", input.phrases().joined(clauses.mid(0, 8))}}, evidence);
}

} // namespace

std::span<const AuditRow> nodeChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "nodes.count",
         .source = {docs::Availability, "Infrastructure"},
         .judge = NodeChecks::count,
         .matters = OneAway,
         .blocks = Upgrade | RemoveNode,
         .isOfMattermost = false},
        {.id = "nodes.roles",
         .source = {docs::Availability, "Infrastructure"},
         .judge = NodeChecks::roles,
         .isOfMattermost = false},
        {.id = "nodes.answer",
         .source = {docs::Availability, "Review cluster status"},
         .judge = NodeChecks::answer,
         .matters = AnyProcedure,
         .blocks = Upgrade | ConfigChange,
         .isOfMattermost = false},
        {.id = "nodes.healthy",
         .source = {docs::Availability, "Review cluster status"},
         .judge = NodeChecks::healthy,
         .matters = AnyProcedure,
         .blocks = Upgrade,
         .isOfMattermost = false},
        {.id = "nodes.database",
         .source = {docs::Availability, "Database configuration"},
         .judge = NodeChecks::database,
         .matters = AnyProcedure,
         .blocks = Upgrade | UpgradeWithDowntime | AddNode},
        {.id = "nodes.filestore",
         .source = {docs::Availability, "File storage"},
         .judge = NodeChecks::filestore,
         .matters = Upgrade | UpgradeWithDowntime | AddNode,
         .blocks = Upgrade},
        {.id = "nodes.machines",
         .source = {docs::Availability, "Infrastructure"},
         .judge = NodeChecks::machines,
         .isOfMattermost = false,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Move the nodes to different machines.")}},
        {.id = "nodes.goroutines",
         .source = {docs::Alerting, "Number of Goroutines"},
         .judge = NodeChecks::goroutines,
         .matters = OneAway},
        {.id = "nodes.speed",
         .source = {docs::Alerting, "Mean API request time"},
         .judge = NodeChecks::speed,
         .matters = OneAway,
         .isOfMattermost = false},
        {.id = "nodes.capacity",
         .source = {docs::Availability, "Continuous operation"},
         .judge = NodeChecks::capacity,
         .matters = OneAway,
         .isOfMattermost = false},
        {.id = "nodes.findings",
         .source = {docs::Availability, "Review cluster status"},
         .judge = NodeChecks::findings,
         .matters = AnyProcedure,
         .isOfMattermost = false},
    };
    return rows;
}

} // namespace rollcall
