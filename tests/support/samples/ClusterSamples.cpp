// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/samples/SampleList.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

using Groups = Evidence::Compared::Groups;
using Links = QList<Evidence::Links::Link>;

void addCluster(SampleList &all)
{
    all.add(Code::NodeMissingFromCluster, {0},
            {.links = {.reportedBy = QStringList{u"app2"_s, u"app3"_s}, .listedBy = QStringList{}}});
    all.add(Code::NodeMissingFromCluster, {0},
            {.links = {.reportedBy = QStringList{u"app2"_s}, .listedBy = QStringList{u"app3"_s}}});
    all.add(Code::NodeMissingFromCluster, {0, 1},
            {.links = {.reportedBy = QStringList{u"app3"_s}, .listedBy = QStringList{}},
             .details = {{"source", u"gossip"_s}}});
    all.add(Code::NodeMissingFromCluster, {0, 1},
            {.links = {.reportedBy = QStringList{u"app3"_s, u"app4"_s}, .listedBy = QStringList{}}});
    all.add(Code::NodeUnasked, {0},
            {.links = {.reportedBy = QStringList{u"app2"_s}},
             .details = {{"member",
                          QJsonObject{{u"hostname"_s, QJsonValue()}, {u"address"_s, QJsonValue()}, {u"id"_s, u"x"_s}}},
                         {"empty", QJsonArray{u"version"_s}}}});
    all.add(Code::NodeUnasked, {},
            {.links = {.reportedBy = QStringList{u"app2"_s}},
             .details = {{"member", QJsonObject{{u"hostname"_s, u"app9"_s}, {u"address"_s, u"10.0.0.9"_s}}},
                         {"empty", QJsonArray{u"version"_s}}}});
    all.add(Code::NodeUnexpected, {},
            {.links = {.reportedBy = QStringList{u"app1"_s}},
             .details = {{"member",
                          QJsonObject{{u"hostname"_s, u"app9"_s}, {u"address"_s, u"10.0.0.9"_s}, {u"id"_s, u"x"_s}}}}});
    all.add(Code::NodeUnexpected, {},
            {.links = {.reportedBy = QStringList{u"app1"_s}},
             .details = {{"member",
                          QJsonObject{{u"hostname"_s, QJsonValue()}, {u"address"_s, QJsonValue()}, {u"id"_s, u"x"_s}}},
                         {"source", u"gossip"_s}}});
    all.add(Code::ClusterSplit, {0, 1, 2, 3},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}, {u"app3"_s, u"app4"_s}},
                       .missing = Links{},
                       .oneWay = Links{}},
             .details = {{"shape", u"islands"_s}}});
    all.add(Code::ClusterSplit, {0, 1, 2, 3},
            {.links = {.islands = QList<QStringList>{{u"app1"_s}, {u"app2"_s}, {u"app3"_s}, {u"app4"_s}},
                       .missing = Links{},
                       .oneWay = Links{}},
             .details = {{"shape", u"islands"_s}}});
    all.add(Code::ClusterSplit, {0, 1, 2},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}, {u"app3"_s}},
                       .missing = Links{},
                       .oneWay = Links{}},
             .details = {{"shape", u"loner"_s}}});
    all.add(Code::ClusterSplit, {0, 1, 2},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}, {u"app3"_s}},
                       .oneWay = Links{{u"app3"_s, u"app1"_s}, {u"app3"_s, u"app2"_s}}},
             .details = {{"shape", u"blind"_s}}});
    all.add(Code::ClusterSplit, {0, 1, 2},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}, {u"app3"_s}},
                       .oneWay = Links{{u"app1"_s, u"app3"_s}}},
             .details = {{"shape", u"unseen"_s}}});
    all.add(Code::ClusterSplit, {0, 1},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}}, .missing = Links{{u"app1"_s, u"app2"_s}}},
             .details = {{"shape", u"oneWay"_s}}});
    all.add(Code::ClusterSplit, {0, 1},
            {.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}},
                       .views = QList<QStringList>{{u"app1"_s}, {u"app2"_s}}},
             .details = {{"shape", u"views"_s}}});
    all.add(Code::ClusterAlone, {0}, {.details = {{"lists", u"nobody"_s}, {"others", QJsonArray{u"app2"_s}}}});
    all.add(Code::ClusterAlone, {0, 1}, {.details = {{"lists", u"itself"_s}, {"others", QJsonArray{u"app3"_s}}}});
    all.add(
        Code::ClusterAnonymous, {},
        {.links = {.reportedBy = QStringList{u"app1"_s, u"app2"_s}},
         .details = {{"member",
                      QJsonObject{{u"hostname"_s, u"6f1c0a"_s}, {u"address"_s, u"172.18.0.4"_s}, {u"id"_s, u"x"_s}}}}});
    all.add(Code::ClusterDisabled, {});
    all.add(Code::ClusterNotFormed, {0, 1},
            {.said = {.reason = u"gossip"_s}, .details = {{"address", u"https://chat.example.com"_s}}});
    all.add(Code::ClusterNotFormed, {0, 1}, {.said = {.reason = u"unknown"_s}});
    all.add(Code::ClusterNotFormed, {0, 1},
            {.said = {.reason = u"licence"_s}, .details = {{"lacking", QJsonArray{u"app1"_s, u"app2"_s}}}});
    all.add(Code::ClusterNotFormed, {0, 1},
            {.said = {.reason = u"licence"_s}, .details = {{"lacking", QJsonArray{u"app2"_s}}}});
    all.add(Code::ClusterNotFormed, {0, 1},
            {.said = {.reason = u"disabled"_s}, .details = {{"lacking", QJsonArray{u"app1"_s, u"app2"_s}}}});
    all.add(Code::ClusterNotFormed, {0, 1},
            {.said = {.reason = u"disabled"_s}, .details = {{"lacking", QJsonArray{u"app2"_s}}}});
    all.add(Code::GossipUnreachable, {0}, {.subject = {.port = 8074}, .answer = {.kind = u"refused"_s}});
    all.add(Code::GossipUnreachable, {0, 1}, {.subject = {.port = 8074}, .answer = {.kind = u"timeout"_s}});
    all.add(Code::GossipEncrypted, {0}, {.details = {{"key", u"none"_s}}});
    all.add(Code::GossipEncrypted, {0}, {.details = {{"key", u"refused"_s}}});
    all.add(Code::GossipSuspect, {0},
            {.links = {.reportedBy = QStringList{u"app2"_s}}, .details = {{"answers", true}}});
    all.add(Code::GossipSuspect, {0}, {.links = {.reportedBy = QStringList{u"app2"_s, u"app3"_s}}});
    all.add(Code::GossipDead, {0},
            {.links = {.reportedBy = QStringList{u"app2"_s, u"app3"_s}}, .details = {{"answers", true}}});
    all.add(Code::GossipDead, {0, 1},
            {.links = {.reportedBy = QStringList{u"app3"_s}}, .details = {{"answers", true}}});
    all.add(Code::GossipDead, {0}, {.links = {.reportedBy = QStringList{u"app3"_s}}});
    all.add(Code::DeliveryFailed, {1},
            {.details = {{"from", QJsonArray{u"app1"_s}}, {"to", QJsonArray{u"app2"_s}}, {"sent", 2}, {"lost", 2}}});
    all.add(Code::DeliveryFailed, {1},
            {.details = {
                 {"from", QJsonArray{u"app1"_s, u"app3"_s}}, {"to", QJsonArray{u"app2"_s}}, {"sent", 2}, {"lost", 2}}});
    all.add(Code::DeliveryFailed, {1},
            {.details = {{"from", QJsonArray{u"app1"_s}},
                         {"to", QJsonArray{u"app2"_s}},
                         {"self", true},
                         {"sent", 2},
                         {"lost", 2}}});
    all.add(Code::DeliveryFailed, {0, 1},
            {.details = {{"from", QJsonArray{u"app1"_s, u"app2"_s}},
                         {"to", QJsonArray{u"app1"_s, u"app2"_s}},
                         {"sent", 2},
                         {"lost", 2}}});
    all.add(Code::DeliverySlow, {1},
            {.figures = {.ms = 2500},
             .details = {{"from", QJsonArray{u"app1"_s}}, {"to", QJsonArray{u"app2"_s}}, {"limitMs", 2000}}});
    all.add(Code::DeliverySlow, {1},
            {.figures = {.ms = 2500},
             .details = {
                 {"from", QJsonArray{u"app1"_s}}, {"to", QJsonArray{u"app2"_s}}, {"self", true}, {"limitMs", 2000}}});
    all.add(Code::DeliverySlow, {0, 1},
            {.figures = {.ms = 2500},
             .details = {{"from", QJsonArray{u"app1"_s, u"app2"_s}},
                         {"to", QJsonArray{u"app1"_s, u"app2"_s}},
                         {"limitMs", 2000}}});
}

