// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The size limit, the time range and the redaction mode hold for the whole bundle, whatever a file comes from.
#include "FakeSource.h"
#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/collect/CollectJob.h"
#include "host/HostAccess.h"
#include "platform/SystemClock.h"
#include "support/WaitFor.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <csignal>
#include <gtest/gtest.h>
#include <sys/resource.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using test::FakeSource;
using test::waitFor;
using Form = CollectOffer::Form;
using Phase = BundleJob::Phase;

/// Machines that have a log and answer everything else with one word.
struct FakeHosts final : HostAccess
{
    struct Collection final : HostCollection
    {
        const HostMachine &machine() const override { return host; }
        const std::vector<HostCommand> &commands() const override { return list; }
        void cancel() override {}
        void start() override
        {
            QTimer::singleShot(0, this, [this] {
                for (const HostCommand &command : list) {
                    const bool isLog = command.name == "log"_L1;
                    const bool isRefused = isLog && log.isEmpty();
                    if (!isRefused)
                        Q_EMIT output(command, isLog ? log : QByteArray("fine\n"));
                    Q_EMIT ended(command,
                                 {.status = isRefused ? HostOutcome::Status::Refused : HostOutcome::Status::Ok});
                }
                Q_EMIT finished();
            });
        }
        HostMachine host;
        std::vector<HostCommand> list;
        QByteArray log;
    };

    std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names) override
    {
        auto collection = std::make_unique<Collection>();
        collection->list = hostCommands(machine);
        std::erase_if(collection->list,
                      [&](const HostCommand &command) { return !names.isEmpty() && !names.contains(command.name); });
        collection->log = log;
        return collection;
    }

    QByteArray log; ///< empty: reading it is refused
};

class BundleOptionsTest : public testing::Test
{
protected:
    BundleOptionsTest()
    {
        for (int age = 5000; age > 0; --age)
            log += minutesAgo(age).toString(Qt::ISODate).toLatin1() + " info a line that a server wrote, number " +
                   QByteArray::number(age) + ".\n";
        hosts.log = log;
        source->offer(0, u"log"_s, u"mattermost.log"_s, {{u"GET /log"_s, Form::Log}});
        source->offer(0, u"metrics"_s, u"metrics.txt"_s, {{u"GET /metrics"_s, Form::Text}});
        source->answer = [this](const CollectOffer &offer, const FakeSource::Wish &wish) -> FakeSource::Reply {
            if (!offer.isLog() || wish.lastBytes == 0)
                return {.body = offer.isLog() ? log : metrics};
            return {.status = 206,
                    .body = log.right(wish.lastBytes),
                    .head = "Content-Range: bytes 0-0/" + QByteArray::number(log.size()) + "\r\n"};
        };
        source->changeNode(1, [](Node &node, TargetState &) { node.ssh = u"jsmith@zeus.acme.zone"_s; });
    }

    QDateTime minutesAgo(qint64 count) const { return now.addSecs(-60 * count); }
    void make()
    {
        job = std::make_unique<CollectJob>(std::unique_ptr<BundleSource>(source), options,
                                           BundleMeans{.clock = clock, .folder = folder.path(), .hosts = &hosts});
    }
    void run()
    {
        if (!job)
            make();
        job->collect();
        ASSERT_TRUE(waitFor([this] { return job->phase() >= Phase::Collected; }));
        job->write(folder.filePath(u"x.zip"_s));
        ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Finished; }));
    }
    QByteArray read(const QString &path) const
    {
        const auto archive = openFiles({job->result().output});
        const Result<QByteArray> content = archive ? archive.value()->read(path) : archive.error();
        return content ? content.value() : QByteArray();
    }
    qint64 size() const
    {
        qint64 sum = read(u"manifest.json"_s).size();
        for (const BundleFile &file : job->files())
            sum += file.size;
        return sum;
    }

    const QString ownLog = u"nodes/app1/mattermost.log"_s;
    const QString hostLog = u"nodes/app2/host/mattermost.log"_s;
    SystemClock clock;
    QDateTime now = clock.utc();
    QTemporaryDir folder;
    QByteArray log;
    QByteArray metrics = QByteArray("some_metric 1\n").repeated(5000);
    FakeHosts hosts;
    FakeSource *source = new FakeSource(2); ///< the job owns it
    BundleOptions options;
    std::unique_ptr<CollectJob> job;
};

