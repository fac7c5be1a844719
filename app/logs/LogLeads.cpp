// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogLeads.h"
#include "health/model/PartSubject.h"

#include "base/PlainText.h"
#include "health/model/EvidenceJson.h"
#include "logs/LogEvidence.h"
#include "logs/LogJoining.h"
#include "logs/LogPattern.h"
#include "logs/LogRelevance.h"
#include "logs/LogTime.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using logtime::Minute;
using Novelty = LogRelevance::Novelty;

/// Two parts may fail at once.
bool isOfOtherPart(const LogFinding &finding, const LogEntry &entry)
{
    const PartKind *own = PartSubject::of(finding.code, *finding.evidence).type;
    const PartKind *its = entry.known() ? partWith(&PartKind::causes, entry.known()->id) : nullptr;
    return own && its && own->kind != its->kind;
}

bool isTrouble(const LogEntry &entry)
{
    return entry.level >= LogLine::Level::Warning || entry.failure != LogPhrases::Failure::None || entry.known();
}

/// The server's own starts and stops are told anyway.
bool isEndOfService(const LogEntry &entry)
{
    return entry.service != 0 && (entry.event == RunEvent::Stopping || entry.event == RunEvent::Exits);
}

class LeadSearch
{
public:
    LeadSearch(const LogIndex &index, const LogProblems &problems, bool isLive, std::vector<LogFinding> &findings)
        : m_index(index), m_problems(problems), m_isLive(isLive), m_findings(findings), m_texts(index)
    {
        for (const auto &[key, rows] : problems.rows) {
            for (const std::size_t row :
                 rows.size() < 3 && key.code == Code::LogRepeatedError ? LogProblems::Rows() : rows)
                m_isOfProblem[index[row].pattern] = true;
        }
    }

    void explain(LogFinding &finding)
    {
        const std::vector<Novelty> all = m_relevance.around(finding.all.first, finding.all.last, finding.rows);
        QJsonArray lines;
        for (int left = 200; const Novelty &each : all) {
            const LogEntry &entry = m_index[each.rows.front()];
            if (!isConcerned(finding, each) || takeReason(finding, each) || entry.isEveryday() ||
                takeWarning(finding, each) || !isTimely(finding, each) || m_isOfProblem[entry.pattern] || --left < 0)
                continue;
            static const QRegularExpression cue(causeData(u"cues").toString());
            const LogLine line = m_texts.line(each.rows.front());
            const bool isTelling =
                isTrouble(entry) || isEndOfService(entry) || QString::fromUtf8(line.message).contains(cue);
            if (!isTelling || LogFault::of(line).endsLike(LogFault::of(m_texts.line(finding.all.row))))
                continue;
            if (isRelated(finding, each) && lines.size() < MostLeads)
                lines.append(QJsonObject{{u"logged"_s, plainText(withoutValues(logSummary(line)), 240)},
                                         {u"node"_s, m_index.nodes[entry.node]},
                                         {u"file"_s, m_index.files[entry.file]},
                                         {u"line"_s, qint64(entry.line)},
                                         {u"first"_s, logtime::textOf(entry.at)},
                                         {u"count"_s, qint64(each.rows.size())}});
            else
                finding.novelties.push_back(each.rows.front());
        }
        finding.novelties.erase(finding.novelties.begin(),
                                finding.novelties.end() - std::min(MostLeads, std::ssize(finding.novelties)));
        if (!lines.isEmpty())
            finding.evidence.edit().details.set({"leads", lines});
    }

private:
    static constexpr std::ptrdiff_t MostLeads = 3;

    /// Whether it comes with each failed request, or is about the part that fails.
    bool isRelated(const LogFinding &finding, const Novelty &novelty) const
    {
        const LogEntry &own = m_index[finding.all.row];
        const LogEntry &entry = m_index[novelty.rows.front()];
        const bool isOfDatabase =
            finding.code >= Code::LogDatabaseUnreachable && finding.code <= Code::LogDatabaseTimeout;
        return (novelty.sharesRequests && isTrouble(entry)) ||
               (own.axes.part != 0 && own.axes.part == entry.axes.part) ||
               (isOfDatabase && entry.service == serviceNamed(u"postgresql"_s));
    }

