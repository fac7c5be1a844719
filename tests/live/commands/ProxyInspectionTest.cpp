// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A real nginx or HAProxy in front of the built-in cluster, inspected over a real sshd.
#include "NginxFront.h"

#include "support/SshServer.h"

#include <QDir>
#include <QTimer>
#include <gmock/gmock.h>
#include <list>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

namespace {

class ProxyInspection : public testing::Test
{
protected:
    ProxyInspection()
    {
        QDir(m_sshd.path({})).mkpath(u"tools"_s);
        m_sshd.write(u"tools/nginx"_s,
                     filledIn("#!/bin/sh\necho >>@DIR@/calls\n"
                              "exec /usr/sbin/nginx -e stderr -p @DIR@ -c @DIR@/proxy.conf \"$@\"\n"));
        QFile::setPermissions(m_sshd.path(u"tools/nginx"_s), QFile::ReadOwner | QFile::ExeOwner);
        m_sshd.write(u"sshd.conf"_s,
                     m_sshd.read(u"sshd.conf"_s) + filledIn("SetEnv PATH=@DIR@/tools:/usr/bin:/bin HOME=@DIR@\n"));
        m_sshd.stop();
        m_sshd.start();
        m_sshd.wrapper(filledIn("echo used >>@DIR@/logins"));
        m_demo.file();
        m_file = withPatience(m_demo.json());
        m_file.remove(u"canary");
        m_file.insert(u"publicUrl", u"http://127.0.0.1:%1"_s.arg(m_port));
        m_file.insert(u"ssh", QJsonObject{{u"proxy"_s, u"bastion"_s}});
        QJsonObject rules = m_file.value(u"rules").toObject();
        rules.insert(u"severity", QJsonObject{{u"proxy.origin_refused"_s, u"info"_s}});
        m_file.insert(u"rules", rules);
        for (const QJsonValue node : m_file.value(u"nodes").toArray())
            m_nodes << QUrl(node[u"url"].toString());
    }
    ~ProxyInspection() override { stop(); }

