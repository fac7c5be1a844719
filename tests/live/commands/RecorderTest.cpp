// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Program.h"
#include "history/ClusterHistory.h"
#include "history/HistoryFolders.h"
#include "history/StoredHistory.h"
#include "history/transfer/HistoryExcerpt.h"
#include "net/HttpClient.h"
#include "platform/SystemClock.h"
#include "support/PrintTo.h"
#include "support/SshServer.h"
#include "trust/HostAgreement.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/shell/LiveTimeline.h"
#include "watch/AnswerFetch.h"
#include "watch/RecorderFetch.h"
#include "watch/Watches.h"

#include <QDir>
#include <QScopeGuard>
#include <csignal>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using test::Program;
using test::waitUntil;

/// The recorder is reached through a real sshd, and has the home folder `there`.
class Recorder : public testing::Test
{
protected:
    Recorder()
    {
        for (const QString &folder : {u"there/rollcall/clusters"_s, u"here"_s, u"bin"_s})
            QDir().mkpath(sshd.path(folder));
        sshd.stop();
        sshd.write(u"sshd.conf"_s, sshd.read(u"sshd.conf"_s) +
                                       u"ForceCommand cd %1; echo Welcome; %2 PATH=%3 /bin/sh\n"_s
                                           .arg(sshd.path({}), homeOf(u"there"_s).join(u' '), sshd.path(u"bin"_s))
                                           .toUtf8());
        sshd.start();
        demo.file();
        QJsonObject json = test::withPatience(demo.json());
        sshd.write(u"there/rollcall/clusters/chat.json"_s, QJsonDocument(json).toJson());
        json[u"recorder"] = QJsonObject{{u"ssh"_s, u"bastion"_s}, {u"cluster"_s, u"chat"_s}};
        sshd.write(u"here/chat.json"_s, QJsonDocument(json).toJson());
    }

    QStringList homeOf(const QString &side) const
    {
        return {u"HOME="_s + sshd.path(side), u"XDG_CONFIG_HOME="_s + sshd.path(side),
                u"XDG_DATA_HOME="_s + sshd.path(side)};
    }
    QString folderOf(const QString &side) const
    {
        return historyfolders::ofName(sshd.path(side + u"/rollcall/rollcall/history"_s),
                                      demo.json().value(u"name").toString());
    }
    std::vector<Incident> crashes(const QString &side) const
    {
        const auto stored = storedhistory::incidents(folderOf(side), 0, now(), 100);
        std::vector<Incident> all = stored ? stored.value() : std::vector<Incident>();
        std::erase_if(all, [](const Incident &each) { return each.code != Code::NodeUnreachable; });
        return all;
    }
    bool hasWatched(const QString &side, qint64 at) const
    {
        const auto spans = storedhistory::uptime(folderOf(side), at, at);
        return spans && !spans.value().empty();
    }
    void install(const QByteArray &script)
    {
        QFile::remove(sshd.path(u"bin/rollcall"_s)); // it may be running
        sshd.write(u"bin/rollcall"_s, "#!/bin/sh\nPATH=/usr/bin:/bin\n" + script + '\n');
        QFile::setPermissions(sshd.path(u"bin/rollcall"_s), QFile::ReadOwner | QFile::ExeOwner);
    }
    qint64 now() const { return clock.utc().toMSecsSinceEpoch(); }

    SystemClock clock;
    test::SshServer sshd;
    test::DemoProgram demo;
    const QString ssh = sshd.wrapper();
    const QString ownFile = sshd.path(u"here/chat.json"_s);
    const QString itsFile = sshd.path(u"there/rollcall/clusters/chat.json"_s);
    const QByteArray realProgram = "'" + Program::path().toUtf8() + "' \"$@\"";
};

