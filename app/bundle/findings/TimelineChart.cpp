// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/TimelineChart.h"

#include "base/Utc.h"
#include "health/wording/Wording.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int Width = 960;
constexpr int Left = 150;
constexpr int Row = 34;
constexpr int Axis = 26;

/// Begins with the last event and goes back to the first pause of some hours. Whatever is older would squeeze the rest
/// into a line.
qint64 startOf(const std::vector<BundleEvent> &timeline)
{
    constexpr qint64 LongestPause = qint64{3} * 3600 * 1000;
    qint64 start = timeline.back().at.toMSecsSinceEpoch();
    for (auto event = timeline.rbegin(); event != timeline.rend(); ++event) {
        const qint64 at = event->at.toMSecsSinceEpoch();
        if (start - at > LongestPause)
            break;
        start = at;
    }
    return start;
}

qint64 endOf(const BundleEvent::Span &span)
{
    return (span.until.isValid() ? span.until : span.from).toMSecsSinceEpoch();
}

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

QString barOf(const BundleEvent &event, const BundleEvent::Span &span, double start, double end, int middle)
{
    // A start or a stop is a dot, a problem is a bar.
    const int height = event.severity == Severity::Info ? 8 : 18;
    return u"<rect class=\"%1\" x=\"%2\" y=\"%3\" width=\"%4\" height=\"%5\" rx=\"3\"><title>%6 UTC: %7</title></rect>\n"_s
        .arg(severityName(event.severity), QString::number(start - 3, 'f', 1), QString::number(middle - height / 2),
             QString::number(std::max(end - start, 0.0) + 6, 'f', 1), QString::number(height),
             span.from.toUTC().toString(u"yyyy-MM-dd HH:mm:ss"_s), event.text.toHtmlEscaped());
}

} // namespace

QString timelineChart(const BundleJudgement &judgement)
{
    const qsizetype rows = std::min<qsizetype>(static_cast<qsizetype>(judgement.nodes.size()), 30);
    if (judgement.timeline.empty() || rows == 0)
        return {};
    qint64 from = startOf(judgement.timeline);
    qint64 to = from;
    for (const BundleEvent &event : judgement.timeline) {
        for (const BundleEvent::Span &span : event.spans)
            to = std::max(to, endOf(span));
    }
    const qint64 margin = std::max<qint64>((to - from) / 40, 1000);
    from -= margin;
    to += margin;
    const auto place = [from, to](qint64 at) {
        const double part = static_cast<double>(at - from) / static_cast<double>(to - from);
        return Left + std::clamp(part, 0.0, 1.0) * (Width - Left - 10);
    };

    const int height = static_cast<int>(rows) * Row + Axis;
    QString svg = u"<svg viewBox=\"0 0 %1 %2\" role=\"img\" aria-label=\"Timeline\">\n"_s.arg(Width).arg(height);
    const qint64 step = stepFor((to - from) / 1000);
    const bool isLong = to - from > qint64{48} * 3600 * 1000;
    for (qint64 tick = (from / 1000 / step + 1) * step; tick * 1000 < to; tick += step) {
        const QDateTime at = QDateTime::fromSecsSinceEpoch(tick, Utc);
        const QString x = QString::number(place(tick * 1000), 'f', 1);
        svg += u"<line class=\"grid\" x1=\"%1\" x2=\"%1\" y1=\"0\" y2=\"%2\"/>"_s.arg(x).arg(height - Axis);
        svg += u"<text class=\"tick\" x=\"%1\" y=\"%2\">%3</text>\n"_s.arg(x)
                   .arg(height - 8)
                   .arg(at.toString(isLong      ? u"dd MMM"_s
                                    : step < 60 ? u"HH:mm:ss"_s
                                                : u"HH:mm"_s));
    }
    for (qsizetype row = 0; row < rows; ++row) {
        const QString &name = judgement.nodes[static_cast<std::size_t>(row)].name;
        const int middle = static_cast<int>(row) * Row + Row / 2;
        svg += u"<text class=\"row\" x=\"0\" y=\"%1\">%2</text>"_s.arg(middle + 5)
                   .arg(Wording::plain(name, 18).toHtmlEscaped());
        svg +=
            u"<line class=\"lane\" x1=\"%1\" x2=\"%2\" y1=\"%3\" y2=\"%3\"/>\n"_s.arg(Left).arg(Width - 10).arg(middle);
        // The worst last, on top of the others.
        for (const Severity severity : {Severity::Info, Severity::Unknown, Severity::Warning, Severity::Critical}) {
            for (const BundleEvent &event : judgement.timeline) {
                for (const BundleEvent::Span &span : event.spans) {
                    if (event.severity == severity && span.node == name && endOf(span) >= from)
                        svg += barOf(event, span, place(span.from.toMSecsSinceEpoch()), place(endOf(span)), middle);
                }
            }
        }
    }
    return svg + u"</svg>\n"_s;
}

} // namespace rollcall
