// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandTable.h"

#include "commands/AddressCheck.h"
#include "commands/AuditCommand.h"
#include "commands/BundleCommand.h"
#include "commands/CheckCommand.h"
#include "commands/CompareCommand.h"
#include "commands/DemoCommand.h"
#include "commands/GoroutinesCommand.h"
#include "commands/GossipCommand.h"
#include "commands/GuideCommand.h"
#include "commands/HistoryCommand.h"
#include "commands/LogsCommand.h"
#include "commands/MaintenanceCommand.h"
#include "commands/NotifyCommand.h"
#include "commands/PlainManual.h"
#include "commands/ReleasesCommand.h"
#include "commands/ReplayCommand.h"
#include "commands/ReportCommand.h"
#include "commands/ShareCommand.h"
#include "commands/StatusCommand.h"
#include "commands/TrialCommand.h"
#include "commands/TrustCommand.h"
#include "commands/WatchCommand.h"
#include "document/TextWriter.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array Commands{
    CommandRow{.name = "check"_L1,
               .options = CheckCommand::options,
               .read = AddressCheck::readArguments,
               .usage = "check (FILE | ADDRESS | --demo)"_L1,
               .summary = "Check every node once and print the verdict"_L1,
               .details =
                   "FILE is a cluster file. ADDRESS is the URL, IP address or HOST:PORT of a node or the proxy:\n"
                   "Rollcall finds the other nodes, sends no secret and saves nothing.\n"
                   "The exit status works with Nagios and Icinga.\n\n"
                   "Exit status: 0 ok, 1 warning, 2 critical, 3 unknown.\n"_L1,
               .examples = {{{"Check a cluster"_L1, "check production.json"_L1},
                             {"Ask for access to the logs, and wait for them"_L1, "check production.json --logs"_L1}}}},
    CommandRow{.name = "status"_L1,
               .read = StatusCommand::readArguments,
               .usage = "status"_L1,
               .summary = "Check all saved clusters and print a line for each"_L1,
               .details = "The worst comes first. A cluster whose file cannot be read is unknown.\n"
                          "For the details of one, run rollcall check NAME.\n\n"
                          "Exit status, from the worst: 0 ok, 1 warning, 2 critical, 3 unknown or none is saved.\n"_L1,
               .examples = {{{"See how all clusters are doing"_L1, "status"_L1},
                             {"Print their reports as JSON"_L1, "status --json"_L1}}}},
    CommandRow{
        .name = "watch"_L1,
        .options = WatchCommand::options,
        .read = WatchCommand::readArguments,
        .usage = "watch (FILE | --demo)"_L1,
        .summary = "Keep checking and print each change"_L1,
        .details = "FILE is a cluster file. Press Ctrl+C to stop.\n\n"
                   "Exit status, from the last state: 0 ok, 1 warning, 2 critical, 3 unknown.\n"_L1,
        .examples = {{{"Record the cluster to replay it later"_L1, "watch production.json --record night.recording"_L1},
                      {"Keep a status page for users"_L1, "watch production.json --page status.html"_L1}}},
        .sendsAlerts = true},
    CommandRow{
        .name = "notify"_L1,
        .options = NotifyCommand::options,
        .read = NotifyCommand::readArguments,
        .usage = "notify FILE --test"_L1,
        .summary = "Send a test through each alert channel"_L1,
        .details =
            "The channels are under \"notify\" in the cluster file. The window and watch send the real alerts.\n\n"
            "Exit status: 0 all were accepted, 2 one was not.\n"_L1,
        .examples = {{{"Test the channels"_L1, "notify production.json --test"_L1},
                      {"Print their answers as JSON"_L1, "notify production.json --test --json"_L1}}}},
    CommandRow{
        .name = "maintenance"_L1,
        .options = MaintenanceCommand::options,
        .read = MaintenanceCommand::readArguments,
        .usage = "maintenance FILE"_L1,
        .summary = "Begin, list or end maintenance, during which nobody is alerted"_L1,
        .details =
            "It applies to your own window and watch, to the cluster's recorder, and to all who use that.\n"
            "Without --for or --end, it lists the windows that are running or planned.\n\n"
            "Exit status: 0 done, 1 done on this computer, but the recorder may not know, 3 it cannot be stored.\n"_L1,
        .examples = {{{"Silence the cluster, and tell its users"_L1,
                       "maintenance production.json --for 30m --notice 'Back at 18:00'"_L1},
                      {"End it early"_L1, "maintenance production.json --end"_L1}}}},
    CommandRow{
        .name = "trial"_L1,
        .options = TrialCommand::options,
        .read = TrialCommand::readArguments,
        .usage = "trial DUMP RELEASE"_L1,
        .summary = "Try a Mattermost upgrade on a copy of the database"_L1,
        .details =
            "Restores DUMP, a backup made by pg_dump, then runs and undoes the migrations of RELEASE, the vendor's\n"
            "tarball or its folder. It runs in a sandbox without a network, and needs bubblewrap and PostgreSQL.\n"
            "DUMP may also be a folder written by guide backup, and RELEASE an image written by docker save.\n"
            "An upgrade's plan with --details prints the commands that fetch both.\n\n"
            "Exit status: 0 it worked, 1 with warnings, 2 the restore or a migration failed, 3 it could not be tried.\n"_L1,
        .examples = {{{"Try an upgrade, and keep the result for the plan"_L1,
                       "trial backup.dump mattermost.tar.gz -o trial.json"_L1},
                      {"Make the copy on a larger disk"_L1,
                       "trial backup.dump mattermost.tar.gz --folder scratch"_L1}}}},
    CommandRow{.name = "audit"_L1,
               .options = AuditCommand::options,
               .read = AuditCommand::readArguments,
               .usage = "audit (FILE | --demo)"_L1,
               .summary = "Check the setup for high availability"_L1,
               .details =
                   "Some checks need output from the hosts. Without ssh, save a script with --host-script, run it on\n"
                   "each host and pass its output with --host-output. Use NODE=FILE if that does not name its node.\n\n"
                   "Exit status: 0 all checks passed, 1 warnings or unknown checks, 2 failed checks.\n"_L1,
               .examples = {{{"Audit a cluster"_L1, "audit production.json"_L1},
                             {"Include output from a node and the proxy"_L1,
                              "audit production.json --host-output app1.txt --nginx nginx-T.txt"_L1}}}},
    CommandRow{
        .name = "compare"_L1,
        .options = CompareCommand::options,
        .read = CompareCommand::readArguments,
        .usage = "compare SOURCE [SOURCE]"_L1,
        .summary = "Show how nodes differ, or what has changed"_L1,
        .details =
            "SOURCE is a cluster file, a bundle, a support packet or --demo. With one source, its nodes are\n"
            "compared with each other. With two, each node is compared before and after. Secrets stay hidden.\n"
            "Several config.json, gitlab.rb or deployment.toml, or a folder of them, are the nodes of one source.\n\n"
            "Exit status: 0 no difference found, 1 different, 3 a file or a whole node could not be compared.\n"_L1,
        .examples = {{{"Find the node that differs"_L1, "compare production.json"_L1},
                      {"See what has changed since a bundle was made"_L1, "compare bundle.zip production.json"_L1}}}},
    CommandRow{
        .name = "guide"_L1,
        .options = GuideCommand::options,
        .read = GuideCommand::readArguments,
        .usage = "guide (FILE | --demo) PROCEDURE"_L1,
        .summary = "Plan or follow an upgrade or another procedure"_L1,
        .details =
            "By default, this prints the plan and changes nothing. --resume, rollback and abort imply --follow.\n\n"
            "Procedures:\n"
            "  upgrade                 upgrade without downtime; without --to, it suggests a version\n"
            "  upgrade-with-downtime   the same with all nodes stopped\n"
            "  upgrade-database        a new major version of PostgreSQL: 17, or that of --to\n"
            "  backup                  copy the database, configuration, uploads and plugins, on the host\n"
            "  restore BACKUP          go back to that folder or dump, and keep what it replaces\n"
            "  clean-up [ITEM...]      list what procedures have kept, or delete these items\n"
            "  config-change KEY...    change these settings; KEY=VALUE sets one without an editor\n"
            "  config-repair NAME      give this node the configuration of its peers\n"
            "  add-node NAME=URL       add a node\n"
            "  remove-node NAME        remove a node\n"
            "  restart [NAME]          restart one node at a time, or only this one\n"
            "  maintain [NAME]         the same with your own --command, a --reboot, or both\n"
            "  start NAME              start this node\n"
            "  drain NAME              take this node out of the proxy, if another one serves\n"
            "  undrain NAME            put it back\n"
            "  disable-plugin [ID]     see whether this plugin holds goroutines; or list the candidates\n"
            "  capture                 reproduce a fault with debug logging on\n"
            "  database-failover NAME  make this replica the primary\n"
            "  rollback JOURNAL        undo the procedure in this journal\n"
            "  abort JOURNAL           end an interrupted procedure, and list what is left to undo\n\n"
            "Exit status: 0 go, 1 go with warnings, 2 refused, 3 unknown.\n"
            "With --follow or --run, it is 0 only if the whole procedure is complete.\n"_L1,
        .examples = {{{"Print the plan for an upgrade"_L1, "guide production.json upgrade --to 11.7.13"_L1},
                      {"Show all commands, ask once, and run them"_L1,
                       "guide production.json upgrade --to 11.7.13 --run"_L1}}},
        .sendsAlerts = true},
    CommandRow{
        .name = "bundle"_L1,
        .options = BundleCommand::options,
        .read = BundleCommand::readArguments,
        .usage = "bundle (FILE | --demo) -o OUT"_L1,
        .summary = "Collect a troubleshooting bundle"_L1,
        .details =
            "The bundle has the state, configuration, logs and profiles of the nodes, with secrets and people hidden.\n"
            "Collecting it changes nothing in the cluster, and works while some nodes are down.\n\n"
            "Exit status: 0 complete, 1 a part is missing (see the manifest), 2 nothing was written.\n"
            "With --verify: 0 intact, 2 changed. With --open: that of the worst finding.\n"_L1,
        .examples = {{{"Collect a bundle"_L1, "bundle production.json -o bundle.zip"_L1},
                      {"Show the findings in it"_L1, "bundle --open bundle.zip"_L1}}}},
    CommandRow{.name = "releases"_L1,
               .options = ReleasesCommand::options,
               .read = ReleasesCommand::readArguments,
               .usage = "releases [--update]"_L1,
               .summary = "List the known releases, or look for newer ones"_L1,
               .details =
                   "Only --update makes a connection. It changes no upgrade note, checksum or download address.\n"
                   "It reads Mattermost's and GitLab's, and lists Mattermost's unless you name a --product.\n"
                   "A --feed serves the product that it is about, or both if its name has {product} in it.\n"
                   "ROLLCALL_RELEASE_FEED is the default of --feed, and applies to the window too.\n"
                   "It was tested against a stand-in, never against endoflife.date itself.\n\n"
                   "Exit status: 0 listed, 3 the update failed and changed nothing.\n"_L1,
               .examples = {{{"List the supported releases"_L1, "releases"_L1},
                             {"Print all of them as JSON"_L1, "releases --json"_L1}}}},
    CommandRow{
        .name = "logs"_L1,
        .options = LogsCommand::options,
        .read = LogsCommand::readArguments,
        .usage = "logs (SOURCE... | --demo)"_L1,
        .summary = "Print the logs of all nodes, merged by time"_L1,
        .details = "SOURCE is one cluster file, or any number of archives, folders, log files and pipes.\n"
                   "- is the standard input. Times are UTC.\n\n"
                   "Exit status: 0 all sources were read, 1 only some were, 3 none was.\n"_L1,
        .examples = {{{"Show the errors of the last hour"_L1, "logs production.json --level error --since 1h"_L1},
                      {"Group similar entries in a bundle"_L1, "logs bundle.zip --patterns"_L1}}}},
    CommandRow{.name = "report"_L1,
               .options = ReportCommand::options,
               .read = ReportCommand::readArguments,
               .usage = "report SOURCE -o FILE"_L1,
               .summary = "Write up an incident, or the availability of a period"_L1,
               .details =
                   "SOURCE is a recording, or a cluster file with a history. No node is contacted.\n\n"
                   "Exit status: 0 written or listed, 3 no such incident, or a file cannot be read or written.\n"_L1,
               .examples = {{{"Write up the latest incident"_L1, "report outage.recording -o incident.html"_L1},
                             {"Sum up 30 days"_L1, "report outage.recording --period 30d -o month.html"_L1}}}},
    CommandRow{.name = "goroutines"_L1,
               .options = GoroutinesCommand::options,
               .read = GoroutinesCommand::readArguments,
               .usage = "goroutines (SOURCE... | --demo)"_L1,
               .summary = "Show where goroutines or threads wait"_L1,
               .details = "SOURCE is one cluster file, a bundle, or dump files: Go's debug=1 or debug=2, a log with a\n"
                          "crash, or the output of Java's jstack or jcmd. - is the standard input.\n\n"
                          "Exit status: 0 all sources were read, 1 only some were, 3 none was.\n"_L1,
               .examples = {{{"Compare the nodes of a cluster"_L1, "goroutines production.json"_L1},
                             {"Print all stacks in a bundle"_L1, "goroutines bundle.zip --stacks"_L1}}}},
    CommandRow{.name = "trust"_L1,
               .read = TrustCommand::readArguments,
               .usage = "trust FILE"_L1,
               .summary = "Review and agree to what a cluster file sends"_L1,
               .details = "Until you agree, Rollcall sends no secret and no request that may change something.\n"
                          "In a terminal, this command asks first. Elsewhere, in the background or with --json, "
                          "running it is the agreement.\n"
                          "Agreements are stored per user, so run it as the user who runs your unattended checks.\n\n"
                          "Exit status: 0 agreed, 1 not agreed, 3 the agreement could not be stored.\n"_L1,
               .examples = {{{"See which secret goes where, then agree"_L1, "trust production.json"_L1},
                             {"Agree from a script, without being asked"_L1, "trust production.json --json"_L1}}}},
    CommandRow{.name = "history"_L1,
               .options = HistoryCommand::options,
               .read = HistoryCommand::readArguments,
               .usage = "history FILE"_L1,
               .summary = "List the kept incidents, or send the history to another machine"_L1,
               .details =
                   "FILE is a cluster file, or the name of a saved cluster. On a terminal, this lists the incidents.\n"
                   "In a pipe or with --json, it prints what the window fetches from its recorder: the incidents of\n"
                   "the range, and the figures of its last day at most.\n\n"
                   "Exit status: 0 printed, 3 no history is kept or it cannot be read.\n"_L1,
               .examples = {{{"See whether a history is kept"_L1, "history production.json"_L1},
                             {"Start at a given time"_L1, "history production.json --from 2025-11-20T18:00:00Z"_L1}}}},
    CommandRow{.name = "share"_L1,
               .read = ShareCommand::readArguments,
               .usage = "share FILE"_L1,
               .summary = "Exchange planned work with another machine's window"_L1,
               .details =
                   "The window runs this on its recorder, over ssh, and talks to it on standard input and output.\n\n"
                   "Exit status: 0 the window has left, 3 it has another cluster or cannot be understood.\n"_L1,
               .examples = {{{"See whether a window could connect"_L1, "share production.json </dev/null"_L1},
                             {"Only set the exit status"_L1, "share production.json </dev/null >/dev/null"_L1}}}},
    CommandRow{.name = "gossip"_L1,
               .options = GossipCommand::options,
               .read = GossipCommand::readArguments,
               .usage = "gossip HOST[:PORT]"_L1,
               .summary = "Print one node's gossip member list"_L1,
               .details =
                   "The query is read-only and does not join the cluster. The default port is 8074. The key of an\n"
                   "encrypted cluster is in its database: table Systems, row ClusterEncryptionKey.\n\n"
                   "Exit status: 0 all members are alive or have left, 1 one is suspect or dead, 2 the port refuses\n"
                   "or does not answer, 3 the key is missing or wrong, or no list could be read.\n"_L1,
               .examples = {{{"Ask the first node of the running built-in cluster"_L1, "gossip 127.0.0.2"_L1},
                             {"Print the list as JSON"_L1, "gossip 127.0.0.2 --json"_L1}}}},
    CommandRow{.name = "demo"_L1,
               .options = DemoCommand::options,
               .read = DemoCommand::readArguments,
               .moreHelp = DemoCommand::moreHelp,
               .usage = "demo"_L1,
               .summary = "Run the built-in cluster and print its cluster file"_L1,
               .details = "The simulated nodes listen on loopback until you press Ctrl+C.\n"_L1,
               .examples = {{{"Run a healthy cluster"_L1, "demo"_L1},
                             {"Start with a fault, and save the cluster file for other commands"_L1,
                              "demo --fault version-mismatch:node2 > demo.json"_L1}}}},
    CommandRow{.name = "replay"_L1,
               .read = ReplayCommand::readArguments,
               .usage = "replay FILE"_L1,
               .summary = "Replay a recording and print each change"_L1,
               .details = "FILE is a recording from watch --record or from the window. No node is contacted.\n\n"
                          "Exit status, from the last state: 0 ok, 1 warning, 2 critical, 3 unknown.\n"_L1,
               .examples = {{{"See what happened overnight"_L1, "replay night.recording"_L1},
                             {"Print one JSON object for each change"_L1, "replay night.recording --json"_L1}}}},
    CommandRow{.name = "help"_L1,
               .usage = "help [COMMAND | TOPIC]"_L1,
               .summary = "Show a command's options, or a page of the manual"_L1,
               .details =
                   "The topic index lists all pages. For the manual with its pictures, press F1 in the window.\n"_L1,
               .examples = {{{"List the commands"_L1, "help"_L1}, {"Read about one of them"_L1, "help guide"_L1}}}},
};

