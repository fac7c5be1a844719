// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertCase.h"
#include "alerts/AlertFiles.h"
#include "diagnosis/Diagnosis.h"
#include "history/incidents/IncidentTracker.h"
#include <QJsonArray>
#include <list>

namespace rollcall {

/// What one channel was told, and so what it has yet to be told. IncidentTracker and Notifier decide what is worth
/// telling. Unlike a desktop notice, a message cannot be replaced or withdrawn, so each opening gets a closing, also
/// after a restart. AlertCase decides when.
class AlertLedger
{
public:
    /// Lets the findings of one fault come together.
    static constexpr Milliseconds Settling = std::chrono::seconds(2);
    /// The least time between updates of a problem, unless its severity rises or it becomes an outage.
    static constexpr Milliseconds UpdatePause = std::chrono::minutes(1);

    /// `stored` is from stored(), or empty.
    AlertLedger(Severity least, const QJsonObject &stored);
    QJsonObject stored() const;
    /// Whether stored() has changed without a message since the last call.
    bool takeChange();
    bool hasOpenAlerts() const;
    /// The receiver is another one. It gets an update on each open problem that none of `waiting` is about.
    void introduce(const QJsonArray &waiting);

    /// Returns the alerts that are due. Call it every second or so. `step`: see waitingStepOf().
    QJsonArray take(const ClusterStatePtr &state, const AlertSilences &silences, const QJsonObject &step,
                    const Clock &clock);

private:
    /// A problem of the newest state that has lasted.
    struct Current
    {
        const Problem *problem = nullptr;
        Incident lead; ///< the incident that the others are filed under
        std::vector<TargetFault> causes = {};
        std::vector<TargetFault> effects = {};
        QSet<QString> kin = {};       ///< of the causes
        QSet<QString> explained = {}; ///< the kin of all that is filed with it, also of what has just gone
        AlertCase *known = nullptr;
    };

    std::vector<Current> currentProblems(const Diagnosis &diagnosis) const;
    void match(std::vector<Current> &problems);
    bool isCovered(const Current &current) const;
    void consider(Current &current, TimePoint now);
    void tell(const QString &event, AlertCase &known, AlertCase::Told news, const Problem &problem);
    void followCases(TimePoint now);
    void takeStep(const QJsonObject &step);
    QJsonObject alertOn(const QString &event, const QJsonObject &problem) const;

    Severity m_least;
    IncidentTracker m_tracker;
    ClusterStatePtr m_state;
    std::list<AlertCase> m_cases;
    std::map<qint64, TimePoint> m_settledAt; ///< by incident
    QDateTime m_watchedAt;
    QJsonObject m_step; ///< the waiting step that was told
    QJsonArray m_due;
};

} // namespace rollcall
