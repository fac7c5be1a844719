// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/sharing/SharedLines.h"
#include "cluster/ExtraSettings.h"
#include "net/SshProcess.h"

namespace rollcall {

/// One standing ssh login to `rollcall share` on the recorder, made anew whenever it fails. Create it only once a
/// person has agreed.
class RecorderLink final : public QObject
{
    Q_OBJECT
public:
    RecorderLink(Clock &clock, RecorderSettings recorder);

    const RecorderSettings &recorder() const { return m_recorder; }
    /// Is sent at once if it differs, and repeated every few seconds.
    void offer(const QJsonObject &message);
    /// Ends the pause after a failure.
    void retry() { m_ssh.endPause(); }
    /// Whether the last offer has been answered.
    bool isCurrent() const { return !m_answer.isEmpty() && m_answered == m_message; }
    /// Empty while there is no connection.
    const QJsonObject &answer() const { return m_answer; }
    /// A sentence. Empty while it works, and during the first attempt to make it work.
    const QString &fault() const { return m_fault; }
    /// Whether the two clocks differ by more than 15 seconds.
    bool isSkewed() const { return m_isSkewed; }

Q_SIGNALS:
    void changed();

private:
    enum class Phase { LoggingIn, Idle, Asking };
    void greet();
    void ask();
    void read();
    void fail(const QString &reason);

    Clock &m_clock;
    RecorderSettings m_recorder;
    SshProcess m_ssh;
    SharedLines m_lines;
    Phase m_phase = Phase::LoggingIn;
    QJsonObject m_message, m_answered, m_answer;
    QString m_fault;
    bool m_isSkewed = false;
    qint64 m_askedAt = 0;
    TimePoint m_startedAt;
    std::unique_ptr<Timer> m_timer; ///< for the next question
};

} // namespace rollcall
