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

/// A name without its case and signs; empty if it is too long. It is hashed in the same pass.
struct FoldedName
{
    explicit FoldedName(QByteArrayView name)
    {
        if (name.size() > std::ssize(letters))
            return;
        for (const char c : name) {
            if (c == '_' || c == '.' || c == '-' || c == '@' || c == ' ')
                continue;
            letters[size++] = char(c | 0x20);
            hash = hash * 33 + uchar(c | 0x20);
        }
    }
    QByteArrayView text() const { return {letters.data(), qsizetype(size)}; }

    std::array<char, 40> letters{};
    std::size_t size = 0;
    std::size_t hash = 0;
};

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

LogFields::Names::Names(const QByteArrayList &names)
{
    for (const QByteArray &name : names) {
        const FoldedName folded(name);
        m_byHash[folded.hash % m_byHash.size()].append(folded.text().toByteArray());
    }
}

bool LogFields::Names::contains(QByteArrayView name) const
{
    const FoldedName folded(name);
    return std::ranges::any_of(m_byHash[folded.hash % m_byHash.size()],
                               [&folded](QByteArrayView each) { return std::ranges::equal(each, folded.text()); });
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
        R"(<?«(hidden(:\w{8})?|user|e-mail|address)»>?(:\d+)?|<?(user|host|ip|mac)-\d+(@example\.invalid)?>?(:\d+)?|(127\.[\d.]+|localhost)(:\d+)?)"
        R"(|(?i:true|false|yes|no|on|off|null|<?nil>?|none|\[filtered\]|\[redacted\])|[-*=]+|\[\]|\{\})"
        R"(|-?\d{1,6}(\.\d+)?( ?([nµm]?s|[mh%]|[kKMG]?i?B))?|0x[\da-f]+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})"
        R"(|\d{4}-\d\d-\d\d[T ]\d\d:[-+:.\d ZUTC]+)")));
    constexpr qsizetype Longest = 48;
    return value.isEmpty() || isMattermostId(value) ||
           (value.size() <= Longest && forms.match(QString::fromUtf8(value)).hasMatch());
}

} // namespace rollcall
