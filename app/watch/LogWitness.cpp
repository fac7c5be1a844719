// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/LogWitness.h"

#include "health/model/Activity.h"
#include "health/model/LoggedParts.h"
#include "health/model/PartSubject.h"
#include "logs/LogEvidence.h"
#include "logs/LogRecovery.h"
#include "logs/LogTime.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A request that a part has failed is of the kind that depends on it.
const Activity *activityThrough(const PartKind &part, bool isRequest)
{
    const auto found = std::ranges::find_if(allActivities(), [&](const Activity &each) {
        return each.parts.contains(part.id) ||
               (isRequest && part.kind != u"database" && each.row[u"ways"][0][u"needs"].toArray().contains(part.id));
    });
    return found == allActivities().end() ? nullptr : &*found;
}

LoggedAttempt failureAt(const LogIndex &index, std::size_t row, Code code, LogTexts &texts)
{
    const LogEntry &entry = index[row];
    const Evidence evidence = logEvidence(index, row, texts);
    code = entry.plugin != 0 && code == Code::LogRepeatedError ? Code::LogPluginFailed : code;
    LoggedAttempt failure{row, logTopicOf(code, evidence), PartSubject::of(code, evidence).type};
    if (entry.plugin != 0 || entry.job != 0 || entry.isEveryday() || entry.isOfDependency() ||
        isOfOneRequest(code, evidence))
        return failure;
    failure.activity = failedActivity(index, entry);
    if (!failure.activity && failure.part && !failure.part->isEach)
        failure.activity = activityThrough(*failure.part, entry.status >= 500);
    return failure;
}

} // namespace

bool isOfOneRequest(Code code, const Evidence &evidence)
{
    static const QByteArrayList phrases = causePhrases(u"ofOneRequest"_s);
    const QByteArray words = evidence.said.logged->toUtf8().toLower();
    return evidence.logged.known == "upload-cut"_L1 || code == Code::LogRateLimited || code == Code::LogClientsSlow ||
           (code == Code::LogDatabaseTimeout && !evidence.answer.status) ||
           (code == Code::LogRepeatedError && evidence.logged.program == "nginx"_L1) ||
           std::ranges::any_of(phrases, [&words](const QByteArray &each) { return words.contains(each); });
}

const Activity *failedActivity(const LogIndex &index, const LogEntry &entry)
{
    const Activity *activity = activityNamed(entry.axes.what().activity);
    const QString &product = index.products[entry.node];
    const bool hasFailed = entry.status >= 500 || (activity && activity->row[u"failsUnseen"].toBool() &&
                                                   entry.status == 0 && entry.level >= LogLine::Level::Error);
    return activity && hasFailed && entry.plugin == 0 &&
                   (activity->product == product || product == logProducts().back())
               ? activity
               : nullptr;
}

std::vector<LoggedAttempt> attemptsIn(const LogIndex &index, qint64 now)
{
    std::vector<LoggedAttempt> attempts;
    LogTexts texts(index);
    const LogProblems problems = LogProblems::of(index, {.readAt = now});
    for (const auto &[key, rows] : problems.rows) {
        std::map<std::tuple<quint32, quint16, quint8>, LoggedAttempt> alike;
        for (const std::size_t row : rows) {
            const auto [known, isNew] =
                alike.try_emplace({index[row].pattern, index[row].status, index[row].axes.feature});
            if (isNew)
                known->second = failureAt(index, row, key.code, texts);
            attempts.emplace_back(known->second).row = row;
            attempts.back().workedAt = known->second.part ? featureWorkedAt(index, problems, index[row]) : 0;
        }
    }
    for (const auto &[key, rows] : problems.successes) {
        const PartKind *part = partWith(&PartKind::causes, logFeatures()[key.second].id);
        for (const std::size_t row : part ? rows : LogProblems::Rows())
            attempts.push_back({row, part->kind, part, activityThrough(*part, false), true});
    }
    std::ranges::stable_sort(attempts, {}, &LoggedAttempt::row);
    return attempts;
}

std::vector<LoggedOutcome> outcomesOf(const LogIndex &index, const std::vector<LoggedAttempt> &attempts, qint64 after,
                                      QHash<QString, qint64> &told)
{
    std::vector<LoggedOutcome> runs;
    QHash<const Activity *, std::size_t> open;
    for (const LoggedAttempt &each : attempts) {
        const qint64 at = index[each.row].at;
        if (!each.activity || at <= std::max(after, told.value(each.activity->id)))
            continue;
        if (const auto last = open.constFind(each.activity); last == open.cend() ||
                                                             (runs[*last].failed == 0) != each.hasWorked ||
                                                             at - runs[*last].to >= logtime::Minute) {
            open[each.activity] = runs.size();
            runs.push_back({each.activity->id, at});
        }
        runs[open[each.activity]].to = at;
        runs[open[each.activity]].failed += each.hasWorked ? 0 : 1;
    }
    std::ranges::stable_sort(runs, {}, &LoggedOutcome::to);
    for (const LoggedOutcome &run : runs)
        told[run.activity] = run.to;
    return runs;
}

} // namespace rollcall