    QByteArray filledIn(QByteArray text) const
    {
        for (int i = 0; i < m_nodes.size(); ++i)
            text.replace(u"@%1@"_s.arg(i + 1).toUtf8(), m_nodes[i].authority().toUtf8());
        return text.replace("@DIR@", QDir::cleanPath(m_sshd.path({})).toUtf8())
            .replace("@PORT@", QByteArray::number(m_port));
    }
    void stop()
    {
        m_proxy.terminate(); // nginx then ends its workers
        m_proxy.waitForFinished();
        m_clients.clear();
    }
    void start(const QByteArray &configuration, const QString &program, const QStringList &arguments = {})
    {
        stop();
        m_sshd.write(u"proxy.conf"_s, filledIn(configuration));
        m_proxy.start(program, arguments);
        ASSERT_TRUE(waitUntil([this] { return send({}); })) << m_proxy.readAllStandardError().toStdString();
        m_clients.clear();
    }
    void nginx(const QByteArray &right = {}, const QByteArray &wrong = {})
    {
        start(QByteArray(R"(daemon off; master_process off; pid nginx.pid;
error_log @DIR@/error.log;
events { worker_connections 512; }
http {
  access_log off; client_body_temp_path tmp;
  proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
  upstream nodes { server @1@; server @2@; server @3@; }
  server {
    listen 127.0.0.1:@PORT@; client_max_body_size 100M; proxy_read_timeout 600s;
    location / {
      proxy_pass http://nodes; proxy_http_version 1.1; proxy_set_header Host $http_host;
      proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;
      add_header X-Upstream $upstream_addr always;
    }
  }
})")
                  .replace(right, wrong),
              m_sshd.path(u"tools/nginx"_s));
    }
    void haproxy(const QByteArray &right, const QByteArray &wrong)
    {
        m_file.insert(u"proxy", QJsonObject{{u"kind"_s, u"haproxy"_s}, {u"socket"_s, m_sshd.path(u"s"_s)}});
        start(QByteArray(R"(global
  maxconn 200
  stats socket @DIR@/s level admin
listen mattermost
  mode http
  bind 127.0.0.1:@PORT@
  balance roundrobin
  http-response set-header X-Server %s
  default-server check inter 100ms
  timeout check 30s
  timeout connect 30s
  server node1 @1@
  server node2 @2@
  server node3 @3@
)")
                  .replace(right, wrong),
              u"/usr/sbin/haproxy"_s, {u"-f"_s, m_sshd.path(u"proxy.conf"_s)});
    }
    /// The connection stays open.
    bool send(const QByteArray &request)
    {
        QTcpSocket &socket = m_clients.emplace_back();
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), m_port);
        const bool isOpen = socket.waitForConnected(200);
        if (isOpen && socket.write(request) > 0)
            socket.flush();
        return isOpen;
    }
    QByteArray wrongPort() const { return m_nodes[2].host().toUtf8() + ':' + QByteArray::number(freePort()); }

    std::unique_ptr<Program> run(const QStringList &arguments)
    {
        m_sshd.write(u"cluster.json"_s, QJsonDocument(m_file).toJson());
        return std::make_unique<Program>(
            arguments + QStringList{m_sshd.path(u"cluster.json"_s), u"--json"_s},
            QStringList{u"PATH="_s + m_sshd.path({}) + u':' + qEnvironmentVariable("PATH")});
    }
    QJsonObject check(const QStringList &options = {u"--trust"_s})
    {
        const auto program = run(QStringList{u"check"_s} + options);
        EXPECT_GE(program->status(), 0);
        m_said = program->out.toStdString() + program->errors.toStdString();
        return program->json();
    }
    void expectProblem(const char *headline, const char *step, const QStringList &options = {u"--trust"_s})
    {
        const QJsonObject report = check(options);
        EXPECT_EQ(report[u"problems"].toArray().size(), 1) << m_said;
        EXPECT_THAT(report[u"headline"].toString().toStdString(), HasSubstr(headline)) << m_said;
        EXPECT_THAT(report[u"problems"][0][u"advice"][0][u"text"].toString().toStdString(), HasSubstr(step));
    }
    void expectMended()
    {
        nginx();
        EXPECT_EQ(check().value(u"state"), u"ok"_s) << m_said;
        EXPECT_THAT(m_said, Not(HasSubstr("ssh.proxy")));
    }

    const quint16 m_port = freePort();
    DemoProgram m_demo;
    SshServer m_sshd;
    QProcess m_proxy;
    QJsonObject m_file;
    QList<QUrl> m_nodes;
    std::list<QTcpSocket> m_clients;
    std::string m_said;
};

TEST_F(ProxyInspection, NamesTheFaultsOfNginxUntilTheyAreMended)
{
    nginx("connections 512", "connections 8");
    ASSERT_TRUE(waitUntil([this] {
        send("GET / HTTP/1.1\r\n");
        return m_sshd.read(u"error.log"_s).contains("not enough");
    }));
    expectProblem("worker_connections is 8", "Raise worker_connections");
    EXPECT_THAT(m_said, HasSubstr("\"critical\""));

    nginx("@3@", wrongPort());
    expectProblem("wrong port for node3", qPrintable(u"to %1."_s.arg(m_nodes[2].port())));

    nginx("client_max_body_size 100M;", "");
    send("POST /api/v4/files?filename=salaries HTTP/1.1\r\nHost: a\r\nContent-Length: 2000000\r\n\r\n");
    expectProblem("client_max_body_size", "Set client_max_body_size to");
    EXPECT_THAT(m_said, Not(HasSubstr("salaries")));
    expectMended();
}

TEST_F(ProxyInspection, ARuleThatTurnsUsersAwayIsNamedInTheWordsOfNginx)
{
    nginx("location / {", "location / { deny all;");
    const auto watch = run({u"watch"_s, u"--trust"_s, u"--no-retry"_s});
    EXPECT_TRUE(waitUntil([&] { return watch->out.contains("turns requests away: access forbidden by rule"); }))
        << watch->out.toStdString();
}

TEST_F(ProxyInspection, AProxyThatRunsIsNotCalledDown)
{
    nginx();
    m_file.insert(u"publicUrl", u"http://127.0.0.9:%1"_s.arg(m_port));
    expectProblem("The public address does not answer: nginx listens, but", "a firewall or security group");
    EXPECT_THAT(m_said, HasSubstr("can connect to node1, node2 and node3"));
    m_file.insert(u"publicUrl", u"http://127.0.0.1:%1"_s.arg(freePort()));
    expectProblem("nginx runs, but does not listen on its port", "correct its listen line");
    m_file.remove(u"ssh");
    expectProblem("The public address does not answer: connection refused", "whether it runs");
}