    /// Not the failure itself, a request, a peer's own trouble, or what any start or stop brings.
    bool isConcerned(const LogFinding &finding, const Novelty &novelty) const
    {
        const LogEntry &own = m_index[finding.all.row];
        const LogEntry &entry = m_index[novelty.rows.front()];
        const bool isOfPeer = !finding.nodes.contains(entry.node) && entry.service == own.service;
        const bool isOfOther = entry.isSeldom() || (own.plugin != 0 && entry.plugin != own.plugin) || isOfPeer;
        // A setup's report has many lines, and others wait for what has ended.
        if (finding.isEnd &&
            (entry.axes.why().isOfConnecting ? own.isOfDependency() : finding.evidence->logged.isInSetup))
            return false;
        if (isEndOfService(entry))
            return entry.service != own.service && !entry.isAside() && !finding.isEnd;
        const auto &transitions = m_problems.storyOf(entry).transitions;
        const auto during = std::ranges::find_if(transitions, [&](const auto &each) {
            return entry.at >= each.from - 5000 && entry.at <= each.to + 10'000;
        });
        return entry.pattern != own.pattern && !std::ranges::binary_search(finding.rows, novelty.rows.front()) &&
               entry.status == 0 && !entry.hasWorked && !entry.hasRecovered && entry.event == RunEvent::None &&
               !entry.isAside() && !entry.axes.what().isIgnored && !entry.isHangUp() &&
               (novelty.sharesRequests || !isOfOther || entry.level < LogLine::Level::Warning) &&
               (during == transitions.end() ||
                (during->isStart && during - transitions.begin() > 0 && isTrouble(entry)));
    }

    /// An error that ceased before the failure began is over. A watch sees faults follow each other closely.
    bool isTimely(const LogFinding &finding, const Novelty &novelty) const
    {
        const LogEntry &first = m_index[novelty.rows.front()];
        const qint64 last = m_index[novelty.rows.back()].at;
        // A watch has few lines, in which any rare error looks new. Beside a known reason, one such line is chance.
        if (m_isLive && m_index[finding.all.row].axes.reason != 0 && !novelty.sharesRequests && isTrouble(first) &&
            last - first.at < 5000)
            return false;
        const qint64 patience = m_isLive ? (isTrouble(first) ? 10'000 : Minute)
                                : novelty.rows.size() < 3 || first.level < LogLine::Level::Error
                                    ? 10 * Minute
                                    : 3 * (last - first.at) / std::ssize(novelty.rows);
        return first.at <= finding.all.first + (finding.evidence->logged.isWarning ? 30'000 : 2000) &&
               finding.all.first - last <= patience;
    }

    bool takeReason(LogFinding &finding, const Novelty &novelty)
    {
        const LogEntry &entry = m_index[novelty.rows.front()];
        if (!finding.evidence->logged.hasOnlyStatus || !novelty.sharesRequests || !isTrouble(entry))
            return false;
        addEvidence(finding.evidence.edit(), evidenceJson(logEvidence(m_index, novelty.rows.front(), m_texts)));
        finding.evidence.edit().logged.hasOnlyStatus = false;
        for (LogFinding &other : m_findings) {
            if (other.code == Code::LogRepeatedError && m_index[other.all.row].pattern == entry.pattern &&
                other.all.last >= finding.all.first && other.all.first <= finding.all.last)
                other.all.count = 0;
        }
        return true;
    }

    /// A warning that begins with the failures and recurs with them.
    bool takeWarning(LogFinding &finding, const Novelty &novelty)
    {
        const LogFinding::Part &all = finding.all;
        const LogEntry &own = m_index[all.row];
        const LogEntry &entry = m_index[novelty.rows.front()];
        const bool isIt =
            entry.level == LogLine::Level::Warning && novelty.rows.size() >= 3 && all.count >= 3 && !finding.isEnd &&
            !finding.evidence->logged.warning && (entry.service == own.service || own.status >= 500) &&
            (!entry.known() || entry.cause != own.cause) && std::abs(entry.at - all.first) <= 2 * Minute &&
            all.last - m_index[novelty.rows.back()].at <= std::max(2 * Minute, (all.last - all.first) / 4);
        if (!isIt || isOfOtherPart(finding, entry))
            return false;
        finding.evidence.edit().logged.warning = logSummary(m_texts.line(novelty.rows.back()));
        return true;
    }

    const LogIndex &m_index;
    const LogProblems &m_problems;
    bool m_isLive;
    std::vector<LogFinding> &m_findings;
    LogTexts m_texts;
    LogRelevance m_relevance{m_index};
    std::vector<bool> m_isOfProblem = std::vector<bool>(m_index.patterns); ///< by pattern: it is judged by itself
};

} // namespace

void addLeads(const LogIndex &index, const LogProblems &problems, bool isLive, std::vector<LogFinding> &findings)
{
    std::optional<LeadSearch> search;
    for (int left = 20; LogFinding & finding : findings) {
        if (finding.severity > Severity::Info && finding.all.first != 0 && finding.all.count > 0 && --left >= 0)
            (search ? *search : search.emplace(index, problems, isLive, findings)).explain(finding);
    }
    std::erase_if(findings, [](const LogFinding &each) { return each.all.count == 0; });
}

} // namespace rollcall
