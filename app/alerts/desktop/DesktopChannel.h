// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertLedger.h"
#include "alerts/desktop/Notice.h"
#include "alerts/desktop/NotifySettings.h"
#include "health/wording/Wording.h"

#include <QCoreApplication>

namespace rollcall {

/// Shows the alerts of one cluster on the desktop, in the user's language, with a notice for each problem. Its ledger
/// decides what is news, as for any channel. This adds quiet hours and reminders.
class DesktopChannel final
{
    Q_DECLARE_TR_FUNCTIONS(DesktopChannel)

public:
    /// More notices at once become a list.
    static constexpr std::size_t MostNotices = 5;

    /// The references must outlive this object.
    DesktopChannel(ClusterKey cluster, IncidentTracker &incidents, Clock &clock, NoticeSink &sink,
                   const NoticeOptions &options, Wording wording = {});
    ~DesktopChannel();
    DesktopChannel(const DesktopChannel &) = delete;
    DesktopChannel &operator=(const DesktopChannel &) = delete;

    void setOptions(const NoticeOptions &options);
    /// Call it with each snapshot, and when an incident has changed.
    void take(const ClusterStatePtr &state);
    /// The open incidents that have had a notice.
    QList<qint64> unacknowledged() const;
    void withdrawAll();

private:
    /// An alert that has not been resolved.
    struct OpenAlert
    {
        QString key; ///< of its incident
        Notice notice = {};
        bool isHeld = false; ///< its news waits for the end of the quiet hours
        bool isSilenced = false;
        TimePoint toldAt = {};
        int reminders = 0;
    };

    const Incident *incidentOf(const OpenAlert &open) const;
    void followIncidents();
    void turn();
    void open(const Alert &alert, std::vector<Notice> &due);
    void resolve(const Alert &alert, std::vector<Notice> &due);
    void repeat(OpenAlert &open, std::vector<Notice> &due);
    void show(std::vector<Notice> due);
    bool passes(Notice::Urgency urgency) const;
    QString groupOf(const QString &id) const;
    QString sentenceOf(const Incident &incident) const;
    Notice noticeOf(const QString &group, const Incident &incident, const Problem *problem) const;
    Notice listOf(const QString &title, QStringList lines) const;

    ClusterKey m_cluster;
    IncidentTracker &m_incidents;
    Clock &m_clock;
    NoticeSink &m_sink;
    NoticeOptions m_options;
    Wording m_wording;
    AlertLedger m_ledger{Severity::Warning, {}};
    ClusterStatePtr m_state;
    TimePoint m_takenAt;
    std::optional<TimePoint> m_turnsAt;
    std::map<QString, OpenAlert> m_open; ///< by the group of the notice
    QStringList m_endedInQuiet;          ///< their sentences
    bool m_isListOfOpen = false;         ///< a list of open problems may be on the screen
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
