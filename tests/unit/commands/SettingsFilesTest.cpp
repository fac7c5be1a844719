// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/SettingsFile.h"
#include "redaction/Redaction.h"
#include "support/PrintTo.h"
#include "support/SampleSettings.h"
#include "support/VirtualCommand.h"

#include <QDir>
#include <QJsonArray>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

namespace {

struct SettingsFiles : testing::Test
{
    Redaction redaction;
    QTemporaryDir folder;
    const QByteArray ruby = sampleSettings(u"gitlab.rb"_s);
    const QByteArray toml = sampleSettings(u"deployment.toml"_s);

    FileSettings read(const QByteArray &text, const QString &name = u"gitlab.rb"_s) const
    {
        return readSettingsFile(*SettingsFormat::named(name), text, redaction);
    }
    QString save(const QString &name, const QByteArray &text) const
    {
        QFile file(folder.filePath(name));
        EXPECT_TRUE(QDir().mkpath(QFileInfo(file).path()) && file.open(QFile::WriteOnly));
        file.write(text);
        return file.fileName();
    }
    static std::string run(const QStringList &arguments, int status)
    {
        VirtualCommand command(arguments);
        EXPECT_EQ(command.status(), status) << command.out.toStdString() << command.errors.toStdString();
        std::string said = QByteArray(command.out + command.errors).simplified().toStdString();
        EXPECT_THAT(said, Not(HasSubstr("PLANTED")));
        return said;
    }
};

} // namespace

TEST_F(SettingsFiles, RubyLiteralsAreRead)
{
    const FileSettings file = read(ruby);
    EXPECT_EQ(file.lines, QList<int>());
    const QJsonObject expected = QJsonDocument::fromJson(R"({"external_url": "https://git.example.com",
        "roles.0": "application_role", "gitlab_rails.redis_host": "10.0.0.5", "gitlab_rails.redis_database": 0,
        "gitlab_rails.monitoring_whitelist.0": "10.0.0.0/8", "gitlab_rails.auto_migrate": false,
        "gitlab_rails.ldap_servers.main.host": "ldap.example.com", "git_data_dirs.default.path": "/srv/git",
        "gitaly.configuration.storage.0.max_size": 2048})")
                                     .object();
    ASSERT_EQ(expected.size(), 9);
    for (const QString &key : expected.keys())
        EXPECT_TRUE(file.values[key] == expected[key]) << qPrintable(key);
    EXPECT_TRUE(read("a['b'] = {c: 1}\na['b'] = {d: '2'}\na['e'] = 1\na['e'] = nil") == read("a[:b]['d']=2"));
    EXPECT_TRUE(read(QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
                    QString::fromUtf8(ruby).replace(u'\n', u"\r\n"_s))) == file);
}

TEST_F(SettingsFiles, OnlyCommentsMayBeInAnotherEncoding)
{
    EXPECT_EQ(read("# M\xfcller\n" + ruby), read(ruby));
    EXPECT_EQ(read("# M\xfcller\n" + toml, u"deployment.toml"_s), read(toml, u"deployment.toml"_s));
    EXPECT_THAT(read("gitlab_rails['smtp_password'] = 'abc#\xfcxyz'\n").reason.toStdString(), HasSubstr("not UTF-8"));
}

TEST_F(SettingsFiles, SecretsAreComparedButNotKept)
{
    for (const FileSettings &file : {read(ruby), read(toml, u"deployment.toml"_s)}) {
        EXPECT_TRUE(file.isRead);
        EXPECT_THAT(QJsonDocument(file.toJson()).toJson().toStdString(),
                    Not(testing::ContainsRegex("PLANTED|[ \"]90210")));
    }
    EXPECT_EQ(FileDifference::between({read(ruby), read(ruby + "gitlab_rails['db_password'] = 'x'")}).keys,
              QStringList{u"gitlab_rails.db_password"_s});
}

TEST_F(SettingsFiles, WhatCodeSetsIsUnknown)
{
    const FileSettings file =
        read("a['b'] = 1\nif `hostname` =~ /it's/\n a['b'] = 2\nend\na['c'] = { d: ENV['D'], e: 3 }\n"
             "a['f'] = 4 unless x\nfrom_file '/etc/more.rb'\na['g'] = \"#{ENV[\"G\"]}\"\na['h'] = [1]\na['h'] << 2");
    EXPECT_EQ(file.lines, (QList<int>{2, 3, 5, 6, 7, 8, 10}));
    EXPECT_EQ(file.unknown.join(u' '), u"a.b a.c.d a.f a.g a.h"_s);
    EXPECT_EQ(FileDifference::between({file, read("a['b'] = 7\na['h'] = [5]")}).keys, QStringList{u"a.c.e"_s});
}

