// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What hosts print, and the command that makes them print it.
#include "AuditScenario.h"
#include "audit/KernelValues.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

HostFacts factsOf(const QString &text)
{
    HostAnswers answers;
    answers.add(u"app1"_s, text);
    const HostFacts *host = answers.host(u"app1"_s);
    return host ? *host : HostFacts{};
}

TargetState nodeWith(const QString &name, const QString &path)
{
    TargetState node;
    node.settings.name = name;
    node.settings.url = QUrl(u"http://10.0.0.1:8065"_s);
    node.settings.gossip = GossipSettings{};
    node.settings.install = {InstallSettings::Kind::Tarball, path, u"mattermost"_s};
    return node;
}

/// Stands in for a tool that needs systemd or a container engine.
void writeTool(const QTemporaryDir &folder, const QString &name, const QByteArray &script)
{
    QFile file(folder.filePath(name));
    ASSERT_TRUE(file.open(QFile::WriteOnly));
    file.write("#!/bin/sh\n" + script);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

QString runInShell(const QTemporaryDir &tools, const QString &command)
{
    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, QString(tools.path() + u':' + environment.value(u"PATH"_s)));
    environment.insert(u"LANG"_s, u"de_DE.UTF-8"_s); // what is read is English all the same
    shell.setProcessEnvironment(environment);
    shell.start(u"sh"_s, {u"-c"_s, command});
    EXPECT_TRUE(shell.waitForFinished(30000));
    return QString::fromUtf8(shell.readAllStandardOutput());
}

bool has(const char *tool)
{
    return !QStandardPaths::findExecutable(QString::fromLatin1(tool)).isEmpty() ||
           !QStandardPaths::findExecutable(QString::fromLatin1(tool), {u"/usr/sbin"_s, u"/sbin"_s}).isEmpty();
}

} // namespace

TEST(HostCommand, ItsOutputIsUnderstood)
{
    const QTemporaryDir tools;
    const QTemporaryDir home;
    writeTool(tools, u"systemctl"_s,
              "case \"$*\" in *MainPID*) echo " + QByteArray::number(QCoreApplication::applicationPid()) +
                  ";; *) printf 'LoadState=loaded\\nActiveState=active\\nNRestarts=2\\nUnitFileState=enabled\\n"
                  "AmbientCapabilities=\\n';; esac");
    writeTool(tools, u"timedatectl"_s, "echo NTPSynchronized=yes");
    ASSERT_TRUE(QDir(home.path()).mkpath(u"it's here/data"_s));
    // What the shell could take for its own does no harm.
    const QString name = u"-app 1's $(touch \"x\")"_s;
    const TargetState node = nodeWith(name, home.filePath(u"it's here"_s));

    HostAnswers answers;
    const HostAnswers::Taken taken = answers.add({}, runInShell(tools, hostCommand(node)));
    EXPECT_EQ(taken.hosts, QStringList{HostAnswers::printedName(name)});
    EXPECT_FALSE(taken.isWithout);
    const HostFacts *host = answers.host(name);
    ASSERT_NE(host, nullptr);
    EXPECT_EQ(host->activeState, u"active"_s);
    EXPECT_EQ(host->unitFileState, u"enabled"_s);
    EXPECT_EQ(host->restarts, 2);
    EXPECT_EQ(host->isClockSynchronized, true);
    EXPECT_GT(host->openFileLimit.value_or(0), 0);
    EXPECT_GT(host->processLimit.value_or(0), 0);
    EXPECT_GT(host->openFiles.value_or(0), 2);
    EXPECT_GT(host->processors.value_or(0), 0);
    EXPECT_TRUE(host->load);
    EXPECT_GT(host->memoryMiB.value_or(0), 0);
    EXPECT_GT(host->availableMemoryMiB.value_or(0), 0);
    const HostDisk *disk = host->diskOf(dataPathOf(node));
    ASSERT_NE(disk, nullptr);
    EXPECT_EQ(disk->path, home.filePath(u"it's here/data"_s));
    EXPECT_FALSE(disk->type.isEmpty());
    EXPECT_TRUE(disk->freeMiB);
    EXPECT_TRUE(disk->usedPercent);
    if (has("sysctl"))
        EXPECT_TRUE(host->kernel.contains(u"kernel.random.boot_id"_s));
    if (has("ss"))
        EXPECT_EQ(host->askedPorts, (std::vector<int>{8065, 8074}));
    EXPECT_EQ(host->mayUseLowPorts, false); // of the unit; there is no program to ask
}

