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
#include "watch/RecorderFetch.h"
#include "watch/Watches.h"

#include <QDir>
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
    const QByteArray realProgram = "'" + Program::path().toUtf8() + "' \"$@\"";
};

TEST_F(Recorder, AnOutageThatOnlyItSawStandsOnceAfterKillsOnBothSides)
{
    Program service({u"watch"_s, sshd.path(u"there/rollcall/clusters/chat.json"_s), u"--keep"_s, u"--trust"_s},
                    homeOf(u"there"_s));
    ASSERT_TRUE(waitUntil([&] { return service.out.contains("healthy"); })) << service.errors.toStdString();
    demo.say("fault node-crash:node2");
    ASSERT_TRUE(waitUntil([&] { return !crashes(u"there"_s).empty(); }));
    const qint64 during = now();
    service.out.clear();
    demo.say("mend");
    ASSERT_TRUE(waitUntil([&] { return service.out.contains("healthy") && hasWatched(u"there"_s, during); }));
    ASSERT_EQ(Program({u"trust"_s, ownFile}, homeOf(u"here"_s)).status(), 0);

    const QStringList desktop = homeOf(u"here"_s) << u"QT_QPA_PLATFORM=offscreen"_s
                                                  << u"PATH=%1:%2"_s.arg(sshd.path({}), qEnvironmentVariable("PATH"));
    const auto isHalfway = [this] { return QFile::remove(sshd.path(u"halfway"_s)); };
    install(realProgram + " | head -c 2000; touch halfway; sleep 120");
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

TEST_F(Recorder, NeedsConsentAndExplainsEachFailure)
{
    const auto http = HttpClient::make(clock, 10);
    Agreements agreements;
    Watches watches(clock, *http, {}, sshd.path(u"here"_s), &agreements);
    ASSERT_TRUE(watches.open(ownFile));
    EXPECT_FALSE(watches.at(0).fetch);
    EXPECT_EQ(watches.awaited(0).agreements.back().name, u"rollcall history --from TIME --to TIME -- 'chat'"_s);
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
