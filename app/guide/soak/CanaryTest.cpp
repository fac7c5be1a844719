// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/CanaryTest.h"

using namespace Qt::StringLiterals;

namespace rollcall::soak {

namespace {

CanaryTest canaryTestOn(const TargetState &node, TimePoint since)
{
    using enum CanaryTest::Result;
    const TargetFacts &facts = node.facts;
    const auto post = facts.expectations.find(u"canary.post"_s);
    if (post == facts.expectations.end() || !post->second.isCurrent || post->second.at < since)
        return {Pending};
    if (post->second.value.level == ExpectationFact::Level::Critical)
        return {Failed, node.settings.name, post->second.value.got};
    // The files are judged when the turn of that post is over.
    const auto file = facts.components.find(u"canary.file"_s);
    if (file == facts.components.end() || !file->second.isCurrent || file->second.at < post->second.at)
        return {Pending};
    for (const Component &store : file->second.value.components) {
        if (!store.ok)
            return {Failed, node.settings.name, store.message};
    }
    // Only a node that listens for posts downloads their files.
    return {current(facts.delivery) && facts.delivery->at >= since ? Passed : Pending};
}

} // namespace

CanaryTest CanaryTest::of(const ClusterState &state, const QStringList &nodes, TimePoint since)
{
    if (!state.file->canary)
        return {};
    std::vector<CanaryTest> tests;
    for (const TargetStatePtr &target : state.targets) {
        if (nodes.contains(target->settings.name))
            tests.push_back(canaryTestOn(*target, since));
    }
    return tests.empty() ? CanaryTest{Result::Pending} : std::ranges::max(tests, {}, &CanaryTest::result);
}

} // namespace rollcall::soak
