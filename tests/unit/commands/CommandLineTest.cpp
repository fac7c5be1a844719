// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandLine.h"

#include "commands/AddressCheck.h"
#include "commands/BundleCommand.h"
#include "commands/DemoCommand.h"
#include "commands/GossipCommand.h"
#include "commands/PlainManual.h"
#include "commands/SourceKind.h"
#include "support/PrintTo.h"
#include "unit/commands/WishOf.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = Invocation::Kind;

namespace {

Invocation read(const QStringList &arguments)
{
    const Result<Invocation> invocation = readCommandLine(arguments);
    EXPECT_TRUE(invocation.ok()) << invocation.error().message.toStdString();
    return invocation.ok() ? invocation.value() : Invocation();
}

std::string refusal(const QStringList &arguments)
{
    const Result<Invocation> invocation = readCommandLine(arguments);
    EXPECT_FALSE(invocation.ok()) << arguments.join(u' ').toStdString();
    const std::string message = invocation.ok() ? std::string() : invocation.error().message.toStdString();
    EXPECT_EQ(message.find('\n'), std::string::npos);
    return message;
}

} // namespace

TEST(CommandLine, GossipTakesAHostAndMaybeAPort)
{
    struct Row
    {
        QString given;
        QString host;
        int port;
    };
    for (const Row &row : {Row{u"app1"_s, u"app1"_s, 8074}, Row{u"10.0.0.2:9074"_s, u"10.0.0.2"_s, 9074},
                           Row{u"[::1]:9074"_s, u"::1"_s, 9074}, Row{u"[fe80::1]"_s, u"fe80::1"_s, 8074},
                           Row{u"::1"_s, u"::1"_s, 8074}}) {
        const Invocation gossip = read({u"gossip"_s, row.given, u"--json"_s});
        EXPECT_EQ(gossip.command, u"gossip"_s);
        EXPECT_EQ(wishOf<GossipCommand>(gossip).host, row.host);
        EXPECT_EQ(wishOf<GossipCommand>(gossip).port, row.port);
        EXPECT_TRUE(gossip.isJson);
    }
    const Invocation keyed = read({u"gossip"_s, u"app1"_s, u"--key-env"_s, u"KEY"_s, u"--label=mm-prod"_s});
    EXPECT_EQ(wishOf<GossipCommand>(keyed).keyVariable, u"KEY"_s);
    EXPECT_EQ(wishOf<GossipCommand>(keyed).label, u"mm-prod"_s);
    for (const QString &given : {u"app1:0"_s, u"app1:65536"_s, u"app1:http"_s, u"http://app1"_s, u""_s, u"a b"_s})
        EXPECT_NE(refusal({u"gossip"_s, given}).find("gossip takes one HOST"), std::string::npos);
    EXPECT_NE(refusal({u"gossip"_s}).find("gossip takes one HOST"), std::string::npos);
    EXPECT_NE(refusal({u"gossip"_s, u"a"_s, u"b"_s}).find("gossip takes one HOST"), std::string::npos);
    EXPECT_NE(refusal({u"gossip"_s, u"a"_s, u"--label="_s}).find("--label"), std::string::npos);
}

TEST(CommandLine, TheWindowTakesAFolder)
{
    const QTemporaryDir folder;
    EXPECT_EQ(read({folder.path()}).files, QStringList{folder.path()});
}

TEST(CommandLine, NothingIsTheWindow)
{
    EXPECT_EQ(read({}).kind, Kind::Window);
    EXPECT_FALSE(read({}).isDemo);
    EXPECT_TRUE(read({u"--demo"_s}).isDemo);
    EXPECT_EQ(read({u"--demo"_s}).kind, Kind::Window);
    EXPECT_EQ(read({u"--demo"_s, u"--product"_s, u"mixed"_s}).product, u"mixed"_s);
}

TEST(CommandLine, FilesThatAreThereAreForTheWindow)
{
    const QTemporaryDir folder;
    const QString recording = folder.filePath(u"night.recording"_s);
    ASSERT_TRUE(QFile(recording).open(QFile::WriteOnly));
    EXPECT_EQ(read({recording}).kind, Kind::Window);
    EXPECT_EQ(read({recording}).files, QStringList{recording});
    EXPECT_EQ(read({u"--log-level"_s, u"info"_s, recording}).files, QStringList{recording});
    EXPECT_THAT(refusal({recording, folder.filePath(u"none"_s)}), testing::HasSubstr("no such file"));
    EXPECT_EQ(read({folder.path()}).files, QStringList{folder.path()});
}

