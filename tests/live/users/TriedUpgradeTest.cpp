// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The results are those of real trials of 11.6.
#include "UsedSite.h"
#include "support/OwnHome.h"
#include "support/Places.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

TEST(TriedUpgrade, NeedsNeitherTrafficNorMetrics)
{
    const OwnHome home;
    for (const UsedSite::Kind kind : {UsedSite::Quiet, UsedSite::Small}) {
        UsedSite site(kind);
        for (const auto &[result, status, text] :
             {std::tuple("tests/fuzz/corpus/trial/good.json", 1,
                         "Migrations took 994 ms on the copy.*Go, with warnings"),
              {"tests/fuzz/corpus/trial/failed.json", 2, "Refused.*Migration 159"}}) {
            VirtualCommand guide(site, site.http,
                                 {u"guide"_s, site.path(), u"upgrade-with-downtime"_s, u"--trust"_s, u"--to"_s,
                                  u"11.6.0"_s, u"--trial"_s, sourcePath(result)});
            EXPECT_EQ(guide.status(), status) << guide.errors.toStdString();
            EXPECT_THAT(guide.out.toStdString(), testing::ContainsRegex(text));
        }
    }
}

TEST(TriedUpgrade, AFailureIsRememberedUntilATrialPasses)
{
    const OwnHome home;
    UsedSite site(UsedSite::Small);
    const auto plan = [&site](const char *result = nullptr) {
        QStringList arguments{u"guide"_s,   site.path(),      u"upgrade-with-downtime"_s,
                              u"--trust"_s, u"--to=11.6.0"_s, u"--details"_s};
        if (result)
            arguments << u"--trial"_s << sourcePath(result);
        VirtualCommand guide(site, site.http, arguments);
        EXPECT_NE(guide.status(), 3) << guide.errors.toStdString();
        return guide.out.toStdString();
    };
    EXPECT_THAT(plan(), testing::ContainsRegex("Not tried on a copy.*> trial.dump.*rollcall trial trial.dump"));
    plan("tests/fuzz/corpus/trial/failed.json");
    EXPECT_THAT(plan(), testing::HasSubstr("The last trial of 11.6.0 failed"));
    plan("tests/fuzz/corpus/trial/good.json");
    EXPECT_THAT(plan(), testing::Not(testing::HasSubstr("The last trial")));
}

} // namespace rollcall::test
