// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "stacks/DumpReader.h"
#include "stacks/Places.h"
#include "support/Places.h"
#include <QFile>
#include <QJsonArray>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QByteArray realText(const char *name)
{
    QFile file(test::dataPath(u"stacks/%1.txt"_s.arg(QLatin1StringView(name))));
    EXPECT_TRUE(file.open(QFile::ReadOnly)) << name;
    return file.readAll();
}

StackDump dumpOf(const QByteArray &text)
{
    DumpReader reader;
    for (qsizetype at = 0; at < text.size(); at += 999)
        reader.take(text.mid(at, 999));
    return reader.finish();
}

StackDump realDump(const char *name)
{
    return dumpOf(realText(name));
}

QByteArray goroutines(int count, const QByteArray &state, QByteArray functions)
{
    return QByteArray("goroutine 7 [" + state + "]:\n" + functions.append(' ').replace(' ', "(0x1)\n\ta.go:1 +0x1\n") +
                      '\n')
        .repeated(count);
}

QByteArray threads(const QByteArray &state, QByteArray functions)
{
    return QByteArray("\"t\" nid=0x1\n java.lang.Thread.State: " + state + "\n\tat " +
                      functions.replace(' ', "(A.java:1)\n\tat ") + "(A.java:1)\n\n")
        .repeated(40);
}

TEST(Dumps, EachFunctionHasItsFileAndLineWithoutTheBuildersFolders)
{
    const QStringList sources{u"rpc/client.go:321"_s, u"main.go:7"_s};
    EXPECT_EQ(dumpOf("3 @ 0x1 0x2\n#\t0x1\truntime.gopark+0x1\t/go/src/runtime/proc.go:1\n"
                     "#\t0x1\tnet/rpc.(*Client).Call+0x2e\t/home/me/go/src/net/rpc/client.go:321\n"
                     "#\t0x2\tmain.post+0x1\t\tmain.go:7\n")
                  .groups.at(0)
                  .sources,
              sources);
    EXPECT_EQ(dumpOf("goroutine 7 [chan receive]:\nruntime.gopark(0x1)\n\t/go/src/runtime/proc.go:1 +0x1\n"
                     "net/rpc.(*Client).Call(...)\n\t/home/me/go/src/net/rpc/client.go:321\n"
                     "main.post()\n\tmain.go:7 +0x1\ncreated by main.main\n\tmain.go:3 +0x1\n")
                  .groups.at(0)
                  .sources,
              sources);
    EXPECT_EQ(dumpOf(threads("BLOCKED", "a.B.c")).groups.at(0).sources, QStringList{u"A.java:1"_s});
}

TEST(Dumps, OnlyTheSummaryCutsALongStack)
{
    const StackDump dump =
        dumpOf("goroutine 1 [select]:\n" + QByteArray("main.walk()\n\tmain.go:7 +0x1\n").repeated(40));
    EXPECT_EQ(listedPlaces(dump, placesOf(dump, {}), 1).at(0)[u"stack"].toArray().size(), 40);
    EXPECT_EQ(dumpSummary(dump, {}).places.at(0)[u"stack"].toArray().size(), 32);
}

TEST(Dumps, WebSocketsAreOneRow)
{
    const QJsonArray rows = dumpSummary(realDump("idle-websockets"), {.websockets = 300}).places;
    QStringList keys;
    for (const QJsonValue row : rows)
        keys << placeKeyOf(row.toObject());
    EXPECT_EQ(keys.removeDuplicates(), 0);
    EXPECT_EQ(rows[0][u"waiting"], 900);
}

TEST(Dumps, HealthyServersAndIdleWebSocketsShowNothing)
{
    const StackDump full = realDump("healthy-full");
    EXPECT_EQ(full.total, 102);
    EXPECT_EQ(labelOf(full.groups.at(0), false), u"waiting for work in jobs.(*SimpleWorker).Run"_s);
    EXPECT_TRUE(stuckEvidence({full}).empty());
    const DumpSummary busy = dumpSummary(realDump("idle-websockets"), {&full, &full, 300});
    EXPECT_EQ(busy.places[0][u"excess"], false);
    EXPECT_EQ(busy.ofWebSockets, 900);
    EXPECT_EQ(busy.perWebSocket, 3);
    EXPECT_TRUE(placesOf(realDump("idle-websockets"), {&full, &full, 10}).at(0).isExcess) << "their sockets are gone";
}

