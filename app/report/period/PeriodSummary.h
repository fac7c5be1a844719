// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ChangeWording.h"
#include "document/ReportWriter.h"
#include "report/period/Availability.h"
#include "report/period/PeriodInput.h"

namespace rollcall {

/// The summary of a period in words, for the window and for reports.
struct PeriodSummary
{
    PeriodSummary(const PeriodInput &period, const PeriodStyle &style);

    Availability availability;
    QString title;
    std::vector<ReportWriter::Figure> figures;
    QStringList caveats;     ///< what the figures do not cover, as sentences
    QStringList maintenance; ///< one line for each window
    LineChart load;          ///< one line, which may be empty
};

/// Up to ten, oldest first. What happened during a procedure is left to its account.
std::vector<ChangeLine> latestChanges(const PeriodInput &period, const Wording &wording);
/// The stretches of half a minute or more that nobody watched, from the first watched moment on. Newest first.
std::vector<std::pair<qint64, qint64>> notableGaps(const PeriodInput &period);
QString gapText(const std::pair<qint64, qint64> &gap, const PeriodStyle &style);

} // namespace rollcall
