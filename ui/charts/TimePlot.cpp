// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/TimePlot.h"

#include "ui/charts/LineLabels.h"
#include "ui/models/Words.h"
#include "ui/theme/MixedColour.h"

#include <QFontMetricsF>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QColor faded(QColor colour, float alpha)
{
    colour.setAlphaF(alpha);
    return colour;
}

} // namespace

TimePlot::TimePlot(const Theme &theme, QGraphicsItem *parent) : QGraphicsItem(parent), m_theme(theme)
{
    setZValue(100);
    setAcceptedMouseButtons(Qt::NoButton);
}

void TimePlot::setSize(const QSizeF &size)
{
    prepareGeometryChange();
    m_size = size;
    layOut();
    update();
}

void TimePlot::setContent(const ChartContent &content)
{
    m_content = content;
    std::erase_if(m_readings, [this](const ChartReading &each) { return each.line >= m_content.lines.size(); });
    layOut();
    update();
}

void TimePlot::setCrosshair(std::optional<qint64> at, std::vector<ChartReading> readings, bool showsValues)
{
    if (std::exchange(m_showsValues, showsValues) == showsValues && at == m_crosshair && readings == m_readings)
        return;
    m_crosshair = at;
    m_readings = std::move(readings);
    update();
}

void TimePlot::setBand(std::optional<std::pair<qint64, qint64>> band)
{
    m_band = band;
    update();
}

void TimePlot::setDraggedThreshold(std::optional<int> threshold)
{
    m_dragged = threshold;
    update();
}

void TimePlot::setFocusShown(bool isShown)
{
    m_hasFocus = isShown;
    update();
}

void TimePlot::layOut()
{
    const QFontMetricsF caption(m_theme.font(Theme::Text::Small));
    const QFontMetricsF title(m_theme.font(Theme::Text::Title, true));
    // All charts have the same margins, so that the same time is at the same position in each.
    const double left = caption.horizontalAdvance(u"000 MiB"_s) + m_theme.unit(1.5) + padding() / 2;
    const double right =
        std::min(m_size.width() / 3, lineLabelsWidth(m_content, m_theme, m_size.width() / 6) + padding() / 2);
    const double top =
        padding() * 0.75 + (m_content.title.isEmpty() ? caption.height() : title.height() + m_theme.unit(2));
    const double bottom = caption.height() + m_theme.unit(1.6) + padding() / 3;
    m_plot = QRectF(left, top, std::max(10.0, m_size.width() - left - right),
                    std::max(10.0, m_size.height() - top - bottom));
    findValues();
}

void TimePlot::findValues()
{
    double least = std::numeric_limits<double>::max();
    double greatest = 0;
    for (const ChartLine &line : m_content.lines) {
        for (const SeriesPoint &point : line.points) {
            if (point.at < m_content.from || point.at > m_content.to)
                continue;
            least = std::min(least, point.minimum);
            greatest = std::max(greatest, point.maximum);
        }
    }
    least = std::min(least, greatest);
    const double threshold = m_content.threshold.value_or(0);
    for (const ChartForecast &forecast : m_content.forecasts)
        greatest = std::max(greatest, std::min(forecast.to, threshold > forecast.from ? threshold : 2 * forecast.from));
    // A threshold far above the values would flatten all lines, so it is only named in the corner.
    if (m_content.threshold && (greatest <= 0 || threshold <= 2.5 * greatest)) {
        greatest = std::max(greatest, threshold * (m_content.isThresholdFixed ? 1 : 1.08)); // room to drag it up
        least = 0;
    }
    // The axis spans at least a fifth of the values, or noise would look like trouble.
    if (least > greatest / 2 && m_content.unit != TrendUnit::Percent) {
        const double margin = std::max(0.0, greatest / 5 - (greatest - least)) / 2;
        least -= margin;
        greatest += margin;
    } else {
        least = std::min(least, 0.0);
    }
    const QFontMetricsF caption(m_theme.font(Theme::Text::Small));
    const int most = std::clamp(static_cast<int>(m_plot.height() / (caption.height() * 1.6)), 2, 7);
    m_ticks = trends::valueTicks(m_content.unit, least, greatest, most);
    m_low = m_ticks.front();
    m_high = m_ticks.back();
}

double TimePlot::xOf(qint64 at) const
{
    const double span = static_cast<double>(std::max<qint64>(1, m_content.to - m_content.from));
    return m_plot.left() + static_cast<double>(at - m_content.from) / span * m_plot.width();
}

double TimePlot::yOf(double value) const
{
    return m_plot.bottom() - (value - m_low) / (m_high - m_low) * m_plot.height();
}

qint64 TimePlot::timeAt(double x) const
{
    const double part = std::clamp((x - m_plot.left()) / m_plot.width(), 0.0, 1.0);
    return m_content.from + std::llround(part * static_cast<double>(m_content.to - m_content.from));
}

