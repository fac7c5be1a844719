// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "postgres/StatusSession.h"

#include "base/ShellQuoting.h"
#include "postgres/Connection.h"
#include "postgres/StatusSections.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall::postgres {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::minutes RefusalPause{10};
constexpr int RoundsPerEndpoint = 4;

/// Whether asking again soon would give the same error, unlike a lock, a timeout or a lack of resources.
bool isLastingError(const QString &code)
{
    return code != "55P03"_L1 && !QStringList{u"08"_s, u"40"_s, u"53"_s, u"57"_s}.contains(code.left(2));
}

/// Leaving such a replica for another one behind the same name would look like its recovery.
bool isReplicaBehind(const QJsonObject &status)
{
    constexpr double LongestReplayAge = 30;
    return status["replica"_L1].toBool() && status.contains("receiver"_L1) &&
           (status["receiver"_L1] != "streaming"_L1 || status["paused"_L1].toBool() ||
            status["replayAge"_L1].toDouble() > LongestReplayAge);
}

} // namespace

/// Borrows the connection, and returns it only in good order.
class StatusSession::Round final : public TcpConnect
{
public:
    Round(StatusSession &session, Clock &clock, TcpRequest request, Finished finished)
        : m_session(session),
          m_clock(clock),
          m_request(std::move(request)),
          m_finished(std::move(finished)),
          m_connection(std::move(session.m_kept)),
          m_deadline(clock.makeTimer([this] { giveUp(); }))
    {
        m_result.sentAt = clock.now();
        m_result.sentUtc = clock.utc();
        m_deadline->startAt(m_result.sentAt + m_request.timeout);
        if (session.m_indirectRounds >= RoundsPerEndpoint)
            m_former = std::exchange(m_connection, nullptr);
        if (m_connection)
            askStatus(true);
        else
            open();
    }

    void cancel() override
    {
        m_connection.reset();
        m_former.reset();
        m_ending = NetFailure::Cancelled;
        m_deadline->startAt(m_clock.now());
    }

private:
    using Reply = Link::Reply;

    /// A server that has answered in this round is not down.
    void giveUp()
    {
        if (m_connection && m_values.contains("monitor"_L1))
            finishStatus();
        else if (m_session.m_opener && m_ending == NetFailure::Timeout)
            finish({.failure = NetFailure::ProxyFailed, .error = u"no answer over ssh in time"_s});
        else
            finish({m_ending});
    }

    void open()
    {
        m_session.m_indirectRounds = 0;
        const auto opened = [this](const Reply &reply) {
            const bool hasLogin = m_session.m_access.password || m_session.m_opener;
            const bool isAboutLogin =
                reply.code.startsWith("28"_L1) || reply.code == "3D000"_L1 || reply.code == "08P01"_L1;
            // A full server can still be read over the connection that it has admitted.
            const std::shared_ptr<Link> former = std::exchange(m_former, nullptr);
            if (former && reply.code == "53300"_L1)
                m_connection = former;
            if (hasLogin && m_connection->isReady())
                askStatus(m_connection == former);
            else
                finish(!hasLogin && isAboutLogin ? Reply() : reply);
        };
        m_connection = m_session.m_opener ? m_session.m_opener(opened)
                                          : std::make_shared<Connection>(m_request, m_session.m_access, opened);
    }

    /// Leaves out what the server has refused lately, and notes that in the answer.
    QList<StatusSection> dueSections(bool areTables)
    {
        QList<StatusSection> sections;
        for (const StatusSection &section : statusSections()) {
            if (section.isTable != areTables ||
                (areTables && !m_values.value("readable"_L1).toArray().contains(section.name)))
                continue;
            const auto refusal = m_session.m_refusals.constFind(section.name);
            if (refusal != m_session.m_refusals.constEnd() && m_clock.now() < refusal->until)
                m_values.insert(section.unreadKey(), refusal->error);
            else
                sections.append(section);
        }
        return sections;
    }

    void askStatus(bool wasKept)
    {
        m_values = {};
        m_areTablesAsked = false;
        m_batches = {dueSections(false)};
        askNext(wasKept);
    }

