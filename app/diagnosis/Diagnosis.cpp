// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Diagnosis.h"
#include "cluster/ExtraSettings.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Causes.h"
#include "diagnosis/Explanations.h"
#include "diagnosis/UserImpact.h"
#include "health/findings/Evaluator.h"
#include "health/findings/load/Starvation.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/PartSubject.h"
#include "health/wording/summary/Judgement.h"
#include "health/wording/summary/PartStates.h"
#include <QCryptographicHash>
#include <QLoggingCategory>
#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Q_LOGGING_CATEGORY(explanationLog, "rollcall.diagnosis", QtWarningMsg)

/// For each finding, the index of the one at the end of its chain of causes.
std::vector<std::size_t> rootsOf(const ClusterFile &file, const std::vector<Finding> &findings)
{
    const Causes causes(file, findings);
    std::vector<std::size_t> parents(findings.size());
    std::iota(parents.begin(), parents.end(), 0);
    const auto rootOf = [&parents](std::size_t index) {
        while (parents[index] != index)
            index = parents[index];
        return index;
    };
    for (std::size_t i = 0; i < findings.size(); ++i) {
        // Linking to the root keeps two findings that explain each other from forming a circle.
        if (const Finding *cause = findings[i].severity == Severity::Info ? nullptr : causes.causeOf(findings[i])) {
            parents[i] = rootOf(std::size_t(cause - findings.data()));
            qCDebug(explanationLog).noquote() << codeName(cause->code) << "explains" << codeName(findings[i].code)
                                              << "by" << explanationOf({file, causes, *cause, findings[i]})->name;
        }
    }
    for (std::size_t i = 0; i < findings.size(); ++i)
        parents[i] = rootOf(i);
    return parents;
}

/// Equal for the same fault on different targets.
QString faultOf(const Finding &finding)
{
    QString fault = codeName(finding.code);
    if (familyOf(finding.code) == Family::Delivery ||
        (finding.code == Code::DatabaseConnections && finding.evidence->subject.name))
        return fault;
    // Activities that suffer at once have one cause, unless they point to different parts or share none.
    if (isOfActivity(finding.code)) {
        const PartKind *part = PartSubject::of(finding).type;
        return fault + (part ? part->kind : finding.evidence->users.needs->value(0));
    }
    if (finding.code == Code::ContainerFailing)
        return fault + *finding.evidence->container;
    // One listener may have several ports, and the message names it.
    if (finding.evidence->subject.component->startsWith("port"_L1))
        return fault + *finding.evidence->said.message;
    // Pagers know a problem by a hash of this, so its form must stay.
    const Evidence &evidence = *finding.evidence;
    const Evidence::Subject &subject = evidence.subject;
    return QStringList{
        fault, *subject.component,   *subject.plugin, *subject.setting, *subject.name, *evidence.answer.kind,
        {},    *evidence.said.logged}
        .join(u'|');
}

/// For each root, its fault and the wave in which it came: an outage that takes one node after another is one wave.
std::vector<QString> wavesOf(const ClusterFile &file, const std::vector<Finding> &findings,
                             const std::vector<std::size_t> &roots)
{
    std::map<QString, std::vector<std::size_t>> byFault;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        if (roots[i] == i && findings[i].severity != Severity::Info)
            byFault[faultOf(findings[i])].push_back(i);
    }
    std::vector<QString> waves(findings.size());
    for (auto &[fault, indexes] : byFault) {
        std::ranges::sort(indexes, {}, [&findings](std::size_t i) { return findings[i].since; });
        QDateTime last;
        int wave = 0;
        for (const std::size_t i : indexes) {
            const Finding &finding = findings[i];
            if (std::exchange(last, finding.since).msecsTo(finding.since) > timeToNotice(file, finding.code).count())
                ++wave;
            waves[i] = fault + u'|' + QString::number(wave);
        }
    }
    return waves;
}

/// Whether a finding of the same wave is part of this problem: the logs do not tell them apart.
bool belongsTo(const Finding &finding, const Problem &problem)
{
    const Finding &cause = problem.cause();
    const std::optional<Code> ours = finding.evidence->loggedCode(), theirs = cause.evidence->loggedCode();
    const bool doLogsDiffer = ours && theirs && ours != theirs;
    return !doLogsDiffer && isOver(finding) == isOver(cause) && isStarved(finding) == isStarved(cause);
}

void addRoot(Problem &problem, const Finding &root)
{
    problem.roots.push_back(root);
    const auto weight = [](const Finding &each) { return std::pair(each.severity, bool(each.evidence->log)); };
    if (weight(root) > weight(problem.cause()))
        std::swap(problem.roots.front(), problem.roots.back());
}

