// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/CollectJob.h"
#include "FakeSource.h"
#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/collect/ConfigComparison.h"
#include "platform/SystemClock.h"
#include "support/WaitFor.h"

#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

using Form = CollectOffer::Form;
using Phase = BundleJob::Phase;

class CollectJobTest : public testing::Test
{
protected:
    CollectJobTest()
    {
        source->offer(0, u"configuration"_s, u"config.json"_s, {{u"GET /config"_s, Form::Json}});
        source->offer(1, u"configuration"_s, u"config.json"_s, {{u"GET /config"_s, Form::Json}});
        source->answer = [](const CollectOffer &offer, const FakeSource::Wish &) -> FakeSource::Reply {
            return {.body = offer.target == TargetId{0} ? R"({"A":{"B":1,"C":2}})" : R"({"A":{"B":1,"C":3}})"};
        };
    }

    void make()
    {
        job = std::make_unique<CollectJob>(std::unique_ptr<BundleSource>(source), options,
                                           BundleMeans{.clock = clock, .folder = folder.path()});
        QObject::connect(job.get(), &BundleJob::changed, job.get(), [this] { phases.append(int(job->phase())); });
    }

    SystemClock clock;
    QTemporaryDir folder;
    FakeSource *source = new FakeSource(2); ///< the job owns it
    BundleOptions options;
    std::unique_ptr<CollectJob> job;
    QList<int> phases;
};

} // namespace

TEST_F(CollectJobTest, CollectsThenWrites)
{
    make();
    ASSERT_TRUE(waitFor([this] { return !job->items().empty(); })) << "the plan is there before it begins";
    EXPECT_EQ(job->phase(), Phase::Idle);
    job->collect();
    EXPECT_EQ(job->phase(), Phase::Collecting);
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Collected; }));
    EXPECT_TRUE(job->gaps().empty());
    EXPECT_FALSE(job->files().empty());
    const QString path = folder.filePath(u"x.zip"_s);
    job->write(path);
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Finished; }));
    EXPECT_EQ(job->result().output, path) << qPrintable(job->result().error.message);
    EXPECT_TRUE(job->result().isComplete);
    EXPECT_GT(job->result().size, 0);
    EXPECT_TRUE(std::is_sorted(phases.begin(), phases.end()));
    EXPECT_TRUE(verifyArchive(path).ok());
    const auto archive = openFiles({path});
    ASSERT_TRUE(archive.ok());
    const QByteArray differences = archive.value()->read(u"config-differences.json"_s).value();
    EXPECT_TRUE(differences.contains("A.C")) << differences.toStdString();
    EXPECT_FALSE(differences.contains("A.B"));
}

TEST_F(CollectJobTest, CancellingGivesABundleOfWhatIsThere)
{
    source->answer = [](const CollectOffer &offer, const FakeSource::Wish &) -> FakeSource::Reply {
        return offer.target == TargetId{0} ? FakeSource::Reply{.body = "{}"} : FakeSource::Reply{.hangs = true};
    };
    make();
    job->collect();
    ASSERT_TRUE(waitFor([this] { return source->asked.size() == 2; }));
    job->cancel();
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Collected; }));
    job->write(folder.filePath(u"x.zip"_s));
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Finished; }));
    EXPECT_FALSE(job->result().output.isEmpty());
    EXPECT_FALSE(job->result().isComplete);
}

TEST_F(CollectJobTest, SaysWhyNothingWasWritten)
{
    make();
    job->collect();
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Collected; }));
    job->write(folder.filePath(u"nowhere/x.zip"_s));
    ASSERT_TRUE(waitFor([this] { return job->phase() == Phase::Finished; }));
    EXPECT_TRUE(job->result().output.isEmpty());
    EXPECT_FALSE(job->result().error.message.isEmpty());
}

TEST(ConfigComparisonTest, NamesEachKeyThatDiffers)
{
    const QJsonObject one{{u"A"_s, QJsonObject{{u"x"_s, 1}, {u"y"_s, u"a"_s}}}, {u"B"_s, true}};
    const QJsonObject two{{u"A"_s, QJsonObject{{u"x"_s, 1}, {u"y"_s, u"b"_s}}}};
    const QJsonArray differences =
        compareConfigurations({{u"app1"_s, one}, {u"app2"_s, two}})["differences"_L1].toArray();
    ASSERT_EQ(differences.size(), 2);
    EXPECT_EQ(differences[0]["key"_L1], u"A.y"_s);
    EXPECT_EQ(differences[0]["values"_L1]["app2"_L1], u"b"_s);
    EXPECT_EQ(differences[1]["key"_L1], u"B"_s);
    EXPECT_TRUE(differences[1]["values"_L1]["app2"_L1].isNull());
    EXPECT_TRUE(compareConfigurations({{u"app1"_s, one}, {u"app2"_s, one}})["differences"_L1].toArray().isEmpty());
}

TEST(ConfigComparisonTest, MarksEachNodesOwnFolderAsExpected)
{
    const auto configOf = [](const QString &folder) {
        return QJsonObject{{u"FileSettings"_s, QJsonObject{{u"Directory"_s, folder}}},
                           {u"LogSettings"_s, QJsonObject{{u"FileLocation"_s, folder}}}};
    };
    const QJsonArray differences = compareConfigurations({{u"east"_s, configOf(u"/srv/east"_s)},
                                                          {u"west"_s, configOf(u"/srv/west"_s)}})["differences"_L1]
                                       .toArray();
    ASSERT_EQ(differences.size(), 2);
    EXPECT_EQ(differences[0]["expected"_L1], false) << "the file store is shared";
    EXPECT_EQ(differences[1]["expected"_L1], true);
}
