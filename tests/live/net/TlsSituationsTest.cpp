// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every way in which TLS fails in the field, at real servers: what is told of it, whether a pin is proposed, and that
// HTTP and WebSockets tell the same.
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/TlsServer.h"
#include "unit/health/Bench.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <sys/stat.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QDateTime now = QDateTime::currentDateTimeUtc();

CertificateWish named(const QString &name)
{
    CertificateWish wish;
    wish.commonName = name;
    return wish;
}

CertificateWish over(CertificateWish wish)
{
    wish.notBefore = now.addDays(-400);
    wish.notAfter = now.addDays(-3);
    return wish;
}

/// What came of one connection, whichever kind it was.
struct Ending
{
    NetFailure failure = NetFailure::None;
    TlsFault fault;
    QString detail;
    std::shared_ptr<const PeerCertificate> certificate;
};

class TlsSituations : public testing::Test
{
protected:
    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(bytes);
        return file.fileName();
    }
    TlsTrust trusting(const TestAuthority &authority)
    {
        return {
            .caFile = write(u"ca.pem"_s, authority.certificate()), .pin = {}, .clientCertificate = {}, .clientKey = {}};
    }
    TlsTrust showing(const TestIdentity &client)
    {
        TlsTrust trust = trusting(m_root);
        trust.clientCertificate = write(u"client.pem"_s, client.certificate);
        trust.clientKey = Secret(client.key);
        return trust;
    }

    Ending byHttp(quint16 port, const TlsTrust &trust, const QString &host)
    {
        HttpRequest request;
        request.url = QUrl(u"https://%1/"_s.arg(host));
        request.connectTo = u"127.0.0.1:%1"_s.arg(port);
        request.tls = std::make_shared<const TlsTrust>(trust);
        request.timeout = 60s;
        std::optional<Ending> ending;
        const auto call = m_http->start(std::make_shared<const HttpRequest>(request), [&](HttpResult &&result) {
            ending = {result.failure, result.tlsFault, result.detail, result.certificate};
        });
        EXPECT_TRUE(waitFor([&] { return ending.has_value(); }));
        return ending.value_or(Ending{});
    }
    Ending byWebSocket(quint16 port, const TlsTrust &trust, const QString &host)
    {
        auto request = std::make_shared<WebSocketRequest>();
        request->url = QUrl(u"wss://%1/"_s.arg(host));
        request->connectTo = u"127.0.0.1:%1"_s.arg(port);
        request->tls = std::make_shared<const TlsTrust>(trust);
        request->timeout = 60s;
        std::optional<Ending> ending;
        const auto socket =
            m_sockets->open(request, {.opened = {}, .received = {}, .closed = [&](WebSocketEnd &&end) {
                                          ending = {end.failure, end.tlsFault, end.detail, end.certificate};
                                      }});
        EXPECT_TRUE(waitFor([&] { return ending.has_value(); }));
        return ending.value_or(Ending{});
    }

    /// `code: sentence` of the one finding that a node's url gives by that.
    static QString told(const Ending &ending, const QString &host = u"node.test"_s)
    {
        Bench bench(1);
        bench.file.nodes.front().url = QUrl(u"https://%1"_s.arg(host));
        bench.elapsed = Milliseconds(bench.utc().msecsTo(now));
        Outcome outcome = bench.outcome(Outcome::Kind::Failed, 0);
        outcome.failure = ending.failure;
        outcome.tlsFault = ending.fault;
        outcome.detail = ending.detail;
        bench.observe(1, u"ping"_s, outcome, {}, ending.certificate);
        QStringList lines;
        for (const Finding &finding : bench.evaluate().findings)
            lines.append(codeName(finding.code) + u": "_s + Wording().message(bench.file, finding));
        return lines.join(u'\n');
    }

    /// `sentence` is what both say. %PIN% in it stands for the server's own.
    void expect(quint16 port, const TlsTrust &trust, TlsReason reason, const QString &sentence,
                const QString &host = u"node.test"_s)
    {
        using Kind = std::pair<const char *, Ending>;
        for (const auto &[kind, ending] :
             {Kind{"HTTP", byHttp(port, trust, host)}, Kind{"WebSocket", byWebSocket(port, trust, host)}}) {
            SCOPED_TRACE(kind);
            EXPECT_EQ(tlsReasonName(ending.fault.reason).toStdString(), tlsReasonName(reason).toStdString())
                << ending.detail.toStdString();
            EXPECT_EQ(ending.failure, failureOf(reason));
            const QString pin = ending.certificate ? ending.certificate->pin : QString();
            EXPECT_EQ(told(ending, host).toStdString(), QString(sentence).replace(u"%PIN%"_s, pin).toStdString());
            const bool isPinned = sentence.contains(u"%PIN%"_s);
            EXPECT_EQ(ending.detail.contains(u"tls.pin"_s), isPinned) << ending.detail.toStdString();
        }
    }
    void expect(const TlsServer &server, const TlsTrust &trust, TlsReason reason, const QString &sentence,
                const QString &host = u"node.test"_s)
    {
        expect(server.port(), trust, reason, sentence, host);
    }

    QTemporaryDir m_folder;
    TestAuthority m_root;
    SystemClock m_clock;
    std::unique_ptr<HttpClient> m_http = HttpClient::make(m_clock);
    std::unique_ptr<WebSocketClient> m_sockets = WebSocketClient::make(m_clock);
};

} // namespace