double TimePlot::valueAt(double y) const
{
    return m_low + (m_plot.bottom() - y) / m_plot.height() * (m_high - m_low);
}

bool TimePlot::isThresholdInSight() const
{
    const auto threshold = shownThreshold();
    return m_content.hasThreshold && threshold && *threshold >= m_low && *threshold <= m_high;
}

int TimePlot::eventAt(const QPointF &place) const
{
    double nearest = m_theme.unit(1);
    if (std::abs(place.y() - m_plot.bottom()) > nearest)
        return -1;
    int best = -1;
    for (std::size_t i = 0; i < m_content.events.size(); ++i) {
        const double distance = std::abs(xOf(m_content.events[i].at) - place.x());
        if (distance <= nearest) {
            nearest = distance;
            best = static_cast<int>(i);
        }
    }
    return best;
}

void TimePlot::paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *)
{
    painter->setRenderHint(QPainter::Antialiasing);
    const Colours &colours = m_theme.colours();
    painter->setFont(m_theme.font(Theme::Text::Title, true));
    painter->setPen(colours.text);
    const QFontMetricsF metrics(painter->font());
    QRectF head(padding(), padding() * 0.75, m_size.width() - 2 * padding(),
                std::min(metrics.height(), m_plot.top() - padding() * 0.75));
    painter->drawText(head, Qt::AlignLeft | Qt::AlignVCenter, m_content.title);
    head.setLeft(std::max(m_plot.left(), head.left() + metrics.horizontalAdvance(m_content.title) + m_theme.unit()));
    painter->setFont(m_theme.font(Theme::Text::Small));
    painter->setPen(colours.secondary);
    const auto caption = [&](const QString &text, Qt::Alignment side) {
        painter->drawText(head, int(side | Qt::AlignVCenter),
                          painter->fontMetrics().elidedText(text, Qt::ElideRight, int(head.width())));
        head.setLeft(head.left() + painter->fontMetrics().horizontalAdvance(text) + m_theme.unit(2));
    };
    const auto hasForeign = [](const ChartLine &line) {
        return std::ranges::any_of(line.points, &SeriesPoint::isForeign);
    };
    if (std::ranges::any_of(m_content.lines, hasForeign))
        caption(QCoreApplication::translate("TimePlot", "dotted: from Prometheus"), Qt::AlignLeft);
    if (m_content.hasThreshold && !m_content.isThresholdFixed && shownThreshold() && !isThresholdInSight())
        caption(QCoreApplication::translate("TimePlot", "Threshold %1, above the visible range")
                    .arg(words::count(*shownThreshold())),
                Qt::AlignRight);
    painter->save();
    painter->setClipRect(m_plot.adjusted(-1, -1, 1, 1));
    for (const ChartLine &line : m_content.lines)
        paintRestarts(*painter, line);
    paintForecasts(*painter);
    painter->restore();
    paintEvents(*painter);
    paintLineLabels(*painter, *this, m_theme);
    if (m_band) {
        const QRectF band(QPointF(xOf(std::min(m_band->first, m_band->second)), m_plot.top()),
                          QPointF(xOf(std::max(m_band->first, m_band->second)), m_plot.bottom()));
        painter->setPen(QPen(colours.accent, 1));
        painter->setBrush(faded(colours.accent, 0.15F));
        painter->drawRect(band);
    }
    paintCrosshair(*painter);
    if (m_hasFocus) {
        painter->setPen(QPen(colours.accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(QPointF(), m_size).adjusted(1, 1, -1, -1), m_theme.unit(), m_theme.unit());
    }
}

std::vector<qint64> TimePlot::timeTicks() const
{
    const QFontMetricsF metrics(m_theme.font(Theme::Text::Small));
    const double width = metrics.horizontalAdvance(u"00:00:00"_s); // no date is wider
    const int most = std::max(2, static_cast<int>(m_plot.width() / (width * 1.3)));
    return trends::timeTicks(m_content.from, m_content.to, most);
}

std::span<const SeriesPoint> TimePlot::pointsInSight(const ChartLine &line) const
{
    auto first = std::ranges::lower_bound(line.points, m_content.from, {}, &SeriesPoint::at);
    auto last = std::ranges::upper_bound(line.points, m_content.to, {}, &SeriesPoint::at);
    first -= first == line.points.begin() ? 0 : 1;
    last += last == line.points.end() ? 0 : 1;
    return {first, last};
}

void TimePlot::paintRestarts(QPainter &painter, const ChartLine &line) const
{
    const double half = m_theme.unit(0.6);
    painter.setPen(Qt::NoPen);
    painter.setBrush(line.colour);
    for (const SeriesPoint &point : pointsInSight(line)) {
        if (!point.isAfterRestart)
            continue;
        const QPointF foot(xOf(point.at), m_plot.bottom());
        painter.drawPolygon(QPolygonF{{foot, foot + QPointF(-half, -1.6 * half), foot + QPointF(half, -1.6 * half)}});
    }
}

void TimePlot::paintIncidents(QPainter &painter) const
{
    const Colours &colours = m_theme.colours();
    QRectF widest;
    for (const IncidentBand &band : m_content.incidents) {
        if (band.to < m_content.from || band.from > m_content.to)
            continue;
        QRectF box = m_plot;
        box.setRight(xOf(std::min(band.to, m_content.to)));
        box.setLeft(std::min(xOf(std::max(band.from, m_content.from)), box.right() - 2));
        const bool isFramed = colours.kind == Colours::Kind::HighContrast;
        painter.setPen(isFramed ? QPen(colours.severity(band.severity), 1) : QPen(Qt::NoPen));
        painter.setBrush(mixed(colours.card, colours.shape(toneOf(band.severity)), 0.11));
        painter.drawRect(box.toRect());
        widest = box.width() > widest.width() ? box : widest;
    }
    painter.setFont(m_theme.font(Theme::Text::Small));
    painter.setPen(colours.secondary);
    const QString label = QCoreApplication::translate("TimePlot", "Incident");
    widest.adjust(m_theme.unit(0.75), m_theme.unit(0.5), 0, 0);
    if (painter.fontMetrics().horizontalAdvance(label) < widest.width())
        painter.drawText(widest, Qt::AlignLeft | Qt::AlignTop, label);
}

void TimePlot::paintEvents(QPainter &painter) const
{
    const double radius = m_theme.unit(0.4);
    painter.setPen(QPen(m_theme.colours().card, 1));
    painter.setBrush(m_theme.colours().secondary);
    for (const HistoryEvent &event : m_content.events) {
        if (event.at >= m_content.from && event.at <= m_content.to)
            painter.drawEllipse(QPointF(xOf(event.at), m_plot.bottom()), radius, radius);
    }
}

void TimePlot::paintForecasts(QPainter &painter) const
{
    for (const ChartForecast &forecast : m_content.forecasts) {
        const QPointF start(xOf(forecast.at), yOf(forecast.from));
        const auto end = [this](double value) { return QPointF(m_plot.right(), yOf(value)); };
        painter.setPen(Qt::NoPen);
        painter.setBrush(faded(forecast.colour, 0.2F));
        painter.drawPolygon(QPolygonF{{start, end(forecast.lowest), end(forecast.highest)}});
        painter.setPen(QPen(forecast.colour, 1, Qt::DotLine));
        painter.drawLine(start, end(forecast.to));
    }
}

void TimePlot::paintCrosshair(QPainter &painter) const
{
    if (!m_crosshair || *m_crosshair < m_content.from || *m_crosshair > m_content.to)
        return;
    const Colours &colours = m_theme.colours();
    const double x = std::round(xOf(*m_crosshair)) + 0.5;
    painter.setPen(QPen(colours.text, 1));
    painter.drawLine(QPointF(x, m_plot.top()), QPointF(x, m_plot.bottom()));
    for (const ChartReading &reading : m_readings) {
        painter.setPen(QPen(colours.card, 1));
        painter.setBrush(m_content.lines[reading.line].colour);
        painter.drawEllipse(QPointF(x, yOf(reading.point.mean)), 3.5, 3.5);
    }
    if (m_showsValues)
        paintReadings(painter, x);
}

void TimePlot::paintReadings(QPainter &painter, double x) const
{
    const Colours &colours = m_theme.colours();
    painter.setFont(m_theme.font(Theme::Text::Small));
    const QFontMetricsF metrics(painter.font());
    const double height = metrics.height();
    const double pad = m_theme.unit(0.75);
    // Sorted by value, like the lines themselves, and limited to the available space.
    std::vector<ChartReading> readings = m_readings;
    std::stable_sort(readings.begin(), readings.end(),
                     [](const auto &a, const auto &b) { return a.point.mean > b.point.mean; });
    const auto room = static_cast<std::size_t>(std::max(1.0, (m_size.height() - 2 * pad - 4) / height - 1));
    const std::size_t left = readings.size() > room ? readings.size() - (room - 1) : 0;
    if (left > 0)
        readings.resize(room - 1);
    QString time = trends::momentText(*m_crosshair);
    double nameWidth = 0;
    double figureWidth = 0;
    std::vector<std::pair<QString, QString>> rows;
    for (const ChartReading &reading : readings) {
        const QString name = metrics.elidedText(m_content.lines[reading.line].name, Qt::ElideMiddle, m_theme.unit(18));
        QString text = trends::figure(m_content.unit, reading.point.mean);
        if (reading.point.maximum > reading.point.minimum)
            text += u"  (" % trends::figure(m_content.unit, reading.point.minimum) % u" – " %
                    trends::figure(m_content.unit, reading.point.maximum) % u')';
        nameWidth = std::max(nameWidth, metrics.horizontalAdvance(name));
        figureWidth = std::max(figureWidth, metrics.horizontalAdvance(text));
        rows.emplace_back(name, text);
    }
    if (left > 0)
        rows.emplace_back(QCoreApplication::translate("TimePlot", "and %n more", nullptr, static_cast<int>(left)),
                          QString());
    if (rows.empty())
        rows.emplace_back(QCoreApplication::translate("TimePlot", "No data for this time"), QString());
    for (const auto &row : rows) {
        if (row.second.isEmpty())
            nameWidth = std::max(nameWidth, metrics.horizontalAdvance(row.first));
    }
    const double inner =
        std::max(metrics.horizontalAdvance(time), height + nameWidth + m_theme.unit(1.5) + figureWidth);
    QRectF box(x + m_theme.unit(1), m_plot.top() + 2, inner + 2 * pad,
               height * (1 + static_cast<double>(rows.size())) + 2 * pad);
    if (box.right() > m_size.width() - 2) // what led to a moment matters more than the labels
        box.moveRight(x - m_theme.unit(1));
    if (box.bottom() > m_size.height() - 2)
        box.moveBottom(m_size.height() - 2);
    if (box.top() < 2)
        box.moveTop(2);
    painter.setPen(QPen(colours.control, 1));
    painter.setBrush(colours.raised);
    painter.drawRoundedRect(box, 4, 4);
    QRectF row(box.left() + pad, box.top() + pad, inner, height);
    painter.setPen(colours.secondary);
    painter.drawText(row, Qt::AlignLeft | Qt::AlignVCenter, time);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        row.translate(0, height);
        if (i < readings.size()) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(m_content.lines[readings[i].line].colour);
            painter.drawRect(QRectF(row.left(), row.top() + height * 0.3, height * 0.4, height * 0.4));
        }
        painter.setPen(colours.text);
        painter.drawText(row.adjusted(height * 0.75, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, rows[i].first);
        painter.drawText(row, Qt::AlignRight | Qt::AlignVCenter, rows[i].second);
    }
}

