// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/TailFacts.h"

#include "base/Edition.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/Causes.h"
#include "health/findings/Rules.h"
#include "health/model/Activity.h"
#include "logs/LogJudge.h"
#include "logs/LogQuotes.h"
#include "logs/LogTime.h"
#include "watch/LogWitness.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The process that runs with the change, in the time of its log.
struct ChangedRun
{
    qint64 from = 0;
    qint64 startedBy = 0; ///< until then, it logs what every start does
};

/// Absent if the node is not changed, or if nothing shows where in its log the change is.
std::optional<ChangedRun> changedRunOf(const TargetState &node, const NodeStory &story, const LogIndex &index,
                                       const ClusterState &state)
{
    const auto &upgrade = state.plannedWork.upgrade;
    const qint64 since =
        (upgrade ? upgrade->since
                 : state.plannedWork.reconfiguringUntil.addMSecs(-state.file->rules->upgradeLimit.count()))
            .toMSecsSinceEpoch();
    const Restart *restart = node.facts.restarts.empty() ? nullptr : &node.facts.restarts.back();
    if (restart && restart->utc.toMSecsSinceEpoch() < since)
        restart = nullptr;
    // A node that is down still has the version that last answered.
    if (!node.facts.reachability.isLive() || (upgrade ? withoutEdition(node.version) != upgrade->to : !restart))
        return std::nullopt;
    ChangedRun run;
    for (const auto &[service, process] : story.services) {
        for (const auto &[event, row] : process.moments) {
            if (event == RunEvent::Starts && !index[row].isOfDependency())
                run.from = std::max(run.from, index[row].at);
            if (event == RunEvent::Listens && !index[row].isOfDependency())
                run.startedBy = std::max(run.startedBy, index[row].at);
        }
    }
    if (restart) {
        // A start before the last contact with the old process is that one's.
        const qint64 answered = restart->utc.toMSecsSinceEpoch();
        if (run.from < answered - std::chrono::duration_cast<Milliseconds>(restart->at - restart->after).count() - 1000)
            run.from = answered;
    } else if (run.from == 0 || (state.plannedWork.isRollback && run.from < since)) {
        return std::nullopt;
    }
    run.startedBy = std::max(run.startedBy, run.from) + logtime::Minute;
    return run;
}

void addNewPatterns(const LogIndex &index, const LogJudgement &judgement, const ClusterState &state,
                    std::map<QString, LogFact> &facts)
{
    std::map<qsizetype, ChangedRun> runs; // by node of the index
    for (const TargetStatePtr &target : state.targets) {
        const qsizetype node = index.nodes.indexOf(target->settings.name);
        if (const auto run =
                node < 0 ? std::nullopt : changedRunOf(*target, judgement.stories[std::size_t(node)], index, state))
            runs[node] = *run;
    }
    std::set<quint32> old, beyondStart;
    std::set<quint16> oldStarts; // nodes
    bool isOldStartKnown = false;
    for (std::size_t row = 0; row < index.size(); ++row) {
        const LogEntry &entry = index[row];
        if (const auto run = runs.find(entry.node); run == runs.end() || entry.at < run->second.from) {
            old.insert(entry.pattern);
            if (entry.event == RunEvent::Starts && !entry.isOfDependency())
                oldStarts.insert(entry.node);
            isOldStartKnown |=
                entry.event == RunEvent::Listens && !entry.isOfDependency() && oldStarts.contains(entry.node);
        } else if (entry.at > run->second.startedBy || entry.status != 0) {
            beyondStart.insert(entry.pattern);
        }
    }
    LogTexts texts(index);
    for (const LogGroup &group : groupRows(index, selectRows(index, {.least = LogLine::Level::Error}), {})) {
        if (old.empty() || old.contains(group.pattern) || index[group.example].isEveryday() ||
            (!isOldStartKnown && !beyondStart.contains(group.pattern)))
            continue;
        for (const QString &node : group.names(index)) {
            if (facts[node].newPatterns.size() < 5)
                facts[node].newPatterns.append(group.text(texts));
        }
    }
}

} // namespace

LogFocus logFocusOf(const ClusterState &state)
{
    LogFocus focus;
    const Causes causes(*state.file, state.confirmedFindings());
    // Two findings that explain each other still need a cause.
    const auto isCovered = [&causes](const Finding &finding) {
        const Finding *cause = causes.cover(finding) ? causes.causeOf(finding) : nullptr;
        return cause && causes.causeOf(*cause) != &finding;
    };
    std::set<TargetId> sick;
    for (const Finding &finding : state.confirmedFindings()) {
        if (finding.severity < Severity::Warning || !isExplainedByLogs(finding.code) || isCovered(finding))
            continue;
        focus.since = std::max(focus.since, finding.since.toMSecsSinceEpoch());
        sick.insert(finding.targets.begin(), finding.targets.end());
    }
    for (const TargetId id : sick) {
        if (state.file->isNode(id))
            focus.sick.append(state.file->targetName(id));
    }
    if (state.plannedWork.upgrade)
        focus.since = state.plannedWork.upgrade->since.toMSecsSinceEpoch();
    return focus;
}

