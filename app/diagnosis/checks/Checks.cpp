// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/Checks.h"
#include "cluster/Roles.h"
#include "diagnosis/checks/Examination.h"
#include "diagnosis/checks/GoroutineChecks.h"
#include "health/findings/load/Starvation.h"
#include "health/model/Databases.h"
#include "health/model/RestartRisk.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/FindingAdvice.h"

namespace rollcall {

namespace {

Examination examine(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    Examination exam{state, problem, wording, Phrases(wording.language(), state.file.get()), leadsOf(state, problem)};
    for (const auto check : {checkLog, checkSettings, checkHosts, checkDatabase, checkActivities, checkRequests,
                             checkWebSockets, checkMembership, checkProxy})
        check(exam);
    return exam;
}

/// Empty unless all database servers that can be read have the same.
QString commonManager(const ClusterState &state)
{
    QSet<QString> managers;
    for (const TargetStatePtr &server : databasesOf(state)) {
        if (const DatabaseFact *status = statusOf(server->facts))
            managers.insert(status->manager);
    }
    return managers.size() == 1 ? *managers.cbegin() : QString();
}

/// The steps are for one node. If others have the same fault, the last step says so.
void nameTheOthers(std::vector<Step> &steps, const Problem &problem, const Phrases &phrases)
{
    const std::vector<Node> &nodes = phrases.file()->nodes;
    const Family family = familyOf(problem.cause().code);
    // A component that fails on all nodes is one thing to mend.
    const bool isOwn = family == Family::Nodes || family == Family::Load || family == Family::Answers ||
                       ((family == Family::Components || family == Family::Logs) &&
                        problem.blamed.size() < servingNodeCount(*phrases.file()));
    if (!isOwn || std::ranges::any_of(problem.blamed, [&nodes](TargetId id) { return id.index() >= nodes.size(); }))
        return;
    std::vector<TargetId> others = problem.blamed;
    const auto hasStep = [&](TargetId id) {
        return std::ranges::count(steps, nodes[id.index()].name, &Step::host) > 0;
    };
    if (std::erase_if(others, hasStep) > 0 && !others.empty())
        steps.back().text = phrases.say({QT_TRANSLATE_NOOP("Wording", "{step} Then look at {nodes} in the same way.")},
                                        {{"step", steps.back().text}, {"nodes", phrases.names(others, 3)}});
}

} // namespace

std::vector<ProblemCheck> checksOf(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    constexpr std::size_t MostChecks = 7;
    std::vector<ProblemCheck> checks = examine(state, problem, wording).checks;
    std::ranges::move(
        goroutineChecks(state, problem, wording),
        std::inserter(checks, familyOf(problem.cause().code) == Family::Load ? checks.begin() : checks.end()));
    // What was ruled out is the first to go.
    std::ranges::stable_sort(checks, {}, [](const ProblemCheck &check) {
        return std::pair(check.result == ProblemCheck::Result::RuledOut, check.result);
    });
    checks.resize(std::min(checks.size(), MostChecks));
    std::ranges::stable_sort(checks, {}, &ProblemCheck::result);
    return checks;
}

Conclusion conclusionOf(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    constexpr std::size_t MostSteps = 3;
    for (const Finding &root : problem.roots) {
        if (root.evidence->pendingMigration)
            return {Basis::Checked, wording.advice(*state.file, root)};
    }
    const Examination exam = examine(state, problem, wording);
    std::vector<Step> steps = exam.fixes;
    Finding cause = problem.cause();
    if (const QString manager = commonManager(state); !offersShell(manager))
        cause.evidence.edit().part.manager = manager;
    const std::vector<Step> rest = adviceAfter(exam.done, exam.phrases, cause);
    // A cause that the log names goes before what the host suggests.
    if (steps.empty() || (problem.cause().evidence->log && !exam.isSettled))
        steps.insert(steps.begin(), rest.begin(), rest.end());
    else if (isStarved(cause) && state.file->nodes.size() > 1 && !rest.empty()) // users come first
        steps.insert(steps.begin(), rest.front());
    if (cause.evidence->change)
        steps.insert(steps.begin(), undoStep(exam.phrases, cause));
    if (steps.empty())
        steps.emplace_back().text = exam.phrases.text({QT_TRANSLATE_NOOP(
            "Wording", "Rollcall has no further check for this. Collect a bundle before you restart anything.")});
    steps.resize(std::min(steps.size(), MostSteps));
    nameTheOthers(steps, problem, exam.phrases);
    const Basis own = basisOf(cause);
    const bool isChecked = exam.sawMechanism || exam.isSettled || tellingDump(state, problem).first.isValid();
    return {own == Basis::None && isChecked ? Basis::Checked : own, steps};
}

} // namespace rollcall
