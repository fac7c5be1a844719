// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/ManualPlace.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

ManualPlace ManualPlace::of(const QString &topic)
{
    QFile table(u":/help/topics.json"_s);
    const QJsonObject sections =
        table.open(QFile::ReadOnly) ? QJsonDocument::fromJson(table.readAll()).object() : QJsonObject();
    const QString name = topic.endsWith(u".md") ? topic.chopped(3) : topic;
    const QString link = sections.value(name).toString();
    if (link.isEmpty())
        return {.file = name + u".md"_s, .anchor = QString()};
    return {.file = link.section(u'#', 0, 0), .anchor = link.section(u'#', 1)};
}

QString ManualPlace::anchorOf(const QString &heading)
{
    static const QRegularExpression Punctuation(uR"([^\w\- ])"_s);
    return heading.toLower().remove(Punctuation).replace(u' ', u'-');
}

} // namespace rollcall
