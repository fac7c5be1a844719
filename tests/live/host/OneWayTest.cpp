// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// All users of ssh together, as one real sshd sees them. The watch's own requests and its clock are fakes.
#include "alerts/sharing/RecorderLink.h"
#include "host/RemoteRun.h"
#include "host/SshCollection.h"
#include "net/SshTunnel.h"
#include "support/SshServer.h"
#include "support/WaitFor.h"
#include "trust/HostAgreement.h"
#include "unit/watch/Cluster.h"
#include "watch/AnswerFetch.h"
#include "watch/LogTails.h"
#include "watch/MetricsTunnels.h"

#include <QDir>
#include <QTcpServer>
#include <QTcpSocket>

namespace rollcall::test {
namespace {

class OneWay : public WatchTest
{
protected:
    OneWay()
    {
        QDir(m_sshd.path({})).mkpath(u"tools"_s);
        // These hide whatever runs on this machine.
        for (const char *name : {"docker", "sudo", "systemctl", "journalctl", "nginx", "pgrep", "ss", "rollcall"})
            tool(name, "sleep 0.1; echo none >&2; exit 1");
        // Each login notes how many connections sshd has, and what it is told to run.
        tool("login",
             "cd @DIR@; grep -o ': 0100007F:" + QByteArray::number(m_sshd.port(), 16).toUpper().rightJustified(4, '0') +
                 " [0-9A-F:]* 01 ' /proc/net/tcp | sort -u | wc -l >>counts\n"
                 "exec bash -c 'HOME=@DIR@ exec sh < <(tee sent.$$)'");
        m_sshd.write(u"sshd.conf"_s,
                     m_sshd.read(u"sshd.conf"_s) +
                         filled("SetEnv PATH=@DIR@/tools:/usr/bin:/bin\nForceCommand @DIR@/tools/login\n"));
        m_sshd.stop();
        m_sshd.start();
        m_sshd.write(u"access.log"_s, {});
        // Counts each ssh that connects to sshd itself, not through another.
        m_sshd.wrapper(filled("case $* in *ProxyCommand*) ;; *) echo >>@DIR@/tried;; esac"));
        qputenv("PATH", filled("@DIR@:") + m_usualPath);

        m_cluster.publicUrl = QUrl(u"http://127.0.0.99"_s);
        m_cluster.ssh.proxy = u"bastion"_s;
        m_cluster.extras->accessLog.path = m_sshd.path(u"access.log"_s);
        m_cluster.extras->recorder = RecorderSettings{u"bastion"_s, u"production"_s};
        for (Node &node : m_cluster.nodes)
            node.ssh = u"bastion"_s;
        m_replies[hostOf(1)] = FakeHttp::failure(NetFailure::Refused);
    }
    ~OneWay() override
    {
        m_watch.reset();
        qputenv("PATH", m_usualPath);
    }

