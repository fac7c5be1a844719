// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertLedger.h"
#include "alerts/AlertQueue.h"
#include "alerts/QueueFile.h"
#include "history/StoreThread.h"

namespace rollcall {

/// The messages of one cluster for one channel. They are stored before they are sent, unless the disk fails. Of all
/// processes with this channel, one sends; another takes over when that one ends, pauses or is suspended.
class Outbox final
{
public:
    /// `folder` belongs to the cluster. `trail`: see QueuePlace.
    Outbox(const AlertMeans &means, const ChannelAccess &access, const QString &folder, const QString &trail);
    ~Outbox();

    /// Open alerts and waiting messages follow.
    void moveTo(const ChannelAccess &access, const QString &folder);
    /// See QueuePlace.
    void setPreferred(bool isPreferred) { m_place.isPreferred = isPreferred; }
    /// Sends at most one message. Call it once a second, which is the pace that chat services allow.
    void turn(const ClusterStatePtr &state, IncidentTracker &incidents, const AlertSilences &silences,
              const QJsonObject &step, const OtherSender &recorder = {},
              const std::vector<AbandonedProcedure> &abandoned = {});
    /// The same on every computer that has this channel.
    QString name() const;
    /// Why messages do not arrive or are not safe, whichever process sends them; empty if all is well.
    QString trouble() const { return m_queue.trouble().isEmpty() ? m_storeTrouble : m_queue.trouble(); }
    bool hasFailed() const { return m_queue.hasFailed(); }
    bool owesMessages() const { return m_ledger && (m_ledger->hasOpenAlerts() || !m_queue.isEmpty()); }
    bool hasQueued() const { return !m_queue.isEmpty(); }
    /// Whether the process that sends, be it another one, has an alert open that a guided run has stopped or is on
    /// hold.
    bool hasAlertOfGuide() const;
    bool isWaitingForDisk() const { return m_visit.isRunning(); }

private:
    QJsonObject stored() const;
    void load(const QJsonObject &content);
    void visit();
    void takeVisit(const QueueFile::Visit &result);
    void send();
    bool isSending() const { return m_call && m_call->isRunning(); }

    const AlertMeans &m_means;
    ChannelAccess m_access;
    QueuePlace m_place;
    StoreThread m_thread;
    QueueFile *m_file = m_thread.make<QueueFile>();
    Job m_visit;
    std::optional<AlertLedger> m_ledger; ///< absent: it is not this one's turn to send
    AlertQueue m_queue;
    QString m_receiver; ///< a hash of the one that knows of the open alerts
    QString m_storeTrouble;
    TimePoint m_turnedAt;
    TimePoint m_visitedAt;
    bool m_mustVisit = true; ///< the turn may have gone to another process
    bool m_isUnsaved = false;
    bool m_hasOtherAlertOfGuide = false; ///< as the sender last stored it
    bool m_isPaused = false;
    bool m_wasOffline = false;
    bool m_maySend = false; ///< in this turn
    std::unique_ptr<AlertCall> m_call;
};

} // namespace rollcall