void addDifferences(SampleList &all)
{
    all.add(Code::VersionMismatch, {0},
            {.compared = {.versions =
                              Groups{{u"10.10.1"_s, {u"app1"_s}}, {u"10.11.2"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"10.11.2"_s)}});
    all.add(Code::VersionMismatch, {0},
            {.compared = {.versions = Groups{{u"10.10.1"_s, {u"app1"_s}}, {u"10.11.2"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"10.11.2"_s)}});
    all.add(Code::VersionMismatch, {0, 1},
            {.compared = {.versions = Groups{{u"10.10.1"_s, {u"app1"_s}},
                                             {u"10.10.2"_s, {u"app2"_s}},
                                             {u"10.11.2"_s, {u"app3"_s, u"app4"_s, u"app5"_s}}},
                          .majority = std::optional(u"10.11.2"_s)}});
    all.add(Code::VersionMismatch, {0, 1, 2, 3},
            {.compared = {.versions = Groups{{u"1"_s, {u"app1"_s, u"app2"_s}}, {u"2"_s, {u"app3"_s, u"app4"_s}}},
                          .majority = std::optional<QString>()}});
    all.add(Code::VersionMismatch, {0, 1, 2, 3},
            {.compared = {
                 .versions =
                     Groups{{u"1"_s, {u"app1"_s}}, {u"2"_s, {u"app2"_s}}, {u"3"_s, {u"app3"_s}}, {u"4"_s, {u"app4"_s}}},
                 .majority = std::optional<QString>()}});
    all.add(Code::VersionMismatch, {0},
            {.compared = {.versions = Groups{{u"18.1"_s, {u"app1"_s}}, {u"18.2"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"18.2"_s)}},
            u"gitlab"_s);
    all.add(Code::VersionMismatch, {0},
            {.compared = {.versions = Groups{{u"4.1"_s, {u"app1"_s}}, {u"4.2"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"4.2"_s)}},
            u"wso2-mi"_s);
    all.add(Code::ConfigMismatch, {0},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"b"_s)}});
    all.add(
        Code::ConfigMismatch, {0, 1},
        {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s, u"app2"_s}}, {u"b"_s, {u"app3"_s, u"app4"_s, u"app5"_s}}},
                      .majority = std::optional(u"b"_s),
                      .keys = QStringList{u"A.B"_s}}});
    all.add(Code::ConfigMismatch, {0},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"b"_s),
                          .keys = QStringList{}},
             .details = {{"maskedOnly", true}}});
    all.add(Code::ConfigMismatch, {},
            {.compared = {.hashes = Groups{{u"a"_s, {u"6f1c0a"_s}}, {u"b"_s, {u"77ab01"_s, u"app2"_s}}},
                          .majority = std::optional(u"b"_s)}});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>(),
                          .keys = QStringList{}},
             .details = {{"maskedOnly", true}, {"ownKeys", QJsonArray{u"ServiceSettings.ListenAddress"_s}}}});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>(),
                          .keys = QStringList{}},
             .details = {{"maskedOnly", false}, {"unreadable", true}}});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>(),
                          .keys = QStringList{u"A.B"_s, u"C.D"_s}}});
    all.add(Code::ConfigClientMismatch, {0},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"b"_s)}});
    all.add(Code::ConfigClientMismatch, {0},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"b"_s)}});
    all.add(Code::ConfigClientMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>()}});
    all.add(Code::SchemaMismatch, {0},
            {.compared = {.versions = Groups{{u"120"_s, {u"app1"_s}}, {u"121"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"121"_s)}});
    all.add(Code::PluginMismatch, {0},
            {.subject = {.plugin = u"playbooks"_s},
             .compared = {.versions = Groups{{u"1"_s, {u"app1"_s}}, {u"2"_s, {u"app2"_s, u"app3"_s, u"app4"_s}}},
                          .majority = std::optional(u"2"_s)}});
    all.add(Code::PluginMismatch, {0},
            {.subject = {.plugin = u"calls"_s},
             .compared = {.states = Groups{{u"3"_s, {u"app1"_s}}, {u"2"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"2"_s)}});
    all.add(
        Code::PluginMismatch, {},
        {.subject = {.plugin = u"calls"_s}, .compared = {.versions = Groups{{u"1"_s, {u"x"_s}}, {u"2"_s, {u"y"_s}}}}});
    all.add(
        Code::PluginMismatch, {},
        {.subject = {.plugin = u"calls"_s}, .compared = {.states = Groups{{u"1"_s, {u"x"_s}}, {u"2"_s, {u"y"_s}}}}});
    all.add(Code::PluginMismatch, {0},
            {.subject = {.plugin = u"calls"_s},
             .compared = {.installed = QStringList{u"app2"_s, u"app3"_s}, .missing = QStringList{u"app1"_s}}});
    all.add(Code::PluginMismatch, {0},
            {.subject = {.plugin = u"calls"_s},
             .compared = {.installed = QStringList{u"app1"_s}, .missing = QStringList{u"app2"_s, u"app3"_s}}});
    all.add(Code::PluginMismatch, {},
            {.subject = {.plugin = u"calls"_s},
             .compared = {.installed = QStringList{u"y"_s}, .missing = QStringList{u"x"_s}}});
    all.add(Code::PluginFailed, {0, 1},
            {.subject = {.plugin = u"playbooks"_s},
             .said = {.error = u"failed to run migrations"_s},
             .details = {{"state", 3}}});
    all.add(Code::PluginFailed, {0}, {.subject = {.plugin = u"playbooks"_s}, .details = {{"state", 4}}});
    all.add(Code::PluginFailed, {}, {.subject = {.plugin = u"playbooks"_s}, .details = {{"state", 3}}});
    all.add(Code::PluginFailed, {}, {.subject = {.plugin = u"playbooks"_s}, .details = {{"state", 4}}});
    all.add(Code::VersionMismatch, {0},
            {.compared = {.builds = Groups{{u"7"_s, {u"app1"_s}}, {u"8"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"8"_s)},
             .version = u"10.11.2"_s});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}}},
             .details = {{"mayBeFromStart", true}}});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}}},
             .details = {{"mayBeFromStart", true}, {"unreadable", true}}});
    all.add(Code::ConfigMismatch, {0, 1},
            {.compared = {.hashes = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}}},
             .details = {{"mayBeFromStart", true}, {"ownKeys", QJsonArray{u"A.b"_s}}}});
    all.add(Code::SettingMismatch, {0},
            {.subject = {.setting = u"searchBackend"_s},
             .compared = {.values = Groups{{u"database"_s, {u"app1"_s}}, {u"elasticsearch"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"elasticsearch"_s)}});
    all.add(Code::SettingMismatch, {0, 1},
            {.subject = {.setting = u"FileSettings.DriverName"_s},
             .compared = {.values = Groups{{u"local"_s, {u"app1"_s}}, {u"amazons3"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>()}});
    all.add(Code::SettingMismatch, {0},
            {.subject = {.setting = u"licence"_s},
             .compared = {.values = Groups{{u"none"_s, {u"app1"_s}}, {u"present"_s, {u"app2"_s, u"app3"_s}}},
                          .majority = std::optional(u"present"_s)}});
    all.add(Code::SettingMismatch, {0, 1},
            {.subject = {.setting = u"CApps"_s},
             .compared = {.values = Groups{{u"a"_s, {u"app1"_s}}, {u"b"_s, {u"app2"_s}}},
                          .majority = std::optional<QString>()}},
            u"wso2-mi"_s);
    all.add(Code::UpgradeHeld, {0},
            {.work = {.on = QStringList{u"app1"_s}},
             .figures = {.failed = 9, .attempts = 9},
             .details = {{"usualFailed", 0}, {"usualAttempts", 19}}});
    all.add(Code::UpgradeHeld, {0},
            {.subject = {.activity = u"post"_s},
             .work = {.worse = Evidence::Work::Worse::Time, .on = QStringList{u"app1"_s}},
             .figures = {.ms = 205},
             .details = {{"usualMs", 41}}});
    all.add(Code::UpgradeHeld, {0},
            {.subject = {.plugin = u"zoom"_s},
             .work = {.worse = Evidence::Work::Worse::Plugins, .on = QStringList{u"app1"_s}},
             .version = u"11.7.9"_s});
    all.add(Code::UpgradeHeld, {0},
            {.work = {.worse = Evidence::Work::Worse::Goroutines, .on = QStringList{u"app1"_s}, .isOfOld = true},
             .count = 900,
             .details = {{"usual", 400}}});
    all.add(Code::UpgradeStopped, {0},
            {.work = {.on = QStringList{u"app1"_s}},
             .version = u"11.7.13"_s,
             .details = {{"why", u"no-start"_s}, {"procedure", u"upgrade"_s}}});
    all.add(Code::UpgradeStopped, {},
            {.said = {.detail = u"it failed"_s},
             .work = {.on = QStringList{u"proxy"_s}},
             .details = {{"why", u"failed"_s}, {"procedure", u"restart"_s}}});
    all.add(Code::UpgradeStopped, {0},
            {.work = {.on = QStringList{u"app1"_s}, .cutsOff = true},
             .details = {{"why", u"slow"_s}, {"procedure", u"rollback"_s}}});
    all.add(Code::UpgradeMixedVersions, {0}, {.subject = {.from = u"10.11.2"_s, .to = u"10.12.4"_s}});
    all.add(Code::UpgradeMixedVersions, {0},
            {.subject = {.from = u"10.12.4"_s, .to = u"10.11.2"_s}, .details = {{"rollback", true}}});
    all.add(Code::ClockSkew, {0}, {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, -4540}}}, {"limitMs", 2000}}});
    all.add(Code::ClockSkew, {0}, {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, 7199000}}}, {"limitMs", 2000}}});
    all.add(Code::ClockSkew, {0, 1},
            {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, 3600000}, {u"app2"_s, -3600000}}}, {"limitMs", 2000}}});
    all.add(Code::ClockSkew, {0, 1},
            {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, 4000}, {u"app2"_s, -4000}}}, {"limitMs", 2000}}});
    all.add(Code::ClockSkew, {0},
            {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, qint64{-1797480000000}}}},
                         {"dates", QJsonObject{{u"app1"_s, u"1970-01-02"_s}}},
                         {"limitMs", 2000}}});
}

} // namespace rollcall::test
