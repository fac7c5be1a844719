// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include <QMap>

namespace rollcall {

/// Adds up samples that come in any order, for MetricsFact::users.
class RequestCounters
{
public:
    /// Endpoints beyond the first thousand share one counter without a name.
    UserRequests &of(QByteArrayView endpoint)
    {
        constexpr qsizetype MostEndpoints = 1000;
        QString name = QString::fromUtf8(endpoint.first(std::min<qsizetype>(endpoint.size(), 100)));
        if (m_counters.size() >= MostEndpoints && !m_counters.contains(name))
            name.clear();
        UserRequests &counter = m_counters[name];
        counter.endpoint = name;
        return counter;
    }

    QList<UserRequests> sorted() const { return m_counters.values(); }

private:
    QMap<QString, UserRequests> m_counters;
};

} // namespace rollcall
