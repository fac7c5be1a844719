// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The kubeconfig, and connections through kubectl.
#include "base/OwnLog.h"
#include "kube/Contexts.h"
#include "kube/Gateway.h"
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/StrictMessages.h"
#include "support/WaitFor.h"
#include "support/WebSocketAnswer.h"

#include <QFile>
#include <QLocalSocket>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

struct Kubeconfig : testing::Test
{
    QTemporaryDir folder;

    void TearDown() override { qunsetenv("KUBECONFIG"); }
    /// The server of the context `c`, or why there is none.
    static std::string serverAt(const QString &paths)
    {
        qputenv("KUBECONFIG", QFile::encodeName(paths));
        const Result<kube::Context> found = kube::contextNamed(u"c"_s);
        return (found ? found.value().server : found.error().message).toStdString();
    }
    std::string serverIn(const QByteArray &text) const
    {
        QFile file(folder.filePath(u"config"_s));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly) && file.write(text) == text.size() && file.flush());
        return serverAt(folder.filePath(u"absent:/dev/null:"_s) + file.fileName());
    }
};

/// Accepts an upgrade and hangs up, after `delay` turns of the event loop.
struct CuttingKubectl : QLocalServer
{
    int delay = 0;
    bool blocksProxy = false;

    CuttingKubectl()
    {
        connect(this, &QLocalServer::newConnection, this, [this] {
            QLocalSocket *client = nextPendingConnection();
            connect(
                client, &QLocalSocket::readyRead, this, [this, client] { answer(client); }, Qt::SingleShotConnection);
        });
    }
    void answer(QLocalSocket *client) const
    {
        const QByteArray head = client->readAll();
        if (blocksProxy && head.contains("/proxy"))
            client->write("HTTP/1.1 403 No\r\n\r\n{\"kind\":\"Status\",\"apiVersion\":\"v1\"}");
        else
            client->write(webSocketAnswer(webSocketKey(head)));
        client->flush();
        hangUp(client, delay);
    }
    static void hangUp(QLocalSocket *client, int turns)
    {
        if (turns > 0)
            return QTimer::singleShot(0, client, [client, turns] { hangUp(client, turns - 1); });
        client->write("\x88\x02\x03\xe8"); // a close frame
        client->disconnectFromServer();
    }
};

} // namespace

TEST_F(Kubeconfig, HasMergeKeysAndEmptyEntries)
{
    QByteArray text =
        "clusters:\n- {name: a, cluster: &a {server: 'https://a'}}\n- name: bare\n"
        "- {name: b, cluster: &b {<<: *a, server: 'https://b'}}\n- {name: k, cluster: {<<: [*b, *a]}}\n"
        "contexts:\n- name: bare\n-\n- {name: d, context: &d {cluster: k}}\n- {name: c, context: {<<: *d}}\n";
    EXPECT_EQ(serverIn(text), "https://b");
    EXPECT_EQ(serverIn(text.replace('\n', '\r')), "https://b");
}

TEST_F(Kubeconfig, SaysWhyItIsOfNoUse)
{
    EXPECT_THAT(serverAt(folder.filePath(u"absent"_s)), testing::EndsWith("/absent does not exist"));
    EXPECT_THAT(serverAt(folder.path()), testing::EndsWith(" is a folder"));
    EXPECT_THAT(serverIn("a: b\ntoken: *secret\n"), testing::EndsWith("/config is not valid YAML at line 2"));
    EXPECT_THAT(serverIn("contexts: {a: b}"), testing::EndsWith("/config is not a kubeconfig"));
    EXPECT_THAT(serverIn(""), testing::StartsWith("there is no context c in "));
    EXPECT_EQ(serverIn("contexts: [{name: c, context: &x {<<: *x}}]"), "the context c names no cluster with a server");
}

// Any warning of Qt fails a test.
TEST(PodGateway, ConnectionsAreCutWithoutAWarning)
{
    ownlog::keep();
    const auto restore = qScopeGuard([] { failOnUnexpectedWarnings(); });
    SystemClock clock;
    const auto folder = SocketFolder::make().value();
    CuttingKubectl kubectl;
    ASSERT_TRUE(kubectl.listen(QFile::decodeName(folder->socketPath())));
    kube::Gateway gateway(
        clock, {.space = u"n"_s, .kubectlSocket = [&folder] { return folder->socketPath(); }, .doubted = [] {}});
    const auto request = std::make_shared<WebSocketRequest>();
    request->url = QUrl(u"http://pod:8065/"_s);
    request->proxy = gateway.url();
    const auto client = WebSocketClient::make(clock);
    for (int i = 0; i < 60; ++i) {
        kubectl.delay = i / 3;
        kubectl.blocksProxy = i % 3 == 0;
        bool isOver = false;
        const auto socket =
            client->open(request, {[&] { isOver = i % 3 == 1; }, {}, [&](WebSocketEnd &&) { isOver = true; }});
        ASSERT_TRUE(waitFor([&] { return isOver; }));
    }
    RecordProperty("withheld", int(ownlog::text().count("device not open")));
}

} // namespace rollcall::test
