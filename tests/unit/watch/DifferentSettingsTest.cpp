// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/DifferentSettings.h"

#include "health/wording/Wording.h"
#include "products/mattermost/Mattermost.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using Values = QJsonObject;

/// app1, app2, … with these values, by dotted path.
ClusterState clusterWith(const std::vector<Values> &configurations)
{
    auto file = std::make_shared<ClusterFile>();
    ClusterState state;
    for (std::size_t i = 0; i < configurations.size(); ++i) {
        Node node;
        node.name = u"app%1"_s.arg(i + 1);
        file->nodes.push_back(node);
        const mattermost::Reading reading = mattermost::readConfig(QJsonDocument(configurations[i]).toJson());
        const auto &config = std::get<ConfigFact>(reading.facts.at(0));
        TargetState target;
        target.id = TargetId{static_cast<int>(i)};
        target.settings.name = node.name;
        target.facts.config = Known<ConfigFact>{config, {}, u"config"_s, true};
        state.targets.push_back(std::make_shared<const TargetState>(target));
    }
    state.file = file;
    return state;
}

QStringList shown(const ClusterState &state, const QStringList &keys)
{
    Finding finding;
    finding.code = Code::ConfigMismatch;
    finding.evidence = Evidence{
        .compared = {.hashes = Evidence::Compared::Groups{{u"a"_s, {u"app1"_s, u"app2"_s}}, {u"b"_s, {u"app3"_s}}},
                     .keys = keys}};
    QStringList lines;
    for (const DifferentSetting &setting : differentSettings(state, finding))
        lines.append(setting.key + u": " + Wording().values(*state.file, setting));
    return lines;
}

TEST(DifferentSettings, StandBesideEachOther)
{
    const QString key = u"SqlSettings.MaxIdleConns"_s;
    EXPECT_EQ(shown(clusterWith({{{key, 20}}, {{key, 20}}, {{key, 50}}}), {key}),
              QStringList{u"SqlSettings.MaxIdleConns: 20 on app1 and app2 | 50 on app3"_s});
    EXPECT_EQ(shown(clusterWith({{{key, u""_s}}, {{key, u""_s}}, {}}), {key}),
              QStringList{u"SqlSettings.MaxIdleConns: empty on app1 and app2 | not set on app3"_s});
}

TEST(DifferentSettings, ShowPlainText)
{
    const QString key = u"TeamSettings.SiteName"_s;
    EXPECT_EQ(shown(clusterWith({{{key, u"Chat"_s}}, {{key, u"Chat"_s}}, {{key, u"Test"_s}}}), {key}),
              QStringList{key + u": Chat on app1 and app2 | Test on app3"_s});
}

TEST(DifferentSettings, OfASecretOnlyThatItDiffers)
{
    for (const QString &key : {u"EmailSettings.SMTPPassword"_s, u"PluginSettings.Plugins.jira.Secret"_s,
                               u"PluginSettings.Plugins.jira.tokens.0"_s, u"PluginSettings.Plugins.jira.greeting"_s,
                               u"ImageProxySettings.RemoteImageProxyOptions"_s, u"NewSettings.Anything"_s}) {
        const QStringList lines = shown(clusterWith({{{key, u"12"_s}}, {{key, u"12"_s}}, {{key, u"34"_s}}}), {key});
        EXPECT_EQ(lines, QStringList{key + u": differs, hidden"_s});
    }
    const QString plain = u"TeamSettings.SiteName"_s;
    EXPECT_EQ(shown(clusterWith({{{plain, u"x"_s}}, {{plain, u"x"_s}}, {{plain, u"****"_s}}}), {plain}),
              QStringList{plain + u": differs, hidden"_s})
        << "masked by the server";
    const QString url = u"ElasticsearchSettings.ConnectionURL"_s;
    const QString line =
        shown(clusterWith({{{url, u"https://me:hunter22@a.example/hunter22"_s}}, {}, {{url, u"https://b.example"_s}}}),
              {url})
            .join(u'\n');
    EXPECT_TRUE(line.contains("b.example"_L1)) << line.toStdString();
    EXPECT_FALSE(line.contains("hunter22"_L1)) << line.toStdString();
}

TEST(DifferentSettings, OtherFindingsHaveNone)
{
    Finding finding;
    finding.code = Code::VersionMismatch;
    finding.evidence = Evidence{.compared = {.keys = QStringList{u"A.b"_s}}};
    EXPECT_TRUE(differentSettings(clusterWith({{{u"A.b"_s, u"1"_s}}, {{u"A.b"_s, u"2"_s}}}), finding).empty());
}

} // namespace
} // namespace rollcall
