// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/LoginCheck.h"

namespace rollcall {

/// Runs the steps of a rollout one after the other, on the strength of one consent. It runs only what its scope has,
/// and never overrides, retries or rolls back by itself. The consent ends with this object.
class GoAhead final : public QObject
{
    Q_OBJECT

public:
    using Done = std::function<void(const Result<void> &)>;
    /// How commands reach the hosts.
    struct Hands
    {
        std::function<StepOffer()> offer;
        std::function<Result<void>(const StepOffer &)> run;
        std::function<QString()> trouble;
        std::function<void(const std::vector<StepOffer::Command> &, LoginCheck::Done)> check;
        /// In a rehearsal, in place of the others: has the built-in cluster act out the current step.
        std::function<void(Done)> rehearse = {};
    };

    /// `rollout` and `clock` must outlive this object. Nothing happens before the first proceed().
    GoAhead(Rollout &rollout, Clock &clock, RunScope scope, Hands hands, Wording wording = Wording());

    /// Does what is due. Call it after each change of the rollout, but not from within one.
    void proceed();
    /// Null while it goes on by itself.
    const RunStop *stop() const { return m_stop ? &*m_stop : nullptr; }
    /// The person's word after a stop that lasts. Runs the step again if that is what failed.
    void goOn();
    /// Begins no further step until goOn(). Returns false if it had stopped already.
    bool halt();
    bool isCheckingLogins() const { return m_logins != Logins::Good && !m_stop; }

Q_SIGNALS:
    /// It has stopped or goes on, or has something to do; proceed() may be due.
    void changed();

private:
    enum class Logins { Untried, Trying, Good };

    void take(const RolloutEvent &event);
    void acceptRuns();
    bool checkLogins();
    std::optional<RunStop> findStop();
    std::optional<RunStop> findWait() const;
    void setStop(std::optional<RunStop> stop);
    bool hasRunStep() const;
    bool mayAnswer(const GateStatus &question) const;
    void act();
    void rehearse(const ProcedureStep &step);

    Rollout &m_rollout;
    Clock &m_clock;
    RunScope m_scope;
    Hands m_hands;
    Wording m_wording;
    Logins m_logins = Logins::Untried;
    std::optional<RunStop> m_stop;
    TimePoint m_quietSince; ///< the last step, command or word of the person
    std::optional<TimePoint> m_dangerSince;
    std::size_t m_acceptedRuns = 0; ///< the person has seen how these ended
    QDateTime m_acceptedOutage;     ///< its beginning
    int m_starts = 0;               ///< of the current step's commands, since the person's last word
    int m_disturbances = 0;         ///< of its soak, likewise
    bool m_wantsRepeat = false;
    bool m_isAnswering = false;
    QString m_rehearsing; ///< the step that was sent to the built-in cluster
    QString m_rehearsed;  ///< and that it has acted out
};

} // namespace rollcall
