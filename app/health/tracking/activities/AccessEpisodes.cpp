// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/AccessEpisodes.h"

#include "health/tracking/activities/AccessLedger.h"

#include <QJsonArray>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

Finding AccessEpisode::finding() const
{
    const bool isMost = attempts.failed() > 0.55 * attempts.count();
    const QJsonValue needs = activity->row[u"ways"][0][u"needs"];
    return {Code::ActivityFailing,
            isMost && activity->isEssential ? Severity::Critical : Severity::Warning,
            {},
            Evidence{.subject = {.activity = activity->id},
                     .users = {.proxyStatus = status,
                               .areRefused = attempts.refused > attempts.broken,
                               .doMostFail = isMost,
                               .needs = needs.isArray() ? needs.toVariant().toStringList() : Stated<QStringList>()},
                     .figures = {.failed = attempts.failed(), .attempts = attempts.count()},
                     .isShared = true},
            QDateTime::fromMSecsSinceEpoch(from).toUTC()};
}

std::vector<AccessEpisode> judgeAccessLog(const QJsonObject &counts)
{
    AccessLedger ledger;
    std::vector<AccessEpisode> episodes;
    std::map<int, AccessEpisode> open; // an activity marks those that are proven
    for (const AccessRound &round : AccessRound::allIn(counts)) {
        ledger.add(round, TimePoint(Milliseconds(round.to)), 0);
        for (const auto &[index, logged] : round.ways) {
            const WayReading &reading = ledger.ways().at(index).reading();
            const double failed = logged.attempts.failed() + logged.givenUp;
            AccessEpisode &episode = open[index];
            const bool isWell =
                !reading.failing.isProven && reading.streak.count() == 0 && failed <= logged.attempts.worked / 5;
            if (isWell) {
                episode.isOver = true;
                if (episode.activity)
                    episodes.push_back(episode);
                episode = {};
            } else if (failed > 0) {
                if (episode.to == 0) // the time of a first refusal is not kept
                    episode.from = logged.attempts.refused > 0 ? round.from : std::max(round.from, round.failedFrom);
                episode.to = round.to;
                episode.attempts += logged.attempts;
                episode.attempts.broken += logged.givenUp;
                episode.status = reading.status;
            }
        }
        for (auto &[index, episode] : open) {
            if (const WayReading &reading = ledger.ways().at(index).reading();
                reading.failing.isProven && episode.to > 0)
                episode.activity = reading.way->activity;
        }
    }
    for (auto &[index, episode] : open) {
        const WayReading &reading = ledger.ways().at(index).reading();
        episode.isOver = reading.streak.count() == 0 && reading.workedAt >= TimePoint(Milliseconds(episode.to)) &&
                         episode.attempts.failed() > 3 * episode.attempts.worked;
        if (episode.activity)
            episodes.push_back(episode);
    }
    std::ranges::stable_sort(episodes, {}, &AccessEpisode::from);
    return episodes;
}

} // namespace rollcall
