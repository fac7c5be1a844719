// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/RehearsalServer.h"
#include "platform/SavedFile.h"

#include <QFile>
#include <QJsonDocument>
#include <QLocalSocket>

namespace rollcall {

using namespace Qt::StringLiterals;

RehearsalServer::RehearsalServer(DemoCluster &cluster, Clock &clock, RehearsalPlace place, Milliseconds linger,
                                 QObject *parent)
    : QObject(parent),
      m_cluster(cluster),
      m_console(cluster),
      m_clock(clock),
      m_place(std::move(place)),
      m_linger(linger),
      m_end(clock.makeTimer([this] { Q_EMIT abandoned(); }))
{
    connect(&m_server, &QLocalServer::newConnection, this, &RehearsalServer::accept);
    connect(&cluster, &DemoCluster::nodesChanged, this, &RehearsalServer::tellState);
    connect(&cluster, &DemoCluster::faultsChanged, this, &RehearsalServer::tellState);
}

RehearsalServer::~RehearsalServer()
{
    for (QLocalSocket *socket : std::as_const(m_sockets)) {
        socket->disconnect(this);
        socket->flush(); // the answer to `quit`
    }
    m_server.close();
    if (m_lock)
        QFile::remove(m_place.clusterFile());
}

Result<void> RehearsalServer::start()
{
    Result<void> prepared = m_place.prepare();
    if (!prepared)
        return prepared;
    auto lock = FileLock::take(m_place.lockFile());
    if (!lock && lock.error().code == FileLock::Held)
        return Error{u"rehearsal.running"_s, u"another rehearsal is running; type quit there, or end its process"_s};
    if (!lock)
        return Error{u"rehearsal.no_folder"_s, u"%1: %2"_s.arg(m_place.lockFile(), lock.error().message)};
    m_lock = std::move(lock).value();
    for (const DemoCluster::NodeState &node : m_cluster.nodeStates()) {
        if (m_release.isEmpty() && !m_cluster.activeFaults().contains(QString(u"version-mismatch:"_s + node.name)))
            m_release = node.installed;
    }
    m_isChanged = false;
    if (const Result<void> saved = savePrivateFile(m_place.clusterFile(), m_cluster.clusterFile()); !saved)
        return Error{u"rehearsal.no_folder"_s, u"%1: %2"_s.arg(m_place.clusterFile(), saved.error().message)};
    // Whoever held the lock before left its socket behind if it was killed.
    QLocalServer::removeServer(m_place.socket());
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    if (!m_server.listen(m_place.socket()))
        return Error{u"rehearsal.no_socket"_s, u"%1: %2"_s.arg(m_place.socket(), m_server.errorString())};
    judgeCompany();
    return {};
}

void RehearsalServer::setOwned(bool isOwned)
{
    m_isOwned = isOwned;
    judgeCompany();
}

void RehearsalServer::judgeCompany()
{
    if (m_isOwned || !m_sockets.isEmpty())
        m_end->stop();
    else if (!m_end->isActive())
        m_end->startAt(m_clock.now() + m_linger);
}

void RehearsalServer::accept()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        if (m_sockets.size() >= MostConnections) {
            socket->abort();
            socket->deleteLater();
            continue;
        }
        m_sockets.append(socket);
        socket->setReadBufferSize(LongestLine + 1);
        connect(socket, &QLocalSocket::readyRead, this, [this, socket] { read(*socket); });
        connect(socket, &QLocalSocket::disconnected, this, [this, socket] {
            m_sockets.removeOne(socket);
            socket->deleteLater();
            judgeCompany();
        });
        send(*socket, greeting());
        // What came with the connection has been signalled already.
        read(*socket);
    }
    judgeCompany();
}

void RehearsalServer::read(QLocalSocket &socket)
{
    while (socket.canReadLine())
        obey(socket, QString::fromUtf8(socket.readLine()).trimmed());
    if (socket.bytesAvailable() > LongestLine)
        socket.abort();
}

void RehearsalServer::obey(QLocalSocket &socket, const QString &line)
{
    const bool isAlone = m_sockets.size() == 1 && !m_isOwned;
    const bool isEnd = line == "quit"_L1 || (line == "leave"_L1 && isAlone);
    const DemoConsole::Answer answer = isEnd                ? DemoConsole::Answer{true, u"the rehearsal ends"_s}
                                       : line == "leave"_L1 ? DemoConsole::Answer{true, u"others go on"_s}
                                                            : m_console.obey(line);
    send(socket, {{u"ok"_s, answer.isOk}, {u"answer"_s, answer.text}});
    if (isEnd)
        Q_EMIT quitRequested();
}

void RehearsalServer::send(QLocalSocket &socket, const QJsonObject &object)
{
    if (socket.bytesToWrite() > MostUnread)
        socket.abort();
    else
        socket.write(QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n');
}

QJsonObject RehearsalServer::greeting() const
{
    return {{u"version"_s, ProtocolVersion},           {u"release"_s, m_release},   {u"product"_s, m_cluster.product()},
            {u"clusterFile"_s, m_place.clusterFile()}, {u"changed"_s, m_isChanged}, {u"state"_s, m_console.state()}};
}

void RehearsalServer::tellState()
{
    m_isChanged = true;
    const QJsonObject now = greeting();
    if (std::exchange(m_told, now) == now)
        return;
    const QList<QLocalSocket *> sockets = m_sockets; // one that is closed leaves the list
    for (QLocalSocket *socket : sockets)
        send(*socket, now);
}

} // namespace rollcall
