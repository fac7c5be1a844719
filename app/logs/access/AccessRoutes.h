// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QStringList>
#include <vector>

namespace rollcall {

/// Tells from a request's method and path what its user tried. resources/README.md has the notation.
class AccessRoutes
{
public:
    struct Route
    {
        int way = 0; ///< its index in activityWays()
        QByteArray method;
        QByteArrayList segments;
        int success = 0;           ///< the only status that is one; 0: the usual ones
        int idle = 0;              ///< the status of a poll that found nothing to do
        bool isForAnybody = false; ///< a success does not show that its client is a user
        bool countsOnlyRuns = false;
    };

    /// Without products, those of all that cannot be mistaken for another's.
    explicit AccessRoutes(const QStringList &products = {});
    /// Null if it is no activity.
    const Route *find(QByteArrayView method, QByteArrayView path) const;

private:
    std::vector<Route> m_routes;
};

} // namespace rollcall
