// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What users do, on the board and in Trends: from a real server's recording, and from the built-in cluster.
#include "history/samples/ObservationSamples.h"
#include "live/faults/WatchedDemo.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "support/WholeWindow.h"
#include "ui/charts/TimeChart.h"
#include "ui/incidents/IncidentChart.h"
#include "ui/models/RecordedCluster.h"
#include "ui/models/board/UsersModel.h"
#include "ui/pages/BoardPage.h"
#include "ui/trends/TrendsPage.h"
#include "ui/widgets/Speech.h"

#include <QAbstractButton>
#include <QApplication>
#include <QKeyEvent>
#include <QProcess>
#include <QScrollBar>
#include <QSettings>
#include <QTableView>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::ContainsRegex;

class UsersTest : public testing::Test
{
protected:
    void open(OpenClusters &clusters)
    {
        window = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = clusters,
                                                                .theme = theme,
                                                                .prompts = prompts,
                                                                .settings = settings,
                                                                .extraMenus = {},
                                                                .tryBuiltIn = {}});
        window->resize(1280, 800);
        window->show();
        settle();
    }
    template <class T>
    T &child(const char *name)
    {
        T *found = window->findChild<T *>(QString::fromLatin1(name));
        if (!found)
            throw std::runtime_error(name);
        return *found;
    }
    /// Opens it if it was never shown.
    QTableView &table()
    {
        if (!window->findChild<QTableView *>(u"boardUsers"_s)) {
            child<QAbstractButton>("boardUsersCard.details").click();
            child<QAbstractButton>("boardUsersCard.details").click();
        }
        return child<QTableView>("boardUsers");
    }
    UsersModel &users() { return *qobject_cast<UsersModel *>(table().model()); }
    int rowOf(const char *id) { return users().rowOf(figures::OfActivity + QLatin1StringView(id)); }
    std::string spoken(const char *id, int column)
    {
        return users().index(rowOf(id), column).data(Qt::AccessibleTextRole).toString().toStdString();
    }
    void enter(const char *id)
    {
        table().setCurrentIndex(users().index(rowOf(id), 0));
        QKeyEvent key(QEvent::KeyPress, Qt::Key_Return, {});
        QApplication::sendEvent(&table(), &key);
    }

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ScriptedPrompts prompts;
    FakeClock clock;
    FixtureClusters fixtures{clock};
    std::unique_ptr<RecordedCluster> recording;
    std::unique_ptr<MainWindow> window;
};

TEST_F(UsersTest, ARealSlowUploadShowsAtItsMomentAndLeadsToItsCharts)
{
    QProcess xz;
    xz.setStandardOutputFile(scratch.filePath(u"recording"_s));
    xz.start(u"xz"_s, {u"-dc"_s, dataPath(u"mattermost/faults/s3-slow.recording.xz"_s)});
    ASSERT_TRUE(xz.waitForFinished());
    recording = std::make_unique<RecordedCluster>(scratch.filePath(u"recording"_s), clock);
    const Job loading = recording->load([](const Result<void> &) {});
    ASSERT_TRUE(waitFor([&] { return !recording->keys().empty() && recording->readTo() == recording->end(); }, 1min));
    open(*recording);
    const QDateTime begin = recording->outline().first->utc;
    const auto goTo = [&](const QDateTime &moment) {
        recording->setMoment(moment);
        EXPECT_TRUE(waitFor([&] { return !recording->isPending(); }, 1min));
        child<BoardPage>("board").tick();
    };
    goTo(begin);
    do {
        ASSERT_TRUE(recording->canGoOn());
        goTo(recording->moment().addSecs(20));
    } while (spoken("upload", UsersModel::Name) != "Upload, Slow");
    goTo(recording->moment().addSecs(15));
    EXPECT_TRUE(table().isVisible());
    EXPECT_THAT(spoken("upload", UsersModel::MeanTime), ContainsRegex("Mean time: [5-9]\\.. s"));
    EXPECT_EQ(spoken("read", UsersModel::Name), "Read, Ok");
    EXPECT_EQ(spoken("mail", UsersModel::Course), "Shows only in the logs.");
    EXPECT_TRUE(waitFor([&] { return !users().course(rowOf("read")).isEmpty(); }));
    EXPECT_LT(users().course(rowOf("read")).value(0).value(0).x(), 0.7) << "a few minutes fill the width";
    EXPECT_FALSE(table().isRowHidden(rowOf("upload")));
    EXPECT_TRUE(table().isRowHidden(rowOf("read")));
    EXPECT_TRUE(child<QWidget>("boardTrend").isVisible());
    EXPECT_EQ(child<QWidget>("boardTrend").accessibleName(), u"Goroutines"_s);

    enter("upload");
    const auto &charts = child<TrendsPage>("trends").charts();
    ASSERT_TRUE(waitFor([&] { return charts.size() == 3 && charts.back()->content().lines.size() == 1; }));
    EXPECT_EQ(charts.back()->content().lines[0].name, u"Upload"_s);
    EXPECT_GT(charts.back()->content().lines[0].points.back().mean, 5000);

    window->showPage(u"board"_s);
    goTo(begin);
    settle();
    EXPECT_EQ(spoken("upload", UsersModel::MeanTime), "");
    EXPECT_TRUE(users().course(rowOf("read")).isEmpty());
}

