// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/StackReadings.h"

#include "bundle/collect/BundleSource.h"
#include "products/CollectBuilder.h"
#include "redaction/Redaction.h"
#include "support/LeakInspection.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"
#include "ui/models/trends/StackGroupsModel.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// Offers the cheap dump of the first two nodes, and collects the requests.
class DumpSource final : public BundleSource
{
public:
    DumpSource(ClusterStatePtr state, std::vector<Wish> &wishes) : m_state(std::move(state)), m_wishes(wishes)
    {
        for (const int node : {0, 1}) {
            m_offers.emplace_back().target = {node};
            m_offers.back().name = QLatin1StringView(collection::LaterDump.name);
        }
    }
    bool isReady() const override { return true; }
    bool isSettled() const override { return true; }
    ClusterStatePtr state() const override { return m_state; }
    std::vector<ShownAnswer> lastAnswers(TargetId) const override { return {}; }
    const std::vector<CollectOffer> &offers() override { return m_offers; }
    std::unique_ptr<Exchange> ask(Wish wish) override
    {
        m_wishes.push_back(std::move(wish));
        return nullptr;
    }
    LastKnown lastKnown() const override { return nullptr; }
    std::shared_ptr<const Redaction> redaction() const override { return std::make_shared<Redaction>(); }
    Secrets secrets() const override { return {}; }

private:
    ClusterStatePtr m_state;
    std::vector<Wish> &m_wishes;
    std::vector<CollectOffer> m_offers;
};

class DumpedCluster final : public OpenClusters
{
public:
    FakeClock clock;
    ClusterStatePtr snapshot = ClusterFixture(u"production"_s, 3, clock).state();
    mutable std::vector<BundleSource::Wish> wishes;
    bool isPast = false;

    std::vector<ClusterKey> keys() const override { return {ClusterKey{1}}; }
    ClusterStatePtr state(ClusterKey) const override { return snapshot; }
    QString path(ClusterKey) const override { return {}; }
    QString notice(ClusterKey) const override { return {}; }
    bool isRecorded() const override { return isPast; }
    QStringList secretErrors(ClusterKey) const override { return {}; }
    std::vector<ShownAnswer> lastAnswers(ClusterKey, TargetId) const override { return {}; }
    std::unique_ptr<BundleSource> bundleSource(ClusterKey) const override
    {
        return std::make_unique<DumpSource>(snapshot, wishes);
    }
    void probeNow(ClusterKey, TargetId) override {}
    void setPaused(ClusterKey, bool) override {}
    Result<ClusterKey> open(const QString &) override { return ClusterKey{1}; }
    void close(ClusterKey) override {}
    Result<void> reload(ClusterKey) override { return {}; }
    TimePoint now() const override { return clock.now(); }
};

class StackReadingsTest : public testing::Test
{
protected:
    StackReadingsTest()
    {
        readings.setCluster(cluster.keys().front());
        QObject::connect(&readings, &StackReadings::finished, &readings,
                         [this](const QString &, const QString &why) { trouble = why; });
    }
    /// Returns the number of requests. With `leaked` at 0, they get status 404.
    std::size_t read(int node, int leaked)
    {
        readings.read(cluster.snapshot->target({node}));
        const auto wishes = std::exchange(cluster.wishes, {});
        for (const BundleSource::Wish &wish : wishes) {
            HttpResult result;
            result.status = leaked > 0 ? 200 : 404;
            if (leaked > 0)
                wish.sink(0, leakDump(wish.offer == 0 ? 5 : leaked));
            wish.finished(0, std::move(result));
        }
        return wishes.size();
    }
    QString firstGroupOfApp2() const
    {
        StackGroupsModel model;
        model.setSummary(readings.summary(cluster.snapshot->target({1})));
        return model.rowCount() > 0 ? model.row(0).cells.mid(1).join(u'|') : QString();
    }

    DumpedCluster cluster;
    StackReadings readings{cluster, cluster};
    QString trouble;
};

TEST_F(StackReadingsTest, ComparesWithAPeerAndWithTheLastDumpAtMostOnceAMinute)
{
    EXPECT_EQ(read(1, 300), 2U);
    EXPECT_EQ(firstGroupOfApp2(), u"app.(*Queue).Push|300|5|"_s);
    cluster.clock.advance(std::chrono::seconds(59));
    EXPECT_EQ(read(1, 400) + read(0, 400), 0U);
    EXPECT_TRUE(trouble.endsWith(u"in 1 s."));
    cluster.clock.advance(std::chrono::seconds(1));
    EXPECT_EQ(read(1, 450), 2U);
    EXPECT_EQ(firstGroupOfApp2(), u"app.(*Queue).Push|450|5|+150"_s);
    cluster.isPast = true;
    EXPECT_EQ(firstGroupOfApp2(), QString());
}

TEST_F(StackReadingsTest, AFailureIsExplainedAndKeepsTheLastDump)
{
    read(1, 300);
    cluster.clock.advance(std::chrono::seconds(60));
    read(1, 0);
    EXPECT_TRUE(trouble.contains(u"HTTP 404"));
    EXPECT_EQ(firstGroupOfApp2(), u"app.(*Queue).Push|300|5|"_s);
    EXPECT_EQ(read(2, 300), 0U);
    EXPECT_TRUE(trouble.contains(u"set the metrics port"));
}

} // namespace
