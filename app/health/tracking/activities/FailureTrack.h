// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Attempts.h"
#include "health/tracking/FailureTest.h"
#include <QJsonArray>

namespace rollcall {

/// Decides from one round of readings after another whether something that users do is failing. Server errors prove
/// that by their share. Refusals prove it only if they take the place of successes that were to be expected.
class FailureTrack
{
public:
    /// What else is known of a round.
    struct Context
    {
        double seconds = 0;
        double due = 0;      ///< the successes that the other traffic suggests
        double presence = 0; ///< the attempts of users who are logged in, if they tell when fewer are to be expected
        bool isLast = false;
        bool isPublic = false;    ///< it needs no login
        bool isBursty = false;    ///< one user may make dozens of attempts at once
        bool isOnePerson = false; ///< only one or two of many clients are refused
    };

    /// Takes the totals since the nodes started.
    void begin(const Attempts &totals);
    void add(const Attempts &round, const Context &context);
    /// Forgets the failures, but not what was usual before them.
    void reset();
    /// The usual pace, for a later watch.
    QJsonArray usual() const;
    void recall(const QJsonArray &usual);
    /// Goes on with failures that an earlier watch or a Streak has proven, until a success.
    void resume(const Attempts &failed);

    bool isFailing() const { return m_isFailing; }
    /// For how many rounds it has been in doubt or failing.
    int rounds() const { return m_run.rounds; }
    const Attempts &attempts() const { return m_run.attempts; }
    /// Failures since the last round with a success.
    double inARow() const { return m_inARow; }
    /// Whether no success has come for far longer than its recent pace allows.
    bool hasFallenSilent() const;

private:
    /// Sums in which older rounds weigh less.
    struct Pace
    {
        double rounds = 0, seconds = 0, worked = 0, squares = 0, failed = 0, presence = 0;

        void add(const Attempts &round, const Context &context);
        double successesIn(double length) const { return seconds > 0 ? worked / seconds * length : 0; }
        /// The negative logarithm of the chance to see so few successes in that time, from that share of the users.
        double surpriseAt(double successes, double length, double turnout = 1) const;
    };

    struct Run
    {
        Attempts attempts;
        Pace before;
        FailureTest errors; ///< of the server
        double seconds = 0, due = 0, presence = 0;
        double clean = 0; ///< successes since the last bad round
        int rounds = 0, badRounds = 0;
    };

    bool haveErrorsLasted(const Context &context) const;
    bool haveRefusalsLasted(const Context &context) const;
    bool lacksDueSuccesses(const Context &context) const;
    bool lacksUsualSuccesses(const Context &context) const;
    void awaitRecovery(const Attempts &round, double seconds);

    Pace m_pace;
    Run m_run;
    double m_brokenLimit = 0.2;
    double m_inARow = 0;
    double m_silentSeconds = 0;
    double m_relapseSeconds = 0; ///< for so long, failing again shows that the last recovery was none
    bool m_isFailing = false;
};

} // namespace rollcall
