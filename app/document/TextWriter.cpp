// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/TextWriter.h"
#include <utility>

using namespace Qt::StringLiterals;

namespace rollcall {

QString wrapped(const QString &text, const QString &indent, qsizetype width, const QString &lead)
{
    QString result;
    QString line = lead.isEmpty() ? indent : lead;
    bool hasWord = false;
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (std::exchange(hasWord, true) && line.size() + word.size() >= width)
            result += std::exchange(line, indent).chopped(1) + u'\n';
        line += word + u' ';
    }
    return result + (hasWord ? line.chopped(1) : QString()) + u'\n';
}

void TextWriter::add(const QString &lead, const QString &text)
{
    if (!text.isEmpty())
        m_text += wrapped(cleaned(text).replace(u'\n', u' '), QString(lead.size(), u' '), m_options.width, lead);
}

void TextWriter::title(const QString &subject, const QString &headline)
{
    add({}, headline);
    add({}, subject);
}

void TextWriter::heading(const QString &text)
{
    m_text += u'\n';
    add({}, text + m_options.afterHeading);
    m_indent = u"  "_s;
}

void TextWriter::paragraph(const Cell &text)
{
    add(m_indent, text.text);
}

void TextWriter::figures(const std::vector<Figure> &all)
{
    for (const Figure &figure : all)
        add(m_indent + cleaned(figure.label) + u": "_s, figure.value.text);
}

void TextWriter::list(const QStringList &items)
{
    for (const QString &item : items)
        add(m_indent + u"- "_s, item);
}

void TextWriter::instructions(const std::vector<Instruction> &all, Order order)
{
    int number = 0;
    for (const Instruction &each : all) {
        const bool isNumbered = order == Order::Numbered;
        add(isNumbered ? QString(m_indent + u"%1. "_s.arg(++number)) : m_indent, each.text);
        // Never broken, so that it can be pasted.
        if (!each.command.isEmpty())
            m_text += u"       "_s + cleanedCommand(each.command) + u'\n';
        for (const QString &detail : each.details)
            add(isNumbered ? u"     - "_s : u"      "_s, detail);
        if (!each.note.isEmpty())
            add(u"     "_s, each.note);
    }
}

void TextWriter::table(const QStringList &head, const std::vector<Row> &rows)
{
    constexpr qsizetype Column = 10;
    const auto addRow = [this](QStringList cells) {
        const QString last = cells.takeLast();
        QString lead = m_indent;
        for (const QString &cell : std::as_const(cells))
            lead += cleaned(cell).leftJustified(Column) + u' ';
        add(lead, last);
    };
    if (!rows.empty() && !head.isEmpty())
        addRow(head);
    for (const Row &row : rows) {
        QStringList cells;
        for (const Cell &cell : row)
            cells << cell.text;
        addRow(cells);
    }
}

} // namespace rollcall
