// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A real rolling upgrade, polled once a second, through the gates: what they say when follows from what was done to the
// nodes, as rolling-upgrade.marks.jsonl has it.
#include "base/Utc.h"
#include "guide/gates/Gate.h"
#include "health/findings/Evaluator.h"
#include "health/findings/StateBuilder.h"
#include "support/PrintTo.h"
#include "support/StrictMessages.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>
#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Verdict = GateResult::Verdict;

constexpr TimePoint Start{1h};

TimePoint at(double seconds)
{
    return Start + Milliseconds(static_cast<qint64>(seconds * 1000));
}

/// The cluster of the recording, with as much of its answers as the gates need.
class RecordedCluster
{
public:
    RecordedCluster()
    {
        m_file.name = u"recorded"_s;
        m_file.interval = 1s;
        m_file.retryAfter = 2s;
        m_file.publicUrl = QUrl(u"http://127.0.0.1:8080"_s);
        m_file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        for (int i = 1; i <= 3; ++i) {
            Node node;
            node.name = u"node%1"_s.arg(i);
            node.url = QUrl(u"http://127.0.0.%1:8065"_s.arg(i + 1));
            m_file.nodes.push_back(node);
        }
        m_evaluator = std::make_unique<Evaluator>(m_file, Evaluator::Options{});
    }

    void feed(const QJsonObject &line)
    {
        const QString target = line.value("target"_L1).toString();
        const bool isProxy = target == "lb"_L1;
        const bool isList = line.value("path"_L1).toString().contains("cluster/status"_L1);
        const TargetId id{isProxy ? 3 : target.right(1).toInt() - 1};
        ProbeInfoPtr &spec = m_specs[{id, isList}];
        if (!spec)
            spec = std::make_shared<const ProbeInfo>(ProbeInfo{.id = isList ? u"cluster.status"_s : u"ping"_s,
                                                               .target = id,
                                                               .interval = isList ? 5s : 1s,
                                                               .timeout = 5s,
                                                               .isPrimary = !isList});
        Observation observation;
        observation.spec = spec;
        m_now = at(line.value("t"_L1).toDouble());
        observation.outcome.at = m_now;
        observation.outcome.utc = utc();
        if (line.contains("error"_L1)) {
            observation.outcome.kind = Outcome::Kind::Failed;
            observation.outcome.failure = NetFailure::Refused;
        } else {
            observation.outcome.status = line.value("status"_L1).toInt();
            read(line, isProxy, isList, observation.facts);
        }
        m_evaluator->observe(observation);
    }

    ClusterStatePtr state()
    {
        const Evaluation evaluation = m_evaluator->evaluate(m_now, utc());
        ClusterMoment moment;
        moment.file = std::make_shared<const ClusterFile>(m_file);
        moment.at = m_now;
        moment.utc = utc();
        return buildClusterState(std::move(moment), *m_evaluator, evaluation);
    }

private:
    QDateTime utc() const
    {
        return QDateTime(QDate(2026, 11, 20), QTime(20, 32, 18), Utc)
            .addMSecs(std::chrono::duration_cast<Milliseconds>(m_now - Start).count());
    }

    static void read(const QJsonObject &line, bool isProxy, bool isList, std::vector<Fact> &facts)
    {
        // `5.35.4.5.35.4.HASH.false`: version, build, hash of the client's configuration, licensed.
        const QString id = line.value("headers"_L1).toObject().value("X-Version-Id"_L1).toString();
        const IdentityFact identity{id.section(u'.', 3, 5), id.section(u'.', 0, 2), id.section(u'.', 3, 5),
                                    id.section(u'.', 6, 6), false};
        const QJsonDocument body = QJsonDocument::fromJson(line.value("body"_L1).toString().toUtf8());
        if (isList) {
            MembershipFact list;
            const QJsonArray members = body.array();
            for (const auto &each : members) {
                const QJsonObject member = each.toObject();
                list.members.push_back({member.value("id"_L1).toString(),
                                        member.value("hostname"_L1).toString(),
                                        member.value("ipaddress"_L1).toString(),
                                        member.value("version"_L1).toString(),
                                        member.value("config_hash"_L1).toString(),
                                        {}});
            }
            facts.emplace_back(std::move(list));
            return;
        }
        if (id.isEmpty())
            return;
        facts.emplace_back(identity);
        if (isProxy) {
            facts.emplace_back(ProxyConnectionFact{.identity = identity});
            return;
        }
        const QJsonObject ping = body.object();
        HealthFact health;
        health.healthy = ping.value("status"_L1).toString() == "OK"_L1;
        health.isDeep = true;
        health.components = {{u"database"_s, ping.value("database_status"_L1).toString() == "OK"_L1, {}},
                             {u"filestore"_s, ping.value("filestore_status"_L1).toString() == "OK"_L1, {}}};
        facts.emplace_back(std::move(health));
    }

