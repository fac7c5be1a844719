// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Result.h"
#include "cluster/ClusterFile.h"
#include "cluster/ExtraSettings.h"
#include "net/SshProcess.h"
#include "platform/Job.h"
#include "watch/RecorderQuestion.h"

#include <limits>

namespace rollcall {

class ClusterHistory;
struct HistoryExcerpt;

/// Fills the gaps of a history from the cluster's recorder, newest first, over one ssh login. It connects only when
/// there is a gap. Progress and failures become the history's fetchNote(). Create it only once a person has agreed.
class RecorderFetch final : public QObject
{
    Q_OBJECT

public:
    /// `file` must have a recorder.
    RecorderFetch(ClusterHistory &history, const ClusterFile &file, Clock &clock,
                  const QString &ssh = QStringLiteral("ssh"));
    ~RecorderFetch() override;

private:
    QString source() const;
    void next();
    void ask();
    void send();
    void read();
    void take(Result<HistoryExcerpt> &&answer);
    void fail(const QString &reason);
    void hangUp();

    /// One login.
    struct Round
    {
        qint64 before = std::numeric_limits<qint64>::max(); ///< all later gaps were asked for
        qint64 lacked = 0;                                  ///< milliseconds, at its start
        std::pair<qint64, qint64> gap = {};
        qint64 askedAt = 0;
        qsizetype searched = 0; ///< bytes of output without a line break
        bool isAnswerDue = false;
        bool isRepeated = false; ///< there will be more to fetch soon
        QString lastNote = {};
    };

    ClusterHistory &m_history;
    Clock &m_clock;
    RecorderSettings m_recorder;
    RecorderQuestion m_question;
    SshProcess m_ssh;
    Round m_round;
    bool m_hasFailed = false; ///< the last attempt
    Job m_step;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
