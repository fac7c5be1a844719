// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the window shows and offers in the first minute of a fault.
#include "health/wording/ResultRows.h"
#include "host/HostAccess.h"
#include "support/PrintTo.h"
#include "support/WholeWindow.h"
#include "ui/Languages.h"
#include "ui/PaletteEntries.h"
#include "ui/WindowActions.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/models/board/BoardShape.h"
#include "ui/models/trends/TrendsModel.h"
#include "ui/pages/BoardPage.h"
#include "ui/shell/Shell.h"
#include "ui/tiles/BoardView.h"
#include "ui/widgets/CommandBox.h"
#include "ui/widgets/StepList.h"

#include <QClipboard>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Answers every command with the same text.
struct CannedHosts final : HostAccess
{
    struct Collection final : HostCollection
    {
        HostMachine host;
        std::vector<HostCommand> list;
        QByteArray text;

        const HostMachine &machine() const override { return host; }
        const std::vector<HostCommand> &commands() const override { return list; }
        void start() override
        {
            Q_EMIT output(list.front(), text);
            Q_EMIT ended(list.front(), {HostOutcome::Status::Ok});
            Q_EMIT finished();
        }
        void cancel() override {}
    };

    std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names) override
    {
        asked << machine.login + u' ' + names.join(u' ');
        auto made = std::make_unique<Collection>();
        made->list = hostCommands(machine);
        made->text = answer;
        return made;
    }

    QByteArray answer;
    QStringList asked;
};

class FirstAidTest : public testing::Test
{
protected:
    FirstAidTest() { whole.run(3min); }

    void addDatabase()
    {
        fixture.file.database.servers.push_back({u"db1"_s, u"10.0.0.9"_s});
        TargetState &server = fixture.targets.emplace_back();
        server.id = fixture.file.databaseId(0);
        server.settings = fixture.file.settings(server.id);
        server.state = State::Ok;
    }
    BoardPage &show()
    {
        whole.clusters.publish(whole.key, fixture.state());
        return *whole.open().findChild<BoardPage *>();
    }
    template <class T = QWidget>
    T &child(const QString &name)
    {
        return *whole.window->findChild<T *>(name);
    }

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    WholeWindow whole{theme, settings, 3};
    ClusterFixture fixture{u"production"_s, 3, whole.maker.clock()};
};

TEST_F(FirstAidTest, TheShapeAndTheWholeFirstStepNeedNoScrolling)
{
    fixture.agreed().breakDown(1);
    addDatabase();
    BoardPage &board = show();
    const auto place = [&](int target) {
        return board.view().visualRect(board.model().index(board.model().rowOf(whole.key, {target})));
    };
    EXPECT_LT(place(3).bottom(), place(1).top());
    EXPECT_EQ(place(1).top(), place(2).top());
    EXPECT_LT(place(1).bottom(), place(4).top());
    EXPECT_TRUE(board.view().rect().contains(place(4)));
    const QWidget *first = child(u"boardSteps"_s).findChild<QWidget *>(u"step1"_s);
    EXPECT_EQ(first->visibleRegion().boundingRect(), first->rect());
    EXPECT_EQ(first->findChild<QLabel *>(u"seen"_s)->text(), u"inactive"_s);
    EXPECT_EQ(first->findChild<QLabel *>(u"meaning"_s)->text(), u"somebody stopped it"_s);

    QStringList visited;
    for (const Qt::Key key : {Qt::Key_Up, Qt::Key_Up, Qt::Key_Right, Qt::Key_Down, Qt::Key_Left, Qt::Key_Home}) {
        QTest::keyClick(&board.view(), key);
        visited << board.view().currentIndex().data().toString();
    }
    EXPECT_EQ(visited.join(u' '), u"Proxy Proxy app1 db1 app3 app2"_s);
}

