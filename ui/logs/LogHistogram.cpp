// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/logs/LogHistogram.h"

#include "base/PlainText.h"
#include "logs/LogTime.h"
#include "ui/models/Words.h"
#include "ui/widgets/Card.h"

#include <QMouseEvent>
#include <QPainter>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

LogHistogram::LogHistogram(const LogView &view, const Theme &theme, QWidget *parent)
    : QWidget(parent), m_view(view), m_theme(theme)
{
    setObjectName(u"logHistogram"_s);
    setAccessibleName(tr("Warnings and errors over time. Drag to narrow."));
    setMouseTracking(true);
    const auto restyle = [this] { setFixedHeight(m_theme.unit(15)); };
    connect(&theme, &Theme::changed, this, restyle);
    restyle();
}

void LogHistogram::setMarks(std::map<qint64, QString> marks)
{
    if (marks == m_marks)
        return;
    m_marks = std::move(marks);
    update();
}

void LogHistogram::refresh()
{
    m_sums = {};
    for (const auto &counts : m_view.errors)
        std::ranges::transform(m_sums, counts, m_sums.begin(), std::plus());
    m_most = std::ranges::max(m_sums);
    setVisible(m_view.from != 0);
    setAccessibleDescription(tr("%1: at most %2").arg(title(), words::count(m_most)));
    update();
}

QString LogHistogram::title() const
{
    if (m_view.step == 1000)
        return m_view.hasWarnings ? tr("Warnings and errors per second") : tr("Errors per second");
    if (m_view.step == 60'000)
        return m_view.hasWarnings ? tr("Warnings and errors per minute") : tr("Errors per minute");
    return (m_view.hasWarnings ? tr("Warnings and errors per %1") : tr("Errors per %1"))
        .arg(words::age(std::chrono::milliseconds(m_view.step)));
}

QRectF LogHistogram::plot() const
{
    const int figures = QFontMetrics(m_theme.font(Theme::Text::Small)).horizontalAdvance(words::count(m_most));
    return rect().adjusted(2 * m_theme.padding() + figures, m_theme.unit(5), -m_theme.padding(), -m_theme.unit(3.5));
}

qint64 LogHistogram::timeAt(double x) const
{
    const QRectF area = plot();
    return m_view.from +
           qint64(double(m_view.to() - m_view.from) * std::clamp((x - area.left()) / area.width(), 0.0, 1.0));
}

double LogHistogram::xOf(qint64 at) const
{
    const QRectF area = plot();
    return area.left() + area.width() * double(at - m_view.from) / double(m_view.to() - m_view.from);
}

void LogHistogram::paintCaption(QPainter &painter) const
{
    QRect line(m_theme.padding(), m_theme.unit(1.5), width() - 2 * m_theme.padding(), m_theme.unit(2.5));
    const QDate day = QDateTime::fromMSecsSinceEpoch(m_view.from).date();
    const QString caption =
        day == QDate::currentDate() ? title() : QString(title() + u" · "_s + day.toString(words::dateFormat()));
    painter.setFont(m_theme.font(Theme::Text::Caption));
    painter.setPen(m_theme.colours().secondary);
    painter.drawText(line, Qt::AlignVCenter, caption);
    std::map<int, QString> legend;
    int room = line.width() - painter.fontMetrics().horizontalAdvance(caption);
    for (std::size_t node = 0; node < m_view.errors.size() && room > 0; ++node) {
        if (std::ranges::max(m_view.errors[node]) == 0)
            continue;
        const QString name = plainText(m_view.index->nodes[qsizetype(node)]);
        room -= painter.fontMetrics().horizontalAdvance(name) + m_theme.unit(3.5);
        if (room >= 0)
            legend[m_view.colours[node]] = name;
    }
    for (auto each = legend.rbegin(); each != legend.rend(); ++each) {
        painter.setPen(m_theme.colours().secondary);
        painter.drawText(line, Qt::AlignVCenter | Qt::AlignRight, each->second);
        line.adjust(0, 0, -painter.fontMetrics().horizontalAdvance(each->second) - m_theme.unit(3.5), 0);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.colours().chartLine(each->first));
        painter.drawEllipse(QPoint(line.right() + m_theme.unit(2.5), line.center().y() + 1), m_theme.unit(0.5),
                            m_theme.unit(0.5));
    }
}

