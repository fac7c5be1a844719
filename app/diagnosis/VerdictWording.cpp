// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/VerdictWording.h"
#include "cluster/ProductProfile.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/GroupWording.h"
#include "diagnosis/UserImpact.h"
#include "health/model/Entry.h"
#include "health/model/Healthy.h"
#include "health/model/WorkInProgress.h"
#include "health/wording/CauseWording.h"
#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"
#include "health/wording/WorkWords.h"
#include "health/wording/summary/Doubts.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t mostNames = 5;
constexpr std::size_t mostClauses = 3; ///< more only if a node would otherwise go unnamed

bool isOfSecrets(const Finding &finding)
{
    return finding.code == Code::SecretUnreadable || finding.code == Code::SecretUntrusted;
}

/// Nodes pass their health checks while their users' queries wait, and failures without a known cause may reach them
/// next.
bool holdsUpAllNodes(const Problem &problem)
{
    return problem.cause().code == Code::DatabaseBlocked || problem.cause().code == Code::ErrorsHigh;
}

/// Builds the verdict's sentence.
class Verdict
{
public:
    Verdict(const ClusterState &state, const Phrases &phrases)
        : m_state(state), m_phrases(phrases), m_work(WorkInProgress::of(state))
    {}
    QString text();

private:
    std::vector<FindingGroup> groupsOf(Severity severity) const;

    void sayFindings(Severity severity);
    void say(const FindingGroup &group, qsizetype longest);
    void sayEffects(const Finding &version);
    void sayOmitted(std::size_t problems);
    void saySecrets();
    void sayWork();
    void sayWaived();
    void sayAnswering();
    void sayUnanswered();
    void sayRest();
    void sayWithoutToken();
    std::vector<TargetId> rest() const;
    QString healthy(const std::vector<TargetId> &nodes) const;
    QString offline() const;
    bool areAllNodes(const std::vector<TargetId> &targets) const;

    std::optional<QString> commonVersion(const std::vector<TargetId> &nodes) const;

    const ClusterState &m_state;
    const Phrases &m_phrases;
    const WorkInProgress m_work;
    const std::shared_ptr<const Confirmed> m_confirmed = confirmedOf(m_state);
    const DiagnosisPtr m_diagnosis = diagnosisOf(m_state);
    QStringList m_clauses;
    std::set<TargetId> m_named;
    std::set<TargetId> m_described; ///< healthy, but already mentioned as part of the version majority
    std::set<TargetId> m_counted;   ///< nodes whose goroutines have been mentioned
    std::size_t m_namedByFindings = 0;
};

bool Verdict::areAllNodes(const std::vector<TargetId> &targets) const
{
    return !targets.empty() && targets.size() == m_state.file->nodes.size();
}

/// The causes of the problems of this severity, or the notes.
std::vector<FindingGroup> Verdict::groupsOf(Severity severity) const
{
    std::vector<const Finding *> told;
    for (const Finding &finding : m_confirmed->findings) {
        if (severity == Severity::Info && finding.severity == severity)
            told.push_back(&finding);
    }
    for (const Problem &problem : m_diagnosis->problems) {
        if (problem.severity != severity)
            continue;
        for (const Finding &root : problem.roots)
            told.push_back(&root);
        if (const Finding *loss = problem.cause().code == Code::ErrorsHigh ? leadingLoss({&problem.effects}) : nullptr)
            told.push_back(loss);
        // An effect has a clause if users feel it, or if a critical node would otherwise go unmentioned.
        std::set<TargetId> covered(problem.affected().begin(), problem.affected().end());
        const auto isLeftOut = [&](TargetId id) {
            return m_state.file->isNode(id) && m_state.confirmedState(id) == State::Critical && !covered.contains(id);
        };
        for (const Finding &effect : problem.effects) {
            if (effect.severity < Severity::Critical && effect.code != Code::ErrorsHigh)
                continue;
            const bool isFelt = effect.code == Code::ErrorsHigh || entryOf(effect.code).stageOf == StageOf::Proxy;
            if (!isFelt && (isOfLinks(effect.code) || std::ranges::none_of(effect.targets, isLeftOut)))
                continue;
            told.push_back(&effect);
            covered.insert(effect.targets.begin(), effect.targets.end());
        }
    }
    return groupedByWording(m_phrases, told);
}

