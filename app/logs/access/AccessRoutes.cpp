// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/access/AccessRoutes.h"

#include "health/model/AccessRound.h"

#include <QVarLengthArray>
#include <algorithm>
#include <span>

namespace rollcall {

static bool segmentsMatch(const QByteArrayList &pattern, std::span<const QByteArrayView> path)
{
    qsizetype next = 0, afterGap = -1;
    for (std::size_t at = 0, gapEnd = 0; at < path.size();) {
        const QByteArrayView wanted = next < pattern.size() ? QByteArrayView(pattern[next]) : QByteArrayView();
        if (wanted.startsWith("**")) {
            afterGap = ++next;
            gapEnd = at;
        } else if (wanted == path[at] || wanted.startsWith('*')) {
            ++next;
            ++at;
        } else if (afterGap < 0) {
            return false;
        } else {
            next = afterGap;
            at = ++gapEnd;
        }
    }
    return next == pattern.size() || (next == pattern.size() - 1 && pattern[next] == "**");
}

AccessRoutes::AccessRoutes(const QStringList &products)
{
    for (const ActivityWay &way : activityWays()) {
        for (const QString &row : routesOf(way)) {
            const QByteArrayList words = row.toUtf8().split(' ');
            const int status = words.value(2).toInt();
            const QByteArray path = words.value(1);
            if (products.isEmpty() ? path == "/**" || path == "/" || path == "/login"
                                   : !products.contains(way.activity->product))
                continue;
            const QJsonObject &activity = way.activity->row;
            m_routes.push_back({int(&way - activityWays().data()), words[0],
                                path == "/" ? QByteArrayList() : path.mid(1).split('/'), std::max(0, status),
                                std::max(0, -status), activity.contains(u"check"), activity.contains(u"onlyRuns")});
        }
    }
    std::stable_partition(m_routes.begin(), m_routes.end(), [](const Route &each) { return !each.countsOnlyRuns; });
}

const AccessRoutes::Route *AccessRoutes::find(QByteArrayView method, QByteArrayView path) const
{
    constexpr qsizetype MostSegments = 40;
    QVarLengthArray<QByteArrayView, MostSegments> segments;
    for (qsizetype from = 0; from < path.size() && segments.size() < MostSegments;) {
        const qsizetype slash = path.indexOf('/', from);
        const qsizetype to = slash < 0 ? path.size() : slash;
        if (to > from)
            segments.append(path.sliced(from, to - from));
        from = to + 1;
    }
    const auto found = std::ranges::find_if(m_routes, [&](const Route &each) {
        return (QByteArrayView(each.method) == method || each.method.startsWith('*')) &&
               segmentsMatch(each.segments, {segments.constData(), std::size_t(segments.size())});
    });
    return found == m_routes.end() ? nullptr : &*found;
}

} // namespace rollcall
