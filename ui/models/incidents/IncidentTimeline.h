// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// The course of an incident from its start to its end or the present, prepared for an IncidentStrip. Contains no
/// colours or sizes.
struct IncidentTimeline
{
    struct Span
    {
        double from = 0;                  ///< 0: start of the strip
        double to = 0;                    ///< 1: end of the strip
        std::optional<Severity> severity; ///< absent: the finding was gone
        QString text;                     ///< present or gone, from when to when, and how long
        bool operator==(const Span &) const = default;
    };
    std::vector<Span> spans; ///< contiguous, in time order
    QString begin; ///< start of the strip; later than that of the incident if only its latest changes are kept
    QString end;   ///< end time, or "now"
    QString text;  ///< everything as one sentence; empty without spans

    /// Whether a strip would show more than a single uninterrupted block.
    bool isWorthAStrip() const { return spans.size() > 1; }
    /// The span at a position from 0 to 1; nullptr if there is none.
    const Span *at(double place) const;

    static IncidentTimeline make(const Incident &incident, const QDateTime &now);
};

} // namespace rollcall