    ClusterFile m_file;
    std::unique_ptr<Evaluator> m_evaluator;
    std::map<std::pair<TargetId, bool>, ProbeInfoPtr> m_specs;
    TimePoint m_now = Start;
};

/// A gate, the moment from which on answers count, and when it has to hold.
struct Expected
{
    const char *what;
    GateKind kind;
    QStringList nodes;
    double since;
    double notBefore; ///< what it waits for has not been done by then
    double by;        ///< one sweep after it was done
    double until;     ///< and it holds up to here
    QString version = {};
};

const std::vector<Expected> &table()
{
    static const QStringList others{u"node2"_s, u"node3"_s};
    static const QStringList all{u"node1"_s, u"node2"_s, u"node3"_s};
    // Stopped by 25.3, started by 34.5; node1: 67.2 and 72.3. Marks are written when it is done. A member list is asked
    // for every five seconds, and gossip takes some to agree.
    static const std::vector<Expected> rows{
        {"stopped", GateKind::Stopped, others, 13.1, 20, 26.6, 31},
        {"started", GateKind::Restarted, others, 13.1, 30, 35.8, 60},
        {"new version", GateKind::Version, others, 26.7, 30, 35.8, 100, u"5.36.1"_s},
        {"healthy", GateKind::Healthy, others, 26.7, 30, 35.8, 100},
        {"the other serves on", GateKind::Healthy, {u"node1"_s}, 13.1, 13, 15, 61},
        {"in the cluster", GateKind::InCluster, others, 34.5, 34.5, 46, 61},
        {"one configuration", GateKind::SameConfiguration, all, 34.5, 34.5, 46, 61},
        {"the last one stopped", GateKind::Stopped, {u"node1"_s}, 56.6, 61, 68.5, 70.5},
        {"all on the new version", GateKind::Version, all, 68.6, 70, 73.6, 100, u"5.36.1"_s},
        {"all healthy", GateKind::Healthy, all, 72.4, 72, 73.6, 100},
        {"all in the cluster", GateKind::InCluster, all, 72.4, 72, 84, 100},
    };
    return rows;
}

std::vector<QJsonObject> recording()
{
    std::vector<QJsonObject> lines;
    for (const QByteArray &line : readData(u"mattermost/rolling-upgrade.jsonl"_s).split('\n')) {
        if (!line.isEmpty())
            lines.push_back(QJsonDocument::fromJson(line).object());
    }
    std::stable_sort(lines.begin(), lines.end(), [](const QJsonObject &a, const QJsonObject &b) {
        return a.value("t"_L1).toDouble() < b.value("t"_L1).toDouble();
    });
    return lines;
}

TEST(RecordedUpgrade, EachGateFollowsWithinOneSweep)
{
    RecordedCluster cluster;
    double last = 0;
    for (const QJsonObject &line : recording()) {
        const double now = line.value("t"_L1).toDouble();
        cluster.feed(line);
        if (now - last < 0.5)
            continue;
        last = now;
        const ClusterStatePtr state = cluster.state();
        for (const Expected &row : table()) {
            if (now <= row.since || now > row.until)
                continue;
            const GateResult result =
                evaluateGate({.id = u"g"_s, .kind = row.kind, .nodes = row.nodes, .expected = row.version}, *state,
                             {.since = at(row.since)});
            if (now < row.notBefore) {
                EXPECT_FALSE(result.holds()) << row.what << " at " << now;
            } else if (now >= row.by) {
                EXPECT_TRUE(result.holds())
                    << row.what << " at " << now << ": " << result.evidence.english().toStdString();
            }
        }
    }
}

TEST(RecordedUpgrade, WhatTheProxyDoesAmongEqualsLeavesNoTrace)
{
    RecordedCluster cluster;
    int judged = 0;
    for (const QJsonObject &line : recording()) {
        const double now = line.value("t"_L1).toDouble();
        cluster.feed(line);
        // All traffic goes to node1 from 13.1 on, and to all three again from 92.5 on.
        for (const auto &[kind, node, since, until] : {std::tuple(GateKind::OutOfProxy, u"node2"_s, 13.1, 21.9),
                                                       std::tuple(GateKind::InProxy, u"node1"_s, 92.5, 102.0)}) {
            if (now < since + 8 || now > until)
                continue;
            const GateResult result =
                evaluateGate({.id = u"g"_s, .kind = kind, .nodes = {node}}, *cluster.state(), {.since = at(since)});
            EXPECT_EQ(result.verdict, Verdict::Unknown) << now << result.evidence.english().toStdString();
            ++judged;
        }
    }
    EXPECT_GT(judged, 5);
}

} // namespace
} // namespace rollcall::test
