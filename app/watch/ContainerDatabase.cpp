// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/ContainerDatabase.h"

#include "base/PlainText.h"
#include "cluster/ContainerCommands.h"
#include "host/SshCollection.h"
#include "postgres/StatusSession.h"

#include <QPointer>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using PsqlReply = postgres::Link::Reply;

/// SQLSTATE of a server that accepts no connections.
constexpr auto CannotConnectNow = "57P03"_L1;

PsqlReply unknownBecause(const QString &reason)
{
    return {.failure = NetFailure::ProxyFailed, .error = reason};
}

/// psql gives no SQLSTATE for a failed connection. A refusal in another language counts as one of the login.
PsqlReply connectionFailureIn(const QString &text)
{
    static const QRegularExpression OfServer(u"FATAL:  (.*)"_s);
    static const QRegularExpression NoServer(u"No such file or directory|Connection refused|closed the connection"_s);
    const QString said = plainText(OfServer.match(text).captured(1), 300);
    if (said.startsWith("the database system is"_L1))
        return {.code = CannotConnectNow, .error = said};
    if (said.contains("too many"_L1) || said.contains("connection slots"_L1))
        return {.code = u"53300"_s, .error = said};
    if (!said.isEmpty())
        return {.code = u"28000"_s, .error = said};
    if (text.contains("timeout expired"_L1))
        return {NetFailure::Timeout};
    if (text.contains(NoServer))
        return {.code = CannotConnectNow, .error = u"nothing accepts connections in its container"_s};
    return {.code = u"28000"_s, .error = plainText(text.simplified(), 300)};
}

/// The ssh login that the rounds share. A query outlasts a round that gives up, so that a slow login is not wasted.
class PsqlRunner final : public QObject
{
public:
    PsqlRunner(SshAccess &hosts, Clock &clock, const HostMachine &machine, QString database)
        : m_clock(clock), m_database(std::move(database)), m_ssh(hosts.prepare(machine, {}))
    {
        connect(m_ssh.get(), &HostCollection::output, this,
                [this](const HostCommand &, const QByteArray &chunk) { m_output += chunk; });
        connect(m_ssh.get(), &HostCollection::ended, this,
                [this](const HostCommand &, const HostOutcome &outcome) { take(outcome); });
        connect(m_ssh.get(), &HostCollection::finished, this, &PsqlRunner::deliver, Qt::QueuedConnection);
    }

    /// Replaces a query that still waits for its turn. `replied` is dropped with `owner`.
    void run(const QByteArray &statements, QObject *owner, postgres::Link::Replied replied)
    {
        m_waiting = Query{statements, owner, std::move(replied)};
        runWaiting();
    }

private:
    struct Query
    {
        QByteArray statements;
        QPointer<QObject> owner;
        postgres::Link::Replied replied;
    };

    void runWaiting()
    {
        if (m_running || !m_waiting || !m_waiting->owner)
            return;
        m_running = std::exchange(m_waiting, std::nullopt);
        if (m_clock.now() < m_pauseEnd) // the last reply stands
            QMetaObject::invokeMethod(this, &PsqlRunner::deliver, Qt::QueuedConnection);
        else
            m_ssh->runAndStay(
                {databaseCommand(m_ssh->machine(), m_database, QString::fromUtf8(m_running->statements))});
    }

    void take(const HostOutcome &outcome)
    {
        m_reply = readPsqlOutput(std::exchange(m_output, {}), outcome);
        if (outcome.status == HostOutcome::Status::Refused) // sudo may mail each refusal to root
            m_pauseEnd = m_clock.now() + std::chrono::minutes(5);
    }

    void deliver()
    {
        const std::optional<Query> query = std::exchange(m_running, std::nullopt);
        const PsqlReply reply = m_reply;
        runWaiting();
        if (query && query->owner)
            query->replied(reply); // may destroy this object
    }

    Clock &m_clock;
    QString m_database;
    std::unique_ptr<SshCollection> m_ssh;
    std::optional<Query> m_running;
    std::optional<Query> m_waiting;
    QByteArray m_output;
    PsqlReply m_reply;
    TimePoint m_pauseEnd = TimePoint::min();
};

class PsqlLink final : public QObject, public postgres::Link
{
public:
    PsqlLink(std::shared_ptr<PsqlRunner> runner, const Replied &opened) : m_runner(std::move(runner))
    {
        QMetaObject::invokeMethod(
            this, [opened] { opened({}); }, Qt::QueuedConnection);
    }

    bool isReady() const override { return m_isReady; }
    void query(const QByteArray &statements, Replied replied) override
    {
        m_isReady = false;
        m_runner->run(statements, this, [this, replied = std::move(replied)](const Reply &reply) {
            const bool isOfConnection = reply.code == "28000"_L1 || reply.code == "53300"_L1;
            m_isReady = reply.failure == NetFailure::None && !isOfConnection;
            replied(reply);
        });
    }

private:
    std::shared_ptr<PsqlRunner> m_runner;
    bool m_isReady = true;
};

} // namespace

PsqlReply readPsqlOutput(const QByteArray &output, const HostOutcome &outcome)
{
    static const QRegularExpression Container(uR"(\AContainer=(\w{0,20})\n)"_s);
    static const QRegularExpression Status(uR"(\nStatus=(\d+)\n\z)"_s);
    static const QRegularExpression OfStatement(uR"(:  (?!00|01)([0-9A-Z]{5}): (.*))"_s);
    const QString text = QString::fromUtf8(output);
    const QRegularExpressionMatch container = Container.match(text);
    const QRegularExpressionMatch status = Status.match(text);
    const QString state = container.captured(1);
    if (container.hasMatch() && state.isEmpty())
        return unknownBecause(u"its service has no container"_s);
    if (container.hasMatch() && state != "running"_L1)
        return {.code = CannotConnectNow,
                .error = u"its container is "_s + (state == "exited"_L1 ? u"stopped"_s : state)};
    if (!container.hasMatch() || !status.hasMatch())
        return unknownBecause(outcome.reason.isEmpty() ? u"the output was not understood"_s : outcome.reason);
    const QString printed = text.first(status.capturedStart() + 1).mid(container.capturedEnd());
    PsqlReply reply;
    if (status.captured(1) == u"0") {
        for (const QString &line : printed.split(u'\n'))
            reply.addRow(line.toUtf8());
        return reply.values.isEmpty() ? unknownBecause(u"the output was not understood"_s) : reply;
    }
    if (const QRegularExpressionMatch error = OfStatement.match(printed); error.hasMatch()) {
        // Somebody ended this session, which does not say that the server stops.
        if (error.captured(1) == "57P01"_L1)
            return unknownBecause(plainText(error.captured(2), 300));
        return {.code = error.captured(1), .error = plainText(error.captured(2), 300)};
    }
    return status.captured(1) == u"2" ? connectionFailureIn(printed)
                                      : unknownBecause(u"psql failed: "_s + plainText(printed.simplified(), 200));
}

std::shared_ptr<TcpSession> containerStatusSession(SshAccess &hosts, Clock &clock, const ClusterFile &file,
                                                   TargetId server)
{
    const TargetSettings settings = file.settings(server);
    const auto runner =
        std::make_shared<PsqlRunner>(hosts, clock, machineOf(settings, file.jumpHost), file.databaseName());
    return std::make_shared<postgres::StatusSession>(
        [runner](const postgres::Link::Replied &opened) { return std::make_shared<PsqlLink>(runner, opened); },
        inDatabaseContainer(u"pg_isready"_s, settings));
}

} // namespace rollcall
