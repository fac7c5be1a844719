// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A real web server: TLS as it is spoken outside of tests, with HTTP/2 on offer.
#include "net/HttpClient.h"
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/HostileServer.h"
#include "support/WaitFor.h"
#include "support/WebSocketAnswer.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

quint16 freePort()
{
    QTcpServer probe;
    probe.listen(QHostAddress::LocalHost);
    return probe.serverPort();
}

bool answers(quint16 port)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
    return socket.waitForConnected(200);
}

class NginxTest : public testing::Test
{
protected:
    void SetUp() override
    {
        const QString program = QStandardPaths::findExecutable(u"nginx"_s, {u"/usr/sbin"_s, u"/usr/bin"_s});
        ASSERT_FALSE(program.isEmpty()) << "nginx is not installed: apt-get install nginx-light";
        m_tlsPort = freePort();
        m_plainPort = freePort();
        CertificateWish wish;
        wish.names.append(u"DNS:chat.node.test"_s);
        const TestIdentity identity = m_root.issue(wish);
        write(u"leaf.pem"_s, identity.certificate);
        write(u"leaf.key"_s, identity.key);
        write(u"root.pem"_s, m_root.certificate());
        write(u"nginx.conf"_s, QByteArray(R"(
worker_processes 1; daemon off; master_process off; pid nginx.pid; error_log stderr crit;
events { worker_connections 512; }
http {
  access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
  gzip on; gzip_types text/plain; gzip_min_length 1;
  server {
    listen 127.0.0.1:@PLAIN@;
    listen 127.0.0.1:@TLS@ ssl http2;
    ssl_certificate leaf.pem; ssl_certificate_key leaf.key;
    location / { default_type text/plain; return 200 "host=$host sni=$ssl_server_name proto=$server_protocol token=$http_x_token\n"; }
    location = /large { root .; gzip off; }
  }
  server { # what is asked for another name goes to the one above
    listen 127.0.0.1:@PLAIN@;
    listen 127.0.0.1:@TLS@ ssl http2;
    server_name chat.node.test;
    ssl_certificate leaf.pem; ssl_certificate_key leaf.key;
    location / {
      proxy_pass http://127.0.0.1:@NODE@; proxy_http_version 1.1;
      proxy_set_header Host $http_host; proxy_set_header X-Sni $ssl_server_name;
      proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;
    }
  }
}
)")
                                   .replace("@PLAIN@", QByteArray::number(m_plainPort))
                                   .replace("@TLS@", QByteArray::number(m_tlsPort))
                                   .replace("@NODE@", QByteArray::number(m_node.port())));
        m_nginx.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        m_nginx.start(program,
                      {u"-p"_s, m_folder.path(), u"-c"_s, m_folder.filePath(u"nginx.conf"_s), u"-e"_s, u"stderr"_s});
        m_nginx.waitForStarted(); // or it may answer while its state is still Starting
        ASSERT_TRUE(waitFor([&] { return answers(m_plainPort) || m_nginx.state() == QProcess::NotRunning; }));
        ASSERT_EQ(m_nginx.state(), QProcess::Running) << "nginx did not start";
        m_client = HttpClient::make(m_clock);
    }
    void TearDown() override
    {
        m_client.reset();
        m_nginx.terminate();
        if (!m_nginx.waitForFinished(5000))
            m_nginx.kill();
        m_nginx.waitForFinished(1000);
    }
    void write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(bytes);
    }
    HttpRequest byName(const QString &name) const
    {
        HttpRequest request;
        request.url = QUrl(u"https://"_s + name + u"/api"_s);
        request.connectTo = u"127.0.0.1:%1"_s.arg(m_tlsPort);
        request.secretHeaders.emplace_back("X-Token", Secret("t0ken"));
        request.tls = std::make_shared<const TlsTrust>(
            TlsTrust{.caFile = m_folder.filePath(u"root.pem"_s), .pin = {}, .clientCertificate = {}, .clientKey = {}});
        return request;
    }
    HttpResult fetch(const HttpRequest &request)
    {
        HttpResult answer;
        bool isDone = false;
        const auto call = m_client->start(std::make_shared<const HttpRequest>(request), [&](HttpResult &&result) {
            answer = std::move(result);
            isDone = true;
        });
        EXPECT_TRUE(waitFor([&] { return isDone; }));
        return answer;
    }

    SystemClock m_clock;
    TestAuthority m_root;
    HostileServer m_node; ///< behind nginx
    QTemporaryDir m_folder;
    QProcess m_nginx;
    quint16 m_tlsPort = 0;
    quint16 m_plainPort = 0;
    std::unique_ptr<HttpClient> m_client;
};

} // namespace

TEST_F(NginxTest, TlsKeepsTheNameInSniHostAndCertificate)
{
    const HttpResult result = fetch(byName(u"node.test"_s));
    EXPECT_EQ(result.failure, NetFailure::None) << result.detail.toStdString();
    EXPECT_EQ(result.httpVersion, 11);
    EXPECT_EQ(result.status, 200);
    EXPECT_EQ(result.body, "host=node.test sni=node.test proto=HTTP/1.1 token=t0ken\n");
    EXPECT_EQ(result.header("Content-Encoding"), "gzip");
    EXPECT_EQ(result.header("content-type"), "text/plain");
    EXPECT_FALSE(result.head.contains("HTTP/1"));
    EXPECT_EQ(result.peerAddress, u"127.0.0.1"_s);
    ASSERT_TRUE(result.certificate);
    EXPECT_EQ(result.certificate->subject, u"CN=node.test"_s);

    const HttpResult wrong = fetch(byName(u"other.test"_s));
    EXPECT_EQ(wrong.failure, NetFailure::TlsName);
    EXPECT_EQ(wrong.status, 0);
}

