// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What each release stored for its users opens whole. See tests/data/released/README.md.
#include "Shape.h"
#include "StoredFixture.h"

#include "base/Utc.h"
#include "bundle/archive/ArchiveReader.h"
#include "history/ClusterHistory.h"
#include "history/HistoryFolders.h"
#include "history/recording/FlightRecorder.h"
#include "incidents/IncidentJson.h"
#include "notify/NotifySettings.h"
#include "support/FixtureClusters.h"
#include "support/ScriptedPrompts.h"
#include "support/WaitFor.h"
#include "trust/Agreements.h"
#include "trust/HostAgreement.h"
#include "trust/TrustPlan.h"
#include "ui/FileOpener.h"
#include "ui/Languages.h"
#include "ui/MainWindow.h"
#include "ui/models/SavedSession.h"
#include "ui/pages/BoardPage.h"
#include "ui/theme/Theme.h"
#include "watch/replay/Replay.h"

#include <QApplication>
#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSettings>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

/// The number of answers and of states in a recording.
std::pair<int, int> contentOf(const QString &recording)
{
    const auto replay = Replay::open(recording);
    if (!replay) {
        ADD_FAILURE() << replay.error().message.toStdString();
        return {};
    }
    int answers = 0;
    int states = 0;
    replay.value()->setListener([&answers](const Observation &, const QString &, const QDateTime &) { ++answers; });
    Result<bool> went = replay.value()->next();
    for (; went && went.value(); went = replay.value()->next())
        ++states;
    EXPECT_TRUE(went.ok()) << went.error().message.toStdString();
    return {answers, states};
}

class Stored : public StoredFixture
{
protected:
    /// A file of the bundle, which the release made of the same history.
    QByteArray bundled(const QString &path) const
    {
        const auto archive = openArchive(files.copy(u"bundle.zip"_s));
        const Result<QByteArray> content = archive ? archive.value()->read(path) : archive.error();
        EXPECT_TRUE(content.ok()) << content.error().message.toStdString();
        return content ? content.value() : QByteArray();
    }

    std::unique_ptr<ClusterHistory> history()
    {
        files.copyHistory();
        const ClusterFile file = cluster();
        const QString found =
            historyfolders::ofFile(files.filePath(u"history"_s), file, files.filePath(u"production.json"_s));
        return std::make_unique<ClusterHistory>(found, file, clock);
    }

    /// Waits for the result that `ask` passes to its callback.
    template <class T, class Ask>
    static T awaited(Ask ask)
    {
        QObject context;
        std::optional<T> result;
        ask(&context, [&result](T &&given) { result = std::move(given); });
        EXPECT_TRUE(waitFor([&result] { return result.has_value(); }));
        return result.value_or(T());
    }

    QStringList clusterFiles() const
    {
        const QStringList first{u"production.json"_s, u"everything.json"_s};
        return isFirstRelease() ? first : first + QStringList{u"kubernetes.json"_s};
    }
    void TearDown() override { qunsetenv("KUBECONFIG"); }
};
INSTANTIATE_TEST_SUITE_P(Release, Stored, testing::ValuesIn(releases()), releaseName);

TEST_P(Stored, ClusterFilesKeepEveryValue)
{
    for (const QString &name : clusterFiles()) {
        const ClusterFile file = cluster(name);
        EXPECT_EQ(QJsonDocument::fromJson(file.toJson()).toJson(), QJsonDocument::fromJson(files.read(name)).toJson());
    }
}

TEST_P(Stored, AgreementsStillCoverTheirClusters)
{
    const Agreements agreements(files.move(u"agreements.json"_s));
    EXPECT_EQ(agreements.trouble(), QString());
    if (!isFirstRelease())
        qputenv("KUBECONFIG", QFile::encodeName(files.copy(u"kubeconfig"_s)));
    for (const QString &name : clusterFiles()) {
        const std::vector<Agreement> needed = agreementsFor(cluster(name));
        EXPECT_FALSE(needed.empty());
        for (const Agreement &agreement : needed) {
            // Whoever changes what is run on a host has to ask again.
            EXPECT_TRUE(agreements.covers(agreement) || agreement.kind == Agreement::Kind::Commands)
                << agreement.name.toStdString() << " to " << agreement.to.host.toStdString();
        }
    }
}

