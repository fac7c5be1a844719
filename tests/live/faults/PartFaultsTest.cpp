// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A service that fails for all nodes of the built-in cluster is to blame, and none of them is.
#include "Faults.h"
#include "WatchedDemo.h"
#include "diagnosis/ProblemWording.h"
#include "health/model/PartKind.h"
#include "health/wording/summary/PartStates.h"
#include "incidents/IncidentTracker.h"
#include "support/PrintTo.h"

#include <gmock/gmock.h>

using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

QStringList sickParts(const ClusterState &state)
{
    QStringList kinds;
    for (const PartState &part : diagnosedParts(state)) {
        if (part.state > State::Unknown)
            kinds.append(part.kind);
    }
    return kinds;
}

class FaultOfService : public testing::TestWithParam<ServiceFault>
{};

TEST_P(FaultOfService, BlamesThePartAndEndsWithIt)
{
    const ServiceFault &fault = GetParam();
    SCOPED_TRACE(fault.name.data());
    WatchedDemo watched(3, false, u"mattermost"_s, true);
    if (fault.name == "s3-down"_L1) { // or the move to S3 would be its likely cause
        ASSERT_TRUE(watched.demo.inject(fault.name).ok());
        ASSERT_TRUE(watched.demo.mend().ok());
    }
    const auto isWell = [&] { return watched.state().confirmedState() == State::Ok; };
    ASSERT_TRUE(watched.runUntil(2min, isWell));
    ASSERT_FALSE(watched.runUntil(20s, std::not_fn(isWell)));
    ASSERT_TRUE(watched.demo.inject(fault.name).ok());
    IncidentTracker incidents;
    const auto isNamed = [&] {
        for (const IncidentChange &change : incidents.take(*watched.snapshot()))
            EXPECT_FALSE(change.kind == IncidentChange::Kind::Closed && change.incident.cause == 0) << "while it lasts";
        return headlineOf(watched.state()) == fault.headline;
    };
    EXPECT_TRUE(watched.runUntil(6min, isNamed)) << headlineOf(watched.state()).toStdString();
    EXPECT_FALSE(watched.runUntil(90s, std::not_fn(isNamed))) << headlineOf(watched.state()).toStdString();
    const DiagnosisPtr diagnosis = diagnosisOf(watched.state());
    EXPECT_EQ(diagnosis->problems.size(), 1U);
    for (const Problem &problem : diagnosis->problems) {
        EXPECT_TRUE(problem.blamed.empty());
        EXPECT_THAT(storyOf(watched.state(), problem).advice.at(0).text.toStdString(),
                    testing::HasSubstr(fault.setting));
    }
    EXPECT_EQ(sickParts(watched.state()), QStringList{fault.kind});
    double tests = 0;
    for (const TargetStatePtr &target : watched.state().targets)
        tests += target->facts.parts[u"test.ldap"_s].failures;
    EXPECT_EQ(tests, fault.kind == u"directory" ? 1 : 0);
    ASSERT_TRUE(watched.demo.mend().ok());
    EXPECT_TRUE(watched.runUntil(3min, isWell)) << headlineOf(watched.state()).toStdString();
}

INSTANTIATE_TEST_SUITE_P(Each, FaultOfService, testing::ValuesIn(ServiceFaults));

TEST(PartFaults, OneNodesLinkKeepsItsCauseUntilItIsOver)
{
    WatchedDemo watched(3, false, u"mattermost"_s, true);
    ASSERT_TRUE(watched.demo.inject(u"redis-down"_s, u"node2"_s).ok());
    const auto isNamed = [&] { return headlineOf(watched.state()).contains(u"Redis"); };
    ASSERT_TRUE(watched.runUntil(6min, isNamed));
    EXPECT_EQ(diagnosisOf(watched.state())->problems.at(0).blamed, std::vector{TargetId{1}});
    EXPECT_EQ(sickParts(watched.state()), QStringList());
    ASSERT_FALSE(watched.runUntil(1min, std::not_fn(isNamed)));
    ASSERT_TRUE(watched.demo.mend().ok());
    EXPECT_TRUE(watched.runUntil(3min, std::not_fn(isNamed)));
    EXPECT_EQ(watched.state().confirmedState(), State::Ok) << headlineOf(watched.state()).toStdString();
}

TEST(PartFaults, NeitherHideNorTakeOverOtherFaults)
{
    const std::pair<QString, QString> rows[] = {{u"redis-down ldap-down"_s, u"cache directory"_s},
                                                {u"redis-down s3-down"_s, u"cache filestore"_s},
                                                {u"sso-down slow:node2"_s, u"- sso"_s},
                                                {u"redis-down:node2 requests-fail"_s, u"-"_s},
                                                {u"search-down:node2"_s, u"search"_s}};
    for (const auto &row : rows) {
        WatchedDemo watched(3, false, u"mattermost"_s, true);
        ASSERT_TRUE(watched.demo.injectAll(row.first.split(u' ')).ok());
        QStringList kinds;
        const auto isRight = [&] {
            kinds.clear();
            const DiagnosisPtr diagnosis = diagnosisOf(watched.state());
            for (const Problem &problem : diagnosis->problems)
                kinds.append(problem.part ? problem.part->kind : u"-"_s);
            kinds.sort();
            return kinds.join(u' ') == row.second;
        };
        EXPECT_TRUE(watched.runUntil(6min, isRight) && !watched.runUntil(1min, std::not_fn(isRight)))
            << qPrintable(row.first) << ": " << qPrintable(kinds.join(u' '));
    }
}

TEST(PartFaults, AHealthyWatchFindsThePartsAndCallsNoneGoodWithoutEvidence)
{
    WatchedDemo watched(3, false);
    const auto stateOf = [&](const QString &kind) {
        const std::vector<PartState> parts = partsOf(watched.state());
        const auto found = std::ranges::find(parts, kind, &PartState::kind);
        return found == parts.end() ? QString() : stateName(found->state);
    };
    ASSERT_TRUE(watched.runUntil(2min, [&] {
        return stateOf(u"push"_s) == u"ok" && !stateOf(u"mail"_s).isEmpty() && !stateOf(u"directory"_s).isEmpty();
    }));
    EXPECT_EQ(stateOf(u"mail"_s), u"unknown"_s);
    EXPECT_EQ(stateOf(u"cache"_s), u"unknown"_s);
    QMap<QString, std::string> facts;
    for (const PartState &part : partsOf(watched.state()))
        facts[part.kind] = partFacts(watched.state(), part).join(u' ').toStdString();
    EXPECT_THAT(facts[u"mail"_s], testing::EndsWith("in the nodes' logs."));
    EXPECT_THAT(facts[u"directory"_s], testing::EndsWith("does not connect to it itself."));
    EXPECT_EQ(std::ranges::count_if(watched.snapshot()->targets,
                                    [](const TargetStatePtr &each) { return bool(each->facts.config); }),
              1);
}

} // namespace
} // namespace rollcall::test