RangeBands::RangeBands(const TimePlot &plot, QGraphicsItem *parent) : QGraphicsItem(parent), m_plot(plot)
{
    setZValue(3.5); // Qt Charts draws grid and axes at 2 and 3, lines at 4
    setAcceptedMouseButtons(Qt::NoButton);
}

void RangeBands::follow()
{
    if (m_size != m_plot.boundingRect().size())
        prepareGeometryChange();
    m_size = m_plot.boundingRect().size();
    update();
}

void RangeBands::paintMuted(QPainter &painter, const ChartLine &line) const
{
    painter.setPen(QPen(line.colour, 0));
    QPolygonF run;
    const auto flush = [&] {
        run.size() > 1 ? painter.drawPolyline(run) : painter.drawPoints(run);
        run.clear();
    };
    for (const SeriesPoint &point : m_plot.pointsInSight(line)) {
        if (point.isAfterGap || point.isAfterRestart)
            flush();
        run.append(QPointF(m_plot.xOf(point.at), m_plot.yOf(point.mean)));
    }
    flush();
}

void RangeBands::paintBands(QPainter &painter, bool ofMuted) const
{
    painter.setRenderHint(QPainter::Antialiasing, false); // no benefit for vertical bars
    for (const ChartLine &line : m_plot.content().lines) {
        if (line.isMuted != ofMuted)
            continue;
        // Opaque, because blending so many bars is slow.
        const QColor band = mixed(m_plot.colours().card, line.colour, 0.65);
        for (const SeriesPoint &point : m_plot.pointsInSight(line)) {
            if (m_plot.yOf(point.minimum) - m_plot.yOf(point.maximum) < 4) // it would only fray the line
                continue;
            // Whole pixels, so that all bars have the same width.
            const QPointF top(m_plot.xOf(point.at) - 1, m_plot.yOf(point.maximum));
            painter.fillRect(QRectF(top, QSizeF(2, std::max(1.0, m_plot.yOf(point.minimum) - top.y()))), band);
        }
    }
}

void RangeBands::paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *)
{
    painter->setClipRect(m_plot.plot().adjusted(-1, -1, 1, 1));
    paintBands(*painter, true);
    constexpr std::size_t MostSmooth = 100;
    painter->setRenderHint(QPainter::Antialiasing, m_plot.content().lines.size() <= MostSmooth);
    for (const ChartLine &line : m_plot.content().lines) {
        if (line.isMuted)
            paintMuted(*painter, line);
    }
    paintBands(*painter, false);
}

} // namespace rollcall
