// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemWording.h"
#include "document/ReportWriter.h"

namespace rollcall {

/// What is said of a problem, for the window, the terminal, reports and alerts alike. Nothing stands in it twice.
struct ProblemOutline
{
    /// In the order of the lines. Those before Step say why. A Detail goes on from a sentence that is shown.
    enum class Kind { Cause, Detail, Found, Quote, Change, Step, RuledOut, Unknown };
    struct Line
    {
        Kind kind = Kind::Cause;
        QString text;
        qint64 count = 1;   ///< of a quote
        QDateTime at = {};  ///< of a change
        QString lacks = {}; ///< see ProblemCheck
        Step step = {};

        /// Says by itself what kind it is; in English.
        QString sentence() const;
    };
    struct Options
    {
        QStringList shown = {}; ///< what the reader sees already, such as the headline
        /// Quotes have a place of their own, so the sentences leave the first one out. Otherwise the quotes give way.
        bool setsQuotesApart = false;
        std::size_t mostChecks = 100;
    };

    std::vector<Line> lines;
    bool needsChange = false; ///< see ProblemStory

    std::vector<Line> only(Kind kind) const;
    /// The sentences of all lines before the steps.
    QStringList reasons() const;
    /// A section for each kind of line, in English.
    void write(ReportWriter &out) const;
};

ProblemOutline outlineOf(const ProblemStory &story, const ProblemOutline::Options &options,
                         const Wording &wording = {});

/// What a sentence adds to those that are shown, which is often only its end. Without text if it adds nothing.
ProblemOutline::Line beyondShown(const QString &sentence, const QStringList &shown, const Wording &wording = {});

/// `app1$ uptime`; empty if the step has no command.
QString promptedCommand(const Step &step);
/// What its command may show, one line for each result.
QStringList resultLines(const Step &step);
ReportWriter::Instruction instructionOf(const Step &step);

} // namespace rollcall