TEST(HostCommand, AsksAContainerThroughItsProcess)
{
    const QTemporaryDir tools;
    writeTool(tools, u"docker"_s,
              "case \"$*\" in *Pid*) echo " + QByteArray::number(QCoreApplication::applicationPid()) +
                  ";; *) printf 'ActiveState=running\\nNRestarts=0\\nUnitFileState=always\\n';; esac");
    writeTool(tools, u"timedatectl"_s, "exit 1");
    writeTool(tools, u"chronyc"_s, "echo 'Leap status     : Normal'");
    TargetState node = nodeWith(u"app1"_s, u"/usr"_s);
    node.settings.install.kind = InstallSettings::Kind::Docker;
    HostAnswers answers;
    answers.add({}, runInShell(tools, hostCommand(node)));
    const HostFacts *host = answers.host(u"app1"_s);
    ASSERT_NE(host, nullptr);
    EXPECT_EQ(host->activeState, u"running"_s);
    EXPECT_EQ(host->unitFileState, u"always"_s);
    EXPECT_EQ(host->isClockSynchronized, true);
    const HostDisk *disk = host->diskOf(u"/usr"_s);
    ASSERT_NE(disk, nullptr);
    EXPECT_EQ(disk->path, u"/usr"_s);
}

TEST(HostCommand, TellsNothingWhereTheToolsFail)
{
    const QTemporaryDir tools;
    for (const QString &name : {u"systemctl"_s, u"timedatectl"_s, u"chronyc"_s})
        writeTool(tools, name, "echo 'System has not been booted with systemd as init system.' >&2; exit 1");
    HostAnswers answers;
    answers.add({}, runInShell(tools, hostCommand(nodeWith(u"app1"_s, u"/nowhere/at all"_s))));
    const HostFacts *host = answers.host(u"app1"_s);
    ASSERT_NE(host, nullptr);
    EXPECT_EQ(host->activeState, u""_s);
    EXPECT_EQ(host->openFileLimit, std::nullopt);
    EXPECT_EQ(host->openFiles, std::nullopt);
    EXPECT_EQ(host->isClockSynchronized, std::nullopt);
    EXPECT_EQ(host->mayUseLowPorts, std::nullopt);
    EXPECT_EQ(host->diskOf(u"/nowhere/at all"_s), nullptr);
}

TEST(HostCommand, APasteThatIsCutOrWrappedSaysNothingOfTheInstallation)
{
    const QTemporaryDir tools;
    writeTool(tools, u"python3"_s, "echo 'Site.dataFolder=/srv/storage/up loads'");
    TargetState server = nodeWith(u"app1"_s, u"/opt/mattermost"_s);
    server.settings.product = u"mattermost"_s;
    const QString whole = runInShell(tools, hostCommand(server));
    const auto folderIn = [](const QString &node, const QString &text) {
        HostAnswers answers;
        const bool isWhole = answers.add(node, text).incomplete.isEmpty();
        const HostFacts *host = answers.host(u"app1"_s);
        return QString((host ? host->installation.dataFolder : QString()) + (isWhole ? u""_s : u"incomplete"_s));
    };
    EXPECT_EQ(folderIn({}, QString(whole).replace(u"\n"_s, u"  \r\n"_s)), u"/srv/storage/up loads");
    EXPECT_EQ(folderIn({}, whole.left(whole.indexOf(u"/up loads"))), u"incomplete");
    EXPECT_EQ(folderIn({}, QString(whole).replace(u"/up loads"_s, u"\n/up loads"_s)), u"incomplete");
    EXPECT_EQ(folderIn(u"app1"_s, whole.mid(whole.indexOf(u"Site.dataFolder"))), u"incomplete");
}

TEST(HostCommand, AsksForEveryKernelValueThatIsJudged)
{
    HostFacts host{.memoryMiB = 1};
    static const QRegularExpression name(u"\\b(net|vm)(\\.[a-z0-9_]+)+"_s);
    const QString command = hostCommand(nodeWith(u"app1"_s, u"/opt/mattermost"_s));
    for (auto each = name.globalMatch(command); each.hasNext();)
        host.kernel.insert(each.next().captured(), u"1 1"_s);
    host.kernel.insert(u"vm.min_free_kbytes"_s, u"1"_s);
    EXPECT_TRUE(judgeKernel(host).isKnown);
    EXPECT_TRUE(unreservedPorts(host, {8065}));
}

