// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/BundleLogs.h"
#include "bundle/findings/FileProblems.h"
#include "bundle/findings/StateAtEnd.h"
#include "diagnosis/UserImpact.h"
#include "logs/LogSelection.h"

#include <QDateTime>
#include <QJsonObject>
#include <vector>

namespace rollcall {

/// One line of the timeline across nodes.
struct BundleEvent
{
    /// When it was seen on one node.
    struct Span
    {
        QString node;
        QDateTime from;
        QDateTime until; ///< invalid: a single moment, or not over when the bundle was made
    };

    QDateTime at; ///< the earliest of the spans
    Severity severity = Severity::Info;
    QString text; ///< one sentence in English
    std::vector<Span> spans;
};

/// One node, to be compared with the others. Unknown values are empty.
struct BundleNode
{
    QString name;
    QString state; ///< when the bundle was made: `ok`, `warning`, …
    QString version;
    QString schema;
    QString goroutines;
    QString configuration; ///< beginning of its hash
    QDateTime logFrom;
    QDateTime logTo;
    qsizetype findings = 0;
};

/// Everything that the files of a bundle say by themselves.
struct BundleJudgement
{
    QString cluster;
    QDateTime at; ///< when it was made, as far as the files show
    StateAtEnd atEnd;
    QString verdict;                   ///< which node was wrong and why, in a sentence or two
    QString summary;                   ///< what the verdict says and no problem does; may be empty
    std::vector<FileProblem> problems; ///< worst first; notes too
    std::vector<FileFinding> findings; ///< theirs: worst first, then the nearest to the cause
    std::vector<ServerQuote> errors;   ///< the most frequent, if the logs gave no problem
    bool summaryHasError = false;      ///< the first of these
    bool hasErrors = false;
    UserImpact impact;
    std::vector<BundleEvent> timeline; ///< oldest first
    std::vector<BundleNode> nodes;
    LogIndexPtr logs;
    LogFocus focus;
    QStringList unread;           ///< files, each with the reason
    QStringList notes;            ///< see LogCoverage
    qint64 notUnderstood = 0;     ///< log entries
    State state = State::Unknown; ///< unknown if nothing could be read; never ok if a file could not
};

/// Judges a bundle, or a vendor's support packet, by its files alone: no network, no clock, no state. Never fails; what
/// cannot be read is unknown. 50 MB of logs take about a second, so call it on a worker thread. `wording` is for the
/// window: the timeline, the impact and the reasons why a file was not read stay in English.
BundleJudgement judgeContent(const BundleContent &content);
BundleJudgement judgeContent(const BundleContent &content, ReadProgress &progress, const Wording &wording = {});
/// Only the findings.
inline std::vector<FileFinding> judgeBundle(const BundleContent &content)
{
    return judgeContent(content).findings;
}
/// Whether it was first seen while the bundle was made, so that its real start is unknown.
bool mayBeOlder(const FileProblem &problem, const BundleJudgement &judgement);
/// As `rollcall bundle --open --json` prints it.
QJsonObject toJson(const BundleJudgement &judgement);

} // namespace rollcall