TEST(CommandLine, ReadsEachCommand)
{
    const Invocation check = read({u"check"_s, u"a.json"_s, u"--json"_s, u"--no-retry"_s, u"--timeout"_s, u"250ms"_s});
    EXPECT_EQ(check.command, u"check"_s);
    EXPECT_EQ(check.file, u"a.json"_s);
    EXPECT_TRUE(check.isJson);
    EXPECT_FALSE(check.retries);
    EXPECT_FALSE(check.isQuiet);
    EXPECT_EQ(check.timeout, 250ms);
    EXPECT_EQ(read({u"check"_s, u"--demo"_s, u"--product=gitlab"_s}).product, u"gitlab"_s);
    const Invocation watch = read({u"watch"_s, u"--demo"_s, u"--quiet"_s});
    EXPECT_EQ(watch.command, u"watch"_s);
    EXPECT_TRUE(watch.isDemo);
    EXPECT_TRUE(watch.isQuiet);
    EXPECT_TRUE(watch.retries);
    const Invocation demo = read({u"demo"_s, u"--nodes"_s, u"5"_s, u"--fault"_s, u"slow"_s,
                                  u"--fault=node-hang:node2"_s, u"--product"_s, u"mattermost"_s});
    EXPECT_EQ(demo.command, u"demo"_s);
    EXPECT_EQ(wishOf<DemoCommand>(demo).nodes, 5);
    EXPECT_EQ(demo.product, u"mattermost"_s);
    EXPECT_EQ(read({u"demo"_s, u"--product=wso2-apim"_s}).product, u"wso2-apim"_s);
    EXPECT_EQ(demo.gossip, u"compressed"_s);
    EXPECT_EQ(read({u"demo"_s, u"--gossip"_s, u"encrypted"_s, u"--product=mixed"_s}).gossip, u"encrypted"_s);
    EXPECT_EQ(read({u"check"_s, u"--demo"_s, u"--gossip=off"_s}).gossip, u"off"_s);
    EXPECT_EQ(read({u"watch"_s, u"--demo"_s, u"--gossip=plain"_s}).gossip, u"plain"_s);
    EXPECT_EQ(read({u"demo"_s, u"--release"_s, u"11.7.9"_s}).release, u"11.7.9"_s);
    EXPECT_EQ(read({u"check"_s, u"--demo"_s, u"--release=5.35.4"_s}).release, u"5.35.4"_s);
    EXPECT_EQ(read({u"--demo"_s, u"--release"_s, u"11.7.9"_s}).release, u"11.7.9"_s) << "the window";
    EXPECT_EQ(wishOf<DemoCommand>(read({u"demo"_s, u"--linger"_s, u"10m"_s})).linger, 10min);
    EXPECT_FALSE(wishOf<DemoCommand>(read({u"demo"_s})).linger);
    EXPECT_FALSE(wishOf<DemoCommand>(read({u"demo"_s})).nodes.has_value());
    EXPECT_EQ(demo.faults, (QStringList{u"slow"_s, u"node-hang:node2"_s}));
}

TEST(CommandLine, OptionsMayComeBeforeTheCommand)
{
    const Invocation check = read({u"--json"_s, u"--timeout"_s, u"5s"_s, u"check"_s, u"a.json"_s});
    EXPECT_EQ(check.command, u"check"_s);
    EXPECT_EQ(check.file, u"a.json"_s);
    EXPECT_EQ(check.timeout, 5s);
    // A file may have the name of a command.
    EXPECT_EQ(read({u"check"_s, u"demo"_s}).file, u"demo"_s);
}

TEST(CommandLine, HelpAndVersionStandOnEachCommand)
{
    EXPECT_EQ(read({u"--help"_s}).kind, Kind::Help);
    EXPECT_EQ(read({u"-h"_s}).kind, Kind::Help);
    EXPECT_EQ(read({u"--version"_s}).kind, Kind::Version);
    for (const QString &command : {u"check"_s, u"watch"_s, u"demo"_s}) {
        EXPECT_EQ(read({command, u"--help"_s}).command, command);
        EXPECT_EQ(read({command, u"-h"_s}).kind, Kind::Help);
        EXPECT_EQ(read({command, u"--version"_s}).kind, Kind::Version);
        const std::string help = helpText(command).toStdString();
        for (const char *option :
             {"--json", "--quiet", "--no-retry", "--timeout", "--log-level", "--version", "--help"})
            EXPECT_THAT(help, testing::HasSubstr(option));
        EXPECT_THAT(helpText({}).toStdString(), testing::HasSubstr("rollcall " + command.toStdString()));
    }
    EXPECT_THAT(helpText(u"demo"_s).toStdString(), testing::HasSubstr("node-crash"));
}

