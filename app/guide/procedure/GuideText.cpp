// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/GuideText.h"

#include "base/JsonReading.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/Phrases.h"
#include "health/wording/Regression.h"

#include <QJsonArray>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestText = 2000;
constexpr qsizetype LongestValue = 400;
constexpr qsizetype MostValues = 32;
constexpr double LongestDuration = 1e13; // of milliseconds: beyond any that a clock tells

QString valueText(const QJsonValue &value, const Phrases &phrases, const Wording::Language &language)
{
    if (value.isString())
        return Wording::plain(value.toString(), LongestValue);
    if (value.isDouble())
        return phrases.figure(value.toDouble(), value.toDouble() == std::floor(value.toDouble()) ? 0 : 1);
    if (value.isArray()) {
        QStringList names;
        const QJsonArray array = value.toArray();
        for (const auto &name : array)
            names.append(Wording::plain(name.toString(), 64));
        return phrases.list(names);
    }
    if (value[u"worse"].isString())
        return Regression::reason(phrases, *evidenceFrom(value.toObject()));
    if (value[u"text"].isString())
        return GuideText::fromJson(value.toObject()).in(language);
    if (value.isObject()) {
        const double ms = value.toObject().value("ms"_L1).toDouble();
        return phrases.duration(Milliseconds(static_cast<qint64>(std::clamp(ms, 0.0, LongestDuration))));
    }
    return {};
}

} // namespace

QString GuideText::in(const Wording::Language &language) const
{
    const Phrases phrases(language, nullptr);
    const QByteArray one = text.toUtf8();
    const QByteArray many = plural.toUtf8();
    const QString phrase = phrases.text({one.constData(), many.isEmpty() ? nullptr : many.constData()}, count);
    return filled(Wording::plain(phrase, LongestText),
                  [&](QStringView name) { return valueText(values.value(name), phrases, language); });
}

QString GuideText::asSentence(const Wording::Language &language) const
{
    const QString shown = in(language);
    return shown.endsWith(u'.') || shown.endsWith(u'。') ? shown : Phrases(language, nullptr).sentence({shown});
}

QString GuideText::english() const
{
    return in(Wording().language());
}

QJsonObject GuideText::toJson() const
{
    QJsonObject object{{u"text"_s, text}};
    if (!plural.isEmpty())
        object.insert(u"plural"_s, plural);
    if (count >= 0)
        object.insert(u"count"_s, count);
    if (!values.isEmpty())
        object.insert(u"values"_s, values);
    return object;
}

GuideText GuideText::fromJson(const QJsonObject &object)
{
    GuideText read;
    read.text = json::text(object, "text"_L1).value_or(QString()).left(LongestText);
    read.plural = json::text(object, "plural"_L1).value_or(QString()).left(LongestText);
    read.count = static_cast<int>(std::clamp<qint64>(json::integer(object, "count"_L1).value_or(-1), -1, 1'000'000));
    const QJsonObject values = json::object(object, "values"_L1).value_or(QJsonObject());
    for (auto it = values.begin(); it != values.end() && read.values.size() < MostValues; ++it) {
        if (!it->isNull() && !it->isBool())
            read.values.insert(it.key(), it.value());
    }
    return read;
}

QJsonValue durationValue(Milliseconds duration)
{
    return QJsonObject{{u"ms"_s, static_cast<qint64>(duration.count())}};
}

QJsonValue namesValue(const QStringList &names)
{
    return QJsonArray::fromStringList(names);
}

} // namespace rollcall
