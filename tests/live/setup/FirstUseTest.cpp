// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Begins where a user begins: an empty home, one address and a token. The cluster is added through the window, with no
// file and no option. Then each job gets its fault, in virtual time.
#include "commands/DemoConsole.h"
#include "diagnosis/ProblemWording.h"
#include "health/model/EvidenceJson.h"
#include "live/gossip/Namespace.h"
#include "secrets/SecretVault.h"
#include "support/GuideMenu.h"
#include "support/PrintTo.h"
#include "support/ScriptedPrompts.h"
#include "support/VirtualCommand.h"
#include "trust/Agreements.h"
#include "ui/MainWindow.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/setup/SetupDialog.h"
#include "ui/setup/StartSetup.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/TextGridView.h"
#include "watch/Watches.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// The parameter is the product of the built-in cluster.
class FirstUse : public testing::TestWithParam<QString>
{
protected:
    void SetUp() override
    {
        ASSERT_EQ(network.fault().toStdString(), "");
        if (!network.refusal().isEmpty())
            GTEST_SKIP() << qPrintable(network.refusal());
        window.resize(1280, 800);
        window.show();
        ASSERT_NO_FATAL_FAILURE(addCluster());
        ASSERT_NO_FATAL_FAILURE(awaitHealth());
    }

    bool isCluster() const { return GetParam() == u"mattermost"; }
    ClusterStatePtr state() const { return live.state(live.keys().at(0)); }
    std::string headline() const { return headlineOf(*state()).toStdString(); }

    bool await(Milliseconds longest, const std::function<bool()> &isDone)
    {
        const auto isSettledAndDone = [&isDone] {
            settle();
            return isDone();
        };
        return demo.runUntil(longest, isSettledAndDone, 250ms);
    }

    void awaitHealth()
    {
        ASSERT_TRUE(await(3min, [this] { return !state()->isFirstSweep && state()->confirmedState() == State::Ok; }))
            << headline();
        await(1min, [] { return false; });
    }

    void order(const QString &line) { ASSERT_TRUE(DemoConsole(demo.cluster).obey(line).isOk) << qPrintable(line); }

    template <class Widget>
    Widget *usable(const char *name)
    {
        const QList<Widget *> all = window.findChildren<Widget *>(QLatin1StringView(name));
        const auto found =
            std::ranges::find_if(all, [](Widget *each) { return each->isVisible() && each->isEnabled(); });
        return found == all.end() ? nullptr : *found;
    }

    void press(const char *name)
    {
        ASSERT_TRUE(await(1min, [&] { return usable<QAbstractButton>(name) != nullptr; })) << name;
        usable<QAbstractButton>(name)->click();
    }

    void addCluster()
    {
        const ClusterFile site = ClusterFile::load(demo.file()).value();
        QFile token(site.token->name);
        ASSERT_TRUE(token.open(QFile::ReadOnly));
        SetupDialog *dialog = startSetup(window);
        const auto isIdle = [dialog] { return !dialog->discovery().isBusy(); };
        dialog->enter((isCluster() ? site.publicUrl : site.nodes.at(0).url).toString());
        ASSERT_TRUE(await(1min, isIdle));
        ASSERT_NO_FATAL_FAILURE(press("next"));
        ASSERT_TRUE(usable<QLineEdit>("token"));
        usable<QLineEdit>("token")->setText(QString::fromUtf8(token.readAll().trimmed()));
        ASSERT_NO_FATAL_FAILURE(press("testCredential"));
        ASSERT_TRUE(await(1min, isIdle));
        for (int step = 0; step < 2; ++step)
            ASSERT_NO_FATAL_FAILURE(press("next"));
        ASSERT_TRUE(await(1min, [this] { return !live.keys().empty(); }));
    }

    /// Waits until the table of Compare has these words.
    void expectInTable(const QString &words)
    {
        const auto rows = [this] {
            const TextGridView *table = usable<TextGridView>("compareSettings");
            return table ? table->grid().toCsv() : QString();
        };
        QTimer pace; // the page rests between two readings, in real time
        pace.start(2);
        const auto isShown = [&] {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            return rows().contains(words);
        };
        ASSERT_TRUE(await(10min, isShown)) << qPrintable(rows());
    }

