// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/DatabaseRechecks.h"

#include "cluster/RuleSettings.h"
#include "health/model/Databases.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

int databaseCondition(const TargetFacts &server)
{
    const DatabaseFact *status = statusOf(server);
    if (!status)
        return current(server.database) ? -int(server.database->value.access) : 0;
    return 1 + (status->isReplica ? 1 : 0) +
           (status->settings.value(u"default_transaction_read_only"_s) == "on"_L1 ? 2 : 0);
}

std::vector<Recheck> rechecksAfterChange(const RuleInput &input, TargetId server, TimePoint now)
{
    std::vector<Recheck> rechecks;
    for (const TargetInput &target : input.targets) {
        if (target.settings->isDatabase && target.id != server)
            rechecks.push_back({target.id, {}, now});
        else if (target.isLive() && target.facts->deepHealth && rechecks.size() < 3)
            rechecks.push_back({target.id, target.facts->deepHealth->probe, now});
    }
    return rechecks;
}

std::vector<Recheck> secondDatabaseReadings(const RuleInput &input)
{
    std::vector<Recheck> rechecks;
    const double limit = double(input.rules().replicaLag.count()) / 1000;
    const auto isLate = [limit](const auto &lag) { return lag.seconds > limit; };
    for (const TargetInput &target : input.targets) {
        const MetricsFact *metrics = current(target.facts->metrics);
        if (metrics &&
            (std::ranges::any_of(metrics->pools, isNearlyFull) || std::ranges::any_of(metrics->lags, isLate)))
            rechecks.push_back({target.id, target.facts->metrics->probe, target.facts->metrics->at + 1s, true});
        const DatabaseFact *status = statusOf(*target.facts);
        if (!status)
            continue;
        for (const TargetInput &other : input.targets) {
            const bool isSuspect = other.id == target.id
                                       ? std::ranges::any_of(status->senders, isLate)
                                       : isPrimaryOf(*other.facts, *target.facts) && !status->isPaused &&
                                             status->isStreaming && status->replayAge > limit &&
                                             statusOf(*other.facts)->position > status->position;
            if (isSuspect)
                rechecks.push_back(
                    {target.id, target.facts->database->probe, other.facts->database->at + input.file->retryAfter});
        }
    }
    return rechecks;
}

} // namespace rollcall
