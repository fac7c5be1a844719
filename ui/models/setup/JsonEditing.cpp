// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/JsonEditing.h"

#include "cluster/JsonPositions.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall::jsonedit {

namespace {

struct Child
{
    int entry = -1;
    int previous = -1; ///< the last child if there is no such entry
};

Child findChild(const QByteArray &text, const JsonPositions &index, int parent, const QString &step)
{
    const bool isArray = text.at(index.valueOffset(parent)) == '[';
    Child child{index.firstChild(parent), -1};
    for (int i = 0; child.entry >= 0 && step != (isArray ? QString::number(i) : index.key(child.entry)); ++i)
        child = {index.nextSibling(child.entry), child.entry};
    return child;
}

QJsonValue nested(const QStringList &keys, QJsonValue value)
{
    for (auto key = keys.rbegin(); key != keys.rend(); ++key)
        value = QJsonObject{{*key, value}};
    return value;
}

QByteArray member(const QString &key, const QJsonValue &value)
{
    return spelled(key) + ": " + spelled(value);
}

QByteArray spaceBefore(const QByteArray &text, qsizetype offset)
{
    qsizetype start = offset;
    while (start > 0 && QByteArrayView(" \t\r\n").contains(text.at(start - 1)))
        --start;
    return text.mid(start, offset - start);
}

} // namespace

QByteArray spelled(const QJsonValue &value)
{
    QByteArrayList parts;
    const QJsonObject object = value.toObject();
    for (auto it = object.begin(); it != object.end(); ++it)
        parts << member(it.key(), it.value());
    if (!parts.isEmpty())
        return "{ " + parts.join(", ") + " }";
    for (const QJsonValue each : value.toArray())
        parts << spelled(each);
    if (value.isArray())
        return '[' + parts.join(", ") + ']';
    return QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1);
}

QJsonValue parsed(const QString &text)
{
    const QJsonArray array = QJsonDocument::fromJson('[' + text.toUtf8() + ']').array();
    return array.size() == 1 ? array.first() : QJsonValue(QJsonValue::Undefined);
}

qsizetype valueEnd(const QByteArray &text, qsizetype offset)
{
    int depth = 0;
    bool isQuoted = false;
    for (; offset < text.size(); ++offset) {
        const char c = text.at(offset);
        if (c == '"')
            isQuoted = !isQuoted;
        else if (isQuoted)
            offset += c == '\\' ? 1 : 0;
        else if (depth == 0 && QByteArrayView(",]} \t\r\n").contains(c))
            break;
        else if (c == '{' || c == '[')
            ++depth;
        else if (c == '}' || c == ']')
            --depth;
    }
    return offset;
}

QByteArray with(QByteArray text, const QStringList &steps, const QJsonValue &value)
{
    const JsonPositions index(text);
    int entry = 0;
    qsizetype depth = 0;
    for (; depth < steps.size(); ++depth) {
        const bool isIndex = steps[depth].front().isDigit();
        const Child child = findChild(text, index, entry, steps[depth]);
        if (text.at(index.valueOffset(entry)) != (isIndex ? '[' : '{') || index.firstChild(entry) < 0)
            break;
        if (child.entry < 0) {
            const QJsonValue rest = nested(steps.mid(depth + 1), value);
            const QByteArray added = ',' + spaceBefore(text, index.keyOffset(child.previous)) +
                                     (isIndex ? spelled(rest) : member(steps[depth], rest));
            return text.insert(valueEnd(text, index.valueOffset(child.previous)), added);
        }
        entry = child.entry;
    }
    const qsizetype start = index.valueOffset(entry);
    return text.replace(start, valueEnd(text, start) - start, spelled(nested(steps.mid(depth), value)));
}

QByteArray without(QByteArray text, const QStringList &steps)
{
    const JsonPositions index(text);
    Child child{0, -1};
    for (const QString &step : steps) {
        child = findChild(text, index, child.entry, step);
        if (child.entry < 0)
            return text;
    }
    qsizetype start = index.keyOffset(child.entry);
    qsizetype end = valueEnd(text, index.valueOffset(child.entry));
    if (const int next = index.nextSibling(child.entry); next >= 0)
        end = index.keyOffset(next);
    else if (child.previous >= 0)
        start = valueEnd(text, index.valueOffset(child.previous));
    else
        start -= spaceBefore(text, start).size();
    return text.remove(start, end - start);
}

} // namespace rollcall::jsonedit
