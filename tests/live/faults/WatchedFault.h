// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "Faults.h"
#include "WatchedDemo.h"
#include "diagnosis/ProblemWording.h"
#include "incidents/Recovery.h"
#include "support/PrintTo.h"

namespace rollcall::test {

inline QString blameOf(Part part, int node, int nodes)
{
    QStringList names;
    switch (part) {
    case Part::Node:
        return nodeName(node);
    case Part::Link:
        return nodeName(node) + u' ' + nodeName(node + 1);
    case Part::Island:
        for (int i = node; i < node + nodes / 3; ++i)
            names << nodeName(i);
        return names.join(u' ');
    case Part::AllNodes:
        for (int i = 1; i <= nodes; ++i)
            names << nodeName(i);
        return names.join(u' ');
    case Part::Path:
        return nodeName(node) + u" proxy"_s;
    case Part::Proxy:
        return u"proxy"_s;
    case Part::Primary:
        return u"db1"_s;
    case Part::Replica:
        return u"db2"_s;
    }
    return {};
}

/// `code: blamed` of each, sorted. The stages of a leak count as one.
inline QStringList problemsOf(const ClusterState &state)
{
    QStringList lines;
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (const Problem &problem : diagnosis->problems) {
        const Code code = problem.cause().code;
        lines << codeName(code == Code::GoroutinesRising || code == Code::GoroutinesWaiting ? Code::GoroutinesAbovePeers
                                                                                            : code) +
                     u':';
        for (const TargetId id : problem.blamed)
            lines.last() += u' ' + state.file->targetName(id);
    }
    lines.sort();
    return lines;
}

/// Puts the first fault on node2 and the second on node1.
inline void expectOneProblemEach(int nodes, const std::vector<const FaultRow *> &faults,
                                 ClusterStatePtr *diagnosed = nullptr)
{
    using namespace std::chrono_literals;
    SCOPED_TRACE(QString(faults.front()->name + u' ' + faults.back()->name).toStdString());
    WatchedDemo watched(nodes, faults.front()->areas == Canary);
    const auto isWell = [&] {
        return watched.state().confirmedState() == State::Ok && problemsOf(watched.state()).isEmpty();
    };
    ASSERT_TRUE(watched.runUntil(2min, isWell));
    ASSERT_FALSE(watched.runUntil(5s, std::not_fn(isWell)));
    QStringList expected;
    int node = 2;
    for (const FaultRow *fault : faults) {
        inject(watched.demo, *fault, node);
        expected << codeName(fault->code) + u": "_s + blameOf(fault->part, node--, nodes);
    }
    expected.sort();
    const auto isDiagnosed = [&] { return problemsOf(watched.state()) == expected; };
    watched.runUntil(6min, isDiagnosed);
    watched.runUntil(45s, std::not_fn(isDiagnosed));
    EXPECT_EQ(problemsOf(watched.state()).join(u" | "_s), expected.join(u" | "_s));
    EXPECT_LE(headlineOf(watched.state()).size(), 90);
    if (diagnosed)
        *diagnosed = std::make_shared<const ClusterState>(watched.state());
    std::vector<TargetFault> causes;
    const DiagnosisPtr diagnosis = diagnosisOf(watched.state());
    for (const Problem &problem : diagnosis->problems)
        std::ranges::copy(faultsOf(*watched.state().file, problem.cause()), std::back_inserter(causes));
    const auto areAll = [&](Recovery::Proof proof) {
        const Recovery recovery(*watched.snapshot());
        return std::ranges::all_of(causes, [&](TargetFault &cause) { return recovery.check(cause) == proof; });
    };
    EXPECT_TRUE(areAll(Recovery::Proof::Faulty));
    ASSERT_TRUE(watched.demo.mend().ok());
    EXPECT_TRUE(watched.runUntil(10min, isWell)) << headlineOf(watched.state()).toStdString();
    EXPECT_TRUE(watched.runUntil(30s, [&] { return areAll(Recovery::Proof::Well); })) << "its end cannot be proven";
    if (faults.front()->areas & Data) // failed requests stay in the counters
        EXPECT_FALSE(watched.runUntil(1min, std::not_fn(isWell))) << headlineOf(watched.state()).toStdString();
}

} // namespace rollcall::test
