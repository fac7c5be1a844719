// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/SlownessTrack.h"

#include <algorithm>
#include <utility>

namespace rollcall {

constexpr double FewSlowAttempts = 5;
/// More than the files of one post.
constexpr double ManySlowAttempts = 20;

void SlownessTrack::learn(double count, double mean)
{
    constexpr double Remembered = 20'000;
    if (m_weight <= FewSlowAttempts && 4 * mean < m_usual) // the totals contained a fault
        m_weight = 0;
    const double weight = std::min(count, ManySlowAttempts);
    m_weight = std::min(m_weight + weight, Remembered);
    m_usual += (mean - m_usual) * weight / m_weight;
}

void SlownessTrack::begin(const Attempts &totals)
{
    if (totals.worked > 0)
        learn(std::min(totals.worked, FewSlowAttempts), totals.meanSeconds());
}

void SlownessTrack::recall(double usual)
{
    if (usual > 0 && m_weight < 5 * ManySlowAttempts) {
        m_usual = usual;
        m_weight = 5 * ManySlowAttempts;
    }
}

void SlownessTrack::unlearn(const SlownessTrack &earlier)
{
    const Run run = m_run;
    *this = earlier;
    m_run = run;
    m_unlearnt = {};
}

double SlownessTrack::usualSeconds() const
{
    return m_weight > FewSlowAttempts ? m_usual : 0;
}

double SlownessTrack::limitFor(const Activity &activity, double noticed) const
{
    if (activity.isEssential && m_usual > 0 && 10 * m_usual < noticed)
        return std::max(noticed / 2, 10 * m_usual);
    // The upper limit keeps a creeping fault from becoming the usual.
    return std::clamp(4 * m_usual, noticed, (activity.isTransfer ? 15 : 2.5) * noticed);
}

bool SlownessTrack::add(const Activity &activity, const Attempts &round, double limit, bool isLast)
{
    const double mean = round.meanSeconds();
    // One large file, or one heavy query, raises the mean of many quick ones.
    const bool isOutlier =
        round.quick < round.worked &&
        round.quick >= (activity.isTransfer || round.worked < ManySlowAttempts ? 0.5 : 0.7) * round.worked;
    const bool isSlowRound = !isOutlier && mean > (m_run.isSlow ? 0.6 : 1) * limit;
    if (isSlowRound) {
        m_unlearnt = {};
        m_run.attempts += round;
        ++m_run.slowRounds;
        m_run.calmRounds = 0;
    } else if (m_run.isSlow) {
        m_run.calmRounds += round.worked > 0 ? 2 : std::min(m_run.calmRounds, 1);
        if (m_run.calmRounds >= 4)
            reset();
    } else if (round.worked > 0) {
        m_harmlessRounds = std::max<double>(0.9999 * m_harmlessRounds, m_run.slowRounds);
        if (m_run.slowRounds > 0)
            learn(m_run.attempts.worked, std::min(m_run.attempts.meanSeconds(), limit));
        reset();
        if (const Attempts last = std::exchange(m_unlearnt, round); last.worked > 0)
            learn(last.worked, std::min(last.meanSeconds(), limit));
    }
    if (m_run.slowRounds == 0)
        return false;
    ++m_run.rounds;
    const double count = m_run.attempts.worked;
    // Where slow rounds come and go, it takes more of them in a row.
    const bool hasLasted = m_run.slowRounds >=
                           std::min(3 + (activity.isTransfer ? 4 : 2) * std::round(m_harmlessRounds), ManySlowAttempts);
    const bool isPlain = count >= ManySlowAttempts && m_run.attempts.quick == 0 && m_run.rounds >= 3 && m_usual < 0.1 &&
                         m_harmlessRounds < 1.5;
    if (activity.isTransfer)
        m_run.isSlow |= count >= ManySlowAttempts && hasLasted;
    else if (isLast)
        m_run.isSlow = count >= FewSlowAttempts || (m_usual > limit && m_weight >= FewSlowAttempts);
    else
        m_run.isSlow |= count >= FewSlowAttempts && (hasLasted || isPlain) && m_run.attempts.meanSeconds() > limit;
    return isSlowRound;
}

} // namespace rollcall
