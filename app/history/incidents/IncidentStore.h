// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/StoreFile.h"
#include "history/StoreThread.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"
#include "incidents/UptimeSpan.h"

#include <QObject>
#include <functional>

namespace rollcall {

/// The incidents and maintenance windows of one cluster, in a separate file. Works on its own thread, so every call
/// returns at once. If nothing can be written, it reports trouble(), and keeps the changes in memory until it can.
class IncidentStore final : public QObject
{
    Q_OBJECT

public:
    struct Content
    {
        std::vector<Incident> open;
        qint64 nextId = 1;
        std::vector<MaintenanceWindow> maintenance;
        UptimeSpan last;      ///< the newest watched time
        bool isFirst = false; ///< the file could not be read before
    };

    explicit IncidentStore(QString path, QObject *parent = nullptr);
    /// Writes everything that is queued first.
    ~IncidentStore() override;

    /// The incidents that were open when the program ended.
    Job load(std::function<void(Content &&)> done);
    /// Tries to end the trouble(), such as another copy of the program that was writing the file. If this reopens the
    /// file for writing, `done` gets its content; otherwise nothing. Not meant to be called every second.
    Job takeOver(std::function<void(std::optional<Content> &&)> done);
    /// Incidents that overlap the time range, newest first, at most `most`. Times are UTC in milliseconds since 1970.
    Job read(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done);

    /// Adds incidents, or replaces those with the same id.
    void write(std::vector<Incident> incidents);
    /// Replaces all windows.
    void writeMaintenance(std::vector<MaintenanceWindow> windows);
    /// Adds the span, or replaces the one with the same start.
    void writeUptime(const std::optional<UptimeSpan> &span);
    /// See ageLimitOf().
    Job readAgeLimit(qint64 now, std::function<void(qint64 &&)> done);
    /// Deletes incidents and spans that ended before that time.
    void forget(qint64 before);
    /// See StoreFile::setMode().
    void setMode(Database::Mode mode);

    using Gap = std::pair<qint64, qint64>;
    /// The times that were neither watched nor fetched from this recorder, oldest first.
    Job readGaps(const QString &recorder, qint64 from, qint64 to, std::function<void(std::vector<Gap> &&)> done);
    /// Writes and deletes in one transaction, even if the job is dropped.
    Job replace(const std::vector<Incident> &incidents, const std::vector<qint64> &removed,
                std::function<void(bool &&)> done);
    /// Adds the recorder's spans, and notes that it has nothing else for this gap.
    Job markFetched(const QString &recorder, Gap gap, const std::vector<UptimeSpan> &spans,
                    std::function<void(bool &&)> done);

    StoreTrouble trouble() const { return m_status.trouble; }
    const QString &detail() const { return m_status.detail; }
    /// See Database::note().
    const QString &note() const { return m_status.note; }

Q_SIGNALS:
    void troubleChanged(); ///< also when the note changes

private:
    class Worker;
    void report(const StoreFile::Status &status);

    StoreThread m_thread;
    Worker *m_worker;
    StoreFile::Status m_status;
};

} // namespace rollcall
