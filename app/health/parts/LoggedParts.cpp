// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/parts/LoggedParts.h"

#include "health/activities/ActivityCauses.h"
#include "health/catalogue/Entry.h"

namespace rollcall {

QList<const PartKind *> partsAccountedForBy(const Finding &seen)
{
    constexpr Codes Acute{Code::DatabaseUnreachable, Code::DatabaseBlocked, Code::DatabaseConnections};
    const Family family = familyOf(seen.code);
    const bool isCritical = seen.severity == Severity::Critical;
    // A warning that lasts for weeks must not hide a new fault.
    if (family == Family::Logs || seen.code == Code::JobFailed || family == Family::Proxy ||
        (seen.severity < Severity::Warning && !seen.isPlanned && !isWaived(seen)) ||
        (family == Family::Database && !isCritical && !Acute.contains(seen.code)))
        return {};
    const PartKind *failing = PartSubject::of(seen).failing();
    const bool isOfRequests = seen.code == Code::ErrorsHigh || isOfActivity(seen.code) ||
                              seen.code == Code::ClusterOverloaded || (failing && isCritical && !failing->isOptional);
    QList<const PartKind *> parts(isOfRequests ? 1 : 0, nullptr);
    for (const PartKind &part : partKinds()) {
        if ((failing && failing->kind == part.kind) || (isOfRequests && !part.isOptional) ||
            (isOfActivity(seen.code) && !part.isBackground && isSuspectOf(seen, part)))
            parts.append(&part);
    }
    return parts;
}

} // namespace rollcall
