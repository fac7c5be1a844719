// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Real proxies in their default formats, found and read over a real sshd. The watch's own requests and clock are fakes.
#include "cluster/ExtraSettings.h"
#include "health/model/AccessRound.h"
#include "health/wording/CoverageWording.h"
#include "history/recording/TopicCodec.h"
#include "support/SshServer.h"
#include "support/WaitFor.h"
#include "trust/HostAgreement.h"
#include "unit/watch/Cluster.h"
#include "watch/access/AccessLogReader.h"

#include <QDir>
#include <QJsonDocument>
#include <QTcpServer>
#include <QTcpSocket>

namespace rollcall::test {
namespace {

using testing::HasSubstr;

class AccessLog : public WatchTest
{
protected:
    AccessLog()
    {
        QDir(m_sshd.path({})).mkpath(u"tools"_s);
        // These hide whatever else runs on this machine.
        tool("pgrep", "exec /usr/bin/pgrep -P " + QByteArray::number(QCoreApplication::applicationPid()) + " \"$@\"");
        tool("nginx", "echo 'events {}'");
        for (const char *name : {"docker", "sudo", "ls"})
            tool(name, "echo none >&2; exit 1");
        m_sshd.write(u"sshd.conf"_s, m_sshd.read(u"sshd.conf"_s) + filled("SetEnv PATH=@DIR@/tools:/usr/bin:/bin\n"));
        m_sshd.stop();
        m_sshd.start();
        m_node.listen(QHostAddress::LocalHost);
        QObject::connect(&m_node, &QTcpServer::newConnection, [this] {
            QTcpSocket *socket = m_node.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, [this, socket] { answer(*socket); });
        });
        QTcpServer free;
        free.listen(QHostAddress::LocalHost);
        m_cluster.publicUrl = QUrl(u"http://127.0.0.1:%1"_s.arg(free.serverPort()));
        m_cluster.ssh.proxy = u"bastion"_s;
    }
    ~AccessLog() override
    {
        m_watch.reset();
        m_proxy.kill();
        m_proxy.waitForFinished();
    }