void LogHistogram::paintAxes(QPainter &painter) const
{
    const QRectF area = plot();
    painter.setFont(m_theme.font(Theme::Text::Small));
    painter.setPen(m_theme.colours().secondary);
    painter.fillRect(QRectF(area.left(), area.bottom(), area.width(), 1), m_theme.colours().line);
    painter.drawText(QPointF(m_theme.padding(), area.bottom()), words::count(0));
    if (m_most > 0)
        painter.drawText(QPointF(m_theme.padding(), area.top() + m_theme.unit(0.75)), words::count(m_most));
    else
        painter.drawText(area, Qt::AlignCenter, tr("None among these entries"));
    const qint64 tick = LogView::roundStep((m_view.to() - m_view.from) / std::max(2, width() / m_theme.unit(16)));
    for (qint64 at = LogView::roundDown(m_view.from + tick - 1, tick); at < m_view.to(); at += tick) {
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(at);
        const bool isDay = tick >= 86'400'000 || local.time() == QTime(0, 0);
        const QString text = local.toString(isDay ? words::dateFormat() : tick < 60'000 ? u"HH:mm:ss"_s : u"HH:mm"_s);
        const double half = painter.fontMetrics().horizontalAdvance(text) / 2.0;
        if (xOf(at) + half < width() - m_theme.unit())
            painter.drawText(QPointF(xOf(at) - half, area.bottom() + m_theme.unit(2)), text);
    }
}

void LogHistogram::paintBars(QPainter &painter) const
{
    const QRectF area = plot();
    const double step = area.width() / m_view.buckets;
    const double barWidth = std::clamp(std::floor(step) - 2, 1.0, double(m_theme.unit(6)));
    painter.setPen(Qt::NoPen);
    for (std::size_t bucket = 0; bucket < m_sums.size(); ++bucket) {
        const double whole = std::max(2.0, area.height() * m_sums[bucket] / std::max(1, m_most));
        double top = area.bottom();
        for (std::size_t node = 0; node < m_view.errors.size(); ++node) {
            if (m_view.errors[node][bucket] == 0)
                continue;
            const double size = whole * m_view.errors[node][bucket] / m_sums[bucket];
            top -= size;
            painter.fillRect(QRectF(std::round(area.left() + double(bucket) * step), top, barWidth, size),
                             m_theme.colours().chartLine(m_view.colours[node]));
        }
    }
}

void LogHistogram::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Colours &colours = m_theme.colours();
    paintCard(painter, rect(), colours);
    if (m_view.from == 0)
        return;
    const QRectF area = plot();
    if (m_drag)
        painter.fillRect(QRectF(QPointF(m_drag->first, 0), QPointF(m_drag->second, height())).normalized() & area,
                         colours.accentSoft);
    painter.setRenderHint(QPainter::Antialiasing);
    paintCaption(painter);
    paintAxes(painter);
    paintBars(painter);
    painter.setBrush(colours.text);
    const double size = m_theme.unit(0.5);
    for (auto mark = m_marks.lower_bound(m_view.from); mark != m_marks.upper_bound(m_view.to()); ++mark) {
        const QPointF tip(xOf(mark->first), area.bottom() + 1);
        painter.drawPolygon(QPolygonF({tip, tip + QPointF(size, size), tip + QPointF(-size, size)}));
    }
}

QString LogHistogram::tipAt(double x) const
{
    if (const auto mark = m_marks.lower_bound(timeAt(x - 4)); mark != m_marks.end() && mark->first <= timeAt(x + 4))
        return mark->second;
    const qint64 bucket = std::min<qint64>((timeAt(x) - m_view.from) / m_view.step, m_view.buckets - 1);
    return tr("%1 at %2. Drag to narrow.")
        .arg(words::count(m_sums[std::size_t(bucket)]),
             words::moment(logtime::utcOf(m_view.from + bucket * m_view.step)));
}

void LogHistogram::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && m_view.from != 0)
        m_drag.emplace(event->position().x(), event->position().x());
}

void LogHistogram::mouseMoveEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    setToolTip(u"<p>%1</p>"_s.arg(tipAt(x).toHtmlEscaped()));
    if (m_drag) {
        m_drag->second = x;
        update();
    }
}

void LogHistogram::mouseReleaseEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (const auto drag = std::exchange(m_drag, std::nullopt); drag && std::abs(x - drag->first) > 3)
        Q_EMIT rangeWanted(timeAt(std::min(x, drag->first)), timeAt(std::max(x, drag->first)));
    update();
}

} // namespace rollcall
