// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/SshLogins.h"

#include <QProcessEnvironment>
#include <optional>

namespace rollcall {

/// Owns one ssh process at a time: its turn among the logins, its bounded output, its deadline, the reason why it
/// ended, and the pause before the next attempt. ssh gets only the variables of childEnvironment(), cannot prompt, and
/// ends with this object or this program.
class SshProcess final : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        SshRoute route = {};
        QString program = QStringLiteral("ssh");
        /// Empty: those of remoteShellArguments(), with `extraArguments`.
        QStringList arguments = {};
        QStringList extraArguments = {};
        std::optional<QProcessEnvironment> environment = {}; ///< instead of the minimal one
        Milliseconds firstDeadline{30000};                   ///< from started()
        qsizetype mostOutput = 16'000'000;                   ///< in output() at a time
        Milliseconds firstPause{1000};                       ///< doubles with each attempt
        Milliseconds longestPause{60000};
        bool offersKeys = true; ///< otherwise its failure says nothing about other logins
    };

    SshProcess(Clock &clock, Options options);
    ~SshProcess() override;

    void setArguments(const QStringList &arguments) { m_options.arguments = arguments; }
    /// Runs ssh as soon as it is its turn. During a pause it ends as the last attempt did, without running, unless a
    /// person asked for it.
    void start(bool isAskedFor = false);
    /// Ends ssh, its wait or its rest. No signal follows.
    void stop();
    /// Stops, and emits rested() when another attempt may be made.
    void rest();
    /// Call once the connection has served its purpose, so that earlier attempts cause no pause.
    void forgetAttempts() { m_attempts = 0; }
    /// Also ends the pause after a refusal. Only for when a person asks.
    void endPause();

    /// From start() until ended().
    bool isActive() const { return m_ticket || m_end; }
    bool isRunning() const { return m_process != nullptr; }
    void write(const QByteArray &bytes);
    void closeInput();
    /// Standard output since started(). The owner removes what it has used.
    QByteArray &output() { return m_output; }
    void setDeadline(Milliseconds within);
    void clearDeadline();
    /// For an ssh that prints nothing: otherwise its first output proves the login. Forgets its errors so far.
    void confirmLogin();
    /// An idle reader is displaced as soon as another login waits for its place.
    void setIdle(bool isIdle);

Q_SIGNALS:
    /// The input can be written. May come from within start(), and again if it was displaced before its login.
    void started();
    /// There is more output(), or `errors` came.
    void received(const QByteArray &errors);
    /// Once for each start(), from the event loop. Only the receiver of this signal may destroy the sender.
    void ended(const rollcall::SshEnd &end);
    void rested();

private:
    void enter(bool isAskedFor);
    void launch();
    void read();
    void accept();
    void displace();
    void finish(SshEnd end);
    void report(const SshEnd &end);
    void leave();
    TimePoint ownPauseEnd() const;
    void planWaking();
    void onTimer();

    Clock &m_clock;
    Options m_options;
    std::shared_ptr<SshLogins> m_logins;
    SshLogins::TicketPtr m_ticket;
    std::unique_ptr<QProcess> m_process;
    std::unique_ptr<Timer> m_timer; ///< the deadline, or the end of the rest
    Milliseconds m_limit{0};
    QByteArray m_output;
    QByteArray m_errors;
    std::shared_ptr<const SshEnd> m_end; ///< until it is signalled
    std::optional<SshEnd> m_lastEnd;     ///< absent if the last attempt was stopped
    int m_attempts = 0;
    TimePoint m_endedAt;
    bool m_isResting = false;
};

} // namespace rollcall
