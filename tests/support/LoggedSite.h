// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/wording/summary/Doubts.h"
#include "logs/access/AccessTally.h"

namespace rollcall::test {

/// Requests as a proxy logs them by default, read and judged every 15 seconds.
struct LoggedSite
{
    static constexpr auto Read = "GET /api/v4/channels/a/posts";
    static constexpr auto Post = "POST /api/v4/posts";
    static constexpr auto Login = "POST /api/v4/users/login";
    static constexpr auto Upload = "POST /api/v4/files";

    void request(int client, QByteArrayView line, int status)
    {
        const QByteArray address = "client" + QByteArray::number(client);
        AccessEntry entry;
        entry.at = now.count();
        entry.method = line.first(line.indexOf(' '));
        entry.path = line.sliced(entry.method.size() + 1);
        entry.status = status;
        entry.isGivenUp = status == 499;
        entry.client = address;
        tally.add(entry);
    }

    /// Returns the activity that fails, if any.
    std::string read()
    {
        now += std::chrono::seconds(15);
        const std::vector<AccessRound> rounds = AccessRound::allIn(tally.take());
        ledger.add(rounds.empty() ? AccessRound() : rounds.front(), TimePoint(now), 2);
        for (const auto &[index, way] : ledger.ways()) {
            if (way.reading().failing.isProven)
                return way.reading().way->activity->id.toStdString();
        }
        return {};
    }

    Milliseconds now{0};
    AccessTally tally{ClusterFile()};
    AccessLedger ledger;
};

} // namespace rollcall::test
