// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/PartKind.h"

#include "cluster/BuiltInData.h"
#include "health/model/Observation.h"

#include <QRegularExpression>
#include <deque>
#include <mutex>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A text that lasts like those of the catalogue; null if there is none.
const char *lastingText(const QJsonValue &text)
{
    static std::mutex mutex;
    static std::deque<QByteArray> texts;
    const std::lock_guard lock(mutex);
    return text.isString() ? texts.emplace_back(text.toString().toUtf8()).constData() : nullptr;
}

template <class Value>
Value stepWord(const QJsonValue &word, std::initializer_list<std::pair<const char *, Value>> known)
{
    for (const auto &[name, value] : known) {
        if (word == QLatin1StringView(name))
            return value;
    }
    if (word.isString())
        qFatal("a step of a part has the unknown word '%s'", qPrintable(word.toString()));
    return {};
}

StepText partStepFrom(const QJsonValue &row)
{
    return {
        lastingText(row[u"advice"]),
        {lastingText(row[u"command"]),
         stepWord<Does>(row[u"does"], {{"status", Does::ReadStatus}, {"log", Does::ReadLog}, {"query", Does::Query}}),
         stepWord<Look>(row[u"check"], {{"log", Look::Log},
                                        {"service", Look::Service},
                                        {"disk", Look::Disk},
                                        {"mount", Look::Mount},
                                        {"connections", Look::Connections}})},
        stepWord<Where>(row[u"on"], {{"node", Where::Node}, {"database", Where::Database}, {"part", Where::Part}}),
        {lastingText(row[u"source"][0]), lastingText(row[u"source"][1])}};
}

PartKind partKindFrom(const QString &id, QJsonObject json)
{
    const auto text = [&json](QStringView key) { return json.take(key).toString(); };
    const auto list = [&json](QStringView key) { return json.take(key).toVariant().toStringList(); };
    PartKind part{.id = id,
                  .kind = text(u"kind"),
                  .title = text(u"title").toUtf8(),
                  .noun = text(u"text").toUtf8(),
                  .brief = text(u"brief").toUtf8(),
                  .lost = text(u"lost").toUtf8(),
                  .isOptional = json.take(u"optional").toBool(),
                  .isBackground = json.take(u"background").toBool(),
                  .isEach = json.take(u"each").toBool(),
                  .replaces = text(u"replaces"),
                  .instance = text(u"instance"),
                  .gauge = text(u"gauge"),
                  .test = text(u"test"),
                  .settings = json.take(u"settings").toArray(),
                  .logs = json.take(u"logs").toArray(),
                  .needs = list(u"needs"),
                  .marks = list(u"marks"),
                  .components = list(u"components"),
                  .codes = list(u"codes"),
                  .causes = list(u"causes"),
                  .jobs = list(u"jobs"),
                  .places = list(u"places"),
                  .probes = list(u"probes"),
                  .errors = list(u"errors"),
                  .handlers = list(u"handlers"),
                  .checks = list(u"checks"),
                  .counters = {},
                  .steps = PartSteps::from(json.take(u"steps"))};
    const QJsonValue counters = json.take(u"counters");
    for (const QStringView result : {u"used", u"worked", u"failed"}) {
        for (const QJsonValue each : counters[result].toArray()) {
            const QByteArrayList words = each.toString().toUtf8().split(' ');
            part.counters.push_back({words.front(), words.mid(1), result == u"failed"});
        }
    }
    for (const QJsonValue row : std::as_const(part.logs))
        part.causes.append(row[u"id"].toString());
    json.remove(u"order");
    if (!json.isEmpty())
        qFatal("the part %s has the unknown key '%s'", qPrintable(id), qPrintable(json.begin().key()));
    return part;
}

} // namespace

std::vector<PartSteps> PartSteps::from(const QJsonValue &rows)
{
    static const QRegularExpression value(uR"(\{(partAddress|\w+Setting)\})"_s);
    std::vector<PartSteps> all;
    for (const QJsonValue row : rows.toArray()) {
        all.push_back({row[u"product"].toString(),
                       row[u"reasons"].toVariant().toStringList(),
                       row[u"nodes"].toString(),
                       row[u"hosted"].toBool(),
                       {},
                       {}});
        for (const QJsonValue step : row[u"do"].toArray()) {
            all.back().steps.push_back(partStepFrom(step));
            for (const QRegularExpressionMatch &match : value.globalMatch(step[u"advice"].toString()))
                all.back().values.append(match.captured(1));
        }
    }
    return all;
}

QJsonObject PartKind::settingsIn(const ConfigFact *config) const
{
    for (const QJsonValue row : config ? settings : QJsonArray()) {
        const QJsonObject when = row[u"when"].toObject();
        if (std::ranges::all_of(when.keys(), [&](const QString &key) {
                return when[key] == "*"_L1 ? config->digests.contains(key) : when[key] == config->values.value(key);
            }))
            return row.toObject();
    }
    return {};
}

QString PartKind::addressIn(const ConfigFact *config) const
{
    static const QRegularExpression host(
        uR"(\A(?:\w+://)?(?:[^/?#@]*@)?((?:\w[\w.-]{0,80}|\[[\w:.]{2,45}\])(:\d{1,5})?)(?:[/?#][^@]*)?\z)"_s);
    const QJsonObject keys = settingsIn(config);
    if (keys.isEmpty())
        return {};
    const auto value = [&](QStringView key) { return config->values.value(keys[key].toString()); };
    if (keys.contains(u"folder"))
        return value(u"folder").startsWith(u'/') ? value(u"folder") : QString();
    const QRegularExpressionMatch match = host.match(value(u"address"));
    const int port = match.hasMatch() && match.capturedLength(2) == 0 ? value(u"port").toInt() : 0;
    return port > 0 ? u"%1:%2"_s.arg(match.captured(1)).arg(port) : match.captured(1);
}

const std::vector<PartKind> &partKinds()
{
    static const std::vector<PartKind> all = [] {
        std::vector<PartKind> kinds;
        for (const auto &[id, json] : builtInData(u"parts"_s))
            kinds.push_back(partKindFrom(id, json));
        return kinds;
    }();
    return all;
}

const PartKind *partNamed(const QString &name)
{
    for (const auto member : {&PartKind::id, &PartKind::kind}) {
        if (const auto found = std::ranges::find(partKinds(), name, member); found != partKinds().end())
            return &*found;
    }
    return nullptr;
}

const PartKind *partWith(QStringList PartKind::*list, const QString &word)
{
    const auto found =
        std::ranges::find_if(partKinds(), [&](const PartKind &part) { return (part.*list).contains(word); });
    return found == partKinds().end() ? nullptr : &*found;
}

} // namespace rollcall
