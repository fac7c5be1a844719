// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/activities/FailureTrack.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

/// The pace of so many seconds predicts that of as many more. Evenings make it worthless for longer.
constexpr double PaceHorizon = 600;
/// Once in 22,000 times.
constexpr double BeyondChance = 10;
constexpr double FewestBroken = 10;
constexpr double FewestRefused = 15;
/// So many successes in a row end any doubt.
constexpr double CleanAgain = 10;

void FailureTrack::Pace::add(const Attempts &round, const Context &context)
{
    const double length = context.seconds;
    const double kept = std::exp(-length / PaceHorizon);
    rounds = rounds * kept + 1;
    seconds = seconds * kept + length;
    worked = worked * kept + round.worked;
    squares = squares * kept + round.worked * round.worked;
    failed = failed * kept + round.failed();
    presence = presence * kept + context.presence;
}

double FailureTrack::Pace::surpriseAt(double successes, double length, double turnout) const
{
    const double expected = turnout * successesIn(PaceHorizon * -std::expm1(-length / PaceHorizon));
    if (rounds < 3 || worked < 3 || successes >= expected)
        return 0;
    // Poisson's deviance, over the variance per mean: one user who opens fifty thumbnails is not fifty users.
    const double burstiness = std::max(squares / worked - worked / rounds, rounds < 8 ? 1 : 0.25);
    return (expected - successes + (successes > 0 ? successes * std::log(successes / expected) : 0)) / burstiness;
}

void FailureTrack::begin(const Attempts &totals)
{
    if (totals.worked > 0) {
        m_brokenLimit = std::clamp(2 * totals.broken / totals.count(), m_brokenLimit, 0.5);
        return;
    }
    m_inARow = totals.failed();
    if (totals.broken >= 2 * FewestBroken) {
        m_isFailing = true;
        m_run.attempts = totals;
    }
}

void FailureTrack::reset()
{
    if (m_run.rounds > 0)
        m_pace = m_run.before;
    m_run = {};
    m_inARow = m_silentSeconds = 0;
    m_isFailing = false;
}

QJsonArray FailureTrack::usual() const
{
    const Pace &pace = m_run.rounds > 0 ? m_run.before : m_pace;
    QJsonArray figures;
    for (const double each : {pace.rounds, pace.seconds, pace.worked, pace.squares, pace.failed, pace.presence})
        figures.append(std::round(each * 10) / 10);
    return figures;
}

void FailureTrack::recall(const QJsonArray &usual)
{
    const auto at = [&usual](int i) { return std::clamp(usual.at(i).toDouble(), 0.0, 1e18); };
    if (at(0) > m_pace.rounds && !m_isFailing)
        m_run.before = m_pace = {at(0), at(1), at(2), at(3), at(4), at(5)};
}

void FailureTrack::resume(const Attempts &failed)
{
    m_run.attempts = failed;
    m_run.rounds = std::max(m_run.rounds, 1);
    m_isFailing = true;
}

bool FailureTrack::hasFallenSilent() const
{
    return m_pace.surpriseAt(0, m_silentSeconds) >= BeyondChance;
}

/// The server errors beyond those that may be put up with.
double FailureTrack::excessOf(const Attempts &attempts) const
{
    return attempts.broken - m_brokenLimit * (attempts.broken + attempts.worked);
}

bool FailureTrack::haveSuccessesCollapsed(const Context &context) const
{
    const Attempts &run = m_run.attempts;
    const Pace &usual = m_run.before;
    if (context.isOnePerson || m_run.rounds < 3 ||
        run.failed() <
            std::max(m_run.badRounds < 3 ? 2 * FewestBroken : FewestRefused, run.worked / (context.isPublic ? 1 : 3)))
        return false;
    if (m_inARow >= FewestRefused && m_run.badRounds >= 5 && m_run.due >= FewestRefused &&
        run.failed() >= m_run.due / 3 && (run.failed() <= 3 * m_run.due || (!context.isPublic && !context.isBursty)))
        return true;
    const double turnout =
        usual.presence > 0 ? std::min(1.0, 1.25 * m_run.presence / m_run.seconds * usual.seconds / usual.presence) : 1;
    const double expected = turnout * usual.successesIn(m_run.seconds);
    if (expected <= 0 || m_run.seconds > 2 * PaceHorizon)
        return false;
    // Without more failures than before, users have only gone home.
    const double usualFailures = usual.failed / usual.seconds * m_run.seconds;
    if (run.failed() - usualFailures < (expected - run.worked) / 3 &&
        (run.worked > 0 || run.failed() < 3 * usualFailures))
        return false;
    const double surprise = usual.surpriseAt(run.worked, m_run.seconds, turnout);
    // While somebody guesses passwords, every lull looks like an outage.
    if (usual.failed > usual.worked / 2)
        return m_inARow >= run.failed() / 2 && surprise >= 3 * BeyondChance;
    const bool isFlood = run.failed() > 3 * expected;
    return surprise >= BeyondChance &&
           (m_inARow >= run.failed() / 2 ||
            (m_run.badRounds > 3 && (!context.isPublic || run.count() >= 0.85 * expected / turnout) &&
             run.worked <= (isFlood                                            ? 0.1
                            : context.isPublic || run.count() > 1.3 * expected ? 0.4
                                                                               : 0.7) *
                               expected));
}

