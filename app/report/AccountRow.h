// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

#include <QDateTime>
#include <optional>

namespace rollcall {

/// One incident or procedure as lists show it. Texts are plain, in the language that was asked for, and in the past
/// tense once it is over.
struct AccountRow
{
    qint64 incident = 0;    ///< 0: it is a procedure
    QString procedure = {}; ///< the path of its journal
    QString title = {};
    QString impact = {};                   ///< what users felt, as a sentence; empty: nothing was seen
    Severity severity = Severity::Warning; ///< of an incident: the worst
    QDateTime begin = {};                  ///< of its first effect
    QDateTime end = {};                    ///< while it goes on: the end of the data
    bool isOngoing = false;
    std::optional<qint64> failedRequests = {}; ///< of users, in all; absent: not counted
    QJsonObject json = {};                     ///< for scripts, in English and without secrets
    QString length = {};      ///< `6 min`, or `at least 6 min`: time that was not watched does not count
    QStringList notes = {};   ///< its acknowledgements
    bool isPlanned = false;   ///< in a period: an incident that began in maintenance, and did not outlast it
    QStringList servers = {}; ///< whose addresses its texts may show to others

    bool operator==(const AccountRow &) const = default;
};

inline QStringList serversIn(const std::vector<AccountRow> &rows)
{
    QStringList servers;
    for (const AccountRow &row : rows)
        servers << row.servers;
    return servers;
}

} // namespace rollcall
