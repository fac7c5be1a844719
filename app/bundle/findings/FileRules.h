// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/BundleFacts.h"
#include "logs/LogJudge.h"

namespace rollcall {

/// What the report and the incidents of a bundle say for judging its logs. Keeps a reference to `facts`.
LogCircumstances circumstancesOf(const BundleFacts &facts);
FileFinding loggedFinding(const BundleFacts &facts, const LogFinding &logged, LogTexts &texts);
/// The last stop of each service that the product has or needs, if it lasted until the process was killed.
std::vector<FileFinding> hungStops(const BundleFacts &facts, const LogJudgement &logged, const NodeFacts &node);
/// A sentence if requests began to fail just after another version started; else empty.
QString upgradeBefore(const BundleFacts &facts, const LogJudgement &logged, const FileProblem &problem);
/// From configurations, diagnostics, metrics, goroutine dumps and containers.
std::vector<FileFinding> judgeNodes(const BundleFacts &facts, const LogJudgement &logged);
/// By the rows of the value rules that have a code.
std::vector<FileFinding> judgeValues(const BundleFacts &facts);
/// What the audit warns of as far as configuration and host output show it. These have their words already.
std::vector<FileFinding> judgeReadiness(const BundleFacts &facts);

} // namespace rollcall
