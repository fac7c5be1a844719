// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/GitLabRequests.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

/// A category also holds requests that prove nothing, such as the polls of idle runners.
static bool isIgnoredByWay(QByteArrayView category, QByteArrayView method, QByteArrayView status)
{
    static const auto patterns = [] {
        std::map<QString, QRegularExpression, std::less<>> all;
        for (const Activity &activity : allActivities()) {
            for (const QJsonValue way : activity.row[u"ways"].toArray()) {
                for (const QJsonValue handler : way[u"ignores"].isString() ? way[u"handlers"].toArray() : QJsonArray())
                    all[handler.toString()].setPattern(way[u"ignores"].toString());
            }
        }
        return all;
    }();
    const auto found = patterns.find(QLatin1StringView(category));
    return found != patterns.end() &&
           u"%1 %2"_s.arg(QLatin1StringView(method), QLatin1StringView(status)).contains(found->second);
}

/// GitLab counts health checks and scrapes elsewhere. Our request for the version is in the category `not_owned`,
/// and those for the migrations are HEADs without a category.
void countRailsRequests(const prometheus::Sample &sample, RequestCounters &counters, AttemptsByWay &attempts)
{
    if (sample.name != QByteArrayView("http_requests_total"))
        return;
    const std::optional<QByteArrayView> status = sample.labelValue("status");
    const QByteArrayView category = sample.labelValue("feature_category").value_or(QByteArrayView());
    const QByteArrayView method = sample.labelValue("method").value_or(QByteArrayView());
    if (!status || category == QByteArrayView("not_owned") ||
        (method == QByteArrayView("head") && (category.isEmpty() || category == QByteArrayView("unknown"))))
        return;
    if (!isIgnoredByWay(category, method, *status))
        countAttempts(attempts, category, *status, RequestFigure::Count, sample.value);
    UserRequests &requests = counters.of(category);
    requests.count += sample.value;
    // An uncaught exception leaves the status undefined.
    if ((status->startsWith('5') && *status != QByteArrayView("501")) || *status == QByteArrayView("undefined"))
        requests.failed += sample.value;
}

} // namespace rollcall
