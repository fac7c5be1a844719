// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// On a slow computer a snapshot takes several events, and answers arrive in between.
#include "Cluster.h"
#include "history/recording/FlightRecorder.h"
#include "watch/replay/Replay.h"

#include <QTemporaryDir>

namespace rollcall::test {

namespace {

/// Time passes with each look at it.
class SlowComputer final : public Clock
{
public:
    explicit SlowComputer(FakeClock &clock) : m_clock(clock) {}
    TimePoint now() const override { return m_now = std::max(m_now, m_clock.now()) + 2ms; }
    QDateTime utc() const override { return m_clock.utc(); }
    Milliseconds suspended() const override { return {}; }
    std::unique_ptr<Timer> makeTimer(std::function<void()> fired) override
    {
        return m_clock.makeTimer(std::move(fired));
    }

private:
    FakeClock &m_clock;
    mutable TimePoint m_now;
};

std::vector<std::pair<QString, std::vector<TargetId>>> findingsOf(const ClusterState &state)
{
    std::vector<std::pair<QString, std::vector<TargetId>>> found;
    for (const std::vector<Finding> *findings : {&state.findings, &state.confirmedFindings()}) {
        for (const Finding &finding : *findings)
            found.emplace_back(codeName(finding.code), finding.targets);
    }
    return found;
}

} // namespace

TEST_F(WatchTest, ASnapshotMadeInSlicesIsWhatItsReplayGives)
{
    constexpr int Nodes = 20;
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"recording"_s);
    std::vector<ClusterStatePtr> seen;
    {
        SlowComputer slow(m_clock);
        FlightRecorder recorder(path, {});
        Watch::Options options{.history = &recorder};
        options.parsesInPlace = true;
        options.seed = 5;
        options.sockets = &m_sockets;
        Watch watch(makeFile(Nodes), slow, m_http, {}, options);
        QObject::connect(&watch, &Watch::stateChanged, &watch, [&] { seen.push_back(watch.state()); });
        watch.start();
        seen.push_back(watch.state());
        for (int node = 0; node < Nodes; ++node) {
            m_clock.advance(4s);
            m_replies[hostOf(node)] = FakeHttp::failure(NetFailure::Refused);
        }
        m_clock.advance(30s);
        EXPECT_EQ(watch.state()->target(TargetId{Nodes - 1}).state, State::Critical);
    }
    const auto replay = Replay::open(path);
    ASSERT_TRUE(replay);
    for (const ClusterStatePtr &state : seen) {
        const Result<bool> went = replay.value()->next();
        ASSERT_TRUE(went && went.value());
        ASSERT_EQ(replay.value()->state()->utc, state->utc);
        ASSERT_EQ(findingsOf(*replay.value()->state()), findingsOf(*state));
    }
}

} // namespace rollcall::test
