// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"

#include "history/ClusterHistory.h"
#include "support/ClippedText.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"
#include "ui/charts/TimeChart.h"
#include "ui/pages/IncidentsPage.h"
#include "ui/widgets/Announcer.h"
#include "ui/widgets/IncidentStrip.h"
#include "ui/widgets/Speech.h"

#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFile>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QScrollArea>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class IncidentsPageTest : public WindowTest
{
protected:
    IncidentsPageTest()
    {
        key = clusters.add(nodes(3));
        history = std::make_unique<ClusterHistory>(scratch.filePath(u"history"_s), *clusters.state(key)->file, clock);
        QObject::connect(history.get(), &ClusterHistory::maintenanceChanged, history.get(),
                         [this] { isLoaded = true; });
        EXPECT_TRUE(waitFor([&] { return isLoaded; }));
        clusters.keptHistory = history.get();
    }
    ~IncidentsPageTest() override { owned.reset(); }

    void publish(std::vector<Finding> findings, int seconds)
    {
        clock.advance(std::chrono::seconds(seconds));
        ClusterState state = *clusters.state(key);
        state.isFirstSweep = false;
        state.at = clock.now();
        state.utc = clock.utc();
        for (Finding &finding : findings) {
            if (!finding.since.isValid())
                finding.since = state.utc;
        }
        state.findings = std::move(findings);
        history->published(std::make_shared<const ClusterState>(std::move(state)));
    }
    static Finding dead(int target)
    {
        return {Code::NodeUnreachable,
                Severity::Critical,
                {TargetId{target}},
                Evidence{.answer = {.kind = u"refused"_s}},
                {}};
    }
    IncidentsPage &open()
    {
        window();
        press(Qt::Key_I, Qt::ControlModifier);
        return *window().findChild<IncidentsPage *>();
    }
    QListView &table() { return child<QListView>("incidentTable"); }
    QString story() { return speech::textIn(*child<QScrollArea>("incidentDetails").widget()); }
    /// Rows are counted without the summary.
    int firstRow() { return table().model()->index(0, 0).data() == u"Summary"_s ? 1 : 0; }
    QString cell(int row, int column) { return table().model()->index(firstRow() + row, column).data().toString(); }
    void showsRows(int count)
    {
        EXPECT_TRUE(waitFor([&] { return table().model()->rowCount() == firstRow() + count; }));
        settle();
    }

    SyntheticSeries source;
    bool isLoaded = false;
    ClusterKey key;
    std::unique_ptr<ClusterHistory> history;
};

TEST_F(IncidentsPageTest, SaysWhatWouldBeThere)
{
    open();
    EXPECT_TRUE(waitFor([&] { return cell(-1, IncidentsModel::When) == u"0 incidents"; }));
    EXPECT_FALSE(child<QPushButton>("acknowledgeIncident").isEnabled());
    clusters.keptHistory = nullptr;
    child<QComboBox>("incidentsSpan").setCurrentIndex(0);
    EXPECT_EQ(child<QLabel>("incidentsEmpty").text(), u"No history is kept for this cluster."_s);
}

TEST_F(IncidentsPageTest, ShowsWhatHappenedAndHowLong)
{
    publish({dead(2)}, 1);
    publish({dead(2)}, 100);
    open();
    showsRows(1);
    EXPECT_TRUE(cell(0, IncidentsModel::What).contains(u"app3"_s)) << cell(0, 0).toStdString();
    EXPECT_TRUE(cell(0, IncidentsModel::When).endsWith(u"100 s"));
    EXPECT_TRUE(story().contains(u"What to do"));
    publish({}, 60);
    publish({}, 60);
    EXPECT_TRUE(waitFor([&] { return cell(0, IncidentsModel::Standing) == u"Critical"; }));
    EXPECT_EQ(cell(0, IncidentsModel::What), u"app3 was down");
    EXPECT_FALSE(table().currentIndex().data(TextTable::SeverityRole).isValid());
    for (const QString &said : {u"Lasted. 2 min 40 s"_s, u"Last reported as: “app3 is down"_s, u"The incident ended"_s})
        EXPECT_TRUE(story().contains(said)) << story().toStdString();
    for (const QString &unsaid : {u"node.unreachable"_s, u"kind:"_s, u"What to do"_s})
        EXPECT_FALSE(story().contains(unsaid)) << story().toStdString();
    child<QComboBox>("incidentsSpan").setCurrentIndex(0);
    showsRows(0);
}

