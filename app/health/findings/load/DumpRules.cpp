// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/load/DumpRules.h"
#include "health/model/Entry.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PartSubject.h"
#include "stacks/Places.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The place that explains the node's goroutines best. Empty if none does, or if most of its goroutines have ended.
QJsonObject excessPlaceOf(const TargetInput &target)
{
    const QJsonObject place = target.facts->dump.orEmpty().firstPlace();
    const auto &trend = target.facts->trend;
    const bool hasDrained =
        !trend.empty() && trend.back().second < place[u"goroutines"].toDouble() - place[u"waiting"].toDouble() / 2;
    return place[u"excess"].toBool() && !hasDrained ? place : QJsonObject();
}

/// Whether the part that they wait for has a finding of its own, which says more.
bool isAwaitedPartBlamed(const QString &place, const Findings &findings)
{
    const PartSubject awaited{partWith(&PartKind::places, place)};
    return awaited.type && std::ranges::any_of(findings.proposed, [&awaited](const ProposedFinding &each) {
               const Finding &finding = each.finding;
               return finding.evidence->subject.component->contains(awaited.type->kind) ||
                      (entryOf(finding.code).breaks.testFlag(Need::Parts) && finding.severity >= Severity::Warning &&
                       awaited.isSamePart(PartSubject::of(finding)));
           });
}

void ruleGoroutinesWaiting(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        if (!target.facts->dump || target.facts->reachability.kind == Reachability::Kind::Down)
            continue;
        QJsonObject place = excessPlaceOf(target);
        if (!place.take(u"lasting").toBool() || isAwaitedPartBlamed(place.value(u"place").toString(), findings))
            continue;
        for (const auto key : {"stack"_L1, "sources"_L1, "excess"_L1, "before"_L1, "onPeer"_L1})
            place.remove(key);
        EvidencePtr evidence = evidenceFrom(place);
        evidence.edit().details.set({"waiting", place.value(u"waiting"), Details::Figure});
        findings.add(Code::GoroutinesWaiting, {target.id}, evidence);
    }
}

/// The place chooses the advice.
void addPlacesToCounts(const RuleInput &input, Findings &findings)
{
    for (ProposedFinding &each : findings.proposed) {
        Finding &finding = each.finding;
        if (finding.code != Code::GoroutinesRising && finding.code != Code::GoroutinesAbovePeers &&
            finding.code != Code::NodeGoroutinesOverThreshold)
            continue;
        if (const QJsonObject place = excessPlaceOf(input.target(finding.targets.front())); !place.isEmpty()) {
            finding.evidence.edit().part.place = place[u"place"].toString();
            finding.evidence.edit().part.function = place[u"function"].toString();
        }
    }
}

} // namespace

std::span<const Rule> dumpRules()
{
    static constexpr Rule rules[] = {ruleGoroutinesWaiting, addPlacesToCounts};
    return rules;
}

} // namespace rollcall
