// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/RequestCollector.h"
#include "FakeSource.h"
#include "base/Utc.h"
#include "bundle/collect/AnswerFile.h"
#include "platform/SystemClock.h"
#include "support/WaitFor.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

using Form = CollectOffer::Form;
using Scope = CollectOffer::Scope;
using Status = BundleFile::Status;
using Reply = FakeSource::Reply;

const QByteArray Line = "{\"timestamp\":\"2026-12-17 07:58:52.419 Z\",\"level\":\"info\",\"msg\":\"x\"}\n";

class RequestCollectorTest : public testing::Test
{
protected:
    explicit RequestCollectorTest(int nodes = 3) : source(nodes)
    {
        for (int i = 0; i < nodes; ++i) {
            source.offer(i, u"goroutines"_s, u"goroutines.txt"_s, {{u"GET :8067/goroutine"_s, Form::Text}}, Scope::Node,
                         8067);
            source.offer(i, u"configuration"_s, u"config.json"_s, {{u"GET /config"_s, Form::Json}});
            source.offer(i, u"environment"_s, u"environment.json"_s, {{u"GET /environment"_s, Form::Json}});
            source.offer(i, u"log"_s, u"mattermost.log"_s,
                         {{u"GET /logs/download"_s, Form::Log}, {u"POST /logs/query"_s, Form::QueriedLog}});
            source.offer(i, u"logs of all nodes"_s, u"logs"_s, {{u"GET /logs"_s, Form::ListedLog}}, Scope::MissingLogs);
        }
        source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) { return usual(offer); };
        staging = std::move(Staging::make(folder.path(), source.known, RedactionMode::Secrets).value());
        options.from = QDateTime(QDate(2026, 12, 10), QTime(0, 0), Utc);
        options.mostLogBytes = 1'000'000;
    }

    static Reply usual(const CollectOffer &offer)
    {
        if (offer.name == u"log")
            return {.body = Line, .head = "Content-Length: " + QByteArray::number(Line.size()) + "\r\n"};
        return {.body = offer.path.endsWith(u".json") ? "{\"a\":1}" : "goroutine 1 [running]:\n"};
    }

    void collect()
    {
        collector = std::make_unique<RequestCollector>(source, clock, options);
        collector->prepare();
        collector->collect(staging);
        ASSERT_TRUE(waitFor([this] { return collector->isDone(); }));
    }

    BundleFile file(const QString &path) const
    {
        for (const BundleFile &each : staging->files()) {
            if (each.path == path)
                return each;
        }
        ADD_FAILURE() << "no " << qPrintable(path);
        return {};
    }
    QByteArray content(const QString &path) const
    {
        const Result<QByteArray> content = staging->read(path);
        return content ? content.value() : QByteArray("unreadable");
    }

    SystemClock clock;
    FakeSource source;
    QTemporaryDir folder;
    std::shared_ptr<Staging> staging;
    RequestCollector::Options options;
    std::unique_ptr<RequestCollector> collector;
};

} // namespace

TEST_F(RequestCollectorTest, CollectsFromAllNodesWithOneRequestToEachPortAtATime)
{
    collect();
    EXPECT_EQ(staging->files().size(), 12U);
    for (const BundleFile &each : staging->files())
        EXPECT_EQ(each.status, Status::Ok) << qPrintable(each.path) << " " << qPrintable(each.reason);
    EXPECT_EQ(content(u"nodes/app2/mattermost.log"_s), Line);
    EXPECT_EQ(file(u"nodes/app2/mattermost.log"_s).source, u"GET /logs/download"_s);
    EXPECT_TRUE(collector->gaps().empty());
    EXPECT_LE(source.mostAtOnce, 2); // the length of the log is asked for beside the first thing
    EXPECT_FALSE(source.asked.join(u'\n').contains(u"logs of all nodes"));
}

TEST_F(RequestCollectorTest, ADeadNodeCostsOneQuestionForEachPort)
{
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) {
        return offer.target == TargetId{1} ? Reply{.status = 0, .failure = NetFailure::Refused} : usual(offer);
    };
    collect();
    EXPECT_EQ(source.asked.filter(u"10.0.0.2:"_s).size(), 3) << "its log's length, and one for each port";
    for (const QString &name : {u"goroutines.txt"_s, u"config.json"_s, u"environment.json"_s, u"mattermost.log"_s}) {
        EXPECT_EQ(file(u"nodes/app2/"_s + name).status, Status::Missing);
        EXPECT_EQ(file(u"nodes/app2/"_s + name).reason, u"connection refused"_s);
        EXPECT_EQ(file(u"nodes/app3/"_s + name).status, Status::Ok);
    }
    ASSERT_FALSE(collector->gaps().empty());
    for (const BundleGap &gap : collector->gaps())
        EXPECT_EQ(gap.node, u"app2"_s);
}

