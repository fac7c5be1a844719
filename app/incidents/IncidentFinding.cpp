// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentFinding.h"

#include <QMultiHash>

namespace rollcall {

std::optional<Finding> findingOf(const ClusterFile &file, const Incident &incident)
{
    Finding finding{incident.code, incident.severity, {}, incident.evidence, incident.openedAt};
    QMultiHash<QString, TargetId> ids;
    for (int i = 0; i < file.targetCount(); ++i)
        ids.insert(file.targetName(TargetId{i}), TargetId{i});
    for (const QString &name : incident.targets) {
        if (ids.count(name) != 1)
            return std::nullopt;
        finding.targets.push_back(ids.value(name));
    }
    return finding;
}

} // namespace rollcall