constexpr std::array CommonOptions{
    OptionRow{"json"_L1, {}, "print only JSON on standard output"_L1},
    OptionRow{"quiet"_L1, {}, "print less; check prints nothing and only sets the exit status"_L1},
    OptionRow{"no-retry"_L1, {}, "report a node as down after one failed attempt"_L1},
    OptionRow{"trust"_L1, {}, "allow the cluster file's secrets and requests for this run only"_L1},
    OptionRow{"timeout"_L1, "DURATION"_L1, "time limit for each request, such as 5s; overrides the cluster file"_L1},
    OptionRow{"log-level"_L1, "LEVEL"_L1, "log to standard error: debug, info, warning, critical or off"_L1},
    OptionRow{"version"_L1, {}, "print the version and exit"_L1},
    OptionRow{"help"_L1, {}, "print this help and exit"_L1},
    OptionRow{"h"_L1, {}, "the same as --help"_L1},
};

constexpr auto UsageStatus = "A usage error or an invalid cluster file gives exit status 3.\n"_L1;

QString optionLines(const OptionRows &rows)
{
    QString text;
    for (const OptionRow &row : rows) {
        const QString left = (row.name.size() == 1 ? u"  -"_s : u"  --"_s) + row.name +
                             (row.value.isEmpty() ? QString() : QString(u' ' + row.value));
        text += left.leftJustified(24) + u"  "_s + row.text + u'\n';
    }
    return text;
}

