// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "cluster/ClusterFile.h"
#include "health/model/PlannedWork.h"
#include "platform/OpenFile.h"

#include <QString>
#include <memory>

namespace rollcall {

/// How a procedure relates to its journal and to interrupted ones.
struct WorkTerms
{
    bool isRehearsal = false;  ///< its work ends with the process
    bool leavesOthers = false; ///< it takes the place only of what was told for the same journal
};

/// Tells the other processes of this user on this machine what is being done to a cluster on purpose, so that a running
/// `watch` or a `check` does not take it for a fault. A file of mode 0600 that counts while the process that wrote it
/// lives, and after that while its journal is there to be resumed.
class OngoingWork
{
public:
    /// A key of `about`: what PlannedWork::stop becomes once its author is gone.
    static constexpr QLatin1StringView StopIfEnded{"stopIfEnded"};

    /// `rollcall/work` among the user's data, which outlasts a logout.
    static QString usualFolder();

    /// `work.unwritable`. Nothing is told before update(). Takes the place of interrupted work on this cluster. Without
    /// a `journal`, the work ends with this process.
    static Result<std::unique_ptr<OngoingWork>> publish(const ClusterFile &file, const QString &folder = usualFolder(),
                                                        const QString &journal = {}, WorkTerms terms = {});
    /// Withdraws it, unless it has a journal and is unfinished.
    ~OngoingWork();
    OngoingWork(const OngoingWork &) = delete;
    OngoingWork &operator=(const OngoingWork &) = delete;

    /// Takes the place of what was told before. `about`: see SharedWork::procedures.
    Result<void> update(const PlannedWork &expectations, const QJsonObject &about = {});

    /// What is told of this cluster, with the names that `file` gives the nodes: a node is the same
    /// where it has the same url. Reads a few small files; total, whatever is in them.
    static PlannedWork read(const ClusterFile &file, const QString &folder = usualFolder());

    static void combine(PlannedWork &all, const PlannedWork &told);

    /// A procedure that has told of itself.
    struct Author
    {
        QString journal; ///< empty: it did not say
        bool isRunning = false;
        PlannedWork work;
        QJsonObject about;

        /// Whether it is running, or has left work that has not expired.
        bool isInForce(const ClusterFile &file, const QDateTime &utc) const;
    };
    /// Those on this cluster, newest first.
    static std::vector<Author> authors(const ClusterFile &file, const QString &folder = usualFolder());

private:
    explicit OngoingWork(QString path) : m_path(std::move(path)) {}

    QString m_path;
    QString m_journal;
    QMap<QString, QString> m_places; ///< where each node is, by its name
    OpenFile m_file;                 ///< locked as long as this object lives
    bool m_isRehearsal = false;
    bool m_lasts = false;
};

} // namespace rollcall
