// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Version.h"
#include "commands/CommandArguments.h"
#include "commands/LogsCommand.h"
#include "support/PrintTo.h"
#include "support/VirtualCommand.h"
#include "support/WaitFor.h"
#include "unit/commands/WishOf.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <fcntl.h>
#include <gmock/gmock.h>
#include <unistd.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class SavedClusters : public testing::Test
{
protected:
    SavedClusters()
    {
        QStandardPaths::setTestModeEnabled(false); // or the variables are ignored
        qputenv("XDG_CONFIG_HOME", m_home.path().toUtf8());
        qputenv("XDG_DATA_HOME", m_home.path().toUtf8());
        EXPECT_TRUE(QDir(m_home.path()).mkpath(u"rollcall/clusters"_s));
    }
    ~SavedClusters() override
    {
        QStandardPaths::setTestModeEnabled(true);
        qputenv("XDG_CONFIG_HOME", m_config);
        qputenv("XDG_DATA_HOME", m_data);
    }

    static void save(const QString &name, const QByteArray &content)
    {
        QFile file(savedClusterFile(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(content);
    }

    /// What a command that ends with 0 prints on a terminal.
    static std::string onTerminal(const QStringList &arguments)
    {
        const int master = posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK);
        EXPECT_TRUE(grantpt(master) == 0 && unlockpt(master) == 0);
        const int terminal = open(ptsname(master), O_RDWR | O_NOCTTY);
        const auto closeMaster = qScopeGuard([master] { close(master); });
        Output out(terminal);
        const Invocation invocation = readCommandLine(arguments).value();
        const std::unique_ptr<Command> command = invocation.make(invocation, {out, out});
        int status = -1;
        QObject::connect(command.get(), &Command::finished, command.get(), [&status](int given) { status = given; });
        EXPECT_TRUE(command->start().ok());
        EXPECT_TRUE(waitFor([&status] { return status == 0; }));
        close(terminal);
        std::string text(4096, '\0');
        text.resize(std::size_t(std::max<ssize_t>(0, ::read(master, text.data(), text.size()))));
        return text;
    }

private:
    QTemporaryDir m_home;
    QByteArray m_config = qgetenv("XDG_CONFIG_HOME");
    QByteArray m_data = qgetenv("XDG_DATA_HOME");
};

TEST_F(SavedClusters, StatusHasALineForEachAndExitsWithTheWorst)
{
    VirtualDemo demo(u"node-crash:node2"_s);
    DemoCluster healthy({.clock = &demo.clock});
    ASSERT_TRUE(healthy.start().ok());
    save(u"a-staging"_s, healthy.clusterFile());
    save(u"broken\x1b"_s, "{");
    save(u"chat"_s, demo.cluster.clusterFile());

    VirtualCommand status(demo, demo.http, {u"status"_s, u"--trust"_s});
    EXPECT_EQ(status.status(), 2);
    const QByteArrayList lines = status.lines();
    ASSERT_EQ(lines.size(), 3) << status.out.toStdString();
    EXPECT_THAT(lines[0].toStdString(), testing::MatchesRegex("CRITICAL  chat +node2 is down.*"));
    EXPECT_THAT(lines[1].toStdString(), testing::MatchesRegex("UNKNOWN   broken.*\\.json:1.*"));
    EXPECT_THAT(lines[2].toStdString(), testing::MatchesRegex("OK        a-staging +All 3 nodes are healthy.*"));
    EXPECT_EQ(lines[0].indexOf("node2"), lines[2].indexOf("All")) << "in columns";
    EXPECT_FALSE(status.out.contains('\x1b'));
    EXPECT_EQ(status.errors, "");

    VirtualCommand json(demo, demo.http, {u"status"_s, u"--trust"_s, u"--json"_s});
    EXPECT_EQ(json.status(), 2);
    EXPECT_EQ(json.json().value(u"state"), u"critical"_s);
    const QJsonArray clusters = json.json().value(u"clusters").toArray();
    EXPECT_EQ(clusters[0][u"name"], u"chat"_s);
    EXPECT_EQ(clusters[0][u"report"][u"problems"][0][u"code"], u"node.unreachable"_s);
    EXPECT_TRUE(clusters[1][u"report"].isNull());
    EXPECT_EQ(clusters[2][u"state"], u"ok"_s);
    EXPECT_EQ(clusters[2][u"headline"], clusters[2][u"report"][u"verdict"]) << "with what was not checked";
}

TEST_F(SavedClusters, StatusChecksSideBySide)
{
    VirtualDemo demo(u"node-crash:node2"_s);
    const auto timeOfStatus = [&demo] {
        VirtualCommand status(demo, demo.http, {u"status"_s, u"--trust"_s, u"--quiet"_s});
        EXPECT_EQ(status.status(), 2);
        EXPECT_EQ(status.out, "");
        return status.waited();
    };
    save(u"one"_s, demo.cluster.clusterFile());
    const Milliseconds ofOne = timeOfStatus();
    save(u"two"_s, demo.cluster.clusterFile());
    save(u"three"_s, demo.cluster.clusterFile());
    EXPECT_LT(timeOfStatus(), 2 * ofOne);
}

TEST_F(SavedClusters, StatusIsUnknownWithoutAReadableCluster)
{
    const Invocation invocation = readCommandLine({u"status"_s}).value();
    Output nowhere(-1);
    EXPECT_THAT(invocation.make(invocation, {nowhere, nowhere})->start().error().message.toStdString(),
                testing::StartsWith("no cluster is saved"));
    save(u"chat"_s, "");
    EXPECT_EQ(VirtualCommand({u"status"_s}).status(), 3);
    EXPECT_FALSE(readCommandLine({u"status"_s, u"chat"_s}).ok());
}

TEST_F(SavedClusters, CheckAloneNamesThem)
{
    const auto refusal = [] { return readCommandLine({u"check"_s}).error().message.toStdString(); };
    EXPECT_THAT(refusal(), testing::StartsWith("check takes one cluster file, or --demo;"));
    save(u"chat"_s, "");
    save(u"staging"_s, "");
    EXPECT_THAT(refusal(), testing::HasSubstr("one of the saved clusters: chat, staging;"));
}

TEST_F(SavedClusters, HistoryIsReadableOnATerminalAndEncodedInAPipe)
{
    VirtualDemo demo(u"node-crash:node2"_s);
    save(u"chat"_s, demo.cluster.clusterFile());
    {
        VirtualCommand watch(demo, demo.http, {u"watch"_s, u"chat"_s, u"--keep"_s, u"--trust"_s});
        ASSERT_TRUE(watch.runUntil([&watch] { return watch.out.contains("node2 is down") && watch.waited() > 8s; }));
    }
    const QStringList history{u"history"_s, u"chat"_s, u"--to"_s, demo.clock.utc().addSecs(60).toString(Qt::ISODate)};
    EXPECT_THAT(onTerminal(history), testing::ContainsRegex("^The history of .* reaches from .*critical  node2"));
    EXPECT_THAT(onTerminal({u"history"_s, u"chat"_s, u"--to=2001-01-01T00:00:00Z"_s}),
                testing::HasSubstr("No incidents."));
    VirtualCommand piped(history);
    EXPECT_EQ(piped.status(), 0) << piped.errors.toStdString();
    EXPECT_TRUE(piped.out.startsWith(R"({"history":)"));
    EXPECT_EQ(piped.lines().size(), 1);
}

TEST(LogsLine, FollowsWithTheShortOption)
{
    EXPECT_TRUE(wishOf<LogsCommand>(readCommandLine({u"logs"_s, u"-f"_s, u"a.log"_s}).value()).follows);
    EXPECT_FALSE(wishOf<LogsCommand>(readCommandLine({u"logs"_s, u"a.log"_s}).value()).follows);
    EXPECT_FALSE(readCommandLine({u"logs"_s, u"-f"_s, u"--patterns"_s, u"a.log"_s}).ok());
}

QString versionAdviceFor(const QStringList &options)
{
    VirtualCommand guide(QStringList{u"guide"_s, u"--demo"_s, u"upgrade"_s} + options);
    EXPECT_EQ(guide.status(), 3);
    EXPECT_EQ(guide.out, "");
    return QString::fromUtf8(guide.errors);
}

TEST(UpgradeWithoutVersion, SuggestsALaterOne)
{
    const QRegularExpression form(u"runs ([0-9.]+); for the (recommended version|next release), add --to ([0-9.]+)"_s);
    for (const QStringList &options :
         {QStringList{u"--release=10.11.2"_s}, {u"--release=10.11.2"_s, u"--follow"_s}, {u"--product=gitlab"_s}}) {
        const QString advice = versionAdviceFor(options);
        const QRegularExpressionMatch match = form.match(advice);
        ASSERT_TRUE(match.hasMatch()) << advice.toStdString();
        EXPECT_TRUE(Version::parse(match.captured(1)) < Version::parse(match.captured(3))) << advice.toStdString();
    }
}

TEST(UpgradeWithoutVersion, FinishesOneThatIsHalfDone)
{
    EXPECT_THAT(versionAdviceFor({u"--release=10.11.2"_s, u"--fault=version-mismatch:node2"_s}).toStdString(),
                testing::HasSubstr("only some nodes run 10.12.1; to bring the others there, add --to 10.12.1"));
}

TEST(UpgradeWithoutVersion, NamesNoneIfThereIsNothingLater)
{
    EXPECT_THAT(versionAdviceFor({u"--release=11.7.99"_s}).toStdString(),
                testing::HasSubstr("runs 11.7.99, and Rollcall knows no later version that it recommends"));
}

} // namespace
} // namespace rollcall::test
