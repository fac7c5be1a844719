// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/catalogue/Entry.h"
#include "health/catalogue/Reasons.h"
#include "health/catalogue/Wso2Steps.h"
#include "health/tracking/ApiTraffic.h"

#include <QCoreApplication>

// Findings about the parts that a node needs, and about probes defined in the cluster file.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ComponentFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// Components with a common name; all others are shown under their own names.
    struct Part
    {
        QLatin1StringView component;
        const char *fails;
        const char *instanceFails;
        const char *brief;
    };
    static constexpr Part parts[] = {
        {"database"_L1, QT_TR_NOOP("the database fails on {nodes}"),
         QT_TR_NOOP("the database {instance} fails on {nodes}"), QT_TR_NOOP("database failed")},
        {"filestore"_L1, QT_TR_NOOP("the file store fails on {nodes}"),
         QT_TR_NOOP("the file store {instance} fails on {nodes}"), QT_TR_NOOP("file store failed")},
        {"redis"_L1, QT_TR_NOOP("Redis fails on {nodes}"), QT_TR_NOOP("Redis {instance} fails on {nodes}"),
         QT_TR_NOOP("Redis failed")},
        {"gitaly"_L1, QT_TR_NOOP("Gitaly fails on {nodes}"), QT_TR_NOOP("Gitaly {instance} fails on {nodes}"),
         QT_TR_NOOP("Gitaly failed")},
        {"registry"_L1, QT_TR_NOOP("the registry fails on {nodes}"),
         QT_TR_NOOP("the registry {instance} fails on {nodes}"), QT_TR_NOOP("registry failed")},
        {"clair"_L1, QT_TR_NOOP("Clair fails on {nodes}"), QT_TR_NOOP("Clair {instance} fails on {nodes}"),
         QT_TR_NOOP("Clair failed")},
        {"ldap"_L1, QT_TR_NOOP("the LDAP server fails on {nodes}"),
         QT_TR_NOOP("the LDAP server {instance} fails on {nodes}"), QT_TR_NOOP("LDAP server failed")},
    };
    static const Part *partOf(const QString &component)
    {
        for (const Part &part : parts) {
            if (part.component == component)
                return &part;
        }
        return nullptr;
    }

    /// Why a gateway's traffic port fails; empty for any other component.
    static QString trafficReason(const QJsonObject &evidence)
    {
        const QString message = evidence.value("message"_L1).toString();
        const bool isTraffic =
            evidence.value("component"_L1).toString().startsWith("port "_L1) && message.endsWith(apiTraffic::Suffix);
        return isTraffic ? message.chopped(apiTraffic::Suffix.size()) : QString();
    }

    static constexpr auto Either = "database or filestore"_L1;

    static QString failed(const FindingText &s)
    {
        const QString name = s.word(u"component", 64);
        if (name == Either)
            return s.say({QT_TR_N_NOOP("the database or the file store does not answer; {nodes} waits for it"),
                          "the database or the file store does not answer; {nodes} wait for it"});
        if (trafficReason(s.evidence()) == apiTraffic::Hangs)
            return s.say({QT_TR_N_NOOP("{nodes} serves no API traffic: port {port} accepts connections but does not "
                                       "answer"),
                          "{nodes} serve no API traffic: port {port} accepts connections but does not answer"},
                         {{"port", name.section(u' ', 1)}});
        if (s.word(u"kind") == "timeout"_L1)
            return name == "database"_L1 ? s.say({QT_TR_N_NOOP("the database does not answer; {nodes} waits for it"),
                                                  "the database does not answer; {nodes} wait for it"})
                                         : s.say({QT_TR_N_NOOP("the file store does not answer; {nodes} waits for it"),
                                                  "the file store does not answer; {nodes} wait for it"});
        const bool hasInstance = s.has(u"instance");
        const char *clause = nullptr;
        if (const Part *part = partOf(name))
            clause = hasInstance ? part->instanceFails : part->fails;
        else if (name.endsWith(".car"_L1))
            clause = QT_TR_NOOP("CApp {component} fails on {nodes}");
        else if (name.startsWith("port "_L1))
            clause = QT_TR_NOOP("{component} fails on {nodes}");
        else if (hasInstance)
            clause = QT_TR_NOOP("component {component} {instance} fails on {nodes}");
        else
            clause = QT_TR_NOOP("component {component} fails on {nodes}");
        return withWords(s, s.say({clause}, {{"component", name}, {"instance", s.word(u"instance", 64)}}),
                         s.word(u"message"));
    }

    static QString failedBrief(const FindingText &s)
    {
        if (trafficReason(s.evidence()) == apiTraffic::Hangs)
            return s.say({QT_TR_NOOP("serves no API traffic")});
        const QString name = s.word(u"component", 40);
        if (name == Either)
            return s.say({QT_TR_NOOP("database or file store hangs")});
        const Part *part = partOf(name);
        return s.say({part ? part->brief : QT_TR_NOOP("{component} failed")}, {{"component", name}});
    }

    static QString probe(const FindingText &s)
    {
        const Argument name{"probe", s.word(u"probe", 64)};
        if (s.count() > 0 && s.has(u"expected"))
            return s.say({QT_TR_NOOP("probe {probe} fails on {nodes} ({got}; expected: {expected})")}, {name});
        if (s.has(u"expected"))
            return s.say({QT_TR_NOOP("probe {probe} fails ({got}; expected: {expected})")}, {name});
        const QString clause = s.count() > 0 ? s.say({QT_TR_NOOP("probe {probe} fails on {nodes}")}, {name})
                                             : s.say({QT_TR_NOOP("probe {probe} fails")}, {name});
        return withWords(s, clause, s.word(u"got"));
    }

    static QString probeBrief(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("probe {probe} failed")}, {{"probe", s.word(u"probe", 30)}});
    }

    static constexpr StepText databaseOfOne[] = {
        {QT_TR_NOOP("The other nodes reach the database, so check this node's connections to it.\nSYN-SENT: a firewall "
                    "or the network blocks them; no output: the database refuses them or uses another port; many "
                    "ESTAB: the network works, but the node's connections may all be busy."),
         "ss -Htan 'dport = :{dbPort}'", Where::Node},
        {QT_TR_NOOP("Its log says why the database turned it away."),
         serviceCommand::Log,
         Where::Node,
         {docs::Environment, "Maximum open connections"}},
    };
    static constexpr StepText databaseOfAll[] = {
        {QT_TR_NOOP("No node reaches the database. See whether it accepts connections.\nno response: its service is "
                    "down, or a disk is full; rejecting: it is recovering, so wait; accepting: go to the next step."),
         "pg_isready; df -P",
         Where::Database,
         {docs::Availability, "Database failover and disaster recovery"}},
        {QT_TR_NOOP(
             "See whether it can be written to.\nt or on: the nodes talk to a standby, so point them to the primary."),
         {"{asAdmin}psql{at} -c \"SELECT pg_is_in_recovery(), current_setting('default_transaction_read_only')\"",
          Does::Query},
         Where::Database},
        SharedSteps::Connections,
    };
    static constexpr StepText filesOfOne[] = {
        SharedSteps::RepairFiles,
        {QT_TR_NOOP("See where the files are stored, here and on {peer}.\nA local disk here and nfs there: the mount "
                    "is missing, so take the node out of the proxy at once, because uploads go astray; ro: the storage "
                    "is read-only."),
         {"timeout 5 findmnt -no SOURCE,FSTYPE,OPTIONS -T {installPath}/data", Does::Other, Look::Mount},
         Where::Node,
         {docs::Availability, "Configure NFS shared storage"}},
        {QT_TR_NOOP("See whether it is full.\nNo answer within five seconds: the NFS server hangs."),
         {"timeout 5 df -P {installPath}/data", Does::Other, Look::Disk},
         Where::Node},
    };
    static constexpr StepText filesOfAll[] = {SharedSteps::Storage};
    static constexpr StepText databaseOrFiles[] = {
        {QT_TR_NOOP("See whether the database answers. With a token, Rollcall tells the two apart by itself.\n124 or "
                    "an error: the database is at fault; 0: go to the next step."),
         {"{asAdmin}{briefly}psql{at} -c 'SELECT 1' >/dev/null; echo $?", Does::Query},
         Where::Database,
         {docs::Availability, "Database failover and disaster recovery"}},
        {QT_TR_NOOP("See whether the file store answers.\n124: the NFS server hangs; 0: check for a lock in the "
                    "database, then the network to it, and S3."),
         "timeout 5 ls {installPath}/data >/dev/null; echo $?",
         Where::Node,
         {docs::Environment, "File storage system"}},
    };
    static constexpr StepText gitlabDatabase[] = {
        {QT_TR_NOOP("Check the state of its database cluster.\nNo Leader: it has no quorum, so check Consul; one "
                    "Leader: check PgBouncer."),
         "sudo gitlab-ctl patroni members", Where::Database},
        {QT_TR_NOOP("See whether PgBouncer runs."), "sudo gitlab-ctl status pgbouncer", Where::Node},
    };
    static constexpr StepText gitlabRedis[] = {
        {QT_TR_NOOP("Ask Redis on its own machine.\nPONG: the network or Sentinel is at fault; NOAUTH: Redis is "
                    "running; refused: Redis is down."),
         "sudo gitlab-redis-cli ping",
         Where::Node,
         {docs::GitLabRedis, "Basic Redis activity check"}},
        {QT_TR_NOOP("If it is down, see why: a full disk stops its writes."),
         "sudo gitlab-ctl status redis; df -P /var/opt/gitlab", Where::Node},
    };
    static constexpr StepText gitlabGitaly[] = {
        {QT_TR_NOOP("Let GitLab check each Gitaly.\nrefused or unavailable: start it on its machine; permission "
                    "denied: compare the clocks first, then the tokens."),
         "sudo gitlab-rake gitlab:gitaly:check",
         Where::Node,
         {docs::GitLabGitaly, "Troubleshooting"}},
    };
    static constexpr StepText portusDatabase[] = {
        {QT_TR_NOOP("See whether migrations are pending.\nLines with down: back the database up, then run db:migrate "
                    "the same way, which changes the schema; a connection error: check the database's container."),
         "docker exec {service} portusctl exec rake db:migrate:status", Where::Node},
        SharedSteps::Container,
    };
    static constexpr StepText portusRegistry[] = {
        {QT_TR_NOOP("Ask the registry from inside the container, because Portus needs a name that is valid there.\n200 "
                    "or 401: Portus does not trust its certificate; not resolved or refused: use the name of its "
                    "service, such as registry:5000."),
         "docker exec {service} curl -skI http://registry:5000/v2/",
         Where::Node,
         {docs::PortusRegistry, "Hostname"}},
    };
    static constexpr StepText portusSide[] = {
        {QT_TR_NOOP("Portus itself works without it. Its log names the address that it tried, and the answer."),
         "docker logs --tail 200 {service} | grep -iE 'clair|ldap'",
         Where::Node,
         {docs::PortusHealth, "Health"}},
    };
    static constexpr StepText wso2Store[] = {
        {QT_TR_NOOP("Its log names the data source or the user store, and why it was refused: the network, a password, "
                    "or used up connections."),
         {"sudo grep -iE 'ERROR.*(HC_0000|datasource|userstore|LDAP)' {log} | tail -n 5", Does::Other, Look::Log},
         Where::Node,
         {docs::ApimHealth, "API-M runtime health checks"}},
    };
    static constexpr StepText wso2Port[] = {
        {QT_TR_NOOP("See whether the server listens there.\nA listening socket: a firewall blocks the port; no output: "
                    "that part did not start, and the log says why."),
         "sudo ss -Hltnp | grep java",
         Where::Node,
         {docs::ApimHealth, "API-M runtime health checks"}},
    };
    static constexpr StepText capp[] = {
        {QT_TR_NOOP("The log says why it was not deployed.\nDuplicate: two versions lie in carbonapps; a missing "
                    "connector, class or data source: deploy that first."),
         {"sudo grep -F {component} {log} | grep ERROR", Does::Other, Look::Log},
         Where::Node,
         {docs::MiHealth, "Health Check API"}},
        {QT_TR_NOOP("Compare the archives with those on {peer}.\nOther sizes: the copy failed."),
         "ls -l {installPath}/repository/deployment/server/carbonapps", Where::Node},
    };
    static constexpr StepText otherPart[] = {
        {QT_TR_NOOP("The node's log says what it tried and how that failed."), serviceCommand::Log, Where::Node},
    };
    static Steps mattermostAdvice(const AdviceContext &s, const QString &part)
    {
        if (part == "database"_L1)
            return s.isEveryone() ? Steps(databaseOfAll) : databaseOfOne;
        if (part == Either)
            return databaseOrFiles;
        if (part == "filestore"_L1)
            return s.isEveryone() ? Steps(filesOfAll) : filesOfOne;
        return otherPart;
    }
    static Steps failedAdvice(const AdviceContext &s)
    {
        const QString part = s.word(u"component");
        const Steps gitlab = part == "database"_L1 ? Steps(gitlabDatabase)
                             : part == "gitaly"_L1 ? Steps(gitlabGitaly)
                                                   : gitlabRedis;
        const Steps portus = part == "database"_L1   ? Steps(portusDatabase)
                             : part == "registry"_L1 ? Steps(portusRegistry)
                                                     : portusSide;
        const QString reason = trafficReason(s.evidence());
        const bool isSilent = reason == apiTraffic::Hangs || reason == "no answer in time"_L1;
        const Steps wso2 = part.endsWith(".car"_L1)      ? Steps(capp)
                           : isSilent                    ? Steps(Wso2Steps::silentTraffic)
                           : part.startsWith("port "_L1) ? Steps(wso2Port)
                                                         : wso2Store;
        return s.byProduct(
            {{"mattermost", mattermostAdvice(s, part)}, {"gitlab", gitlab}, {"portus", portus}, {"wso2", wso2}},
            isSilent ? Steps(Wso2Steps::silentTraffic) : otherPart);
    }

    static constexpr StepText askedProbe[] = {
        {QT_TR_NOOP("See what it answers now.\nThe right answer: correct the expectation in the cluster file; a value "
                    "over its limit: the problem is real; no output: the value was renamed, or the address is wrong."),
         "curl -ski -m 10 {probeUrl} | head -c 600"},
    };
    static constexpr StepText closedProbe[] = {
        {QT_TR_NOOP("See whether something listens there.\nNo output: start the service; a listening socket: a "
                    "firewall blocks the port."),
         "sudo ss -Hltnp 'sport = :{probePort}'", Where::Node},
    };
    static Steps probeAdvice(const AdviceContext &s)
    {
        return s.probe() && s.probe()->kind == GenericProbe::Kind::Tcp ? Steps(closedProbe) : askedProbe;
    }

    static constexpr Entry entries[] = {
        {.code = Code::ComponentFailed,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Component,
         .hold = Hold::Retry,
         .breaks = Need::Parts,
         .charts = Shown::Requests,
         .sentence = failed,
         .brief = failedBrief,
         .advice = failedAdvice},
        {.code = Code::ProbeFailed,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .charts = Shown::Requests,
         .sentence = probe,
         .brief = probeBrief,
         .advice = probeAdvice},
    };
    static_assert(isComplete(entries, Family::Components));
};

} // namespace

std::span<const Entry> componentEntries()
{
    return ComponentFindings::entries;
}

} // namespace rollcall