QString generalHelp()
{
    QString text = u"Usage:\n"_s;
    const auto line = [&text](QLatin1StringView left, QLatin1StringView right) {
        text += QString(u"  rollcall "_s + left).leftJustified(44) + right + u'\n';
    };
    line({}, "Open the window"_L1);
    line("--demo"_L1, "Open the window with the built-in cluster"_L1);
    line("FILE..."_L1, "Open cluster files, recordings or bundles"_L1);
    for (const CommandRow &row : Commands)
        line(row.usage, row.summary);
    return text + u"\nOptions:\n"_s + optionLines({CommonOptions.begin(), CommonOptions.end()}) +
           u"\nExit status: 0 ok, 1 warning, 2 critical, 3 unknown.\n"_s + UsageStatus +
           u"\nThe name of a saved cluster can stand for its cluster file.\n\n"_s +
           wrapped(u"Help topics: "_s + manualTopics().join(u", "_s), {});
}

} // namespace

const CommandRow *commandNamed(const QString &name)
{
    for (const CommandRow &row : Commands) {
        if (name == row.name)
            return &row;
    }
    return nullptr;
}

QStringList commandNames()
{
    QStringList names;
    for (const CommandRow &row : Commands)
        names.append(row.name);
    return names;
}

OptionRows commandOptions(const CommandRow &command)
{
    return (command.options ? command.options() : OptionRows()) +
           OptionRows(CommonOptions.begin(), CommonOptions.end());
}

// installer/linux/generate parses this layout to make the man page and the completion.
QString helpText(const QString &topic)
{
    const CommandRow *row = commandNamed(topic);
    if (!row)
        return topic.isEmpty() ? generalHelp() : manualPage(topic);
    QString text = u"Usage: rollcall %1 [options]\n\n%2.\n%3%4\nExamples:\n"_s.arg(row->usage, row->summary,
                                                                                   row->details, UsageStatus);
    for (const CommandRow::Example &example : row->examples)
        text += u"  # %1\n  $ rollcall %2\n"_s.arg(example.purpose, example.arguments);
    text += u"\nOptions:\n"_s + optionLines(commandOptions(*row));
    if (row->moreHelp)
        text += row->moreHelp();
    return text;
}

} // namespace rollcall