TEST(CommandLine, HelpIsACommand)
{
    EXPECT_EQ(read({u"help"_s}).kind, Kind::Help);
    EXPECT_EQ(read({u"help"_s}).command, QString());
    EXPECT_EQ(read({u"help"_s, u"guide"_s}).kind, Kind::Help);
    EXPECT_EQ(read({u"help"_s, u"guide"_s}).command, u"guide"_s);
    EXPECT_EQ(read({u"check"_s, u"help"_s}).file, u"help"_s);
    for (const QStringList &topics : {QStringList{u"s3cret"_s}, QStringList{u"check"_s, u"watch"_s}})
        EXPECT_EQ(refusal(QStringList{u"help"_s} + topics),
                  "help takes one command, page or word from a heading; see rollcall --help");
}

TEST(CommandLine, RefusesWrongUsage)
{
    using testing::HasSubstr;
    EXPECT_THAT(refusal({u"check"_s}), HasSubstr("one cluster file, or --demo"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"b"_s}), HasSubstr("one cluster file"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--demo"_s}), HasSubstr("one cluster file"));
    EXPECT_THAT(refusal({u"check"_s, u""_s}), HasSubstr("one cluster file"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--jsn"_s}), HasSubstr("unknown option --jsn"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--json=1"_s}), HasSubstr("an option"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--timeout"_s}), HasSubstr("an option"));
    for (const QString &timeout : {u"5"_s, u"-1s"_s, u"0s"_s, u"2d"_s, u"soon"_s})
        EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--timeout="_s + timeout}), HasSubstr("--timeout takes"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--log-level"_s, u"loud"_s}), HasSubstr("--log-level takes"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--product"_s, u"gitlab"_s}), HasSubstr("--product needs --demo"));
    EXPECT_THAT(refusal({u"--product"_s, u"gitlab"_s}), HasSubstr("--product needs --demo"));
    EXPECT_THAT(refusal({u"demo"_s, u"a"_s}), HasSubstr("takes no file"));
    EXPECT_THAT(refusal({u"demo"_s, u"--nodes"_s, u"0"_s}), HasSubstr("--nodes takes"));
    EXPECT_THAT(refusal({u"demo"_s, u"--nodes"_s, u"x"_s}), HasSubstr("--nodes takes"));
    EXPECT_THAT(refusal({u"demo"_s, u"--product"_s, u"gitlib"_s}),
                HasSubstr("--product takes one of mattermost, gitlab"));
    EXPECT_THAT(refusal({u"demo"_s, u"--gossip"_s, u"loud"_s}),
                HasSubstr("--gossip takes one of plain, compressed, encrypted, off"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--gossip"_s, u"plain"_s}), HasSubstr("--gossip needs --demo"));
    EXPECT_THAT(refusal({u"demo"_s, u"--product=gitlab"_s, u"--gossip=plain"_s}), HasSubstr("--product mattermost"));
    EXPECT_THAT(refusal({u"--demo"_s, u"--gossip=plain"_s}), HasSubstr("unknown option --gossip"));
    EXPECT_THAT(refusal({u"demo"_s, u"--release=6.0.0"_s}), HasSubstr("such as 11.7.8, 10.11.15, 5.35.4"));
    EXPECT_THAT(refusal({u"check"_s, u"a"_s, u"--release=11.7.9"_s}), HasSubstr("--release needs --demo"));
    EXPECT_THAT(refusal({u"demo"_s, u"--product=gitlab"_s, u"--release=11.7.9"_s}), HasSubstr("--product mattermost"));
    for (const QString &linger : {u""_s, u"ten"_s, u"2d"_s})
        EXPECT_THAT(refusal({u"demo"_s, u"--linger="_s + linger}), HasSubstr("--linger takes"));
    EXPECT_THAT(refusal({u"chek"_s, u"a"_s}), HasSubstr("unknown command"));
}

TEST(CommandLine, ReadsWhatABundleTakes)
{
    const auto read = [](const QStringList &arguments) {
        const Result<Invocation> invocation = readCommandLine(arguments);
        EXPECT_TRUE(invocation.ok()) << qPrintable(invocation.ok() ? QString() : invocation.error().message);
        return invocation.ok() ? invocation.value() : Invocation();
    };
    const Invocation plain = read({u"bundle"_s, u"a.json"_s, u"-o"_s, u"x.zip"_s});
    EXPECT_EQ(plain.command, u"bundle"_s);
    EXPECT_EQ(plain.file, u"a.json"_s);
    EXPECT_EQ(wishOf<BundleCommand>(plain).output, u"x.zip"_s);
    EXPECT_TRUE(wishOf<BundleCommand>(plain).hasLogs);
    EXPECT_FALSE(wishOf<BundleCommand>(plain).since || wishOf<BundleCommand>(plain).mostBytes);
    const Invocation all =
        read({u"bundle"_s, u"--demo"_s, u"-o"_s, u"x.zip"_s, u"--since=6h"_s, u"--max-size"_s, u"1.5M"_s,
              u"--redact=identities"_s, u"--encrypt-to"_s, u"support@example.com"_s, u"--no-logs"_s, u"--json"_s});
    EXPECT_TRUE(all.isDemo && all.isJson && !wishOf<BundleCommand>(all).hasLogs);
    EXPECT_EQ(wishOf<BundleCommand>(all).since, std::chrono::hours(6));
    EXPECT_EQ(wishOf<BundleCommand>(all).mostBytes, 1'500'000);
    EXPECT_EQ(wishOf<BundleCommand>(all).mode, RedactionMode::Identities);
    EXPECT_EQ(wishOf<BundleCommand>(all).encryptTo, u"support@example.com"_s);
    EXPECT_EQ(wishOf<BundleCommand>(read({u"bundle"_s, u"--verify"_s, u"x.zip"_s})).action, BundleWish::Action::Verify);
    const Invocation open = read({u"bundle"_s, u"x.zip"_s, u"--open"_s});
    EXPECT_EQ(wishOf<BundleCommand>(open).action, BundleWish::Action::Open);
    EXPECT_EQ(open.file, u"x.zip"_s);
}

TEST(CommandLine, RefusesWhatNoBundleTakes)
{
    using testing::HasSubstr;
    EXPECT_THAT(refusal({u"bundle"_s, u"a"_s}), HasSubstr("takes -o"));
    EXPECT_THAT(refusal({u"bundle"_s, u"-o"_s, u"x"_s}), HasSubstr("takes one cluster file"));
    EXPECT_THAT(refusal({u"bundle"_s, u"a"_s, u"-o"_s, u"x"_s, u"--since=soon"_s}), HasSubstr("--since takes"));
    for (const QString &size : {u"5"_s, u"-1"_s, u"50MiB"_s, u"many"_s, u"1e9"_s, u"999999999999G"_s})
        EXPECT_THAT(refusal({u"bundle"_s, u"a"_s, u"-o"_s, u"x"_s, u"--max-size="_s + size}),
                    HasSubstr("--max-size takes"));
    EXPECT_THAT(refusal({u"bundle"_s, u"a"_s, u"-o"_s, u"x"_s, u"--redact=all"_s}), HasSubstr("--redact takes"));
    EXPECT_THAT(refusal({u"bundle"_s, u"a"_s, u"-o"_s, u"x"_s, u"--encrypt-to="_s}), HasSubstr("--encrypt-to takes"));
    EXPECT_THAT(refusal({u"bundle"_s, u"--verify"_s}), HasSubstr("takes one archive"));
    EXPECT_THAT(refusal({u"bundle"_s, u"--verify"_s, u"--demo"_s}), HasSubstr("takes one archive"));
    EXPECT_THAT(refusal({u"bundle"_s, u"--open"_s, u"a"_s, u"-o"_s, u"x"_s}), HasSubstr("no other option"));
}

TEST(CommandLine, RepeatsNoValue)
{
    const QString secret = u"Zk3Tsecret9x"_s;
    for (const QStringList &arguments :
         {QStringList{secret}, QStringList{u"check"_s, u"a"_s, secret}, QStringList{u"check"_s, u"--token="_s + secret},
          QStringList{u"check"_s, u"--"_s + secret}, QStringList{u"check"_s, u"--timeout"_s, secret},
          QStringList{u"demo"_s, u"--nodes"_s, secret}, QStringList{u"demo"_s, u"--product"_s, secret},
          QStringList{u"demo"_s, u"--gossip"_s, secret}, QStringList{u"demo"_s, u"--release"_s, secret},
          QStringList{u"demo"_s, u"--linger"_s, secret}})
        EXPECT_THAT(refusal(arguments), testing::Not(testing::HasSubstr(secret.toStdString())));
}

TEST(CommandLine, SuggestsWhatWasMeant)
{
    const std::pair<QString, std::string> rows[] = {
        {u"chekc a"_s, "check"},
        {u"chekc a --logs"_s, "check"},
        {u"check a --jsno"_s, "--json"},
        {u"-help"_s, "--help"},
        {u"help gide"_s, "guide"},
        {u"guide a restrat"_s, "restart"},
        {u"guide a upgrade --to 11.7.9 --strategy all-but-on"_s, "all-but-one"},
        {u"demo --product gitlib"_s, "gitlab"},
        {u"demo --gossip plian"_s, "plain"},
        {u"demo --log-level debgu"_s, "debug"},
        {u"logs a --level fatl"_s, "fatal"},
        {u"bundle a -o b --redact secret"_s, "secrets"}};
    for (const auto &[line, meant] : rows)
        EXPECT_THAT(refusal(line.split(u' ')), testing::HasSubstr("(did you mean " + meant + "?)"));
    EXPECT_EQ(refusal({u"-x"_s}), "unknown option -x; see rollcall --help");
}

TEST(CommandLine, TakesTheNameOfASavedCluster)
{
    const QTemporaryDir home;
    const auto restore = qScopeGuard([config = qgetenv("XDG_CONFIG_HOME"), folder = QDir::currentPath()] {
        QStandardPaths::setTestModeEnabled(true);
        qputenv("XDG_CONFIG_HOME", config);
        QDir::setCurrent(folder);
    });
    QStandardPaths::setTestModeEnabled(false); // or the variable is ignored
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    const QString saved = home.filePath(u"rollcall/clusters/our-chat.json"_s);
    ASSERT_TRUE(QDir::setCurrent(home.path()) && QDir().mkpath(u"rollcall/clusters"_s) &&
                QFile(saved).open(QFile::WriteOnly));
    for (const QString &line : {u"%1"_s, u"check %1"_s, u"watch %1"_s, u"audit %1"_s, u"guide %1 restart"_s,
                                u"bundle %1 -o x"_s, u"logs %1"_s, u"goroutines %1"_s, u"report %1 --list"_s,
                                u"trust %1"_s, u"notify %1 --test"_s, u"history %1"_s}) {
        EXPECT_EQ(read(line.arg(u"our-chat").split(u' ')).file, saved);
        EXPECT_THAT(refusal(line.arg(u"our-caht").split(u' ')), testing::HasSubstr("did you mean our-chat?"));
    }
    const QString name = u"our-chat"_s;
    EXPECT_EQ(read({u"check"_s, u"our chat"_s}).file, saved);
    EXPECT_EQ(read({u"replay"_s, name}).file, name);
    ASSERT_TRUE(QDir().mkdir(name));
    EXPECT_EQ(read({u"history"_s, name}).file, saved);
    EXPECT_EQ(read({u"logs"_s, name}).file, name);
    ASSERT_TRUE(QDir().rmdir(name) && QFile(name).open(QFile::WriteOnly));
    EXPECT_EQ(read({u"check"_s, name}).file, name);
}

TEST(CommandLine, CheckTakesABareAddress)
{
    EXPECT_EQ(wishOf<AddressCheck>(read({u"check"_s, u"127.0.0.2"_s})).address.host, u"127.0.0.2"_s);
    EXPECT_EQ(wishOf<AddressCheck>(read({u"check"_s, u"::1"_s})).address.host, u"::1"_s);
    for (const QString &address : {u"app1:8065"_s, u"[::1]:8065"_s})
        EXPECT_EQ(wishOf<AddressCheck>(read({u"check"_s, address})).address.port, 8065);
    for (const QString &word : {u"chat.json"_s, u"chat"_s, u"10.11.2"_s, u"a/b:1"_s, u"admin:secret"_s})
        EXPECT_FALSE(isBareAddress(word)) << word.toStdString();
}

TEST(PlainManual, IsReadableInATerminal)
{
    EXPECT_EQ(plainManual(u"# Hi\n\n![A board](../a.png)\n\n**See** [this](alerts.md#a), [that](guide.md), `**`."_s),
              u"Hi\n==\n\nSee this (help alerts), that (help guide.md), `**`.\n"_s);
    EXPECT_EQ(plainManual(u"| kind | sends |\n|---|---|\n| a | `b\\|c` |\n\n```sh\n# a  **\n```"_s),
              u"  a\n      sends: `b|c`\n\n    # a  **\n"_s);
    const QString word(50, u'a');
    EXPECT_EQ(plainManual(u"1. %1 %1"_s.arg(word)), u"1. %1\n   %1\n"_s.arg(word));
}
