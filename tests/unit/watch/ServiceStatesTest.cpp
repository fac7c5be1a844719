// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemWording.h"
#include "logs/LogIndexer.h"
#include "support/Places.h"
#include "unit/health/Bench.h"
#include "watch/TailFacts.h"
#include "watch/inspection/InspectionReaders.h"
#include <QFile>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::Not;

/// app1 is down, and its host gives the answers that a test sets.
struct ServiceStates : testing::Test
{
    static QString recorded(const QString &name)
    {
        QFile file(dataPath(u"hosts/"_s + name));
        return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    void useUnit(const QString &name)
    {
        outputs["unit"] = outputs["details"] = recorded(name + u"/unit.txt"_s);
        outputs["journal"] = recorded(name + u"/journal.txt"_s);
    }
    void useContainer(const QString &name)
    {
        const QString state = recorded(u"container-%1.json"_s.arg(name));
        QString properties = state.mid(1).replace(QRegularExpression(uR"-(,?"(\w+)":)-"_s), u"\n\\1="_s);
        outputs["details"] = properties;
        outputs["unit"] = properties.replace(u"Status="_s, u"ActiveState="_s).remove(u'"');
    }
    void inspect()
    {
        QJsonObject seen;
        for (const auto &[command, output] : outputs) {
            const QString name = QString::fromStdString(command);
            const QJsonObject read = readInspection(name, output, machineOf(bench.file.settings(TargetId{0}), {}));
            if (!read.isEmpty())
                seen.insert(name, read);
        }
        bench.answer(1, u"inspection"_s, {HostFact{HostFact::Status::Read, seen}});
    }
    /// The headline; evidence that was found (+), ruled out (-) or is unknown (?); the numbered steps.
    std::string story(NetFailure failure = NetFailure::Refused)
    {
        bench.ping(2);
        bench.down(1, failure);
        inspect();
        LogIndexer indexer({});
        indexer.beginFile(u"app1/journal"_s, u"app1"_s);
        indexer.take(outputs["journal"].toUtf8());
        LogFact log = tailFacts(*indexer.finish(), *bench.state())[u"app1"_s];
        log.status = LogFact::Status::Read;
        bench.answer(1, u"logs"_s, {log});
        const ClusterStatePtr state = bench.state();
        const ProblemStory told = storyOf(*state, diagnosisOf(*state)->problems.at(0), Wording());
        QString text = told.headline + u'\n';
        for (const ProblemCheck &check : told.evidence)
            text += u"+-?"_s.mid(int(check.result), 1) + check.text + u'\n';
        for (int number = 0; const Step &step : told.advice)
            text += u"#%1 %2 $ %3\n"_s.arg(QString::number(++number), step.text, step.command);
        EXPECT_THAT(text.toStdString(), Not(ContainsRegex("[{][a-z.]+[}]")));
        return text.toStdString();
    }

    Bench bench{2};
    std::map<std::string, QString> outputs{{"listener", u"Listeners: \n"_s}};
};

TEST_F(ServiceStates, OfSystemd)
{
    const char *const cases[][3] = {
        {"masked", "^app1 is down: the service is masked\n.*#1.*unmask mattermost", "#2"},
        {"start-limit-fixed", "^app1 is down: systemd gave up.*setting.*#1.*reset-failed", "#2"},
        {"start-limit-hit", "^app1 is down: systemd gave up.*#1.*reset-failed", "#2"},
        {"dependency", "^app1 is down: a unit that.*#1.*systemctl --failed", "on purpose"},
        {"starting", "^[^\n]*still starting.*since 2026-12-30 13:17:54 CET.*step was: Successfully connected",
         "systemctl start"},
        {"stop-hangs", "^[^\n]*still stopping.*#1 Wait", "systemctl start"},
        {"wrong-unit", "no unit named mattermost.*#1.*install.service", "systemctl start|journal"},
        {"disabled-reboot", "^[^\n]*not enabled at boot.*enable --now", "#2"},
        {"oom", "^[^\n]*out of memory.*killed by SIGKILL.*#1 Raise its memory limit of 80 MiB", "#2|exit status"},
        {"stopped-after-oom", "^app1 is down: the server was stopped.*#1 Start", "out of memory"},
        {"user217", "^[^\n]*user or group does not exist", "systemctl start"},
        {"start-timeout", "^[^\n]*finish.*killed by SIGTERM", "still starting"},
        {"crash-loop", "^app1 cannot start: a setting is invalid.*exit status: 1", "systemctl start"},
    };
    for (const auto &[name, right, wrong] : cases) {
        useUnit(QString::fromLatin1(name));
        EXPECT_THAT(story(), AllOf(ContainsRegex(right), Not(ContainsRegex(wrong)))) << name;
    }
}

TEST_F(ServiceStates, AHeldStopNamesItsOwnerAndTheWaysOn)
{
    const QString lock = u"owner=ann@laptop\nprocedure=restore\nstep=Switch\ntime=2027-01-09 21:04:00 UTC\n"_s;
    const QString dropIn = u"DropInPaths=/etc/systemd/system/mattermost.service.d/rollcall-hold.conf\n"_s;
    const auto isHeld = AllOf(ContainsRegex("^app1 is down: a Rollcall procedure keeps it from starting"),
                              ContainsRegex("#1.*resume it or roll it back.*#2.*mix old and new.*rollcall/release"),
                              Not(ContainsRegex("systemctl start| up -d|#3")));
    for (const QString &unit : {u"stopped-after-oom"_s, u"start-limit-hit"_s, u"crash-loop"_s}) {
        useUnit(unit);
        outputs["hold"] = u"Holds=apt unit\n"_s + lock + dropIn;
        EXPECT_THAT(story(), AllOf(isHeld, ContainsRegex("ann@laptop .* restore, .*Switch.* 2027-01-09 21:04")));
    }
    useUnit(u"stopped-after-oom"_s);
    outputs["hold"] = u"Holds=unit\n"_s + dropIn;
    EXPECT_THAT(story(), AllOf(isHeld, ContainsRegex("by hand")));
    outputs["hold"] = u"Holds=apt\n"_s + lock + u"DropInPaths=\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: the server was stopped"));
    outputs["hold"] = u"Holds=unit\n"_s + lock + u"DropInPaths=\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: the server was stopped")) << "another site's hold";

    bench.file.install.emplace().kind = InstallSettings::Kind::Docker;
    bench.file.install->composeFiles = {u"/c.yml"_s};
    useContainer(u"stopped"_s);
    outputs["journal"].clear();
    outputs["hold"] = u"Holds=logins\n"_s + lock;
    EXPECT_THAT(story(), AllOf(isHeld, ContainsRegex("ann@laptop")));
}

