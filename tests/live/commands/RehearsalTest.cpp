// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The rehearsal as a process of its own: found, started, killed, and upgraded while another process checks it.
#include "Program.h"
#include "RehearsalFolder.h"
#include "platform/SystemClock.h"

#include "watch/RehearsalClient.h"

#include <QTemporaryFile>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct LiveRehearsal : testing::Test
{
    SystemClock clock;
    RehearsalFolder runtime;
    const QByteArray before = qgetenv("XDG_RUNTIME_DIR");
    QStringList failures;

    LiveRehearsal() { qputenv("XDG_RUNTIME_DIR", runtime.path().toLocal8Bit()); }
    ~LiveRehearsal() override { qputenv("XDG_RUNTIME_DIR", before); }

    std::unique_ptr<RehearsalClient> client(bool isStarted, const QString &release = {}, const QString &product = {})
    {
        auto made = std::make_unique<RehearsalClient>(
            clock, RehearsalClient::Options{.program = Program::path(), .release = release, .product = product});
        QObject::connect(made.get(), &RehearsalClient::failed, made.get(),
                         [this](const Error &error) { failures.append(error.code); });
        if (isStarted)
            made->open();
        else
            made->join();
        EXPECT_TRUE(waitUntil([&] { return made->isOpen() || !failures.isEmpty(); }));
        return made;
    }
    static QString say(RehearsalClient &client, const QString &line)
    {
        std::optional<Result<QString>> answer;
        client.send(line, [&answer](const Result<QString> &given) { answer = given; });
        EXPECT_TRUE(waitUntil([&] { return answer.has_value(); }));
        return answer->ok() ? answer->value() : answer->error().message;
    }
    static QJsonObject check(const QString &file)
    {
        Program program({u"check"_s, file, u"--json"_s, u"--no-retry"_s});
        program.status();
        return program.json();
    }
};

} // namespace

TEST_F(LiveRehearsal, IsStartedOnceAndFoundAgain)
{
    auto first = client(true);
    ASSERT_TRUE(first->isOpen()) << failures.join(u' ').toStdString();
    say(*first, u"stop node2"_s);
    first.reset(); // as if its program had crashed
    auto second = client(true);
    ASSERT_TRUE(second->isOpen());
    EXPECT_EQ(second->nodes().at(1).process, u"stopped"_s);
    // Its secret needs no question, as with every demonstration that runs.
    QFile served(second->clusterFile());
    QTemporaryFile patient;
    ASSERT_TRUE(served.open(QFile::ReadOnly) && patient.open());
    patient.write(withPatience(served.readAll()));
    patient.close();
    const QJsonObject report = check(patient.fileName());
    EXPECT_EQ(codes(report), QStringList{u"node.unreachable"_s});
    EXPECT_EQ(say(*second, u"quit"_s), u"the rehearsal ends"_s);
    EXPECT_TRUE(waitUntil([&] { return !second->isOpen(); }));
    EXPECT_TRUE(waitUntil([&] { return !QFile::exists(RehearsalPlace::usual().clusterFile()); }));
    failures.clear();
    client(false);
    EXPECT_EQ(failures, QStringList{u"rehearsal.none"_s});
}

TEST_F(LiveRehearsal, IsRenewedUnlessSomebodyElseTakesPart)
{
    const auto own = client(true);
    auto other = client(false);
    EXPECT_FALSE(own->isChanged());
    say(*own, u"stop proxy"_s);
    own->renew();
    ASSERT_TRUE(waitUntil([&] { return own->isOpen(); }));
    EXPECT_TRUE(own->isChanged() && other->isOpen());
    other.reset();
    own->renew();
    ASSERT_TRUE(waitUntil([&] { return own->isOpen(); }));
    EXPECT_FALSE(own->isChanged());
    EXPECT_EQ(say(*own, u"status"_s), u"no faults"_s);
    EXPECT_EQ(failures, QStringList());
}

TEST_F(LiveRehearsal, TheWindowStartsItHealthyIfNoProcedureIsLeftToContinue)
{
    auto crashed = client(true);
    for (const QString &line : {u"stop node1"_s, u"stop node2"_s, u"fault node-crash:node3"_s})
        say(*crashed, line);
    const auto served = [path = crashed->clusterFile()] {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    };
    const QByteArray leftover = served();
    crashed.reset();
    const QTemporaryDir home;
    const Program window({u"--demo"_s},
                         {u"QT_QPA_PLATFORM=offscreen"_s, u"HOME="_s + home.path(), u"XDG_CONFIG_HOME="_s + home.path(),
                          u"XDG_DATA_HOME="_s + home.path(), u"XDG_STATE_HOME="_s + home.path(),
                          u"DBUS_SESSION_BUS_ADDRESS=unix:path="_s + home.filePath(u"none"_s)});
    // Joining earlier would keep the old one alive.
    ASSERT_TRUE(waitUntil([&] {
        const QByteArray now = served();
        return !now.isEmpty() && now != leftover && QFile::exists(RehearsalPlace::usual().socket());
    })) << window.errors.toStdString();
    EXPECT_EQ(say(*client(false), u"status"_s), u"no faults"_s);
}

