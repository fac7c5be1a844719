// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/Incident.h"

#include "health/state/Judgement.h"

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
