// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "history/samples/Series.h"
#include "incidents/Incident.h"
#include "incidents/UptimeSpan.h"
#include <functional>

namespace rollcall {

/// What a watch would have stored, made from its recording.
struct ReplayedHistory
{
    QString cluster;
    QDateTime end;
    QString damage; ///< see IncidentSource::damage()
    std::vector<Incident> incidents;
    std::vector<UptimeSpan> uptime;
    SeriesAnswer series; ///< those that reports show

    /// See IncidentSource::ofRecording().
    static Result<ReplayedHistory> of(const QString &path, bool maySkim, const std::function<bool()> &stop);
};

} // namespace rollcall