TEST_F(LiveRehearsal, RunsTheProductThatWasAskedFor)
{
    client(true); // it lingers
    client(false, {}, u"gitlab"_s);
    EXPECT_EQ(std::exchange(failures, {}), QStringList{u"rehearsal.none"_s});
    const auto gitlab = client(true, {}, u"gitlab"_s);
    ASSERT_TRUE(gitlab->isOpen()) << failures.join(u' ').toStdString();
    EXPECT_EQ(gitlab->nodes().at(0).name, u"gl1"_s);
    gitlab->leave();
}

TEST_F(LiveRehearsal, RunsTheVersionThatWasAskedFor)
{
    auto first = client(true);
    EXPECT_EQ(first->release(), u"11.7.8"_s);
    client(true, u"11.7.9"_s);
    EXPECT_EQ(std::exchange(failures, {}), QStringList{u"rehearsal.other_release"_s});
    EXPECT_EQ(say(*first, u"status"_s), u"no faults"_s) << "it is not taken from whoever uses it";

    first.reset(); // it lingers
    const auto second = client(true, u"11.7.9"_s);
    ASSERT_TRUE(second->isOpen()) << failures.join(u' ').toStdString();
    EXPECT_EQ(second->nodes().front().running, u"11.7.9"_s);

    second->leave(); // it is still ending when the next one is asked for
    const auto third = client(true, u"5.35.4"_s);
    ASSERT_TRUE(third->isOpen()) << failures.join(u' ').toStdString();
    EXPECT_EQ(third->nodes().front().running, u"5.35.4"_s);

    say(*third, u"stop node1"_s);
    say(*third, u"upgrade node1 5.36.1"_s);
    EXPECT_TRUE(client(true, u"5.35.4"_s)->isOpen()) << "an upgrade can be continued";
    say(*third, u"quit"_s);
}

TEST_F(LiveRehearsal, AKilledOneIsNoticedAndReplaced)
{
    DemoProgram demo({u"--linger"_s, u"10m"_s, u"--release"_s, u"11.7.9"_s});
    ASSERT_TRUE(waitUntil([&] { return demo.isServing(); })) << demo.errors.toStdString();
    const auto one = client(false);
    ASSERT_TRUE(one->isOpen());
    EXPECT_EQ(one->nodes().front().running, u"11.7.9"_s);
    DemoProgram second({u"--linger"_s, u"10m"_s});
    EXPECT_EQ(second.status(), 3);
    EXPECT_THAT(second.errors.toStdString(), testing::HasSubstr("another rehearsal is running"));

    demo.process.kill();
    EXPECT_TRUE(waitUntil([&] { return !failures.isEmpty(); }));
    EXPECT_EQ(failures, QStringList{u"rehearsal.lost"_s});
    EXPECT_TRUE(QFile::exists(RehearsalPlace::usual().socket())); // stale
    failures.clear();
    one->open();
    ASSERT_TRUE(waitUntil([&] { return one->isOpen() || !failures.isEmpty(); }));
    ASSERT_TRUE(one->isOpen());
    EXPECT_EQ(one->nodes().front().running, u"11.7.8"_s);
    say(*one, u"quit"_s);
}

TEST_F(LiveRehearsal, GoesOnForAWhileWithoutAnybody)
{
    DemoProgram demo({u"--linger"_s, u"2s"_s});
    ASSERT_TRUE(waitUntil([&] { return demo.isServing(); }));
    auto one = client(false);
    demo.process.closeWriteChannel();
    EXPECT_FALSE(waitUntil([&] { return demo.isFinished(); }, 3s)) << "somebody is there";
    EXPECT_EQ(check(demo.file())["state"_L1], u"ok"_s);
    one.reset();
    EXPECT_EQ(demo.status(), 0);
}

TEST_F(LiveRehearsal, AnUpgradeIsSeenFromOutsideStepByStep)
{
    DemoProgram demo;
    const QString file = demo.file();
    demo.say("drain node1");
    QJsonObject report = check(file);
    EXPECT_EQ(codes(report), QStringList{u"proxy.node_not_reached"_s});
    demo.say("stop node1");
    demo.say("upgrade node1 11.7.9");
    demo.say("start node1");
    EXPECT_TRUE(waitUntil([&] { return demo.say("nodes").startsWith("node1: running 11.7.9"); }));
    demo.say("undrain node1");
    report = check(file);
    EXPECT_THAT(codes(report), testing::Contains(u"version.mismatch"_s));
    const QJsonValue node = report["nodes"_L1].toArray().first();
    EXPECT_EQ(node["version"_L1], u"11.7.9"_s);
    EXPECT_EQ(node["schemaVersion"_L1], u"195"_s);
    EXPECT_EQ(node["sees"_L1].toArray().size(), 3);
    demo.say("set node2 SqlSettings.QueryTimeout 60");
    demo.say("reload node2");
    EXPECT_THAT(codes(check(file)), testing::Contains(u"config.mismatch"_s));
}
