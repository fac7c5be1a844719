// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/jobs/JobRule.h"

#include "base/PlainText.h"

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<Finding> jobFinding(const JobFact &job, const QDateTime &now)
{
    constexpr qint64 Hour = 3600;
    const auto finding = [&job](Code code, Evidence evidence) {
        evidence.subject.name = plainText(job.type);
        return Finding{code, defaultSeverity(code), {}, std::move(evidence), {}};
    };
    const qint64 idle = (now.toMSecsSinceEpoch() - job.active) / 1000;
    const bool isOneOff = job.type.endsWith(u"_process") || job.type == u"extract_content";
    // Nothing follows that, or the last run of a feature that was switched off since.
    if (idle > Hour * 24 * (isOneOff && job.status == "error"_L1 ? 1 : 30))
        return std::nullopt;
    if (job.status == "error"_L1)
        return finding(Code::JobFailed, {.said = {.error = plainText(job.error.simplified(), 400)}});
    // Imports, exports and extractions may take days without reporting progress.
    const bool isOpen = (job.status == "in_progress"_L1 && !isOneOff) || job.status == "pending"_L1;
    if (isOpen && idle > (job.progress > 0 ? 24 : 6) * Hour)
        return finding(Code::JobStuck, {.details = {{"waitedSeconds", idle, Details::Figure}}});
    return std::nullopt;
}

} // namespace rollcall
