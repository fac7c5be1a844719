// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/FileLock.h"
#include <QDateTime>
#include <QJsonObject>
#include <optional>

namespace rollcall {

struct QueuePlace
{
    /// Named after cluster and destination, so that processes with copies of a cluster file share it.
    QString path;
    /// Named after the cluster file and its channel. Holds their last `path`, so that an edit loses nothing.
    QString trail;
    /// This process sees more than others, which give it their turn.
    bool isPreferred = false;
};

/// `own`, with the alerts and messages that only `other` has.
QJsonObject mergedQueues(QJsonObject own, const QJsonObject &other);

/// The stored side of an Outbox, and the right to send. It blocks, so use it in the background, one call at a time.
class QueueFile
{
public:
    static constexpr std::chrono::seconds VisitInterval{3};

    struct Visit
    {
        bool isSender = false;
        /// For the sender, what it has just taken over. For others, what the sender has stored, if that changed.
        std::optional<QJsonObject> content = {};
        QString trouble = {};
    };
    /// Call every VisitInterval: a sender that stops visiting, as a suspended process does, loses its turn.
    Visit visit(const QueuePlace &place, const std::optional<QJsonObject> &content, bool wantsToSend);

private:
    /// Whether a preferred process waits for the turn.
    bool isClaimed(const QueuePlace &place) const;
    bool takeTurn();
    void release();
    bool lockFormer(const QString &trail);
    QJsonObject read(const QString &path);
    void save();
    void retireFormer();

    QString m_path;
    std::optional<QJsonObject> m_unsaved; ///< tried again with each visit
    bool m_isSender = false;
    std::unique_ptr<FileLock> m_lock; ///< null for a sender if no lock can be made
    qint64 m_pulse = 0;               ///< the size of the lock file, which can change on a full disk
    int m_stillVisits = 0;
    QString m_former;                       ///< the queue from before an edit
    std::unique_ptr<FileLock> m_formerLock; ///< held until its content is stored in the new place
    int m_waitedVisits = 0;
    bool m_isTrailDone = false;
    QDateTime m_readVersion;
    QString m_trouble;
};

} // namespace rollcall
