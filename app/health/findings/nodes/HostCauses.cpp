// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/nodes/HostCauses.h"

#include "cluster/RuleSettings.h"
#include "health/model/HostRows.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

void weighFailedStart(const RuleInput &input, const TargetInput &node, Finding &finding)
{
    const LoggedFinding &log = *finding.evidence->log;
    if (log.node != node.settings->name || log.evidence->logged.program || !node.isLive())
        return;
    const bool isTaken = log.evidence->logged.holderPid || log.evidence->logged.isStillTaken;
    const HealthFact *health = current(node.facts->health);
    if (!isUrlWell(*node.facts)) {
        // Whatever the other program answers, the node is down.
        if (isTaken && (finding.code == Code::AnswerUnexpected || finding.code == Code::AnswerMalformed) &&
            !input.rules().severity.contains(codeName(finding.code)))
            finding.severity = Severity::Critical;
    } else if (health && health->healthy == true && familyOf(finding.code) != Family::Nodes &&
               finding.code != Code::PodFailing &&
               (isTaken || (log.code == Code::LogStartFailed && log.role == LoggedFinding::Role::End))) {
        finding.evidence.edit().log = {};
    }
}

} // namespace

void addHostCauses(const RuleInput &input, Findings &findings)
{
    for (ProposedFinding &each : findings.proposed) {
        Finding &finding = each.finding;
        for (std::size_t i = 0; i < finding.targets.size() && finding.evidence->log; ++i)
            weighFailedStart(input, input.target(finding.targets[i]), finding);
        if (finding.code != Code::NodeUnreachable)
            continue;
        const TargetInput &node = input.target(finding.targets.front());
        if (!node.facts->host) {
            if (!node.settings->ssh.isEmpty() && input.rules().investigate) // a look at its machine will tell
                finding.evidence.edit().host.mayServe = true;
            continue;
        }
        const bool hasLivePeer = std::ranges::any_of(input.peers, [](const auto &live) { return !live.empty(); });
        const QJsonObject values = hostValues(*node.settings, node.facts->host->answers, finding, hasLivePeer);
        const QJsonObject row = serviceStateRow(*node.settings, values);
        if (row.contains(u"id"))
            finding.evidence.edit().host.cause = row[u"id"].toString();
        if (row[u"mayServe"].toBool())
            finding.evidence.edit().host.mayServe = true;
        if (row[u"id"] == "other-port"_L1) {
            finding.evidence.edit().host.listensOn = values[u"listensOn"].toString();
            finding.evidence.edit().host.usualPort = values[u"listener.port"].toString();
        }
    }
}

} // namespace rollcall
