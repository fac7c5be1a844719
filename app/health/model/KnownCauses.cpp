// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/KnownCauses.h"

#include "cluster/BuiltInData.h"
#include "health/model/Finding.h"
#include "health/model/PartKind.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<KnownCause::Step> causeSteps(const QJsonObject &row)
{
    static const QRegularExpression name(uR"(\{(log[A-Z]\w+)\})"_s);
    std::vector<KnownCause::Step> steps;
    for (const auto each : row.contains(u"advice") ? QJsonArray{row} : row.value(u"steps").toArray()) {
        const auto text = [step = each.toObject()](QStringView key) { return step.value(key).toString(); };
        steps.push_back({text(u"advice").toUtf8(),
                         text(u"command").toUtf8(),
                         text(u"product"),
                         {},
                         each.toObject().value(u"container").toBool()});
        const QString both = text(u"advice") + text(u"command");
        for (const QRegularExpressionMatch &match : name.globalMatch(both))
            steps.back().values.append(match.captured(1));
    }
    return steps;
}

KnownCause knownCauseFrom(const QJsonObject &row)
{
    const auto text = [&row](QStringView key) { return row.value(key).toString(); };
    return {.id = text(u"id"),
            .any = causePhrases(row.value(u"any")),
            .with = causePhrases(row.value(u"with")),
            .level = row.value(u"level").toString(u"warn"_s).toUtf8(),
            .code = codeFromName(text(u"code")),
            .kind = text(u"kind"),
            .detail = text(u"detail"),
            .isHarmless = row.value(u"harmless").toBool(),
            .isEffect = row.value(u"effect").toBool(),
            .isSurvived = row.value(u"survived").toBool(),
            .isBlocking = row.value(u"blocking").toBool(),
            .isOfConnecting = row.value(u"connecting").toBool(),
            .isOfFeature = row.contains(u"at"),
            .isLasting = row.value(u"lasting").toBool(),
            .isTaken = row.value(u"taken").toBool(),
            .heals = row.value(u"heals").toBool(),
            .severity = text(u"severity"),
            .fields = row.value(u"fields").toVariant().toStringList(),
            .meaning = text(u"meaning").toUtf8(),
            .steps = causeSteps(row),
            .source = text(u"source"),
            .example = text(u"example")};
}

void addCausesOfParts(std::vector<KnownCause> &rows)
{
    for (const PartKind &part : partKinds()) {
        for (const QJsonValue row : part.logs) {
            KnownCause &cause = rows.emplace_back(knownCauseFrom(row.toObject()));
            cause.code = cause.code.value_or(Code::LogRepeatedError);
        }
    }
}

} // namespace

QJsonValue causeData(QStringView key)
{
    static const auto files = builtInData(u"causes"_s);
    for (const auto &[name, file] : files) {
        if (file.contains(key))
            return file.value(key);
    }
    return {};
}

QByteArrayList causePhrases(const QJsonValue &list)
{
    QByteArrayList all;
    for (const auto each : (list.isString() ? causeData(u"lists")[list.toString()] : list).toArray())
        all.append(each.toString().toUtf8());
    return all;
}

QJsonObject KnownCause::valuesIn(const QString &words, const QString &address) const
{
    QJsonObject values;
    const QString text = address + u'\n' + words;
    for (const Step &step : steps) {
        for (const QString &name : step.values) {
            for (const auto expression : causeData(u"values")[name].toArray()) {
                const QString value = QRegularExpression(expression.toString()).match(text).captured(1);
                if (!value.isEmpty() && !values.contains(name))
                    values.insert(name, value);
            }
        }
    }
    return values;
}

const std::vector<KnownCause> &knownCauses()
{
    static const std::vector<KnownCause> all = [] {
        std::vector<KnownCause> rows;
        for (const QStringView table : {u"causes", u"kinds"}) {
            for (const auto row : causeData(table).toArray()) {
                if (row.isObject())
                    rows.push_back(knownCauseFrom(row.toObject()));
                else
                    addCausesOfParts(rows);
            }
        }
        return rows;
    }();
    return all;
}

QString adviceIn(const QString &words)
{
    static const QRegularExpression advice(
        uR"((?:^|[.!;,:] +)((?i:please|consider|try|make sure|ensure|you (?:may|might|should|need to|must))\b(?:[^.!]|[.!]\S){12,240}|(?<=HINT: )(?:[^.]|\.\S){12,240}))"_s);
    // What is meant for a user or a developer, or says nothing.
    static const QRegularExpression empty(
        uR"((?i)again|contact|report|refer|\blogs?\b|log ?in|sign in|details|more info|instead|wait|note that|https?:)"_s);
    for (const QRegularExpressionMatch &match : advice.globalMatch(words)) {
        if (!match.captured(1).contains(empty) && !words.contains(u"deprecat", Qt::CaseInsensitive))
            return match.captured(1);
    }
    return {};
}

const KnownCause *knownCause(const QString &id)
{
    if (id.isEmpty())
        return nullptr;
    const auto found = std::ranges::find(knownCauses(), id, &KnownCause::id);
    return found == knownCauses().end() ? nullptr : &*found;
}

} // namespace rollcall
