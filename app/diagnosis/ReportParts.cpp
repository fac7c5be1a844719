// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ReportParts.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QJsonArray reportedParts(const ClusterFile &file, const Finding &finding)
{
    if (finding.code != Code::LogStartFailed && finding.code != Code::LogCrashed)
        return {};
    QJsonArray parts;
    const auto add = [&](Code code, Severity severity, const EvidencePtr &evidence, std::optional<Code> cause) {
        Finding part = finding;
        part.code = code;
        part.severity = severity;
        part.evidence = evidence;
        QJsonObject json = toJson(file, part, cause);
        json.insert(u"partOf"_s, codeName(finding.code));
        parts.append(json);
    };
    EvidencePtr evidence = finding.evidence;
    const EvidencePtr restarts = std::exchange(evidence.edit().logged.restarts, {});
    if (const Stated<Code> reason = std::exchange(evidence.edit().logged.reasonCode, {}))
        add(*reason, std::min(finding.severity, defaultSeverity(*reason)), evidence, {});
    if (restarts)
        add(Code::LogRestartLoop, std::min(finding.severity, Severity::Warning), restarts, finding.code);
    return parts;
}

} // namespace rollcall
