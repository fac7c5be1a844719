// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/StateAtEnd.h"

#include "base/PlainText.h"
#include "bundle/findings/Judging.h"
#include "document/ReportWriter.h"
#include "health/model/Entry.h"
#include "health/wording/Phrases.h"
#include "logs/LogRoutes.h"
#include "logs/LogTime.h"
#include <map>
#include <ranges>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// An earlier success says too little about the end.
constexpr qint64 NearTheEnd = 15 * logtime::Minute;

QString timeAtEnd(qint64 at)
{
    return reportTime(logtime::utcOf(at)) + u" UTC"_s;
}

/// A state before it is worded.
struct EndReading
{
    std::optional<bool> works;
    const char *text = nullptr; ///< why it works or is unknown; otherwise the whole answer
    qint64 at = 0;              ///< `{time}`
    QDateTime since = {};
    QString nodes = {};
    const char *dating = nullptr; ///< what to make of the answer, which is its `{clause}`
    qint64 servedUntil = 0;       ///< other requests, in spite of the failure
};

EndReading unknownState(const char *why, qint64 at = 0)
{
    return {{}, why, at};
}

EndReading workingState(const char *proof, qint64 at = 0)
{
    return {true, proof, at};
}

/// The latest signs of life on any node.
struct LastSigns
{
    qint64 used = 0, jobDone = 0, error = 0, failedRequest = 0;
    qint64 moment = 0; ///< of the product's own server
    RunEvent event = RunEvent::None;
    bool isAnyUp = false;

    LastSigns(const LogIndex &logs, const std::vector<NodeStory> &stories)
    {
        for (const NodeStory &story : stories) {
            used = std::max(used, story.lastUsed);
            jobDone = std::max(jobDone, story.lastJobDone);
            error = std::max(error, story.lastError);
            if (!story.failedRequests.empty() || story.unanswered > 0)
                failedRequest =
                    std::max(failedRequest, story.unanswered > 0 ? story.last : story.failedRequests.back());
            const auto server = story.services.find(0);
            if (server != story.services.end() && !server->second.isStopping() &&
                (!server->second.moments.empty() || story.lastJobDone != 0))
                isAnyUp = true;
            if (server == story.services.end() || server->second.moments.empty())
                continue;
            const ProcessStory::Moment &last = server->second.moments.back();
            if (logs[last.row].at > moment && (last.event != RunEvent::Stops || server->second.isStopping()))
                std::tie(moment, event) = std::pair(logs[last.row].at, last.event);
        }
    }

    bool isShutDown() const { return event == RunEvent::Stops && !isAnyUp && moment > std::max(used, jobDone); }
};

/// Whether two in three of the last hundred requests failed or were refused: of all, or of a route that used to work.
bool areMostRefusedAtEnd(const LogIndex &logs)
{
    constexpr int Fewest = 10;
    struct Count
    {
        int served = 0, refused = 0;
    };
    std::map<quint16, Count> routes;
    int refused = 0;
    const std::size_t from = logs.rowAt(logs.end() - NearTheEnd);
    for (std::size_t row = logs.size(), seen = 0; row-- > from && seen < 100;) {
        const LogEntry &entry = logs[row];
        if (entry.status == 0 || entry.status == 404 || LogRoute::isIncidental(entry.route) ||
            (entry.status >= 400 && !entry.isBare))
            continue;
        ++seen;
        refused += entry.status >= 400 ? 1 : 0;
        // Wrong passwords and expired sessions are their senders' matter.
        if (entry.status != 401 && entry.status != 499)
            ++(entry.status >= 400 ? routes[entry.route].refused : routes[entry.route].served);
    }
    return refused > 66 || std::ranges::any_of(routes | std::views::values, [](const Count &each) {
               return each.refused >= Fewest && each.served > 0 && each.refused > 2 * each.served;
           });
}

EndReading unservedState(const LogIndex &logs, qint64 since)
{
    std::set<quint16> failing;
    std::set<quint16> all;
    bool isUnanswered = false;
    for (const quint32 stored : logs.order) {
        const LogEntry &entry = logs.stored[stored];
        if (entry.status == 0 || entry.route <= LogRoute::Incidental)
            continue;
        all.insert(entry.route);
        if (entry.at >= since) {
            failing.insert(entry.route);
            isUnanswered |= entry.status > 500;
        }
    }
    const char *text =
        !isUnanswered && failing.size() == 1 && all.size() > 1
            ? QT_TRANSLATE_NOOP(
                  "Wording", "Still failing when collected: one path has failed since {time}, and no other was tried.")
            : QT_TRANSLATE_NOOP("Wording", "Not working when collected: no request has succeeded since {time}.");
    return {false, text, since, logtime::utcOf(since)};
}

