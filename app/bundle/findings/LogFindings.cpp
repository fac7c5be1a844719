// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/Utc.h"
#include "bundle/findings/Judged.h"
#include "health/wording/Wording.h"
#include "redaction/Redaction.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QDateTime utc(qint64 at)
{
    return at > 0 ? QDateTime::fromMSecsSinceEpoch(at, Utc) : QDateTime();
}

/// The same problem on one or several nodes at the same time: one cause, most likely.
struct Group
{
    struct Part
    {
        const NodeFacts *node;
        const LogPeriod *period;
    };
    std::vector<Part> parts; ///< by time
    qint64 last = 0;
};

std::vector<Group> grouped(std::vector<Group::Part> parts)
{
    std::stable_sort(parts.begin(), parts.end(),
                     [](const Group::Part &a, const Group::Part &b) { return a.period->first < b.period->first; });
    std::vector<Group> groups;
    for (const Group::Part &part : parts) {
        if (groups.empty() || part.period->first - groups.back().last > LogPeriod::LongestGap)
            groups.emplace_back();
        groups.back().parts.push_back(part);
        groups.back().last = std::max(groups.back().last, part.period->last);
    }
    return groups;
}

/// Whether the node went on without the problem: it was well when it was asked, started later, or kept writing.
bool isOver(const Group::Part &part)
{
    constexpr qint64 Quiet = qint64{2} * 60 * 1000;
    const LogFacts &log = part.node->log;
    const qint64 last = part.period->last;
    return part.node->state == "ok"_L1 || log.last - last >= Quiet ||
           std::any_of(log.run.begin(), log.run.end(), [last](const LogMoment &moment) {
               return moment.event == RunEvent::Listens && moment.at > last;
           });
}

/// A vendor's packet is not redacted.
QString shownLine(const LogPeriod &period, const Redaction &redaction)
{
    return Wording::plain(redaction.text(QString::fromUtf8(period.line)), 320);
}

QString quoteOf(const Group::Part &part, const Redaction &redaction)
{
    const LogPeriod &period = *part.period;
    QString times;
    if (period.count > 1 && period.first > 0)
        times = u", %1 times from %2 to %3"_s.arg(QString::number(period.count), momentText(utc(period.first)),
                                                  momentText(utc(period.last)));
    else if (period.count > 1)
        times = u", %1 times"_s.arg(period.count);
    else if (period.first > 0)
        times = u", "_s + momentText(utc(period.first));
    return u"%1:%2%3: "_s.arg(period.file, QString::number(period.lineNumber), times) + shownLine(period, redaction);
}

Judged judgedOf(const BundleFacts &facts, const Group &group, const Redaction &redaction)
{
    const LogPeriod &first = *group.parts.front().period;
    Judged judged;
    Finding &finding = judged.finding;
    finding.code = first.meaning.code;
    finding.severity = defaultSeverity(finding.code);
    finding.since = utc(first.first);
    judged.until = utc(group.last);
    qint64 count = 0;
    for (const Group::Part &part : group.parts) {
        count += part.period->count;
        const TargetId id = facts.idOf(*part.node);
        if (std::find(finding.targets.begin(), finding.targets.end(), id) == finding.targets.end())
            finding.targets.push_back(id);
        auto &[from, until] = judged.spans[id];
        from = from.isValid() ? std::min(from, utc(part.period->first)) : utc(part.period->first);
        until = until.isValid() ? std::max(until, utc(part.period->last)) : utc(part.period->last);
        if (judged.quotes.size() < 5)
            judged.quotes.append(quoteOf(part, redaction));
    }
    std::sort(finding.targets.begin(), finding.targets.end());
    if (finding.severity == Severity::Critical && std::any_of(group.parts.begin(), group.parts.end(), isOver))
        finding.severity = Severity::Warning;

    finding.evidence = {{u"file"_s, first.file},
                        {u"line"_s, shownLine(first, redaction)},
                        {finding.code == Code::LogRestartLoop ? u"starts"_s : u"count"_s, count}};
    if (*first.meaning.kind)
        finding.evidence.insert(u"kind"_s, QString::fromLatin1(first.meaning.kind));
    if (*first.meaning.detail)
        finding.evidence.insert(u"detail"_s, QString::fromLatin1(first.meaning.detail));
    if (finding.since.isValid()) {
        finding.evidence.insert(u"first"_s, finding.since.toString(Qt::ISODateWithMs));
        finding.evidence.insert(u"last"_s, judged.until.toString(Qt::ISODateWithMs));
    }
    return judged;
}

/// Three starts or more within ten minutes; each such stretch once.
std::vector<LogPeriod> restartsOf(const NodeFacts &node)
{
    constexpr std::size_t Fewest = 3;
    std::vector<LogMoment> starts;
    std::copy_if(node.log.run.begin(), node.log.run.end(), std::back_inserter(starts),
                 [](const LogMoment &moment) { return moment.event == RunEvent::Starts && moment.at > 0; });
    std::stable_sort(starts.begin(), starts.end(), [](const LogMoment &a, const LogMoment &b) { return a.at < b.at; });
    std::vector<LogPeriod> periods;
    for (std::size_t i = 0; i < starts.size();) {
        std::size_t end = i;
        while (end < starts.size() && starts[end].at - starts[i].at <= LogPeriod::LongestGap)
            ++end;
        if (end - i >= Fewest) {
            LogPeriod period;
            period.first = starts[i].at;
            period.last = starts[end - 1].at;
            period.count = static_cast<qint64>(end - i);
            period.meaning.code = Code::LogRestartLoop;
            period.file = starts[i].file;
            period.lineNumber = starts[i].lineNumber;
            period.line = "Server is initializing...";
            periods.push_back(period);
            i = end;
        } else {
            ++i;
        }
    }
    return periods;
}

} // namespace

QString momentText(const QDateTime &moment)
{
    return moment.toUTC().toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

std::vector<Judged> judgeLogs(const BundleFacts &facts)
{
    std::map<Code, std::vector<Group::Part>> parts;
    std::vector<std::vector<LogPeriod>> restarts;
    restarts.reserve(facts.nodes.size());
    for (const NodeFacts &node : facts.nodes) {
        for (const auto &[code, periods] : node.log.problems) {
            for (const LogPeriod &period : periods)
                parts[code].push_back({&node, &period});
        }
        restarts.push_back(restartsOf(node));
        for (const LogPeriod &period : restarts.back())
            parts[Code::LogRestartLoop].push_back({&node, &period});
    }
    const Redaction redaction;
    std::vector<Judged> judged;
    for (const auto &[code, all] : parts) {
        const std::vector<Group> groups = grouped(all);
        for (std::size_t i = 0; i < groups.size(); ++i) {
            judged.push_back(judgedOf(facts, groups[i], redaction));
            judged.back().isNewest = i + 1 == groups.size();
        }
    }
    return judged;
}

} // namespace rollcall
