// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/MarkdownWriter.h"
#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

QString MarkdownWriter::escaped(const QString &text) const
{
    static const QRegularExpression markup(uR"(([\\`*_<>\[\]|#~&$]|^[-+]))"_s);
    static const QRegularExpression numbering(uR"(^(\d+)([.)] ))"_s);
    // No escape prevents a mention, but a word joiner does.
    static const QRegularExpression mention(uR"(\B@)"_s);
    return cleaned(text)
        .simplified()
        .replace(markup, uR"(\\1)"_s)
        .replace(numbering, uR"(\1\\2)"_s)
        .replace(mention, u"@\u2060"_s);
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

void MarkdownWriter::instructions(const std::vector<Instruction> &all)
{
    int number = 0;
    for (const Instruction &each : all) {
        const QString marker = u"%1. "_s.arg(++number);
        m_blocks << marker + escaped(each.text);
        // Indented, because a command could close a fence.
        const QString indent(marker.size() + 4, u' ');
        if (!each.command.isEmpty())
            m_blocks << indent + cleaned(each.command).replace(u'\n', QString(u'\n' + indent));
    }
}

void MarkdownWriter::table(const QStringList &head, const std::vector<Row> &rows)
{
    if (rows.empty())
        return;
    const qsizetype columns = std::ssize(rows.front());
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

void MarkdownWriter::chart(const LineChart &chart)
{
    std::vector<Row> rows;
    for (const LineChart::Line &line : chart.lines) {
        if (line.points.empty())
            continue;
        const auto range = std::ranges::minmax_element(line.points, {}, &LineChart::Point::value);
        rows.push_back(
            {{line.name}, {chart.sparkline(line)}, {chart.figure(range.min->value)}, {chart.figure(range.max->value)}});
    }
    table({chart.title, u"Over time"_s, u"Lowest"_s, u"Highest"_s}, rows);
}

void MarkdownWriter::strips(const std::vector<BarStrip> &all)
{
    std::vector<Row> rows;
    for (const BarStrip &strip : all) {
        QString bars;
        for (const BarStrip::Bar &bar : strip.bars) {
            if (bar.mark == BarStrip::Mark::Good)
                bars += bar.isPartial ? u'▄' : u'█';
            else
                bars += bar.mark == BarStrip::Mark::Unwatched ? QChar(u'·') : bar.sign();
        }
        rows.push_back({{strip.name}, {bars}, {strip.figure}});
    }
    table({u"What"_s, u"Over time"_s, u"Available"_s}, rows);
    paragraph({u"█ available, ▄ watched in part, ! degraded, × outage, ◆ planned, ? impact unknown, · not watched"_s});
}

QString MarkdownWriter::finished() const
{
    QStringList blocks = m_blocks;
    blocks.removeAll(QString());
    return blocks.join(u"\n\n"_s) + u'\n';
}

} // namespace rollcall
