// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemSummary.h"

#include "health/model/Entry.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PartKind.h"

#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array ResultNames{"found"_L1, "ruled-out"_L1, "unknown"_L1};
constexpr std::array BasisNames{"none"_L1, "checked"_L1, "logged"_L1, "changed"_L1};

QJsonValue storedTime(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

QDateTime storedTimeIn(const QJsonValue &json)
{
    return QDateTime::fromString(json.toString(), Qt::ISODateWithMs);
}

Step stepFrom(const QJsonValue &json)
{
    const QString text = json[u"text"].toString(); // ends with the results
    const QString results = text.endsWith(json[u"results"].toString()) ? json[u"results"].toString() : QString();
    return {text.chopped(results.size()).trimmed(), results, json[u"command"].toString(), json[u"host"].toString(),
            json[u"source"].toString()};
}

} // namespace

ProblemSummary ProblemSummary::of(const ClusterFile &file, const Problem &problem, const ProblemStory &story)
{
    ProblemSummary summary{.id = problem.id,
                           .headline = story.headline,
                           .severity = problem.severity,
                           .code = problem.cause().code,
                           .part = problem.part ? problem.part->kind : QString(),
                           .activities = problem.activities(),
                           .since = problem.since,
                           .findings = problem.codes(),
                           .changes = story.changes,
                           .likelyChange = problem.cause().evidence->change,
                           .basis = story.basis};
    for (const TargetId id : problem.blamed) {
        if (file.isNode(id) || file.isDatabase(id))
            (file.isNode(id) ? summary.nodes : summary.databases) << file.targetName(id);
    }
    for (const ServerQuote &each : story.quotes)
        summary.quotes.push_back({each.text, each.count, each.since});
    for (const ProblemCheck &each : story.evidence)
        summary.checks.push_back({each.result, each.text});
    for (const Step &each : story.advice)
        summary.advice.push_back({each.text, each.results, each.command, each.host, each.source});
    return summary;
}

void ProblemSummary::setImpact(UserImpact felt)
{
    felt.failedShare = felt.failedShare.transform([](double share) { return std::round(share * 1000) / 1000; });
    felt.lacking.clear();
    impact = std::move(felt);
}

ProblemStory ProblemSummary::story() const
{
    const auto shown = [](const QString &text) { return Wording::plain(text, 2000); };
    ProblemStory story;
    story.headline = story.sentence = shown(headline);
    story.quotes = distinctQuotes(quotes);
    story.basis = basis;
    for (const ProblemCheck &each : checks)
        story.evidence.push_back({each.result, shown(each.text)});
    for (const ChangeLine &each : changes)
        story.changes.push_back({each.at, shown(each.text)});
    for (const Step &each : advice) {
        QStringList command = each.command.split(u'\n');
        std::ranges::transform(command, command.begin(), shown);
        story.advice.push_back(
            {shown(each.text), shown(each.results), command.join(u'\n'), shown(each.host), shown(each.source)});
    }
    story.needsChange = code && familyOf(*code) == Family::Consistency;
    return story;
}

QJsonObject toJson(const ProblemSummary &problem)
{
    QJsonObject json;
    if (problem.impact)
        json.insert(u"impact", toJson(*problem.impact));
    if (!problem.id.isEmpty() || !problem.nodes.isEmpty())
        json.insert(u"nodes", QJsonArray::fromStringList(problem.nodes));
    if (!problem.id.isEmpty() || !problem.quotes.empty())
        json.insert(u"quotes", toJson(problem.quotes));
    if (problem.id.isEmpty())
        return json;
    QJsonArray checks;
    for (const ProblemCheck &each : problem.checks)
        checks.append(QJsonObject{{u"text"_s, each.text}, {u"result"_s, ResultNames.at(std::size_t(each.result))}});
    QJsonArray changes;
    for (const ChangeLine &each : problem.changes)
        changes.append(QJsonObject{{u"at"_s, storedTime(each.at)}, {u"text"_s, each.text}});
    json.insert(u"id", problem.id);
    json.insert(u"headline", problem.headline);
    json.insert(u"severity", severityName(problem.severity));
    if (problem.code)
        json.insert(u"code", codeName(*problem.code));
    json.insert(u"databases", QJsonArray::fromStringList(problem.databases));
    json.insert(u"parts", problem.part.isEmpty() ? QJsonArray() : QJsonArray{problem.part});
    if (problem.activities)
        json.insert(u"activities", QJsonArray::fromStringList(*problem.activities));
    json.insert(u"since", storedTime(problem.since));
    json.insert(u"findings", QJsonArray::fromStringList(problem.findings));
    json.insert(u"checks", checks);
    json.insert(u"changes", changes);
    json.insert(u"likelyChange", problem.likelyChange ? toJson(*problem.likelyChange) : QJsonValue());
    if (problem.basis)
        json.insert(u"basis", BasisNames.at(std::size_t(*problem.basis)));
    json.insert(u"advice", toJson(problem.advice));
    return json;
}

ProblemSummary problemSummaryFrom(const QJsonObject &json)
{
    const auto names = [&json](QStringView key) { return json[key].toVariant().toStringList(); };
    ProblemSummary problem{.id = json[u"id"].toString(),
                           .headline = json[u"headline"].toString(),
                           .severity = severityFromName(json[u"severity"].toString()).value_or(Severity::Warning),
                           .code = codeFromName(json[u"code"].toString()),
                           .nodes = names(u"nodes"),
                           .databases = names(u"databases"),
                           .part = names(u"parts").value(0),
                           .activities = json.contains(u"activities") ? names(u"activities") : Stated<QStringList>(),
                           .since = storedTimeIn(json[u"since"]),
                           .findings = names(u"findings"),
                           .quotes = quotesFrom(json[u"quotes"]),
                           .likelyChange = suspectedChangeFrom(json[u"likelyChange"])};
    for (const QJsonValue each : json[u"checks"].toArray()) {
        const auto *const result = std::find(ResultNames.begin(), ResultNames.end() - 1, each[u"result"].toString());
        problem.checks.push_back({ProblemCheck::Result(result - ResultNames.begin()), each[u"text"].toString()});
    }
    for (const QJsonValue each : json[u"changes"].toArray())
        problem.changes.push_back({storedTimeIn(each[u"at"]), each[u"text"].toString()});
    for (const QJsonValue each : json[u"advice"].toArray())
        problem.advice.push_back(stepFrom(each));
    if (const auto *const basis = std::ranges::find(BasisNames, json[u"basis"].toString()); basis != BasisNames.end())
        problem.basis = Basis(basis - BasisNames.begin());
    if (json[u"impact"].isObject())
        problem.impact = userImpactFrom(json[u"impact"].toObject());
    return problem;
}

QJsonArray toJson(const std::vector<Step> &steps)
{
    const auto orNull = [](const QString &value) { return value.isEmpty() ? QJsonValue() : QJsonValue(value); };
    QJsonArray list;
    for (const Step &step : steps) {
        const QString text = step.results.isEmpty() ? step.text : QString(step.text + u' ' + step.results);
        list.append(QJsonObject{{u"text"_s, text},
                                {u"results"_s, orNull(step.results)},
                                {u"command"_s, orNull(step.command)},
                                {u"host"_s, orNull(step.host)},
                                {u"source"_s, orNull(step.source)}});
    }
    return list;
}

} // namespace rollcall