TEST_F(RequestCollectorTest, ANodeThatHangsIsGivenUpAfterTwoQuestions)
{
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) {
        return offer.target == TargetId{0} ? Reply{.status = 0, .failure = NetFailure::Timeout} : usual(offer);
    };
    collect();
    EXPECT_LE(source.asked.filter(u"10.0.0.1:8065"_s).size(), 3);
    EXPECT_EQ(file(u"nodes/app1/mattermost.log"_s).reason, u"no complete answer in time"_s);
}

TEST_F(RequestCollectorTest, SaysWhatWasRefusedAndWhatIsNotThere)
{
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) -> Reply {
        if (offer.name == u"configuration")
            return {.status = 403, .body = R"({"id":"api.context.permissions.app_error","message":"no"})"};
        if (offer.name == u"environment")
            return {.status = 404, .body = R"({"id":"api.context.404.app_error"})"};
        if (offer.name == u"goroutines")
            return {.status = 0, .failure = NetFailure::Refused};
        return usual(offer);
    };
    collect();
    EXPECT_EQ(file(u"nodes/app1/config.json"_s).status, Status::Refused);
    EXPECT_THAT(file(u"nodes/app1/config.json"_s).reason.toStdString(), testing::HasSubstr("permissions"));
    EXPECT_EQ(file(u"nodes/app1/environment.json"_s).status, Status::Missing);
    EXPECT_EQ(collector->gaps().size(), 3U)
        << "what a server does not have is no gap, nor a port that is closed by choice";
}

TEST_F(RequestCollectorTest, KeepsWhatALyingNodeSaysAndMarksIt)
{
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) -> Reply {
        if (offer.target != TargetId{0} || offer.name == u"goroutines")
            return usual(offer);
        if (offer.name == u"environment")
            return {.body = R"({"ServiceSettings":{"ListenAddress")"};
        return {.body = "<html>Sign in</html>"};
    };
    collect();
    EXPECT_EQ(file(u"nodes/app1/config.json"_s).status, Status::Partial);
    EXPECT_EQ(file(u"nodes/app1/config.json"_s).reason, u"the answer is a web page, not JSON"_s);
    EXPECT_EQ(file(u"nodes/app1/environment.json"_s).reason,
              u"the answer ends in the middle; hidden whole, because its settings could not be read"_s);
    EXPECT_EQ(file(u"nodes/app1/mattermost.log"_s).status, Status::Partial);
    EXPECT_EQ(file(u"nodes/app2/config.json"_s).status, Status::Ok);
}

TEST_F(RequestCollectorTest, OldServersGiveTheLogsOfAllNodesThroughOne)
{
    const QByteArray rule = "\"" + QByteArray(107, '-') + "\",";
    QByteArray all = "[";
    for (const char *host : {"host-1", "host-2", "stranger"})
        all += rule + rule + "\"" + host + "\"," + rule + rule + "\"\\n{\\\"ts\\\":1797494332.4,\\\"msg\\\":\\\"" +
               host + "\\\"}\",";
    all.chop(1);
    source.answer = [all](const CollectOffer &offer, const FakeSource::Wish &) -> Reply {
        if (offer.name == u"log")
            return {.status = 404, .body = "{}", .way = 1};
        return offer.name == u"logs of all nodes" ? Reply{.body = all + "]"} : usual(offer);
    };
    collect();
    EXPECT_EQ(content(u"nodes/app1/mattermost.log"_s), "{\"ts\":1797494332.4,\"msg\":\"host-1\"}\n");
    EXPECT_EQ(content(u"nodes/app2/mattermost.log"_s), "{\"ts\":1797494332.4,\"msg\":\"host-2\"}\n");
    EXPECT_EQ(content(u"logs/stranger.log"_s), "{\"ts\":1797494332.4,\"msg\":\"stranger\"}\n");
    EXPECT_EQ(source.asked.filter(u"logs of all nodes"_s).size(), 2) << "app1 for all, then app3 for its own";
    EXPECT_EQ(file(u"nodes/app3/mattermost.log"_s).status, Status::Missing);
}