TEST_P(Stored, AgreementsStillCoverTheirCommands)
{
    const Agreements agreements(files.move(u"agreements.json"_s));
    ClusterFile file = cluster(u"everything.json"_s);

    file.ssh.proxy.clear(); // nothing was agreed for the proxy
    ASSERT_EQ(hostAgreementsFor(file).size(), 2U);
    const QRegularExpression released(QString::fromLatin1(release.agreedCommands));
    // No release read these files, so they are asked for along with the changed commands.
    const QRegularExpression withoutNewFiles(
        u"^(?!.*(deployment.toml|gitlab.rb|production_json|db-migrate|/(gitaly|praefect|postgresql|redis|reconfigure)/))"_s);
    for (const Agreement &added : awaitedHostAgreements(file, agreements))
        EXPECT_EQ(added.name.split(u'\n').filter(released).filter(withoutNewFiles), QStringList());

    if (!isFirstRelease()) {
        const ClusterFile nginx = cluster(u"nginx.json"_s);
        EXPECT_EQ(hostAgreementsFor(nginx).size(), 2U);
        EXPECT_TRUE(awaitedHostAgreements(nginx, agreements).empty());
        EXPECT_TRUE(awaitedHostAgreements(file, agreements).empty());
    }

    for (Node &node : file.nodes) {
        node.install = node.install.value_or(InstallSettings());
        node.install->service = u"renamed"_s;
    }
    const std::vector<Agreement> awaited = awaitedHostAgreements(file, agreements);
    ASSERT_EQ(awaited.size(), 2U);
    QStringList commands = awaited.front().name.split(u'\n').filter(released).filter(withoutNewFiles);
    // No release had these, so they are asked for along with the changed ones.
    commands.removeIf([](const QString &each) {
        return each.contains(u"_TRANSPORT=kernel") || each.contains(u"-C java") || each.contains(u"notifications.log");
    });
    EXPECT_EQ(commands.filter(u"renamed"_s), commands);
}

TEST_P(Stored, HistoryHasEverySampleAndEvent)
{
    const auto kept = history();
    const QJsonValue window = QJsonDocument::fromJson(bundled(u"manifest.json"_s))[u"window"_s];
    SeriesQuery query{.keys = {},
                      .from = timeOf(window[u"from"_s].toString()).toMSecsSinceEpoch(),
                      .to = timeOf(window[u"to"_s].toString()).toMSecsSinceEpoch(),
                      .columns = 336};
    for (const SeriesInfo &series : awaited<std::vector<SeriesInfo>>(
             [&](QObject *context, auto done) { kept->series().catalogue(done).keepIn(context); }))
        query.keys.push_back(series.key);
    const auto answer =
        awaited<SeriesAnswer>([&](QObject *context, auto done) { kept->series().read(query, done).keepIn(context); });

    QStringList rows;
    for (const SeriesLine &line : answer.lines) {
        for (const SeriesPoint &point : line.points) {
            QStringList cells{line.key.target, line.key.metric,
                              QDateTime::fromMSecsSinceEpoch(point.at, Utc).toString(Qt::ISODate)};
            for (const double value : {point.minimum, point.mean, point.maximum})
                cells.append(QString::number(value, 'g', 8));
            rows.append(cells.join(u','));
        }
    }
    EXPECT_EQ(rows.size(), release.samples);
    EXPECT_EQ(rows, QString::fromUtf8(bundled(u"history/trends.csv"_s)).split(u'\n', Qt::SkipEmptyParts).mid(1));

    std::map<HistoryEvent::Kind, int> events;
    for (const HistoryEvent &event : answer.events)
        ++events[event.kind];
    EXPECT_EQ(events, release.events);
    EXPECT_EQ(kept->troubles(), QStringList());
}

TEST_P(Stored, HistoryHasEveryIncidentAndMaintenanceWindow)
{
    const auto kept = history();
    const qint64 now = clock.utc().toMSecsSinceEpoch();
    QJsonArray incidents;
    for (const Incident &incident : awaited<std::vector<Incident>>(
             [&](QObject *context, auto done) { kept->readIncidents(0, now, 100, done).keepIn(context); }))
        incidents.append(toJson(incident));
    EXPECT_EQ(incidents.size(), release.incidents);
    EXPECT_TRUE(holdsAllOf(incidents, QJsonDocument::fromJson(bundled(u"incidents.json"_s))[u"incidents"_s]))
        << QJsonDocument(incidents).toJson().toStdString();

    EXPECT_TRUE(waitFor([&] { return kept->openIncidents().size() == release.openIncidents; }));
    EXPECT_EQ(kept->troubles(), QStringList());
    if (!release.isOfWindow)
        return;
    ASSERT_TRUE(waitFor([&kept] { return kept->maintenance().size() == 1; }));
    const MaintenanceWindow &window = kept->maintenance().front();
    EXPECT_EQ(window.reason, u"Kernel updates"_s);
    EXPECT_EQ(window.targets, QStringList{u"node1"_s});
    EXPECT_EQ(window.repeat, MaintenanceWindow::Repeat::Weekly);
    EXPECT_TRUE(window.holds(clock.utc(), u"node1"_s));
}