TEST(HostCommand, KnowsWhereTheFilesAre)
{
    TargetState node = nodeWith(u"app1"_s, u"/opt/mattermost"_s);
    EXPECT_EQ(dataPathOf(node), u"/opt/mattermost/data"_s);
    ConfigFact config;
    config.values.insert(u"FileSettings.Directory"_s, u"./files/"_s);
    node.facts.config = Known<ConfigFact>{config, {}, u"config"_s, true};
    EXPECT_EQ(dataPathOf(node), u"/opt/mattermost/files"_s);
    node.facts.config->value.values.insert(u"FileSettings.Directory"_s, u"/srv/mm/"_s);
    EXPECT_EQ(dataPathOf(node), u"/srv/mm"_s);
}

TEST(HostAnswers, SeveralOutputsAtOnceAreToldApart)
{
    HostAnswers answers;
    const HostAnswers::Taken taken =
        answers.add({}, AuditScenario::hostText(1) + u"user@app2:~$ \n"_s +
                            AuditScenario::hostText(2).replace(u"NTPSynchronized=yes"_s, u"NTPSynchronized=no"_s));
    EXPECT_EQ(taken.hosts, (QStringList{u"app1"_s, u"app2"_s}));
    EXPECT_EQ(answers.host(u"app1"_s)->isClockSynchronized, true);
    EXPECT_EQ(answers.host(u"app2"_s)->isClockSynchronized, false);
    EXPECT_EQ(answers.host(u"app3"_s), nullptr);
}

TEST(HostAnswers, OneHostDoesNotSpeakForAnother)
{
    HostAnswers answers;
    answers.add({}, AuditScenario::hostText(2));
    const HostFacts before = *answers.host(u"app2"_s);
    const HostAnswers::Taken taken =
        answers.add(u"app1"_s, AuditScenario::hostText(1) + u"== rollcall host app2\nProcessors=1\n"
                                                            "NTPSynchronized=no\n== rollcall end app2\n"_s);
    EXPECT_EQ(*answers.host(u"app2"_s), before);
    EXPECT_NE(answers.host(u"app1"_s), nullptr);
    EXPECT_EQ(taken.hosts, QStringList{u"app1"_s});
    EXPECT_EQ(taken.others, QStringList{u"app2"_s});

    HostAnswers wrong;
    EXPECT_EQ(wrong.add(u"app1"_s, AuditScenario::hostText(2)).lines, 0);
    EXPECT_TRUE(wrong.isEmpty());
}

TEST(HostAnswers, ANewOutputTakesTheOldOnesPlace)
{
    HostAnswers answers;
    answers.add({}, AuditScenario::hostText(1));
    answers.add({}, u"== rollcall host app1\nProcessors=8\n== rollcall end app1\n"_s);
    EXPECT_EQ(answers.host(u"app1"_s)->processors, 8);
    EXPECT_TRUE(answers.host(u"app1"_s)->disks.empty());
    // One tool more adds to it.
    answers.add(u"app1"_s, u"NTPSynchronized=yes"_s);
    EXPECT_EQ(answers.host(u"app1"_s)->processors, 8);
    EXPECT_EQ(answers.host(u"app1"_s)->isClockSynchronized, true);
}

TEST(HostAnswers, LinesOfNobodyAreNotGuessedAt)
{
    HostAnswers answers;
    EXPECT_TRUE(answers.add({}, u"NTPSynchronized=yes\n"_s).isWithout);
    EXPECT_TRUE(answers.isEmpty());
    EXPECT_FALSE(answers.add({}, u"hello\n"_s).isWithout);
}

TEST(HostAnswers, UnderstandsEachToolByItself)
{
    EXPECT_EQ(factsOf(u"               Local time: Fri 2026-11-20 20:00:00 UTC\nSystem clock synchronized: no\n"_s)
                  .isClockSynchronized,
              false);
    EXPECT_EQ(factsOf(u"Leap status     : Not synchronised"_s).isClockSynchronized, false);
    EXPECT_EQ(factsOf(u"Max open files            unlimited            unlimited            files"_s).openFileLimit,
              HostFacts::Unlimited);
    EXPECT_EQ(factsOf(u"/opt/mattermost/bin/mattermost cap_net_bind_service=ep"_s).mayUseLowPorts, true);
    EXPECT_EQ(factsOf(u"LISTEN 0 4096 [::]:8074 [::]:*"_s).listeners,
              (std::vector<HostListener>{{false, u"[::]"_s, 8074}}));

    const HostFacts plain = factsOf(u"Filesystem     1048576-blocks   Used Available Capacity Mounted on\n"
                                    "/dev/sda1             100000M 28000M    70945M      28% /\n"
                                    "nas:/mm               100000M 28000M      945M      99% /opt/my data\n"_s);
    ASSERT_EQ(plain.disks.size(), 2U);
    EXPECT_EQ(plain.diskOf(u"/opt/mattermost"_s)->freeMiB, 70945);
    EXPECT_EQ(plain.diskOf(u"/opt/my data/files"_s)->freeMiB, 945);
    EXPECT_EQ(plain.diskOf(u"/opt/my database"_s)->freeMiB, 70945); // beside it, not in it
    EXPECT_EQ(factsOf(u"Filesystem 1K-blocks Used Available Use% Mounted on\n/dev/sda1 4096000 1 2048000 1% /\n"_s)
                  .disks.at(0)
                  .freeMiB,
              2000);
    EXPECT_EQ(
        factsOf(u"Filesystem Size Used Avail Use% Mounted on\r\n/dev/sda1 98G 1G 1.5G 1% /\r\n"_s).disks.at(0).freeMiB,
        1536);
    EXPECT_EQ(factsOf(u"Filesystem Inodes IUsed IFree IUse% Mounted on\n/dev/sda1 100 97 3 97% /\n"_s)
                  .disks.at(0)
                  .usedInodesPercent,
              97);
}

