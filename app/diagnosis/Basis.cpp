// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Basis.h"
#include "health/model/Entry.h"
#include "net/TlsFault.h"

namespace rollcall {

/// Whether a look behind a symptom has shown how it comes about.
static bool showsMechanism(const Evidence &evidence)
{
    const bool isOnMachine = evidence.host.cause || evidence.host.listensOn ||
                             evidence.starvedOf.valueOr(QStringLiteral("unknown")) != u"unknown";
    const bool isOnWay = evidence.proxy.link || evidence.proxy.hanging || evidence.answer.redirectsToItself;
    return isOnMachine || isOnWay || evidence.part.kind || evidence.users.timeIn == u"engine";
}

Basis basisOf(const Finding &finding)
{
    const Evidence &evidence = *finding.evidence;
    if (evidence.change)
        return Basis::Changed;
    if (showsMechanism(evidence))
        return Basis::Checked;
    const Evidence &log = evidence.log ? *evidence.log->evidence : evidence;
    if ((log.said.logged && !log.logged.hasOnlyStatus) || log.logged.known)
        return Basis::Logged;
    return familyOf(finding.code) == Family::Logs || hasTrait(finding.code, Trait::Symptom) ? Basis::None
                                                                                            : Basis::Checked;
}

} // namespace rollcall
