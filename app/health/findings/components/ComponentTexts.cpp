// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "health/model/ApiTraffic.h"
#include "health/model/Entry.h"
#include "health/wording/PartWording.h"
#include "health/wording/Reasons.h"
#include "health/wording/Wso2Steps.h"

#include <QCoreApplication>

// Findings about the parts that a node needs, and about probes defined in the cluster file.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ComponentFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// Why a gateway's traffic port fails; empty for any other component.
    static QString trafficReason(const QJsonObject &evidence)
    {
        const QString message = evidence.value("message"_L1).toString();
        const bool isTraffic =
            evidence.value("component"_L1).toString().startsWith("port "_L1) && message.endsWith(apiTraffic::Suffix);
        return isTraffic ? message.chopped(apiTraffic::Suffix.size()) : QString();
    }

    static constexpr auto Either = "database or filestore"_L1;

    static bool isMigration(const QJsonObject &evidence)
    {
        return evidence[u"component"] == "migrations"_L1 && !evidence.contains(u"message");
    }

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
        if (const QString ofPart = partFails(s); !ofPart.isEmpty() && !name.startsWith("port "_L1))
            return withWords(s, ofPart, s.word(u"message"));
        if (s.has(u"symptom"))
            clause = QT_TR_NOOP("test files fail on {nodes}");
        else if (isMigration(s.evidence()))
            clause = QT_TR_NOOP("a database migration is pending for {nodes}");
        else if (name == u"repositories" && hasInstance)
            clause = QT_TR_NOOP("{nodes} cannot serve some repositories of {instance}");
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
        if (s.has(u"symptom"))
            return s.say({QT_TR_NOOP("test files fail")});
        if (isMigration(s.evidence()))
            return s.say({QT_TR_NOOP("migration pending")});
        const QString brief = name.startsWith("port "_L1) ? QString() : partBrief(s);
        return brief.isEmpty() ? s.say({QT_TR_NOOP("{component} failed")}, {{"component", name}}) : brief;
    }

    static QString attempts(const FindingText &s)
    {
        if (s.number(u"failed") < 2)
            return {};
        return s.say({s.has(u"message") ? QT_TR_NOOP("logins fail, and so does the server's own test")
                                        : QT_TR_NOOP("the last {failed} attempts to use it failed")});
    }

    /// What the test user tried, in the words of a user. Null for the probes of the cluster file.
    static const char *triedByCanary(const FindingText &s)
    {
        static constexpr std::pair<const char *, const char *> Tries[] = {
            {"login", QT_TR_NOOP("a test user cannot log in")},
            {"logout", QT_TR_NOOP("a test user cannot log out")},
            {"account", QT_TR_NOOP("a test user's profile does not load")},
            {"channel", QT_TR_NOOP("a test user cannot open their channel")},
            {"channel join", QT_TR_NOOP("a test user cannot join a channel")},
            {"post", QT_TR_NOOP("a test user's posts fail")}};
        const auto *found = std::ranges::find_if(
            Tries, [&s](const auto &each) { return s.evidence()[u"probe"] == QLatin1StringView(each.first); });
        return s.has(u"canary") && found != std::end(Tries) ? found->second : nullptr;
    }

    static QString probe(const FindingText &s)
    {
        if (const char *tried = triedByCanary(s)) {
            const QString clause =
                s.count() > 0 ? s.say({QT_TR_NOOP("{loss} on {nodes}")}, {{"loss", s.say({tried})}}) : s.say({tried});
            return s.has(u"expected")
                       ? s.say({QT_TR_NOOP("{clause} ({got}; expected: {expected})")}, {{"clause", clause}})
                       : withWords(s, clause, s.word(u"got"));
        }
        if (s.has(u"activity"))
            return s.say({QT_TR_NOOP("the login page gives {got} on {nodes}")});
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
        if (s.has(u"activity"))
            return s.say({QT_TR_NOOP("the web app does not load")});
        if (const char *tried = triedByCanary(s))
            return s.say({tried});
        return s.say({QT_TR_NOOP("probe {probe} failed")}, {{"probe", s.word(u"probe", 30)}});
    }

    static constexpr StepText databaseOrFiles[] = {
        {QT_TR_NOOP("See whether the database answers. With a token, Rollcall tells the two apart by itself.\n124 or "
                    "an error: the database is at fault; 0: go to the next step."),
         {"{asAdmin}{briefly}psql{at} -c 'SELECT 1' >/dev/null; echo $?", Does::Query},
         Where::Database,
         {docs::Availability, "Database failover and disaster recovery"}},
        {QT_TR_NOOP("See whether the file store answers.\n124: the storage hangs; 0: check for a lock in the "
                    "database, then the network to it, and S3."),
         "timeout 5 ls {installPath}/data >/dev/null; echo $?",
         Where::Node,
         {docs::Environment, "File storage system"}},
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
    static constexpr StepText migration[] = {
        {QT_TR_NOOP("List the migrations that have not run."),
         "sudo gitlab-rake db:migrate:status | grep -w down",
         Where::Node,
         {docs::GitLabMaintenance, "Run incomplete database migrations"}},
        {QT_TR_NOOP("If an upgrade is under way, finish it. Otherwise back up the database, run them on one node, and "
                    "restart Puma and Sidekiq on all."),
         "sudo gitlab-rake db:migrate", Where::Node},
    };
    static constexpr StepText repositories[] = {
        {QT_TR_NOOP("See which Gitaly nodes hold the newest copies, and bring those back."),
         "sudo -u git /opt/gitlab/embedded/bin/praefect -config /var/opt/gitlab/praefect/config.toml dataloss",
         Where::Node},
    };
    static constexpr StepText registryStorage[] = {
        {QT_TR_NOOP("The registry answers, but with an error, as it does when it cannot read its storage. Check that "
                    "folder or bucket. The registry's log and /debug/health on its debug port name the reason.")},
    };

    static Steps failedAdvice(const AdviceContext &s)
    {
        const QString part = s.word(u"component");
        if (part == Either && s.profile().hasEnhancedPing)
            return databaseOrFiles;
        if (isMigration(s.evidence()) || part == u"repositories")
            return s.byProduct({{"gitlab", part == u"repositories" ? Steps(repositories) : migration}}, otherPart);
        if (s.word(u"message") == u"registry is not reachable") // Portus has other words for no answer
            return registryStorage;
        const QString reason = trafficReason(s.evidence());
        const bool isSilent = reason == apiTraffic::Hangs || reason == "no answer in time"_L1;
        const Steps wso2 = part.endsWith(".car"_L1)      ? Steps(capp)
                           : isSilent                    ? Steps(Wso2Steps::silentTraffic)
                           : part.startsWith("port "_L1) ? Steps(wso2Port)
                                                         : wso2Store;
        return stepsForPart(s, s.byProduct({{"wso2", wso2}}, isSilent ? Steps(Wso2Steps::silentTraffic) : otherPart));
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
        static constexpr StepText page[] = {
            {QT_TR_NOOP("See whether the web app's files are there, and readable for the server.\nMissing: copy the "
                        "folder client again from the release that runs."),
             "ls -l {installPath}/client/root.html", Where::Node}};
        static constexpr StepText pageAtProxy[] = {
            {QT_TR_NOOP("The API passes the proxy, but the page does not. Check where the proxy sends the path /.")}};
        if (s.has(u"activity"))
            return s.node().isProxy ? pageAtProxy : page;
        if (!s.probe() && s.has(u"symptom")) // the canary's
            return otherPart;
        return s.probe() && s.probe()->kind == GenericProbe::Kind::Tcp ? Steps(closedProbe) : askedProbe;
    }

    static constexpr Entry entries[] = {
        {.code = Code::ComponentFailed,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Component,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Components,
         .breaks = Need::Parts,
         .charts = Shown::Requests,
         .traits = Trait::Uncounted,
         .wait = Wait::Peers,
         .sentence = failed,
         .brief = failedBrief,
         .advice = failedAdvice,
         .more = attempts,
         .past = {QT_TR_NOOP("a component failed on {nodes} ({component})")}},
        {.code = Code::ProbeFailed,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Expectation,
         .needs = Need::Requests,
         .charts = Shown::Requests,
         .sentence = probe,
         .brief = probeBrief,
         .advice = probeAdvice,
         .past = {QT_TR_NOOP("a failed health check on {nodes}")}},
    };
    static_assert(isComplete(entries, Family::Components));
};

} // namespace

std::span<const Entry> componentEntries()
{
    return ComponentFindings::entries;
}

} // namespace rollcall