/// Adds what users notice of a deviating version, if the figures of its nodes show it.
void Verdict::sayEffects(const Finding &version)
{
    constexpr int Most = 2;
    int said = 0;
    for (const Code code : {Code::ErrorsAbovePeers, Code::GoroutinesAbovePeers}) {
        for (const Finding &finding : m_confirmed->findings) {
            const bool isOfOddOne = finding.code == code && finding.severity != Severity::Info &&
                                    std::find(version.targets.begin(), version.targets.end(),
                                              finding.targets.front()) != version.targets.end();
            const bool isSaid =
                isOfOddOne && hasTrait(code, Trait::OfGoroutines) && m_counted.contains(finding.targets.front());
            if (!isOfOddOne || isSaid || ++said > Most)
                continue;
            if (hasTrait(code, Trait::OfGoroutines))
                m_counted.insert(finding.targets.front());
            const FindingText subject(m_phrases, finding, finding.targets);
            m_clauses.append(entryOf(code).sentence.of(subject));
            if (code == Code::ErrorsAbovePeers && said == 1)
                m_clauses.append(m_phrases.text({QT_TRANSLATE_NOOP("Wording", "requests fail seemingly at random")}));
        }
    }
}

void Verdict::say(const FindingGroup &group, qsizetype longest)
{
    const Finding &finding = group.finding;
    const FindingText subject(m_phrases, finding, group.targets, longest);
    QStringList clauses = clausesWithCause(subject);
    if (finding.evidence->log->evidence->logged.isStillTaken && group.targets.size() == 1)
        clauses.removeFirst(); // what the other program answers is beside the point
    for (const QString &clause : std::as_const(clauses)) {
        if (!m_clauses.contains(clause)) // an effect may quote the same log as its cause
            m_clauses.append(clause);
    }
    if (hasTrait(finding.code, Trait::OfGoroutines))
        m_counted.insert(group.targets.begin(), group.targets.end());
    if (finding.code == Code::VersionMismatch)
        sayEffects(finding);
    if (finding.code == Code::NodeUnreachable && areAllNodes(group.targets)) {
        // Silence looks the same if only this computer's way there is interrupted.
        const bool isSilence = *finding.evidence->answer.kind == "timeout"_L1 && !finding.evidence->answer.answersOn;
        m_clauses.append(
            m_phrases.text({isSilence && group.targets.size() > 1
                                ? QT_TRANSLATE_NOOP("Wording", "all fell silent, so either the cluster or this "
                                                               "computer's connection to it has failed")
                                : QT_TRANSLATE_NOOP("Wording", "no node can serve users")}));
    }
    m_named.insert(group.targets.begin(), group.targets.end());
    const Evidence::Compared &compared = finding.evidence->compared;
    if (const std::optional<QString> &majority = *compared.majority;
        finding.code == Code::VersionMismatch && majority) {
        const QStringList rest = compared.versions->value(*majority);
        for (std::size_t i = 0; i < m_state.file->nodes.size(); ++i) {
            if (rest.contains(m_state.file->nodes[i].name))
                m_described.insert(TargetId{static_cast<int>(i)});
        }
    }
}

void Verdict::sayFindings(Severity severity)
{
    std::size_t said = 0;
    std::size_t skipped = 0;
    std::set<TargetId> unnamed;
    for (const FindingGroup &group : groupsOf(severity)) {
        if (hasTrait(group.finding.code, Trait::OfGoroutines) &&
            std::ranges::all_of(group.targets, [this](TargetId id) { return m_counted.contains(id); }))
            continue;
        if (severity == Severity::Unknown && isOfSecrets(group.finding))
            continue; // see saySecrets()
        std::size_t isNew = 0;
        for (const TargetId id : group.targets)
            isNew += m_named.contains(id) ? 0 : 1;
        if (isNew == 0 && severity == Severity::Warning && m_confirmed->state == State::Critical)
            continue; // worse has been said of these targets
        if (isNew == 0 && said >= mostClauses) {
            ++skipped;
            continue;
        }
        const std::size_t room = mostNames - std::min(mostNames, m_namedByFindings);
        if (isNew > 0 && room == 0) {
            unnamed.insert(group.targets.begin(), group.targets.end());
            continue;
        }
        say(group, static_cast<qsizetype>(std::max<std::size_t>(isNew > 0 ? room : mostNames, 1)));
        m_namedByFindings += isNew;
        ++said;
    }
    if (severity == Severity::Unknown) // see sayUnanswered()
        return;
    std::erase_if(unnamed, [this](TargetId id) { return m_named.contains(id); });
    if (unnamed.empty())
        return sayOmitted(skipped);
    m_named.insert(unnamed.begin(), unnamed.end());
    const int n = static_cast<int>(unnamed.size());
    const Argument count{"count", m_phrases.figure(n)};
    m_clauses.append(
        severity == Severity::Critical
            ? m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} more is critical"), "{count} more are critical"},
                            n, {count})
            : m_phrases.say(
                  {QT_TRANSLATE_N_NOOP("Wording", "{count} more has a warning"), "{count} more have a warning"}, n,
                  {count}));
}

