// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Upgrades of three nodes under seeded traffic. tests/README.md describes it.
#include "guide/soak/Comparison.h"
#include "health/model/EvidenceJson.h"
#include "health/tracking/CounterReader.h"

#include <QJsonDocument>
#include <gtest/gtest.h>

#include <iostream>
#include <random>

namespace rollcall::test {
namespace {

class SeededUpgrade
{
public:
    enum class Flaw { None, Uploads, Posts, Leak, Everything };

    /// `rate`: requests a second on each node.
    SeededUpgrade(unsigned seed, double rate, Flaw flaw) : m_random(seed), m_rate(rate), m_flaw(flaw) {}

    /// The node at which it was held, from 1; 0: none.
    int heldAt()
    {
        using namespace std::chrono_literals;
        for (Machine &each : m_machines)
            each = {.load = between(0.5, 1.5), .slowness = between(0.7, 1.5)};
        const QJsonObject before = soak::figuresBefore(round(between(600, 86'400)));
        QStringList unchanged{QStringLiteral("0"), QStringLiteral("1"), QStringLiteral("2")};
        for (Machine &each : m_machines) {
            each.age = 0;
            each.slowness *= between(0.8, 1.3);
            const soak::Sides sides{{unchanged.takeFirst()}, unchanged, QStringLiteral("2"), true};
            soak::Comparison comparison(before, 5min);
            for (int seconds = 0; seconds <= 120 || comparison.needsTime(); seconds += 15) {
                comparison.observe(round(15), sides, {});
                why = comparison.regression();
                heldAfter = seconds;
                if (why)
                    return 3 - int(unchanged.size());
            }
        }
        return 0;
    }

    EvidencePtr why;
    int heldAfter = 0; ///< seconds on that node

private:
    struct Machine
    {
        double load = 1, slowness = 1;
        double age = -1;  ///< seconds since its upgrade
        int nuisance = 0; ///< rounds for which somebody is refused
        const char *knocksAt = "";
        AttemptsByWay attempts = {};
        CounterReader counters = {};
    };
    struct Use
    {
        const char *handler;
        double share, seconds, spread, refused;
    };
    static constexpr Use Uses[] = {{"getPostsForChannel", 0.6, 0.025, 1, 0.005},
                                   {"createPost", 0.15, 0.04, 0.7, 0.005},
                                   {"getFile", 0.15, 0.1, 1.8, 0.02},
                                   {"uploadData", 0.04, 0.4, 1.8, 0.03},
                                   {"searchPostsInTeam", 0.03, 0.2, 1.4, 0},
                                   {"login", 0.03, 0.2, 0.3, 0.15}};

    double between(double least, double most) { return std::uniform_real_distribution(least, most)(m_random); }
    double arrivals(double mean) { return mean > 0 ? std::poisson_distribution(mean)(m_random) : 0; }

    void serve(Machine &node, double seconds)
    {
        const Flaw flaw = node.age < 0 ? Flaw::None : m_flaw;
        const double cold = node.age < 0 ? 1 : 1 + m_cold * std::exp(-node.age / m_warming);
        const bool isPast = seconds > 15;
        const bool hasHiccup = !isPast && between(0, 1) < 0.02;
        for (const Use &use : Uses) {
            const double mean = m_rate * node.load * use.share * seconds * between(0.3, 1.7);
            const double broken = flaw == Flaw::Everything || (flaw == Flaw::Uploads && &use == &Uses[3]) ? 1
                                  : hasHiccup                                                             ? 0.2
                                                                                                          : 0.001;
            const double worked = arrivals(mean * (1 - broken));
            const int drawn = int(std::min(worked, 40.0));
            double time = 0;
            for (int i = 0; i < drawn; ++i)
                time +=
                    std::lognormal_distribution(-use.spread * use.spread / 2, use.spread)(m_random) * worked / drawn;
            time *= use.seconds * node.slowness * cold * (hasHiccup ? 10 : 1) *
                    (flaw == Flaw::Posts && &use == &Uses[1] ? 5 : 1);
            countAttempts(node.attempts, use.handler, "200", RequestFigure::Count, worked);
            countAttempts(node.attempts, use.handler, "200", RequestFigure::Seconds, time);
            countAttempts(node.attempts, use.handler, "403", RequestFigure::Count, arrivals(mean * use.refused));
            countAttempts(node.attempts, use.handler, "500", RequestFigure::Count, arrivals(mean * broken));
        }
        if (between(0, 1) < 0.02) {
            node.nuisance = int(between(1, 20));
            node.knocksAt = Uses[m_random() % std::size(Uses)].handler;
        }
        if (node.nuisance-- > 0)
            countAttempts(node.attempts, node.knocksAt, "401", RequestFigure::Count, arrivals(10));
    }

    ClusterState round(double seconds)
    {
        ClusterState state;
        state.file = std::make_shared<ClusterFile>();
        state.at = m_now += std::chrono::seconds(int(seconds));
        for (Machine &node : m_machines) {
            serve(node, seconds);
            const double sockets = 30 * m_rate * node.load * (node.age < 0 ? 1 : 1 - std::exp(-node.age / 300));
            MetricsFact metrics;
            metrics.attempts = node.attempts;
            metrics.websockets = sockets;
            metrics.goroutines = 200 * between(0.9, 1.1) + 3.3 * sockets + (between(0, 1) < 0.1 ? 300 : 0) +
                                 (m_flaw == Flaw::Leak ? 3 * std::max(0.0, node.age) : 0);
            node.age += node.age < 0 ? 0 : seconds;
            auto target = std::make_shared<TargetState>();
            target->settings.name = QString::number(state.targets.size());
            target->settings.interval = std::chrono::seconds(15);
            target->facts.metrics = Known<MetricsFact>{metrics, m_now, {}};
            node.counters.take(metrics, m_now);
            target->facts.counted = node.counters.sum();
            state.targets.push_back(target);
        }
        return state;
    }

    std::mt19937 m_random;
    double m_rate;
    Flaw m_flaw;
    double m_cold = between(0, 7), m_warming = between(10, 60);
    std::array<Machine, 3> m_machines;
    TimePoint m_now;
};

TEST(SeededSoak, AtMostOneOf200GoodUpgradesIsHeld)
{
    const unsigned first = 200 * unsigned(qEnvironmentVariableIntValue("ROLLCALL_SEED"));
    QByteArrayList held;
    for (unsigned seed = first; seed < first + 200; ++seed) {
        SeededUpgrade upgrade(seed, std::array{0.05, 0.3, 2.0, 10.0, 100.0}[seed % 5], SeededUpgrade::Flaw::None);
        if (upgrade.heldAt() > 0)
            held << QByteArray::number(seed) +
                        QJsonDocument(evidenceJson(*upgrade.why)).toJson(QJsonDocument::Compact) + '\n';
    }
    std::cout << held.size() << " of 200 held\n" << held.join().toStdString();
    EXPECT_LE(held.size(), 1);
}

TEST(SeededSoak, MostBadUpgradesAreHeldAtTheFirstNode)
{
    using enum SeededUpgrade::Flaw;
    for (const auto flaw : {Uploads, Posts, Leak}) {
        int held = 0;
        for (unsigned seed = 0; seed < 50; ++seed)
            held += SeededUpgrade(seed, 5, flaw).heldAt() == 1 ? 1 : 0;
        std::cout << "flaw " << int(flaw) << ": " << held << " of 50 held\n";
        EXPECT_GE(held, 40);
    }
}

TEST(SeededSoak, ANodeThatFailsEveryRequestIsHeldWithin30Seconds)
{
    // At the lowest rate, three requests do not always come in that time.
    for (const auto &[rate, least] : {std::pair(0.3, 45), {2.0, 50}, {100.0, 50}}) {
        int held = 0;
        for (unsigned seed = 0; seed < 50; ++seed) {
            SeededUpgrade upgrade(seed, rate, SeededUpgrade::Flaw::Everything);
            held += upgrade.heldAt() == 1 && upgrade.heldAfter <= 30 ? 1 : 0;
        }
        std::cout << rate << " a second: " << held << " of 50 held\n";
        EXPECT_GE(held, least);
    }
}

} // namespace
} // namespace rollcall::test