bool lastsToTheEnd(const FileFinding &finding)
{
    // Files that differ show no failure, and a health check that cannot run shows nothing of the server.
    if (finding.is(Code::ContainerFailing))
        return finding.severity > Severity::Info && !finding.evidence->missingProgram;
    if (familyOf(finding.code) == Family::Consistency && !finding.since.isValid())
        return false;
    return finding.isFailure() && finding.evidence->isOver != true && !finding.evidence->logged.isSilent;
}

bool stopsEverything(const FileFinding &finding, const BundleJudgement &judgement, const LastSigns &last)
{
    constexpr Codes Vital{Code::LogStartFailed,         Code::LogCrashed,          Code::LogOutOfMemory,
                          Code::LogDatabaseUnreachable, Code::LogDatabaseRejected, Code::LogDatabasePoolExhausted};
    const bool isEverywhere = finding.nodes.isEmpty() || finding.nodes.size() >= std::ssize(judgement.nodes) ||
                              finding.weight >= LogFinding::DependencyWeight;
    // One activity is not all of them, unless nothing else succeeds either.
    const bool isVital = finding.is(Code::ActivityFailing)
                             ? last.used != 0 && last.used < finding.since.toMSecsSinceEpoch()
                             : Vital.contains(finding.code) || familyOf(finding.code) == Family::Nodes;
    const bool hasServed = finding.until.isValid() && last.used > finding.until.toMSecsSinceEpoch() - logtime::Minute &&
                           last.used > finding.since.toMSecsSinceEpoch();
    return (finding.evidence->logged.isLastWords && finding.since.isValid()) ||
           (finding.severity == Severity::Critical && isEverywhere && isVital && !hasServed);
}

/// When its path first succeeded again, if that was after the last failure; else 0. The judge waits for more proof.
qint64 succeededAgain(const LogIndex &logs, const FileFinding &finding)
{
    const LogEntry *example = finding.row < 0 ? nullptr : &logs[std::size_t(finding.row)];
    if (!example || example->status < 400 || example->route <= LogRoute::Incidental)
        return 0;
    for (std::size_t row = logs.rowAt(finding.since.toMSecsSinceEpoch()); row < logs.size(); ++row) {
        if (const LogEntry &entry = logs[row]; entry.route == example->route && entry.status != 0 && entry.status < 400)
            return entry.at > finding.until.toMSecsSinceEpoch() ? entry.at : 0;
    }
    return 0;
}

std::optional<EndReading> lastingFailure(const BundleJudgement &judgement, const LastSigns &last)
{
    std::optional<EndReading> doubt;
    for (const FileProblem &problem : judgement.problems) {
        const auto lasting = std::ranges::find_if(problem.findings, lastsToTheEnd);
        if (lasting == problem.findings.end())
            continue;
        if (const qint64 at = succeededAgain(*judgement.logs, *lasting); at != 0 && problem.findings.size() == 1) {
            doubt = unknownState(
                QT_TRANSLATE_NOOP("Wording", "what had failed succeeded at {time}, just before the log ends"), at);
            continue;
        }
        const char *answer = QT_TRANSLATE_NOOP("Wording", "Still failing when collected");
        const qint64 since = problem.since.toMSecsSinceEpoch();
        const bool isServed = problem.since.isValid() && last.used > std::max(since, last.failedRequest) &&
                              lasting->row >= 0 && !lasting->evidence->answer.status;
        if (std::ranges::any_of(problem.findings, [&](const FileFinding &each) {
                return lastsToTheEnd(each) && stopsEverything(each, judgement, last);
            }))
            answer = QT_TRANSLATE_NOOP("Wording", "Not working when collected");
        else if (lasting->is(Code::LogStartFailed))
            answer = QT_TRANSLATE_NOOP("Wording", "Not running on {nodes} when collected");
        else if (last.isShutDown() && lasting->until.isValid())
            answer = QT_TRANSLATE_NOOP("Wording", "Still failing when the server was shut down at {time}");
        return {{false, answer, last.moment, problem.since, plainText(lasting->nodes.join(u", ")),
                 !problem.since.isValid() ? QT_TRANSLATE_NOOP("Wording", "{clause}; the files do not say since when.")
                 : mayBeOlder(problem, judgement)
                     ? QT_TRANSLATE_NOOP("Wording", "{clause}, since {time} UTC or earlier.")
                     : QT_TRANSLATE_NOOP("Wording", "{clause}, since {time} UTC."),
                 isServed ? last.used : 0}};
    }
    return doubt;
}

