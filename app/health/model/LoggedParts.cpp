// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/LoggedParts.h"

#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/LogAxes.h"

using namespace Qt::StringLiterals;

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
    // Requests may fail at any part. A part that fails makes requests fail, but not the other parts.
    const bool isOfRequests =
        seen.code == Code::ErrorsHigh || isOfActivity(seen.code) || seen.code == Code::ClusterOverloaded;
    const bool failsRequests = failing && isCritical && !failing->isOptional;
    QList<const PartKind *> parts(isOfRequests || failsRequests ? 1 : 0, nullptr);
    for (const PartKind &part : partKinds()) {
        const bool followsIt = failing && (failing->kind == part.kind ||
                                           (failsRequests && !part.isOptional && part.needs.contains(failing->id)));
        if (followsIt || (isOfRequests && !part.isOptional) ||
            (isOfActivity(seen.code) && !part.isBackground && isSuspectOf(seen, part)))
            parts.append(&part);
    }
    return parts;
}

QString logTopicOf(Code code, const Evidence &evidence)
{
    if ((code >= Code::LogUdpBlocked && code <= Code::LogMessageTooLarge) || code == Code::LogConfigChanged ||
        (code != Code::LogDiskFull && evidence.logged.program == "nginx"_L1))
        return LinksTopic;
    if (const PartKind *part = PartSubject::of(code, evidence).type)
        return part->kind;
    const QString &activity = logFeature(*evidence.logged.feature).activity;
    return activity.isEmpty() || evidence.answer.status ? QString(RequestsTopic) : activity;
}

QStringList topicsAccountedForBy(const Finding &seen)
{
    QStringList topics;
    for (const PartKind *part : partsAccountedForBy(seen))
        topics << (part ? part->kind : QString(RequestsTopic));
    const Family family = familyOf(seen.code);
    if (family == Family::Logs || (seen.severity < Severity::Warning && !seen.isPlanned && !isWaived(seen)))
        return topics;
    if (topics.contains(RequestsTopic) || family == Family::Membership || family == Family::Gossip ||
        family == Family::Nodes || family == Family::Proxy || seen.code == Code::ConfigMismatch)
        topics << LinksTopic;
    if (const Activity *activity = activityOf(seen))
        topics << activity->id;
    return topics;
}

bool isOlderMatter(Code code, const Evidence &evidence, qint64 than)
{
    constexpr qint64 LongBefore = 240'000;
    if (code != Code::LogRepeatedError || evidence.answer.status || evidence.subject.activity)
        return false;
    const QDateTime &first = *evidence.logged.first;
    return first.isValid() && than - first.toMSecsSinceEpoch() > LongBefore &&
           logTopicOf(code, evidence) == RequestsTopic;
}

} // namespace rollcall
