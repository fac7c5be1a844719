// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Short enough for sanitizers, which here see whole watches: requests, replies, rules, checks and wording.
#include "diagnosis/ProblemWording.h"
#include "live/faults/WatchedDemo.h"

namespace rollcall::test {
namespace {

using namespace std::chrono_literals;

constexpr int MostFaults = 6; // from all over the menu

using EveryProduct = testing::TestWithParam<QString>;
INSTANTIATE_TEST_SUITE_P(Each, EveryProduct, testing::ValuesIn(DemoCluster::products()),
                         [](const auto &each) { return QString(each.param).replace(u'-', u'_').toStdString(); });

TEST_P(EveryProduct, TellsOfItsFaultsAndIsClosedDuringOne)
{
    WatchedDemo watched({.product = GetParam()}, true);
    ASSERT_TRUE(watched.runUntil(2min, [&] { return watched.state().confirmedState() == State::Ok; }));
    int told = 0;
    const QList<DemoCluster::Fault> faults = watched.demo.faults();
    for (qsizetype i = 0; i < faults.size(); i += 1 + faults.size() / MostFaults) {
        const DemoCluster::Fault &fault = faults[i];
        SCOPED_TRACE(fault.name.toStdString());
        ASSERT_TRUE(watched.demo.mend().ok());
        ASSERT_TRUE(watched.demo.inject(fault.name).ok());
        watched.runUntil(
            45s, [] { return false; }, 500ms);
        const DiagnosisPtr diagnosis = diagnosisOf(watched.state());
        for (const Problem &problem : diagnosis->problems) {
            EXPECT_FALSE(storyOf(watched.state(), problem).sentence.isEmpty());
            ++told;
        }
    }
    EXPECT_GT(told, 0);
}

} // namespace
} // namespace rollcall::test
