// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Judging.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall::gates {

using namespace Qt::StringLiterals;
using Verdict = GateResult::Verdict;

namespace {

/// Worst last: what is known not to hold says more than what is not known.
int badness(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Holds:
        return 0;
    case Verdict::Unknown:
        return 1;
    case Verdict::NotYet:
        return 2;
    }
    return 1;
}

} // namespace

GateResult result(Verdict verdict, const char *text, QJsonObject values, std::optional<TimePoint> at, bool isForPerson)
{
    GateResult made;
    made.verdict = verdict;
    made.evidence = {.text = QString::fromUtf8(text), .values = std::move(values)};
    made.at = at;
    made.isForPerson = isForPerson;
    return made;
}

bool isFromNode(const TargetState &target, const Outcome &outcome)
{
    const auto &identity = target.facts.identity;
    return outcome.isFromNode || (identity && identity->isCurrent && identity->at == outcome.at);
}

QString nameOf(const TargetState &target)
{
    return target.settings.name;
}

QStringList namesOf(const std::vector<const TargetState *> &targets)
{
    QStringList names;
    for (const TargetState *target : targets)
        names.append(nameOf(*target));
    return names;
}

Judging::Judging(const Gate &asked, const ClusterState &seen, const GateContext &given)
    : gate(asked), state(seen), context(given)
{
    for (const QString &name : gate.nodes) {
        const auto found = std::find_if(state.targets.begin(), state.targets.end(), [&name](const auto &target) {
            return target->settings.isNode() && target->settings.name == name;
        });
        nodes.push_back(found == state.targets.end() ? nullptr : found->get());
    }
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isProxy)
            proxy = target.get();
    }
}

std::vector<const TargetState *> Judging::livePeers(const TargetState &node) const
{
    std::vector<const TargetState *> peers;
    for (const TargetStatePtr &target : state.targets) {
        if (target.get() != &node && target->settings.isNode() && target->settings.product == node.settings.product &&
            target->facts.reachability.isLive())
            peers.push_back(target.get());
    }
    return peers;
}

bool Judging::counts(const TargetState &target, TimePoint at, const QString &probe) const
{
    if (context.since && at <= *context.since)
        return false;
    const auto spec = target.facts.specs.find(probe);
    const Milliseconds own = spec == target.facts.specs.end() ? Milliseconds(0) : spec->second->interval;
    const Milliseconds rhythm = std::max(own, target.settings.interval);
    // One answer may be missed, and the next be on its way.
    return state.at - at <= 2 * rhythm + target.settings.timeout + target.settings.retryAfter;
}

const Outcome *Judging::lastExchange(const TargetState &target) const
{
    const Outcome *last = nullptr;
    for (const auto &[probe, outcome] : target.facts.outcomes) {
        const auto spec = target.facts.specs.find(probe);
        const bool isPrimary = spec != target.facts.specs.end() && spec->second->isPrimary;
        if (isPrimary && counts(target, outcome.at, probe) && (!last || outcome.at > last->at))
            last = &outcome;
    }
    return last;
}

GateResult Judging::together(const std::vector<NodeResult> &results) const
{
    if (results.empty())
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "No node is named."));
    const NodeResult &worst =
        *std::max_element(results.begin(), results.end(), [](const NodeResult &a, const NodeResult &b) {
            return badness(a.verdict) < badness(b.verdict);
        });
    QStringList names;
    std::optional<TimePoint> oldest;
    bool isForPerson = true;
    for (std::size_t i = 0; i < results.size(); ++i) {
        const NodeResult &each = results[i];
        if (each.verdict != worst.verdict)
            continue;
        isForPerson = isForPerson && each.isForPerson;
        if (each.at && (!oldest || *each.at < *oldest))
            oldest = each.at;
        if (each.one == worst.one && each.values == worst.values)
            names.append(gate.nodes[static_cast<qsizetype>(i)]);
    }
    GateResult made;
    made.verdict = worst.verdict;
    made.isForPerson = isForPerson && worst.verdict == Verdict::Unknown;
    made.at = oldest;
    made.evidence = {.text = QString::fromUtf8(worst.one), .values = worst.values};
    if (worst.many) {
        made.evidence.plural = QString::fromUtf8(worst.many);
        made.evidence.count = static_cast<int>(names.size());
    }
    made.evidence.values.insert(u"nodes"_s, namesValue(names));
    return made;
}

GateResult Judging::eachNode(NodeResult (*judge)(const Judging &, const TargetState &)) const
{
    std::vector<NodeResult> results;
    for (const TargetState *node : nodes) {
        results.push_back(node ? judge(*this, *node)
                               : NodeResult{Verdict::Unknown,
                                            QT_TRANSLATE_NOOP("Wording", "The cluster file has no entry for {nodes}."),
                                            nullptr});
    }
    return together(results);
}

GateResult stated(const Judging &judging)
{
    const Statement *statement = judging.context.statement;
    if (!statement) {
        return judging.gate.kind == GateKind::Proved
                   ? result(Verdict::NotYet,
                            QT_TRANSLATE_NOOP("Wording", "Nobody has pasted the output or confirmed it "
                                                         "yet."))
                   : result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "Nobody has confirmed it yet."));
    }
    GateResult made;
    if (statement->proof) {
        made.verdict = statement->proof->isGood ? Verdict::Holds : Verdict::NotYet;
        made.evidence = statement->proof->evidence;
        return made;
    }
    made =
        result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "{person} confirmed it."), {{u"person"_s, statement->by}});
    made.isProven = false;
    return made;
}

} // namespace rollcall::gates