TEST_F(ServiceStates, AJournalThatWasNotReadIsNotChecked)
{
    bench.file.nodes[0].ssh = u"deploy@app1"_s;
    useUnit(u"crash-loop"_s);
    outputs["journal"].clear();
    EXPECT_THAT(story(), AllOf(ContainsRegex("[?]The journal.*#1.*sudo journalctl.*#2.*-aG systemd-journal deploy"),
                               Not(ContainsRegex("No cause|systemctl start"))));
}

TEST_F(ServiceStates, AVerboseJournalNamesTheSetting)
{
    outputs["journal"] = recorded(u"verbose.txt"_s);
    EXPECT_THAT(story(), ContainsRegex("^app1 cannot start: a setting is invalid"));
}

TEST_F(ServiceStates, AVerboseJournalMayBePaddedByATerminal)
{
    outputs["journal"] = recorded(u"verbose.txt"_s);
    outputs["journal"].replace(u'\n', u"  \n"_s);
    EXPECT_THAT(story(), ContainsRegex("^app1 cannot start: a setting is invalid"));
}

TEST_F(ServiceStates, AServerThatListensElsewhereIsNotDown)
{
    const QString line = uR"(LISTEN 0 4096 %1 *:* users:(("%2",pid=7,fd=3)))"_s + u'\n';
    outputs["listener"] = u"Listeners: "_s;
    outputs["sockets"] = line.arg(u"*:8074"_s, u"mattermost"_s) + line.arg(u"*:8067"_s, u"mattermost"_s);
    EXPECT_THAT(story(), ContainsRegex("^app1 is down")) << "it is starting";
    outputs["sockets"] += line.arg(u"[::]:8066"_s, u"mattermost"_s);
    EXPECT_THAT(story(), ContainsRegex("^app1 listens on port 8066 instead of 8065\n.*#1 If port 8066 is intended"));
    outputs["sockets"] = line.arg(u"127.0.0.9:8065"_s, u"mattermost"_s);
    outputs["listener"] = u"Listeners: "_s + outputs["sockets"];
    EXPECT_THAT(story(),
                ContainsRegex("^app1 cannot be reached: .*another address\n.*only on 127.0.0.9.*ListenAddress"));
    outputs.erase("sockets");
    outputs["listener"] = u"Listeners: "_s + line.arg(u"127.0.0.9:8065"_s, u"rollcall"_s);
    EXPECT_THAT(story(), AllOf(ContainsRegex("^app1 is down.*only on another address"), Not(ContainsRegex("move it"))));
}

