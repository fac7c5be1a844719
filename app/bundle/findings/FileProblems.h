// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemOutline.h"

namespace rollcall {

/// A finding with its place in opened files, and its words. Those of an archive's report keep the words that its
/// release gave them.
struct FileFinding : Finding
{
    QStringList lines = {}; ///< quoted lines or values, each with its file
    QString path = {};      ///< of the file that it sums up, unless it has a `row`
    qint64 row = -1;        ///< of its entry in the logs; -1: none
    int weight = 0;         ///< see LogFinding
    QDateTime began = {};   ///< if the same trouble had bursts before `since`
    bool hasCode = true;    ///< false for a check of the audit, and for a code of a later release

    QJsonObject json = {}; ///< as in a report
    QString message = {};
    QStringList nodes = {};
    std::vector<Step> advice = {};

    /// From a report, or from anything in its form.
    static FileFinding read(const ClusterFile &file, const QJsonObject &json);
    /// Sets `json` and the words.
    void describe(const QJsonObject &printed);
    /// Words it anew, for a reader of another language. Only if it has a code.
    void translate(const ClusterFile &file, const Wording &wording);
    QString name() const { return Wording::plain(json[u"code"].toString()); }
    bool is(Code other) const { return hasCode && code == other; }
    /// Whether something was seen to fail, rather than being a risk or a note.
    bool isFailure() const;
};

/// One cause with all that follows from it, or a risk or note that stands alone.
struct FileProblem
{
    std::vector<FileFinding> findings; ///< the cause first
    Severity severity = Severity::Info;
    QDateTime since;
    QDateTime until;
    ProblemStory story;
    QJsonObject json;        ///< as in a report; empty for a note
    bool isReported = false; ///< the watch that made the bundle has looked into it

    static FileProblem alone(const FileFinding &finding);
    const FileFinding &cause() const { return findings.front(); }
    /// Beyond its sentence.
    ProblemOutline outline() const;
    /// Those of all its findings.
    QStringList lines() const;
    /// Of the first entry in the logs that shows it; -1: none.
    qint64 row() const;
};

struct BundleFacts;
struct LogJudgement;

/// Sorts findings into problems, as those of a watch are. Worst first; otherwise the order of the findings decides.
std::vector<FileProblem> diagnoseFiles(const BundleFacts &facts, const LogJudgement &logged,
                                       const std::vector<FileFinding> &findings);
/// The state that the worst problem gives.
State worstState(const std::vector<FileProblem> &problems);

} // namespace rollcall