TEST_F(ProxyInspection, ASlowStartUpFileIsNotTakenForAFirewall)
{
    m_sshd.write(u".bashrc"_s, "[ \"$LC_ALL\" != C ] || sleep 5\n"); // the login itself stays quick
    nginx();
    m_file.insert(u"publicUrl", u"http://127.0.0.9:%1"_s.arg(m_port));
    check();
    EXPECT_THAT(m_said, HasSubstr("can connect to node1, node2 and node3"));
}

TEST_F(ProxyInspection, AWaitForANameIsNotTakenForAFirewall)
{
    const auto hang = [this](const QString &tool, const QByteArray &output) {
        m_sshd.write(tool, "#!/bin/sh\nprintf '" + output + "'; exec sleep 30\n");
        QFile::setPermissions(m_sshd.path(tool), QFile::ReadOwner | QFile::ExeOwner);
    };
    haproxy("@3@", "@3@ disabled");
    hang(u"tools/bash"_s, "tried ");
    check();
    EXPECT_THAT(m_said, HasSubstr("The proxy cannot connect to"));
    hang(u"tools/getent"_s, {});
    check();
    EXPECT_THAT(m_said, HasSubstr("node3 (MAINT)"));
    EXPECT_THAT(m_said, Not(HasSubstr("The proxy cannot connect to")));
}

TEST_F(ProxyInspection, NamesTheFaultsOfHaProxy)
{
    haproxy("@3@", wrongPort());
    expectProblem("wrong port for node3", "change port");
    haproxy("@3@", "@3@ disabled");
    expectProblem("node3", "HAProxy");
    EXPECT_THAT(m_said, HasSubstr("node3 (MAINT)"));

    haproxy("maxconn 200", "maxconn 2");
    for (int i = 0; i < 2; ++i)
        send("GET / HTTP/1.1\r\n");
    m_file.insert(u"timeout", u"5s"_s);
    const auto watch = run({u"watch"_s, u"--trust"_s, u"--no-retry"_s});
    EXPECT_TRUE(waitUntil([&] {
        return watch->out.contains(R"("headline":"HAProxy has run out of connections: maxconn is 2")");
    })) << watch->out.toStdString();
}

TEST_F(ProxyInspection, AHealthyWatchFindsAFaultAndItsReplayAgrees)
{
    nginx("600s", "20s");
    m_file.insert(u"interval", u"1s"_s);
    const QByteArray found = "proxy_read_timeout is only 20 s";
    const auto hasEnded = [&found](const Program &each) {
        return each.out.contains(found) && each.out.endsWith('\n') &&
               QJsonDocument::fromJson(each.lines().back())[u"state"] == u"ok"_s;
    };
    auto watch = run({u"watch"_s, u"--trust"_s, u"--record"_s, m_sshd.path(u"recording"_s)});
    ASSERT_TRUE(waitUntil([&] { return watch->out.contains(found); })) << watch->errors.toStdString();
    m_sshd.write(u"proxy.conf"_s, m_sshd.read(u"proxy.conf"_s).replace(" 20s", " 600s"));
    ASSERT_TRUE(waitUntil([&] { return hasEnded(*watch); })) << watch->out.toStdString();
    watch.reset();
    Program replay({u"replay"_s, m_sshd.path(u"recording"_s), u"--json"_s});
    EXPECT_EQ(replay.status(), 0);
    EXPECT_TRUE(hasEnded(replay)) << replay.out.toStdString();
}