TEST_F(UsersTest, TheHeaderDoesNotSayHealthyWhileAProblemIsUnconfirmed)
{
    WatchedDemo watched(3, false);
    watched.runUntil(20s, [] { return false; });
    ASSERT_TRUE(watched.demo.inject(u"gossip-alone"_s).ok());
    ASSERT_TRUE(watched.runUntil(1min, [&watched] {
        return watched.state().confirmedState() == State::Ok && watched.snapshot()->state >= State::Warning;
    }));
    const ClusterKey key = fixtures.add(ClusterFixture(u"production"_s, 3, clock), scratch.filePath(u"chat.json"_s));
    open(fixtures);
    fixtures.publish(key, watched.snapshot());
    const Headline line = Headline::of(window->timeline(), key);
    EXPECT_EQ(line.verdict, u"Checking a possible problem."_s);
    EXPECT_EQ(line.state, State::Unknown);
}

TEST_F(UsersTest, UsersAreOneLineUntilTheUserAsksOrThereIsRoom)
{
    WatchedDemo watched(3, false);
    watched.runUntil(50s, [] { return false; });
    const ClusterKey key = fixtures.add(ClusterFixture(u"production"_s, 3, clock), scratch.filePath(u"chat.json"_s));
    const auto showsUsers = [&](const ClusterStatePtr &state) {
        fixtures.publish(key, state);
        child<BoardPage>("board").tick();
        return table().isVisible();
    };
    open(fixtures);
    EXPECT_FALSE(showsUsers(watched.snapshot()));
    EXPECT_THAT(speech::textIn(child<QWidget>("boardUsersCard")).toStdString(), ContainsRegex("Working: Log in, Read"));
    EXPECT_TRUE(child<QWidget>("boardTrend").isVisible());
    window->resize(1920, 1080);
    settle();
    EXPECT_TRUE(table().isVisible() && child<QWidget>("boardTrend").isVisible());
    window->resize(1280, 800);
    settle();
    child<QAbstractButton>("boardUsersCard.details").click();
    ASSERT_TRUE(showsUsers(watched.snapshot()));
    settle();
    EXPECT_EQ(table().verticalScrollBar()->maximum(), 0) << "no row is cut";
    EXPECT_THAT(spoken("live", UsersModel::Course), ContainsRegex("[0-9] connection"));
    EXPECT_THAT(Headline::of(window->timeline(), key).facts.last().toStdString(),
                ContainsRegex("[0-9] requests a second"));
    EXPECT_TRUE(activityFigures(*watched.snapshot(), watched.snapshot()->utc).empty()) << "once in each interval";

    EXPECT_EQ(spoken("mail", UsersModel::Course), "Shows only in the logs.") << "nothing keeps them from being read";

    EXPECT_TRUE(showsUsers(fixtures.fixture(key).goroutineLeak(2).state()));
    EXPECT_EQ(spoken("post", UsersModel::Course), "No figures");
    EXPECT_THAT(speech::textIn(child<QWidget>("boardUsersCard")).toStdString(), ContainsRegex("metrics"));

    ClusterFixture denied(u"production"_s, 3, clock);
    denied.target(0).facts.log.status = LogFact::Status::NoAccess;
    showsUsers(denied.state());
    EXPECT_EQ(spoken("mail", UsersModel::Course), "Shows only in the logs. Allow reading them");
    Link link;
    const QObject context;
    QObject::connect(&child<BoardPage>("board"), &Page::wanted, &context, [&link](const Link &to) { link = to; });
    enter("mail");
    EXPECT_EQ(link.page, u"setup"_s);
    EXPECT_EQ(link.search, u"hosts"_s);
}

TEST_F(UsersTest, ASmallSiteShowsWhatWorkedLastAndWhereItWasSeen)
{
    WatchedDemo watched(1, true, u"mattermost-free"_s);
    watched.runUntil(30s, [] { return false; });
    const ClusterKey key = fixtures.add(ClusterFixture(u"chat"_s, 1, clock));
    open(fixtures);
    fixtures.publish(key, watched.snapshot());
    child<BoardPage>("board").tick();
    ASSERT_TRUE(users().isSmall());
    EXPECT_TRUE(table().isColumnHidden(UsersModel::PerMinute));
    EXPECT_THAT(spoken("post", UsersModel::LastWorked), ContainsRegex("[0-9] s ago"));
    EXPECT_THAT(spoken("post", UsersModel::SeenIn), ContainsRegex("est post"));
    EXPECT_THAT(spoken("webapp", UsersModel::SeenIn), ContainsRegex("est request"));
    EXPECT_FALSE(users().marks(rowOf("post")).empty());
    EXPECT_EQ(rowOf("search"), -1);
}

TEST_F(UsersTest, AnIncidentChartsTheActivitiesOfItsEffects)
{
    Incident cause;
    cause.code = Code::DatabaseBlocked;
    cause.openedAt = clock.utc();
    Incident effect = cause;
    effect.code = Code::ActivityFailing;
    effect.evidence = Evidence{.subject = {.activity = u"post"_s}};
    const auto [charted, activities] = IncidentChart::subjectOf({{}, cause, {effect}});
    EXPECT_EQ(activities.targets, QStringList{u"activity:post"_s});
    EXPECT_EQ(trends::chartsAbout(charted, activities).first(), figures::Failed);
}

} // namespace
} // namespace rollcall::test