TEST(HostAnswers, NoTextMakesThemFail)
{
    const QString whole = AuditScenario::hostText(1);
    for (qsizetype length = 0; length < whole.size(); length += 7)
        factsOf(whole.left(length));
    QRandomGenerator random(7);
    for (int i = 0; i < 300; ++i) {
        QString text = whole;
        for (int change = 0; change < 20; ++change)
            text[random.bounded(text.size())] = QChar(random.bounded(0x2100));
        factsOf(text);
    }
    const HostFacts hostile = factsOf(u"Max open files 99999999999999999999 1 files\nProcessors=-4\nLoadAverage=nan\n"
                                      "NRestarts=99999999999\nOpenFiles=0x10\nMemTotal: 1e9 kB\n"
                                      "LISTEN 0 0 :8074 *:*\nLISTEN 0 0 *:99999999999 *:*\n"_s);
    EXPECT_EQ(hostile, HostFacts{});
    EXPECT_LE(factsOf(QString(u"net.a.b = 1\n"_s).repeated(100000)).kernel.size(), 1);
    QString many = u"Filesystem Avail Mounted on\n"_s;
    for (int i = 0; i < 5000; ++i)
        many += u"x 1 /a%1\n"_s.arg(i);
    EXPECT_LE(factsOf(many).disks.size(), 256U);
}

TEST(KernelValues, JudgesAsTheDocumentsDo)
{
    HostFacts host = factsOf(AuditScenario::hostText(1));
    EXPECT_TRUE(judgeKernel(host).isKnown);
    EXPECT_TRUE(judgeKernel(host).differences.empty());
    // Better than recommended is fine.
    host.kernel[u"net.core.somaxconn"_s] = u"65535"_s;
    host.kernel[u"net.ipv4.tcp_rmem"_s] = u"4096 131072 33554432"_s;
    EXPECT_TRUE(judgeKernel(host).differences.empty());
    host.kernel[u"net.core.somaxconn"_s] = u"128"_s;
    host.kernel[u"net.ipv4.ip_local_port_range"_s] = u"32768 60999"_s;
    host.memoryMiB = 64 * 1024;
    QStringList names;
    for (const KernelDifference &each : judgeKernel(host).differences)
        names.append(each.name);
    EXPECT_EQ(names,
              (QStringList{u"net.core.somaxconn"_s, u"net.ipv4.ip_local_port_range"_s, u"vm.min_free_kbytes"_s}));
    host.kernel.remove(u"net.core.default_qdisc"_s);
    EXPECT_FALSE(judgeKernel(host).isKnown);
}

TEST(KernelValues, FindsPortsThatAnotherConnectionMayTake)
{
    HostFacts host;
    const std::vector<int> ports{8065, 8067, 8074};
    EXPECT_EQ(unreservedPorts(host, ports), std::nullopt);
    host.kernel = {{u"net.ipv4.ip_local_port_range"_s, u"1025 65000"_s},
                   {u"net.ipv4.ip_local_reserved_ports"_s, u""_s}};
    EXPECT_EQ(unreservedPorts(host, ports), ports);
    host.kernel[u"net.ipv4.ip_local_reserved_ports"_s] = u"8060-8070,9000"_s;
    EXPECT_EQ(unreservedPorts(host, ports), std::vector<int>{8074});
    host.kernel[u"net.ipv4.ip_local_port_range"_s] = u"32768 60999"_s; // the kernel's own leaves them alone
    EXPECT_EQ(unreservedPorts(host, ports), std::vector<int>{});
}
