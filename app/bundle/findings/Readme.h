// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/Judging.h"

#include <QByteArray>

namespace rollcall {

/// The source of files that hold the simulated past of the demonstration.
inline constexpr QLatin1StringView MadeUpSource("history of the demonstration, made up until its start");

/// When and where it was seen, as in "from … to … UTC; also as late as …". Empty if that is unknown.
QString seenText(const FileProblem &problem, const BundleJudgement &judgement);
/// What stands between the first line and the problems.
QStringList leadLines(const BundleJudgement &judgement);
/// The most frequent errors that these do not quote.
QStringList errorLines(const BundleJudgement &judgement, const Wording &wording = {});

/// What the files say, as plain text: the state at the end, then the problems and the timeline. For the terminal, and
/// the beginning of the README. Its first five lines say which node was wrong, since when and why.
QByteArray judgementText(const BundleJudgement &judgement);

/// `README.txt`: what a support engineer reads first. Its first five lines say which node was wrong, since when and
/// why. `files`: all others of the bundle, with those that are missing.
QByteArray bundleReadme(const BundleJudgement &judgement, const std::vector<BundleFile> &files, RedactionMode mode);

/// `findings.html`: the same with evidence, next steps, the nodes side by side and a timeline. Needs no network and
/// runs no script.
QByteArray findingsPage(const BundleJudgement &judgement, const std::vector<BundleFile> &files);

} // namespace rollcall