void FailureTrack::awaitRecovery(const Attempts &round, double seconds)
{
    Attempts &run = m_run.attempts;
    ++m_run.rounds;
    const Pace &usual = m_run.before;
    const double expected = usual.successesIn(seconds);
    const double extra = round.refused - (usual.seconds > 0 ? 1.25 * usual.failed / usual.seconds * seconds : 0);
    const bool isFlood = round.refused > 3 * expected;
    const bool areRefusalsUsual =
        run.broken > run.refused || extra <= round.worked / 4 || round.worked >= (isFlood ? 0.25 : 0.85) * expected;
    if (round.worked > 0 && areRefusalsUsual && excessOf(round) + round.broken <= 0) {
        m_run.clean += round.worked;
        // If nothing worked, one success is news. If half did, it is not.
        if (m_run.clean >=
            std::floor(CleanAgain * (m_relapseSeconds > 0 ? 1 : std::min(1.0, run.worked / run.failed())))) {
            reset();
            m_relapseSeconds = PaceHorizon;
        }
    } else if (round.failed() > 0) {
        m_run.clean = 0;
        run += round;
    }
}

void FailureTrack::add(const Attempts &round, const Context &context)
{
    const double seconds = context.seconds;
    m_inARow = round.worked > 0 ? 0 : m_inARow + round.failed();
    m_silentSeconds = round.worked > 0 ? 0 : m_silentSeconds + seconds;
    if (m_isFailing)
        return awaitRecovery(round, seconds);
    m_relapseSeconds =
        round.failed() == 0 ? m_relapseSeconds - seconds - round.worked * PaceHorizon / CleanAgain : m_relapseSeconds;
    if (m_run.rounds == 0)
        m_run.before = m_pace;
    m_pace.add(round, context);
    // What remains of the successes if refusals are worth a look.
    const double remains = context.isPublic ? 0.5 : 0.75;
    const bool isBroken = excessOf(round) > 0;
    const bool isBad = isBroken || (round.worked < remains * round.count() &&
                                    (context.isLast || round.worked <= remains * m_run.before.successesIn(seconds)));
    if (m_run.rounds == 0 && !isBad)
        return;
    const Attempts &run = m_run.attempts += round;
    ++m_run.rounds;
    m_run.brokenRounds += isBroken ? 1 : 0;
    m_run.seconds += seconds;
    m_run.badRounds += isBad ? 1 : 0;
    m_run.due = round.worked > 0 ? 0 : m_run.due + context.due;
    m_run.presence += context.presence;
    m_run.clean = isBad ? 0 : m_run.clean + round.worked;
    // The errors of a restart, or of one user, fall into one round, or two.
    const bool hasLasted =
        context.isLast || m_run.brokenRounds > 2 ||
        (m_run.rounds > 1 && std::min(m_inARow, run.broken) >= (context.isBursty ? 5 : 2) * FewestBroken);
    m_isFailing = m_run.clean == 0 && ((hasLasted && run.broken >= FewestBroken && excessOf(run) >= FewestBroken / 2) ||
                                       haveSuccessesCollapsed(context));
    const bool isAsUsual = !context.isLast && run.worked > 0 && excessOf(run) <= 0 &&
                           (run.worked >= remains * std::min(run.count(), m_run.before.successesIn(m_run.seconds)) ||
                            m_run.seconds > PaceHorizon / 2);
    if (!m_isFailing && (isAsUsual || m_run.clean >= CleanAgain))
        m_run = {};
}

} // namespace rollcall
