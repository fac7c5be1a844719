// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/FailureTrack.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

/// The pace of so many seconds predicts that of as many more. Evenings make it worthless for longer.
constexpr double PaceHorizon = 600;
/// Once in 22,000 times.
constexpr double BeyondChance = 10;
constexpr double FewestBroken = 10;
constexpr double FewestRefused = 15;
/// People try a few times. Refusals that outnumber the missing successes by more are not theirs.
constexpr double Flood = 3;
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

bool FailureTrack::haveErrorsLasted(const Context &context) const
{
    const FailureTest &errors = m_run.errors;
    // The errors of a restart, or of one user, fall into one round, or two.
    const double oneBurst = (context.isBursty ? 5 : 2) * FewestBroken;
    const bool hasLasted = context.isLast || errors.badRounds() > 2 ||
                           (m_run.rounds > 1 && std::min(m_inARow, errors.failed()) >= oneBurst);
    return hasLasted && errors.isProven() && errors.failed() >= FewestBroken;
}

/// For a way without a recent pace: whether refusals have come in place of the successes that other traffic suggests.
bool FailureTrack::lacksDueSuccesses(const Context &context) const
{
    const double failed = m_run.attempts.failed();
    const bool mayBeFlood = failed > Flood * m_run.due && (context.isPublic || context.isBursty);
    return std::min(m_inARow, m_run.due) >= FewestRefused && m_run.badRounds >= 5 && failed >= m_run.due / Flood &&
           !mayBeFlood;
}

/// Whether refusals have come in place of the successes that its own pace suggests.
bool FailureTrack::lacksUsualSuccesses(const Context &context) const
{
    const Attempts &run = m_run.attempts;
    const Pace &usual = m_run.before;
    const double turnout =
        usual.presence > 0 ? std::min(1.0, 1.25 * m_run.presence / m_run.seconds * usual.seconds / usual.presence) : 1;
    const double expected = turnout * usual.successesIn(m_run.seconds);
    if (expected <= 0 || m_run.seconds > 2 * PaceHorizon)
        return false;
    const double usualFailures = usual.failed / usual.seconds * m_run.seconds;
    const bool haveUsersLeft = run.failed() - usualFailures < (expected - run.worked) / Flood &&
                               (run.worked > 0 || run.failed() < Flood * usualFailures);
    // While somebody guesses passwords, every lull looks like an outage.
    const bool areGuessesUsual = usual.failed > usual.worked / 2;
    if (haveUsersLeft ||
        usual.surpriseAt(run.worked, m_run.seconds, turnout) < (areGuessesUsual ? 3 : 1) * BeyondChance)
        return false;
    if (m_inARow >= run.failed() / 2)
        return true;
    // Some still succeed. The more refusals come on top of the usual attempts, the fewer successes must be left.
    const bool hasUsualAttempts = !context.isPublic || run.count() >= 0.85 * expected / turnout;
    const bool hasExtraAttempts = context.isPublic || run.count() > 1.3 * expected;
    const double mostLeft = run.failed() > Flood * expected ? 0.1 : hasExtraAttempts ? 0.4 : 0.7;
    return !areGuessesUsual && m_run.badRounds > 3 && hasUsualAttempts && run.worked <= mostLeft * expected;
}

bool FailureTrack::haveRefusalsLasted(const Context &context) const
{
    const Attempts &run = m_run.attempts;
    const double fewest =
        std::max(m_run.badRounds < 3 ? 2 * FewestBroken : FewestRefused, run.worked / (context.isPublic ? 1 : 3));
    return !context.isOnePerson && m_run.rounds >= 3 && run.failed() >= fewest &&
           (lacksDueSuccesses(context) || lacksUsualSuccesses(context));
}

void FailureTrack::awaitRecovery(const Attempts &round, double seconds)
{
    Attempts &run = m_run.attempts;
    ++m_run.rounds;
    const Pace &usual = m_run.before;
    const double expected = usual.successesIn(seconds);
    const double extra = round.refused - (usual.seconds > 0 ? 1.25 * usual.failed / usual.seconds * seconds : 0);
    const bool isFlood = round.refused > Flood * expected;
    const bool areRefusalsUsual =
        run.broken > run.refused || extra <= round.worked / 4 || round.worked >= (isFlood ? 0.25 : 0.85) * expected;
    const bool areErrorsFew = round.broken <= m_brokenLimit / 2 * (round.broken + round.worked);
    if (round.worked > 0 && areRefusalsUsual && areErrorsFew) {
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
    m_run.errors.add(round.broken + round.worked, round.broken, m_brokenLimit);
    const bool isBroken = round.broken > m_brokenLimit * (round.broken + round.worked);
    const bool isBad = isBroken || (round.worked < remains * round.count() &&
                                    (context.isLast || round.worked <= remains * m_run.before.successesIn(seconds)));
    if (m_run.rounds == 0 && !isBad)
        return;
    const Attempts &run = m_run.attempts += round;
    ++m_run.rounds;
    m_run.seconds += seconds;
    m_run.badRounds += isBad ? 1 : 0;
    m_run.due = round.worked > 0 ? 0 : m_run.due + context.due;
    m_run.presence += context.presence;
    m_run.clean = isBad ? 0 : m_run.clean + round.worked;
    m_isFailing = m_run.clean == 0 && (haveErrorsLasted(context) || haveRefusalsLasted(context));
    const bool isAsUsual = !context.isLast && run.worked > 0 && m_run.errors.failed() == 0 &&
                           (run.worked >= remains * std::min(run.count(), m_run.before.successesIn(m_run.seconds)) ||
                            m_run.seconds > PaceHorizon / 2);
    if (!m_isFailing && (isAsUsual || m_run.clean >= CleanAgain))
        m_run = {};
}

} // namespace rollcall
