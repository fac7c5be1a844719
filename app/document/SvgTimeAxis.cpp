// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "document/SvgTimeAxis.h"
#include "base/Utc.h"
#include <QDateTime>
#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Seconds between the ticks: a round step that gives at most eight of them.
qint64 stepFor(qint64 seconds)
{
    constexpr std::array<qint64, 15> steps{1, 5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200, 86400};
    for (const qint64 step : steps) {
        if (seconds / step <= 8)
            return step;
    }
    return (seconds / 8 / 86400 + 1) * 86400;
}

} // namespace

double SvgTimeAxis::place(qint64 at) const
{
    const double part = static_cast<double>(at - from) / static_cast<double>(std::max<qint64>(1, to - from));
    return left + std::clamp(part, 0.0, 1.0) * (Right - left);
}

QString SvgTimeAxis::begin(const QString &name, int plotHeight) const
{
    QString svg = u"<svg viewBox=\"0 0 %1 %2\" role=\"img\" aria-label=\"%3\">\n"_s.arg(Width)
                      .arg(plotHeight + Height)
                      .arg(name.toHtmlEscaped());
    const qint64 step = stepFor((to - from) / 1000);
    const QString format = step >= 86400   ? u"dd MMM"_s
                           : step >= 21600 ? u"dd MMM HH:mm"_s
                           : step < 60     ? u"HH:mm:ss"_s
                                           : u"HH:mm"_s;
    for (qint64 tick = (from / 1000 / step + 1) * step; tick * 1000 < to; tick += step) {
        const QString x = QString::number(place(tick * 1000), 'f', 1);
        svg += u"<line class=\"grid\" x1=\"%1\" x2=\"%1\" y1=\"0\" y2=\"%2\"/>"_s.arg(x).arg(plotHeight);
        svg += u"<text class=\"tick\" x=\"%1\" y=\"%2\">%3</text>\n"_s.arg(x)
                   .arg(plotHeight + Height - 8)
                   .arg(QDateTime::fromSecsSinceEpoch(tick, Utc).toString(format));
    }
    return svg;
}

} // namespace rollcall
