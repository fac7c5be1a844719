// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/SshProcess.h"

namespace rollcall {

/// One short run of ssh that a person has asked for. Destroying it ends ssh.
class SshCall final
{
public:
    /// Runs once, from the event loop. It may destroy the call.
    using Done = std::function<void(const SshEnd &end, const QByteArray &output)>;

    /// `options.firstDeadline` limits the whole run.
    SshCall(Clock &clock, SshProcess::Options options, const QByteArray &input, const Done &done);

private:
    SshProcess m_ssh;
};

} // namespace rollcall
