// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compare/CompareSheet.h"
#include "base/Spreadsheet.h"
#include "document/MarkdownWriter.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

QString CompareSheet::toCsv() const
{
    QStringList parts;
    for (const TextGrid *grid : {&settings, &expected, &software}) {
        if (!grid->rows.empty())
            parts << grid->toCsv();
    }
    for (const QString &gap : gaps)
        parts << spreadsheetCell(gap) + u"\r\n"_s;
    return parts.join(u"\r\n");
}

QString CompareSheet::toMarkdown(const QString &title) const
{
    QStringList parts{u"## %1\n"_s.arg(escapedMarkdown(title))};
    for (const TextGrid *grid : {&settings, &expected, &software}) {
        if (!grid->rows.empty())
            parts << grid->toMarkdown();
    }
    for (const QString &gap : gaps)
        parts << escapedMarkdown(gap) + u'\n';
    return parts.join(u'\n');
}

QString CompareWords::name(Kind kind, const QString &key)
{
    switch (kind) {
    case Kind::Version:
        return tr("Version");
    case Kind::Schema:
        return tr("Database schema");
    case Kind::Licence:
        return QMap<QString, QString>{
            {u"edition"_s, tr("Edition")}, {u"expires"_s, tr("Licence expires")}, {u"seats"_s, tr("Licensed users")}}
            .value(key, tr("Licence"));
    case Kind::Plugin:
        return key.isEmpty() ? tr("Plugins") : tr("Plugin %1").arg(Wording::plain(key, 200));
    case Kind::Setting:
        break;
    }
    if (key == u"configHash")
        return tr("Configuration hash");
    return key.isEmpty() ? tr("Configuration") : Wording::plain(key, 1100);
}

QString CompareWords::value(Kind kind, const QJsonValue &value)
{
    static const QRegularExpression mark(u"«hidden(:[0-9a-f]{8})?»"_s);
    if (value.isNull())
        return kind == Kind::Plugin ? tr("not installed") : tr("not set");
    if (value.isBool() && kind == Kind::Licence)
        return value.toBool() ? tr("yes") : tr("no");
    QString text = value.toVariant().toString();
    if (text.isEmpty())
        return tr("empty");
    if (mark.match(text).capturedLength() == text.size())
        return tr("hidden");
    return Wording::plain(text.replace(mark, u"«%1»"_s.arg(tr("hidden"))), 400);
}

QString CompareWords::gap(const InventoryComparison::Omission &omission)
{
    using Reason = InventoryComparison::Reason;
    const QString nodes = list(omission.nodes).text;
    const Phrases phrases(words::wording().language(), nullptr);
    if (const QString detail = settingsGap(omission.file, phrases); !detail.isEmpty())
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")}, {{"clause", nodes}, {"why", detail}});
    switch (omission.reason) {
    case Reason::NothingKnown:
        return tr("Nothing could be read from %1.").arg(nodes);
    case Reason::NoCounterpart:
        return tr("There is no node to compare with %1.").arg(nodes);
    case Reason::Hidden:
        return tr("Secret or withheld, so a difference would not show: %1.").arg(list(omission.keys).text);
    case Reason::Unread:
    case Reason::OneList:
        break;
    }
    QStringList names;
    for (const QString &key : omission.keys.isEmpty() ? QStringList{QString()} : omission.keys)
        names << name(omission.kind.value_or(Kind::Setting), key);
    return tr("%1: not read from %2.").arg(names.join(u", "), nodes);
}

TextGrid::Cell CompareWords::list(const QStringList &items)
{
    constexpr qsizetype Most = 3;
    QStringList plain;
    for (const QString &item : items)
        plain << Wording::plain(item, 400);
    return {.text = Phrases(words::wording().language(), nullptr).list(plain, Most),
            .details = items.size() > Most ? plain.join(u", ") : QString()};
}

CompareSheet CompareWords::sheet(std::vector<TextGrid::Column> columns)
{
    columns.insert(columns.begin(), TextGrid::Column{tr("Setting"), 2});
    CompareSheet sheet{{columns, {}}, {columns, {}}, {columns, {}}};
    sheet.expected.columns.front().title = tr("Expected to differ");
    sheet.software.columns.front().title = tr("Software");
    sheet.noDifference = tr("No differences in the settings that could be read.");
    return sheet;
}

} // namespace rollcall