    /// Waits until the guide's first line has these words.
    void expectInGuide(const QString &words)
    {
        const auto summary = [this] {
            const QLabel *label = usable<QLabel>("guideSummary");
            return label ? label->text() : QString();
        };
        ASSERT_TRUE(await(3min, [&] { return summary().contains(words); })) << qPrintable(summary());
    }

    /// Presses the button or link with this text, anywhere in the window.
    void pressText(const QString &text)
    {
        QAbstractButton *found = nullptr;
        const auto isThere = [&] {
            for (QAbstractButton *each : window.findChildren<QAbstractButton *>())
                found = each->isVisible() && each->text() == text ? each : found;
            return found != nullptr;
        };
        ASSERT_TRUE(await(20min, isThere)) << qPrintable(text) << ": " << headline();
        found->click();
    }

    Namespace network;
    QTemporaryDir home;
    QSettings settings{home.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ScriptedPrompts prompts;
    VirtualDemo demo{{}, {.product = GetParam()}};
    SecretVault vault{nullptr, home.filePath(u"secrets"_s)};
    Agreements agreements{home.filePath(u"agreements.json"_s)};
    SetupMeans means{.clock = demo.clock,
                     .http = demo.http,
                     .secrets = {.keychain = &vault},
                     .agreements = &agreements,
                     .sshConfiguration = {}};
    Watches watches{demo.clock, demo.http, means.secrets, home.filePath(u"history"_s), &agreements};
    WatchedClusters live{watches};
    GuideSessions guide{live, demo.clock, {home.filePath(u"journals"_s), home.filePath(u"work"_s)}};
    MainWindow window{{.clusters = live,
                       .theme = theme,
                       .prompts = prompts,
                       .settings = settings,
                       .guide = &guide,
                       .clock = &demo.clock,
                       .secrets = &vault,
                       .setup = &means}};
};

INSTANTIATE_TEST_SUITE_P(Sites, FirstUse, testing::Values(u"mattermost"_s, u"mattermost-free"_s),
                         [](const auto &each) { return each.index == 0 ? "Cluster" : "FreeServer"; });

TEST_P(FirstUse, TheHeadlineNamesTheNodeThatIsDown)
{
    EXPECT_EQ(state()->file->nodes.size(), isCluster() ? 3U : 1U);
    order(u"fault node-crash:node1"_s);
    EXPECT_TRUE(await(1min, [this] { return state()->confirmedState() == State::Critical; }));
    EXPECT_THAT(headline(), testing::HasSubstr("mm-node-1"));
}

TEST_P(FirstUse, ASettingThatChangedWhileItWasClosedIsShownAndLeadsToItsUndoing)
{
    const QString path = watches.at(0).path;
    watches.close(0);
    await(1s, [] { return false; });
    order(u"set FileSettings.MaxFileSize 1048576"_s);
    for (const QString &node : demo.cluster.nodeNames())
        order(u"reload "_s + node);
    demo.clock.advance(3h);
    ASSERT_TRUE(watches.open(path).ok());
    ASSERT_NO_FATAL_FAILURE(awaitHealth());

    window.showPage(u"compare"_s);
    ASSERT_NO_FATAL_FAILURE(press("compareTime"));
    ASSERT_NO_FATAL_FAILURE(expectInTable(u"FileSettings.MaxFileSize,104857600,1048576"_s));
    TextGridView &table = *usable<TextGridView>("compareSettings");
    ASSERT_EQ(table.grid().rows.size(), 2U) << qPrintable(table.grid().toCsv());
    EXPECT_TRUE(table.grid().rows[0].cells[0].text.endsWith(u"while nothing was watching"));

    QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, table.visualRect(table.model()->index(0, 3)).center());
    ASSERT_EQ(window.currentPage()->id(), u"guide"_s);
    ASSERT_TRUE(await(1min, [this] { return usable<QLineEdit>("guideKeys") != nullptr; }));
    EXPECT_EQ(usable<QLineEdit>("guideKeys")->text(), u"FileSettings.MaxFileSize=104857600"_s);
}