TEST_F(TlsSituations, TheLeastVersionIsTls12ForEachKindOfConnection)
{
    const TestIdentity identity = m_root.issue({.key = CertificateWish::Key::Rsa});
    const QString old = u"tls.untrusted: app1 offers only TLS 1.0 or 1.1; at least TLS 1.2 is required."_s;
    for (const QString &version : {u"-tls1"_s, u"-tls1_1"_s}) {
        SCOPED_TRACE(version.toStdString());
        // Without the key exchanges that OpenSSL's own security level refuses: only the least version is left to.
        const TlsServer server(identity, {version, u"-cipher"_s, u"AES128-SHA:@SECLEVEL=0"_s});
        expect(server, trusting(m_root), TlsReason::OldProtocol, old);
    }
    for (const QString &version : {u"-tls1_2"_s, u"-tls1_3"_s}) {
        SCOPED_TRACE(version.toStdString());
        const TlsServer server(identity, {version});
        for (const Ending &ending : {byHttp(server.port(), trusting(m_root), u"node.test"_s),
                                     byWebSocket(server.port(), trusting(m_root), u"node.test"_s)})
            EXPECT_TRUE(ending.fault.isNone() && ending.certificate) << ending.detail.toStdString();
    }
}

TEST_F(TlsSituations, CertificatesThatAPinHelps)
{
    expect(
        TlsServer(TestAuthority::selfSigned()), {}, TlsReason::SelfSigned,
        u"tls.untrusted: The certificate of app1 is self-signed; if this is the expected server, pin its key: %PIN%"_s);
    // A private CA, with and without its root in the chain.
    const QString unknown = u"tls.untrusted: The certificate of app1 comes from a CA that this computer does not know: "
                            "Rollcall test root; if this is the expected server, name the CA's certificate in "
                            "tls.caFile, or pin the server's key: %PIN%"_s;
    TestIdentity identity = m_root.issue();
    expect(TlsServer(identity), {}, TlsReason::UnknownIssuer, unknown);
    identity.chain = m_root.certificate();
    expect(TlsServer(identity), {}, TlsReason::UnknownRoot, unknown);
}

TEST_F(TlsSituations, DatesOfTheServersCertificate)
{
    expect(TlsServer(m_root.issue(over({}))), trusting(m_root), TlsReason::Expired,
           u"tls.expires: The certificate of app1 expired on %1."_s.arg(now.addDays(-3).toString(u"yyyy-MM-dd"_s)));

    CertificateWish early;
    early.notBefore = now.addDays(2);
    early.notAfter = now.addDays(350);
    const QString wait =
        u"tls.untrusted: The certificate of app1 is not valid before %1 UTC (is a clock wrong, here or "
        "there?)."_s.arg(early.notBefore.toString(u"yyyy-MM-dd HH:mm"_s));
    expect(TlsServer(m_root.issue(early)), trusting(m_root), TlsReason::NotYetValid, wait);
    expect(TlsServer(TestAuthority::selfSigned(early)), {}, TlsReason::NotYetValid, wait);
}

TEST_F(TlsSituations, AnExpiredCaIsToldFromAnExpiredServer)
{
    const QString sentence = u"tls.expires: The CA certificate %1 behind app1 expired on %2."_s;
    const QString day = now.addDays(-3).toString(u"yyyy-MM-dd"_s);
    expect(TlsServer(m_root.intermediate(over(named(u"Old middle"_s))).issue()), trusting(m_root),
           TlsReason::IssuerExpired, sentence.arg(u"Old middle"_s, day));
    const TestAuthority old(over(named(u"Old root"_s)));
    expect(TlsServer(old.issue()), trusting(old), TlsReason::IssuerExpired, sentence.arg(u"Old root"_s, day));
}

