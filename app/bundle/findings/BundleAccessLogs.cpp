// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/BundleAccessLogs.h"

#include "document/ReportWriter.h"
#include "health/tracking/activities/AccessEpisodes.h"
#include "logs/LogPrefix.h"
#include "logs/LogSplitter.h"
#include "logs/LogTime.h"
#include "logs/access/AccessParser.h"
#include "logs/access/AccessTally.h"
#include "logs/access/ErrorRun.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Finds the requests in any wrapping and encoding that a log may have.
LogSplitter requestSplitter(const std::function<void(const AccessEntry &)> &take)
{
    return LogSplitter([take, parser = AccessParser()](QByteArrayView text, const LogLine &line, quint32) mutable {
        constexpr auto Request = AccessParser::Line::Request;
        AccessEntry entry;
        if (parser.read(text, entry) != Request && parser.read(LogPrefix::of(text, 0).rest, entry) != Request)
            return;
        if (!parser.hasZone() && line.origin.at != 0 && !line.origin.isLocalTime)
            entry.at = line.origin.at;
        take(entry);
    });
}

FileFinding judgedEpisode(const AccessEpisode &episode, const QString &path, qint64 end, bool hasOnlyErrors = false)
{
    FileFinding judged{episode.finding(), {}, path};
    judged.until = logtime::utcOf(episode.to);
    QString failed = QString::number(qRound64(episode.attempts.failed()));
    if (hasOnlyErrors)
        judged.evidence.edit().details.set({"onlyErrors", true});
    else
        failed += u" of %1"_s.arg(qRound64(episode.attempts.count()));
    judged.lines << u"%1: %2 requests failed from %3 to %4 UTC, the last with status %5%6"_s.arg(
        path, failed, reportTime(judged.since), reportTime(judged.until), QString::number(episode.status),
        episode.isOver ? u"; later ones worked"_s : QString());
    judged.evidence.edit().isOver = episode.isOver;
    if (episode.isOver && end - episode.to > 5 * logtime::Minute) {
        judged.severity = Severity::Info;
        judged.evidence.edit().logged.hasRecovered = true;
    }
    return judged;
}

/// Judges each run of server errors by itself, for a log that holds only errors.
class RunsOfErrors
{
public:
    bool hasOnlyErrors() const { return m_recent.hasOnlyErrors(); }

    void add(const AccessEntry &entry)
    {
        if (m_recent.hasProvedComplete())
            return;
        if (m_isLasting && entry.at - m_last > ErrorRun::LongestPause)
            endRun();
        m_recent.add(entry);
        m_answers += ErrorRun::isAnswer(entry) ? 1 : 0;
        if (entry.status < 500)
            return;
        if (!m_isLasting && entry.at - m_last > ErrorRun::LongestPause)
            endRun();
        m_isLasting = m_isLasting || m_recent.lastsAt(entry.at);
        m_last = entry.at;
        m_tally.add(entry);
    }

    std::vector<FileFinding> judged(const std::function<QString(qint64)> &pathAt, qint64 end)
    {
        endRun();
        std::vector<FileFinding> all;
        for (const auto &[episode, isAlone] : m_episodes) {
            FileFinding &each = all.emplace_back(judgedEpisode(episode, pathAt(episode.from), end, true));
            if (end - episode.to > 5 * logtime::Minute) {
                each.evidence.edit().logged.isSilent = true;
                each.severity = Severity::Warning;
            }
            if (!isAlone) { // the server answered meanwhile, so other attempts may have succeeded
                each.evidence.edit().users.doMostFail = false;
                each.severity = Severity::Warning;
            }
        }
        return all;
    }

private:
    void endRun()
    {
        constexpr int FewestErrors = 5;
        for (const AccessEpisode &episode :
             m_isLasting ? judgeAccessLog(m_tally.take()) : std::vector<AccessEpisode>()) {
            if (episode.attempts.failed() >= FewestErrors)
                m_episodes.emplace_back(episode, m_answers < episode.attempts.failed() / 10);
        }
        m_tally = {};
        m_answers = 0;
        m_isLasting = false;
    }

    ErrorRun m_recent;
    AccessTally m_tally;
    qint64 m_last = 0;
    int m_answers = 0;
    bool m_isLasting = false;
    std::vector<std::pair<AccessEpisode, bool>> m_episodes;
};

} // namespace

qint64 accessLogStart(QByteArrayView start)
{
    qint64 first = 0;
    requestSplitter([&first](const AccessEntry &entry) { first = first == 0 ? entry.at : first; }).take(start);
    return first;
}

AccessJudgement judgeAccessLogs(const BundleContent &content, const BundleFacts &facts, const ReadProgress &progress)
{
    std::vector<FileFinding> all;
    QStringList notes;
    for (auto log = facts.accessLogs.begin(); log != facts.accessLogs.end();) {
        // Rotated files continue each other. Those that overlap are of different proxies.
        AccessTally tally;
        RunsOfErrors runs;
        EverydayErrors everyday;
        std::map<qint64, QString, std::greater<>> paths{{0, log->second}};
        qint64 end = 0;
        for (; log != facts.accessLogs.end() && log->first >= end - 5000; ++log) {
            paths.insert(*log);
            LogSplitter splitter = requestSplitter([&](const AccessEntry &entry) {
                end = std::max(end, entry.at);
                if (!everyday.excuses(entry.status, entry.at))
                    tally.add(entry);
                runs.add(entry);
            });
            const auto device = content.open(log->second);
            for (QByteArray chunk;
                 device && !progress.isCancelled && !(chunk = device.value()->read(PackedBlocks::UsualSize)).isEmpty();)
                splitter.take(chunk);
            splitter.finish();
        }
        const auto pathAt = [&paths](qint64 at) { return paths.lower_bound(at)->second; };
        if (runs.hasOnlyErrors()) {
            std::ranges::move(runs.judged(pathAt, end), std::back_inserter(all));
            notes << facts.phrases().say(
                {QT_TRANSLATE_NOOP(
                    "Wording",
                    "{file} has next to no successes, so it may hold only errors; only its server errors were judged")},
                {{"file", pathAt(end)}});
            continue;
        }
        if (everyday.areAllThatIsLeft())
            notes << facts.phrases().say(
                {QT_TRANSLATE_NOOP("Wording", "{file} has no successes after {time} UTC, while its usual errors go on, "
                                              "so it may hold only errors from then on")},
                {{"file", pathAt(end)}, {"time", reportTime(logtime::utcOf(everyday.lastSuccess()))}});
        for (const AccessEpisode &episode : judgeAccessLog(tally.take()))
            all.push_back(judgedEpisode(episode, pathAt(episode.from), end));
    }
    std::ranges::stable_sort(all, std::greater(), &Finding::until);
    return {all, notes};
}

UserImpact impactByAccessLogs(const std::vector<FileFinding> &judged)
{
    if (judged.empty())
        return {UserImpact::Level::Unknown, {}, u"The access log shows no lasting failure of a known activity."_s};
    double failed = 0;
    bool isOutage = false;
    for (const FileFinding &each : judged) {
        failed += *each.evidence->figures.failed;
        isOutage = isOutage || each.severity == Severity::Critical;
    }
    return {isOutage ? UserImpact::Level::Outage : UserImpact::Level::Degraded,
            {},
            u"The access log shows that at least %1 requests of users failed."_s.arg(qRound64(failed))};
}

} // namespace rollcall