    QByteArray filled(QByteArray text) const
    {
        return text.replace("@DIR@", QDir::cleanPath(m_sshd.path({})).toUtf8());
    }
    void tool(const char *name, const QByteArray &script)
    {
        const QString path = u"tools/"_s + QLatin1StringView(name);
        m_sshd.write(path, filled("#!/bin/sh\n" + script + '\n'));
        QFile::setPermissions(m_sshd.path(path), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    void refuseKey()
    {
        m_sshd.makeKey(u"stranger"_s);
        m_sshd.configure(u"stranger"_s);
    }
    /// Two clusters on the one machine: only the second has a settings file to read.
    void watchEverything()
    {
        ClusterFile other = makeFile(1);
        other.product = u"wso2-mi"_s;
        other.nodes[0].ssh = u"bastion"_s;
        m_agreements.agreeForThisRun(hostAgreementsFor(other));
        m_agreements.agreeForThisRun(hostAgreementsFor(m_cluster));
        m_agreements.agreeForThisRun({agreementOn(*m_cluster.extras->recorder)});
        m_other = std::make_unique<Watch>(
            other, m_clock, m_http, SecretStores{},
            Watch::Options{.parsesInPlace = true, .sockets = &m_sockets, .agreements = &m_agreements});
        m_other->start();
        make(m_cluster, {.readsLogs = true}).start();
        m_watch->logs().setFollowing(true);
        m_link.emplace(m_clock, *m_cluster.extras->recorder);
    }
    static HostMachine machineAt(const Watch &watch, int node)
    {
        return machineOf(watch.file().settings(TargetId{node}), {});
    }

    /// Lets the clock run, at a pace at which no login misses its deadline.
    bool runUntil(const std::function<bool()> &isDone)
    {
        QTimer pace;
        QObject::connect(&pace, &QTimer::timeout, [this] { m_clock.advance(100ms); });
        pace.start(20ms);
        return waitFor(isDone, 120s);
    }
    /// Lets it run only while there is no ssh. Returns the seconds at which sshd refused a key.
    std::vector<qint64> refusalsWithin(std::chrono::seconds span)
    {
        std::vector<qint64> times;
        for (qint64 second = 0; second <= span.count(); ++second) {
            m_clock.advance(second == 0 ? 0s : 1s);
            for (int turn = 0; turn < 4; ++turn) { // an end is passed on through several events
                QCoreApplication::processEvents();
                EXPECT_TRUE(waitFor([] { return childProcesses() == 1; }));
            }
            const auto tried = std::size_t(m_sshd.read(u"tried"_s).count('\n'));
            EXPECT_TRUE(waitFor([&] { return refusals() >= tried; }));
            times.resize(std::max(times.size(), tried), second);
        }
        return times;
    }
    static qsizetype childProcesses()
    {
        QFile file(u"/proc/thread-self/children"_s);
        return file.open(QFile::ReadOnly) ? file.readAll().count(' ') : -1;
    }
    std::size_t refusals() { return std::size_t(m_sshd.log().count("Connection closed by authenticating user")); }

    QByteArray sent() const
    {
        QByteArray all;
        for (const QString &name : QDir(m_sshd.path({})).entryList({u"sent.*"_s}))
            all += m_sshd.read(name);
        return all;
    }
    int mostConnections() const
    {
        int most = 0;
        for (const QByteArray &line : m_sshd.read(u"counts"_s).split('\n'))
            most = std::max(most, line.toInt());
        return most;
    }

    const QByteArray m_usualPath = qgetenv("PATH");
    SshServer m_sshd;
    ClusterFile m_cluster = makeFile(2);
    std::unique_ptr<Watch> m_other;
    std::optional<RecorderLink> m_link;
};

TEST_F(OneWay, EveryReaderSendsItsAgreedTextWithinTheLimit)
{
    tool("rollcall", "[ $1 != share ] || exec cat");
    watchEverything();
    const auto bundle = m_watch->hosts().collect(machineAt(*m_watch, 0), {u"load"_s});
    bundle->start();
    const Job fetch = AnswerFetch(m_cluster, m_agreements, m_clock)
                          .start(
                              {0, 1}, [](int) {}, [](auto &&) {});

    const auto named = [](const std::vector<HostCommand> &commands, const QString &name) {
        const auto found = std::ranges::find(commands, name, &HostCommand::name);
        return u"\n( %1 ) </dev/null\n"_s.arg(found == commands.end() ? name : found->shell);
    };
    const RecorderSettings &recorder = *m_cluster.extras->recorder;
    QStringList awaited{named(bundle->commands(), u"load"_s),
                        named(tailCommands(machineAt(*m_watch, 0)), u"recent-journal"_s),
                        named(inspectionCommands(machineAt(*m_watch, 1)), u"inspect-unit"_s),
                        named(inspectionCommands(proxyMachineOf(m_cluster)),
                              inspectionCommands(proxyMachineOf(m_cluster)).front().name),
                        named(hostCommands(machineAt(*m_other, 0)), SettingsCommand),
                        m_cluster.extras->accessLog.path,
                        u"exec "_s + sharingCommand(recorder) + u'\n',
                        answersCommand(recorder, u"1970-01-01T00:00:00.000Z"_s, u"1970-01-01T00:00:00.001Z"_s)};
    runUntil([&] {
        awaited.removeIf([all = QString::fromUtf8(sent())](const QString &text) { return all.contains(text); });
        return awaited.isEmpty();
    });
    EXPECT_EQ(awaited.join(u'\n').toStdString(), "");
    EXPECT_EQ(mostConnections(), SshLogins::MostOfOneMachine);
}

TEST_F(OneWay, TheMachinesFiguresComeWithTheLoginForTheLogs)
{
    watchEverything();
    const auto figures = [this] { return m_watch->state()->target(TargetId{0}).facts.machine.orEmpty(); };
    ASSERT_TRUE(runUntil([&] { return figures().at > 0; }));
    EXPECT_GT(figures().cores, 0);
    EXPECT_GT(figures().memoryUsed, 0);
    EXPECT_GT(figures().diskFree, 0);
    for (const QString &name : QDir(m_sshd.path({})).entryList({u"sent.*"_s}))
        EXPECT_TRUE(!m_sshd.read(name).contains("/proc/stat") || m_sshd.read(name).contains("journalctl"));
}

TEST_F(OneWay, AMetricsPortIsReadOnTheLoopbackOfItsMachineOrAtItsContainersAddress)
{
    tool("docker", "echo 'Addresses 127.0.0.77 '");
    for (const QString &address : {u"127.0.0.1"_s, u"127.0.0.77"_s}) {
        QTcpServer port;
        ASSERT_TRUE(port.listen(QHostAddress(address)));
        QObject::connect(&port, &QTcpServer::newConnection, [&port] {
            port.nextPendingConnection()->write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nhere");
        });
        ClusterFile file = makeFile(1);
        file.nodes[0].ssh = u"bastion"_s;
        file.metrics = MetricsSettings{.port = port.serverPort(), .via = u"ssh"_s};
        if (address != u"127.0.0.1")
            file.install = InstallSettings{.kind = InstallSettings::Kind::Docker};
        bool isAgreed = false;
        const auto agreed = [&isAgreed](const HostMachine &, const HostCommand &) { return isAgreed; };
        SshAccess hosts(m_clock, agreed);
        MetricsTunnels tunnels(m_clock, hosts, agreed, u"ssh"_s, [] {});
        const auto ask = [&] {
            tunnels.setFile(file);
            EXPECT_TRUE(runUntil([&] { return tunnels.isSettled(); }));
            HttpRequest request;
            request.url = QUrl(u"http://%1:%2/metrics"_s.arg(hostOf(0)).arg(port.serverPort()));
            request.timeout = 1h;
            ProbeSpec spec;
            spec.request = std::make_shared<const HttpRequest>(request);
            const ProbeSpecPtr routed = tunnels.routed(file.settings(TargetId{0}), std::make_shared<ProbeSpec>(spec));
            std::optional<HttpResult> result;
            const auto client = HttpClient::make(m_clock);
            const auto call = client->start(std::get<0>(routed->request), [&](HttpResult &&got) { result = got; });
            EXPECT_TRUE(runUntil([&] { return result.has_value(); }));
            return result.value_or(HttpResult()).body;
        };
        EXPECT_EQ(ask(), "");
        isAgreed = true;
        EXPECT_EQ(ask(), "here") << address.toStdString();
    }
}

TEST_F(OneWay, ARefusedKeyIsTriedOnceInEachPause)
{
    refuseKey();
    watchEverything();
    EXPECT_THAT(refusalsWithin(26min), testing::ElementsAre(0, 60, 180, 420, 900, 1500));
    EXPECT_THAT(m_link->fault().toStdString(), testing::HasSubstr("none of your keys is accepted"));
    EXPECT_EQ(refusals(), 6U);

    m_sshd.configure();
    m_watch->retryLogins();
    EXPECT_TRUE(runUntil([this] { return sent().contains(sharingCommand(*m_cluster.extras->recorder).toUtf8()); }));
    EXPECT_LT(m_clock.now() - m_begin, 35min) << "it waited for the end of the pause";
}

TEST_F(OneWay, AJumpHostThatRefusesIsTriedOnceForAllMachinesBehindIt)
{
    refuseKey();
    SshAccess access(m_clock, [](const HostMachine &, const HostCommand &) { return true; });
    std::vector<std::unique_ptr<HostCollection>> collections;
    QStringList reasons;
    for (const QString &user : {u"a"_s, u"b"_s, u"c"_s}) {
        HostMachine machine = machineOf(m_cluster.settings(TargetId{0}), u"bastion"_s);
        machine.login = u"%1@127.0.0.1:%2"_s.arg(user).arg(m_sshd.port());
        HostCollection *collection = collections.emplace_back(access.collect(machine, {u"load"_s})).get();
        QObject::connect(collection, &HostCollection::ended,
                         [&reasons](const HostCommand &, const HostOutcome &outcome) { reasons << outcome.reason; });
        collection->start();
    }
    ASSERT_TRUE(waitFor([&] { return reasons.size() == 3; }));
    EXPECT_EQ(reasons.filter(u"through bastion: none of your keys is accepted"_s).size(), 3);
    SshTunnel tunnel(m_clock, u"bastion"_s);
    tunnel.start();
    EXPECT_THAT(refusalsWithin(200s), testing::ElementsAre(0, 60, 180));
}

TEST_F(OneWay, NeitherAStepNorTheTunnelWaitsForReaders)
{
    tool("sysctl", "echo >>hanging; until [ -e go ] || [ ! -e hanging ]; do sleep 0.1; done; echo done");
    SshAccess access(m_clock, [](const HostMachine &, const HostCommand &) { return true; });
    const HostMachine machine = machineOf(m_cluster.settings(TargetId{0}), {});
    const std::vector<HostCommand> hanging{{.name = u"hanging"_s, .shell = u"sysctl"_s, .timeout = 24h}};
    std::vector<std::unique_ptr<SshCollection>> readers;
    int read = 0;
    for (int i = 0; i < 4; ++i) {
        SshCollection *reader = readers.emplace_back(access.prepare(machine, {})).get();
        QObject::connect(reader, &HostCollection::ended, [&read](const HostCommand &, const HostOutcome &outcome) {
            EXPECT_EQ(outcome.status, HostOutcome::Status::Ok) << outcome.reason.toStdString();
            ++read;
        });
        reader->runAndStay(hanging);
    }
    ASSERT_TRUE(waitFor([this] { return m_sshd.read(u"hanging"_s).size() == 2; }));

    RemoteRun step(
        m_clock, u"ab"_s,
        {.login = u"bastion"_s, .shell = u"echo ran; until [ -e end ] || [ ! -e hanging ]; do sleep 0.1; done"_s});
    QByteArray output;
    std::optional<RunStatus> result;
    QObject::connect(&step, &RemoteRun::output, [&output](const QByteArray &bytes) { output += bytes; });
    QObject::connect(&step, &RemoteRun::finished, [&result](RunStatus status) { result = status; });
    step.start(1h);
    ASSERT_TRUE(runUntil([&] { return output == "ran\n"; }));
    EXPECT_EQ(mostConnections(), SshLogins::MostOfOneMachine);
    SshTunnel tunnel(m_clock, u"bastion"_s);
    tunnel.start();
    ASSERT_TRUE(runUntil([&] { return tunnel.state() == SshTunnel::State::Ready; }));
    EXPECT_EQ(read, 0);

    // They take turns in the one place that is left to them, although each would like to stay.
    m_sshd.write(u"go"_s, {});
    ASSERT_TRUE(runUntil([&] { return read == 4; }));
    m_sshd.write(u"end"_s, {});
    ASSERT_TRUE(runUntil([&] { return result.has_value(); }));
    EXPECT_EQ(result, RunStatus::Exited);
    EXPECT_EQ(mostConnections(), SshLogins::MostOfOneMachine + 1);
}

} // namespace
} // namespace rollcall::test