    void askNext(bool wasKept = false)
    {
        if (m_batches.isEmpty() && !std::exchange(m_areTablesAsked, true))
            m_batches = {dueSections(true)};
        if (m_batches.isEmpty() || m_batches.first().isEmpty())
            return finishStatus();
        const auto left = std::chrono::duration_cast<Milliseconds>(m_result.sentAt + m_request.timeout - m_clock.now());
        // A timeout of zero would mean none.
        m_connection->query(statementsFor(m_batches.first(), std::max(left, Milliseconds(8))),
                            [this, wasKept](const Reply &reply) {
                                if (m_connection->isReady() && !reply.code.startsWith("57P"_L1))
                                    take(m_batches.takeFirst(), reply);
                                else if (wasKept)
                                    open(); // it may have been closed long ago
                                else if (m_areTablesAsked)
                                    finishStatus();
                                else
                                    finish(reply);
                            });
    }

    /// Sections that fail together are asked for one by one, to find out which are to blame.
    void take(const QList<StatusSection> &sections, const Reply &reply)
    {
        if (reply.error.isEmpty()) {
            for (auto it = reply.values.begin(); it != reply.values.end(); ++it)
                m_values.insert(it.key(), *it);
        } else if (sections.size() > 1) {
            for (const StatusSection &section : sections)
                m_batches.append(QList<StatusSection>{section});
        } else if (sections.first().name == statusSections().first().name) {
            return finish(reply);
        } else {
            m_values.insert(sections.first().unreadKey(), reply.error);
            if (isLastingError(reply.code))
                m_session.m_refusals.insert(sections.first().name, {reply.error, m_clock.now() + RefusalPause});
        }
        askNext();
    }

    void finishStatus()
    {
        for (const QList<StatusSection> &batch : std::as_const(m_batches)) {
            for (const StatusSection &section : batch)
                m_values.insert(section.unreadKey(), u"no answer"_s);
        }
        const QJsonValue port = m_values.value("port"_L1);
        if (port.isDouble() && !isReplicaBehind(m_values) &&
            (port.toInt() != m_request.port || m_values.value("address"_L1) != m_request.host))
            ++m_session.m_indirectRounds;
        finish({.values = m_values});
    }

    void finish(const Reply &reply)
    {
        m_deadline->stop();
        m_result.failure = reply.failure;
        m_result.detail = reply.failure == NetFailure::ProxyFailed && reply.error.isEmpty()
                              ? u"the jump host does not answer"_s
                              : reply.error;
        m_result.total = std::chrono::duration_cast<std::chrono::microseconds>(m_clock.now() - m_result.sentAt);
        if (reply.failure == NetFailure::None) {
            const QJsonObject refusal{
                {u"error"_s, reply.error}, {u"code"_s, reply.code}, {u"routine"_s, reply.routine}};
            m_result.answer =
                QJsonDocument(reply.error.isEmpty() ? reply.values : refusal).toJson(QJsonDocument::Compact);
            m_result.answerSize = m_result.answer.size();
            m_result.peerAddress = m_connection->peerAddress();
            if (m_connection->isReady() && m_session.m_access.password)
                m_session.m_kept = m_connection;
        }
        m_connection.reset();
        m_former.reset();
        if (const Finished finished = std::exchange(m_finished, nullptr))
            finished(std::exchange(m_result, {})); // the owner may destroy this object here
    }

    StatusSession &m_session; ///< kept alive by the request
    Clock &m_clock;
    TcpRequest m_request;
    Finished m_finished;
    std::shared_ptr<Link> m_connection;
    std::unique_ptr<Timer> m_deadline;
    NetFailure m_ending = NetFailure::Timeout;
    TcpResult m_result;
    std::shared_ptr<Link> m_former;        ///< until its replacement is open
    QList<QList<StatusSection>> m_batches; ///< still to be asked for, each in one transaction
    bool m_areTablesAsked = false;
    QJsonObject m_values;
};

std::unique_ptr<TcpConnect> StatusSession::exchange(Clock &clock, const TcpRequest &request,
                                                    TcpConnect::Finished finished)
{
    return std::make_unique<Round>(*this, clock, request, std::move(finished));
}

QString StatusSession::shellCommand(const TcpRequest &request) const
{
    if (m_opener)
        return m_shellCommand;
    return filledCommand(u"pg_isready -h {host} -p %1"_s.arg(request.port),
                         [&request](QStringView) { return request.host; });
}

} // namespace rollcall::postgres
