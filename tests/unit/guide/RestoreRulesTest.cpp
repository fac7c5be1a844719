// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/RestoreRules.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class RestoreRulesTest : public testing::Test
{
protected:
    ProofResult judged(const QString &saved, const QString &running) const
    {
        return judgeRestore(data, Version::parse(saved), Version::parse(running), facts);
    }
    /// What the person is told before the switch.
    std::string notice(const QString &saved, const QString &running) const
    {
        const ProofResult result = judged(saved, running);
        EXPECT_TRUE(result.isGood);
        return result.evidence.values.contains(u"isNotice") ? result.evidence.english().toStdString() : "";
    }

    const UpgradeData data = loadUpgradeData(u"mattermost"_s).value().data;
    ClusterFacts facts{{u"edition"_s, u"team"_s}, {u"licensed"_s, u"false"_s}};
};

TEST_F(RestoreRulesTest, AVersionThatCannotStartOnTheBackupIsRefused)
{
    for (const QString &running : {u"11.0.0"_s, u"11.6.4"_s, u"11.7.2"_s}) {
        const ProofResult result = judged(u"10.11.16"_s, running);
        EXPECT_FALSE(result.isGood);
        EXPECT_THAT(result.evidence.english().toStdString(), HasSubstr("11.7.3 or later"));
    }
    EXPECT_EQ(notice(u"10.11.16"_s, u"11.7.3"_s), "");
    EXPECT_EQ(notice(u"10.11.15"_s, u"11.6.4"_s), "");
}

TEST_F(RestoreRulesTest, HiddenHistoryIsAnnounced)
{
    facts[u"edition"_s] = u"enterprise"_s;
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.7.3"_s), HasSubstr("hides all but the newest 10,000 messages"));
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.7.3"_s), Not(HasSubstr("Only for")));
    EXPECT_EQ(notice(u"11.7.3"_s, u"11.7.3"_s), "");
    facts.clear();
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.5.0"_s), HasSubstr("Only for: the Enterprise build without a licence."));
}

TEST_F(RestoreRulesTest, AnUnknownVersionIsSaidButStopsNothing)
{
    EXPECT_THAT(notice({}, u"11.7.3"_s), HasSubstr("does not name its version"));
    EXPECT_THAT(notice(u"10.11.16"_s, {}), HasSubstr("does not report its version"));
}

} // namespace
} // namespace rollcall::test