TEST_F(FirstAidTest, ALinkIsBrokenOnlyWhereThatWasObserved)
{
    using enum BoardShape::Path;
    fixture.breakDown(0).breakDown(1);
    fixture.target(1).facts.reachability.failure = NetFailure::Timeout;
    const BoardShape shape = BoardShape::of(show().model());
    std::vector<BoardShape::Path> paths;
    std::ranges::transform(shape.nodes, std::back_inserter(paths), &BoardShape::Part::up);
    EXPECT_THAT(paths, testing::ElementsAre(Broken, Unobserved, Works));
}

TEST_F(FirstAidTest, TheLinkThatTheProxyCannotPassIsBroken)
{
    TargetState proxy, node;
    node.settings.name = u"app2"_s;
    proxy.findings.push_back(
        {Code::ProxyMisconfigured, Severity::Critical, {}, Evidence{.proxy = {.blocked = QStringList{u"app2"_s}}}, {}});
    EXPECT_EQ(BoardShape::pathBetween(proxy, node), BoardShape::Path::Broken);
    node.settings.name = u"app1"_s;
    EXPECT_NE(BoardShape::pathBetween(proxy, node), BoardShape::Path::Broken);
}

TEST_F(FirstAidTest, NodesMayComeAndGo)
{
    BoardPage &board = show();
    for (const int nodes : {0, 2, 7, 1, 0}) {
        whole.clusters.publish(whole.key, ClusterFixture(u"production"_s, nodes, whole.maker.clock()).state());
        whole.settle();
        ASSERT_EQ(board.model().tileCount(), nodes + 1);
        for (int row = 1; row <= nodes + 1; ++row)
            EXPECT_EQ(board.view().indexAt(board.view().visualRect(board.model().index(row)).center()).row(), row);
    }
}

TEST_F(FirstAidTest, ACommandWrapsBetweenWordsAndIsCopiedAsOneLine)
{
    const QString command = u"journalctl --no-pager -u a-service-with-a-name-that-is-wider-than-the-block <b>"_s;
    CommandBox box(theme, {}, command, {});
    box.resize(220, 200);
    box.show();
    auto *text = box.findChild<QTextEdit *>();
    EXPECT_EQ(text->toPlainText(),
              u"journalctl --no-pager -u\na-service-with-a-name-that-is-wider-than-the-block\n<b>"_s);
    text->selectAll();
    text->copy();
    EXPECT_EQ(QGuiApplication::clipboard()->text(), command);
}

TEST_F(FirstAidTest, RunUsesOnlyListedCommandsAndHidesSecrets)
{
    fixture.file.nodes[1].ssh = u"admin@app2"_s;
    fixture.breakDown(1).breakDown(2);
    whole.clusters.publish(whole.key, fixture.state());
    CannedHosts hosts;
    hosts.answer = "ActiveState=failed\nparse \"postgres://mm:sesame/x@db/mm\": invalid port \":sesame\" after host\n";
    StepList steps({whole.clusters, theme, whole.prompts, whole.clusters, &hosts});
    steps.setSteps(whole.key, Wording().advice(fixture.file, fixture.target(1).findings.front()), {});
    EXPECT_EQ(hosts.asked, QStringList());
    for (QPushButton *run : steps.findChildren<QPushButton *>(u"runStep"_s))
        run->click();
    ASSERT_EQ(hosts.asked, (QStringList{u"admin@app2 unit"_s, u"admin@app2 recent-journal"_s}));
    const std::string output = steps.findChild<QPlainTextEdit *>()->toPlainText().toStdString();
    EXPECT_THAT(output, testing::HasSubstr("\nActiveState=failed\n"));
    EXPECT_THAT(output, testing::Not(testing::HasSubstr("sesame")));

    steps.setSteps(whole.key, Wording().advice(fixture.file, fixture.target(2).findings.front()), {});
    EXPECT_EQ(steps.findChild<QPushButton *>(u"runStep"_s), nullptr) << "app3 has no login";
}