void complete(const ClusterFile &file, Problem &problem)
{
    if (const Finding *loss = isOfActivity(problem.cause().code) ? leadingLoss({&problem.roots}) : nullptr)
        std::iter_swap(problem.roots.begin(), problem.roots.begin() + (loss - problem.roots.data()));
    const Finding &cause = problem.cause();
    problem.severity = cause.severity;
    for (const Finding &root : problem.roots)
        std::ranges::copy(blamedFor(file, root), std::back_inserter(problem.blamed));
    // If two nodes have lost each other and nobody else has, either may be at fault.
    const bool isOneLink = isAccusation(cause) && cause.evidence->links.reportedBy->size() == 1;
    for (const auto *findings : {&problem.roots, &problem.effects}) {
        for (const Finding &finding : *findings) {
            problem.severity = std::max(problem.severity, finding.severity);
            const bool isEarlier =
                finding.since.isValid() && (!problem.since.isValid() || finding.since < problem.since);
            if (isEarlier && isOver(finding) == isOver(cause))
                problem.since = finding.since;
            if (isOneLink && isAccusation(finding))
                problem.blamed.push_back(finding.targets.front());
        }
    }
    std::ranges::sort(problem.blamed);
    problem.blamed.erase(std::unique(problem.blamed.begin(), problem.blamed.end()), problem.blamed.end());
    // Without the time, so that repeated checks agree.
    QString identity = faultOf(cause) + (problem.blamed.empty() ? QString() : file.targetName(problem.blamed.front()));
    // A pager closes by this id, and may serve two clusters whose nodes have the same names.
    if (std::ranges::any_of(file.extras->notify, &AlertChannel::isPager))
        identity += u'|' + file.name;
    problem.id =
        QString::fromLatin1(QCryptographicHash::hash(identity.toUtf8(), QCryptographicHash::Sha1).toHex().left(10));
    problem.part = PartSubject::of(cause).failing();
    if (isPartToBlame(file, cause))
        problem.witnesses = std::exchange(problem.blamed, {});
}

Diagnosis worstFirst(Diagnosis unsorted)
{
    std::vector<std::size_t> order(unsorted.problems.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [&unsorted](std::size_t index) {
        const Problem &problem = unsorted.problems[index];
        const bool isOfUsedPart =
            !problem.witnesses.empty() && !problem.part->isBackground && familyOf(problem.cause().code) != Family::Logs;
        const bool isFelt = problem.find(Code::ErrorsHigh) || problem.find(Code::ActivityFailing) || isOfUsedPart;
        // Of the ways in which nodes disagree, the one that concerns most of them hurts most.
        const Rank rank = entryOf(problem.cause().code).rank;
        const bool isDisagreement = rank >= Rank::Version && rank <= Rank::Split;
        return std::tuple(-int(problem.severity), isOver(problem.cause()),
                          *problem.cause().evidence->logged.quietMs / 86'400'000, !isFelt,
                          !problem.cause().evidence->logged.isAwaited, isDisagreement ? Rank::Version : rank,
                          isDisagreement ? -std::ssize(problem.affected()) : 0, rank);
    });
    Diagnosis sorted;
    std::vector<int> places(order.size());
    std::map<QString, int> uses;
    for (const std::size_t index : order) {
        places[index] = int(sorted.problems.size());
        Problem &problem = sorted.problems.emplace_back(std::move(unsorted.problems[index]));
        if (const int use = ++uses[problem.id]; use > 1)
            problem.id += u'-' + QString::number(use);
    }
    for (const int index : unsorted.problemOf)
        sorted.problemOf.push_back(index < 0 ? index : places[std::size_t(index)]);
    return sorted;
}

} // namespace

const Finding *Problem::find(Code code) const
{
    if (cause().code == code)
        return &cause();
    const auto found = std::ranges::find(effects, code, &Finding::code);
    return found == effects.end() ? nullptr : &*found;
}

QStringList Problem::codes() const
{
    QStringList names;
    for (const auto *findings : {&roots, &effects}) {
        for (const Finding &finding : *findings)
            names.append(codeName(finding.code));
    }
    names.removeDuplicates();
    return names;
}

QStringList Problem::activities() const
{
    std::set<const Activity *> suffering;
    for (const auto *findings : {&roots, &effects})
        std::ranges::transform(*findings, std::inserter(suffering, suffering.end()), activityOf);
    suffering.erase(nullptr);
    QStringList ids;
    std::ranges::transform(suffering, std::back_inserter(ids), &Activity::id);
    return ids;
}

bool Diagnosis::isWitness(const Finding &finding, std::size_t index, TargetId target) const
{
    if (problemOf[index] < 0)
        return false;
    const Problem &problem = problems[std::size_t(problemOf[index])];
    if (isOfActivity(finding.code))
        return !std::ranges::binary_search(problem.blamed, target);
    if (!problem.witnesses.empty())
        return problem.part->isOptional && finding.code != Code::ErrorsHigh;
    // A node that cannot deliver because of its database is unwell itself.
    return isOfLinks(finding.code) && entryOf(problem.cause().code).scope != Scope::Database &&
           !std::ranges::binary_search(problem.blamed, target);
}

