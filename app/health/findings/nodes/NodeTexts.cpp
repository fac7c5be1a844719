// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/model/Entry.h"
#include "health/model/HostRows.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"
#include "health/wording/Wso2Steps.h"

#include <QCoreApplication>

// Findings about whether a node responds, and what it reports about itself.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class NodeFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString whyDown(const FindingText &s)
    {
        const QByteArray meaning = s.has(u"hostCause") ? serviceStateMeaning(s.word(u"hostCause")) : QByteArray();
        return meaning.isEmpty() ? failureReason(s) : s.phrases().text({meaning.constData()});
    }

    static QString unreachable(const FindingText &s)
    {
        if (s.has(u"listensOn"))
            return s.say({QT_TR_NOOP("{nodes} listens on port {listensOn} instead of {usualPort}")});
        const QString clause =
            withAttempts(s,
                         s.say(isSeenDown(*s.finding().evidence)
                                   ? Text{QT_TR_N_NOOP("{nodes} is down"), "{nodes} are down"}
                                   : Text{QT_TR_N_NOOP("{nodes} cannot be reached"), "{nodes} cannot be reached"}),
                         whyDown(s));
        if (!s.has(u"answersOn"))
            return clause;
        return s.phrases().joined({clause, s.say({QT_TR_N_NOOP("it still answers other checks ({answersOn})"),
                                                  "they still answer other checks ({answersOn})"})});
    }

    static QString starting(const FindingText &s)
    {
        return withWords(s, s.say({QT_TR_N_NOOP("{nodes} is starting"), "{nodes} are starting"}), s.word(u"message"));
    }

    static QString maintenance(const FindingText &s)
    {
        return withWords(s, s.say({QT_TR_N_NOOP("{nodes} is in maintenance"), "{nodes} are in maintenance"}),
                         s.word(u"message"));
    }

    static QString unhealthy(const FindingText &s)
    {
        if (!s.has(u"status"))
            return withWords(
                s, s.say({QT_TR_N_NOOP("{nodes} reports itself unhealthy"), "{nodes} report themselves unhealthy"}),
                s.word(u"message"));
        if (s.has(u"message"))
            return s.say({QT_TR_N_NOOP("{nodes} answers with an error ({message})"),
                          "{nodes} answer with an error ({message})"});
        return s.say({QT_TR_N_NOOP("{nodes} answers with an error (HTTP {status})"),
                      "{nodes} answer with an error (HTTP {status})"});
    }

    static QString unhealthyBrief(const FindingText &s)
    {
        return s.has(u"status") ? s.say({QT_TR_NOOP("HTTP {status}")})
                                : s.say({QT_TR_NOOP("reports itself unhealthy")});
    }

    static constexpr StepText refused[] = {
        {QT_TR_NOOP("The machine is up, but nothing listens on port {port}. See how the service ended.\ninactive: "
                    "somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting."),
         SharedSteps::Unit.command,
         Where::Node,
         {docs::Availability, "Red server status"}},
        SharedSteps::Journal,
        {SharedSteps::Start.text, {serviceCommand::Start.text, Does::Start, Look::Service}, Where::Node},
    };
    static constexpr StepText refusedAtFront[] = {
        {QT_TR_NOOP("See what listens on its machine.\nMattermost, but nothing on port {port}: the web server in front "
                    "of it has stopped; no Mattermost: go to the next step."),
         "sudo ss -Hltnp", Where::Node},
        refused[0],
        refused[1],
        refused[2],
    };
    static constexpr StepText refusedByContainer[] = {SharedSteps::Container, SharedSteps::Log};
    static constexpr StepText refusedByGitLab[] = {
        {QT_TR_NOOP("See which services run.\nOnly nginx down: read its log, below; all down: GitLab was stopped, or "
                    "did not start after a reboot."),
         "sudo gitlab-ctl status",
         Where::Node,
         {docs::GitLabHealth, "Readiness"}},
        {QT_TR_NOOP("Read the last errors of GitLab's web server."), "sudo tail -n 20 /var/log/gitlab/nginx/error.log",
         Where::Node},
    };
    static constexpr StepText ofGitLabService[] = {
        {QT_TR_NOOP("See whether the service runs.\ndown, or only seconds of uptime: read its log; run: in gitlab.rb, "
                    "let port {port} listen on an address that this computer can reach."),
         "sudo gitlab-ctl status {roleService}", Where::Node},
        {SharedSteps::Log.text, "sudo tail -n 20 /var/log/gitlab/{roleService}/current", Where::Node},
    };
    static constexpr StepText refusedByWso2[] = {
        {QT_TR_NOOP("See on which ports the server listens.\nAll shifted by the same number: set portOffset in the "
                    "cluster file; no ports: it is still starting, or has stopped."),
         "sudo ss -Hltnp | grep java",
         Where::Node,
         {docs::ApimHealth, "API-M runtime health checks"}},
        {QT_TR_NOOP(
             "Read how its last start went.\n\"started in\" comes last: it runs; ERROR or FATAL: read that line."),
         {"sudo grep -E 'started in|ERROR|FATAL' {log} | tail -n 5", Does::Other, Look::Log},
         Where::Node},
    };
    static constexpr StepText unpublished[] = {
        {QT_TR_NOOP(
             "Its other port answers, so it runs. See whether the container publishes the port of the health checks, "
             "9201.\nNo port 9201: publish it; port 9201: start the server with -DenableReadinessProbe=true."),
         "docker port {service}",
         Where::Node,
         {docs::MiHealth, "Health Check API"}},
    };
    static constexpr StepText elsewhere[] = {
        {QT_TR_NOOP("Its other ports answer, so it runs. See where it listens.\nAnother port or address: correct "
                    "ServiceSettings.ListenAddress, or the node's url; port {port}: a firewall rejects the connection; "
                    "neither: it is still starting."),
         "sudo ss -Hltnp | grep mattermost", Where::Node},
    };
    static constexpr StepText silent[] = {
        SharedSteps::Stages,
        {QT_TR_NOOP("If packets are lost, ask the machine from {peer}.\n0: a firewall blocks port {port}; 124: the "
                    "machine is off or cut off, so use its hypervisor or console."),
         {"{trySshPort}", Does::AskNode, Look::Machine},
         Where::Peer,
         {docs::Availability, "Red server status"}},
        {QT_TR_NOOP("If the process hangs, take the node out of the proxy, which goes on sending to it, and restart "
                    "it. This cuts its users off."),
         serviceCommand::Restart, Where::Node},
    };
    static constexpr StepText silentMattermost[] = {silent[0], silent[1], SharedSteps::Goroutines};
    static constexpr StepText silentOrBusy[] = {SharedSteps::Blocked, silent[2]};
    static constexpr StepText silentWso2[] = {silent[0], silent[1], Wso2Steps::ThreadDump};
    static constexpr StepText allSilent[] = {
        {QT_TR_NOOP("No node answers, so check the network first.\n0: the public address answers, and only the nodes' "
                    "network is cut off; anything else: this computer's network or VPN is down."),
         "{tryPublicPort}"},
        SharedSteps::Local,
    };
    static constexpr StepText noRoute[] = {
        {QT_TR_NOOP("Check the route to the node.\nAn unusual interface, or unreachable: reconnect the VPN; the usual "
                    "route: a router has failed, or the machine is off."),
         {"ip route get {host}", Does::AskNode}},
    };
    static constexpr StepText unresolved[] = {
        {QT_TR_NOOP("Look the name up here, then on {peer}.\nUnknown only here: check the VPN's name service and the "
                    "search domain; unknown on both: the DNS record is gone."),
         {"getent ahosts {host}", Does::AskNode}},
        {QT_TR_NOOP(
            "Until that is mended, give the node its address in the cluster file: \"connectTo\": \"ADDRESS:{port}\".")},
    };
    static constexpr StepText cutOff[] = {
        {QT_TR_NOOP("See which scheme the port speaks.\nA status for only one: use that scheme in the node's url; 000 "
                    "for both: something cuts the connection."),
         {"for s in http https; do curl -sko /dev/null -m 5 -w \"$s %{http_code}\\n\" $s://{address}:{port}/; done",
          Does::AskNode},
         Where::Here,
         {docs::Environment, "Web server connection security"}},
        SharedSteps::Local,
    };
    static Steps unreachableAdvice(const AdviceContext &s)
    {
        const QString kind = s.word(u"kind");
        if (s.word(u"detail") == "no route to host"_L1)
            return noRoute;
        if (kind == "dns"_L1)
            return unresolved;
        if (kind == "reset"_L1 || kind == "closed"_L1)
            return cutOff;
        if (s.evidence()[u"seemsBusy"].toBool())
            return silentOrBusy;
        if (kind == "timeout"_L1)
            return s.isEveryone() ? Steps(allSilent)
                                  : s.byProduct({{"mattermost", silentMattermost}, {"wso2", silentWso2}}, silent);
        const bool mayBeFront = s.isLoneAddress() && !s.has(u"hostCause");
        const Steps closed =
            s.isContainer() ? Steps(refusedByContainer)
                            : s.byProduct({{"gitlab", servesUsers(s.node()) ? Steps(refusedByGitLab) : ofGitLabService},
                                           {"wso2", refusedByWso2},
                                           {"mattermost", mayBeFront ? Steps(refusedAtFront) : refused}},
                                          refused);
        return s.has(u"answersOn") ? s.byProduct({{"wso2-mi", unpublished}, {"mattermost", elsewhere}}, closed)
                                   : closed;
    }

    static constexpr StepText migrating[] = {
        {QT_TR_NOOP("See whether it is still starting.\nactivating: it migrates the database before it opens its port, "
                    "so wait, because a restart would begin the migration again."),
         SharedSteps::Unit.command,
         Where::Node,
         {docs::Upgrading, "Before you begin"}},
        SharedSteps::Blocked,
    };
    static constexpr StepText deploying[] = {
        {QT_TR_NOOP("Its APIs are still being deployed, which may take ten minutes.\nSee which control plane it reads "
                    "them from, and whether it reaches it. Without it, no API is loaded."),
         "sudo grep -E '^(service_url|event_listening_endpoints)' {installPath}/repository/conf/deployment.toml",
         Where::Node,
         {docs::ApimHealth, "API-M runtime health checks"}},
        {QT_TR_NOOP("Count the errors twice, a minute apart.\nIf the number rises, read the errors."),
         {"sudo grep -c ERROR {log}", Does::Other, Look::Log},
         Where::Node},
    };
    static constexpr StepText booting[] = {
        {QT_TR_NOOP(
             "See for how long the machine's processes have run.\nUnder five minutes: wait; longer: read the journal."),
         "ps -eo etime,comm --sort=etime | head -n 15", Where::Node},
        SharedSteps::Journal,
    };
    static Steps startingAdvice(const AdviceContext &s)
    {
        return s.byProduct({{"mattermost", migrating}, {"wso2-apim", deploying}}, booting);
    }

    static constexpr StepText draining[] = {
        {QT_TR_NOOP("Wait a minute: it tells its proxy to send nothing, because it is being stopped or restarted.")},
        {QT_TR_NOOP("If it stays so, look for workers whose parent is 1: they are left over from an earlier run. "
                    "Restarting Puma ends them, and interrupts requests."),
         "ps -eo pid,ppid,etime,args | grep '[p]uma'",
         Where::Node,
         {docs::GitLabHealth, "Readiness"}},
    };

    static constexpr StepText maintained[] = {
        {QT_TR_NOOP("See whether the deploy page is up.\ndown: maintenance mode is on in the admin area."),
         "sudo gitlab-ctl deploy-page status", Where::Node},
        {QT_TR_NOOP("Once the work is over, take the page away: this opens GitLab to its users."),
         "sudo gitlab-ctl deploy-page down", Where::Node},
    };

    static constexpr StepText unhealthyMattermost[] = {
        {QT_TR_NOOP("Read the last errors in its log."),
         serviceCommand::Log,
         Where::Node,
         {docs::HealthProbes, "Ping the APIv4 endpoint"}},
    };
    static constexpr StepText unhealthyGitLab[] = {
        {QT_TR_NOOP("See which service is in trouble.\nOnly seconds of uptime for puma or gitlab-workhorse: it keeps "
                    "crashing; down: it was stopped; minutes of uptime: it is still starting."),
         "sudo gitlab-ctl status",
         Where::Node,
         {docs::GitLabPuma, "Troubleshooting"}},
        {QT_TR_NOOP("See whether the machine ran out of memory.\nNo line: read /var/log/gitlab/puma/puma_stderr.log."),
         {"sudo journalctl -k --no-pager | grep -i 'out of memory'", Does::Other, Look::Memory},
         Where::Node},
    };
    static constexpr StepText unhealthyWso2[] = {
        refusedByWso2[1],
        {QT_TR_NOOP("If its start never ends, the last lines of its log say what it waits for."),
         {"sudo tail -n 40 {log}", Does::Other, Look::Log},
         Where::Node},
        Wso2Steps::ThreadDump,
    };
    static constexpr StepText refusedUrl[] = {
        {QT_TR_NOOP("See what the node's url answers.\n404: correct its path in the cluster file; 401 or 403: choose a "
                    "path that needs no login."),
         {"curl -ski -m 10 {url}{health} | head -c 600", Does::AskNode}},
    };
    static constexpr StepText unhealthyOther[] = {SharedSteps::Local, SharedSteps::Journal};
    static constexpr StepText unhealthyContainer[] = {SharedSteps::Container, SharedSteps::Log};
    static Steps unhealthyAdvice(const AdviceContext &s)
    {
        if (s.evidence().value("status"_L1).toInt() / 100 == 4)
            return refusedUrl;
        if (s.isContainer())
            return unhealthyContainer;
        if (!nodeRole(s.node()).service.isEmpty())
            return Steps(ofGitLabService).last(1);
        return s.byProduct({{"mattermost", unhealthyMattermost}, {"gitlab", unhealthyGitLab}, {"wso2", unhealthyWso2}},
                           unhealthyOther);
    }

    static constexpr StepText restarting[] = {
        {QT_TR_NOOP("See how the service ended the last time.\noom-kill: it needs more memory; exit-code: it crashes "
                    "on start; success: a person or a script restarts it."),
         SharedSteps::Unit.command,
         Where::Node,
         {docs::Troubleshooting, "Review Mattermost logs"}},
        SharedSteps::Journal,
    };
    static constexpr StepText restartingContainer[] = {
        {QT_TR_NOOP("See how the container ended the last time.\ntrue: it needs more memory; false and a number other "
                    "than 0: it crashes."),
         {"docker inspect -f '{{.State.OOMKilled}} {{.State.ExitCode}}' {service}", Does::Other, Look::Service},
         Where::Node},
        SharedSteps::Log,
    };
    static Steps restartingAdvice(const AdviceContext &s)
    {
        return s.isContainer() ? Steps(restartingContainer) : restarting;
    }

    static constexpr StepText noUpgrade[] = {
        {QT_TR_NOOP("Make ServiceSettings.SiteURL the address that people use, and let any proxy in front of {node} "
                    "pass on the Upgrade and Connection headers."),
         nullptr,
         Where::Here,
         {docs::Nginx, "Why are Websocket connections returning a 403 error?"}},
    };

    static constexpr Entry entries[] = {
        {.code = Code::NodeUnreachable,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Away,
         .hold = Hold::None,
         .shownIn = ShownIn::Answer,
         .stageOf = StageOf::Process,
         .charts = Shown::Requests,
         .traits = {Trait::OfProcess, Trait::Symptom},
         .wait = Wait::Outages,
         .sentence = unreachable,
         .brief = whyDown,
         .advice = unreachableAdvice,
         .past = {QT_TR_N_NOOP("{nodes} was down"), "{nodes} were down"}},
        {.code = Code::NodeStarting,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Planned,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Answer,
         .stageOf = StageOf::Process,
         .sentence = starting,
         .brief = QT_TR_NOOP("starting"),
         .advice = startingAdvice,
         .past = {QT_TR_N_NOOP("{nodes} was starting"), "{nodes} were starting"}},
        {.code = Code::NodeDraining,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Planned,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Answer,
         .sentence = {QT_TR_N_NOOP("{nodes} is draining"), "{nodes} are draining"},
         .brief = QT_TR_NOOP("draining"),
         .advice = draining,
         .past = {QT_TR_N_NOOP("{nodes} was draining"), "{nodes} were draining"}},
        {.code = Code::NodeMaintenance,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Planned,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Answer,
         .sentence = maintenance,
         .brief = QT_TR_NOOP("in maintenance"),
         .advice = maintained,
         .past = {QT_TR_N_NOOP("{nodes} was in maintenance"), "{nodes} were in maintenance"}},
        {.code = Code::NodeUnhealthy,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Health,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Health,
         .stageOf = StageOf::Process,
         .needs = {Need::Parts, Need::Capacity},
         .breaks = Need::Requests,
         .traits = {Trait::Fickle, Trait::Implied, Trait::Symptom},
         .sentence = unhealthy,
         .brief = unhealthyBrief,
         .advice = unhealthyAdvice,
         .past = {QT_TR_NOOP("a failed health check on {nodes}")}},
        {.code = Code::NodeRestarting,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Health,
         .hold = Hold::None,
         .shownIn = ShownIn::Answer,
         .stageOf = StageOf::Process,
         .warmUp = WarmUp::Restarts,
         .charts = Shown::Memory,
         .traits = {Trait::OfProcess, Trait::Symptom},
         .wait = Wait::Nothing,
         .sentence = {QT_TR_N_NOOP("{nodes} restarted {restarts} times in ten minutes"),
                      "{nodes} restarted again and again"},
         .brief = QT_TR_NOOP("restarts again and again"),
         .advice = restartingAdvice,
         .past = {QT_TR_NOOP("{nodes} kept restarting")}},
        {.code = Code::NodeWebsocketRefused,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::WebSocket,
         .charts = Shown::WebSockets,
         .traits = Trait::AtDoor,
         .hardship = QT_TR_NOOP("Some users get no live updates: their node refuses WebSockets."),
         .sentence = {QT_TR_N_NOOP("{nodes} refuses WebSockets"), "{nodes} refuse WebSockets"},
         .brief = QT_TR_NOOP("WebSockets refused"),
         .advice = noUpgrade,
         .past = {QT_TR_NOOP("{nodes} refused WebSockets")}},
    };
    static_assert(isComplete(entries, Family::Nodes));
};

} // namespace

std::span<const Entry> nodeEntries()
{
    return NodeFindings::entries;
}

} // namespace rollcall