void Verdict::sayOmitted(std::size_t problems)
{
    const int n = static_cast<int>(problems);
    if (n > 0)
        m_clauses.append(m_phrases.say(
            {QT_TRANSLATE_N_NOOP("Wording", "there is {count} more problem"), "there are {count} more problems"}, n,
            {{"count", m_phrases.figure(n)}}));
}

/// Adds the nodes that a procedure is working on. They are not called healthy until it is done with them.
void Verdict::sayWork()
{
    const WorkWords &words = wordsFor(m_state.plannedWork);
    const bool hasStalled = std::ranges::any_of(
        m_confirmed->findings, [](const Finding &finding) { return finding.evidence->work.isStalled; });
    if (hasStalled)
        m_clauses.append(m_phrases.text(words.stalled));
    const auto sayOf = [this](std::vector<TargetId> nodes, const Text &text) {
        std::erase_if(nodes, [this](TargetId id) { return !m_named.insert(id).second; });
        if (!nodes.empty())
            m_clauses.append(m_phrases.say(text, static_cast<int>(nodes.size()), {{"nodes", m_phrases.names(nodes)}}));
    };
    // By its name, the workload would read as work on Kubernetes itself.
    if (const TargetId workload = m_state.file->workloadId();
        std::ranges::count(m_work.running, workload) > 0 && m_named.insert(workload).second)
        m_clauses.append(m_phrases.text(words.ofCluster));
    sayOf(m_work.stopped, words.stopped);
    sayOf(m_work.running, words.running);
    if (m_work.isMixed && m_work.stopped.empty() && m_work.running.empty())
        m_clauses.append(
            m_phrases.text((m_state.plannedWork.upgrade ? words : wordsFor({.isUpgrade = true})).ofCluster));
    // A proxy without any node to lead to is part of the work.
    if (const TargetId proxy = m_state.file->proxyId();
        proxy.isValid() && isOnlyPlanned(m_state, m_state.target(proxy)))
        m_named.insert(proxy);
}

/// Adds what is skipped for lack of a secret. It is always mentioned, and no node is to blame for it.
void Verdict::saySecrets()
{
    std::size_t said = 0;
    const std::set<TargetId> named = m_named;
    for (const Severity severity : {Severity::Unknown, Severity::Info}) {
        for (const FindingGroup &group : groupsOf(severity)) {
            if (isOfSecrets(group.finding) && said++ < mostClauses)
                say(group, static_cast<qsizetype>(mostNames));
        }
    }
    m_named = named; // these nodes have not been described otherwise yet
}

/// Adds what the cluster file makes harmless, where a node would otherwise be called healthy that is not.
void Verdict::sayWaived()
{
    const auto isWell = [this](TargetId id) { return m_named.contains(id) || hasGoodAnswer(m_state.target(id)); };
    for (FindingGroup &group : groupsOf(Severity::Info)) {
        if (!isWaived(group.finding) || isOfSecrets(group.finding)) // see saySecrets()
            continue;
        std::erase_if(group.targets, isWell);
        if (!group.targets.empty())
            say(group, static_cast<qsizetype>(mostNames));
    }
}

