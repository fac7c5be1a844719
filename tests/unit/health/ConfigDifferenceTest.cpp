// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ConfigDifference.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

TEST(ConfigDifference, EachSettingIsComparedAmongTheNodesThatShowIt)
{
    const QString scheduler = u"JobSettings.RunScheduler"_s;
    const QString ofPlugin = u"PluginSettings.Plugins.jira.secret"_s;
    const auto difference = [](const std::vector<ConfigFact> &configs) {
        std::vector<NodeConfig> nodes;
        nodes.reserve(configs.size());
        for (const ConfigFact &each : configs)
            nodes.push_back({&each, {}});
        return compareNodeConfigs(nodes);
    };
    const auto with = [](const QString &key, const char *digest) { return ConfigFact{{{key, digest}}, {}}; };
    const ConfigDifference hidden =
        difference({{{{scheduler, "null"}}, {}, {scheduler}}, with(scheduler, "on"), with(scheduler, "off")});
    EXPECT_EQ(hidden.keys, QStringList{scheduler});
    EXPECT_EQ(hidden.variants, (QList<int>{0, 1, 2}));
    EXPECT_EQ(difference({{}, with(ofPlugin, "a"), with(ofPlugin, "b")}).keys, QStringList{ofPlugin});
    EXPECT_EQ(difference({{}, with(ofPlugin, "a"), with(ofPlugin, "a")}).keys, QStringList());
}

} // namespace
} // namespace rollcall
