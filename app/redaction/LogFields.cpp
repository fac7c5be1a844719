// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/LogFields.h"

#include "redaction/MattermostSecrets.h"
#include "redaction/TextKinds.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

namespace {

using NameBuffer = std::array<char, 40>;

QByteArrayView foldedName(QByteArrayView name, NameBuffer &buffer)
{
    if (name.size() > std::ssize(buffer))
        return {};
    char *end = buffer.data();
    for (const char c : name) {
        if (c != '_' && c != '.' && c != '-' && c != '@' && c != ' ')
            *end++ = char(c | 0x20);
    }
    return {buffer.data(), end};
}

/// An object only groups its lists.
QByteArrayList textsIn(const QJsonValue &value)
{
    QByteArrayList texts;
    for (const auto &group : value.toObject())
        texts += textsIn(group);
    for (const auto &text : value.toArray())
        texts += text.toString().toUtf8();
    return texts;
}

} // namespace

LogFields::Names::Names(QByteArrayList names) : m_names(std::move(names))
{
    NameBuffer buffer;
    for (QByteArray &name : m_names) {
        name = foldedName(name, buffer).toByteArray();
        m_index.insert(name);
    }
}

bool LogFields::Names::contains(QByteArrayView name) const
{
    NameBuffer buffer;
    return m_index.contains(foldedName(name, buffer));
}

const LogFields &logFields()
{
    static const LogFields fields = [] {
        QFile file(QStringLiteral(":/redaction/log-fields.json"));
        const QJsonObject json =
            QJsonDocument::fromJson(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray()).object();
        return LogFields{textsIn(json[u"safe"]), textsIn(json[u"safeParameters"]), textsIn(json[u"withSpaces"]),
                         textsIn(json[u"beforeFile"]), textsIn(json[u"beforeData"])};
    }();
    return fields;
}

bool isMattermostId(QByteArrayView word)
{
    return word.size() == MattermostIdSize &&
           std::ranges::all_of(word, [](char c) { return is(c, Digit) || (c >= 'a' && c <= 'z'); });
}

bool isImpersonal(QByteArrayView value)
{
    // Longer numbers may be those of phones, and a date alone may be a birthday.
    static const QRegularExpression forms(QRegularExpression::anchoredPattern(QStringLiteral(
        R"(«hidden:\w{8}»|<?(user|host|ip|mac)-\d+(@example\.invalid)?>?(:\d+)?|(127\.[\d.]+|localhost)(:\d+)?)"
        R"(|(?i:true|false|yes|no|on|off|null|<?nil>?|none|\[filtered\]|\[redacted\])|[-*=]+|\[\]|\{\})"
        R"(|-?\d{1,6}(\.\d+)?( ?([nµm]?s|[mh%]|[kKMG]?i?B))?|0x[\da-f]+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})"
        R"(|\d{4}-\d\d-\d\d[T ]\d\d:[-+:.\d ZUTC]+)")));
    constexpr qsizetype Longest = 48;
    return value.isEmpty() || isMattermostId(value) ||
           (value.size() <= Longest && forms.match(QString::fromUtf8(value)).hasMatch());
}

} // namespace rollcall
