// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanTrial.h"
#include "products/PostgresStatus.h"
#include "support/SampleTrial.h"
#include "unit/health/Bench.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

TEST(TriedSchema, IsComparedWithTheDatabaseIfNoNodeListsItsMigrations)
{
    const auto objection = [](const QByteArray &tables) {
        Bench bench(1);
        bench.file.database.servers = {{u"db"_s, u"10.0.1.1"_s}};
        bench.pingAll();
        bench.answer(2, u"ping"_s, readPostgresStatus(R"({"monitor": true)" + tables + "}"));
        Plan plan;
        plan.to = {11, 7, 13};
        weighTrial(plan, sampleTrial(), *bench.state());
        EXPECT_EQ(plan.trial.has_value(), plan.reasons.empty());
        return plan.reasons.empty() ? std::nullopt : std::optional(plan.reasons.front().kind);
    };
    // A migration that was ported back is not the last to be applied.
    EXPECT_EQ(objection(R"(, "migration": "2 later", "applied": [3, 2, 1], "highest": "newest")"), std::nullopt);
    EXPECT_EQ(objection(R"(, "applied": [3, 1], "highest": "newest")"), PlanReason::Kind::TrialOfOtherSchema);
    EXPECT_EQ(objection(R"(, "applied": null, "highest": null)"), PlanReason::Kind::TrialUnmatched);
}

} // namespace rollcall::test
