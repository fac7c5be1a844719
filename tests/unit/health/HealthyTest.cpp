// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// "Healthy" is earned by a fresh, good answer, and no critical node goes unmentioned.
#include "Bench.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/VerdictWording.h"

#include <QRegularExpression>
#include <random>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The nodes that the sentence calls healthy, counted from 1.
std::vector<int> calledHealthy(const QString &verdict, int nodes)
{
    std::vector<int> called;
    for (const QString &clause : verdict.split(u"; "_s)) {
        static const QRegularExpression healthy(u"^(.*) (is|are) healthy"_s);
        const QString who = healthy.match(clause).captured(1);
        for (int node = 1; node <= nodes; ++node) {
            if (who.contains(u"nodes") || who.contains(u"app%1"_s.arg(node)))
                called.push_back(node);
        }
    }
    return called;
}

enum class Answers { Well, Refused, Silent, Unhealthy, NoDatabase, Starting, Nonsense, NotAsked };

/// A cluster with random faults, silences and planned work. Keeps its own account of the answers.
class RandomCluster
{
public:
    explicit RandomCluster(unsigned seed) : m_random(seed), nodes(2 + pick(4)), bench(nodes), m_answers(6), m_goodAt(6)
    {
        for (const Code code : allCodes()) {
            if (seed % 3 != 0 && pick(3) != 0)
                bench.file.rules->severity.insert(codeName(code), u"info"_s);
        }
    }

    void step()
    {
        bench.elapsed += pick(20) == 0 ? Milliseconds(1h) : bench.file.interval;
        for (int node = 1; node <= nodes; ++node) {
            Answers &answers = m_answers[static_cast<std::size_t>(node)];
            if (pick(5) == 0)
                answers = pick(2) == 0 ? Answers::Well : static_cast<Answers>(pick(8));
            if (answers == Answers::NotAsked)
                continue;
            answer(node, answers);
            m_isWell[node] = answers == Answers::Well;
            if (answers == Answers::Well)
                m_goodAt[static_cast<std::size_t>(node)] = bench.now();
        }
        if (pick(6) != 0)
            return;
        PlannedWork work;
        for (const Node &node : bench.file.nodes) {
            if (pick(4) == 0)
                work.works.push_back({node.name, bench.utc().addSecs(pick(300))});
        }
        bench.evaluator().expect(work);
    }

    bool isWell(int node) { return m_isWell[node]; }
    Milliseconds sinceGoodAnswer(int node) const
    {
        return std::chrono::duration_cast<Milliseconds>(bench.now() - m_goodAt[static_cast<std::size_t>(node)]);
    }

private:
    int pick(int below) { return static_cast<int>(m_random() % static_cast<unsigned>(below)); }

    void answer(int node, Answers answers)
    {
        HealthFact health;
        health.healthy = answers == Answers::Well;
        health.phase = answers == Answers::Starting ? HealthFact::Phase::Starting : HealthFact::Phase::Serving;
        HealthFact deep = health;
        deep.isDeep = true;
        deep.components = {{u"database"_s, answers != Answers::NoDatabase, {}}};
        if (answers == Answers::NoDatabase)
            health.healthy = true; // the plain ping does not notice
        for (const auto &[probe, fact] : {std::pair(u"ping.enhanced"_s, deep), std::pair(u"ping"_s, health)}) {
            bench.elapsed += 1ms;
            if (answers == Answers::Refused || answers == Answers::Silent)
                bench.fail(node, answers == Answers::Refused ? NetFailure::Refused : NetFailure::Timeout, probe);
            else if (answers == Answers::Nonsense)
                bench.observe(node, probe, bench.outcome(Outcome::Kind::Malformed));
            else
                bench.answer(node, probe, {fact});
        }
    }

    std::mt19937 m_random;

public:
    const int nodes;
    Bench bench;

private:
    std::vector<Answers> m_answers;
    std::vector<TimePoint> m_goodAt;
    std::map<int, bool> m_isWell;
};

} // namespace