TEST_F(TlsSituations, ACaOfTomorrowIsNotTheServersFault)
{
    CertificateWish early = named(u"Early middle"_s);
    early.notBefore = now.addDays(2);
    early.notAfter = now.addDays(350);
    expect(TlsServer(m_root.intermediate(early).issue()), trusting(m_root), TlsReason::OtherChainFault,
           u"tls.untrusted: The certificate of app1 is not trusted: Early middle: certificate is not yet valid."_s);
}

TEST_F(TlsSituations, AnIncompleteChain)
{
    const QString sentence = u"tls.untrusted: app1 sends an incomplete certificate chain: the intermediate certificate "
                             "Middle is missing."_s;
    TestIdentity identity = m_root.intermediate(named(u"Middle"_s)).issue();
    identity.chain.clear();
    expect(TlsServer(identity), trusting(m_root), TlsReason::IncompleteChain, sentence);
    identity = m_root.intermediate(named(u"Middle"_s)).issue({.isOfPublicCa = true});
    identity.chain.clear();
    expect(TlsServer(identity), {}, TlsReason::IncompleteChain, sentence);
}

TEST_F(TlsSituations, OtherCertificatesThatNoPinHelps)
{
    expect(TlsServer(m_root.issue()), trusting(m_root), TlsReason::OtherName,
           u"tls.name: The certificate of app1 is for node.test, localhost and 127.0.0.1, not for other.test."_s,
           u"other.test"_s);
    expect(TlsServer(m_root.issue({.key = CertificateWish::Key::Rsa1024}), {u"-cipher"_s, u"DEFAULT:@SECLEVEL=0"_s}),
           trusting(m_root), TlsReason::WeakKey,
           u"tls.untrusted: app1 uses a certificate with a key that is too short: node.test."_s);
    expect(TlsServer(m_root.issue({.isSignedWithSha1 = true}), {u"-cipher"_s, u"DEFAULT:@SECLEVEL=0"_s}),
           trusting(m_root), TlsReason::WeakSignature,
           u"tls.untrusted: app1 uses a certificate with an outdated signature, MD5 or SHA-1: node.test."_s);
    expect(TlsServer(m_root.issue({.isForClientsOnly = true})), trusting(m_root), TlsReason::OtherChainFault,
           u"tls.untrusted: The certificate of app1 is not trusted: unsuitable certificate purpose."_s);
}

TEST_F(TlsSituations, NoTlsAtAll)
{
    // As web servers do when a TLS greeting comes to their plain port.
    QTcpServer plain;
    ASSERT_TRUE(plain.listen(QHostAddress::LocalHost));
    QObject::connect(&plain, &QTcpServer::newConnection, &plain, [&plain] {
        QTcpSocket *socket = plain.nextPendingConnection();
        QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket] {
            socket->readAll();
            socket->write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            socket->disconnectFromHost();
        });
    });
    expect(plain.serverPort(), {}, TlsReason::NotTls,
           u"tls.untrusted: app1 answers without TLS at an https address, so there is no certificate."_s);
}

TEST_F(TlsSituations, AServerThatKnowsNoneOfTheNewVersions)
{
    // It ignores that the client names the versions it knows, and answers with its own. OpenSSL cannot be told to.
    QTcpServer old;
    ASSERT_TRUE(old.listen(QHostAddress::LocalHost));
    QObject::connect(&old, &QTcpServer::newConnection, &old, [&old] {
        QTcpSocket *socket = old.nextPendingConnection();
        QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket] {
            if (!socket->readAll().startsWith('\x16'))
                return;
            const QByteArray hello =
                QByteArray("\x03\x01", 2) + QByteArray(32, 'r') + QByteArray("\x00\x00\x2f\x00", 4);
            const QByteArray message = QByteArray("\x02\x00\x00", 3) + char(hello.size()) + hello;
            socket->write(QByteArray("\x16\x03\x01\x00", 4) + char(message.size()) + message);
        });
    });
    const Ending http = byHttp(old.serverPort(), {}, u"node.test"_s);
    EXPECT_EQ(http.fault, (TlsFault{TlsReason::OldProtocol, u"TLS 1.0"_s}));
    EXPECT_EQ(told(http).toStdString(),
              u"tls.untrusted: app1 offers only TLS 1.0; at least TLS 1.2 is required."_s.toStdString());
    const Ending socket = byWebSocket(old.serverPort(), {}, u"node.test"_s);
    EXPECT_EQ(tlsReasonName(socket.fault.reason).toStdString(), "old_protocol");
}