TEST_P(Stored, HistoryHasEveryChangeOfState)
{
    const auto kept = history();
    const qint64 now = clock.utc().toMSecsSinceEpoch();
    const auto changes = awaited<std::vector<StateChange>>(
        [&](QObject *context, auto done) { kept->recorder().readChanges(0, now, 100, done).keepIn(context); });
    ASSERT_EQ(changes.size(), release.changes);
    EXPECT_TRUE(std::ranges::all_of(changes, &StateChange::isWhole));
    const StateChange &outage = changes[changes.size() - (isFirstRelease() ? 3 : 2)]; // newest first
    EXPECT_EQ(outage.before, State::Ok);
    EXPECT_EQ(outage.nodesIn(State::Critical), 1);
    ASSERT_FALSE(outage.state->findings.empty());
    EXPECT_EQ(outage.state->findings.front().code, Code::NodeUnreachable);
    EXPECT_EQ(kept->troubles(), QStringList());
}

TEST_P(Stored, RecordingsHaveEveryAnswerAndMoment)
{
    EXPECT_EQ(contentOf(files.copy(u"night.recording"_s)), release.night);
    EXPECT_EQ(contentOf(files.copy(u"history/production-ab8e18ef/recording.sqlite"_s)), release.recorded);
    EXPECT_TRUE(FlightRecorder::prepare(files.filePath(u"night.recording"_s)).ok()) << "a watch can go on with it";
}

TEST_P(Stored, TheBundleHasEveryFile)
{
    const QString path = files.copy(u"bundle.zip"_s);
    EXPECT_TRUE(verifyArchive(path).ok());
    const auto archive = openArchive(path);
    ASSERT_TRUE(archive.ok()) << archive.error().message.toStdString();
    int read = 0;
    for (const QJsonValue file : QJsonDocument::fromJson(bundled(u"manifest.json"_s))[u"files"_s].toArray()) {
        const QString name = file[u"path"_s].toString();
        EXPECT_EQ(std::ranges::count(archive.value()->files(), name, &BundleFile::path), 1) << name.toStdString();
        if (!file[u"sha256"_s].isString())
            continue;
        const Result<QByteArray> content = archive.value()->read(name);
        ASSERT_TRUE(content.ok()) << name.toStdString();
        EXPECT_EQ(QCryptographicHash::hash(content.value(), QCryptographicHash::Sha256).toHex(),
                  file[u"sha256"_s].toString().toLatin1());
        ++read;
    }
    EXPECT_EQ(read, release.bundledFiles);
}

using StoredByWindow = Stored;
INSTANTIATE_TEST_SUITE_P(Release, StoredByWindow, testing::ValuesIn(releasesSince("0.1.0", "0.4.0")), releaseName);

TEST_P(StoredByWindow, SettingsStillApply)
{
    const QStringList open{files.copy(u"production.json"_s)};
    QSettings settings(files.move(u"rollcall.conf"_s), QSettings::IniFormat);

    const NotifySettings notify = NotifySettings::load(settings);
    EXPECT_TRUE(notify.notices.quiet.isOn && notify.notices.quiet.isTotal);
    EXPECT_EQ(notify.notices.quiet.from, QTime(23, 0));
    EXPECT_EQ(notify.notices.quiet.to, QTime(6, 0));
    EXPECT_EQ(notify.notices.firstReminder, release.firstReminder);
    EXPECT_EQ(notify.commandList(), (QStringList{u"/bin/true"_s, u"--to"_s, u"on call"_s}));

    Theme theme(*qApp, settings);
    EXPECT_EQ(theme.choice(), Theme::Choice::Dark);
    EXPECT_DOUBLE_EQ(theme.textScale(), 1.1);

    FixtureClusters clusters(clock);
    EXPECT_EQ(SavedSession(clusters, settings).lastOpen(), open);
    ScriptedPrompts prompts;
    const MainWindow window(MainWindow::Parts{.clusters = clusters,
                                              .theme = theme,
                                              .prompts = prompts,
                                              .settings = settings,
                                              .extraMenus = {},
                                              .tryBuiltIn = {}});
    EXPECT_EQ(window.files().recentFiles(), open);
    const auto *board = window.findChild<BoardPage *>();
    ASSERT_NE(board, nullptr);
    EXPECT_EQ(board->density(), Density::List);

    const QLocale locale;
    EXPECT_EQ(Languages(settings).choice(), u"de"_s);
    QLocale::setDefault(locale);
}

} // namespace
} // namespace rollcall::test
