// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/GitLabMigrations.h"

#include "base/JsonReading.h"
#include "cluster/Roles.h"

namespace rollcall::gitlab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

std::vector<probes::Question> migrationProbes(const ClusterFile &file, const probes::Target &target)
{
    for (TargetId id{0}; id.value < target.id.value; ++id.value) {
        const TargetSettings earlier = file.settings(id);
        if (earlier.product == target.settings.product && servesUsers(earlier) && earlier.token)
            return {};
    }
    const auto probe = [&](const char *id, const char *query) {
        probes::Question question = target.get(
            {.id = id, .path = "/api/v4/admin/batched_background_migrations", .query = query, .isOnDemand = true});
        question.spec->isSlowByNature = true;
        return question;
    };
    return {probe("background.main", "database=main"), probe("background.ci", "database=ci")};
}

bool areMigrationsDue(const QString &probe, const TargetFacts &node)
{
    if (!node.reachability.isLive())
        return false;
    const auto last = node.outcomes.find(probe);
    if (last == node.outcomes.end())
        return true;
    if (last->second.status == 403)
        return false;
    const auto known = node.backgroundMigrations.find(probe);
    const bool isAwaited =
        known != node.backgroundMigrations.end() && known->second.value != BackgroundMigrationsFact();
    return node.reachability.lastAnswer - last->second.at >= (isAwaited ? 30s : 600s);
}

void readMigrationList(const HttpResult &http, Observation &observation)
{
    const Result<QJsonValue> list = json::parse(http.body);
    if (http.status == 200 && list && list.value().isArray())
        observation.facts.emplace_back(migrationsIn(list.value().toArray(), false)); // only the newest 20
    else
        observation.outcome.kind = Outcome::Kind::Absent;
}

BackgroundMigrationsFact migrationsIn(const QJsonArray &rows, bool isComplete)
{
    constexpr qsizetype MostNames = 200;
    BackgroundMigrationsFact fact;
    fact.isComplete = isComplete;
    for (const QJsonValue row : rows) {
        const QString status = row[u"status"].toString();
        QStringList &names = status == "failed"_L1 || status == "paused"_L1 ? fact.stuck : fact.running;
        if (!status.isEmpty() && status != "finished"_L1 && status != "finalized"_L1 && names.size() < MostNames)
            names << u"%1 (%2)"_s.arg(row[u"job_class_name"].toString().left(100),
                                      row[u"table_name"].toString().left(64));
    }
    return fact;
}

} // namespace rollcall::gitlab
