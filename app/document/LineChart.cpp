// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/LineChart.h"
#include "document/SvgTimeAxis.h"
#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr int PlotTop = 8;
constexpr int PlotBottom = 128;

double roundedUp(double value)
{
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double factor : {1.0, 2.0, 3.0, 4.0, 6.0, 8.0}) {
        if (factor * power >= value)
            return factor * power;
    }
    return 10 * power;
}

/// Round limits that include zero.
struct ValueScale
{
    explicit ValueScale(const LineChart &chart)
    {
        for (const LineChart::Line &line : chart.lines) {
            for (const LineChart::Point &point : line.points) {
                low = std::min(low, point.value);
                high = std::max(high, point.value);
            }
        }
        constexpr double Largest = 1e18;
        low = low < 0 ? -roundedUp(std::clamp(-low, 1.0, Largest)) : 0;
        high = roundedUp(std::min(high, Largest));
    }
    double part(double value) const { return std::clamp((value - low) / (high - low), 0.0, 1.0); }
    double place(double value) const { return PlotBottom - part(value) * (PlotBottom - PlotTop); }

    double low = 0;
    double high = 1;
};

/// Keeps the point furthest from zero in each column, so that no spike is lost.
std::vector<LineChart::Point> thinned(const std::vector<LineChart::Point> &points, qint64 column)
{
    std::vector<LineChart::Point> kept;
    for (const LineChart::Point &point : points) {
        if (kept.empty() || point.isAfterGap || point.at - kept.back().at >= column)
            kept.push_back(point);
        else if (std::abs(point.value) > std::abs(kept.back().value))
            kept.back().value = point.value;
    }
    return kept;
}

} // namespace

QString LineChart::figure(double value) const
{
    QString number = QString::number(value, 'f', std::abs(value) < 10 ? 1 : 0);
    if (number.endsWith(u".0"))
        number.chop(2);
    return unit.isEmpty() ? number : QString(number + u' ' + unit);
}

QString LineChart::svg() const
{
    const SvgTimeAxis axis{from, to, 72};
    const ValueScale scale(*this);
    QString text = axis.begin(title, PlotBottom);
    if (markTo != 0)
        text += u"<rect class=\"band\" x=\"%1\" y=\"0\" width=\"%2\" height=\"%3\"/>\n"_s.arg(axis.place(markFrom))
                    .arg(std::max(2.0, axis.place(markTo) - axis.place(markFrom)))
                    .arg(PlotBottom);
    for (const double value : {scale.low, (scale.low + scale.high) / 2, scale.high}) {
        const double y = scale.place(value);
        text += u"<line class=\"grid\" x1=\"%1\" x2=\"%2\" y1=\"%3\" y2=\"%3\"/>"_s.arg(axis.left)
                    .arg(SvgTimeAxis::Right)
                    .arg(y);
        text += u"<text class=\"tick value\" x=\"%1\" y=\"%2\">%3</text>\n"_s.arg(axis.left - 8)
                    .arg(y + 4)
                    .arg(figure(value).toHtmlEscaped());
    }
    // The first line on top.
    for (std::size_t i = lines.size(); i-- > 0;) {
        QString path;
        for (const Point &point : thinned(lines[i].points, (to - from) / 400))
            path += (path.isEmpty() || point.isAfterGap ? u"M%1 %2h0.1"_s : u"L%1 %2"_s)
                        .arg(axis.place(point.at), 0, 'f', 1)
                        .arg(scale.place(point.value), 0, 'f', 1);
        if (!path.isEmpty())
            text += u"<path class=\"line%1\" d=\"%2\"/>\n"_s.arg(i).arg(path);
    }
    return text + u"</svg>\n"_s;
}

QString LineChart::sparkline(const Line &line) const
{
    constexpr qint64 Columns = 30;
    const ValueScale scale(*this);
    QString text(Columns, u'·');
    qint64 last = Columns;
    for (const Point &point : line.points) {
        const qint64 column =
            std::clamp<qint64>((point.at - from) * Columns / std::max<qint64>(1, to - from), 0, Columns - 1);
        for (qint64 between = last + 1; between < column && !point.isAfterGap; ++between)
            text[between] = text.at(last);
        text[column] = std::max(text.at(column), QChar(u'▁' + qRound(7 * scale.part(point.value))));
        last = column;
    }
    return text;
}

} // namespace rollcall
