// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What each release stored for its users opens whole. See tests/data/released/README.md.
#include "Shape.h"
#include "StoredFixture.h"

#include "alerts/desktop/NotifySettings.h"
#include "alerts/sharing/AlertSilences.h"
#include "audit/HostAnswers.h"
#include "base/Utc.h"
#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/OpenedFiles.h"
#include "cluster/ExtraSettings.h"
#include "guide/plan/ReleaseFeed.h"
#include "history/ClusterHistory.h"
#include "history/HistoryFolders.h"
#include "history/StoredReadings.h"
#include "history/recording/FlightRecorder.h"
#include "history/transfer/AnswerExcerpt.h"
#include "history/transfer/HistoryExcerpt.h"
#include "incidents/IncidentJson.h"
#include "live/commands/Program.h"
#include "platform/SavedFile.h"
#include "probe/RefusedPasswords.h"
#include "support/FixtureClusters.h"
#include "support/ScriptedPrompts.h"
#include "support/WaitFor.h"
#include "trial/TrialResult.h"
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
        const auto archive = openFiles({files.copy(u"bundle.zip"_s)});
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

    std::vector<Incident> incidentsIn(ClusterHistory &kept) const
    {
        const qint64 now = clock.utc().toMSecsSinceEpoch();
        return awaited<std::vector<Incident>>(
            [&](QObject *context, auto done) { kept.readIncidents(0, now, 100, done).keepIn(context); });
    }

    /// The JSON of a command that has to end with `status`, and has this folder for its home.
    QByteArray output(const QStringList &arguments, int status = 0) const
    {
        Program program(arguments + QStringList{u"--json"_s},
                        {u"XDG_DATA_HOME="_s + files.path(), u"XDG_CONFIG_HOME="_s + files.path(),
                         u"XDG_RUNTIME_DIR="_s + files.path()});
        EXPECT_EQ(program.status(), status) << arguments.join(u' ').toStdString() << program.errors.toStdString();
        return program.out;
    }
    QJsonDocument summaryOf(const QString &file) const
    {
        const QString month = QString::fromLatin1(release.madeAt).left(7);
        return QJsonDocument::fromJson(output({u"report"_s, file, u"--period"_s, month}));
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
    // No release before 0.5.0 read these files, so they are asked for along with the changed commands.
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
    // Not every release had these, so they are asked for along with the changed ones.
    commands.removeIf([](const QString &each) {
        return each.contains(u"_TRANSPORT=kernel") || each.contains(u"-C java") ||
               each.contains(u"notifications.log") || each.contains(u"/proc/stat");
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
    QJsonArray incidents;
    const std::vector<Incident> all = incidentsIn(*kept);
    for (const Incident &incident : all) {
        for (const Incident &row : incident.rows())
            incidents.append(toJson(row));
    }
    EXPECT_EQ(std::ssize(all), release.incidents);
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
    // The newest is first. Before the crash, some releases also recorded a note.
    const StateChange &outage =
        changes[changes.size() - (isFirstRelease() || release.version >= std::string_view("0.6.0") ? 3 : 2)];
    EXPECT_EQ(outage.before, State::Ok);
    EXPECT_EQ(outage.nodesIn(State::Critical), 1);
    EXPECT_EQ(std::ranges::count(outage.state->findings, Code::NodeUnreachable, &Finding::code), 1);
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
    const auto archive = openFiles({path});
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

TEST_P(Stored, TheCommandsOpenItsFiles)
{
    const QString bundle = files.copy(u"bundle.zip"_s);
    const QString night = files.copy(u"night.recording"_s);
    EXPECT_TRUE(output({u"replay"_s, night}, release.replayStatus).contains("node.unreachable"));
    EXPECT_TRUE(output({u"report"_s, night, u"--list"_s}).contains("node2"));
    EXPECT_TRUE(output({u"bundle"_s, u"--open"_s, bundle}, 2).contains("node2"));
    if (release.version >= std::string_view("0.3.0")) {
        EXPECT_TRUE(output({u"goroutines"_s, bundle}, release.goroutinesStatus).contains("node1"));
    }
    if (QFile::exists(dataPath(u"released/%1/stored/pods.recording"_s.arg(QLatin1StringView(release.version))))) {
        EXPECT_FALSE(output({u"replay"_s, files.copy(u"pods.recording"_s)}, release.podsReplayStatus).isEmpty());
    }
}

using StoredByWatch = Stored;
INSTANTIATE_TEST_SUITE_P(Release, StoredByWatch, testing::ValuesIn(releasesSince("0.4.0")), releaseName);

TEST_P(StoredByWatch, AKeptHistoryGivesTheSameSummaryAndExcerpt)
{
    files.keepHistoryIn(files.path());
    const QString file = files.copy(u"production.json"_s);
    const QJsonDocument summary = summaryOf(file);
    EXPECT_EQ((std::array{summary[u"watchedSeconds"].toDouble(), summary[u"outageSeconds"].toDouble(),
                          summary[u"unknownSeconds"].toDouble()}),
              release.seconds);

    const QByteArray line = files.read(u"excerpt.json"_s);
    EXPECT_EQ(Shape(line).lostIn(Shape(output({u"history"_s, file, u"--to"_s, QString::fromLatin1(release.madeAt)}))),
              QStringList());
    const QJsonValue sent = QJsonDocument::fromJson(line)[u"history"];
    const auto excerpt = HistoryExcerpt::parse(line, 0, sent[u"now"].toInteger());
    ASSERT_TRUE(excerpt.ok()) << excerpt.error().message.toStdString();
    EXPECT_TRUE(holdsAllOf(QJsonDocument::fromJson(excerpt.value().toLine())[u"history"], sent));
}

TEST_P(StoredByWatch, ARenamedClusterKeepsItsProcedures)
{
    const QString root = files.keepHistoryIn(files.path());
    ASSERT_TRUE(QDir(files.path()).mkpath(u"rollcall/guide"_s));
    ASSERT_TRUE(QFile::rename(files.copy(u"half-done.journal"_s), files.filePath(u"rollcall/guide/half.journal"_s)));
    ClusterFile file = ClusterFile::parse(files.read(u"production.json"_s), {}).value();
    file.name = u"chat"_s;
    const QString path = files.filePath(u"chat.json"_s);
    ASSERT_TRUE(file.save(path).ok());
    historyfolders::ofFile(root, file, path); // as a watch does
    EXPECT_EQ(summaryOf(path)[u"procedures"].toArray().size(), 1);
}

using StoredBy050 = Stored;
INSTANTIATE_TEST_SUITE_P(Release, StoredBy050, testing::ValuesIn(releasesSince("0.5.0", "0.6.0")), releaseName);

TEST_P(StoredBy050, ALocalAccessLogAndRolesKeepTheirValues)
{
    for (const QString &name : {u"access-log.json"_s, u"gitlab.json"_s})
        EXPECT_TRUE(holdsAllOf(QJsonDocument::fromJson(cluster(name).toJson()).object(), stored(name)));
    EXPECT_EQ(cluster(u"access-log.json"_s).extras->accessLog.file, files.filePath(u"logs/access.log"_s));
}

TEST_P(StoredBy050, AnIncidentKeepsItsHarms)
{
    const std::vector<Incident> all = incidentsIn(*history());
    const auto lock = std::ranges::find(all, Code::DatabaseBlocked, &Incident::code);
    ASSERT_NE(lock, all.end());
    QStringList outages;
    for (const Harm &harm : lock->harms) {
        EXPECT_FALSE(harm.isOpen || harm.isOnlyLogged);
        if (harm.span.level == UptimeSpan::Level::Outage)
            outages += harm.span.failing;
    }
    EXPECT_EQ(lock->harms.size(), 5U);
    EXPECT_EQ(outages, (QStringList{u"read"_s, u"post"_s}));
    EXPECT_EQ(lock->feltSeconds(), 36);
    EXPECT_EQ(lock->failedRequests, 23'528);
    EXPECT_EQ(lock->effects.size(), 9U);
}

TEST_P(StoredBy050, TheAnswersOfARecorderAreARecording)
{
    const QByteArray output = files.read(u"answers.txt"_s);
    const AnswerExcerpt excerpt = AnswerExcerpt::find(output).value_or(AnswerExcerpt());
    EXPECT_TRUE(excerpt.marks.contains(u"node1 127.0.0.2:8065"_s));
    ASSERT_EQ(excerpt.offset + excerpt.size + 1, output.size());
    const QString path = files.filePath(u"part.recording"_s);
    ASSERT_TRUE(savePrivateFile(path, QByteArray::fromBase64(output.sliced(excerpt.offset, excerpt.size))).ok());
    EXPECT_EQ(contentOf(path), std::pair(214, 26));
}

TEST_P(StoredBy050, AKeptHistoryGivesTheSameAnswers)
{
    files.keepHistoryIn(files.path());
    const QByteArrayList lines = output({u"history"_s, files.copy(u"production.json"_s), u"--answers"_s, u"--to"_s,
                                         QString::fromLatin1(release.madeAt)})
                                     .split('\n');
    const QByteArray head = files.read(u"answers.txt"_s).split('\n').front();
    EXPECT_EQ(Shape(head).lostIn(Shape(lines.value(0))), QStringList());
    EXPECT_EQ(QJsonDocument::fromJson(lines.value(0))[u"answers"][u"marks"],
              QJsonDocument::fromJson(head)[u"answers"][u"marks"]);
    EXPECT_TRUE(QByteArray::fromBase64(lines.value(1)).startsWith("SQLite format 3"));
}

TEST_P(StoredBy050, ATrialKeepsEveryValue)
{
    const Result<TrialResult> loaded = loadTrialResult(files.copy(u"trial.json"_s));
    ASSERT_TRUE(loaded.ok()) << loaded.error().message.toStdString();
    const TrialResult &trial = loaded.value();
    EXPECT_EQ(trial.release, u"11.7.13"_s);
    EXPECT_EQ(trial.schemaVersion, 141);
    EXPECT_EQ(trial.verdict(), TrialResult::Verdict::Warned);
    EXPECT_EQ(trial.differences, (QStringList{u"migration index_posts"_s, u"index by_time"_s}));
    ASSERT_EQ(trial.migrations.size(), 3U);
    EXPECT_EQ(trial.migrations.front().locks,
              (std::vector<TrialResult::Lock>{{u"channels"_s, true}, {u"posts"_s, false}}));
    EXPECT_TRUE(holdsAllOf(toJson(trial), stored(u"trial.json"_s)));
    // The command prints the same, but needs PostgreSQL.
    EXPECT_EQ(Shape(printed(u"trial.json"_s)).lostIn(Shape(QJsonDocument(toJson(trial)).toJson())), QStringList());
}

TEST_P(StoredBy050, TheReleaseFeedStillCounts)
{
    const QString name = u"mattermost.feed.json"_s;
    const Result<ReleaseFeed> feed = ReleaseFeed::parse(files.read(name), u"mattermost"_s);
    ASSERT_TRUE(feed.ok()) << feed.error().message.toStdString();
    ASSERT_EQ(feed.value().releases.size(), 5U);
    const auto &oldest = feed.value().releases.front();
    EXPECT_EQ(oldest.latest.toString(), u"11.7.15"_s);
    EXPECT_EQ(oldest.supportEnds, QDate(2027, 5, 15));
    EXPECT_TRUE(oldest.isExtended);

    EXPECT_EQ(files.copy(name), ReleaseFeed::pathIn(files.path(), u"mattermost"_s));
    const Result<LoadedUpgradeData> loaded = loadUpgradeData(u"mattermost"_s, files.path());
    ASSERT_TRUE(loaded.ok()) << loaded.error().message.toStdString();
    EXPECT_EQ(loaded.value().complaint, QString());
    const UpgradeData &data = loaded.value().data;
    EXPECT_EQ(data.versionsAsOf(), std::max(data.asOf, QDate(2027, 1, 3))) << "only newer notes take its place";
}

using StoredSince070 = Stored;
INSTANTIATE_TEST_SUITE_P(Release, StoredSince070, testing::ValuesIn(releasesSince("0.7.0")), releaseName);

TEST_P(StoredSince070, TheLastReadingsHaveEveryNode)
{
    const LastReadings readings =
        storedreadings::read(QFileInfo(files.copy(u"history/production-ab8e18ef/last-readings"_s)).path());
    for (const QString &name : {u"node1"_s, u"node2"_s, u"node3"_s}) {
        SCOPED_TRACE(name.toStdString());
        ASSERT_TRUE(readings.contains(name));
        const LastReading &node = readings.at(name);
        EXPECT_EQ(node.version.value, u"10.11.15"_s);
        EXPECT_FALSE(node.plugins.value.isEmpty());
        EXPECT_EQ(node.settings.value.values.value(u"SqlSettings.MaxOpenConns"_s), u"300"_s);
    }
}

TEST_P(StoredSince070, ARefusedPasswordStaysRefused)
{
    files.copy(u"refused-passwords/8d8f2049271efe3a/d7ff981c51ef1fa1"_s);
    RefusedPasswords refused;
    refused.setFolder(RefusedPasswords::folderFor(cluster(u"login.json"_s), files.filePath(u"agreements.json"_s)));
    const auto isRefused = [&refused](const QByteArray &login) {
        const Secret header(QByteArray("Basic " + login.toBase64()));
        return refused.refusalOf(u"http://127.0.0.1:9098/health "_s, header).has_value();
    };
    EXPECT_TRUE(isRefused("watcher:wrong"));
    EXPECT_FALSE(isRefused("watcher:another"));
}

TEST_P(StoredSince070, PlannedMaintenanceStillHolds)
{
    const QJsonObject before = stored(u"maintenance/28350fa2bf1ce0ef.silences"_s);
    const AlertSilences silences = AlertSilences::from(before);
    EXPECT_TRUE(holdsAllOf(silences.stored().value(u"maintenance"), before.value(u"maintenance")));
    ASSERT_EQ(silences.maintenance.size(), 1U);
    EXPECT_TRUE(silences.maintenance.front().holds(clock.utc(), u"node1"_s));
    EXPECT_FALSE(silences.maintenance.front().holds(clock.utc(), u"node2"_s));
}

TEST_P(StoredSince070, TheOutputOfItsHostScriptTellsTheInstallation)
{
    HostAnswers answers;
    EXPECT_EQ(answers.add({}, QString::fromUtf8(files.read(u"host-output.txt"_s))).incomplete, QStringList());
    const HostFacts *host = answers.host(u"node1"_s);
    ASSERT_NE(host, nullptr);
    EXPECT_EQ(host->installation.folder, u"/opt/mattermost"_s);
    EXPECT_EQ(host->installation.owner, u"mattermost"_s);
    EXPECT_EQ(host->installation.clusters.size(), 1U);
    ASSERT_NE(answers.lastBackup(), nullptr);
    EXPECT_EQ(answers.lastBackup()->folder, u"/var/backups/mattermost/mattermost-20270110T111656Z"_s);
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
