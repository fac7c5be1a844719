// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "postgres/Connection.h"

#include "base/JsonReading.h"

#include <QRegularExpression>
#include <libpq-fe.h>

namespace rollcall::postgres {

using namespace Qt::StringLiterals;

namespace {

/// TLS without verification is no better than none: whoever answers can ask for the password in clear text.
constexpr auto UnverifiedRefusal =
    "a password goes to a public address only over verified TLS; set database.tls, or use a private address"_L1;

/// libpq 15 gives the SQLSTATE of a refused connection only within its message. The first attempt counts: a second one
/// is made without TLS.
Connection::Reply refusalIn(const QString &message)
{
    static const QRegularExpression OfServer(uR"(:  ([0-9A-Z]{5}): (.*))"_s);
    static const QRegularExpression Location(uR"((\w+), \w+\.c:\d+)"_s);
    if (const auto match = OfServer.match(message); match.hasMatch())
        return {.code = match.captured(1), .error = match.captured(2), .routine = Location.match(message).captured(1)};
    static const QRegularExpression Loopback(uR"(^.*?127\.0\.0\.1.*?: )"_s);
    return {.error = message.section(u'\n', 0, 0).remove(Loopback)};
}

} // namespace

void Link::Reply::addRow(const QByteArray &row)
{
    const Result<QJsonValue> parsed = json::parse(row);
    const QJsonObject object = parsed ? parsed.value().toObject() : QJsonObject();
    for (auto it = object.begin(); it != object.end(); ++it)
        values.insert(it.key(), *it);
}

Connection::Connection(const TcpRequest &to, const Access &access, Replied opened)
    : m_bridge(
          to, access.password && !access.tls, [this] { return PQsocket(m_connection); },
          [this](NetFailure failure) {
              end({.failure = failure, .error = failure == NetFailure::BadRequest ? UnverifiedRefusal : QString()});
          }),
      m_replied(std::move(opened))
{
    for (QSocketNotifier *notifier : {&m_readable, &m_writable})
        connect(notifier, &QSocketNotifier::activated, this, [this] {
            // libpq may close its socket.
            m_readable.setEnabled(false);
            m_writable.setEnabled(false);
            if (m_phase == Phase::Opening)
                continueOpening();
            else
                readResults();
        });
    if (access.tls && !access.tls->clientKey.isEmpty())
        m_key.emplace(access.tls->clientKey.reveal());
    m_connection = PQconnectStart(
        connectionString(access, to.host, m_bridge.port(), m_key ? m_key->path() : QString()).reveal().constData());
    if (PQstatus(m_connection) == CONNECTION_BAD) {
        end({.failure = NetFailure::BadRequest, .error = QString::fromUtf8(PQerrorMessage(m_connection)).simplified()});
        return;
    }
    PQsetErrorVerbosity(m_connection, PQERRORS_VERBOSE);
    PQsetNoticeProcessor(
        m_connection, [](void *, const char *) {}, nullptr);
    await(QSocketNotifier::Write);
}

Connection::~Connection()
{
    m_replied = nullptr;
    end({});
}

void Connection::await(QSocketNotifier::Type type)
{
    QSocketNotifier &notifier = type == QSocketNotifier::Read ? m_readable : m_writable;
    notifier.setSocket(PQsocket(m_connection));
    notifier.setEnabled(true);
}

void Connection::continueOpening()
{
    const PostgresPollingStatusType status = PQconnectPoll(m_connection);
    if (status == PGRES_POLLING_OK) {
        m_phase = Phase::Open;
        m_key.reset();
        m_bridge.closePort();
        PQsetnonblocking(m_connection, 1);
        deliver();
    } else if (status != PGRES_POLLING_FAILED) {
        await(status == PGRES_POLLING_READING ? QSocketNotifier::Read : QSocketNotifier::Write);
    } else if (PQconnectionNeedsPassword(m_connection) != 0) {
        end({.code = u"28000"_s, .error = u"a password is required"_s});
    } else {
        end(m_bridge.received() == 0 ? Reply{NetFailure::Closed}
                                     : refusalIn(QString::fromUtf8(PQerrorMessage(m_connection))));
    }
}

void Connection::query(const QByteArray &statements, Replied replied)
{
    m_replied = std::move(replied);
    m_reply = {};
    m_bridge.restartCount();
    if (PQsendQuery(m_connection, statements.constData()) == 0)
        end({NetFailure::Closed});
    else
        readResults();
}

void Connection::readResults()
{
    const int unsent = PQflush(m_connection);
    // PgBouncer admits a client even while it cannot log in itself. It says so at the first statement, and hangs up.
    if (unsent < 0 || PQconsumeInput(m_connection) == 0)
        return end(m_reply.error.contains(u"server login has been failing") ? m_reply : Reply{NetFailure::Closed});
    while (PQisBusy(m_connection) == 0) {
        const std::unique_ptr<PGresult, void (*)(PGresult *)> result(PQgetResult(m_connection), PQclear);
        if (!result)
            return deliver();
        if (PQresultStatus(result.get()) == PGRES_FATAL_ERROR) {
            m_reply.code = QString::fromUtf8(PQresultErrorField(result.get(), PG_DIAG_SQLSTATE));
            m_reply.error = QString::fromUtf8(PQresultErrorField(result.get(), PG_DIAG_MESSAGE_PRIMARY));
        } else if (PQresultStatus(result.get()) != PGRES_TUPLES_OK) {
            return end({NetFailure::Closed}); // libpq would repeat the result of a COPY for ever
        } else {
            m_reply.addRow(PQgetvalue(result.get(), 0, 0));
        }
    }
    await(QSocketNotifier::Read);
    if (unsent > 0)
        await(QSocketNotifier::Write);
}

void Connection::end(Reply reply)
{
    if (std::exchange(m_phase, Phase::Ended) == Phase::Ended)
        return;
    m_readable.setEnabled(false);
    m_writable.setEnabled(false);
    m_bridge.closePort();
    PQfinish(std::exchange(m_connection, nullptr));
    m_reply = std::move(reply);
    deliver();
}

void Connection::deliver()
{
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (const Replied replied = std::exchange(m_replied, nullptr))
                replied(std::exchange(m_reply, {}));
        },
        Qt::QueuedConnection);
}

} // namespace rollcall::postgres