EndReading stateBySigns(const LogIndex &logs, const LogJudgement &logged, const LastSigns &last)
{
    const qint64 recently = std::max<qint64>(0, logs.end() - NearTheEnd);
    if (last.isShutDown() && logged.stories.size() == 1)
        return {false, QT_TRANSLATE_NOOP("Wording", "Not running when collected: the server was shut down at {time}."),
                last.moment, logtime::utcOf(last.moment)};
    if (last.isShutDown())
        return unknownState(
            QT_TRANSLATE_NOOP("Wording", "a server was shut down at {time}, and nothing succeeds after that"),
            last.moment);
    if (last.event == RunEvent::Starts && last.moment > std::max(last.used, last.jobDone))
        return unknownState(QT_TRANSLATE_NOOP("Wording", "the start at {time} is not seen to finish"), last.moment);
    if (areMostRefusedAtEnd(logs))
        return unknownState(
            QT_TRANSLATE_NOOP("Wording", "most of the last requests of some kind failed or were refused"));
    if (last.used > std::max(recently, last.failedRequest))
        return workingState(QT_TRANSLATE_NOOP("Wording", "a request succeeded at {time}"), last.used);
    if (last.event == RunEvent::Listens && last.used == 0 && last.moment > last.error &&
        std::max(last.moment, last.jobDone) > recently)
        return workingState(QT_TRANSLATE_NOOP("Wording", "the start at {time} succeeded, and no error follows"),
                            last.moment);
    qint64 recovered = 0;
    for (const LogFinding &each : logged.findings)
        recovered = std::max(recovered, each.workedAt);
    if (recovered != 0 && last.jobDone > std::max(recently, last.error))
        return workingState(QT_TRANSLATE_NOOP("Wording", "a job succeeded at {time}, after the last error"),
                            last.jobDone);
    if (recovered > std::max({recently, last.error, last.failedRequest}))
        return workingState(QT_TRANSLATE_NOOP("Wording", "what had failed succeeded at {time}, and no error follows"),
                            recovered);
    if (recovered > std::max(last.used, last.jobDone))
        return unknownState(
            QT_TRANSLATE_NOOP("Wording", "what had failed succeeded at {time}, but no later success is logged"),
            recovered);
    if (last.used != 0)
        return unknownState(QT_TRANSLATE_NOOP("Wording", "the last request that succeeded was at {time}"), last.used);
    if (last.jobDone != 0)
        return unknownState(
            QT_TRANSLATE_NOOP("Wording", "a job succeeded at {time}, but no successful request is logged"),
            last.jobDone);
    return unknownState(QT_TRANSLATE_NOOP("Wording", "no successful request is logged"));
}

EndReading readEnd(const BundleJudgement &judgement, const LogJudgement &logged)
{
    if (logged.unservedSince != 0)
        return unservedState(*judgement.logs, logged.unservedSince);
    const LastSigns last(*judgement.logs, logged.stories);
    if (const std::optional<EndReading> failure = lastingFailure(judgement, last))
        return *failure;
    for (const FileFinding &each : judgement.findings) {
        if (each.severity > Severity::Info && each.evidence->logged.isSilent && !each.is(Code::LogRestartLoop) &&
            succeededAgain(*judgement.logs, each) == 0)
            return unknownState(
                QT_TRANSLATE_NOOP("Wording", "the errors have ceased, but what failed is not seen to succeed"));
    }
    if (!judgement.nodes.empty() &&
        std::ranges::all_of(judgement.nodes, [](const BundleNode &node) { return node.state == u"ok"; }))
        return workingState(QT_TRANSLATE_NOOP("Wording", "every node passed its checks"));
    if (judgement.state == State::Unknown)
        return unknownState(QT_TRANSLATE_NOOP("Wording", "too little was understood"));
    return stateBySigns(*judgement.logs, logged, last);
}

} // namespace

StateAtEnd StateAtEnd::of(const BundleJudgement &judgement, const LogJudgement &logged, const Phrases &phrases)
{
    const EndReading end = readEnd(judgement, logged);
    QString text = phrases.say({end.text}, {{"time", timeAtEnd(end.at)}, {"nodes", end.nodes}});
    if (end.dating)
        text = phrases.say({end.dating}, {{"clause", text}, {"time", reportTime(end.since)}});
    else if (end.works != false)
        text = phrases.say({end.works
                                ? QT_TRANSLATE_NOOP("Wording", "Working when collected: {why}.")
                                : QT_TRANSLATE_NOOP("Wording", "Cannot tell whether it worked when collected: {why}.")},
                           {{"why", text}});
    if (end.servedUntil != 0)
        text = phrases.say({QT_TRANSLATE_NOOP("Wording", "{state} Requests succeeded meanwhile, the last at {time}.")},
                           {{"state", text}, {"time", timeAtEnd(end.servedUntil)}});
    return {end.works, text, end.since};
}

QJsonObject StateAtEnd::toJson() const
{
    return {{u"works"_s, works ? QJsonValue(*works) : QJsonValue()},
            {u"since"_s, since.isValid() ? QJsonValue(since.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue()},
            {u"text"_s, text}};
}

} // namespace rollcall