TEST(Dumps, QueriesAreNamedAndNotTheirCompanions)
{
    const auto stuck = stuckEvidence({realDump("posts-locked")});
    ASSERT_EQ(stuck.size(), 1U);
    EXPECT_EQ(stuck[0][u"waiting"], 69);
    EXPECT_EQ(stuck[0][u"function"], "github.com/lib/pq.(*conn).recvMessage"_L1);
}

TEST(Dumps, AStuckPluginDiffersFromThePeer)
{
    const StackDump peer = realDump("healthy");
    const auto places = placesOf(realDump("plugin-stuck"), {.peer = &peer});
    EXPECT_EQ(places.at(0).kind->id, u"plugin"_s);
    EXPECT_EQ(places.at(0).count, 282);
    EXPECT_EQ(places.at(0).peer, 0);
    EXPECT_FALSE(places.at(1).isExcess);
}

TEST(Dumps, JavaHasItsDeadlockNamedAndCountedOnce)
{
    const StackDump dump = dumpOf(realText("jstack").repeated(2));
    EXPECT_EQ(dump.total, 54);
    EXPECT_EQ(dump.earlierDumps, 1);
    const auto stuck = stuckEvidence({dump});
    ASSERT_EQ(stuck.size(), 2U);
    EXPECT_EQ(stuck[0][u"deadlocked"], (QJsonArray{u"reserve-1"_s, u"refund-1"_s}));
    EXPECT_EQ(stuck[1][u"waiting"], 40);
    EXPECT_EQ(stuck[1][u"function"], "com.example.shop.Orders.borrowConnection"_L1);
}

TEST(Dumps, TheyReadTheSameInsideALog)
{
    EXPECT_EQ(realDump("sigquit").total, 6);
    for (const char *name : {"sigquit", "jstack", "plugin-stuck"}) {
        QByteArray journal;
        for (const QByteArray &line : realText(name).split('\n'))
            journal += "Dec 29 00:26:22 app1 server[812]: " + line + "\r\n";
        EXPECT_EQ(dumpSummary(dumpOf(journal), {}), dumpSummary(realDump(name), {})) << name;
    }
}

TEST(Dumps, ACutDumpKeepsItsTotalAndIsNoBaseline)
{
    const StackDump cut = dumpOf(realText("posts-locked").left(2000));
    EXPECT_TRUE(cut.isPartial);
    EXPECT_EQ(cut.total, 355);
    EXPECT_EQ(placesOf(realDump("posts-locked"), {.before = &cut}).at(0).before, std::nullopt);
}

TEST(Dumps, LongWaitsAreAFindingExceptForIdleWorkers)
{
    const auto isStuck = [](const QByteArray &text) { return !stuckEvidence({dumpOf(text)}).empty(); };
    EXPECT_TRUE(isStuck(goroutines(600, "select, 45 minutes", "shop/bus.Send main.handle")));
    EXPECT_TRUE(isStuck(goroutines(60, "chan send, 45 minutes", "main.worker")));
    EXPECT_FALSE(isStuck(goroutines(600, "select", "shop/bus.Send main.handle")));
    EXPECT_FALSE(isStuck(goroutines(2000, "chan receive, 45 minutes", "main.worker")));
}

TEST(Dumps, AppendedDumpsAreNotAddedUp)
{
    const StackDump dump = dumpOf(realText("healthy-full").repeated(3));
    EXPECT_EQ(dump.earlierDumps, 2);
    EXPECT_EQ(dump.groups.size(), realDump("healthy-full").groups.size());
    EXPECT_EQ(dump.total, 102);
}

TEST(Dumps, SyslogMayEscapeTheirTabs)
{
    for (const char *name : {"sigquit", "jstack", "plugin-stuck"})
        EXPECT_EQ(dumpSummary(dumpOf(realText(name).replace('\t', "#011")), {}), dumpSummary(realDump(name), {}))
            << name;
}

