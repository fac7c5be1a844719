// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

#include <QDateTime>

namespace rollcall {

/// What an earlier procedure tells the next: how long its steps took, and what it has ruled out.
struct PastTimes
{
    QString cluster;                       ///< its name
    QStringList addresses;                 ///< of its nodes, since two clusters may have one name
    QMap<QString, Milliseconds> took = {}; ///< by paceKeyOf(), and under `AwayKey`
    QString clearedPlugin = {};            ///< disabling it released no goroutines
    QDateTime endedAt = {};                ///< of that test
    bool operator==(const PastTimes &) const = default;
};

/// From a node's stop until it was healthy again.
inline constexpr QLatin1StringView AwayKey("away");
/// Steps with the same key take about equally long on one site, whatever procedure they are part of.
QString paceKeyOf(const ProcedureStep &step);
QStringList addressesOf(const ProcedurePlan &plan);

/// How long a plan takes, by what earlier procedures on the same site took.
struct Pace
{
    std::optional<Milliseconds> away = {};
    Milliseconds measured{0}; ///< all steps that have been timed, without soak times
    bool isBackupLongest = false;
    /// One of each kind that may take long and has not been timed.
    std::vector<GuideText> untimed = {};

    /// `past` is latest first.
    static Pace of(const ProcedurePlan &plan, const std::vector<PastTimes> &past);
};

} // namespace rollcall
