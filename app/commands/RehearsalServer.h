// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "commands/DemoConsole.h"
#include "platform/FileLock.h"
#include "watch/RehearsalPlace.h"

#include <QLocalServer>
#include <QObject>

class QLocalSocket;

namespace rollcall {

/// Opens a demonstration to other programs of the same user, so that it outlives the one that started it. Each
/// connection to its socket sends the lines that standard input takes. Back come JSON objects, one a line: first and
/// after each change `{"version":1,"clusterFile":PATH,"changed":true|false,"state":{…}}`, and for each line sent
/// `{"ok":true|false,"answer":TEXT}`. Besides, `leave` ends the demonstration if nobody else takes part.
class RehearsalServer : public QObject
{
    Q_OBJECT

public:
    static constexpr int ProtocolVersion = 1;
    static constexpr qsizetype LongestLine = 4096;
    static constexpr int MostConnections = 16;
    /// Of what waits for one that does not read; then its connection is closed.
    static constexpr qint64 MostUnread = 1024LL * 1024;

    /// `linger`: after that long without a connection and without an owner it is abandoned().
    RehearsalServer(DemoCluster &cluster, Clock &clock, RehearsalPlace place, Milliseconds linger,
                    QObject *parent = nullptr);
    ~RehearsalServer() override;

    /// Once the cluster serves. `rehearsal.running`: another one does; besides, the errors of RehearsalPlace.
    Result<void> start();
    /// Whether somebody has it besides the connections: who started it. True at first.
    void setOwned(bool isOwned);

Q_SIGNALS:
    void abandoned();
    void quitRequested();

private:
    void accept();
    void read(QLocalSocket &socket);
    void obey(QLocalSocket &socket, const QString &line);
    void send(QLocalSocket &socket, const QJsonObject &object);
    void tellState();
    QJsonObject greeting() const;
    void judgeCompany();

    DemoCluster &m_cluster;
    QString m_release; ///< of Mattermost, before any upgrade
    DemoConsole m_console;
    Clock &m_clock;
    RehearsalPlace m_place;
    Milliseconds m_linger;
    std::unique_ptr<Timer> m_end;
    QLocalServer m_server;
    QList<QLocalSocket *> m_sockets;
    QJsonObject m_told;
    bool m_isChanged = false; ///< a node or a fault, since it began to serve
    bool m_isOwned = true;
    std::unique_ptr<FileLock> m_lock;
};

} // namespace rollcall