TEST_F(TlsSituations, NothingInCommon)
{
    expect(TlsServer(m_root.issue({.key = CertificateWish::Key::Rsa}),
                     {u"-tls1_2"_s, u"-cipher"_s, u"NULL-SHA256:@SECLEVEL=0"_s}),
           trusting(m_root), TlsReason::NothingInCommon,
           u"tls.untrusted: app1 offers no TLS cipher that this computer accepts."_s);
}

TEST_F(TlsSituations, ClientCertificates)
{
    const TestIdentity identity = m_root.issue();
    const QString root = write(u"clients.pem"_s, m_root.certificate());
    for (const QString &version : {u"-tls1_2"_s, u"-tls1_3"_s}) {
        SCOPED_TRACE(version.toStdString());
        const TlsServer server(identity,
                               {version, u"-Verify"_s, u"3"_s, u"-verify_return_error"_s, u"-CAfile"_s, root});
        expect(server, trusting(m_root), TlsReason::ClientCertificateWanted,
               u"tls.untrusted: app1 requires a client certificate."_s);
        expect(server, showing(m_root.issue(over(named(u"watcher"_s)))), TlsReason::ClientCertificateExpired,
               u"tls.untrusted: app1 refuses the client certificate, which expired on %1."_s.arg(
                   now.addDays(-3).toString(u"yyyy-MM-dd"_s)));
        expect(server, showing(TestAuthority::selfSigned(named(u"stranger"_s))), TlsReason::ClientCertificateRefused,
               u"tls.untrusted: app1 refuses the client certificate: unknown CA."_s);
        const TlsTrust good = showing(m_root.issue(named(u"watcher"_s)));
        EXPECT_TRUE(byHttp(server.port(), good, u"node.test"_s).fault.isNone());
        EXPECT_TRUE(byWebSocket(server.port(), good, u"node.test"_s).fault.isNone());
    }
}

TEST_F(TlsSituations, FilesOfThisComputer)
{
    const TlsServer server(m_root.issue());
    const QString absent = m_folder.filePath(u"absent.pem"_s);
    const QString sentence = u"self.path: This computer cannot ask app1: %1."_s;
    TlsTrust trust;
    trust.caFile = absent;
    expect(server, trust, TlsReason::CaFileMissing, sentence.arg(u"the CA file %1 does not exist"_s.arg(absent)));
    // Nothing that could keep whoever opens it waiting, or never ends.
    const QString pipe = m_folder.filePath(u"pipe.pem"_s);
    ASSERT_EQ(::mkfifo(pipe.toLocal8Bit().constData(), 0600), 0);
    for (const QString &path : {m_folder.path(), pipe, u"/dev/ptmx"_s, u"/dev/zero"_s}) {
        trust.caFile = path;
        expect(server, trust, TlsReason::CaFileUnreadable, sentence.arg(u"the CA file %1 cannot be read"_s.arg(path)));
    }
    trust.caFile = write(u"empty.pem"_s, "no certificate\n");
    expect(server, trust, TlsReason::CaFileEmpty,
           sentence.arg(u"the CA file %1 holds no PEM certificate"_s.arg(trust.caFile)));

    const TestIdentity client = m_root.issue();
    trust = showing(client);
    const QString file = trust.clientCertificate;
    trust.clientCertificate = absent;
    expect(server, trust, TlsReason::ClientFileMissing,
           sentence.arg(u"the client certificate %1 does not exist"_s.arg(absent)));
    trust = showing(client);
    trust.clientKey = {};
    expect(server, trust, TlsReason::ClientKeyMissing,
           sentence.arg(u"the client certificate %1 has no private key"_s.arg(file)));
    trust.clientKey = Secret(encryptedKey(client.key));
    expect(server, trust, TlsReason::ClientKeyEncrypted,
           sentence.arg(u"the private key of the client certificate %1 is encrypted"_s.arg(file)));
    trust.clientKey = Secret("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
    expect(server, trust, TlsReason::ClientKeyUnreadable,
           sentence.arg(u"the private key of the client certificate %1 is not readable as PEM"_s.arg(file)));
    trust.clientKey = Secret(m_root.issue().key);
    expect(server, trust, TlsReason::ClientKeyOther,
           sentence.arg(u"the private key does not belong to the client certificate %1"_s.arg(file)));
    expect(server, showing(m_root.issue({.key = CertificateWish::Key::Rsa1024})), TlsReason::ClientPairRefused,
           sentence.arg(u"OpenSSL refuses the client certificate: ee key too small"_s));
}
