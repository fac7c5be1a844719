// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "report/IncidentCase.h"
#include "report/ProcedureCase.h"
#include "report/period/PeriodInput.h"

namespace rollcall {

/// The incidents of a recording or a stored history. Changes neither and contacts no node. All calls may block.
class IncidentSource
{
public:
    /// Replays it up to any damage. A long one is skimmed where nothing changed. `stop`: see Replay::open().
    static Result<IncidentSource> ofRecording(const QString &path, bool maySkim = true,
                                              const std::function<bool()> &stop = {});
    static Result<IncidentSource> ofHistory(const QString &folder, const QString &cluster,
                                            const QDateTime &now = QDateTime::currentDateTimeUtc());
    /// Reads only what period() needs for that range. Its end() is still that of the whole history.
    static Result<IncidentSource> ofPeriod(const QString &folder, const QString &cluster, qint64 from, qint64 to,
                                           const QDateTime &now);
    /// For a running watch, which knows its incidents even if it cannot store them. Covers the time since `from`.
    static IncidentSource ofWatch(const QString &folder, const QString &cluster, const std::vector<Incident> &incidents,
                                  qint64 from, const QDateTime &now);

    /// Newest first, and without figures and state.
    const std::vector<IncidentCase> &cases() const { return m_cases; }
    /// Adds the figures and the state of that time, as far as they are still kept. Sets `damage` if figures are
    /// unreadable.
    IncidentCase completed(IncidentCase incident, QString *damage = nullptr) const;
    /// From this user's journals.
    std::vector<ProcedureCase> procedures(qint64 from, qint64 to) const;
    /// The first and the last moment of which anything is known; invalid if there is none.
    QDateTime begin() const;
    QDateTime end() const { return m_end; }
    PeriodInput period(qint64 from, qint64 to, const Wording &wording = {}) const;
    /// Why a recording ends early or a history is incomplete, in English; empty if it is whole.
    const QString &damage() const { return m_damage; }

private:
    void setUptime(Result<std::vector<UptimeSpan>> uptime);
    void endBy(const QDateTime &now, const std::vector<Incident> &incidents, QDateTime last = {});
    void setCases(const std::vector<Incident> &incidents);
    SeriesAnswer series(SeriesQuery query, bool (*isWanted)(const QString &metric), QString *damage) const;

    QString m_path;
    QString m_cluster;
    QString m_damage;
    QDateTime m_end;
    bool m_isRecording = false;
    SeriesAnswer m_series; ///< of a recording
    std::vector<UptimeSpan> m_uptime;
    std::vector<IncidentCase> m_cases;
};

} // namespace rollcall
