// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"
#include "platform/Job.h"
#include <QObject>
#include <QPointer>
#include <vector>

namespace rollcall {

class ClusterHistory;

/// The time of an incident, in UTC milliseconds.
struct IncidentBand
{
    qint64 from = 0;
    qint64 to = 0; ///< the largest number while it lasts
    Severity severity = Severity::Warning;

    static IncidentBand of(const Incident &incident);
    bool operator==(const IncidentBand &) const = default;
};

/// The incidents behind a chart. Reads them again only when they have changed or the chart has left their time.
class IncidentBands final : public QObject
{
    Q_OBJECT
public:
    /// `history` may be null.
    void setHistory(ClusterHistory *history);
    /// changed() follows if that time had to be read.
    void cover(qint64 from, qint64 to);
    /// Cut to that time, the worst last.
    std::vector<IncidentBand> within(qint64 from, qint64 to) const;

Q_SIGNALS:
    void changed();

private:
    void take(std::vector<Incident> stored);

    QPointer<ClusterHistory> m_history;
    std::vector<IncidentBand> m_bands;
    qint64 m_from = 0; ///< of the time that was read
    qint64 m_to = 0;
    Job m_reading;
};

} // namespace rollcall