TEST(Dumps, IdleWorkersOfLibrariesAreNoFinding)
{
    for (const QByteArray &text :
         {goroutines(60, "select, 45 minutes", "yamux.(*Stream).Read io.Copy go-plugin.copyStream"),
          goroutines(60, "select, 45 minutes", "transport.(*controlBuffer).get transport.(*loopyWriter).run"),
          goroutines(60, "sync.Cond.Wait, 45 minutes", "k8s.io/client-go/util/workqueue.(*Type).Get a.b a.c a.d"),
          QByteArray("2000 @ 0x1\n#\t0x1\tjobs.(*SimpleWorker).Run+0x1\n"),
          threads("RUNNABLE", "io.netty.channel.epoll.Native.epollWait a.B.c"),
          threads("WAITING", "java.lang.Object.wait a.B.dequeue a.ActiveMQMessageConsumer.receive")}) {
        const StackDump dump = dumpOf(text);
        EXPECT_EQ(dump.groups.at(0).kind->id, u"worker"_s);
        EXPECT_TRUE(stuckEvidence({dump}).empty()) << text.left(100).toStdString();
    }
}

TEST(Dumps, WaitingForAPoolOrToSendIsNotWaitingForWork)
{
    const QByteArray borrow = "pool2.LinkedBlockingDeque.takeFirst pool2.GenericObjectPool.borrowObject";
    EXPECT_EQ(stuckEvidence({dumpOf(threads("WAITING", borrow))}).size(), 1U);
    const StackDump database = dumpOf(threads("WAITING", borrow + " dbcp2.PoolingDataSource.getConnection"));
    EXPECT_EQ(database.groups.at(0).kind->id, u"pool"_s);
    EXPECT_EQ(dumpOf(goroutines(1, "chan send", "app.(*Hub).Start.func1")).groups.at(0).kind->id, u"hub"_s);
}

TEST(Dumps, TheCallerOfALibraryIsNamed)
{
    for (const auto &[place, library] : std::map<QString, QByteArray>{
             {u"http"_s, "okio.AsyncTimeout.read okhttp3.RealCall.execute feign.Client.call jdk.proxy2.$Proxy9.get"},
             {u"query"_s, "org.postgresql.core.PGStream.receiveChar com.zaxxer.hikari.pool.ProxyStatement.execute"},
             {u"ldap"_s, "java.util.concurrent.LinkedBlockingQueue.take com.sun.jndi.ldap.Connection.readReply"}}) {
        const auto stuck = stuckEvidence({dumpOf(threads("WAITING", library + " shop.Login.check shop.Web.serve"))});
        EXPECT_EQ(stuck.at(0)[u"place"], place);
        EXPECT_EQ(stuck.at(0)[u"function"], "shop.Login.check"_L1);
    }
}

TEST(Dumps, ManySmallCallersAddUpInTheirLibrary)
{
    QByteArray text;
    for (const char *caller : {"a.A.a", "a.B.b", "a.C.c", "a.D.d"}) {
        const QByteArray forty = threads("RUNNABLE", QByteArray("okhttp3.RealCall.execute ") + caller);
        text += forty.left(forty.size() / 4);
    }
    const auto stuck = stuckEvidence({dumpOf(text)});
    EXPECT_EQ(stuck.at(0)[u"waiting"], 40);
    EXPECT_EQ(stuck.at(0)[u"function"], "okhttp3.RealCall.execute"_L1);
}

TEST(Dumps, ProvenLeaksAreNamedAndLabelsAreNoMinutes)
{
    for (const QByteArray &text :
         {goroutines(3, R"(chan receive (leaked) labels:{"job": "a, 77 minutes"})", "main.worker")
              .append(goroutines(9, "chan receive", "main.worker")),
          QByteArray("goroutineleak profile: total 3\n3 @ 0x1\n#\t0x1\tmain.worker+0x18\ta.go:3\n")}) {
        const auto stuck = stuckEvidence({dumpOf(text)});
        EXPECT_EQ(stuck.at(0)[u"place"], "leaked"_L1);
        EXPECT_EQ(stuck.at(0)[u"waiting"], 3);
        EXPECT_FALSE(stuck.at(0).contains(u"waitMinutes"));
    }
}

TEST(Dumps, StacksBeyondTheLimitAreStillCounted)
{
    QByteArray text;
    for (int i = 0; i < 10'050; ++i)
        text += "1 @ 0x1\n#\t0x1\tmain.f" + QByteArray::number(i) + "+0x1\n";
    const StackDump dump = dumpOf(text);
    EXPECT_TRUE(dump.isPartial);
    EXPECT_EQ(dump.total, 10'050);
    EXPECT_EQ(dump.groups.size(), DumpReader::MostGroups + 1);
}

} // namespace

} // namespace rollcall
