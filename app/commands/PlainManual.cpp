// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PlainManual.h"

#include "base/ManualPlace.h"
#include "commands/CommandTable.h"
#include "document/TextWriter.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype PageWidth = 80;

QStringList manualFiles()
{
    return QDir(u":/help"_s).entryList({u"*.md"_s});
}

QString markdownOf(const QString &file)
{
    QFile page(u":/help/"_s + file);
    return page.open(QFile::ReadOnly) ? QString::fromUtf8(page.readAll()) : QString();
}

QString topicOfPage(const QString &file)
{
    return commandNamed(file.chopped(3)) ? file : file.chopped(3);
}

QString withoutMarkup(const QString &text)
{
    static const QRegularExpression markup(uR"((`[^`]*`)|(!?)\[([^\]]*)\]\(([^)]*)\)|\*\*|\\([[:punct:]]))"_s);
    QString plain;
    qsizetype at = 0;
    for (const QRegularExpressionMatch &match : markup.globalMatch(text)) {
        plain += text.mid(at, match.capturedStart() - at) + match.captured(1) + match.captured(5);
        at = match.capturedEnd();
        if (match.capturedLength(2) > 0) // a picture
            continue;
        plain += match.captured(3).remove(u"**"_s);
        const QString page = match.captured(4).section(u'#', 0, 0);
        if (page.contains(u"://"))
            plain += u" (%1)"_s.arg(match.captured(4));
        else if (page.endsWith(u".md") && !page.contains(u'/'))
            plain += u" (help %1)"_s.arg(topicOfPage(page));
    }
    return plain + text.mid(at);
}

QStringList tableCells(const QString &row)
{
    static const QRegularExpression border(uR"((?<!\\)\|)"_s);
    QStringList cells = row.split(border).mid(1);
    for (QString &cell : cells)
        cell = withoutMarkup(cell.replace(u"\\|"_s, u"|"_s).trimmed());
    return cells;
}

QString tableEntry(const QStringList &heads, const QStringList &cells)
{
    QString text = wrapped(cells.value(0), u"  "_s, PageWidth);
    for (qsizetype i = 1; i < cells.size(); ++i) {
        if (!cells[i].isEmpty())
            text += wrapped(heads.value(i).isEmpty() ? cells[i] : u"%1: %2"_s.arg(heads[i], cells[i]), u"      "_s,
                            PageWidth);
    }
    return text;
}

QString proseLines(const QString &line)
{
    if (line.startsWith(u'#')) {
        const QString title = withoutMarkup(line.section(u' ', 1));
        return title + u'\n' + QString(title.size(), line.startsWith(u"##") ? u'-' : u'=') + u'\n';
    }
    static const QRegularExpression bullet(uR"(^ *(- |\d+\. )?)"_s);
    const QString lead = bullet.match(line).captured();
    const QString words = withoutMarkup(line.mid(lead.size())).trimmed();
    return words.isEmpty() ? u"\n"_s : wrapped(words, QString(lead.size(), u' '), PageWidth, lead);
}

/// From the place's heading to the next one that is not below it, followed by a link to the whole page.
QString manualSection(const QString &markdown, const ManualPlace &place)
{
    static const QRegularExpression heading(u"^(##+) (.+)$"_s, QRegularExpression::MultilineOption);
    qsizetype from = 0;
    qsizetype to = markdown.size();
    qsizetype level = 0;
    for (const QRegularExpressionMatch &match : heading.globalMatch(markdown)) {
        if (match.capturedLength(1) <= level) {
            to = match.capturedStart();
            break;
        }
        if (ManualPlace::anchorOf(match.captured(2)) == place.anchor) {
            from = match.capturedStart();
            level = match.capturedLength(1);
        }
    }
    return u"%1\nThis is part of [a longer page](%2)."_s.arg(markdown.mid(from, to - from), place.file);
}

} // namespace

QStringList manualTopics()
{
    QStringList topics = manualFiles();
    std::ranges::transform(topics, topics.begin(), topicOfPage);
    return topics;
}

QString manualPage(const QString &topic)
{
    const ManualPlace place = ManualPlace::of(topic);
    if (const QString markdown = markdownOf(place.file); !markdown.isEmpty())
        return plainManual(place.anchor.isEmpty() ? markdown : manualSection(markdown, place));
    QString letters; // `rollback` also finds "Roll back"
    for (const QChar letter : topic)
        letters += QRegularExpression::escape(QString(letter)) + u" ?"_s;
    const QRegularExpression heading(
        uR"((?mi)^##+ (.*\b(?:%1|%2\b).*))"_s.arg(QRegularExpression::escape(topic), letters));
    QStringList sections;
    for (const QString &file : manualFiles()) {
        const QString markdown = markdownOf(file);
        for (const QRegularExpressionMatch &match : heading.globalMatch(markdown))
            sections << manualSection(markdown, {file, ManualPlace::anchorOf(match.captured(1))});
    }
    return sections.isEmpty() ? QString() : plainManual(sections.join(u"\n\n"));
}

QString plainManual(const QString &markdown)
{
    static const QRegularExpression rule(u"^[-|: ]+$"_s);
    QString text;
    QStringList heads;
    bool isCode = false;
    for (const QString &line : markdown.trimmed().split(u'\n')) {
        if (line.trimmed().startsWith(u"```")) {
            isCode = !isCode;
        } else if (isCode) {
            text += u"    "_s + line + u'\n';
        } else if (!line.trimmed().startsWith(u'|')) {
            heads.clear();
            if (const QString lines = proseLines(line); lines != u"\n" || !text.endsWith(u"\n\n"))
                text += lines;
        } else if (heads.isEmpty()) {
            heads = tableCells(line);
        } else if (!line.contains(rule)) {
            text += tableEntry(heads, tableCells(line));
        }
    }
    return text;
}

} // namespace rollcall
