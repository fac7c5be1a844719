// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/ReportWriter.h"
#include "base/PlainText.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

QString reportTime(const QDateTime &moment)
{
    return moment.toUTC().toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

void ReportWriter::chart(const LineChart &chart)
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

void ReportWriter::strips(const std::vector<BarStrip> &all)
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

QString ReportWriter::cleaned(const QString &text, const Filter &filter)
{
    QString result;
    for (const QChar letter : filter ? filter(text) : text) {
        if (letter.isPrint() || letter.isSurrogate() || letter == u'\n' || letter == u'\t')
            result += letter;
        else if (letter != u'\r')
            result += plainText(QString(letter));
    }
    return result;
}

} // namespace rollcall