TEST_F(ServiceStates, OnlyWaitingConnectionsProveAHang)
{
    useUnit(u"frozen"_s);
    const QString listener = uR"(Listeners: LISTEN %1 50 *:8065 *:* users:(("mattermost",pid=7,fd=3)))"_s;
    outputs["listener"] = listener.arg(0);
    EXPECT_THAT(story(NetFailure::Timeout), ContainsRegex("^app1 cannot be reached: the process hangs, or a firewall"));
    outputs["listener"] = listener.arg(2);
    outputs["files"] = u"31\nMax open files  256  256  files\n"_s;
    bench.answer(1, u"canary.file"_s, {});
    EXPECT_FALSE(bench.evidence(Code::NodeUnreachable).contains(u"answersOn"));
    EXPECT_THAT(story(NetFailure::Timeout),
                AllOf(ContainsRegex("^app1 is down: the process hangs\n.*#1 Take app1 out.*systemctl restart"),
                      Not(ContainsRegex("machine|still answers"))));
    outputs["files"].replace(u"31"_s, u"256"_s);
    EXPECT_THAT(story(NetFailure::Timeout), ContainsRegex("^[^\n]*limit of open files.*is 256.*LimitNOFILE"));
}

TEST_F(ServiceStates, AYoungKernelLogRulesNothingOut)
{
    for (const QString &output : {u"9000\nOldest=8900\n"_s, u"9000\n"_s}) {
        outputs["memory-kills"] = output;
        EXPECT_THAT(story(), ContainsRegex("[?]The kernel log"));
    }
    useUnit(u"oom"_s);
    outputs["memory-kills"] += u"8800.1 a kernel: Out of memory: Killed process 7 (mattermost)\n"_s;
    EXPECT_THAT(story(), ContainsRegex("#1 Give the server more memory")) << "the host's, not the unit's";
}

TEST_F(ServiceStates, OfCompose)
{
    bench.file.install.emplace().kind = InstallSettings::Kind::Docker;
    bench.file.install->composeFiles = {u"/c.yml"_s};
    EXPECT_THAT(story(), AllOf(ContainsRegex("[$] sudo docker compose -f /c.yml ps"), Not(ContainsRegex(" up "))));
    useContainer(u"created"_s);
    EXPECT_THAT(story(),
                AllOf(ContainsRegex("^[^\n]*Docker could not start.*AppArmor enabled"), Not(ContainsRegex("Save"))));
    useContainer(u"oom"_s);
    EXPECT_THAT(story(), ContainsRegex("^[^\n]*out of memory.*#2.*up -d"));
    useContainer(u"stopped"_s);
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: the server was stopped.*#1 Start"));
    EXPECT_TRUE(showsNoContainer({}, uR"("docker inspect" requires at least 1 argument.)"_s));
    EXPECT_FALSE(showsNoContainer({}, u"Cannot connect to the Docker daemon"_s));
    outputs["unit"] = u"LoadState=not-found\nActiveState=\n"_s;
    EXPECT_THAT(story(), AllOf(ContainsRegex("#1.*compose ls -a\n"), Not(ContainsRegex(" up "))));
    outputs["projects"] = u"Project=chat|/c.yml\nProject=wiki|/w.yml\nProject=|\nOwn=chat\nListed\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: there is no container.*#1.*c.yml up -d\n"));
    outputs["projects"].prepend(u"Project=team|/c.yml,/d.yml\n"_s);
    EXPECT_THAT(story(), AllOf(ContainsRegex("#1 Set install.composeProject to team "), Not(ContainsRegex(" up "))));
}

