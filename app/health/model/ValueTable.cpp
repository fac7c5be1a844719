// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ValueTable.h"

#include "base/PlainText.h"
#include "cluster/BuiltInData.h"
#include "health/model/EvidenceJson.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

/// `KEY is REGEX`, `KEY < NUMBER` or `KEY < FACTOR OTHER`; an OTHER of 0 means no limit. Empty for anything else.
static std::function<bool(const ValueRule::Values &)> valueCondition(const QString &text)
{
    static const QMap<QString, std::function<bool(double, double)>> operators{{u"<"_s, std::less()},
                                                                              {u"<="_s, std::less_equal()},
                                                                              {u"="_s, std::equal_to()},
                                                                              {u">="_s, std::greater_equal()},
                                                                              {u">"_s, std::greater()}};
    const QStringList words = text.split(u' ');
    if (const QRegularExpression form(QRegularExpression::anchoredPattern(words.value(2)));
        words.size() == 3 && words[1] == u"is" && form.isValid())
        return [form, key = words[0]](const ValueRule::Values &values) {
            const std::optional<QString> value = values(key);
            return value && value->contains(form);
        };
    bool isFactor = false;
    const double factor = words.value(2).toDouble(&isFactor);
    if (!isFactor || words.size() > 4 || !operators.contains(words[1]))
        return {};
    return [words, factor](const ValueRule::Values &values) {
        bool isNumber = false;
        const double number = values(words[0]).value_or(QString()).toDouble(&isNumber);
        const double other = words.size() > 3 ? values(words[3]).value_or(QString()).toDouble() : 1;
        return isNumber && other > 0 && operators[words[1]](number, factor * other);
    };
}

Result<ValueRule> ValueRule::read(const QJsonObject &row)
{
    ValueRule rule;
    rule.row = row;
    rule.id = row[u"id"].toString(row[u"code"].toString());
    rule.code = codeFromName(row[u"code"].toString());
    rule.places = row[u"in"].toString(u"audit bundle"_s).split(u' ');
    rule.log.setPattern(row[u"log"].toString());
    rule.text = row[u"text"].toString().toUtf8();
    rule.advice = row[u"advice"].toString().toUtf8();
    rule.command = row[u"command"].toString().toUtf8();
    rule.step = {rule.advice.constData(), rule.command.constData(), Where::Proxy};
    const auto wrong = [&rule](const QString &what) { return Error{u"rule"_s, rule.id + u": invalid "_s + what}; };
    for (const QString &condition : row[u"when"].toVariant().toStringList()) {
        if (!rule.conditions.emplace_back(valueCondition(condition)))
            return wrong(condition);
    }
    for (const QString &place : std::as_const(rule.places)) {
        if (place != u"audit" && place != u"bundle" && place != u"watch")
            return wrong(place);
    }
    if (!rule.code && (row.contains(u"code") || row.contains(u"in")))
        return wrong(u"code"_s);
    if (rule.conditions.empty() || !rule.log.isValid())
        return wrong(u"when or log"_s);
    return rule;
}

std::optional<Evidence> ValueRule::evidence(const Values &values) const
{
    if (!std::ranges::all_of(conditions, [&values](const auto &holds) { return holds(values); }))
        return std::nullopt;
    QJsonObject found = row[u"evidence"].toObject();
    for (QJsonValueRef each : found)
        each = plainText(values(each.toString()).value_or(QString()), 80);
    for (const QStringView key : {u"part", u"setting", u"explains", u"holdSeconds"})
        found.insert(key, row[key]);
    return *evidenceFrom(found);
}

void ValueRule::judge(TargetId node, const Values &values, std::vector<Finding> &findings) const
{
    const std::optional<Evidence> found = evidence(values);
    if (!found || !code)
        return;
    if (const auto same = std::ranges::find(findings, EvidencePtr(*found), &Finding::evidence); same != findings.end())
        same->targets.push_back(node);
    else
        findings.push_back({*code, defaultSeverity(*code), {node}, *found, {}});
}

const std::vector<ValueRule> &valueRules()
{
    static const std::vector<ValueRule> all = [] {
        std::vector<ValueRule> rules;
        for (const QString &folder : {u"checks"_s, u"proxies"_s}) {
            for (const auto &[name, file] : builtInData(folder)) {
                for (const auto row : file[u"rules"].toArray()) {
                    const Result<ValueRule> rule = ValueRule::read(row.toObject());
                    if (!rule)
                        qFatal("%s", qPrintable(rule.error().message));
                    rules.emplace_back(rule.value()).table = name;
                    rules.back().row.insert(u"source", file[u"source"]);
                }
            }
        }
        return rules;
    }();
    return all;
}

std::optional<QString> watchedValue(const TargetFacts &facts, const QString &key)
{
    if (const MetricsFact *metrics = current(facts.metrics);
        metrics && key.startsWith(u"metrics.") && metrics->series.contains(key.section(u'.', 1)))
        return QString::number(metrics->series.value(key.section(u'.', 1)), 'g', 15);
    const ConfigFact *config = current(facts.config);
    return config && config->values.contains(key) ? std::optional(config->values.value(key)) : std::nullopt;
}

} // namespace rollcall
