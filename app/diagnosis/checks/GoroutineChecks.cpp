// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/GoroutineChecks.h"
#include "health/model/Entry.h"
#include "health/wording/PlaceWording.h"
#include "stacks/Places.h"
#include <QJsonArray>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

std::set<TargetId> nodesWithDumps(const Problem &problem)
{
    std::set<TargetId> nodes;
    for (const auto *findings : {&problem.roots, &problem.effects}) {
        for (const Finding &finding : *findings) {
            if (hasTrait(finding.code, Trait::InDumps) || finding.evidence->answer.kind == "timeout"_L1 ||
                finding.evidence->answer.timeoutMs)
                nodes.insert(finding.targets.begin(), finding.targets.end());
        }
    }
    return nodes;
}

/// If the problem's own sentence names the place, this adds only what the earlier dump showed.
QString excessClause(const Phrases &phrases, const Finding &cause, TargetId node, const QJsonObject &place)
{
    if (cause.code != Code::GoroutinesWaiting || cause.targets != std::vector{node} || !place[u"lasting"].toBool() ||
        cause.evidence->part.function != place[u"function"].toString())
        return placeClause(phrases, phrases.names({node}), place);
    const char *text =
        place.contains(u"before")
            ? QT_TRANSLATE_NOOP("Wording",
                                "between two dumps of {nodes}, those in {function} rose from {before} to {waiting}")
            : QT_TRANSLATE_NOOP("Wording", "two dumps of {nodes} in a row show them in {function}");
    return phrases.say({text}, {{"nodes", phrases.names({node})},
                                {"function", Wording::plain(shortFunction(place[u"function"].toString(), false), 120)},
                                {"before", phrases.figure(place[u"before"].toDouble())},
                                {"waiting", phrases.figure(place[u"waiting"].toDouble())}});
}

QString excessSentence(const Phrases &phrases, const QString &clause, const QJsonObject &place, const QString &peer)
{
    QStringList clauses{clause};
    if (const double count = place[u"onPeer"].toDouble(-1); count >= 0)
        clauses.append(phrases.say({count > 0 ? QT_TRANSLATE_NOOP("Wording", "{peer} has {count} there")
                                              : QT_TRANSLATE_NOOP("Wording", "{peer} has none there")},
                                   {{"peer", Wording::plain(peer)}, {"count", phrases.figure(count)}}));
    return phrases.sentence(clauses);
}

QString noDumpSentence(const Phrases &phrases, const std::vector<TargetId> &nodes, const QString &failure)
{
    const char *text =
        failure.isEmpty()
            ? QT_TRANSLATE_NOOP("Wording", "to see where the goroutines of {nodes} wait, set metrics.port in the "
                                           "cluster file to the port that serves /debug/pprof")
            : QT_TRANSLATE_NOOP("Wording",
                                "no goroutine dump came from /debug/pprof on the metrics port of {nodes} ({reason})");
    return phrases.sentence(
        {phrases.say({text}, {{"nodes", phrases.names(nodes)}, {"reason", Wording::plain(failure)}})});
}

} // namespace

std::pair<TargetId, DumpSummary> tellingDump(const ClusterState &state, const Problem &problem)
{
    for (const TargetId node : nodesWithDumps(problem)) {
        if (node.index() >= state.targets.size())
            continue;
        const DumpSummary &dump = state.target(node).facts.dump.orEmpty();
        if (dump.firstPlace().value(u"excess").toBool())
            return {node, dump};
    }
    return {};
}

std::vector<ProblemCheck> goroutineChecks(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    constexpr std::size_t MostPlaces = 3;
    const Phrases phrases(wording.language(), state.file.get());
    std::vector<ProblemCheck> checks;
    std::vector<TargetId> ordinary;
    std::map<QString, std::vector<TargetId>> failed;
    for (const TargetId node : nodesWithDumps(problem)) {
        if (node.index() >= state.targets.size())
            continue; // a stored change may have only findings
        const DumpSummary &dump = state.target(node).facts.dump.orEmpty();
        const QJsonArray &places = dump.places;
        if (places.isEmpty() && dump.failure)
            failed[*dump.failure].push_back(node);
        else if (!places.isEmpty() && !places.first()[u"excess"].toBool())
            ordinary.push_back(node);
        for (const auto each : places) {
            if (const QJsonObject place = each.toObject(); place[u"excess"].toBool() && checks.size() < MostPlaces)
                checks.push_back(
                    {ProblemCheck::Result::Found,
                     excessSentence(phrases, excessClause(phrases, problem.cause(), node, place), place, dump.peer)});
        }
    }
    if (!ordinary.empty())
        checks.push_back({ProblemCheck::Result::RuledOut,
                          phrases.sentence({phrases.say(
                              {QT_TRANSLATE_NOOP("Wording", "no group of goroutines stands out on {nodes}")},
                              {{"nodes", phrases.names(ordinary)}})})});
    for (const auto &[failure, nodes] : failed)
        checks.push_back({ProblemCheck::Result::Unknown,
                          noDumpSentence(phrases, nodes, failure),
                          {},
                          failure.isEmpty() ? QStringLiteral("metrics") : QString()});
    return checks;
}

} // namespace rollcall