/// Adds nodes that answer but are unknown only because of missing secrets.
void Verdict::sayAnswering()
{
    std::vector<TargetId> answering;
    for (const TargetStatePtr &target : m_state.targets) {
        const auto &findings = target->findings;
        if (target->facts.reachability.isLive() && m_state.confirmedState(target->id) == State::Unknown &&
            std::any_of(findings.begin(), findings.end(), isOfSecrets) &&
            std::all_of(findings.begin(), findings.end(), [](const Finding &finding) {
                return isOfSecrets(finding) || finding.severity == Severity::Info;
            }))
            answering.push_back(target->id);
    }
    m_named.insert(answering.begin(), answering.end());
    std::erase_if(answering, [this](TargetId id) { return !m_state.file->isNode(id); });
    if (answering.empty())
        return;
    m_clauses.append(m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} answers"), "{nodes} answer"},
                                   static_cast<int>(answering.size()), {{"nodes", m_phrases.names(answering)}}));
}

/// Adds nodes with an unknown state that no finding explains.
void Verdict::sayUnanswered()
{
    std::vector<TargetId> unfinished;
    std::vector<TargetId> doubtful;
    std::vector<TargetId> unknown;
    for (const TargetStatePtr &target : m_state.targets) {
        if (m_state.confirmedState(target->id) != State::Unknown || m_named.contains(target->id))
            continue;
        if (target->facts.isUnfinished)
            unfinished.push_back(target->id);
        else
            (target->facts.reachability.kind == Reachability::Kind::Doubtful ? doubtful : unknown)
                .push_back(target->id);
    }
    if (!unfinished.empty())
        m_clauses.append(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "the check of {nodes} did not finish in time")},
                                       {{"nodes", m_phrases.names(unfinished)}}));
    if (!doubtful.empty())
        m_clauses.append(
            m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} did not answer and is being asked again"),
                           "{nodes} did not answer and are being asked again"},
                          static_cast<int>(doubtful.size()), {{"nodes", m_phrases.names(doubtful)}}));
    if (unknown.size() == m_state.targets.size())
        m_clauses.append(
            m_phrases.text({QT_TRANSLATE_NOOP("Wording", "nothing is known yet: no target has answered")}));
    else if (!unknown.empty())
        m_clauses.append(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "nothing is known yet of {nodes}")},
                                       {{"nodes", m_phrases.names(unknown)}}));
    m_named.insert(unfinished.begin(), unfinished.end());
    m_named.insert(doubtful.begin(), doubtful.end());
    m_named.insert(unknown.begin(), unknown.end());
}

std::optional<QString> Verdict::commonVersion(const std::vector<TargetId> &nodes) const
{
    std::optional<QString> common;
    for (const TargetId id : nodes) {
        const auto &version = m_confirmed->targets[id.index()].version;
        if (!version || (common && *common != *version))
            return std::nullopt;
        common = version;
    }
    return common ? std::optional(Wording::plain(*common, 40)) : std::nullopt;
}

QString Verdict::healthy(const std::vector<TargetId> &nodes) const
{
    const int n = static_cast<int>(nodes.size());
    const auto version = commonVersion(nodes);
    const Argument on{"version", version.value_or(QString())};
    const Argument count{"count", m_phrases.figure(n)};
    if (areAllNodes(nodes) && n == 2)
        return version ? m_phrases.say({QT_TRANSLATE_NOOP("Wording", "both nodes are healthy on {version}")}, {on})
                       : m_phrases.text({QT_TRANSLATE_NOOP("Wording", "both nodes are healthy")});
    if (areAllNodes(nodes) && n > 2)
        return version ? m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "all {count} nodes are healthy on {version}")},
                                       n, {count, on})
                       : m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "all {count} nodes are healthy")}, n, {count});
    if (nodes.size() <= mostNames) {
        const Argument names{"nodes", m_phrases.names(nodes)};
        return version ? m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} is healthy on {version}"),
                                        "{nodes} are healthy on {version}"},
                                       n, {names, on})
                       : m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} is healthy"), "{nodes} are healthy"}, n,
                                       {names});
    }
    return version ? m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} other nodes are healthy on {version}")}, n,
                                   {count, on})
                   : m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} other nodes are healthy")}, n, {count});
}

