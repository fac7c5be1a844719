// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/ComparisonModel.h"

#include "support/PrintTo.h"
#include "support/StateFixtures.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class ComparisonModelTest : public testing::Test
{
protected:
    void compare(int node)
    {
        const ClusterStatePtr state = fixture.state();
        model.setTarget(*state, state->target({node}));
    }

    FakeClock clock;
    ClusterFixture fixture{u"production"_s, 3, clock};
    ComparisonModel model;
};

TEST_F(ComparisonModelTest, DifferencesComeFirst)
{
    const auto id = [this](int node) { return *fixture.target(node).clusterId; };
    fixture.clockSkew(0).target(1).facts.plugins = {
        {{{u"calls"_s, id(0), u"1.0"_s, 4}, {u"calls"_s, id(1), u"1.1"_s, 2}, {u"calls"_s, id(2), u"1.2"_s, 2}}},
        clock.now(),
        u"plugins"_s};
    compare(0);
    ASSERT_EQ(model.differences(), 2);
    EXPECT_EQ(model.row(0).key, u"Clock"_s);
    EXPECT_EQ(model.row(1).cells,
              (QStringList{u"Plugin calls"_s, u"1.0, not running"_s, u"1.1 (app2) | 1.2 (app3)"_s}));
    EXPECT_EQ(model.row(2).key, u"Version"_s);
}

TEST_F(ComparisonModelTest, WhatIsUnknownOrOfAnotherProductIsNoDifference)
{
    fixture.target(0).version.reset();
    fixture.oldVersion(2, u"17.0"_s).target(2).settings.product = u"gitlab"_s;
    for (const int node : {0, 1}) {
        compare(node);
        EXPECT_EQ(model.differences(), 0);
        EXPECT_TRUE(model.row(0).cells.contains(u"unknown"_s));
    }
    compare(2);
    EXPECT_EQ(model.rowCount(), 0);
}

} // namespace
