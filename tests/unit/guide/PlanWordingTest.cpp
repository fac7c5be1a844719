// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanWording.h"

#include "PlanBench.h"
#include "guide/plan/PlanJson.h"

#include <QJsonArray>
#include <array>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

std::vector<Plan> manyPlans()
{
    PlanInput encrypted = upgrade({u"11.9.0"_s}, u"11.9.1"_s);
    encrypted.changedSettings = {u"ClusterSettings.EnableGossipEncryption"_s};
    PlanInput late = upgrade({u"11.1.3"_s}, u"11.4.0"_s);
    late.today = QDate(2027, 2, 1);
    std::vector<Plan> plans;
    for (const PlanInput &input :
         {encrypted, late, upgrade({u"10.11.16"_s}, u"10.12.4"_s), upgrade({u"10.11.15"_s}, u"11.7.9"_s),
          upgrade({u"11.7.9"_s}, u"11.7.9"_s), upgrade({u"11.7.9"_s}, u"11.7.8"_s), upgrade({{}}, u"11.7.9"_s),
          upgrade({u"11.9.0"_s, {}}, u"11.9.1"_s), upgrade({u"11.9.0"_s, u"11.9.1"_s}, u"11.10.0"_s),
          upgrade({u"10.12.4"_s}, u"11.0.7"_s), upgrade({u"7.5.2"_s}, u"7.6.0"_s), upgrade({u"5.35.4"_s}, u"5.36.0"_s),
          upgrade({u"11.10.0"_s}, u"14.0.0"_s), withInterruption(upgrade({u"9.5.14"_s}, u"11.8.5"_s))})
        plans.push_back(makePlan(input, mattermost()));
    for (const PlanInput &input :
         {withInterruption(upgrade({u"15.0.5"_s}, u"16.7.10"_s)), upgrade({u"17.10.3"_s}, u"19.0.1"_s)})
        plans.push_back(makePlan(input, builtIn(u"gitlab"_s)));
    // Added while the steps are prepared.
    for (const auto kind :
         {PlanReason::Kind::NoChecksum, PlanReason::Kind::ProxyAssumed, PlanReason::Kind::NodesLeftOut,
          PlanReason::Kind::BackgroundMigrations, PlanReason::Kind::Untried, PlanReason::Kind::OneWebNode})
        plans.front().remarks.push_back(
            {kind,
             PlanReason::Weight::Remark,
             {{u"to"_s, u"11.9.1"_s}, {u"names"_s, u"tm1"_s}, {u"seen"_s, u"One has failed."_s}}});
    return plans;
}

TEST(PlanWording, EveryReasonIsAWholeSentence)
{
    std::array<bool, static_cast<std::size_t>(PlanReason::Kind::NodesLeftOut) + 1> isSeen{};
    for (const Plan &plan : manyPlans()) {
        for (const auto &reasons : {plan.reasons, plan.remarks}) {
            for (const PlanReason &reason : reasons) {
                isSeen[static_cast<std::size_t>(reason.kind)] = true;
                const std::string text = PlanWording().reason(reason).toStdString();
                EXPECT_THAT(text, Not(HasSubstr("{"))) << reason.code().toStdString();
                EXPECT_THAT(text, Not(HasSubstr("  ")));
                EXPECT_THAT(text, testing::EndsWith(".")) << reason.code().toStdString();
            }
        }
    }
    for (std::size_t i = 0; i < isSeen.size(); ++i)
        EXPECT_TRUE(isSeen[i]) << "no plan above has the kind " << i;
}

TEST(PlanJson, HasTheFieldsOfTheContract)
{
    const QJsonObject json = toJson(makePlan(upgrade({u"10.11.17"_s}, u"10.12.4"_s), mattermost()));
    EXPECT_EQ(json.value(u"from"_s), u"10.11.17"_s);
    EXPECT_EQ(json.value(u"to"_s), u"10.12.4"_s);
    EXPECT_EQ(json.value(u"decision"_s), u"refuse"_s);
    EXPECT_EQ(json.value(u"path"_s), QJsonArray{u"11.7.13"_s});
    const QJsonObject first = json.value(u"reasons"_s).toArray().first().toObject();
    EXPECT_EQ(first.value(u"code"_s), u"plan.migration_number_clash"_s);
    EXPECT_THAT(first.value(u"message"_s).toString().toStdString(), HasSubstr("Go straight to 11.7.3 or later"));
    EXPECT_FALSE(first.value(u"source"_s).toString().isEmpty());
    EXPECT_TRUE(toJson(makePlan(upgrade({{}}, u"11.7.9"_s), mattermost())).value(u"from"_s).isNull());
}

} // namespace
} // namespace rollcall::test
