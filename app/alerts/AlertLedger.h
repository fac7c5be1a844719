// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/Alert.h"
#include "alerts/sharing/AlertSilences.h"
#include "alerts/sharing/OtherSender.h"
#include "diagnosis/UserImpact.h"

#include <QJsonArray>
#include <list>

namespace rollcall {

class IncidentTracker;

/// Whether it is bad enough, no effect of another, and not silenced.
bool isWorthTelling(const Incident &incident, const QDateTime &now);

/// What one channel was last told of each incident, and so what it has yet to be told. A message cannot be withdrawn,
/// so each opening gets a closing, also after a restart.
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
    bool takeChange() { return std::exchange(m_hasChanged, false); }
    bool hasOpenAlerts() const { return !m_step.isEmpty() || !std::ranges::all_of(m_told, &Told::isLeft); }
    bool hasAlertOfGuide() const;
    /// The receiver is another one. It gets an update on each open problem that none of `waiting` is about.
    void introduce(const QJsonArray &waiting);

    /// Leaves to the recorder the alerts that both have opened, so that neither ends what the other holds open.
    void handBack(const OtherSender &recorder);

    /// Returns the alerts that are due. Call it every second or so. `step`: see waitingStepOf().
    std::vector<Alert> take(const ClusterStatePtr &state, IncidentTracker &incidents, const AlertSilences &silences,
                            const QJsonObject &step, TimePoint now, const OtherSender &recorder = {});

private:
    struct Told
    {
        Incident current;                                      ///< a watch without a history goes on from this
        Incident said;                                         ///< its problem is that of the last message
        UserImpact::Level impact = UserImpact::Level::Unknown; ///< while it comes and goes, the worst
        QStringList causes;                                    ///< digests of those that any has named
        bool isUnverified = false;
        bool isNewToReceiver = false;
        int updates = 0;
        TimePoint toldAt;
        bool isLeft = false; ///< the recorder told it; this ledger goes on with it if the recorder is lost
    };

    bool leavesTo(const OtherSender &recorder, const Incident &incident, const Problem *problem, TimePoint since,
                  TimePoint now);
    bool endsAsEffect(Told &effect, const Told &cause, TimePoint now);
    bool isUpdateDue(const Told &told, const Incident &incident, const Problem &problem, TimePoint now) const;
    void tell(Told &told, const Incident &incident, const Problem *problem, TimePoint now);
    void tellEnd(const Told &told, const Incident &incident);
    void takeStep(const QJsonObject &step);

    Severity m_least;
    ClusterStatePtr m_state;
    QStringList m_servers; ///< see serverDigestsOf()
    std::list<Told> m_told;
    std::map<QString, TimePoint> m_settledAt;    ///< by the incident's key
    std::map<QString, TimePoint> m_awaitedSince; ///< what the recorder has yet to tell
    QJsonObject m_step;                          ///< the waiting step that was told
    std::vector<Alert> m_due;
    bool m_hasChanged = false;
};

} // namespace rollcall
