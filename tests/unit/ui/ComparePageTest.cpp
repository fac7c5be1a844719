// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/ComparePage.h"
#include "ui/shell/Shell.h"

#include "WindowFixture.h"
#include "platform/SavedFile.h"
#include "support/ClippedText.h"
#include "support/NodeConfigs.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TextGridView.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class ComparePageTest : public WindowTest
{
protected:
    void TearDown() override
    {
        awaitSheet();
        owned.reset();
        theme.setTextScale(1);
    }

    ComparePage &page() { return child<ComparePage>("compare"); }
    TextGridView &table() { return child<TextGridView>("compareSettings"); }
    std::string rows() { return table().grid().toCsv().toStdString(); }
    std::string emptyText() { return speech::textIn(child<QWidget>("compareEmpty")).toStdString(); }

    void awaitSheet()
    {
        settle();
        EXPECT_TRUE(waitFor([this] { return !page().isReading(); }));
    }

    void open()
    {
        window();
        press(Qt::Key_R, Qt::ControlModifier);
        awaitSheet();
    }

    void click(const char *name)
    {
        EXPECT_TRUE(child<QAbstractButton>(name).isVisible()) << name;
        child<QAbstractButton>(name).click();
        awaitSheet();
    }

    QString packet(const QString &name, const QByteArray &version, const QByteArray &config)
    {
        for (const QString &node : {u"/app1"_s, u"/app2"_s}) {
            const QDir folder(scratch.filePath(name + node));
            EXPECT_TRUE(QDir().mkpath(folder.path()));
            EXPECT_TRUE(saveFile(folder.filePath(u"sanitized_config.json"_s), config));
            EXPECT_TRUE(saveFile(folder.filePath(u"diagnostics.yaml"_s), "server:\n  version: " + version + '\n'));
        }
        return scratch.filePath(name);
    }

    void expectWhole(const QString &text, const QFont &font, QSize room)
    {
        const QRect needed =
            QFontMetrics(font).boundingRect(0, 0, room.width() - theme.unit(2.5), 0, Qt::TextWrapAnywhere, text);
        EXPECT_LE(needed.height(), room.height()) << qPrintable(text);
    }

    void expectWhole(const TextGridView &view)
    {
        const QHeaderView &header = *view.horizontalHeader();
        EXPECT_LE(header.length(), view.viewport()->width());
        EXPECT_TRUE(view.verticalScrollBar()->isVisible() ||
                    view.verticalHeader()->length() <= view.viewport()->height());
        for (int column = 0; column < header.count(); ++column) {
            const int width = view.columnWidth(column);
            expectWhole(view.grid().columns[std::size_t(column)].title, header.font(), {width, header.height()});
            for (int at = 0; const TextGrid::Row &row : view.grid().rows) {
                const TextGrid::Cell &cell = row.cells[std::size_t(column)];
                expectWhole(cell.text, theme.font(cell.isCode ? Theme::Text::Mono : Theme::Text::Body),
                            {width, view.rowHeight(at++)});
            }
        }
    }

    SyntheticSeries series;
};

TEST_F(ComparePageTest, AMismatchLeadsFromItsNodeToTheValuesInOneClick)
{
    const ClusterKey key = clusters.add(withOddMailServer(nodes(3)).add(Code::ConfigMismatch, {1}));
    open();
    click("compareBundles");
    child<QLineEdit>("compareFilter").setText(u"left over"_s);
    window().showNode(key, {1});
    settle();
    click("nodeCompare");
    EXPECT_TRUE(table().isVisible());
    EXPECT_THAT(rows(), testing::HasSubstr("EmailSettings.SMTPServer,smtp.example.com,mail.example.com,"));
    EXPECT_EQ(child<QAbstractButton>("compareDifferences").text(), u"Differences 1"_s);
}

