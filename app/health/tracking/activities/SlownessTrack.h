// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"

namespace rollcall {

/// Decides from one round of readings after another whether something that users do has become slow.
class SlownessTrack
{
public:
    /// Takes the totals since the nodes started. They may contain old faults, so they prove nothing alone.
    void begin(const Attempts &totals);
    /// The mean seconds above which a round is slow. `noticed` is what a person notices in any case.
    double limitFor(const Activity &activity, double noticed) const;
    /// Whether this round was slow. With `isLast`, no other will follow.
    bool add(const Activity &activity, const Attempts &round, double limit, bool isLast);
    /// Takes back what it has learnt since `earlier`.
    void unlearn(const SlownessTrack &earlier);
    /// Takes usualSeconds() of an earlier watch, unless it knows better.
    void recall(double usual);
    void reset() { m_run = {}; }

    bool isSlow() const { return m_run.isSlow; }
    /// For how many rounds it has been in doubt or slow, and the attempts of the slow ones.
    int rounds() const { return m_run.rounds; }
    const Attempts &attempts() const { return m_run.attempts; }
    /// 0 if it is unknown.
    double usualSeconds() const;

private:
    struct Run
    {
        Attempts attempts;
        int rounds = 0, slowRounds = 0;
        int calmRounds = 0; ///< since it was quick again
        bool isSlow = false;
    };

    void learn(double count, double mean);

    Run m_run;
    Attempts m_unlearnt; ///< the last round, in which a fault may have begun
    double m_usual = 0;
    double m_weight = 0;
    double m_harmlessRounds = 0; ///< the longest recent run that came to nothing
};

} // namespace rollcall
