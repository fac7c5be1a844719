// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Check.h"
#include "bundle/findings/BundleFacts.h"
#include "logs/LogJudge.h"

#include <QStringList>
#include <vector>

namespace rollcall {

/// A finding from the files of a bundle, with the lines and values that it rests on.
struct Judged
{
    Finding finding;
    QDateTime until;    ///< when it was last seen; invalid: unknown
    QStringList quotes; ///< each with its file
    /// When each node had it: first and last time.
    std::map<TargetId, std::pair<QDateTime, QDateTime>> spans = {};
    bool isNewest = true; ///< false: the same happened again later, so this is for the timeline only
    qint64 row = -1;      ///< in the logs
    int weight = 0;       ///< see LogFinding
};

/// `2026-12-17 08:00:43`, UTC.
QString momentText(const QDateTime &moment);

/// What the report and the incidents of a bundle say for judging its logs. Keeps a reference to `facts`.
LogCircumstances circumstancesOf(const BundleFacts &facts);
Judged judgedOf(const BundleFacts &facts, const LogFinding &logged, LogTexts &texts);
/// From configurations, diagnostics, metrics and goroutine dumps.
std::vector<Judged> judgeNodes(const BundleFacts &facts);
/// By the rows of the value rules that have a code.
std::vector<Judged> judgeValues(const BundleFacts &facts);
/// What the audit warns of as far as configuration and host output show it. Only checks that failed.
std::vector<Check> judgeReadiness(const BundleFacts &facts);

} // namespace rollcall
