// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/TargetFault.h"

#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "net/TlsFault.h"

using namespace Qt::StringLiterals;

namespace rollcall {

QString TargetFault::key() const
{
    return codeName(code) + u'\n' + target + u'\n' + subject;
}

QString TargetFault::kin() const
{
    // A lock may show on a replica first, and only then on the primary that holds it.
    const QString owner =
        isShared(code) || entryOf(code).scope == Scope::Pair || code == Code::DatabaseBlocked ? QString() : target;
    if (const StageOf fault = entryOf(code).stageOf; fault != StageOf::Nothing)
        return QString::number(int(fault) - 1) + u'\n' + (owner.isEmpty() ? subject : owner);
    return codeName(code) + u'\n' + owner + u'\n' + subject;
}

std::vector<TargetFault> faultsOf(Code code, const QStringList &targets, const EvidencePtr &evidence)
{
    const Evidence::Subject &subject = evidence->subject;
    TargetFault fault{.code = code,
                      .subject = entryOf(code).scope == Scope::Pair ? QString() : subject.text(),
                      .probes = *evidence->answer.probes};
    for (const Stated<QString> &each : {subject.probe, subject.setting, subject.name}) {
        if (each)
            fault.probes << *each;
    }
    if (isOfActivity(code) || familyOf(code) == Family::Logs) {
        if (const Activity *activity = activityOf({code, Severity::Warning, {}, evidence, {}}))
            fault.activity = activity->id;
    }
    std::vector<TargetFault> faults;
    for (const QString &target : targets.isEmpty() || code == Code::SelfOffline ? QStringList{QString()} : targets)
        faults.emplace_back(fault).target = target;
    return faults;
}

std::vector<TargetFault> faultsOf(const ClusterFile &file, const Finding &finding)
{
    QStringList names;
    for (const TargetId id : finding.targets)
        names << file.targetName(id);
    return faultsOf(finding.code, names, finding.evidence);
}

} // namespace rollcall
