// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ReleasedFiles.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>
#include <set>

namespace rollcall::test {

/// What the last release printed.
inline QByteArray printed(const QString &name)
{
    return readData(QStringLiteral("released/%1/printed/%2").arg(QLatin1StringView(releases().back().version), name));
}

/// What a script can rely on in a JSON output: the path and type of each value, such as `.nodes[].name: string`.
class Shape
{
public:
    /// `text` is one document, or one on each line.
    explicit Shape(const QByteArray &text)
    {
        const QJsonDocument whole = QJsonDocument::fromJson(text);
        for (const QByteArray &part : whole.isObject() ? QByteArrayList{text} : text.split('\n'))
            add({}, QJsonDocument::fromJson(part).object());
    }

    /// The keys and types that `now` lacks. Evidence is only compared for the findings and checks that both have.
    QStringList keysLostIn(const Shape &now) const
    {
        EXPECT_GT(m_keys.size(), 2U) << "nothing is compared";
        QStringList lost;
        std::ranges::set_difference(m_keys, now.m_keys, std::back_inserter(lost));
        for (const auto &[name, keys] : m_named) {
            if (const auto other = now.m_named.find(name); other != now.m_named.end())
                std::ranges::set_difference(keys, other->second, std::back_inserter(lost));
        }
        return lost;
    }
    /// The same, and the codes and ids that it lacks.
    QStringList lostIn(const Shape &now) const
    {
        QStringList lost = keysLostIn(now);
        for (const auto &[name, keys] : m_named) {
            if (!now.m_named.contains(name))
                lost.append(name);
        }
        return lost;
    }

private:
    void add(const QString &path, const QJsonValue &value)
    {
        m_keys.insert(path);
        if (!value.isNull())
            m_keys.insert(path + QStringLiteral(": ") + QString::fromLatin1(typeOf(value)));
        for (const QJsonValue each : value.toArray())
            add(path + QStringLiteral("[]"), each);
        const QJsonObject object = value.toObject();
        const QString name = object.value(u"code").toString(object.value(u"id").toString());
        if (!name.isEmpty()) {
            std::set<QString> &evidence = m_named[name];
            for (const QString &key : object.value(u"evidence").toObject().keys())
                evidence.insert(name + QStringLiteral(": evidence.") + key);
        }
        // The keys of these are data.
        if (path.endsWith(u".evidence") || path.endsWith(u".holds") || path.endsWith(u".nodes"))
            return;
        for (auto it = object.begin(); it != object.end(); ++it)
            add(path + u'.' + it.key(), it.value());
    }
    static const char *typeOf(const QJsonValue &value)
    {
        if (value.isObject() || value.isArray())
            return value.isObject() ? "object" : "array";
        if (value.isString())
            return "string";
        return value.isBool() ? "boolean" : "number";
    }

    std::set<QString> m_keys;
    std::map<QString, std::set<QString>> m_named; ///< the keys of the evidence, by code or id
};

/// Whether `now` has all that `before` has. It may have more keys.
inline bool holdsAllOf(const QJsonValue &now, const QJsonValue &before)
{
    if (before.isObject()) {
        const QJsonObject object = before.toObject();
        return now.isObject() && std::ranges::all_of(object.keys(), [&](const QString &key) {
                   return holdsAllOf(now[key], object[key]);
               });
    }
    if (!before.isArray())
        return now == before;
    const QJsonArray array = before.toArray();
    bool isSame = now.isArray() && now.toArray().size() == array.size();
    for (qsizetype i = 0; isSame && i < array.size(); ++i)
        isSame = holdsAllOf(now[i], array[i]);
    return isSame;
}

} // namespace rollcall::test
