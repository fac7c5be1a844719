// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trial/TrialResult.h"

namespace rollcall::test {

/// A made-up trial of 11.7.13 on the schema of a SimulatedCluster.
inline TrialResult sampleTrial(bool hasFailed = false)
{
    using namespace Qt::StringLiterals;
    TrialResult trial;
    trial.at = trial.dumpedAt = QDateTime::fromString(u"2026-12-01T14:10:00Z"_s, Qt::ISODate);
    trial.host = u"staging"_s;
    trial.release = u"11.7.13"_s;
    trial.dump = u"chat.dump"_s;
    trial.restored = true;
    trial.restoreSeconds = 1260;
    trial.databaseBytes = 18'000'000'000;
    trial.posts = 12'400'000;
    trial.schemaVersion = trial.schemaCount = 3;
    trial.schemaName = u"newest"_s;
    trial.migrations = {{147, u"create_autotranslation_tables"_s, 38, true, {{u"channels"_s, true}, {u"users"_s}}},
                        {148, u"add_burn_on_read_messages"_s, 2, true, {{u"drafts"_s, true}}},
                        {159, u"deduplicate_policy_names"_s, 1, true, {{u"accesscontrolpolicies"_s}}},
                        {195, u"threadmemberships_cleanup"_s, 319, !hasFailed}};
    if (hasFailed)
        trial.failure = u"pq: column \"channelid\" does not exist"_s;
    else
        trial.reversible = true;
    return trial;
}

} // namespace rollcall::test
