// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Operations.h"
#include "cluster/Roles.h"
#include "diagnosis/checks/Examination.h"
#include "health/model/Balancer.h"

namespace rollcall {

/// The links that a request has passed, as seen on the proxy's machine.
static void checkWay(Examination &exam, const ProxyWay &way)
{
    const bool isSilent = exam.problem.find(Code::ProxyUnreachable) != nullptr;
    if (way.runs && way.listens == true && (!isSilent || way.wasSilent))
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "{program} runs, and its port is open on its machine"),
                      {{"program", way.program}});
    const QStringList &reached = way.reached;
    if (!reached.isEmpty())
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "the proxy's machine can connect to {nodes}"),
                      {{"nodes", exam.phrases.list(reached)}});
    if (std::cmp_equal(reached.size(), servingNodeCount(*exam.state.file)))
        exam.done.insert(Look::Machine);
}

void checkProxy(Examination &exam)
{
    const ClusterFile &file = *exam.state.file;
    if (const Finding &cause = exam.problem.cause();
        cause.evidence->proxy.ledTo && cause.code != Code::ProxyUnreachable)
        exam.found(QT_TRANSLATE_NOOP("Wording", "the public name now leads to {leadsTo} instead of {ledTo}"),
                   {{"leadsTo", *cause.evidence->proxy.leadsTo}, {"ledTo", *cause.evidence->proxy.ledTo}});
    if (familyOf(exam.problem.cause().code) != Family::Proxy || !file.hasProxy() || exam.state.targets.empty() ||
        Operations::ofProxy(proxyKindOf(exam.state)).collected.empty())
        return;
    const ProxyFact &seen = exam.state.target(file.proxyId()).facts.proxy.orEmpty();
    if (seen == ProxyFact())
        exam.unknown(
            QT_TRANSLATE_NOOP(
                "Wording", "the proxy was not inspected, which needs ssh.proxy, rollcall trust and rules.investigate"),
            {});
    if (!seen.reason.isEmpty())
        exam.unknown(QT_TRANSLATE_NOOP("Wording", "not everything could be read on the proxy ({reason})"),
                     {{"reason", seen.reason}});
    checkWay(exam, seen.way);
    if (!seen.lastError.isEmpty())
        exam.found(QT_TRANSLATE_NOOP("Wording", "the proxy's latest error: {error}"), {{"error", seen.lastError}});
    else if (seen.read.contains(u"log"))
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "the proxy's error log has no recent error"), {});
    if (seen.lastError.contains(u"upstream"))
        exam.done.insert(Look::ProxyLog);
    if (!seen.unused.isEmpty())
        exam.found(QT_TRANSLATE_NOOP("Wording", "the proxy sends nothing to {nodes}"),
                   {{"nodes", exam.phrases.list(seen.unused)}});
    if (seen.usesAll) {
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "the proxy lists every node, and none as down"), {});
        exam.done.insert(Look::ProxySettings);
    }
}

} // namespace rollcall