TEST_F(IncidentsPageTest, WhatComesAndGoesIsShownAsAStrip)
{
    publish({dead(2)}, 1);
    open();
    showsRows(1);
    auto &strip = child<IncidentStrip>("incidentCourse");
    EXPECT_FALSE(strip.isVisible()) << "it was there all the time";
    for (int i = 0; i < 8; ++i)
        publish(i % 2 == 0 ? std::vector<Finding>{} : std::vector<Finding>{dead(2)}, 20);
    clock.advance(std::chrono::seconds(10)); // how long it has been there this time
    window().findChild<IncidentsPage *>()->tick();
    ASSERT_TRUE(waitFor([&] { return strip.isVisible() && strip.course().spans.size() == 9; }));
    EXPECT_TRUE(cell(0, IncidentsModel::Standing).contains(u"Comes and goes"_s));
    EXPECT_EQ(strip.accessibleName(),
              u"Occurred 5 time(s) since "_s + strip.course().begin + u", gone for 80 s of 3 min"_s);
    EXPECT_TRUE(story().contains(u"Times. 5"));
    // While it was there the block is high, while it was away there is a line alone.
    settle();
    const QImage image = strip.grab().toImage();
    const auto height = [&image](double place) {
        const int x = static_cast<int>(place * image.width());
        int coloured = 0;
        for (int y = 0; y < image.height() / 2; ++y)
            coloured += image.pixelColor(x, y) != image.pixelColor(0, image.height() - 1) ? 1 : 0;
        return coloured;
    };
    const std::vector<IncidentTimeline::Span> &spans = strip.course().spans;
    const double there = spans[2].from + 0.002;
    const double away = spans[1].from + 0.02;
    EXPECT_GT(height(there), 3 * height(away));
}

TEST_F(IncidentsPageTest, NothingIsCutInANarrowWindowOrWithLargeText)
{
    publish({dead(2)}, 1);
    IncidentsPage &page = open();
    showsRows(1);
    const auto rowHeight = [this] { return table().visualRect(table().currentIndex()).height(); };
    const int plain = rowHeight();
    const QString reason = u"<b>The switch of rack 17</b> is being replaced, ask in the server room"_s;
    history->acknowledge(history->openIncidents().front().id, {u"admin"_s, reason, clock.utc(), {}});
    EXPECT_TRUE(waitFor([&] { return story().contains(reason) && rowHeight() > plain; }));
    EXPECT_TRUE(table().currentIndex().data(Qt::AccessibleTextRole).toString().startsWith(u"Critical: app3 is down"));
    for (const int scale : {1, 2}) {
        theme.setTextScale(scale);
        window().resize(640 * scale, 600);
        settle();
        page.tick();
        EXPECT_TRUE(waitFor([&] { return clippedTexts(page).isEmpty(); })) << qPrintable(clippedTexts(page).join(u'|'));
        EXPECT_LE(page.width(), 640 * scale);
    }
    theme.setTextScale(1);
}