TEST_F(ProxyInspection, ASettingIsNotCorrectedBeforeTheReload)
{
    nginx("600s", "20s");
    start(m_sshd.read(u"proxy.conf"_s).replace("master_process off;", "user root;"), m_sshd.path(u"tools/nginx"_s));
    const QDateTime loaded = QDateTime::currentDateTimeUtc();
    m_file.insert(u"interval", u"1s"_s);
    const auto watch = run({u"watch"_s, u"--trust"_s});
    const auto isFound = [&watch] {
        return watch->out.endsWith('\n') &&
               QJsonDocument::fromJson(watch->lines().back())[u"headline"].toString().contains(u"proxy_read_timeout");
    };
    ASSERT_TRUE(waitUntil(isFound)) << watch->errors.toStdString();
    // A process's age is known to the second.
    ASSERT_TRUE(waitUntil([&loaded] { return loaded.secsTo(QDateTime::currentDateTimeUtc()) > 3; }));
    m_sshd.write(u"proxy.conf"_s, m_sshd.read(u"proxy.conf"_s).replace(" 20s", " 600s"));
    const qsizetype looks = m_sshd.read(u"calls"_s).size();
    ASSERT_TRUE(waitUntil([&] { return m_sshd.read(u"calls"_s).size() > looks + 9; }));
    EXPECT_TRUE(isFound()) << watch->out.toStdString();
    ASSERT_EQ(QProcess::execute(m_sshd.path(u"tools/nginx"_s), {u"-s"_s, u"reload"_s}), 0);
    EXPECT_TRUE(waitUntil([&] { return watch->out.endsWith('\n') && !isFound(); })) << watch->out.toStdString();
}

TEST_F(ProxyInspection, ItsErrorLogIsJudgedByAWatchItsReplayAndACheck)
{
    nginx("client_body_temp_path tmp;", "client_body_temp_path bodies;");
    ASSERT_TRUE(QDir().rmdir(m_sshd.path(u"bodies"_s)));
    m_sshd.write(u"bodies"_s, "in the way");
    m_file.insert(u"interval", u"1s"_s);
    QJsonObject rules = m_file.value(u"rules").toObject();
    rules.insert(u"logInterval", u"10s"_s);
    m_file.insert(u"rules", rules);
    const auto quoteIn = [](const QJsonObject &report) {
        return report[u"problems"][0][u"quotes"][0][u"text"].toString().toStdString();
    };
    const auto lastQuote = [&](const Program &each) {
        return each.out.endsWith('\n') ? quoteIn(QJsonDocument::fromJson(each.lines().back()).object()) : "";
    };
    QTimer user;
    user.callOnTimeout([this] {
        send("POST /api/v4/files?filename=salaries HTTP/1.1\r\nHost: a\r\nContent-Length: 40000\r\n\r\n" +
             QByteArray(40000, 'x'));
    });
    user.start(400);
    auto watch = run({u"watch"_s, u"--trust"_s, u"--record"_s, m_sshd.path(u"recording"_s)});
    ASSERT_TRUE(waitUntil([&] { return !lastQuote(*watch).empty(); })) << watch->out.toStdString();
    const std::string quote = lastQuote(*watch);
    EXPECT_THAT(quote, HasSubstr("Not a directory"));
    EXPECT_FALSE(watch->out.contains("salaries"));
    watch.reset();
    Program replay({u"replay"_s, m_sshd.path(u"recording"_s), u"--json"_s});
    EXPECT_EQ(replay.status(), 1);
    EXPECT_EQ(lastQuote(replay), quote);
    EXPECT_THAT(quoteIn(check({u"--trust"_s, u"--logs"_s})), HasSubstr("Not a directory")) << m_said;
    EXPECT_THAT(m_said, Not(HasSubstr("salaries")));
}

TEST_F(ProxyInspection, SaysWhatWasNotRead)
{
    nginx("@DIR@/error.log", "stderr");
    stop();
    check({});
    EXPECT_THAT(m_said, HasSubstr("The proxy was not inspected"));
    check();
    EXPECT_THAT(m_said, HasSubstr("on the proxy (no error_log has an absolute path)"));
    EXPECT_THAT(m_said, Not(HasSubstr("no recent error")));
    m_file.insert(u"rules", QJsonObject{{u"investigate"_s, false}});
    check();
    EXPECT_EQ(m_sshd.read(u"logins"_s), "used\nused\nused\n"); // the configuration and two logs
}

TEST_F(ProxyInspection, TellsWhoseRateLimitRefuses)
{
    m_file.remove(u"ssh");
    nginx("proxy_pass http://nodes;", "return 429;");
    expectProblem("The proxy is rate-limiting", "See who limits");
    nginx("proxy_pass http://nodes;", "add_header X-Ratelimit-Limit 101 always; return 429 'limit exceeded';");
    expectProblem("Mattermost's rate limit", "TrustedProxyIPHeader");
    EXPECT_THAT(m_said, HasSubstr("Some users are refused"));
}

} // namespace

} // namespace rollcall::test