Diagnosis diagnose(const ClusterFile &file, const std::vector<Finding> &findings)
{
    const std::vector<std::size_t> roots = rootsOf(file, findings);
    Diagnosis diagnosis{{}, std::vector<int>(findings.size(), -1)};
    std::vector<Problem> &problems = diagnosis.problems;
    const std::vector<QString> waves = wavesOf(file, findings, roots);
    std::multimap<QString, std::size_t> byFault;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        const QString &fault = waves[i];
        if (fault.isEmpty())
            continue;
        const auto [first, last] = byFault.equal_range(fault);
        auto place =
            std::find_if(first, last, [&](const auto &each) { return belongsTo(findings[i], problems[each.second]); });
        if (place == last) {
            place = byFault.emplace(fault, problems.size());
            problems.emplace_back();
        }
        addRoot(problems[place->second], findings[i]);
        diagnosis.problemOf[i] = int(place->second);
    }
    for (std::size_t i = 0; i < findings.size(); ++i) {
        diagnosis.problemOf[i] = diagnosis.problemOf[roots[i]];
        if (roots[i] != i)
            problems[std::size_t(diagnosis.problemOf[i])].effects.push_back(findings[i]);
    }
    for (Problem &problem : problems)
        complete(file, problem);
    return worstFirst(std::move(diagnosis));
}

DiagnosisPtr diagnosisOf(const ClusterState &state)
{
    return state.diagnosis ? state.diagnosis
                           : std::make_shared<const Diagnosis>(diagnose(*state.file, state.confirmedFindings()));
}

std::vector<const Finding *> findingsOf(const ClusterState &state, const TargetState &target)
{
    if (target.findings.size() == 1)
        return {&target.findings.front()};
    std::multimap<std::tuple<bool, bool, int, bool, bool, Rank>, const Finding *> places;
    const DiagnosisPtr diagnosis = target.findings.empty() ? nullptr : diagnosisOf(state);
    for (const Finding &finding : target.findings) {
        const bool isEffect = std::ranges::any_of(diagnosis->problems, [&finding](const Problem &problem) {
            return std::ranges::any_of(problem.effects, std::bind_front(isSameToPeople, std::cref(finding)));
        });
        // What fails for users everywhere says less about this target than a fault of its own.
        const bool isEverywhere = isOfActivity(finding.code) && finding.evidence->isShared == true;
        places.emplace(std::tuple(finding.severity == Severity::Info, isEverywhere, -int(finding.severity), isEffect,
                                  isOver(finding), entryOf(finding.code).rank),
                       &finding);
    }
    std::vector<const Finding *> ordered;
    std::ranges::transform(places, std::back_inserter(ordered), [](const auto &each) { return each.second; });
    return ordered;
}

std::vector<PartState> diagnosedParts(const ClusterState &state)
{
    if (const Judgement *made = state.judgement.made.get(); made && made->parts)
        return *made->parts;
    std::vector<PartState> parts = partsOf(state);
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (PartState &part : parts) {
        if (std::ranges::none_of(diagnosis->problems, [&part](const Problem &each) {
                return (each.part && PartSubject{each.part}.isSamePart({part.type})) ||
                       std::ranges::binary_search(each.blamed, part.target);
            })) {
            part.state = std::min(part.state, State::Unknown);
            part.failing.clear();
        }
    }
    return parts;
}

bool judgeNext(const ClusterState &state)
{
    std::shared_ptr<Judgement> &made = state.judgement.made;
    if (!made) {
        made = std::make_shared<Judgement>(Judgement{{}, activitiesOf(state), {}});
    } else if (!made->parts) {
        made->parts = diagnosedParts(state);
    } else {
        made->coverage = coverageOf(state);
    }
    return !made->coverage;
}

void spareWitnesses(const ClusterFile &file, Evaluation &evaluation)
{
    const std::vector<Finding> &findings = evaluation.findings;
    if (std::ranges::none_of(findings, [&file](const Finding &each) {
            return each.severity != Severity::Info &&
                   (isOfLinks(each.code) || isOfActivity(each.code) || isPartToBlame(file, each));
        }))
        return;
    const Diagnosis diagnosis = diagnose(file, findings);
    for (std::size_t target = 0; target < evaluation.targetStates.size(); ++target) {
        State own = evaluation.isKnown[target] ? State::Ok : State::Unknown;
        for (const std::size_t index : evaluation.findingsOf[target]) {
            if (!diagnosis.isWitness(findings[index], index, TargetId{int(target)}))
                own = std::max(own, stateOf(findings[index].severity));
        }
        evaluation.targetStates[target] = std::min(evaluation.targetStates[target], own);
    }
}

} // namespace rollcall
