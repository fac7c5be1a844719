// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/ProcedureKind.h"

#include "guide/procedure/BookFiles.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// `words` are in the order of the enumeration, whose first value stands for none.
template <class Enum>
Enum kindWord(const QJsonValue &word, const QString &words)
{
    const qsizetype index = words.split(u' ').indexOf(word.toString());
    if (index < 0 && !word.isUndefined())
        qFatal("a kind of procedure has an unknown word");
    return static_cast<Enum>(index + 1);
}

} // namespace

const std::vector<ProcedureKind> &ProcedureKind::all()
{
    static const std::vector<ProcedureKind> kinds = [] {
        std::vector<ProcedureKind> rows;
        for (const QJsonValue row : procedures::genericBook().value(u"kinds").toArray()) {
            rows.push_back(
                {row[u"id"].toString(),
                 kindWord<Subject>(row[u"subject"], u"node node-or-all new-node database keys backup items plugin"_s),
                 kindWord<Change>(
                     row[u"changes"],
                     u"nothing version settings copy members logging primary host backups data database kept serving plugin"_s),
                 row[u"needsPeer"].toBool(), row[u"strategies"].toVariant().toStringList(), row[u"pods"].toBool()});
        }
        return rows;
    }();
    return kinds;
}

const ProcedureKind &ProcedureKind::of(const QString &id)
{
    static const ProcedureKind none;
    const auto found = std::ranges::find(all(), id, &ProcedureKind::id);
    return found == all().end() ? none : *found;
}

} // namespace rollcall
