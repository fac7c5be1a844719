// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertMeans.h"
#include "alerts/AlertSurvey.h"
#include "alerts/sharing/PlanBinding.h"
#include "health/model/ClusterState.h"
#include <QJsonObject>
#include <QObject>

namespace rollcall {

class ClusterHistory;
class IncidentTracker;

/// Serves the channels and the heartbeat of one watched cluster. It leaves to a recorder what that is seen to send.
class ClusterAlerts final : public QObject
{
    Q_OBJECT

public:
    enum class Role { Window, Command, Recorder };

    /// `path` is that of the cluster file, if it has one. `history`, if there is one, has `incidents`.
    ClusterAlerts(AlertMeans means, IncidentTracker &incidents, QString path = {}, ClusterHistory *history = nullptr,
                  Role role = Role::Command);
    ~ClusterAlerts() override;

    /// Call with each snapshot.
    void take(const ClusterStatePtr &state);
    /// Call when an agreement or a secret may have changed. They are read again from the event loop.
    void refresh();

    /// For a process that must not pass for the standing watch.
    void omitHeartbeat() { m_beats = false; }
    const AlertMeans &means() const { return m_means; }
    SharedPlans &plans() { return m_plans; }
    /// One line for each channel that fails, or that depends on the cluster itself.
    const QStringList &troubles() const { return m_troubles; }
    /// Whether this process has a message to deliver, or an alert to end.
    bool owesMessages() const;
    /// Whether an alert is open, and nothing waits to be delivered.
    bool hasSentOpenAlerts() const;
    static QString ownClusterWarning();

Q_SIGNALS:
    void troublesChanged();
    /// The cluster file has other channels than the watch. Unless it is reloaded, that becomes a trouble.
    void channelsEdited();

private:
    struct Line;

    void turn();
    void open(Line &line);
    void beat(Line &line);
    void survey();
    void collectTroubles();

    AlertMeans m_means;
    IncidentTracker &m_incidents;
    QString m_path;
    QString m_owner; ///< the same for every spelling of m_path; empty before the first survey
    Role m_role;
    SharedPlans m_plans;
    PlanBinding m_binding;
    ClusterStatePtr m_state;
    QString m_folder;
    std::vector<std::unique_ptr<Line>> m_lines;
    AlertSurvey m_survey;
    TimePoint m_surveyedAt;
    bool m_isSurveying = false;
    bool m_beats = true;
    bool m_isPreferred = false;
    QStringList m_troubles;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
