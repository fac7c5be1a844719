// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/FileRules.h"

#include "base/PlainText.h"
#include "document/ReportWriter.h"
#include "health/model/Entry.h"
#include "logs/LogContext.h"
#include "logs/LogEvidence.h"
#include "logs/LogTime.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString quoteOf(const LogIndex &logs, const LogFinding::Part &part, bool isMixed, LogTexts &texts)
{
    QString times =
        part.count > 1 ? (isMixed ? u", one of %1 related entries"_s : u", %1 times"_s).arg(part.count) : QString();
    const QString first = reportTime(logtime::utcOf(part.first));
    if (part.first > 0)
        times += part.count > 1 ? u" from %1 to %2"_s.arg(first, reportTime(logtime::utcOf(part.last)))
                                : u", %1"_s.arg(first);
    return u"%1:%2%3: "_s.arg(logs.files[logs[part.row].file], QString::number(logs[part.row].line), times) +
           plainText(QString::fromUtf8(texts.text(part.row)).simplified(), 1800);
}

} // namespace

LogCircumstances circumstancesOf(const BundleFacts &facts)
{
    LogCircumstances known;
    for (const NodeFacts &node : facts.nodes) {
        known.isMailOff |= node.settings.value(u"EmailSettings.SendEmailNotifications"_s) == "false"_L1;
        if (!node.state.isEmpty())
            (node.state == "ok"_L1 ? known.well : known.focus.sick).append(node.name);
        if (node.state == "ok"_L1 || node.state == "warning"_L1)
            known.running.append(node.name);
    }
    known.ready = known.running;
    constexpr Codes Unready{Code::ComponentFailed, Code::AccessNotAllowed, Code::NodeGoroutinesOverThreshold};
    for (const FileFinding &finding : facts.reported) {
        if (familyOf(finding.code) == Family::Nodes || familyOf(finding.code) == Family::Answers ||
            Unready.contains(finding.code))
            known.ready.removeIf([&finding](const QString &node) { return finding.nodes.contains(node); });
    }
    for (const auto &[finding, isOpen] : facts.incidents) {
        if (isOpen)
            known.focus.since = std::max(known.focus.since, finding.since.toMSecsSinceEpoch());
    }
    known.isPeer = [&facts](const QString &owner, const QString &address) {
        bool isOwn = false;
        bool isOfPeer = false;
        for (const NodeFacts &node : facts.nodes) {
            for (const QString &place : node.addresses)
                (node.name == owner ? isOwn : isOfPeer) |= place == address || QUrl(u"//"_s + place).host() == address;
        }
        return isOfPeer && !isOwn;
    };
    return known;
}

FileFinding loggedFinding(const BundleFacts &facts, const LogFinding &logged, LogTexts &texts)
{
    FileFinding finding{{logged.code, logged.severity, {}, logged.evidence, logtime::utcOf(logged.all.first)}};
    finding.until = logtime::utcOf(logged.all.last);
    finding.row = qint64(logged.all.row);
    finding.weight = logged.weight;
    const LogIndex &logs = *facts.logs;
    const bool isMixed = std::ranges::any_of(
        logged.rows, [&](std::size_t row) { return logs[row].pattern != logs[logged.all.row].pattern; });
    for (const auto &[node, part] : logged.nodes) {
        finding.targets.push_back(facts.idOf(facts.nodeOfLog(node)));
        if (finding.lines.size() < 5)
            finding.lines.append(quoteOf(logs, part, isMixed, texts));
    }
    std::ranges::sort(finding.targets);
    return finding;
}

std::vector<FileFinding> hungStops(const BundleFacts &facts, const LogJudgement &logged, const NodeFacts &node)
{
    constexpr qint64 ShortestTimeout = 9000;
    static const QRegularExpression killed(u"SIGKILL|9/KILL|code 137|result 'timeout'"_s);
    const LogIndex &logs = *facts.logs;
    const qsizetype index = logs.nodes.indexOf(node.name);
    std::vector<FileFinding> all;
    if (index < 0)
        return all;
    LogTexts texts(logs);
    for (const auto &[service, process] : logged.stories[std::size_t(index)].services) {
        const auto stop = std::find_if(process.moments.rbegin(), process.moments.rend(),
                                       [](const auto &each) { return each.event == RunEvent::Stops; });
        if (stop == process.moments.rend() || service >= logServices().size() || logs[stop->row].isAside())
            continue;
        const qint64 asked = logs[stop->row].at;
        const std::size_t end = std::min(stop == process.moments.rbegin() ? logs.size() : std::prev(stop)->row,
                                         logs.rowAt(asked + logtime::Hour));
        for (std::size_t row = logs.rowAt(asked + ShortestTimeout); row < end; ++row) {
            const LogEntry &entry = logs[row];
            if (entry.node != index || entry.service != service || entry.form != LogLine::Form::System ||
                !QString::fromUtf8(texts.text(row)).contains(killed))
                continue;
            const LogFinding::Part part{row, entry.at, entry.at, 1};
            FileFinding &found = all.emplace_back(loggedFinding(
                facts,
                {.code = Code::LogEndedSuddenly,
                 .severity = logs.end() - entry.at > 7 * logtime::Day ? Severity::Info : Severity::Warning,
                 .all = {row, asked, entry.at, 1},
                 .nodes = {{entry.node, part}},
                 .evidence = Evidence{.logged = {.stopMs = entry.at - asked}, .isOver = true}},
                texts));
            if (const QString program = serviceNameOf(logs, entry); !program.isEmpty())
                found.evidence.edit().logged.program = program;
            if (entry.isOfDependency())
                found.evidence.edit().details.set({"ofDependency", true});
            break;
        }
    }
    return all;
}

QString upgradeBefore(const BundleFacts &facts, const LogJudgement &logged, const FileProblem &problem)
{
    const LogIndex &logs = *facts.logs;
    const auto isOnlyOfRequests = [](const Finding &each) {
        return each.evidence->users.proxyStatus || each.evidence->logged.hasOnlyStatus;
    };
    const auto hasOwnPast = [](const Finding &each) {
        return each.evidence->logged.versionAfter || each.evidence->logged.earlier;
    };
    if (std::ranges::none_of(problem.findings, isOnlyOfRequests) || std::ranges::any_of(problem.findings, hasOwnPast))
        return {};
    const qint64 began = problem.since.toMSecsSinceEpoch() + logtime::Minute; // requests fail during the restart, too
    LogTexts texts(logs);
    for (const NodeStory &story : logged.stories) {
        for (const auto &[service, process] : story.services) {
            const auto start = process.startsAround(std::max<std::size_t>(logs.rowAt(began), 1) - 1).first;
            if (!start || began - logs[*start].at > 10 * logtime::Minute ||
                problem.until.toMSecsSinceEpoch() - logs[*start].at < 5 * logtime::Minute)
                continue;
            LogFinding there{.all = {*start}, .nodes = {{logs[*start].node, {*start, began}}}};
            addVersionChange(logs, process, {}, texts, there);
            if (there.evidence)
                return facts.phrases().say(
                    {QT_TRANSLATE_NOOP("Wording", "It began when the version changed from {before} to {after}.")},
                    {{"before", *there.evidence->logged.versionBefore},
                     {"after", *there.evidence->logged.versionAfter}});
        }
    }
    return {};
}

} // namespace rollcall
