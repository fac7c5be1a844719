// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentFinding.h"

namespace rollcall {

std::optional<Finding> findingOf(const ClusterFile &file, const Incident &incident)
{
    Finding finding{incident.code, incident.severity, {}, incident.evidence, incident.openedAt};
    for (const QString &name : incident.targets) {
        for (int i = 0; i < file.targetCount(); ++i) {
            if (file.targetName(TargetId{i}) == name)
                finding.targets.push_back(TargetId{i});
        }
    }
    if (finding.targets.size() != static_cast<std::size_t>(incident.targets.size()))
        return std::nullopt;
    return finding;
}

} // namespace rollcall
