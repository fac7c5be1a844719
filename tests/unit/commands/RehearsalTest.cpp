// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A rehearsal and those who take part in it, over the real socket, on a clock that stands still.
#include "commands/RehearsalServer.h"
#include "platform/SystemClock.h"
#include "support/FakeClock.h"
#include "support/WaitFor.h"
#include "watch/RehearsalClient.h"

#include <QFile>
#include <QFileInfo>
#include <QLocalSocket>
#include <QTemporaryDir>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct RehearsalTest : testing::Test
{
    QTemporaryDir folder;
    RehearsalPlace place{folder.filePath(u"rehearsal"_s)};
    FakeClock clock;
    SystemClock realClock;
    DemoCluster cluster{DemoCluster::Options{.clock = &clock}};
    std::unique_ptr<RehearsalServer> server;
    int abandoned = 0;

    void SetUp() override { ASSERT_TRUE(cluster.start().ok()); }
    Result<void> serve()
    {
        server = std::make_unique<RehearsalServer>(cluster, clock, place, 10min);
        QObject::connect(server.get(), &RehearsalServer::abandoned, server.get(), [this] { ++abandoned; });
        return server->start();
    }
    /// One that only looks for what runs.
    std::unique_ptr<RehearsalClient> join(bool isWelcome = true)
    {
        auto client = std::make_unique<RehearsalClient>(realClock, RehearsalClient::Options{.place = place});
        QObject::connect(client.get(), &RehearsalClient::failed, client.get(),
                         [this](const Error &error) { failures.append(error.code); });
        const qsizetype before = failures.size();
        client->join();
        EXPECT_TRUE(waitFor([&] { return client->isOpen() || failures.size() > before; }));
        EXPECT_EQ(client->isOpen(), isWelcome) << failures.join(u' ').toStdString();
        return client;
    }
    /// The answer to one line, or the error's code and message.
    static std::string say(RehearsalClient &client, const QString &line)
    {
        std::optional<Result<QString>> answer;
        client.send(line, [&answer](const Result<QString> &given) { answer = given; });
        EXPECT_FALSE(answer) << "from inside";
        EXPECT_TRUE(waitFor([&] { return answer.has_value(); }));
        return (answer->ok() ? answer->value() : answer->error().code + u' ' + answer->error().message).toStdString();
    }
    /// A connection that follows no protocol.
    std::unique_ptr<QLocalSocket> intrude()
    {
        auto socket = std::make_unique<QLocalSocket>();
        socket->connectToServer(place.socket());
        EXPECT_TRUE(waitFor([&] { return socket->canReadLine(); }));
        return socket;
    }

    QStringList failures;
};

TEST_F(RehearsalTest, ObeysItsClientsAndShowsItsState)
{
    ASSERT_TRUE(serve().ok());
    const auto client = join();
    EXPECT_EQ(client->clusterFile(), place.clusterFile());
    QFile file(client->clusterFile());
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    EXPECT_EQ(file.readAll(), cluster.clusterFile());
    ASSERT_EQ(client->nodes().size(), 3U);
    EXPECT_EQ(client->nodes()[0],
              (RehearsalClient::Node{u"node1"_s, u"running"_s, false, u"11.7.8"_s, u"11.7.8"_s, false}));

    EXPECT_EQ(say(*client, u"drain node2"_s), "no faults\nnode2: running 11.7.8, drained");
    EXPECT_TRUE(client->nodes()[1].isDrained); // known before the answer
    EXPECT_EQ(say(*client, u"stop node2"_s), "no faults\nnode2: stopped, drained, 11.7.8 is installed");
    say(*client, u"upgrade node2 11.7.9"_s);
    say(*client, u"start node2"_s);
    EXPECT_EQ(client->nodes()[1], (RehearsalClient::Node{u"node2"_s, u"starting"_s, true, u"11.7.9"_s, u""_s, false}));
    clock.advance(11s);
    EXPECT_TRUE(waitFor([&] { return client->nodes()[1].running == u"11.7.9"; })); // told without being asked
    EXPECT_THAT(say(*client, u"upgrade node1 11.7.9"_s),
                testing::HasSubstr("rehearsal.refused error: node1 has to be stopped"));
    say(*client, u"fault slow:node3\nquit"_s); // one line, whatever is in it
    EXPECT_TRUE(client->faults().isEmpty());
    say(*client, u"fault slow:node3"_s);
    EXPECT_EQ(client->faults(), QStringList{u"slow:node3"_s});
}