TEST_F(BundleOptionsTest, AllFilesShareTheLimit)
{
    options.mostBytes = 150'000;
    run();
    EXPECT_LE(size(), 150'000);
    EXPECT_GT(size(), 135'000);
    EXPECT_GT(read(hostLog).size(), 50'000);
    EXPECT_TRUE(read(hostLog).endsWith("number 1.\n"));
    EXPECT_TRUE(read(ownLog).endsWith("number 1.\n"));
    EXPECT_FALSE(job->result().isComplete);
    EXPECT_TRUE(verifyArchive(job->result().output).ok());
}

TEST_F(BundleOptionsTest, ALogThatGetsLongerByRedactionStaysWhole)
{
    log += "token=abc\n";
    run();
    EXPECT_TRUE(read(ownLog).contains("number 5000."));
    EXPECT_TRUE(job->result().isComplete);
}

TEST_F(BundleOptionsTest, AnEarlierTimeRangeIsFoundInLongLogs)
{
    options.mostBytes = 150'000;
    options.from = minutesAgo(4100);
    options.to = minutesAgo(4000);
    run();
    for (const QString &path : {ownLog, hostLog}) {
        EXPECT_TRUE(read(path).contains("number 4050."));
        EXPECT_LE(read(path).count('\n'), 101);
    }
}

TEST_F(BundleOptionsTest, WithoutLogsTheHostsGiveNoneEither)
{
    options.hasLogs = false;
    run();
    EXPECT_TRUE(read(hostLog).isEmpty());
    EXPECT_TRUE(read(u"nodes/app2/host/journal.txt"_s).isEmpty());
    EXPECT_EQ(read(u"nodes/app2/host/unit.txt"_s), "fine\n");
    EXPECT_TRUE(job->result().isComplete);
}

TEST_F(BundleOptionsTest, TheEstimateFollowsTheTimeRange)
{
    options.asksHosts = false;
    options.from = minutesAgo(3000);
    options.to = minutesAgo(2000);
    make();
    qint64 expected = 0;
    ASSERT_TRUE(waitFor([&] {
        expected = 0;
        for (const BundleItem &item : job->items())
            expected += item.expectedBytes;
        return expected > metrics.size() + 10'000 && expected < log.size();
    }));
    run();
    EXPECT_NEAR(double(expected) / double(size()), 1, 0.2);
}

TEST_F(BundleOptionsTest, ARefusedLogIsAGap)
{
    hosts.log.clear();
    run();
    EXPECT_FALSE(job->result().isComplete);
}

TEST_F(BundleOptionsTest, ADeadNodeIsAGapEvenIfNothingIsAskedOfIt)
{
    source->changeNode(1,
                       [](Node &, TargetState &target) { target.facts.reachability.kind = Reachability::Kind::Down; });
    run();
    EXPECT_FALSE(job->result().isComplete);
    EXPECT_TRUE(read(u"manifest.json"_s).contains("no token or login"));
}

TEST_F(BundleOptionsTest, APackedFileIsLeftOutWhateverItsName)
{
    metrics.prepend("PK\x03\x04");
    run();
    EXPECT_TRUE(read(u"nodes/app1/metrics.txt"_s).isEmpty());
    EXPECT_FALSE(job->result().isComplete);
}

TEST_F(BundleOptionsTest, PseudonymsCoverTheClusterFileAndAreTheSameInTheReadme)
{
    options.mode = RedactionMode::Identities;
    log = "error Failed to ping DB: dial tcp db1:5432: connection refused, said jsmith on zeus\n";
    run();
    for (const QString &path : {ownLog, u"cluster.json"_s}) {
        for (const char *name : {"db1", "jsmith", "zeus", "acme"})
            EXPECT_FALSE(read(path).contains(name)) << name;
    }
    EXPECT_TRUE(read(u"README.txt"_s).contains(read(ownLog).trimmed()));
}

TEST_F(BundleOptionsTest, NothingIsWrittenIfTheTemporaryFolderIsFull)
{
    rlimit usual{};
    ::getrlimit(RLIMIT_FSIZE, &usual);
    {
        const auto restore = qScopeGuard([&usual, handler = std::signal(SIGXFSZ, SIG_IGN)] {
            ::setrlimit(RLIMIT_FSIZE, &usual);
            std::signal(SIGXFSZ, handler);
        });
        const rlimit small{100'000, usual.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &small);
        run();
    }
    EXPECT_TRUE(job->result().output.isEmpty());
    EXPECT_EQ(job->result().error.code, u"bundle.unwritable"_s);
}

} // namespace
} // namespace rollcall
