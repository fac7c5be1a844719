// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentStore.h"

#include "history/AgeLimit.h"
#include "history/incidents/IncidentBacklog.h"
#include "history/incidents/IncidentRepair.h"
#include "incidents/IncidentJson.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>

namespace rollcall {

using namespace Qt::StringLiterals;

/// Lives on the store's thread and opens the file on first use.
class IncidentStore::Worker
{
public:
    Worker(IncidentStore &owner, QString path)
        : m_file(std::move(path), incidenttables::schema(), repairIncidentFile,
                 [to = &owner, link = owner.m_thread.owner()](const StoreFile::Status &status) {
                     link.post([to, status] { to->report(status); });
                 })
    {}

    Content load()
    {
        Content content;
        if (!m_file.database())
            return content;
        content.isFirst = !std::exchange(m_isLoaded, true);
        content.open = select(u"SELECT content FROM incident WHERE closed IS NULL ORDER BY id"_s, incidentFrom);
        content.nextId = storedNextId();
        content.maintenance = storedMaintenance();
        for (const UptimeSpan &span :
             select(u"SELECT content FROM uptime ORDER BY began DESC LIMIT 20"_s, uptimeSpanFrom)) {
            content.last.to = std::max(content.last.to, span.to);
            if (content.last.usual.isEmpty() && span.to > content.last.to - 60'000)
                content.last.usual = span.usual;
        }
        if (m_backlog.incidents.empty())
            m_firstOwnId = content.nextId;
        if (isLeftToOther())
            return content;
        m_backlog.applyTo(content.open);
        std::erase_if(content.open, std::not_fn(&Incident::isOpen));
        content.nextId = std::max(content.nextId, idAfterBacklog());
        content.maintenance = m_backlog.maintenance.value_or(content.maintenance);
        return content;
    }

    std::optional<Content> takeOver()
    {
        const bool isReopened = m_file.takeOver();
        if (isReopened)
            reconcile();
        save();
        return isReopened ? std::optional(load()) : std::nullopt;
    }

    std::vector<Incident> read(qint64 from, qint64 to, int most)
    {
        std::vector<Incident> incidents = select(incidenttables::incidentsWithin(from, to, most), incidentFrom);
        if (!m_backlog.isEmpty() && !isLeftToOther()) {
            m_backlog.applyTo(incidents);
            incidenttables::keepWithin(incidents, from, to, most);
        }
        return incidents;
    }

    bool write(const std::vector<Incident> &incidents, const std::vector<qint64> &removed = {})
    {
        if (isLeftToOther())
            return false;
        for (const qint64 id : removed) {
            m_backlog.incidents.erase(id);
            m_backlog.removed.insert(id);
        }
        for (const Incident &incident : incidents)
            m_backlog.incidents[incident.id] = incident;
        return save();
    }

    void writeMaintenance(const std::vector<MaintenanceWindow> &windows)
    {
        if (!isLeftToOther())
            m_backlog.maintenance = windows;
        save();
    }

    void writeUptime(const UptimeSpan &span)
    {
        if (!isLeftToOther())
            m_backlog.spans[span.from] = span;
        save();
    }

    bool markFetched(const QString &recorder, Gap gap, const std::vector<UptimeSpan> &spans)
    {
        return save([&](QSqlQuery &query) {
            if (!std::ranges::all_of(spans,
                                     [&query](const UptimeSpan &span) { return incidenttables::insert(query, span); }))
                return false;
            query.prepare(u"INSERT INTO fetched VALUES (?, %1, %2)"_s.arg(gap.first).arg(gap.second));
            query.addBindValue(recorder);
            return query.exec();
        });
    }

    std::vector<Gap> gaps(const QString &recorder, qint64 from, qint64 to)
    {
        if (!m_file.database())
            return {};
        QSqlQuery query(m_file.database()->connection());
        query.prepare(
            u"SELECT began, ended FROM uptime WHERE ended > %1 UNION ALL SELECT began, ended FROM fetched WHERE recorder = ?"_s
                .arg(from));
        query.addBindValue(recorder);
        std::vector<UptimeSpan> known;
        known.reserve(m_backlog.spans.size());
        for (const auto &[start, span] : m_backlog.spans)
            known.push_back(span);
        for (query.exec(); query.next();)
            known.push_back({query.value(0).toLongLong(), query.value(1).toLongLong()});
        return query.lastError().isValid() ? std::vector<Gap>() : unwatchedWithin(known, from, to);
    }

    qint64 ageLimit(qint64 now)
    {
        if (!m_file.database())
            return now;
        QSqlQuery query(m_file.database()->connection());
        // The histories of 0.3.0 and earlier have only incidents.
        query.exec(u"SELECT began, ended FROM uptime UNION ALL SELECT opened, opened + 1 FROM incident"_s);
        std::vector<UptimeSpan> watched;
        while (query.next())
            watched.push_back({query.value(0).toLongLong(), query.value(1).toLongLong()});
        m_file.check(query.lastError());
        return query.lastError().isValid() ? 0 : ageLimitOf(std::move(watched), now);
    }

    void forget(qint64 before)
    {
        save([before](QSqlQuery &query) {
            return query.exec(u"DELETE FROM incident WHERE closed < %1"_s.arg(before)) &&
                   query.exec(u"DELETE FROM fetched WHERE ended < %1"_s.arg(before)) &&
                   query.exec(u"DELETE FROM uptime WHERE ended < %1"_s.arg(before));
        });
    }

    void setMode(Database::Mode mode)
    {
        if (mode == Database::Mode::StandBy)
            save();
        m_file.setMode(mode);
    }

    void close()
    {
        if (!m_backlog.isEmpty())
            takeOver();
        m_file.close();
    }

private:
    /// Whether another copy of the program writes the file. That copy sees what still lasts, so only what is over
    /// stays in the backlog.
    bool isLeftToOther()
    {
        if (!m_file.database() || m_file.trouble() != StoreTrouble::Locked)
            return false;
        std::erase_if(m_backlog.incidents, [](const auto &entry) { return entry.second.isOpen(); });
        return true;
    }

    template <class Row>
    std::vector<Row> select(const QString &statement, std::optional<Row> (*parse)(const QJsonObject &))
    {
        std::vector<Row> rows;
        if (!m_file.database())
            return rows;
        QSqlQuery query(m_file.database()->connection());
        for (query.exec(statement); query.next();) {
            if (std::optional<Row> row = parse(incidenttables::contentOf(query.value(0))))
                rows.push_back(*std::move(row));
        }
        m_file.check(query.lastError());
        return rows;
    }

    std::vector<MaintenanceWindow> storedMaintenance()
    {
        return select(u"SELECT content FROM maintenance ORDER BY id"_s, maintenanceFrom);
    }

    qint64 storedNextId()
    {
        QSqlQuery query(m_file.database()->connection());
        query.exec(u"SELECT max(coalesce((SELECT max(id) + 1 FROM incident), 1), (SELECT id FROM next))"_s);
        m_file.check(query.lastError());
        return query.next() ? query.value(0).toLongLong() : 1;
    }

    qint64 idAfterBacklog() const { return m_backlog.incidents.empty() ? 1 : m_backlog.incidents.rbegin()->first + 1; }

    /// Keeps the backlog from overwriting what this copy has not read.
    void reconcile()
    {
        constexpr qint64 Never = std::numeric_limits<qint64>::max();
        qint64 from = Never;
        for (const auto &[id, incident] : m_backlog.incidents)
            from = std::min(from, incident.openedAt.toMSecsSinceEpoch());
        const qint64 firstFree = storedNextId();
        m_backlog.renumber(
            std::exchange(m_firstOwnId, firstFree), firstFree,
            select(incidenttables::incidentsWithin(from, Never, std::numeric_limits<int>::max()), incidentFrom));
        if (m_backlog.maintenance && !m_isLoaded)
            std::ranges::copy(storedMaintenance(), std::back_inserter(*m_backlog.maintenance));
    }

    /// Commits the backlog, together with `more`.
    bool save(const std::function<bool(QSqlQuery &)> &more = {})
    {
        if (!m_file.transaction([&](QSqlQuery &query) { return m_backlog.writeTo(query) && (!more || more(query)); })) {
            m_backlog.trim();
            return false;
        }
        m_firstOwnId = std::max(m_firstOwnId, idAfterBacklog());
        m_backlog = {};
        return true;
    }

    StoreFile m_file;
    IncidentBacklog m_backlog;
    qint64 m_firstOwnId = 1; ///< from here on, the ids in the backlog are of incidents that were never stored
    bool m_isLoaded = false;
};

IncidentStore::IncidentStore(QString path, QObject *parent)
    : QObject(parent), m_worker(m_thread.make<Worker>(*this, std::move(path)))
{}

IncidentStore::~IncidentStore()
{
    m_thread.post([worker = m_worker] { worker->close(); });
}

Job IncidentStore::load(std::function<void(Content &&)> done)
{
    return m_thread.ask<Content>([worker = m_worker] { return worker->load(); }, std::move(done));
}

Job IncidentStore::takeOver(std::function<void(std::optional<Content> &&)> done)
{
    return m_thread.ask<std::optional<Content>>([worker = m_worker] { return worker->takeOver(); }, std::move(done));
}

Job IncidentStore::read(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done)
{
    return m_thread.ask<std::vector<Incident>>(
        [worker = m_worker, from, to, most] { return worker->read(from, to, most); }, std::move(done));
}

void IncidentStore::write(std::vector<Incident> incidents)
{
    if (incidents.empty())
        return;
    m_thread.post([worker = m_worker, incidents = std::move(incidents)] { worker->write(incidents); });
}

void IncidentStore::writeMaintenance(std::vector<MaintenanceWindow> windows)
{
    m_thread.post([worker = m_worker, windows = std::move(windows)] { worker->writeMaintenance(windows); });
}

void IncidentStore::writeUptime(const std::optional<UptimeSpan> &span)
{
    if (span && span->from < span->to)
        m_thread.post([worker = m_worker, span = *span] { worker->writeUptime(span); });
}

void IncidentStore::setMode(Database::Mode mode)
{
    m_thread.post([worker = m_worker, mode] { worker->setMode(mode); });
}

Job IncidentStore::replace(const std::vector<Incident> &incidents, const std::vector<qint64> &removed,
                           std::function<void(bool &&)> done)
{
    Job job = m_thread.startJob();
    m_thread.post([=, worker = m_worker, reply = job.replyTo(std::move(done))] {
        reply.send(worker->write(incidents, removed));
    });
    return job;
}

Job IncidentStore::readGaps(const QString &recorder, qint64 from, qint64 to,
                            std::function<void(std::vector<Gap> &&)> done)
{
    return m_thread.ask<std::vector<Gap>>([=, worker = m_worker] { return worker->gaps(recorder, from, to); },
                                          std::move(done));
}

Job IncidentStore::markFetched(const QString &recorder, Gap gap, const std::vector<UptimeSpan> &spans,
                               std::function<void(bool &&)> done)
{
    return m_thread.ask<bool>([=, worker = m_worker] { return worker->markFetched(recorder, gap, spans); },
                              std::move(done));
}

Job IncidentStore::readAgeLimit(qint64 now, std::function<void(qint64 &&)> done)
{
    return m_thread.ask<qint64>([worker = m_worker, now] { return worker->ageLimit(now); }, std::move(done));
}

void IncidentStore::forget(qint64 before)
{
    m_thread.post([worker = m_worker, before] { worker->forget(before); });
}

void IncidentStore::report(const StoreFile::Status &status)
{
    m_status = status;
    Q_EMIT troubleChanged();
}

} // namespace rollcall