TEST_F(ServiceStates, GitLabsSupervisorIsNotItsServer)
{
    bench.file.product = u"gitlab"_s;
    useUnit(u"frozen"_s);
    EXPECT_THAT(story(), AllOf(ContainsRegex("[?]Not checked.*own services"), Not(ContainsRegex("is running"))));
    outputs["services"] =
        u"down: nginx: 9s, normally up; run: log: (pid 5) 80s\nrun: redis: (pid 6) 80s\ndown: grafana: 80s\n"_s;
    outputs["data-disks"] = u"/dev/b 100% /var/opt/gitlab\n"_s;
    EXPECT_THAT(story(), ContainsRegex("[+]The disk of /var/opt/gitlab.*down on app1: nginx[.].*gitlab-ctl start"));
}

TEST_F(ServiceStates, WithoutSystemdTheProcessTells)
{
    bench.file.product = u"wso2-mi"_s;
    outputs["age"] = u"Installed\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: the server is not running.*#1 Start"));
    outputs["age"] = u"Installed\nSeconds=0\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: the server is still starting.*#1 Wait"));
    outputs["age"] = u"Installed\nSeconds=900\n"_s;
    EXPECT_THAT(story(), ContainsRegex("^app1 is down: connection refused.*#1 See on which ports"));
}

TEST_F(ServiceStates, ANodeThatRunsAgainNoLongerFailsToStart)
{
    useUnit(u"crash-loop"_s);
    ASSERT_THAT(story(), ContainsRegex("cannot start"));
    bench.pingAll();
    bench.answer(1, u"files"_s, {ComponentsFact{{{u"filestore"_s, false, {}}}}});
    EXPECT_THAT(bench.verdict().toStdString(), AllOf(ContainsRegex("file store"), Not(ContainsRegex("cannot start"))));
}

TEST(Limits, OnlyOneThatHoldsTheProcessBackNowStarvesIt)
{
    const auto problemWith = [](const QString &output) {
        Bench bench(3);
        bench.pingAll();
        Outcome late = bench.outcome();
        late.latency = std::chrono::seconds(3);
        bench.observe(1, u"schema.version"_s, late);
        bench.answer(1, u"inspection"_s,
                     {HostFact{HostFact::Status::Read, {{u"limits"_s, readInspection(u"limits"_s, output, {})}}}});
        return QJsonDocument(toReport(*bench.state()).value(u"problems").toArray()).toJson().toStdString();
    };
    const QString quota = ServiceStates::recorded(u"cpu-quota.txt"_s);
    EXPECT_THAT(problemWith(quota),
                ContainsRegex("Take app1 out.*Raise the CPU quota.*0.05 CPU cores.*100.*app1 is starved of CPU"));
    EXPECT_THAT(problemWith(QString(quota).replace(u"throttled 22"_s, u"throttled 11"_s)),
                Not(ContainsRegex("starved")));
    const QString unified =
        u"Group=/a\ncpu.max:20000 100000\ncpu.stat:nr_periods %1\ncpu.stat:nr_throttled %1\nmemory.max:max\n"
        "memory.high:209715200\nmemory.current:209000000\nmemory.pressure:some avg10=%2 avg60=1.00\n"_s;
    EXPECT_THAT(problemWith(unified.arg(5).arg(0) + unified.arg(15).arg(0)),
                ContainsRegex("0.2 CPU cores.*starved of CPU"));
    EXPECT_THAT(problemWith(unified.arg(5).arg(61.5)), ContainsRegex("200 MiB.*starved of memory"));
    EXPECT_THAT(problemWith(unified.arg(5).arg(0.2)), Not(ContainsRegex("starved")));
}

} // namespace

} // namespace rollcall::test
