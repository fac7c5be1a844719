// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/FaultGroups.h"

#include "demo/DemoCluster.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

TEST(FaultGroups, NoGroupIsALongList)
{
    std::map<QString, int> sizes;
    for (const DemoCluster::Fault &fault : DemoCluster::faultsOf(u"mattermost"_s))
        ++sizes[demo::faultGroupOf(fault.name)];
    for (const QString &group : demo::faultGroups())
        EXPECT_TRUE(sizes[group] >= 2 && sizes[group] <= 10) << qPrintable(group) << sizes[group];
    EXPECT_EQ(demo::faultGroupOf(u"proxy-skips-node"_s), u"Proxy and Ports"_s);
}
