// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/SshCall.h"

namespace rollcall {

SshCall::SshCall(Clock &clock, SshProcess::Options options, const QByteArray &input, const Done &done)
    : m_ssh(clock, std::move(options))
{
    QObject::connect(&m_ssh, &SshProcess::started, &m_ssh, [this, input] {
        m_ssh.write(input);
        m_ssh.closeInput();
    });
    QObject::connect(&m_ssh, &SshProcess::ended, &m_ssh,
                     [this, done](const SshEnd &end) { done(end, std::exchange(m_ssh.output(), {})); });
    m_ssh.start(true);
}

} // namespace rollcall