    QByteArray filled(QByteArray text) const
    {
        return text.replace("@DIR@", QDir::cleanPath(m_sshd.path({})).toUtf8())
            .replace("@PORT@", QByteArray::number(m_cluster.publicUrl.port()))
            .replace("@NODE@", QByteArray::number(m_node.serverPort()).prepend("127.0.0.1:"));
    }
    void tool(const char *name, const QByteArray &script)
    {
        const QString path = u"tools/"_s + QLatin1StringView(name);
        m_sshd.write(path, filled("#!/bin/sh\n" + script + '\n'));
        QFile::setPermissions(m_sshd.path(path), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    void shell(const QByteArray &line)
    {
        ASSERT_EQ(QProcess::execute(u"sh"_s, {u"-c"_s, QString::fromUtf8(filled("cd @DIR@ && " + line))}), 0);
    }
    void answer(QTcpSocket &socket)
    {
        const QByteArray request = socket.readAll();
        m_isHanging = request.contains("?hang");
        if (!m_isHanging)
            socket.write(QByteArray("HTTP/1.1 @ A\r\nContent-Length: 0\r\n\r\n")
                             .replace('@', request.contains("?fail") ? "500" : "201"));
    }
    void startProxy(const QByteArray &command, const QByteArray &configuration)
    {
        m_sshd.write(u"proxy.conf"_s, filled(configuration));
        m_proxy.start(u"sh"_s,
                      {u"-c"_s, QString::fromUtf8(filled("cd @DIR@; HOME=@DIR@ TZ=XYZ-5:30 exec " + command))});
        ASSERT_TRUE(
            waitFor([this] { return m_proxy.state() == QProcess::NotRunning || connected()->waitForConnected(200); }));
        ASSERT_NE(m_proxy.state(), QProcess::NotRunning) << m_proxy.readAllStandardError().toStdString();
    }
    void nginx(const QByteArray &logging)
    {
        tool("nginx", "exec /usr/sbin/nginx -e stderr -p @DIR@ -c @DIR@/proxy.conf \"$@\"");
        startProxy("tools/nginx",
                   "daemon off; master_process off; pid nginx.pid; error_log stderr; events {} http { " + logging + R"(
client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
server { listen 127.0.0.1:@PORT@; location / { proxy_pass http://@NODE@; } } })");
    }
    void apache(const QByteArray &logging)
    {
        QByteArray modules;
        for (const char *name : {"mpm_event", "authz_core", "proxy", "proxy_http"})
            modules += QByteArray("LoadModule @_module /usr/lib/apache2/modules/mod_@.so\n").replace('@', name);
        startProxy("/usr/sbin/apache2 -X -d @DIR@ -f @DIR@/proxy.conf", modules + R"(ServerName 127.0.0.1
Listen 127.0.0.1:@PORT@
PidFile apache.pid
ErrorLog error.log
LogFormat "%v:%p %h %l %u %t \"%r\" %>s %O \"%{Referer}i\" \"%{User-Agent}i\"" vhost_combined
CustomLog @DIR@/others.log vhost_combined
<VirtualHost *:@PORT@>
  ServerName 127.0.0.1
  ProxyPass / http://@NODE@/
  )" + logging + "\n</VirtualHost>\n");
    }
    std::unique_ptr<QTcpSocket> connected() const
    {
        auto socket = std::make_unique<QTcpSocket>();
        socket->connectToHost(QHostAddress(QHostAddress::LocalHost), quint16(m_cluster.publicUrl.port()));
        return socket;
    }
    /// Returns when it is logged.
    void post(const QByteArray &query, const QByteArray &agent = "a \"browser\"", const QString &log = u"access.log"_s)
    {
        const qsizetype before = m_sshd.read(log).count("/posts");
        const auto socket = connected();
        socket->write(filled("POST /api/v4/posts?" + query + " HTTP/1.1\r\nHost: 127.0.0.1:@PORT@\r\nUser-Agent: " +
                             agent + "\r\nContent-Length: 0\r\n\r\n"));
        ASSERT_TRUE(waitFor([&] { return std::exchange(m_isHanging, false) || socket->bytesAvailable() > 0; }));
        socket->abort();
        ASSERT_TRUE(waitFor([&] { return m_sshd.read(log).count("/posts") > before; }));
    }
    QByteArray line(int age = 0)
    {
        const QDateTime now =
            m_cluster.extras->accessLog.file.isEmpty() ? QDateTime::currentDateTimeUtc() : m_clock.utc();
        return u"10.0.0.7 - - [%1 +0000] \"POST /api/v4/posts?%2 HTTP/1.1\" 201 5\n"_s
            .arg(now.addSecs(-age).toString(u"dd/MMM/yyyy:hh:mm:ss"))
            .arg(++m_lines)
            .toUtf8();
    }
    void append(const QByteArray &text)
    {
        QFile file(m_sshd.path(u"access.log"_s));
        ASSERT_TRUE(file.open(QFile::Append));
        file.write(text);
    }

    /// The status, and the requests that worked and failed.
    std::string read()
    {
        if (!m_reader) {
            if (m_isAgreed)
                m_agreements.agreeForThisRun(hostAgreementsFor(m_cluster));
            Watch &watch = make(m_cluster, {.sshProgram = m_sshd.wrapper(filled("echo >>@DIR@/logins"))});
            m_runner = std::make_unique<ReaderRunner>(
                watch, m_clock, Watch::Options{.isOneRound = true, .agreements = &m_agreements},
                [this](const QString &, const Fact &fact) { m_told = std::get<AccessFact>(fact); });
            m_reader = &m_runner->add<AccessLogReader>();
            m_runner->readNow(*m_reader);
        }
        m_told = {};
        m_reader->readAt(m_clock.now());
        const QString proxy = m_cluster.targetName(m_cluster.proxyId());
        const bool isRefused = m_runner->isRefused(*m_reader, proxy);
        EXPECT_TRUE(waitFor([&] {
            m_clock.advance(0s);
            return isRefused || !m_runner->isBusy();
        }));
        EXPECT_THAT(QJsonDocument(m_told.counts).toJson().toStdString(),
                    testing::Not(testing::ContainsRegex("0\\.0\\.|browser|\\?")));
        Attempts sum;
        for (const AccessRound &round : AccessRound::allIn(m_told.counts)) {
            EXPECT_NEAR(double(round.to), double(m_clock.utc().toMSecsSinceEpoch()), 120'000);
            for (const auto &[way, each] : round.ways)
                sum += each.attempts;
        }
        return u"%1 %2 %3"_s.arg(StoredTopic::of(m_told)->values.value(u"status").toString())
            .arg(sum.worked)
            .arg(sum.failed())
            .toStdString();
    }
    void expectCounts()
    {
        post("a");
        EXPECT_EQ(read(), "read 1 0");
        post("b");
        post("fail");
        post("rollcall=1", "Rollcall/1");
        EXPECT_EQ(read(), "read 1 1") << m_sshd.read(u"access.log"_s).toStdString();
    }
    void expectGivingUp()
    {
        post("hang");
        const QByteArray last = m_sshd.read(u"access.log"_s).trimmed().split('\n').back();
        AccessEntry entry;
        AccessParser().read(last, entry);
        EXPECT_TRUE(entry.isGivenUp) << last.toStdString();
    }
    void expectEachLineOnce()
    {
        const QByteArray half = line();
        append(line(1000) + line() + half.left(50));
        EXPECT_EQ(read(), "read 1 0");
        append(half.mid(50));
        shell("cp access.log access.log.1 && : >access.log");
        append(line().repeated(9));
        EXPECT_EQ(read(), "read 10 0");
        append(line());
        shell("mv access.log access.log-20270101");
        append(line());
        EXPECT_EQ(read(), "read 2 0");
        shell("rm access.log");
        append(line());
        EXPECT_EQ(read(), "sampled 1 0");
        append(line() + QByteArray(AccessLogReader::Budget, 'x') + '\n' + line());
        EXPECT_EQ(read(), "sampled 1 0");
    }
    std::string gapsAfter(Milliseconds time)
    {
        m_clock.advance(time);
        return coverageLine(Wording(), *m_watch->state()).toStdString();
    }

    SshServer m_sshd;
    QTcpServer m_node;
    QProcess m_proxy;
    ClusterFile m_cluster = makeFile(1);
    std::unique_ptr<ReaderRunner> m_runner;
    AccessLogReader *m_reader = nullptr;
    AccessFact m_told;
    bool m_isHanging = false;
    int m_lines = 0;
};

TEST_F(AccessLog, OfNginxAcrossItsRotation)
{
    nginx("access_log @DIR@/access.log;");
    expectCounts();
    shell("mv access.log access.log.1 && : >access.log");
    EXPECT_EQ(read(), "read 0 0");
    post("c", "a", u"access.log.1"_s);
    shell("rm access.log && kill -USR1 $(cat nginx.pid)");
    ASSERT_TRUE(waitFor([this] { return QFile::exists(m_sshd.path(u"access.log"_s)); }));
    post("d");
    EXPECT_EQ(read(), "read 2 0");
    expectGivingUp();
}

TEST_F(AccessLog, OfNginxInItsOwnFormat)
{
    nginx(
        R"(log_format own escape=json '{"a":"$http_user_agent","s":$status,' '"t":"$time_iso8601","r":"$request"}'; access_log @DIR@/access.log own;)");
    expectCounts();
}

TEST_F(AccessLog, OfHaProxy)
{
    m_cluster.extras->accessLog.path = m_sshd.path(u"access.log"_s);
    startProxy("/usr/sbin/haproxy -f @DIR@/proxy.conf >access.log", R"(listen chat
  log stdout local0
  mode http
  option httplog
  option abortonclose
  bind 127.0.0.1:@PORT@
  server a @NODE@
)");
    expectCounts();
    expectGivingUp();
}

TEST_F(AccessLog, OfHaProxyWithSeveralFiles)
{
    m_cluster.extras->accessLog.path = m_sshd.path(u"access.log"_s);
    shell("mkdir conf.d");
    startProxy("/usr/sbin/haproxy -f @DIR@/proxy.conf -f @DIR@/conf.d >access.log", R"(listen chat
  log stdout format raw local0
  mode http
  log-format "%ST %ci %{+Q}r %tr %Ta"
  bind 127.0.0.1:@PORT@
  server a @NODE@
)");
    expectCounts();
}

TEST_F(AccessLog, OfApache)
{
    apache("CustomLog @DIR@/access.log vhost_combined");
    expectCounts();
}

TEST_F(AccessLog, OfApacheBesideALogWithoutStatus)
{
    apache(R"(CustomLog @DIR@/ciphers.log \
    "%t %h \"%r\" %b"
  LogFormat "%>s %t %h \"%r\""
  TransferLog @DIR@/access.log)");
    expectCounts();
}

TEST_F(AccessLog, ACommandThatHasChangedIsAskedForAgain)
{
    m_cluster.extras->accessLog.path = m_sshd.path(u"access.log"_s);
    m_isAgreed = false;
    Agreement all = hostAgreementsFor(m_cluster).front();
    const QString present = all.name;
    all.name.remove(uR"(|TransferLog|"%)"_s);
    ASSERT_NE(all.name, present);
    m_agreements.agreeForThisRun({all});
    EXPECT_FALSE(awaitedHostAgreements(m_cluster, m_agreements).empty());
    append(line());
    EXPECT_EQ(read(), "not_agreed 0 0");
}

TEST_F(AccessLog, OfCaddy)
{
    append({});
    startProxy("caddy run --adapter caddyfile --config @DIR@/proxy.conf", R"({
  admin off
}
http://127.0.0.1:@PORT@ {
  bind 127.0.0.1
  log {
    output file @DIR@/access.log
  }
  reverse_proxy @NODE@
}
)");
    expectCounts();
    expectGivingUp();
}

TEST_F(AccessLog, OfAStandInForDocker)
{
    tool("docker", "case $1 in ps) printf 'db postgres:15\\nfront nginx:alpine\\n';; logs) [ $7 = front ] && cat "
                   "@DIR@/access.log;; esac");
    const QByteArray stamp = QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-ddThh:mm:ss.00000000").toUtf8();
    append(stamp + "1Z " + line());
    EXPECT_EQ(read(), "read 1 0");
    append(stamp + "2Z " + line() + stamp + "3Z " + line());
    EXPECT_EQ(read(), "read 2 0");
}

TEST_F(AccessLog, EachLineCountsOnceOverSsh)
{
    shell("ln -s . \"it's a\"");
    m_cluster.extras->accessLog.path = m_sshd.path(u"it's a/access.log"_s);
    expectEachLineOnce();
    EXPECT_EQ(m_sshd.read(u"logins"_s), "\n");
    m_sshd.endSessions();
    read();
    append(line());
    EXPECT_EQ(read(), "read 1 0");
}

TEST_F(AccessLog, EachLineCountsOnceInALocalFile)
{
    m_cluster.extras->accessLog.file = m_sshd.path(u"access.log"_s);
    expectEachLineOnce();
}

TEST_F(AccessLog, OfErrorsAloneCountsOnlyARunOfServerErrors)
{
    m_cluster.extras->accessLog.file = m_sshd.path(u"access.log"_s);
    append(line().replace(" 201 ", " 403 ").repeated(4) + line().replace(" 201 ", " 500 "));
    EXPECT_EQ(read(), "off 0 1");
    EXPECT_TRUE(m_told.hasOnlyErrors);
    append(line().replace(" 201 ", " 502 ").repeated(9));
    EXPECT_EQ(read(), "read 0 9");
    append(line());
    EXPECT_EQ(read(), "read 1 0");
}

TEST_F(AccessLog, WaitsForItsOwnAgreementAndAfterAFailure)
{
    nginx("access_log off;");
    m_isAgreed = false;
    m_agreements.agreeForThisRun({agreementOn(proxyMachineOf(m_cluster))});
    EXPECT_TRUE(awaitedHostAgreements(m_cluster, m_agreements).empty());
    EXPECT_EQ(read(), "not_agreed 0 0");
    m_agreements.agreeForThisRun(hostAgreementsFor(m_cluster));
    EXPECT_EQ(read(), "off 0 0");
    read();
    EXPECT_EQ(m_sshd.read(u"logins"_s), "\n");
    m_sshd.stop();
    m_clock.advance(2min);
    EXPECT_EQ(read(), "failed 0 0");
}

TEST_F(AccessLog, NamesTheGroupIfAccessIsDenied)
{
    append(line());
    m_cluster.extras->accessLog.path = m_sshd.path(u"access.log"_s);
    tool("tail", "echo 'tail: Permission denied' >&2; exit 1");
    tool("sudo", "echo 'sudo: a password is required' >&2; exit 1");
    EXPECT_EQ(read(), "no_access 0 0");
    EXPECT_THAT(accessLogNote(m_told, Wording()).toStdString(), HasSubstr("usually adm"));
}

TEST_F(AccessLog, AWatchSaysWhatItCannotRead)
{
    m_cluster.extras->accessLog.file = m_sshd.path(u"access.log"_s);
    make(m_cluster, {.readsLogs = true}).start();
    EXPECT_THAT(gapsAfter(20s), HasSubstr("access log (no log was found"));
    append("GET /a was fine\n");
    EXPECT_THAT(gapsAfter(1min), HasSubstr("access log (the format is not understood"));
    append(line());
    EXPECT_THAT(gapsAfter(4min), testing::Not(HasSubstr("access log")));
    EXPECT_THAT(gapsAfter(2min), HasSubstr("access log (the proxy does not log"));
    m_cluster.extras->accessLog = {.enabled = false};
    m_watch->setFile(m_cluster);
    EXPECT_THAT(gapsAfter(20s), testing::Not(HasSubstr("access log")));
}

TEST_F(AccessLog, ASingleRoundReadsAtItsBeginning)
{
    m_cluster.extras->accessLog.file = m_sshd.path(u"access.log"_s);
    append(line());
    runRound(m_cluster);
    EXPECT_THAT(coverageOf(*m_watch->state()), testing::Contains(Coverage{Aspect::AccessLog}));
    EXPECT_FALSE(m_watch->readers().isBusy());
}

} // namespace
} // namespace rollcall::test
