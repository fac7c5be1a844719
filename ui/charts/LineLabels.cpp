// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/LineLabels.h"
#include "ui/models/Words.h"
#include <QCoreApplication>
#include <QPainter>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

struct LineLabel
{
    QString name;
    QString figure; ///< left out if there is no room
    QColor colour;
    double y = 0;
    bool isBold = true;

    Q_DECLARE_TR_FUNCTIONS(LineLabel)
};

/// Lines for which there is no room share one label, because a subset would look complete.
std::vector<LineLabel> lineLabelsOf(const TimePlot &plot, const Colours &colours, std::size_t room)
{
    const ChartContent &content = plot.content();
    std::vector<LineLabel> labels;
    if (const int threshold = plot.shownThreshold().value_or(0); plot.isThresholdInSight())
        labels.push_back(
            {LineLabel::tr("Threshold"), words::count(threshold), colours.secondary, plot.yOf(threshold), false});
    const bool areAllNamed = labels.size() + content.lines.size() <= room;
    qint64 newest = 0;
    for (const ChartLine &line : content.lines)
        newest = line.points.empty() ? newest : std::max(newest, line.points.back().at);
    int others = 0;
    double sum = 0;
    bool isAnyNamed = false;
    for (const ChartLine &line : content.lines) {
        if (line.points.empty())
            continue;
        const SeriesPoint &last = line.points.back();
        if (line.isMuted || !(areAllNamed || (line.isOutlier && labels.size() + 1 < room))) {
            ++others;
            sum += last.mean;
            continue;
        }
        isAnyNamed = true;
        // An older one would pass for current.
        const bool hasFigure = plot.content().hasFigures && line.isOutlier && newest - last.at < 60'000;
        labels.push_back({line.name, hasFigure ? trends::figure(content.unit, last.mean) : QString(), line.colour,
                          plot.yOf(last.mean)});
    }
    if (others > 0)
        labels.push_back({(isAnyNamed ? LineLabel::tr("+%1 more") : LineLabel::tr("all %1")).arg(words::count(others)),
                          {},
                          colours.secondary,
                          plot.yOf(sum / others),
                          false});
    return labels;
}

void moveApart(std::vector<LineLabel> &labels, const QRectF &plot, double height)
{
    std::ranges::stable_sort(labels, {}, &LineLabel::y);
    double limit = plot.top() + height / 2; // clear of the caption
    for (LineLabel &label : labels) {
        label.y = std::max(label.y, limit);
        limit = label.y + height;
    }
    limit = plot.bottom();
    for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
        label->y = std::min(label->y, limit);
        limit = label->y - height;
    }
}

} // namespace

double lineLabelsWidth(const ChartContent &content, const Theme &theme, double room)
{
    const QFontMetricsF metrics(theme.font(Theme::Text::Small, true));
    const double names =
        std::max(metrics.horizontalAdvance(content.longestName), metrics.horizontalAdvance(LineLabel::tr("Threshold")));
    const double whole = names + metrics.horizontalAdvance(u" 000 MiB"_s);
    return theme.unit(1) + (whole <= room ? whole : names);
}

void paintLineLabels(QPainter &painter, const TimePlot &plot, const Theme &theme)
{
    const double height = QFontMetricsF(theme.font(Theme::Text::Small)).height();
    std::vector<LineLabel> labels =
        lineLabelsOf(plot, theme.colours(), static_cast<std::size_t>(plot.plot().height() / height) + 1);
    moveApart(labels, plot.plot(), height);
    const double left = plot.plot().right() + theme.unit(0.75);
    const double width = plot.boundingRect().width() - left - 2;
    for (const LineLabel &label : labels) {
        painter.setFont(theme.font(Theme::Text::Small, label.isBold));
        painter.setPen(label.colour);
        const QFontMetricsF metrics(painter.font());
        const QString whole = label.name + u' ' + label.figure;
        painter.drawText(
            QRectF(left, label.y - height / 2, width, height), Qt::AlignLeft | Qt::AlignVCenter,
            metrics.horizontalAdvance(whole) <= width ? whole : metrics.elidedText(label.name, Qt::ElideLeft, width));
    }
}

} // namespace rollcall