LogCircumstances liveCircumstances(const ClusterState &state)
{
    LogCircumstances known{.focus = logFocusOf(state), .readAt = state.utc.toMSecsSinceEpoch()};
    for (const TargetStatePtr &target : state.targets) {
        if (target->facts.reachability.isLive())
            known.running.append(target->settings.name);
        else
            known.ports.insert(target->settings.name, target->settings.url.port());
        if (target->state == State::Ok)
            known.well.append(target->settings.name);
        if (const auto *health = newestHealth(target->facts);
            health && health->value.isDeep && health->value.healthy == true)
            known.ready.append(target->settings.name);
    }
    known.isPeer = [&state](const QString &node, const QString &address) {
        return std::ranges::any_of(state.targets, [&](const TargetStatePtr &each) {
            return each->settings.name != node && each->gossipAddress == address;
        });
    };
    return known;
}

LoggedFinding liveFinding(const LogIndex &index, const LogFinding &finding, const ClusterState &state)
{
    LoggedFinding live{finding.code, finding.severity, finding.evidence};
    if (finding.severity == Severity::Info)
        return live;
    std::vector<std::size_t> rows = finding.requests;
    if (!isOfOneRequest(finding.code, *finding.evidence))
        std::ranges::copy(finding.rows, std::back_inserter(rows));
    else if (finding.evidence->answer.status)
        return live;
    std::map<const Activity *, int> failures;
    for (const std::size_t row : rows) {
        const Activity *activity = failedActivity(index, index[row]);
        if (activity &&
            (index[row].status == 0 || (!finding.isOver && index[row].at > finding.all.last - 2 * logtime::Minute)))
            ++failures[activity];
    }
    std::erase_if(failures, [](const auto &each) { return each.second < 3; });
    const auto worst = std::ranges::max_element(
        failures, {}, [](const auto &each) { return std::pair(each.first->isOutage, each.second); });
    if (worst == failures.end())
        return live;
    live.evidence.edit().subject.activity = worst->first->id;
    // A log shows no successes, so the counters know better how bad it is.
    const bool isCounted =
        std::ranges::any_of(state.targets, [](const TargetStatePtr &each) { return each->facts.traffic != nullptr; });
    if (worst->first->isOutage && !isCounted && (worst->second >= 10 || index[finding.all.row].axes.why().least <= 3))
        live.severity = Severity::Critical;
    return live;
}

QHash<QString, QJsonObject> countedErrors(const LogIndex &index, qint64 now)
{
    QHash<QString, QJsonObject> errors;
    LogQuotes quotes(index);
    for (qsizetype node = 0; node < index.nodes.size(); ++node)
        errors.insert(index.nodes[node], quotes.counted(quint16(node), now));
    return errors;
}

std::map<QString, LogFact> tailFacts(const LogIndex &index, const ClusterState &state)
{
    const LogCircumstances known = liveCircumstances(state);
    const qint64 now = state.utc.toMSecsSinceEpoch();
    const qint64 began = (known.focus.since == 0 ? now : known.focus.since) - LogFocus::Lead;
    const LogJudgement judgement = judgeLog(index, known);
    std::map<QString, LogFact> facts;
    for (const LogFinding &finding : judgement.findings) {
        LoggedFinding live = liveFinding(index, finding, state);
        if (index.services[index[finding.all.row].service] ==
            u"nginx") // the rest of its line has users' addresses and queries
            live.evidence.edit().logged.line = live.evidence->logged.line->section(u", client: "_s, 0, 0);
        if (finding.isOver)
            live.evidence.edit().subject.activity = {};
        for (const auto &[node, part] : finding.nodes) {
            const QString &name = index.nodes[node];
            const bool isEnd = finding.isEnd && !known.refutes(index, index[part.row]) &&
                               !judgement.stories[node].cameUpAfter(index, part.row);
            if (!finding.isNewest || facts[name].findings.size() >= 10 || (!isEnd && part.last < now - 3'600'000))
                continue;
            LoggedFinding &logged = facts[name].findings.emplace_back(live);
            logged.node = name;
            logged.evidence.edit().at = logtime::utcOf(index[part.row].at);
            if (isEnd)
                logged.role = LoggedFinding::Role::End;
            else if (part.last >= began && finding.severity != Severity::Info)
                logged.role =
                    finding.weight > 0 || part.first >= began ? LoggedFinding::Role::New : LoggedFinding::Role::Current;
        }
    }
    if (state.plannedWork.upgrade || state.plannedWork.reconfiguringUntil.isValid())
        addNewPatterns(index, judgement, state, facts);
    return facts;
}

} // namespace rollcall
