// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The results are those of real trials of 11.6.
#include "UsedSite.h"
#include "support/Places.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

TEST(TriedUpgrade, NeedsNeitherTrafficNorMetrics)
{
    for (const UsedSite::Kind kind : {UsedSite::Quiet, UsedSite::Small}) {
        UsedSite site(kind);
        for (const auto &[result, status, text] :
             {std::tuple("tests/fuzz/corpus/trial/good.json", 1, "measured migrations.*Go, with warnings"),
              {"tests/fuzz/corpus/trial/failed.json", 2, "Refused.*Migration 159"}}) {
            VirtualCommand guide(site, site.http,
                                 {u"guide"_s, site.path(), u"upgrade-with-downtime"_s, u"--trust"_s, u"--to"_s,
                                  u"11.6.0"_s, u"--trial"_s, sourcePath(result)});
            EXPECT_EQ(guide.status(), status) << guide.errors.toStdString();
            EXPECT_THAT(guide.out.toStdString(), testing::ContainsRegex(text));
        }
    }
}

} // namespace rollcall::test
