// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The program against servers that give back what they were sent, in every form and place: neither its output nor what
// it writes holds a secret.
#include "Program.h"
#include "support/Patience.h"
#include "support/RepeatedSecret.h"
#include "support/SecretForms.h"
#include "support/StoredText.h"
#include "support/TestSecrets.h"

#include <QHostAddress>
#include <QTcpServer>
#include <QTcpSocket>
#include <csignal>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// Says one text to everybody.
class RepeatingServer
{
public:
    RepeatingServer(RepeatedSecret::Kind kind, QByteArray text) : m_kind(kind), m_text(std::move(text))
    {
        EXPECT_TRUE(m_server.listen(QHostAddress(QHostAddress::LocalHost)));
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (QTcpSocket *socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(*socket); });
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            }
        });
    }
    QByteArray url() const { return "http://127.0.0.1:" + QByteArray::number(m_server.serverPort()); }
    bool wasSentTheToken = false;

private:
    void read(QTcpSocket &socket)
    {
        const QByteArray question = socket.peek(65536);
        if (!question.contains("\r\n\r\n"))
            return;
        socket.readAll();
        wasSentTheToken = wasSentTheToken || question.contains(SecretCore);
        const QByteArray target = question.split(' ').value(1);
        const RepeatedSecret answer = RepeatedSecret::of(m_kind, target.split('?').front(), m_text);
        socket.write("HTTP/1.1 " + QByteArray::number(answer.status) + ' ' + m_text + "\r\n" + answer.head +
                     "Content-Length: " + QByteArray::number(answer.body.size()) + "\r\nConnection: close\r\n\r\n" +
                     answer.body);
        socket.disconnectFromHost();
    }

    RepeatedSecret::Kind m_kind;
    QByteArray m_text;
    QTcpServer m_server;
};

class RepeatedSecrets : public testing::Test
{
protected:
    RepeatedSecrets()
    {
        QByteArray nodes;
        for (const auto &[name, text] : formsOf(Token)) {
            // One that breaks a line of the answer's head breaks the answer: nobody reads the rest.
            if (text.contains('\n') || text.contains('\0'))
                continue;
            m_texts.push_back(text);
            const auto kind = static_cast<RepeatedSecret::Kind>(m_servers.size() % RepeatedSecret::Kinds);
            m_servers.push_back(std::make_unique<RepeatingServer>(kind, text));
            nodes += (nodes.isEmpty() ? "{\"name\":\"n" : ",{\"name\":\"n") + QByteArray::number(m_servers.size()) +
                     "\",\"url\":\"" + m_servers.back()->url() + "\"}";
        }
        QFile file(m_file);
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(
            withPatience("{\"schema\":1,\"name\":\"echo\",\"interval\":\"5s\",\"gossip\":false,\"metrics\":false,"
                         "\"token\":{\"env\":\"ROLLCALL_TEST_TOKEN\"},\"nodes\":[" +
                         nodes + "]}"));
    }
    void expectNoSecretIn(const QByteArray &all, const char *place) const
    {
        EXPECT_EQ(formsIn(all, SecretCore), QStringList()) << place;
        for (const QByteArray &text : m_texts)
            EXPECT_FALSE(all.contains(text)) << place << ": " << text.toStdString();
    }

    inline static const QByteArray Token = secretNamed("/t+k=&<n>");
    const QStringList m_environment{u"ROLLCALL_TEST_TOKEN="_s + QString::fromLatin1(Token)};
    QTemporaryDir m_folder;
    QString m_file = m_folder.filePath(u"cluster.json"_s);
    std::vector<QByteArray> m_texts;
    std::vector<std::unique_ptr<RepeatingServer>> m_servers;
};

} // namespace

TEST_F(RepeatedSecrets, AreInNoOutputOfACheck)
{
    for (const QStringList &options : {QStringList{}, QStringList{u"--json"_s}}) {
        Program check(QStringList{u"check"_s, m_file, u"--trust"_s, u"--no-retry"_s} + options, m_environment);
        EXPECT_GE(check.status(), 1);
        EXPECT_TRUE(check.out.contains("«hidden:")) << check.out.toStdString();
        expectNoSecretIn(check.out, "standard output");
        expectNoSecretIn(check.errors, "standard error");
    }
    EXPECT_TRUE(std::any_of(m_servers.begin(), m_servers.end(), [](auto &server) { return server->wasSentTheToken; }));
}

TEST_F(RepeatedSecrets, AreInNoLineOfAWatchAndNotInItsRecording)
{
    const QString recording = m_folder.filePath(u"night.rollcall"_s);
    Program watch({u"watch"_s, m_file, u"--trust"_s, u"--json"_s, u"--record"_s, recording}, m_environment);
    ASSERT_TRUE(waitUntil([&] { return watch.out.contains("«hidden:"); })) << watch.errors.toStdString();
    kill(static_cast<pid_t>(watch.process.processId()), SIGINT);
    EXPECT_GE(watch.status(), 1);
    expectNoSecretIn(watch.out, "standard output");
    expectNoSecretIn(watch.errors, "standard error");
    const QByteArray all = everythingIn(recording);
    EXPECT_TRUE(all.contains("«hidden:"));
    expectNoSecretIn(all, "the recording");
}