TEST_F(FirstAidTest, OneNoticeIsShownUntilTheOthersAreUnfolded)
{
    whole.clusters.secretErrorLines = {u"one"_s, u"two"_s};
    whole.clusters.add(ClusterFixture(u"lab"_s, 1, whole.maker.clock()).breakDown(0));
    const auto *own = show().findChild<QWidget *>(u"notices"_s);
    whole.window->shell().showCluster(whole.key);
    EXPECT_TRUE(child(u"alert"_s).isVisible());
    EXPECT_FALSE(own->isVisible());
    auto *more = child(u"alert"_s).findChild<QPushButton *>(u"moreNotices"_s);
    EXPECT_EQ(more->text(), u"2 more"_s);
    more->click();
    EXPECT_EQ(std::ranges::count_if(own->findChildren<QLabel *>(), &QLabel::isVisible), 2);
}

TEST_F(FirstAidTest, TheAuditListsFailuresFirstAndEachCauseOnce)
{
    fixture.breakDown(1);
    show();
    EXPECT_TRUE(child(u"timeSlider"_s).isVisible());
    child<QAbstractButton>(u"rail.audit"_s).click();
    EXPECT_FALSE(child(u"timeSlider"_s).isVisible());
    EXPECT_EQ(child<QLabel>(u"auditSummary"_s).text(), u"This cluster is not ready for high availability."_s);
    std::vector<GuideRow> rows;
    for (const GuideSection &section : child<GuideSheetView>(u"auditSheet"_s).sections()) {
        if (!section.isJoined)
            rows.insert(rows.end(), section.rows.begin(), section.rows.end());
    }
    EXPECT_EQ(rows.at(0).mark, GuideMark::Bad);
    EXPECT_TRUE(std::ranges::is_sorted(rows, std::greater(), &GuideRow::mark));
    for (const GuideRow &row : rows)
        EXPECT_EQ(std::ranges::count(rows, row.text, &GuideRow::text), 1) << row.text.toStdString();
}

TEST_F(FirstAidTest, ThePaletteFindsBundlesAndLanguages)
{
    const QLocale before;
    Languages languages(settings);
    MainWindow::Parts parts = whole.open().parts();
    parts.languages = &languages;
    MainWindow window(parts);
    const auto entries = paletteEntries(window, window.actions().all());
    const auto best = [&](const QString &typed) {
        return std::ranges::max(entries, {}, [&](const auto &each) { return CommandPalette::score(each, typed); })
            .title;
    };
    EXPECT_EQ(best(u"open bundle"_s), u"Open…"_s);
    EXPECT_EQ(best(u"deutsch"_s), u"Deutsch"_s);
    QLocale::setDefault(before);
}

TEST_F(FirstAidTest, ChartsFitTheirDataAndASimulatedPastFillsAnHour)
{
    const auto minutesShown = [this] {
        TrendsModel model(whole.clusters);
        model.setCluster(whole.key);
        EXPECT_TRUE(waitFor([&] { return model.stage() == TrendsModel::Stage::Data; }));
        return model.range().span() / 60'000;
    };
    EXPECT_THAT(minutesShown(), testing::AnyOf(2, 3));
    whole.maker.history().simulatePast();
    whole.run(1min);
    EXPECT_TRUE(waitFor([&] { return minutesShown() == 60; }));
}

TEST(ResultRowsTest, SplitsEveryLanguageAndLeavesProseAlone)
{
    const std::vector<ResultRow> expected{{u"a"_s, u"b:80"_s}, {u"c"_s, u"d"_s}};
    for (const QString &text : {u"a: b:80; c: d."_s, u"a\u00a0: b:80\u00a0; c\u00a0: d."_s, u"a: b:80。c: d。"_s})
        EXPECT_EQ(resultRows(text), expected);
    EXPECT_EQ(resultRows(u"a: wait; then restart."_s), (std::vector<ResultRow>{{u"a"_s, u"wait; then restart"_s}}));
    EXPECT_TRUE(resultRows(u"It must be true; a change needs a restart."_s).empty());
}

} // namespace
} // namespace rollcall::test
