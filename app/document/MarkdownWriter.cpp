// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/MarkdownWriter.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

QString escapedMarkdown(const QString &text)
{
    static const QRegularExpression markup(uR"(([\\`*_<>\[\]|#~&$]|^[-+]))"_s);
    static const QRegularExpression numbering(uR"(^(\d+)([.)] ))"_s);
    // No escape prevents a mention, but a word joiner does.
    static const QRegularExpression mention(uR"(\B@)"_s);
    return text.simplified()
        .replace(markup, uR"(\\1)"_s)
        .replace(numbering, uR"(\1\\2)"_s)
        .replace(mention, u"@\u2060"_s);
}

QString MarkdownWriter::escaped(const QString &text) const
{
    return escapedMarkdown(cleaned(text));
}

void MarkdownWriter::title(const QString &subject, const QString &headline)
{
    m_blocks << u"# "_s + escaped(headline) << escaped(subject);
}

void MarkdownWriter::heading(const QString &text)
{
    m_blocks << u"## "_s + escaped(text);
}

void MarkdownWriter::paragraph(const Cell &text)
{
    m_blocks << escaped(text.text);
}

void MarkdownWriter::figures(const std::vector<Figure> &all)
{
    QStringList lines;
    for (const Figure &figure : all) {
        if (!figure.value.text.isEmpty())
            lines << u"- **%1:** %2"_s.arg(escaped(figure.label), escaped(figure.value.text));
    }
    m_blocks << lines.join(u'\n');
}

void MarkdownWriter::list(const QStringList &items)
{
    QStringList lines;
    for (const QString &item : items)
        lines << u"- "_s + escaped(item);
    m_blocks << lines.join(u'\n');
}

void MarkdownWriter::instructions(const std::vector<Instruction> &all, Order order)
{
    QStringList lines;
    int number = 0;
    for (const Instruction &each : all) {
        const QString marker = order == Order::Numbered ? u"%1. "_s.arg(++number) : u"- "_s;
        const QString inside(marker.size(), u' ');
        lines << marker + (each.isTask ? u"[ ] "_s : QString()) + escaped(each.text);
        // Indented, because a command could close a fence.
        if (const QString indent = u'\n' + inside + u"    "_s; !each.command.isEmpty())
            lines << indent + cleanedCommand(each.command).replace(u'\n', indent) + u'\n';
        for (const QString &detail : each.details)
            lines << inside + u"- "_s + escaped(detail);
        if (!each.note.isEmpty())
            lines << u'\n' + inside + escaped(each.note);
    }
    m_blocks << lines.join(u'\n').trimmed();
}

void MarkdownWriter::table(const QStringList &head, const std::vector<Row> &rows)
{
    if (rows.empty())
        return;
    const qsizetype columns = std::ssize(rows.front());
    if (head.isEmpty() && columns == 2) { // a table would have an empty head
        std::vector<Figure> all;
        all.reserve(rows.size());
        for (const Row &row : rows)
            all.push_back({row.front().text, row.back()});
        return figures(all);
    }
    QString text = u"|"_s;
    for (qsizetype i = 0; i < columns; ++i)
        text += u" %1 |"_s.arg(escaped(head.value(i)));
    text += u"\n|"_s + u"---|"_s.repeated(columns);
    for (const Row &row : rows) {
        text += u"\n|"_s;
        for (const Cell &cell : row)
            text += u" %1 |"_s.arg(escaped(cell.text));
    }
    m_blocks << text;
}

QString MarkdownWriter::finished() const
{
    QStringList blocks = m_blocks;
    blocks.removeAll(QString());
    return blocks.join(u"\n\n"_s) + u'\n';
}

} // namespace rollcall