TEST_F(ComparePageTest, AsksForTheSettingsUnlessPaused)
{
    const ClusterKey key = clusters.add(nodes(3).paused());
    open();
    EXPECT_TRUE(clusters.probed.empty());
    EXPECT_TRUE(child<QLabel>("compareGaps").text().contains(u"Configuration: not read from app1, app2 and app3."_s));
    clusters.setPaused(key, false);
    open();
    EXPECT_EQ(clusters.probed.size(), 1U);
}

TEST_F(ComparePageTest, NoTextIsClipped)
{
    ClusterFixture fixture = withOddMailServer(nodes(3));
    const QByteArray server = QByteArray("mail-relay.").repeated(15) + "example.com";
    configure(fixture, 1, R"("SMTPServer":")" + server + R"(",")" + QByteArray("VeryLong").repeated(12) + R"(":1)");
    fixture.target(2).settings.name = u"mattermost-enterprise-edition-7c9d8b6f54-x2lqp.europe-west"_s;
    clusters.add(fixture);
    open();
    click("compareAll");
    click("compareFold");
    EXPECT_THAT(rows(), testing::HasSubstr(server.toStdString()));
    for (const auto &[size, scale] : {std::pair(QSize(800, 600), 1), {{1280, 800}, 1}, {{1920, 1080}, 2}}) {
        theme.setTextScale(scale);
        window().resize(size);
        settle();
        settle();
        EXPECT_THAT(clippedTexts(page()), testing::IsEmpty());
        for (const TextGridView *view : page().findChildren<TextGridView *>())
            expectWhole(*view);
    }
}

TEST_F(ComparePageTest, ExportsWhatTheFilterLeavesAndWhatWasNotCompared)
{
    clusters.add(withOddMailServer(nodes(3)));
    open();
    child<QLineEdit>("compareFilter").setText(u"sql !driver !source"_s);
    EXPECT_TRUE(child<QLabel>("compareNoSettings").text().endsWith(u"matches under All."_s));
    click("compareAll");
    prompts.filesToSave = {scratch.filePath(u"a.md"_s), scratch.filePath(u"a.md/b.csv"_s)};
    click("compareExport");
    QFile file(scratch.filePath(u"a.md"_s));
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    EXPECT_THAT(file.readAll().toStdString(),
                testing::AllOf(testing::HasSubstr("MaxIdleConns | 20 | 20 | 20 | same |"),
                               testing::HasSubstr("Secret or withheld"), testing::Not(testing::HasSubstr("SMTP"))));
    click("compareExport");
    EXPECT_EQ(prompts.errors.size(), 1U);
    press(Qt::Key_Escape);
    EXPECT_THAT(rows(), testing::HasSubstr("SMTP"));
}

TEST_F(ComparePageTest, FollowsFiftyNodesAndKeepsTheSelectedRow)
{
    const ClusterKey key = clusters.add(withOddMailServer(nodes(50)));
    open();
    table().setCurrentIndex(table().model()->index(0, 0));
    configure(clusters.fixture(key), 40, R"("EnableSMTPAuth":true,"SMTPServer":"smtp.example.com")");
    clusters.publish(key);
    ASSERT_TRUE(waitFor([this] { return table().grid().rows.size() == 2; }));
    EXPECT_EQ(table().currentIndex().data().toString(), u"EmailSettings.SMTPServer"_s);
    EXPECT_THAT(rows(), testing::HasSubstr("EnableSMTPAuth,not set,not set,true,"));
}

