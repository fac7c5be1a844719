// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/BookFiles.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

// Outside every namespace, because the macro declares a function: a static library's resources are not registered by
// themselves.
static void registerProcedures()
{
    Q_INIT_RESOURCE(procedures);
}

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

/// Objects are merged key by key. In a list, "..." stands for the inherited one.
QJsonValue overlaid(const QJsonValue &base, const QJsonValue &own)
{
    if (base.isObject() && own.isObject()) {
        QJsonObject merged = base.toObject();
        for (const QString &key : own.toObject().keys())
            merged.insert(key, overlaid(base[key], own[key]));
        return merged;
    }
    if (!base.isArray() || !own.isArray())
        return own.isUndefined() ? base : own;
    QJsonArray spliced;
    for (const QJsonValue entry : own.toArray()) {
        for (const QJsonValue each : entry == "..."_L1 ? base.toArray() : QJsonArray() << entry)
            spliced.append(each);
    }
    return spliced;
}

QJsonValue withoutNulls(const QJsonValue &value)
{
    QJsonObject kept;
    for (const QString &key : value.toObject().keys()) {
        if (!value[key].isNull())
            kept.insert(key, withoutNulls(value[key]));
    }
    return value.isObject() ? kept : value;
}

QJsonValue wholeStep(const QJsonObject &steps, const QString &name, int depth = 0)
{
    constexpr int LongestChain = 4;
    QJsonObject own = steps[name].toObject();
    const QString model = own.take(u"like").toString();
    return steps.contains(model) && depth < LongestChain ? overlaid(wholeStep(steps, model, depth + 1), own)
                                                         : steps[name];
}

QJsonObject bookFile(const QString &name)
{
    QFile file(bookFolder() + u'/' + name);
    return file.open(QFile::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

QJsonObject withIncluded(QJsonObject own)
{
    for (const QString &name : own.take(u"include").toVariant().toStringList()) {
        QJsonObject part = bookFile(name);
        QJsonArray procedures = part[u"procedures"].toArray();
        procedures.prepend(u"..."_s);
        part.insert(u"procedures", procedures);
        own = overlaid(own, part).toObject();
    }
    return own;
}

} // namespace

QString bookFolder()
{
    [[maybe_unused]] static const bool isRegistered = [] {
        registerProcedures();
        return true;
    }();
    return u":/procedures"_s;
}

const QJsonObject &genericBook()
{
    static const QJsonObject book = bookFile(u"generic.json"_s);
    return book;
}

QJsonObject withInherited(QJsonObject own)
{
    const QJsonObject &base = genericBook();
    own = withIncluded(own);
    own.insert(u"values", overlaid(base[u"values"], own.value(u"values")));
    const QJsonObject steps = overlaid(base[u"steps"], own.value(u"steps")).toObject();
    QJsonObject whole;
    for (const QString &name : steps.keys())
        whole.insert(name, withoutNulls(wholeStep(steps, name)));
    own.insert(u"steps", whole);

    QJsonArray procedures = own.value(u"procedures").toArray();
    if (own.contains(u"procedures") && procedures.isEmpty())
        return own;
    for (const QJsonValue inherited : base[u"procedures"].toArray()) {
        const auto replacesIt = [&inherited](const QJsonValue &each) {
            return each[u"id"] == inherited[u"id"] && each[u"strategy"] == inherited[u"strategy"];
        };
        if (std::none_of(procedures.constBegin(), procedures.constEnd(), replacesIt))
            procedures.append(inherited);
    }
    own.insert(u"procedures", procedures);
    return own;
}

} // namespace rollcall::procedures
