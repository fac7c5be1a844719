// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostCommand.h"
#include "setup/ConnectionReport.h"
#include "setup/HostKey.h"
#include "setup/SetupMeans.h"

namespace rollcall {

/// Tries ssh logins, a few at a time, and fetches the host keys that are not known yet.
class LoginTest final : public QObject
{
    Q_OBJECT

public:
    /// Runs nothing there but `echo`. There must be at least one machine.
    LoginTest(const SetupMeans &means, const std::vector<HostMachine> &machines);
    /// Asks the file's recorder for the history of the last second, which needs the user's consent.
    LoginTest(const SetupMeans &means, const ClusterFile &file);

    bool isFinished() const { return !m_report.lines.empty(); }
    /// Hosts with the same outcome share a line.
    const ConnectionReport &report() const { return m_report; }
    /// Accepts exactly the keys that the report shows. Test again afterwards.
    Result<void> acceptHostKeys() const;

Q_SIGNALS:
    void finished();

private:
    struct Attempt
    {
        HostMachine machine;
        QString fault = {}; ///< empty: it worked
        QString advice = {};
        std::unique_ptr<SshCall> call = {};
        std::unique_ptr<HostKey> key = {};
    };

    void start();
    void take(Attempt &attempt, const SshEnd &end, const QByteArray &output);
    void countEnd();
    void sumUp();

    Clock &m_clock;
    QString m_program;
    QByteArray m_input;
    std::function<QString(const SshEnd &, const QByteArray &output)> m_faultOf; ///< after a successful login
    std::vector<Attempt> m_attempts;
    std::size_t m_ended = 0;
    ConnectionReport m_report;
};

} // namespace rollcall