TEST_F(ComparePageTest, OverTimeListsEachChangeOnceNewestFirst)
{
    using Kind = HistoryEvent::Kind;
    const qint64 at = clock.utc().addSecs(-600).toMSecsSinceEpoch();
    const QJsonObject upgrade{{u"from"_s, u"10.5.0"_s}, {u"to"_s, u"10.11.2"_s}};
    series.events = {{at, Kind::WatchStarted, {}, {}},
                     {at + 1, Kind::VersionChange, u"app1"_s, upgrade},
                     {at + 2, Kind::VersionChange, u"app2"_s, upgrade},
                     {at + 3, Kind::Restart, u"app3"_s, {}}};
    clusters.seriesOfAll = &series;
    clusters.add(nodes(3));
    open();
    click("compareTime");
    ASSERT_EQ(table().grid().rows.size(), 2U);
    EXPECT_TRUE(table().grid().rows[0].isHeading);
    EXPECT_THAT(rows(), testing::HasSubstr("Version,10.5.0,10.11.2,app1 and app2"));
    EXPECT_TRUE(child<QWidget>("compareGaps").property("text").toString().startsWith(u"Configuration: not read"));
}

TEST_F(ComparePageTest, OverTimeShowsBothValuesUnlessTheyAreHidden)
{
    const QJsonObject facts{
        {u"keys"_s, QJsonArray{u"TeamSettings.MaxUsersPerTeam"_s, u"EmailSettings.SMTPUsername"_s}},
        {u"values"_s, QJsonObject{{u"TeamSettings.MaxUsersPerTeam"_s, QJsonArray{u"50"_s, u"99"_s}}}}};
    series.events = {
        {clock.utc().addSecs(-60).toMSecsSinceEpoch(), HistoryEvent::Kind::ConfigChange, u"app1"_s, facts}};
    clusters.seriesOfAll = &series;
    clusters.add(nodes(3));
    open();
    click("compareTime");
    EXPECT_THAT(rows(), testing::HasSubstr("TeamSettings.MaxUsersPerTeam,50,99,app1"));
    EXPECT_THAT(rows(), testing::HasSubstr("EmailSettings.SMTPUsername,hidden,"));
    child<QLineEdit>("compareFilter").setText(u"smtp"_s);
    ASSERT_EQ(table().grid().rows.size(), 2U);
    EXPECT_TRUE(table().grid().rows[0].isHeading);
}

TEST_F(ComparePageTest, OneServerIsOnlyComparedOverTime)
{
    const ClusterKey many = clusters.add(nodes(3));
    const ClusterKey one = clusters.add(nodes(1, u"small"_s));
    window().shell().showCluster(one);
    open();
    EXPECT_FALSE(child<QAbstractButton>("compareNodes").isVisible());
    EXPECT_TRUE(child<QAbstractButton>("compareTime").isChecked());
    window().shell().showCluster(many);
    awaitSheet();
    EXPECT_TRUE(child<QAbstractButton>("compareNodes").isVisible());
    EXPECT_TRUE(child<QAbstractButton>("compareNodes").isChecked());
}

TEST_F(ComparePageTest, ComparesTwoBundlesWithoutAClusterAndNamesTheOneThatItCannotRead)
{
    ASSERT_TRUE(saveFile(scratch.filePath(u"cut.zip"_s), "PK\3\4"));
    prompts.filesToOpen = {packet(u"a"_s, "11.5.0", R"({"SqlSettings":{"MaxIdleConns":20}})"),
                           scratch.filePath(u"cut.zip"_s),
                           packet(u"b"_s, "11.6.0", R"({"SqlSettings":{"MaxIdleConns":50}})")};
    open();
    EXPECT_THAT(emptyText(), testing::StartsWith("No cluster is open"));
    click("compareBundles");
    click("compareBefore");
    click("compareAfter");
    EXPECT_THAT(emptyText(), testing::StartsWith("Cannot read cut.zip"));
    child<QPushButton>("compareAfter").click();
    EXPECT_TRUE(page().isReading());
    awaitSheet();
    EXPECT_THAT(rows(), testing::HasSubstr("SqlSettings.MaxIdleConns,20,50,app1 and app2"));
    EXPECT_TRUE(child<TextGridView>("compareSoftware").grid().toCsv().contains(u"Version,11.5.0,11.6.0,"_s));
}

} // namespace
