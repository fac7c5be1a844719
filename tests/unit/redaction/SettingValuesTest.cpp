// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/SettingValues.h"

#include "redaction/Redaction.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

std::string withX(QString text)
{
    return text.replace(QRegularExpression(u"«hidden:[0-9a-f]{8}»"_s), u"X"_s).toStdString();
}

std::string exported(const char *path, const char *text)
{
    return withX(exportedSetting(QString::fromUtf8(path), QString::fromUtf8(text), Redaction()));
}

TEST(SettingValues, OnlyPlainTextIsExported)
{
    for (const char *path : {"TeamSettings.SiteName", "DisplaySettings.CustomUrlSchemes.2",
                             "ContentFlaggingSettings.NotificationSettings.EventTargetMapping.assigned.0"})
        EXPECT_EQ(exported(path, "text"), "text") << path;
    for (const char *path : {"ImageProxySettings.RemoteImageProxyOptions", "EmailSettings.SMTPUsername", "New.Setting",
                             "TeamSettings.SiteName.below", "PluginSettings.Plugins.TeamSettings.SiteName"}) {
        EXPECT_EQ(exported(path, "https://example.com"), "X") << path;
        EXPECT_EQ(exported(path, ""), "");
        EXPECT_EQ(exported(path, "********"), "********");
    }
}

TEST(SettingValues, AUrlKeepsItsSchemeHostAndPort)
{
    const std::pair<const char *, const char *> rows[]{
        {"https://es.example:9200", "https://es.example:9200"},
        {"http://[::1]:9200/", "http://[::1]:9200/"},
        {"https://me:pw@es:9200/a?b=c", "https://X@es:9200/X"},
        {"https://es?key=1", "https://es?X"},
        {"https://me:12/34@es:9200", "X"},
        {"https://me:pw#1@es", "X"},
        {"https://me:p w@es", "X"},
        {"https://me:pw", "X"},
        {"me:pw@es:9200", "X"},
        {"", ""},
        {"****", "****"},
    };
    for (const auto &[url, expected] : rows)
        EXPECT_EQ(exported("ElasticsearchSettings.ConnectionUrl", url), expected) << url;
}

TEST(SettingValues, HostsLinksAndProseLoseWhatMayBeSecret)
{
    const std::array<const char *, 3> rows[]{
        {"CacheSettings.RedisAddress", "default:p@ w/#@cache:6379", "X@cache:6379"},
        {"CacheSettings.RedisAddress", "redis://cache:6379,pw=a", "redis://cache:6379,X"},
        {"CacheSettings.RedisAddress", "[::1]:6379,b:6379", "[::1]:6379,b:6379"},
        {"EmailSettings.SMTPServer", "key@mail.example.com", "X@mail.example.com"},
        {"SupportSettings.ReportAProblemLink", "https://desk/new#k=a", "https://desk/X"},
        {"SupportSettings.HelpLink", "https://mattermost.com/pl/help/", "https://mattermost.com/pl/help/"},
        {"SupportSettings.SupportEmail", "help@example.com", "help@example.com"},
        {"ServiceSettings.AllowCorsFrom", "https://a/b#k me:pw@c d.example?k", "https://a/b#X X@c d.example?X"},
        {"AnnouncementSettings.BannerColor", "#f2a93b", "#f2a93b"},
        {"AnnouncementSettings.BannerText", "Wi-Fi: abc", "X"},
    };
    for (const auto &[path, text, expected] : rows)
        EXPECT_EQ(exported(path, text), expected);
    const QByteArray client = R"({"BannerText":"a","EnablePublicLink":"true","HelpLink":"https://a/b"})";
    EXPECT_EQ(withX(QString::fromUtf8(exportedClientConfiguration(client, Redaction()))),
              R"({"BannerText":"X","EnablePublicLink":"true","HelpLink":"https://a/X"})");
}

TEST(SettingValues, MarksShowDifferencesButCannotBeRecomputed)
{
    const Redaction redaction;
    const QString path = u"New.Setting"_s;
    EXPECT_EQ(exportedSetting(path, u"a"_s, redaction), exportedSetting(path, u"a"_s, redaction));
    EXPECT_NE(exportedSetting(path, u"a"_s, redaction), exportedSetting(path, u"b"_s, redaction));
    EXPECT_NE(exportedSetting(path, u"a"_s, redaction), exportedSetting(path, u"a"_s, Redaction()));
}

TEST(SettingValues, AConfigurationKeepsItsShape)
{
    const Redaction redaction;
    const ExportedConfiguration once =
        exportedConfiguration(R"({"ElasticsearchSettings":{"ConnectionURL":"https://me:pw@es:9200/a"},)"
                              R"("PluginSettings":{"Plugins":{"a.b":{"list":["c",{"d":"e"}],"n":5,"on":true}}},)"
                              R"("ServiceSettings":{"TLSOverwriteCiphers":["f"],"Unread":null}})",
                              redaction);
    EXPECT_EQ(once.hidden, 4);
    const QByteArray stored = redaction.body(once.bytes);
    EXPECT_EQ(withX(QString::fromUtf8(stored)),
              R"({"ElasticsearchSettings":{"ConnectionURL":"https://X@es:9200/X"},)"
              R"("PluginSettings":{"Plugins":{"a.b":{"list":["X",{"X":"X"}],"n":5,"on":true}}},)"
              R"("ServiceSettings":{"TLSOverwriteCiphers":["f"],"Unread":null}})");
    EXPECT_EQ(exportedConfiguration(stored, Redaction()).hidden, 0) << "a second pass changes nothing";
}

TEST(SettingValues, AConfigurationThatIsCutShortIsHiddenWhole)
{
    const ExportedConfiguration cut = exportedConfiguration(R"({"A":{"b":"c","d":"e)", Redaction());
    EXPECT_FALSE(cut.isReadable);
    EXPECT_EQ(withX(QString::fromUtf8(cut.bytes)), "X");
}

TEST(SettingValues, BrowsersAndServerStillAgreeOnTheSiteUrl)
{
    const Redaction redaction;
    const QByteArray client = exportedClientConfiguration(R"({"SiteURL":"https://a/chat","Version":"11"})", redaction);
    EXPECT_EQ(
        QJsonDocument::fromJson(client).object(),
        (QJsonObject{{u"SiteURL"_s, exportedSetting(u"ServiceSettings.SiteURL"_s, u"https://a/chat"_s, redaction)},
                     {u"Version"_s, u"11"_s}}));
}

} // namespace
} // namespace rollcall