/// The nodes without a problem that have not been mentioned.
std::vector<TargetId> Verdict::rest() const
{
    std::vector<TargetId> nodes;
    for (const TargetStatePtr &target : m_state.targets) {
        if (target->settings.isNode() && m_state.confirmedState(target->id) == State::Ok &&
            !m_named.contains(target->id) && !m_described.contains(target->id))
            nodes.push_back(target->id);
    }
    return nodes;
}

void Verdict::sayRest()
{
    if (m_state.isPaused) {
        m_clauses.append(m_phrases.text(
            {m_clauses.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "checks are paused; the last one found no problem")
                                 : QT_TRANSLATE_NOOP("Wording", "checks are paused")}));
        return;
    }
    std::vector<TargetId> well;
    std::vector<TargetId> outdated;
    for (const TargetId id : rest())
        (m_confirmed->targets[id.index()].isOutdated ? outdated : well).push_back(id);
    const int all = static_cast<int>(m_state.file->nodes.size());
    const int n = static_cast<int>(well.size());
    if (m_confirmed->state == State::Ok && !m_work.stopped.empty())
        m_clauses.prepend(n == 0 ? m_phrases.text({QT_TRANSLATE_NOOP("Wording", "no node is known to be serving")})
                                 : m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} of {all} nodes is serving"),
                                                  "{count} of {all} nodes are serving"},
                                                 n, {{"count", m_phrases.figure(n)}, {"all", m_phrases.figure(all)}}));
    else if (n > 0 && std::ranges::none_of(m_diagnosis->problems, holdsUpAllNodes))
        m_clauses.append(healthy(well));
    if (!outdated.empty())
        m_clauses.append(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "nothing recent is known of {nodes}")},
                                       {{"nodes", m_phrases.names(outdated)}}));
    if (m_confirmed->state == State::Ok && n == all && n > 1)
        sayWithoutToken();
}

void Verdict::sayWithoutToken()
{
    bool isTokenMissing = false;
    bool areListsKnown = true; // through the gossip layer, without a token
    for (const TargetStatePtr &target : m_state.targets) {
        if (!target->settings.isNode())
            continue;
        isTokenMissing =
            isTokenMissing || (profileOf(target->settings.product).hasMemberList && !target->settings.token);
        areListsKnown = areListsKnown && m_confirmed->targets[target->id.index()].hasGossipList;
    }
    if (isTokenMissing)
        m_clauses.append(m_phrases.text(
            {areListsKnown
                 ? QT_TRANSLATE_NOOP("Wording", "without a token their configurations and plugins cannot be compared")
                 : QT_TRANSLATE_NOOP(
                       "Wording",
                       "without a token their member lists, configurations and plugins cannot be compared")}));
}

QString Verdict::offline() const
{
    const int n = static_cast<int>(m_state.file->nodes.size());
    if (n == 1)
        return m_phrases.say(
            {QT_TRANSLATE_NOOP("Wording", "this workstation has no network: nothing can be said of {node}")},
            {{"node", Wording::plain(m_state.file->nodes.front().name, 64)}});
    return m_phrases.say(
        {QT_TRANSLATE_N_NOOP("Wording", "this workstation has no network: nothing can be said of the {count} nodes")},
        n, {{"count", m_phrases.figure(n)}});
}

QString Verdict::text()
{
    if (m_state.isOffline)
        return m_phrases.sentence({offline()});
    switch (m_confirmed->state) {
    case State::Ok:
        if (const QString doubt = doubtClause(m_state, m_phrases); !doubt.isEmpty())
            return m_phrases.sentence({doubt});
        saySecrets();
        sayWork();
        sayWaived();
        sayRest();
        return m_phrases.sentence(m_clauses);
    case State::Critical:
        sayFindings(Severity::Critical);
        sayFindings(Severity::Warning);
        break;
    case State::Warning:
        sayFindings(Severity::Warning);
        break;
    case State::Unknown:
        break;
    }
    sayFindings(Severity::Unknown);
    saySecrets();
    sayWork();
    sayWaived();
    sayAnswering();
    sayUnanswered();
    sayRest();
    return m_phrases.sentence(m_clauses);
}

} // namespace

QString verdictOf(const ClusterState &state, const Wording &wording)
{
    const Phrases phrases(wording.language(), state.file.get());
    return Verdict(state, phrases).text();
}

} // namespace rollcall