TEST_F(RequestCollectorTest, SharesTheLimitAmongTheLogs)
{
    const QByteArray large = Line.repeated(20000);
    options.mostLogBytes = 300'000;
    source.answer = [&large](const CollectOffer &offer, const FakeSource::Wish &wish) -> Reply {
        if (offer.name != u"log" || offer.target == TargetId{2})
            return usual(offer);
        const QByteArray part = wish.lastBytes > 0 ? large.right(wish.lastBytes) : large;
        return {.status = 206,
                .body = part,
                .head = "Content-Range: bytes 0-0/" + QByteArray::number(large.size()) + "\r\n"};
    };
    collect();
    const qint64 first = file(u"nodes/app1/mattermost.log"_s).size;
    EXPECT_EQ(first, file(u"nodes/app2/mattermost.log"_s).size);
    EXPECT_GT(first, 149'000);
    EXPECT_LE(first, 150'000);
    EXPECT_EQ(file(u"nodes/app1/mattermost.log"_s).status, Status::Partial);
    EXPECT_EQ(file(u"nodes/app3/mattermost.log"_s).status, Status::Ok);
    EXPECT_TRUE(content(u"nodes/app1/mattermost.log"_s).startsWith('{')) << "a whole line comes first";
}

TEST_F(RequestCollectorTest, CancellingKeepsWhatIsThereAndMarksTheRest)
{
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) {
        return offer.name == u"environment" ? Reply{.hangs = true} : usual(offer);
    };
    collector = std::make_unique<RequestCollector>(source, clock, options);
    collector->prepare();
    collector->collect(staging);
    ASSERT_TRUE(waitFor([this] { return source.asked.filter(u"environment"_s).size() == 3; }));
    collector->cancel(u"cancelled"_s);
    EXPECT_TRUE(collector->isDone());
    EXPECT_EQ(file(u"nodes/app1/config.json"_s).status, Status::Ok);
    EXPECT_EQ(file(u"nodes/app1/environment.json"_s).status, Status::Skipped);
    EXPECT_EQ(file(u"nodes/app1/mattermost.log"_s).reason, u"cancelled"_s);
}

TEST_F(RequestCollectorTest, LeavesOutLogsThatNobodyWants)
{
    options.hasLogs = false;
    collect();
    EXPECT_EQ(file(u"nodes/app1/mattermost.log"_s).status, Status::Skipped);
    EXPECT_TRUE(source.asked.filter(u" log"_s).isEmpty());
    EXPECT_TRUE(collector->gaps().empty());
}

TEST_F(RequestCollectorTest, NoSecretGetsThrough)
{
    source.known->learn(Secret("hunter2hunter2hunter2"));
    source.answer = [](const CollectOffer &offer, const FakeSource::Wish &) -> Reply {
        Reply reply = usual(offer);
        reply.body = offer.name == u"log" ? QByteArray(Line).replace("\"x\"", "\"hunter2hunter2hunter2\"")
                                          : QByteArray("{\"x\":\"hunter2hunter2hunter2\"}");
        return reply;
    };
    collect();
    for (const BundleFile &each : staging->files()) {
        EXPECT_FALSE(content(each.path).contains("hunter2")) << qPrintable(each.path);
        EXPECT_GT(each.hidden.total(), 0) << qPrintable(each.path);
    }
}

TEST(CollectOutcome, NamesTheSettingThatRestrictsAdministrators)
{
    const auto reasonFor = [](const QByteArray &id) {
        HttpResult result;
        result.status = 403;
        result.body = R"({"id":")" + id + "\"}";
        return outcomeOf(result).reason.toStdString();
    };
    using testing::HasSubstr;
    EXPECT_THAT(reasonFor("api.restricted_system_admin"), HasSubstr("RestrictSystemAdmin denies it to every role"));
    EXPECT_THAT(reasonFor("api.context.permissions.app_error"),
                HasSubstr("a permission is missing, or ExperimentalSettings.RestrictSystemAdmin is on"));
    EXPECT_THAT(reasonFor("other"), testing::Not(HasSubstr("RestrictSystemAdmin")));
}