TEST_F(RehearsalTest, TwoClientsSeeWhatEitherDoes)
{
    ASSERT_TRUE(serve().ok());
    const auto one = join();
    const auto other = join();
    int changes = 0;
    QObject::connect(other.get(), &RehearsalClient::changed, other.get(), [&changes] { ++changes; });
    say(*one, u"stop node1"_s);
    EXPECT_TRUE(waitFor([&] { return other->nodes()[0].process == u"stopped"; }));
    EXPECT_EQ(changes, 1);
    say(*other, u"start node1"_s);
    EXPECT_TRUE(waitFor([&] { return one->nodes()[0].process == u"starting"; }));
}

TEST_F(RehearsalTest, IsAbandonedTenMinutesAfterTheLastHasGone)
{
    ASSERT_TRUE(serve().ok());
    clock.advance(1h); // who started it is there
    EXPECT_EQ(abandoned, 0);
    auto client = join();
    server->setOwned(false);
    clock.advance(1h);
    EXPECT_EQ(abandoned, 0);
    client.reset();
    // The server learns of it from the event loop.
    EXPECT_TRUE(waitFor([&] { return clock.advanceToNext() && abandoned == 1; }));
    EXPECT_EQ(abandoned, 1);
}

TEST_F(RehearsalTest, WhoComesBackInTimeKeepsItAlive)
{
    ASSERT_TRUE(serve().ok());
    server->setOwned(false);
    clock.advance(9min);
    const auto client = join();
    clock.advance(1h);
    EXPECT_EQ(abandoned, 0);
}

TEST_F(RehearsalTest, IsForItsUserAlone)
{
    ASSERT_TRUE(serve().ok());
    const auto modeOf = [](const QString &path) {
        struct stat status = {};
        EXPECT_EQ(::stat(QFile::encodeName(path).constData(), &status), 0) << path.toStdString();
        return status.st_mode & 0777;
    };
    EXPECT_EQ(modeOf(place.folder()), 0700U);
    EXPECT_EQ(modeOf(place.clusterFile()) & 077, 0U);
    EXPECT_EQ(modeOf(place.socket()) & 077, 0U);
    EXPECT_EQ(modeOf(place.lockFile()) & 077, 0U);
    const QString clusterFile = place.clusterFile();
    server.reset();
    EXPECT_FALSE(QFileInfo::exists(clusterFile));
    EXPECT_FALSE(QFileInfo::exists(place.socket()));

    // Somebody else could have made it first.
    ASSERT_EQ(::chmod(QFile::encodeName(place.folder()).constData(), 0755), 0);
    EXPECT_EQ(serve().error().code, u"rehearsal.unsafe_folder"_s);
    join(false);
    EXPECT_EQ(failures, QStringList{u"rehearsal.unsafe_folder"_s});
    ASSERT_TRUE(QFile::link(folder.path(), folder.filePath(u"link"_s)));
    EXPECT_EQ(RehearsalPlace(folder.filePath(u"link"_s)).prepare().error().code, u"rehearsal.unsafe_folder"_s);
    EXPECT_EQ(RehearsalPlace(folder.filePath(u"none/below"_s)).prepare().error().code, u"rehearsal.no_folder"_s);
}