TEST(Healthy, IsSaidOnlyOfNodesWithAFreshGoodAnswer)
{
    constexpr Milliseconds Fresh = 100s; // four intervals and two second attempts
    int said = 0;
    for (unsigned seed = 0; seed < 50; ++seed) {
        RandomCluster cluster(seed);
        for (int step = 0; step < 40; ++step) {
            cluster.step();
            const QString now = cluster.bench.verdict();
            const QString told = cluster.bench.told();
            SCOPED_TRACE(u"seed %1, step %2: %3 | %4"_s.arg(seed).arg(step).arg(now, told).toStdString());
            for (const int node : calledHealthy(now, cluster.nodes)) {
                ++said;
                ASSERT_TRUE(cluster.isWell(node)) << node;
                ASSERT_LE(cluster.sinceGoodAnswer(node), Fresh) << node;
            }
            // A watch waits for the second attempt before it takes the word back.
            for (const int node : calledHealthy(told, cluster.nodes))
                ASSERT_LE(cluster.sinceGoodAnswer(node), Fresh) << node;
            for (int node = 1; node <= cluster.nodes; ++node) {
                const bool isMentioned = now.contains(u"app%1"_s.arg(node)) || now.contains(u" more") ||
                                         now.contains(u"all ", Qt::CaseInsensitive) ||
                                         now.contains(u"both ", Qt::CaseInsensitive);
                ASSERT_TRUE(cluster.bench.stateOf(node) != State::Critical || isMentioned) << node;
            }
        }
    }
    EXPECT_GT(said, 1000) << "the property must not hold for lack of cases";
}

TEST(Healthy, AMissingTokenIsMentionedEvenIfItsFindingIsSilenced)
{
    Bench bench(2);
    bench.file.rules->severity.insert(u"secret.unreadable"_s, u"info"_s);
    bench.pingAll();
    const MissingSecret secret{.kind = u"env"_s, .name = u"TOKEN"_s, .detail = u"missing"_s};
    bench.answer(1, u"secrets"_s, {SecretsFact{{secret}}});
    EXPECT_THAT(bench.verdict().toStdString(),
                testing::EndsWith("TOKEN is missing; both nodes are healthy on 10.11.2."));
}

TEST(Healthy, IsNotSaidWhileChecksArePaused)
{
    Bench bench(3);
    bench.pingAll();
    ClusterState state = *bench.state();
    state.isPaused = true;
    EXPECT_EQ(verdictOf(state), u"Checks are paused; the last one found no problem."_s);
}

TEST(Healthy, IsNotSaidOfAnswersFromBeforeTheComputerSlept)
{
    Bench bench(3);
    bench.pingAll();
    bench.at(3600);
    bench.ping(1);
    EXPECT_EQ(bench.verdict(), u"app1 is healthy on 10.11.2; nothing recent is known of app2 and app3."_s);
}

TEST(Healthy, ACriticalNodeIsNamedThoughItsFindingMayFollowFromAnother)
{
    Bench bench(5);
    bench.pingAll(u"12.1.0"_s);
    bench.ping(2, u"10.10.1"_s);
    bench.down(1, NetFailure::Refused);
    for (const int node : {3, 4, 5})
        bench.list(node, {bench.member(2), bench.member(3, u"other"_s), bench.member(4), bench.member(5)});
    EXPECT_EQ(bench.findings(), lines("critical config.mismatch app3", "critical node.unreachable app1",
                                      "critical version.mismatch app2"));
    EXPECT_THAT(bench.verdict().toStdString(), testing::HasSubstr("; app3 "));
}

TEST(Healthy, TheGoroutinesOfANodeAreNamedOnce)
{
    Bench bench(3);
    bench.file.rules->goroutineThreshold = 5000;
    bench.pingAll();
    bench.ping(3, u"10.10.1"_s);
    bench.goroutines(1, 400);
    bench.goroutines(2, 400);
    bench.goroutines(3, 9000);
    EXPECT_THAT(bench.findings(), testing::Contains(u"warning goroutines.above_peers app3"_s));
    EXPECT_EQ(bench.verdict().count(u"9000"_s), 1) << bench.verdict().toStdString();
}