TEST_P(FirstUse, ALeakHasARateATimeAndItsStacks)
{
    order(u"fault goroutine-leak:node1"_s);
    const auto leak = [this] {
        const ClusterStatePtr now = state();
        const auto found = std::ranges::find(now->findings, Code::GoroutinesRising, &Finding::code);
        return found == now->findings.end() ? QJsonObject() : evidenceJson(*found->evidence);
    };
    ASSERT_TRUE(await(20min, [&] { return leak().contains(u"function"); })) << headline();
    EXPECT_FALSE(await(3min, [&] { return leak()[u"doublingSeconds"].toDouble() <= 0; })) << "it comes and goes";
    EXPECT_GT(leak()[u"perMinute"].toDouble(), 0);
    const QJsonObject place = state()->target(TargetId{0}).facts.dump.orEmpty().firstPlace();
    EXPECT_THAT(place[u"sources"][0].toString().toStdString(), testing::ContainsRegex(R"(\.go:[0-9]+$)"));
}

TEST_P(FirstUse, ALeakLeadsToItsPluginPastAnInnocentOne)
{
    order(u"set ClusterSettings.ReadOnlyConfig false"_s);
    for (const QString &node : demo.cluster.nodeNames())
        order(u"reload "_s + node);
    order(u"fault goroutine-leak:node1"_s);
    window.showPage(u"board"_s);
    ASSERT_NO_FATAL_FAILURE(pressText(u"Find the Plugin…"_s));
    ASSERT_NO_FATAL_FAILURE(expectInGuide(u": Disable github"_s));
    ASSERT_NO_FATAL_FAILURE(press("guideRun"));
    ASSERT_TRUE(approveReview(window));
    ASSERT_NO_FATAL_FAILURE(expectInGuide(u"Disabling github did not release the goroutines."_s));

    ASSERT_NO_FATAL_FAILURE(press("guideRollBack"));
    ASSERT_TRUE(approveReview(window));
    ASSERT_NO_FATAL_FAILURE(pressText(u"Test zoom…"_s));
    ASSERT_NO_FATAL_FAILURE(expectInGuide(u": Disable zoom"_s));
    ASSERT_NO_FATAL_FAILURE(press("guideRun"));
    ASSERT_TRUE(approveReview(window));
    ASSERT_NO_FATAL_FAILURE(expectInGuide(u"Disabling zoom released the goroutines."_s));
    for (const PluginState &plugin : state()->target(TargetId{0}).facts.plugins->value.plugins)
        EXPECT_EQ(plugin.state, plugin.id == u"zoom" ? 0 : 2) << qPrintable(plugin.id);
    EXPECT_TRUE(await(10min, [this] { return state()->confirmedState() == State::Ok; })) << headline();
}

TEST_P(FirstUse, TheNodesPageOffersToStartItOnceItIsDown)
{
    Q_EMIT window.currentPage()->wanted({.page = u"node"_s, .cluster = live.keys().at(0), .target = TargetId{0}});
    ASSERT_TRUE(await(1min, [this] { return usable<QPushButton>("node-restart") != nullptr; }));
    EXPECT_FALSE(usable<QPushButton>("node-start"));
    EXPECT_EQ(usable<QPushButton>("node-drain") != nullptr, isCluster());
    order(u"fault node-crash:node1"_s);
    ASSERT_NO_FATAL_FAILURE(press("node-start"));
    EXPECT_EQ(window.currentPage()->id(), u"guide"_s);
}

using FirstUseOfACluster = FirstUse;
INSTANTIATE_TEST_SUITE_P(Sites, FirstUseOfACluster, testing::Values(u"mattermost"_s));

TEST_P(FirstUseOfACluster, ANodeWithAnotherMailServerShowsWithinAMinute)
{
    order(u"set node2 EmailSettings.SMTPServer other.example.com"_s);
    order(u"reload node2"_s);
    EXPECT_TRUE(await(1min, [this] { return state()->confirmedState() == State::Critical; }));
    EXPECT_THAT(headline(), testing::HasSubstr("mm-node-2"));
    window.showPage(u"compare"_s);
    expectInTable(u"other.example.com"_s);
}

TEST_P(FirstUseOfACluster, ANodeThatNoPeerListsIsNotHealthy)
{
    order(u"fault gossip-split:node3"_s);
    EXPECT_TRUE(await(2min, [this] { return state()->confirmedState() == State::Critical; }));
    EXPECT_THAT(headline(), testing::HasSubstr("mm-node-3"));
}

} // namespace
} // namespace rollcall::test