TEST_F(RehearsalTest, ThereIsOneAtATimeAndAStaleSocketIsReplaced)
{
    ASSERT_TRUE(place.prepare().ok());
    {
        QLocalServer killed; // it leaves its socket behind
        ASSERT_TRUE(killed.listen(place.socket()));
        ASSERT_TRUE(QFile::rename(place.socket(), place.socket() + u".kept"_s));
    }
    ASSERT_TRUE(QFile::rename(place.socket() + u".kept"_s, place.socket()));
    join(false);
    EXPECT_EQ(failures, QStringList{u"rehearsal.none"_s});
    ASSERT_TRUE(serve().ok());
    RehearsalServer second(cluster, clock, place, 10min);
    EXPECT_EQ(second.start().error().code, u"rehearsal.running"_s);
    join();
}

TEST_F(RehearsalTest, TheEndReachesWhoWaits)
{
    ASSERT_TRUE(serve().ok());
    const auto client = join();
    bool isQuit = false;
    QObject::connect(server.get(), &RehearsalServer::quitRequested, server.get(), [&isQuit] { isQuit = true; });
    EXPECT_EQ(say(*client, u"quit"_s), "the rehearsal ends");
    EXPECT_TRUE(isQuit);
    std::optional<Result<QString>> answer;
    client->send(u"status"_s, [&answer](const Result<QString> &given) { answer = given; });
    server.reset();
    EXPECT_TRUE(waitFor([&] { return answer.has_value() && !failures.isEmpty(); }));
    EXPECT_EQ(answer->error().code, u"rehearsal.lost"_s);
    EXPECT_FALSE(client->isOpen());
    EXPECT_THAT(say(*client, u"status"_s), testing::HasSubstr("rehearsal.closed"));
}

TEST_F(RehearsalTest, HostileClientsAreBoundedAndHarmNobody)
{
    ASSERT_TRUE(serve().ok());
    const auto client = join();
    const auto endless = intrude();
    endless->write(QByteArray(100000, 'a'));
    EXPECT_TRUE(waitFor([&] { return endless->state() == QLocalSocket::UnconnectedState; }));
    const auto binary = intrude();
    QByteArray noise("\0\xff\xfe stop\x01node1 \xc3\n\n\n set set set \n fault :::: \n", 46);
    binary->write(noise + QByteArray("set ").repeated(1000) + '\n');
    EXPECT_TRUE(waitFor([&] { return binary->readAll().contains("the commands are"); }));
    // Asks for more and more and reads nothing.
    const auto deaf = intrude();
    deaf->setReadBufferSize(1);
    EXPECT_TRUE(waitFor([&] {
        deaf->write(QByteArray("faults\n").repeated(500));
        return deaf->state() != QLocalSocket::ConnectedState;
    }));
    std::vector<std::unique_ptr<QLocalSocket>> crowd;
    for (int i = 0; i < RehearsalServer::MostConnections + 5; ++i) {
        crowd.push_back(std::make_unique<QLocalSocket>());
        crowd.back()->connectToServer(place.socket());
    }
    EXPECT_TRUE(
        waitFor([&] { return std::ranges::count(crowd, QLocalSocket::UnconnectedState, &QLocalSocket::state) >= 5; }));
    EXPECT_EQ(say(*client, u"status"_s), "no faults");
}

TEST_F(RehearsalTest, AnImpostorIsNotBelieved)
{
    ASSERT_TRUE(place.prepare().ok());
    for (const QByteArray &said :
         {QByteArray("hello\n"), QByteArray("{}\n"),
          QByteArray(R"({"version":2,"state":{}})"
                     "\n"),
          QByteArray("{\"ok\":true,\"answer\":\"unasked\"}\n"), QByteArray("[1]\n"), QByteArray(2 << 20, '{')}) {
        QLocalServer impostor;
        ASSERT_TRUE(impostor.listen(place.socket()));
        QObject::connect(&impostor, &QLocalServer::newConnection, &impostor,
                         [&] { impostor.nextPendingConnection()->write(said); });
        failures.clear();
        join(false);
        EXPECT_EQ(failures, QStringList{u"rehearsal.malformed"_s}) << said.left(40).toStdString();
    }
}

} // namespace
} // namespace rollcall::test