TEST_F(Recorder, AnOutageThatOnlyItSawStandsOnceAfterKillsOnBothSides)
{
    Program service({u"watch"_s, itsFile, u"--keep"_s, u"--trust"_s}, homeOf(u"there"_s));
    ASSERT_TRUE(waitUntil([&] { return service.out.contains("healthy"); })) << service.errors.toStdString();
    demo.say("fault node-crash:node2");
    ASSERT_TRUE(waitUntil([&] { return !crashes(u"there"_s).empty(); }));
    const qint64 during = now();
    demo.say("mend");
    ASSERT_TRUE(waitUntil([&] {
        return std::ranges::count(crashes(u"there"_s), false, &Incident::isOngoing) == 1 &&
               hasWatched(u"there"_s, during);
    }));
    ASSERT_EQ(Program({u"trust"_s, ownFile}, homeOf(u"here"_s)).status(), 0);

    const QStringList desktop = homeOf(u"here"_s) << u"QT_QPA_PLATFORM=offscreen"_s
                                                  << u"PATH=%1:%2"_s.arg(sshd.path({}), qEnvironmentVariable("PATH"));
    const auto isHalfway = [this] { return QFile::remove(sshd.path(u"halfway"_s)); };
    install("[ $1 = history ] || exec " + realProgram + '\n' + realProgram +
            " | head -c 2000; touch halfway; sleep 120");
    Program killed({ownFile}, desktop);
    ASSERT_TRUE(waitUntil(isHalfway)) << killed.errors.toStdString();
    killed.process.kill();
    killed.process.waitForFinished();

    Program window({ownFile}, desktop);
    ASSERT_TRUE(waitUntil(isHalfway)) << window.errors.toStdString();
    EXPECT_TRUE(crashes(u"here"_s).empty());
    install(realProgram);
    sshd.endSessions();
    ASSERT_TRUE(waitUntil([&] { return hasWatched(u"here"_s, during); }));

    const std::vector<Incident> fetched = crashes(u"here"_s);
    ASSERT_EQ(fetched.size(), 1U);
    const Incident original = crashes(u"there"_s).at(0);
    EXPECT_EQ(fetched[0].openedAt, original.openedAt);
    EXPECT_EQ(fetched[0].targets, QStringList{u"node2"_s});
    EXPECT_FALSE(fetched[0].isOpen());
    EXPECT_FALSE(fetched[0].problem.isEmpty());
    const qint64 first = storedhistory::uptime(folderOf(u"there"_s), 0, during).value().at(0).from;
    const auto figures = [&](const QString &side) {
        const SeriesAnswer answer = storedhistory::trends(folderOf(side), first, during, 0).value();
        std::size_t count = 0;
        for (const SeriesLine &line : answer.lines)
            count += line.points.size();
        return count;
    };
    EXPECT_GT(figures(u"there"_s), 0U);
    EXPECT_TRUE(waitUntil([&] { return figures(u"here"_s) == figures(u"there"_s); }));
}

TEST_F(Recorder, ShowsAMomentThatOnlyItSawOrSaysWhyNot)
{
    demo.say("fault node-crash:node2");
    Program service({u"watch"_s, itsFile, u"--keep"_s, u"--trust"_s}, homeOf(u"there"_s));
    ASSERT_TRUE(waitUntil([&] { return !crashes(u"there"_s).empty(); }));
    const QDateTime during = clock.utc();
    ASSERT_TRUE(waitUntil([&] { return hasWatched(u"there"_s, during.toMSecsSinceEpoch()); }));
    demo.say("mend");
    install(realProgram);

    const auto restore = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
    qputenv("PATH", QByteArray(sshd.path({}).toUtf8() + ':' + qgetenv("PATH")));
    const RecorderSettings recorder{u"bastion"_s, u"chat"_s};
    const auto http = HttpClient::make(clock, 10);
    Agreements agreements;
    ASSERT_TRUE(agreements.agree({agreementOn(recorder, recorderCommand(recorder, u"TIME"_s, u"TIME"_s))}));
    Watches watches(clock, *http, {}, sshd.path(u"here"_s), &agreements);
    WatchedClusters live(watches);
    LiveTimeline timeline(live, clock);
    const ClusterKey key = live.open(ownFile).value();
    timeline.select(key);
    ASSERT_TRUE(waitUntil([&] { return !timeline.outline().gaps.empty() && !timeline.outline().gapAt(during); }));
    QString notes;
    QObject::connect(&timeline, &Timeline::shown, &timeline, [&] { notes += timeline.fetchNote() + u'\n'; });
    const auto expectNote = [&](const char *part) {
        timeline.toEnd();
        notes.clear();
        timeline.setMoment(during);
        EXPECT_TRUE(waitUntil([&] { return !timeline.isPending() && notes.toUtf8().contains(part); }))
            << part << notes.toStdString();
        EXPECT_EQ(timeline.state(key)->target(TargetId{1}).state, State::Critical) << part;
    };
    expectNote("not agreed");
    ASSERT_TRUE(agreements.agree({agreementOn(recorder)}));
    expectNote("bastion: 100 %");
    EXPECT_EQ(timeline.fetchNote(), QString());
    EXPECT_TRUE(waitUntil([&] { return !timeline.lastAnswers(key, TargetId{0}).empty(); }));

    for (const auto &[script, part] : std::vector<std::pair<QByteArray, const char *>>{
             {"set -- history --answers --to 2020-01-01T00:00:00Z chat; " + realProgram, "moment is too old"},
             {"echo 'rollcall: unknown option --answers; see rollcall --help' >&2; exit 3", "Rollcall is too old"},
             {realProgram + " | head -c 2000", "cut off"},
             {R"(echo '{"answers":{"bytes":0,"marks":["x"]}}')", "another cluster"}}) {
        install(script);
        expectNote(part);
    }
    sshd.stop();
    expectNote("ssh failed");
}