TEST_F(SettingsFiles, HugeStructuresStayWithinBounds)
{
    EXPECT_EQ(read("a['b'] = " + QByteArray(2000, '[') + QByteArray(2000, ']')).lines, QList<int>{1});
    EXPECT_EQ(read("x = 'ab'\n" + QByteArray("x = \"#{x}#{x}\"\n").repeated(60) + "a['b'] = x").unknown.size(), 1);
    EXPECT_EQ(read("a['b'] = YAML.load('&a [*a, *a, *a, *a]')").unknown.size(), 1);
    EXPECT_FALSE(read(QByteArray("a.").repeated(50'000) + "a = 1", u"deployment.toml"_s).isRead);
    EXPECT_FALSE(
        read("a = ['''\n\"''', {" + QByteArray("a.").repeated(50'000) + "a = \"b\"}]", u"deployment.toml"_s).isRead);
    EXPECT_TRUE(read("[server]\nallowed = [" + QByteArray("\"10.0.0.1\", '10.0.0.2', ").repeated(200) + "]",
                     u"deployment.toml"_s)
                    .isRead);
}

TEST_F(SettingsFiles, CompareNamesTheKeyAndTheUnclearLines)
{
    const QByteArray own = "puma['listen'] = '10.0.0.2'\ngitlab_rails['auto_migrate'] = true\n";
    const QStringList line{u"compare"_s, save(u"a/gitlab.rb"_s, ruby), save(u"b/gitlab.rb"_s, ruby + own)};
    run(line, 0);
    save(u"b/gitlab.rb"_s, "system('PLANTED')\n" + ruby + "gitlab_rails['redis_database'] = 1");
    const std::string said = run(line, 1);
    EXPECT_THAT(said, HasSubstr("gitlab_rails.redis_database a 0 b 1"));
    EXPECT_THAT(said, HasSubstr("not understood: 1)"));
    EXPECT_THAT(run({u"bundle"_s, u"--open"_s, folder.path()}, 1), HasSubstr("gitlab_rails.redis_database"));
    save(u"b/gitlab.rb"_s, "\na['b'] = 'PLANTED");
    EXPECT_THAT(run(line, 3), HasSubstr("b/gitlab.rb: line 2 has an unmatched quote"));
}

TEST_F(SettingsFiles, AHostnameThatDiffersIsShownButIsNoFinding)
{
    const QByteArray forgotten = QByteArray(toml).replace("gw1.example.com", "localhost");
    EXPECT_THAT(run({u"compare"_s, save(u"gw1.toml"_s, toml), save(u"gw2.toml"_s, forgotten)}, 1),
                HasSubstr("server.hostname"));
    const QString name = u"deployment.toml"_s;
    EXPECT_EQ(FileDifference::between({read(toml, name), read(forgotten, name)}).keys, QStringList());
}

TEST_F(SettingsFiles, OnlyTomlFilesOfOneRoleAreCompared)
{
    const QStringList line{u"compare"_s, save(u"gw1.toml"_s, toml),
                           save(u"gw2.toml"_s, QByteArray(toml).replace("[server]", "[server]\noffset = 7")),
                           save(u"km.toml"_s, "[server]\nserver_role = 'key-manager'")};
    EXPECT_THAT(run(line, 0), HasSubstr("settings of km (no node to compare with)"));
    save(u"gw2.toml"_s, QByteArray(toml).replace("db1", "db2"));
    EXPECT_THAT(run(line, 1), HasSubstr("gw2 jdbc:postgresql://db2:5432/"));
    save(u"gw2.toml"_s, "[server]\npassword = PLANTED");
    EXPECT_THAT(run(line.first(3), 3), HasSubstr("gw2.toml: line 2 is not valid TOML"));
    save(u"gw2.toml"_s, {});
    EXPECT_THAT(run(line.first(3), 3), HasSubstr("gw2.toml: it is empty"));
}

TEST_F(SettingsFiles, AScrapeGivesTheVersion)
{
    const QByteArray scrape = "# TYPE deployments gauge\ndeployments{revision=\"0a\",version=\"17.11.7\"} 1\n";
    const QString first = save(u"a.txt"_s, scrape);
    EXPECT_THAT(run({u"bundle"_s, u"--open"_s, first}, 0), HasSubstr("version 17.11.7"));
    EXPECT_THAT(run({u"compare"_s, first, save(u"b.txt"_s, QByteArray(scrape).replace("11.7", "8.7"))}, 1),
                HasSubstr("version a 17.11.7 b 17.8.7"));
}

TEST_F(SettingsFiles, ThePackagesRefusalIsExplained)
{
    const QString path = save(u"apt.txt"_s, "gitlab preinstall: Automatically backing up /etc/gitlab\n");
    run({u"bundle"_s, u"--open"_s, path}, 0);
    save(u"apt.txt"_s, "gitlab preinstall: It is required to upgrade to the latest 17.11.x version first\n");
    EXPECT_THAT(run({u"bundle"_s, u"--open"_s, path}, 1), HasSubstr("skips a required stop"));
}

} // namespace rollcall::test
