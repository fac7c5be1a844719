// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Client certificates in every form that administrators have them in, by HTTP and by WebSocket.
#include "Fetch.h"
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/WebSocketAnswer.h"

#include <QFile>
#include <QTemporaryDir>
#include <optional>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

class ClientCertificateTest : public testing::Test
{
protected:
    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(bytes);
        return file.fileName();
    }
    /// `key` empty: it stands in `file`.
    std::shared_ptr<const TlsTrust> trusting(const TestAuthority &root, const QByteArray &file, const QByteArray &key)
    {
        TlsTrust trust;
        trust.caFile = write(u"root.pem"_s, root.certificate());
        trust.clientCertificate = write(u"client.pem"_s, file);
        trust.clientKey = Secret(key);
        return std::make_shared<const TlsTrust>(trust);
    }
    /// Nothing once it is open.
    std::optional<TlsReason> openWebSocket(const std::shared_ptr<const TlsTrust> &trust)
    {
        SystemClock clock;
        const auto client = WebSocketClient::make(clock);
        auto upgrade = std::make_shared<WebSocketRequest>();
        upgrade->url = m_server.url();
        upgrade->tls = trust;
        bool isOver = false;
        std::optional<TlsReason> fault;
        const auto socket = client->open(upgrade, {.opened = [&] { isOver = true; },
                                                   .received = {},
                                                   .closed =
                                                       [&](WebSocketEnd &&end) {
                                                           isOver = true;
                                                           fault = end.tlsFault.reason;
                                                       }});
        EXPECT_TRUE(waitFor([&] { return isOver; }));
        return fault;
    }
    /// Whom the server saw, by each kind of connection.
    void expectShown(const QByteArray &file, const QByteArray &key)
    {
        const auto shared = trusting(m_root, file, key);
        m_server.clearRequests();
        m_server.serveAll(HostileServer::json("{}"));
        HttpRequest request;
        request.url = m_server.url();
        request.tls = shared;
        const HttpResult result = Fetcher().fetch(request);
        EXPECT_EQ(result.failure, NetFailure::None) << result.detail.toStdString();

        m_server.serveAll([](Peer &peer, const ServedRequest &upgrade) {
            peer.send(webSocketAnswer(upgrade.header("Sec-WebSocket-Key")));
        });
        SystemClock clock;
        const auto client = WebSocketClient::make(clock);
        auto upgrade = std::make_shared<WebSocketRequest>();
        upgrade->url = m_server.url();
        upgrade->tls = shared;
        bool isOver = false;
        const auto socket = client->open(upgrade, {.opened = [&] { isOver = true; },
                                                   .received = {},
                                                   .closed =
                                                       [&](WebSocketEnd &&end) {
                                                           ADD_FAILURE() << end.detail.toStdString();
                                                           isOver = true;
                                                       }});
        ASSERT_TRUE(waitFor([&] { return isOver; }));

        ASSERT_EQ(m_server.requests().size(), 2U);
        for (const ServedRequest &seen : m_server.requests())
            EXPECT_EQ(seen.clientName, u"watcher"_s);
    }

    QTemporaryDir m_folder;
    TestAuthority m_root;
    HostileServer m_server{m_root.issue()};
};

CertificateWish watcher(CertificateWish::Key key = CertificateWish::Key::Ec)
{
    CertificateWish wish;
    wish.commonName = u"watcher"_s;
    wish.key = key;
    return wish;
}

} // namespace

TEST_F(ClientCertificateTest, KeysOfEachKind)
{
    using Key = CertificateWish::Key;
    for (const Key kind : {Key::Ec, Key::Rsa, Key::Ed25519}) {
        SCOPED_TRACE(static_cast<int>(kind));
        const TestIdentity client = m_root.issue(watcher(kind));
        expectShown(client.certificate, client.key);
        if (kind != Key::Ed25519) // has no other form than PKCS#8
            expectShown(client.certificate, traditionalKey(client.key));
    }
}

TEST_F(ClientCertificateTest, KeyAndCertificateInOneFile)
{
    const TestIdentity client = m_root.issue(watcher());
    expectShown(client.certificate + client.key, {});
    expectShown("A comment\n" + client.key.trimmed() + "\n" + client.certificate.trimmed(), {});
    expectShown(client.certificate, client.certificate + client.key);
}

TEST_F(ClientCertificateTest, WithTheChainInAnyOrder)
{
    CertificateWish wish;
    wish.commonName = u"Middle"_s;
    const TestIdentity client = m_root.intermediate(wish).issue(watcher());
    expectShown(client.certificate + client.chain, client.key);
    expectShown(client.chain + client.certificate, client.key);
}

TEST_F(ClientCertificateTest, ANewFileIsReadAnew)
{
    const TestIdentity client = m_root.issue(watcher());
    const auto trust = std::make_shared<const TlsTrust>(TlsTrust{.caFile = write(u"root.pem"_s, m_root.certificate()),
                                                                 .pin = {},
                                                                 .clientCertificate = m_folder.filePath(u"late.pem"_s),
                                                                 .clientKey = {}});
    m_server.serveAll(HostileServer::json("{}"));
    HttpRequest request;
    request.url = m_server.url();
    request.tls = trust;
    Fetcher fetcher;
    EXPECT_EQ(fetcher.fetch(request).tlsFault.reason, TlsReason::ClientFileMissing);
    EXPECT_TRUE(m_server.requests().empty());
    write(u"late.pem"_s, client.certificate + client.key);
    EXPECT_EQ(fetcher.fetch(request).failure, NetFailure::None);
    EXPECT_EQ(m_server.requests().back().clientName, u"watcher"_s);
}

TEST_F(ClientCertificateTest, AServerThatIsNotTrustedDoesNotSeeIt)
{
    const TestIdentity client = m_root.issue(watcher());
    CertificateWish other;
    other.commonName = u"Another root"_s;
    const auto trust = trusting(TestAuthority(other), client.certificate, client.key);
    m_server.serveAll(HostileServer::json("{}"));
    HttpRequest request;
    request.url = m_server.url();
    request.tls = trust;
    EXPECT_EQ(Fetcher().fetch(request).tlsFault.reason, TlsReason::IncompleteChain);
    EXPECT_EQ(openWebSocket(trust), TlsReason::IncompleteChain);
    EXPECT_EQ(m_server.shownCertificates(), QStringList());

    // Whatever came before has been read when this one is served.
    expectShown(client.certificate, client.key);
    EXPECT_EQ(m_server.shownCertificates(), QStringList(2, u"watcher"_s));
}
