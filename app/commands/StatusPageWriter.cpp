// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/StatusPageWriter.h"

#include "commands/OutputFile.h"
#include "incidents/IncidentTracker.h"
#include "platform/BackgroundTask.h"
#include "report/period/StatusPast.h"

#include <QDir>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

/// saveFile() leaves its draft behind if the process is killed. A younger one may be another program's.
static void removeAbandonedDrafts(const QString &page)
{
    const QFileInfo file(page);
    const QDir folder = QFileInfo(file.isSymLink() ? file.symLinkTarget() : page).dir();
    const QDateTime limit = QDateTime::currentDateTimeUtc().addSecs(-60);
    for (const QFileInfo &draft :
         folder.entryInfoList({u".rollcall-*"_s}, QDir::Files | QDir::Hidden | QDir::NoSymLinks)) {
        if (draft.fileName().section(u'-', 1).toULongLong() > 0 && draft.lastModified() < limit)
            QFile::remove(draft.filePath());
    }
}

StatusPageWriter::StatusPageWriter(Clock &clock, QString path, QString history,
                                   std::function<void(const QString &)> complain)
    : m_clock(clock),
      m_path(std::move(path)),
      m_history(std::move(history)),
      m_complain(std::move(complain)),
      m_past(std::make_shared<StatusPast>()),
      m_timer(clock.makeTimer([this] { write(); }))
{}

void StatusPageWriter::take(const ClusterStatePtr &state, const IncidentTracker &tracker)
{
    if (state->isFirstSweep && !m_state)
        return;
    m_state = state;
    for (const UptimeSpan &span : tracker.uptime().changed())
        m_spans[span.from] = span;
    std::erase_if(m_incidents, [](const auto &each) { return each.second.isOpen(); });
    for (const IncidentTrack &track : tracker.tracks()) {
        if (!track.incident.harms.empty())
            m_incidents.try_emplace(track.incident.key, track.incident);
    }
    const std::optional<UptimeSpan> before = std::exchange(m_present, tracker.present());
    const bool hasNewPlans = std::exchange(m_maintenance, tracker.maintenance()) != tracker.maintenance();
    if (hasNewPlans || !m_timer->isActive() || before.has_value() != m_present.has_value() ||
        (before && m_present && (before->level != m_present->level || before->isPlanned != m_present->isPlanned)))
        write();
}

void StatusPageWriter::write()
{
    m_timer->startAt(m_clock.now() + std::clamp(m_state->file->interval, Milliseconds(1000), Milliseconds(15'000)));
    m_isOutdated = m_writing.isRunning();
    if (m_isOutdated)
        return;
    StatusPage page{m_state, m_present, {}, m_clock.utc().toMSecsSinceEpoch(), QTimeZone::systemTimeZone()};
    page.maintenance = m_maintenance;
    for (const auto &[start, span] : std::exchange(m_spans, {}))
        page.uptime.push_back(span);
    for (const auto &[key, incident] : m_incidents)
        page.incidents.push_back(incident);
    std::erase_if(m_incidents, [](const auto &each) { return !each.second.isOpen(); });
    const bool isNewWatch = m_clock.now() - m_startedAt < std::chrono::minutes(2);
    m_writing = runInBackground<QString>(
        [page, isNewWatch, past = m_past, path = m_path, history = m_history]() mutable {
            QString trouble;
            if (const Result<void> read = past->complete(page, history); !read)
                trouble = u"the status page lacks the stored history: "_s + read.error().message;
            if (isNewWatch)
                removeAbandonedDrafts(path);
            const bool isNew = !QFileInfo::exists(path);
            const Result<void> saved = saveOutputFile(path, OutputKind::StatusPage, page.html());
            if (saved && isNew) // for a web server, whatever the umask
                QFile::setPermissions(path, QFile::permissions(path) | QFile::ReadGroup | QFile::ReadOther);
            return saved ? trouble : saved.error().message;
        },
        [this](QString &&trouble) {
            if (std::exchange(m_trouble, trouble) != trouble && !trouble.isEmpty())
                m_complain(trouble);
            if (m_isOutdated)
                write();
        });
}

} // namespace rollcall