TEST_F(Recorder, TakesTheHistoryFromASuspendedWindowAndStoresAnswersOnce)
{
    const QString recording = sshd.path(u"there/.local/share/rollcall/recordings/chat.recording"_s);
    QDir().mkpath(QFileInfo(recording).path());
    const auto replayOf = [](const QString &path) {
        Program replay({u"replay"_s, path});
        replay.status();
        return QByteArray(replay.out + replay.errors);
    };
    const auto watches = [this] {
        return waitUntil([this, at = now() + 500] {
            const auto spans = storedhistory::uptime(folderOf(u"there"_s), at, now());
            return spans && !spans.value().empty();
        });
    };
    {
        Program earlier({u"watch"_s, itsFile, u"--no-keep"_s, u"--trust"_s, u"--record"_s, recording},
                        homeOf(u"there"_s));
        ASSERT_TRUE(waitUntil([&] { return earlier.out.contains("healthy"); }));
    }
    Program window({itsFile}, homeOf(u"there"_s) << u"QT_QPA_PLATFORM=offscreen"_s);
    ASSERT_TRUE(watches());
    // Nobody can take a file from within a transaction, so the window is stopped between two.
    const auto signal = [&window](int number) { ::kill(pid_t(window.process.processId()), number); };
    const auto proc = [](const QString &name) {
        QFile file(u"/proc/"_s + name);
        return file.open(QFile::ReadOnly) ? QString::fromLatin1(file.readAll()) : QString();
    };
    ASSERT_TRUE(waitUntil([&, pid = window.process.processId()] {
        signal(SIGSTOP);
        waitUntil([&] { return proc(u"%1/stat"_s.arg(pid)).contains(u") T "); });
        const bool isWriting = proc(u"locks"_s).simplified().contains(u"POSIX ADVISORY WRITE %1 "_s.arg(pid));
        if (isWriting)
            signal(SIGCONT);
        return !isWriting;
    }));

    demo.say("fault node-crash:node2");
    const QString page = sshd.path(u"status.html"_s);
    Program service;
    service.launcher = {u"sh"_s, u"-c"_s, uR"(umask 077; exec "$0" "$@")"_s};
    service.start({u"watch"_s, itsFile, u"--keep"_s, u"--trust"_s, u"--record"_s, recording, u"--page"_s, page},
                  homeOf(u"there"_s));
    EXPECT_TRUE(waitUntil([&] { return !crashes(u"there"_s).empty(); })) << service.errors.toStdString();
    EXPECT_TRUE(waitUntil([&] { return replayOf(recording).contains("node2 is down"); }))
        << replayOf(recording).toStdString();
    signal(SIGCONT);
    EXPECT_TRUE(watches());
    service.process.terminate();
    service.status();
    EXPECT_TRUE(watches()) << "the window goes on";
    ASSERT_EQ(crashes(u"there"_s).size(), 1U);
    EXPECT_EQ(crashes(u"there"_s)[0].id, 1);
    EXPECT_EQ(QFileInfo(recording).symLinkTarget(), storedhistory::recordingIn(folderOf(u"there"_s)));
    EXPECT_TRUE(replayOf(recording + u".earlier-1"_s).contains("healthy"));
    EXPECT_TRUE(QFileInfo(page).permission(QFile::ReadOther));
}

TEST_F(Recorder, NeedsConsentAndExplainsEachFailure)
{
    const auto http = HttpClient::make(clock, 10);
    Agreements agreements;
    Watches watches(clock, *http, {}, sshd.path(u"here"_s), &agreements);
    ASSERT_TRUE(watches.open(ownFile));
    EXPECT_FALSE(watches.at(0).fetch);
    EXPECT_EQ(watches.awaited(0).agreements.back().name.section(u'\n', 0, 0),
              u"rollcall history --from TIME --to TIME -- 'chat'"_s);
    ClusterHistory &history = *watches.at(0).history;
    const ClusterFile file = watches.at(0).watch->file();
    const auto expectNote = [&](const char *part) {
        history.setFetchNote({});
        const RecorderFetch fetch(history, file, clock, ssh);
        EXPECT_TRUE(waitUntil([&] { return history.fetchNote().contains(u"cannot be fetched"); }));
        EXPECT_TRUE(history.fetchNote().toUtf8().contains(part)) << history.fetchNote().toStdString();
    };
    const auto printing = [&](const QStringList &marks, qint64 ahead) -> QByteArray {
        return "echo '" +
               HistoryExcerpt{.partFrom = now() - 86'400'000, .now = now() + ahead, .marks = marks}.toLine() + "'";
    };
    expectNote("not installed");
    for (const auto &[script, part] : std::vector<std::pair<QByteArray, const char *>>{
             {realProgram, "no history is kept"},
             {"echo 'rollcall: unknown option --from; see rollcall --help' >&2; exit 3", "too old"},
             {R"(echo '{"history":{"format":2}}')", "newer format"},
             {R"(echo '{"history":[[[')", "cannot be read"},
             {R"(printf '{"history":{'; kill -9 $$)", "cut off"},
             {"cat /dev/zero", "too large"},
             {printing({u"node1 staging.example.com"_s}, 0), "another cluster"},
             {printing(HistoryExcerpt::marksOf(file), 3'600'000), "Its clock"}}) {
        install(script);
        expectNote(part);
    }
    sshd.configure(u"person"_s, u"nobody"_s);
    expectNote("host key is not known");
}

} // namespace

} // namespace rollcall