TEST_F(IncidentsPageTest, AnIncidentIsABandInItsOwnChartAndInTheTrends)
{
    publish({dead(2)}, 1);
    const qint64 began = clock.utc().toMSecsSinceEpoch();
    publish({}, 60);
    publish({}, 120);
    for (qint64 at = began - 120'000; at < began + 180'000; at += 15'000)
        source.add(u"app1"_s, u"goroutines"_s, at, 400);
    clusters.seriesOfAll = &source;
    const auto hasBand = [&] {
        const auto *chart = window().currentPage()->findChild<TimeChart *>();
        return chart && chart->content().from < began &&
               chart->content().incidents == std::vector<IncidentBand>{{began, began + 60'000, Severity::Critical}};
    };
    open().select(1);
    EXPECT_TRUE(waitFor(hasBand));
    window().showPage(u"trends"_s);
    EXPECT_TRUE(waitFor(hasBand));
}

TEST_F(IncidentsPageTest, IsAcknowledgedByKeyWithAReasonAndAnEnd)
{
    publish({dead(1)}, 1);
    open();
    showsRows(1);
    press(Qt::Key_A); // a button that is pressed by key looks pressed for a moment first
    QDialog *dialog = nullptr;
    ASSERT_TRUE(waitFor([&] { return (dialog = window().findChild<QDialog *>(u"acknowledge"_s)) != nullptr; }));
    QPushButton *confirm = dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Ok);
    EXPECT_FALSE(confirm->isEnabled()) << "a reason is needed";
    dialog->findChild<QLineEdit *>(u"reason"_s)->setText(u"disk is being replaced"_s);
    confirm->click();
    settle();
    const Incident incident = history->openIncidents().at(0);
    ASSERT_TRUE(incident.acknowledgement.has_value());
    EXPECT_EQ(incident.acknowledgement->until, clock.utc().addSecs(3600));
    EXPECT_TRUE(waitFor([&] { return cell(0, IncidentsModel::Standing).contains(u"disk is being replaced"_s); }));
}

TEST_F(IncidentsPageTest, OffersMaintenanceAndClaimsNothingBeforeTheStoreAnswers)
{
    IncidentsPage &page = open();
    page.showCluster({});
    EXPECT_FALSE(child<QPushButton>("editMaintenance").isEnabled());
    page.showCluster(key);
    EXPECT_TRUE(child<QPushButton>("editMaintenance").isEnabled());
    EXPECT_EQ(child<QLabel>("incidentsEmpty").text(), QString());
    EXPECT_EQ(child<QLabel>("changesEmpty").text(), QString());
    settle();
    EXPECT_TRUE(waitFor([&] { return firstRow() == 1; }));
}

TEST_F(IncidentsPageTest, DropsTheIncidentsOfTheLastClusterBeforeTheStoreAnswers)
{
    publish({dead(1)}, 1);
    IncidentsPage &page = open();
    showsRows(1);
    page.showCluster(key);
    EXPECT_EQ(table().model()->rowCount(), 2);
    page.showCluster(clusters.add(nodes(2, u"staging"_s)));
    EXPECT_EQ(table().model()->rowCount(), 0);
    EXPECT_FALSE(child<QPushButton>("acknowledgeIncident").isEnabled());
}

TEST_F(IncidentsPageTest, MaintenanceAskedForBeforeTheStoreAnswersOpensOnceWithTheStoredWindows)
{
    MaintenanceWindow stored;
    stored.id = u"kernel"_s;
    stored.from = clock.utc();
    stored.to = clock.utc().addDays(1);
    history->setMaintenance({stored});
    clusters.keptHistory = nullptr;
    history.reset();
    IncidentsPage &page = open();

    history = std::make_unique<ClusterHistory>(scratch.filePath(u"history"_s), *clusters.state(key)->file, clock);
    clusters.keptHistory = history.get();
    page.editMaintenance();
    page.editMaintenance();
    settle();
    EXPECT_EQ(child<QListWidget>("windows").count(), 1);
    history->setMaintenance({});
    EXPECT_EQ(window().findChildren<QDialog *>(u"maintenance"_s).size(), 1);
}

TEST_F(IncidentsPageTest, SaysThatNothingIsWrongOnlyOnceTheOpenIncidentsAreRead)
{
    IncidentsPage &page = open();
    child<QComboBox>("incidentsSpan").setCurrentIndex(0);
    page.showCluster({});
    history = std::make_unique<ClusterHistory>(scratch.filePath(u"other"_s), *clusters.state(key)->file, clock);
    clusters.keptHistory = history.get();
    page.showCluster(key);
    EXPECT_EQ(child<QLabel>("incidentsEmpty").text(), QString());
    settle();
    EXPECT_TRUE(child<QLabel>("incidentsEmpty").text().startsWith(u"Nothing is wrong now"_s));
}

TEST_F(IncidentsPageTest, KeepsAMaintenanceWindow)
{
    open();
    child<QPushButton>("editMaintenance").click();
    settle();
    auto *dialog = window().findChild<QDialog *>(u"maintenance"_s);
    ASSERT_NE(dialog, nullptr);
    auto *add = dialog->findChild<QPushButton *>(u"addWindow"_s);
    EXPECT_FALSE(add->isEnabled());
    dialog->findChild<QLineEdit *>(u"windowReason"_s)->setText(u"new kernel"_s);
    dialog->findChild<QComboBox *>(u"windowTarget"_s)->setCurrentIndex(1);
    add->click();
    ASSERT_EQ(history->maintenance().size(), 1U);
    EXPECT_EQ(history->maintenance()[0].targets, QStringList{u"app1"_s});
    EXPECT_TRUE(waitFor([&] { return child<QLabel>("maintenanceLine").isVisible(); }));
    auto *windows = dialog->findChild<QListWidget *>(u"windows"_s);
    EXPECT_EQ(windows->currentRow(), 0);
    // Enter in a field adds, and takes nothing away.
    auto *reason = dialog->findChild<QLineEdit *>(u"windowReason"_s);
    reason->setText(u"new disk"_s);
    QTest::keyClick(reason, Qt::Key_Return);
    ASSERT_EQ(history->maintenance().size(), 2U);
    QTest::keyClick(reason, Qt::Key_Return); // without a reason: nothing
    EXPECT_EQ(history->maintenance().size(), 2U);
    windows->setCurrentRow(1);
    clock.advance(std::chrono::seconds(5));
    dialog->findChild<QPushButton *>(u"removeWindow"_s)->click();
    ASSERT_EQ(windows->count(), 1);
    EXPECT_TRUE(windows->item(0)->text().contains(u"new kernel"));
    EXPECT_EQ(history->maintenance().at(1).to, clock.utc());
    EXPECT_EQ(windows->currentRow(), 0);
}

TEST_F(IncidentsPageTest, LargeTextSqueezesNoFieldOfTheMaintenanceDialog)
{
    theme.setTextScale(2);
    open();
    child<QPushButton>("editMaintenance").click();
    settle();
    const auto *dialog = window().findChild<QDialog *>(u"maintenance"_s);
    ASSERT_NE(dialog, nullptr);
    for (const QString &name : {u"windowTarget"_s, u"windowFrom"_s, u"windowRepeat"_s, u"windowReason"_s}) {
        const auto *field = dialog->findChild<QWidget *>(name);
        EXPECT_GE(field->height(), field->sizeHint().height()) << name.toStdString();
    }
    theme.setTextScale(1);
}

TEST_F(IncidentsPageTest, SavesTheReportOfTheSelectedIncident)
{
    publish({dead(1)}, 1);
    history->acknowledge(history->openIncidents().at(0).id, {u"admin"_s, u"new disk"_s, clock.utc(), {}});
    open();
    showsRows(1);
    for (const auto &[name, start] : {std::pair(u"r.html"_s, "<!DOCTYPE html>"), {u"r.md"_s, "# app2 is down"}}) {
        QFile file(scratch.filePath(name));
        prompts.filesToSave.push_back(file.fileName());
        child<QPushButton>("reportOfIncident").click();
        ASSERT_TRUE(waitFor([&] { return file.exists(); }));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        EXPECT_TRUE(text.startsWith(start) && text.contains("new disk")) << text.toStdString();
    }
    prompts.filesToSave.push_back(scratch.filePath(u"no/such/folder.html"_s));
    child<QPushButton>("reportOfIncident").click();
    EXPECT_TRUE(waitFor([&] { return prompts.errors.size() == 1; }));
}

TEST_F(IncidentsPageTest, TheSummaryIsSelectedUnlessAnIncidentIsOpen)
{
    const auto selects = [this](int row) { return waitFor([&] { return table().currentIndex().row() == row; }); };
    IncidentsPage &page = open();
    EXPECT_TRUE(selects(0));
    window().showPage(u"board"_s);
    publish({dead(0)}, 1);
    open();
    EXPECT_TRUE(selects(1));
    child<QComboBox>("incidentsSpan").setCurrentIndex(0);
    page.reveal({.page = page.id(), .search = u"summary"_s});
    EXPECT_TRUE(selects(0));
    EXPECT_EQ(cell(-1, IncidentsModel::When), u"1 incident");
    EXPECT_EQ(child<QComboBox>("incidentsSpan").currentText(), u"Last 30 days");

    QFile file(scratch.filePath(u"summary.md"_s));
    prompts.filesToSave.push_back(file.fileName());
    child<QPushButton>("reportOfIncident").click();
    ASSERT_TRUE(waitFor([&] { return file.exists(); }) && file.open(QIODevice::ReadOnly));
    EXPECT_TRUE(file.readAll().contains("app1 is down"));
}

TEST_F(IncidentsPageTest, ExportsWhatIsShown)
{
    publish({dead(0)}, 1);
    open();
    showsRows(1);
    for (const QString &name : {u"i.csv"_s, u"i.json"_s, u"i.md"_s}) {
        const QString path = scratch.filePath(name);
        prompts.filesToSave.push_back(path);
        child<QPushButton>("exportIncidents").click();
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::ReadOnly)) << name.toStdString();
        EXPECT_TRUE(file.readAll().contains("node.unreachable")) << name.toStdString();
    }
}

} // namespace
