// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/findings/Rules.h"

#include "health/model/PartSubject.h"

namespace rollcall {

using namespace Qt::StringLiterals;

/// The canary posts on one node in each turn. Until another has had its turn, nothing singles this one out.
static bool isOnlyOneTried(const RuleInput &input, const TargetInput &node, const QString &probe)
{
    const auto triedAt = [&probe](const TargetInput &each) {
        const auto outcome = each.facts->outcomes.find(probe);
        return outcome == each.facts->outcomes.end() ? TimePoint::min() : outcome->second.at;
    };
    bool hasOthers = false;
    for (const TargetInput &other : input.targets) {
        if (other.id == node.id || !servesUsers(*other.settings) || !other.isLive())
            continue;
        if (triedAt(other) + input.file->interval >= triedAt(node))
            return false;
        hasOthers = true;
    }
    return hasOthers;
}

/// Null if it was not checked.
static const ExpectationFact *pageOf(const TargetInput &target)
{
    const auto page = target.facts->expectations.find(u"page"_s);
    return page != target.facts->expectations.end() && page->second.isCurrent ? &page->second.value : nullptr;
}

/// Adds what a failing page means for users. False if it means nothing of its own.
static bool describePage(const RuleInput &input, const TargetInput &target, Evidence &evidence)
{
    int loading = 0, failing = 0;
    bool loadsAtProxy = false;
    for (const TargetInput &each : input.targets) {
        const ExpectationFact *page = pageOf(each);
        const bool loads = page && page->level == ExpectationFact::Level::Holds;
        if (each.settings->isProxy)
            loadsAtProxy = loads;
        else if (page)
            ++(loads ? loading : failing);
    }
    // A proxy passes on the nodes' faults, but it may also serve the web app's files itself.
    if (target.settings->isProxy ? failing > 0 || !isUrlWell(*target.facts) : loadsAtProxy && loading == 0)
        return false;
    // Some proxies hide the login page on purpose.
    if (target.settings->isProxy && evidence.said.got == "HTTP 404"_L1 && !target.facts->hasPageLoaded)
        return false;
    evidence.subject.activity = u"webapp"_s;
    evidence.answer.isSymptom = true;
    evidence.users.doMostFail = target.settings->isProxy || loading == 0;
    return true;
}

static void ruleExpectations(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        for (const auto &[probe, known] : target.facts->expectations) {
            const ExpectationFact &fact = known.value;
            if (!known.isCurrent || fact.level == ExpectationFact::Level::Holds)
                continue;
            Evidence evidence{.subject = {.probe = fit(fact.name)}, .said = {.got = fit(fact.got)}};
            if (!fact.expected.isEmpty())
                evidence.details.set({"expected", fit(fact.expected)});
            if (fact.value)
                evidence.details.set({"value", *fact.value, Details::Figure});
            if (const QString part = partOfProbe(*input.file, fact.name); !part.isEmpty())
                evidence.part.kind = part;
            else if (probe.startsWith(u"canary.") || (!fact.isOfCluster && fact.got.startsWith(u"HTTP 5")))
                evidence.answer.isSymptom = true;
            const bool isPage = fact.name == u"page" && !probe.startsWith(u"probe:"); // a user's may have that name
            if (probe.startsWith(u"canary.") && !isPage)
                evidence.details.set({"canary", true});
            if (isPage && !describePage(input, target, evidence))
                continue;
            if (probe == u"canary.post" && isOnlyOneTried(input, target, probe))
                evidence.answer.areOthersUntried = true;
            const bool isWarning = fact.level == ExpectationFact::Level::Warning;
            const std::vector<TargetId> targets =
                fact.isOfCluster ? std::vector<TargetId>{} : std::vector<TargetId>{target.id};
            findings.add(isWarning ? Severity::Warning : Severity::Critical, Code::ProbeFailed, targets, evidence);
        }
    }
}

std::span<const Rule> probeRules()
{
    static constexpr Rule rules[] = {ruleExpectations};
    return rules;
}

} // namespace rollcall