TEST_F(NginxTest, LargeAnswersAtOnceAllArrive)
{
    const QByteArray large = QByteArray("0123456789abcdef").repeated(20'000);
    write(u"large"_s, large);
    HttpRequest request = byName(u"node.test"_s);
    request.url.setPath(u"/large"_s);
    EXPECT_TRUE(fetch(request).body == large);
    for (const qint64 mebibytes : {1, 64}) { // the limit chooses the buffer
        request.maxBody = mebibytes << 20;
        QByteArrayList bodies;
        std::vector<std::unique_ptr<HttpCall>> calls(4);
        for (auto &call : calls)
            call = m_client->start(std::make_shared<const HttpRequest>(request),
                                   [&](HttpResult &&result) { bodies << std::move(result).body; });
        ASSERT_TRUE(waitFor([&] { return bodies.size() == 4; }));
        EXPECT_EQ(bodies.count(large), 4);
    }
}

TEST_F(NginxTest, ManyRequestsAtOnce)
{
    HttpRequest patient = byName(u"node.test"_s);
    patient.timeout = std::chrono::minutes(1); // on a busy machine, so many handshakes take longer than one may
    const auto request = std::make_shared<const HttpRequest>(patient);
    int good = 0;
    int ended = 0;
    std::vector<std::unique_ptr<HttpCall>> calls;
    calls.reserve(100);
    for (int i = 0; i < 100; ++i) {
        calls.push_back(m_client->start(request, [&](HttpResult &&result) {
            good += result.failure == NetFailure::None && result.status == 200 && result.certificate ? 1 : 0;
            ++ended;
        }));
    }
    ASSERT_TRUE(waitFor([&] { return ended == 100; }, 2 * patient.timeout));
    EXPECT_EQ(good, 100);
}

TEST_F(NginxTest, PlainHttpIsOnePointOneAndKept)
{
    HttpRequest request;
    request.url = QUrl(u"http://127.0.0.1:%1/"_s.arg(m_plainPort));
    const HttpResult first = fetch(request);
    EXPECT_EQ(first.httpVersion, 11);
    EXPECT_EQ(first.body, "host=127.0.0.1 sni= proto=HTTP/1.1 token=\n");
    EXPECT_GT(first.timings.connect, 0us);
    EXPECT_EQ(fetch(request).timings.connect, 0us);
}

TEST_F(NginxTest, TlsOnAPlainPortIsNoCertificateFault)
{
    HttpRequest request = byName(u"node.test"_s);
    request.connectTo = u"127.0.0.1:%1"_s.arg(m_plainPort);
    EXPECT_EQ(fetch(request).failure, NetFailure::TlsFailed);
    HttpRequest plain = request;
    plain.url.setScheme(u"http"_s);
    plain.connectTo = u"127.0.0.1:%1"_s.arg(m_tlsPort);
    EXPECT_EQ(fetch(plain).status, 400); // "the plain HTTP request was sent to HTTPS port"
}

TEST_F(NginxTest, AServerThatEndsIsRefusedAndOneThatComesBackIsFound)
{
    HttpRequest request;
    request.url = QUrl(u"http://127.0.0.1:%1/"_s.arg(m_plainPort));
    EXPECT_EQ(fetch(request).status, 200);
    const QString program = m_nginx.program();
    const QStringList arguments = m_nginx.arguments();
    m_nginx.kill();
    ASSERT_TRUE(m_nginx.waitForFinished(5000));
    EXPECT_EQ(fetch(request).failure, NetFailure::Refused);
    m_nginx.start(program, arguments);
    ASSERT_TRUE(waitFor([&] { return answers(m_plainPort); }));
    EXPECT_EQ(fetch(request).status, 200);
}

TEST_F(NginxTest, AWebSocketToAnotherAddressKeepsTheNameInHostSniAndCertificate)
{
    m_node.serveAll([](Peer &peer, const ServedRequest &request) {
        peer.send(webSocketAnswer(request.header("Sec-WebSocket-Key")));
    });
    const auto sockets = WebSocketClient::make(m_clock);
    const HttpRequest like = byName(u"chat.node.test"_s);
    for (const bool isTls : {true, false}) {
        m_node.clearRequests();
        auto request = std::make_shared<WebSocketRequest>();
        request->url = QUrl(isTls ? u"wss://chat.node.test/socket"_s : u"ws://chat.node.test/socket"_s);
        request->connectTo = u"127.0.0.1:%1"_s.arg(isTls ? m_tlsPort : m_plainPort);
        request->secretHeaders = like.secretHeaders;
        request->tls = like.tls;
        bool isOpen = false;
        std::optional<WebSocketEnd> end;
        const auto socket = sockets->open(request, {.opened = [&] { isOpen = true; },
                                                    .received = {},
                                                    .closed = [&](WebSocketEnd &&ended) { end = std::move(ended); }});
        ASSERT_TRUE(waitFor([&] { return isOpen || end; }));
        EXPECT_TRUE(isOpen) << "HTTP " << end->status << ": " << end->detail.toStdString();
        ASSERT_EQ(m_node.requests().size(), 1U);
        EXPECT_EQ(m_node.requests()[0].header("Host"), "chat.node.test");
        EXPECT_EQ(m_node.requests()[0].header("X-Sni"), isTls ? "chat.node.test" : "");
        EXPECT_EQ(m_node.requests()[0].header("X-Token"), "t0ken");
    }
}
