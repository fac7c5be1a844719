// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/Incident.h"

#include "health/wording/summary/Judgement.h"

#include <limits>

namespace rollcall {

std::vector<UptimeSpan> Incident::felt() const
{
    std::vector<UptimeSpan> spans;
    std::ranges::transform(harms, std::back_inserter(spans), &Harm::span);
    return spansWithin(std::move(spans), 0, std::numeric_limits<qint64>::max());
}

void Incident::outgrowAcknowledgement()
{
    formerAcknowledgements = acknowledgements();
    acknowledgement.reset();
}

std::vector<Acknowledgement> Incident::acknowledgements() const
{
    std::vector<Acknowledgement> all = formerAcknowledgements;
    if (acknowledgement && std::ranges::count(all, *acknowledgement) == 0)
        all.push_back(*acknowledgement);
    return all;
}

qint64 Incident::feltSeconds() const
{
    if (key.isEmpty() || key.startsWith(u"stored-") || key.startsWith(u"alert-"))
        return -1; // it began under a version that kept no harm
    qint64 seconds = 0;
    for (const UptimeSpan &span : felt())
        seconds += span.to / 1000 - span.from / 1000;
    return seconds;
}

std::vector<TargetFault> Incident::causes() const
{
    return faults.empty() ? faultsOf(code, targets, evidence) : faults;
}

void Incident::condenseHarms(qint64 before)
{
    using Level = UptimeSpan::Level;
    constexpr std::size_t Most = 300, MostSums = 100;
    const auto isOld = [before](const Harm &each) {
        return !each.isOpen && std::max(each.span.to, each.unknownUntil) < before;
    };
    if (harms.size() < Most || std::size_t(std::ranges::count_if(harms, isOld)) < 2 * MostSums)
        return;
    std::vector<UptimeSpan> pieces;
    QString subject;
    for (const Harm &each : harms) {
        if (!isOld(each))
            continue;
        pieces.emplace_back(each.span).level = each.isOnlyLogged ? Level::Unclear : each.span.level;
        subject = subject.isEmpty() ? each.subject : subject;
    }
    pieces = spansWithin(std::move(pieces), 0, before);
    std::map<std::pair<qint64, Level>, UptimeSpan> sums;
    for (qint64 step = 3'600'000; !pieces.empty() && (sums.empty() || sums.size() > MostSums); step *= 2) {
        sums.clear();
        for (const UptimeSpan &piece : pieces) {
            UptimeSpan &sum =
                sums.try_emplace({piece.from / step, piece.level}, UptimeSpan{piece.from, piece.from}).first->second;
            sum.add(piece);
            sum.to += piece.to - piece.from;
        }
    }
    std::vector<Harm> condensed;
    condensed.reserve(sums.size());
    for (const auto &[kind, sum] : sums)
        condensed.push_back({sum, subject, 0, false, sum.level == Level::Unclear});
    std::ranges::sort(condensed, {}, [](const Harm &each) { return each.span.from; });
    qint64 end = 0;
    for (Harm &each : condensed) { // sums of different levels must not overlap
        const qint64 late = std::max<qint64>(0, end - each.span.from);
        each.span.from += late;
        end = each.span.to += late;
        each.span.level = std::max(each.span.level, Level::Degraded);
    }
    std::erase_if(harms, isOld);
    harms.insert(harms.begin(), condensed.begin(), condensed.end());
}

void Incident::shift(qint64 milliseconds)
{
    const auto move = [milliseconds](QDateTime &at) { at = at.addMSecs(milliseconds); };
    for (QDateTime *at : {&openedAt, &closedAt, &lastSeenAt})
        move(*at);
    if (first)
        move(first->at);
    for (IncidentTurn &each : course)
        move(each.at);
    for (auto *spans : {&interruptions, &unseen}) {
        for (auto &span : *spans)
            span = {span.first + milliseconds, span.second + milliseconds};
    }
    for (Harm &harm : harms) {
        harm.span.from += milliseconds;
        harm.span.to += milliseconds;
        harm.unknownUntil += harm.unknownUntil == 0 ? 0 : milliseconds;
    }
    for (Incident &effect : effects)
        effect.shift(milliseconds);
}

std::vector<Incident> Incident::rows() const
{
    std::vector<Incident> all{*this};
    for (Incident &effect : std::exchange(all.front().effects, {})) {
        effect.id = (10'000'000 + id % 1'000'000'000) * 100 + std::ssize(all); // no incident has such an id
        effect.cause = id;
        all.push_back(std::move(effect));
    }
    return all;
}

std::vector<UptimeSpan> withHarms(std::vector<UptimeSpan> watched, const std::vector<Incident> &incidents)
{
    std::vector<UptimeSpan> harms;
    for (const Incident &incident : incidents) {
        for (const Harm &harm : incident.harms) {
            harms.emplace_back(harm.span).level = harm.isOnlyLogged ? UptimeSpan::Level::Unclear : harm.span.level;
            harms.push_back({harm.span.to, harm.unknownUntil, UptimeSpan::Level::Unclear});
        }
    }
    return harms.empty() ? watched : spansWithin(std::move(watched), 0, std::numeric_limits<qint64>::max(), harms);
}

const std::vector<Incident> &incidentsOf(const ClusterState &state)
{
    static const std::vector<Incident> none;
    return state.judgement.made && state.judgement.made->incidents ? *state.judgement.made->incidents : none;
}

} // namespace rollcall
