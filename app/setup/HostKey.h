// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "setup/SshCall.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <memory>

namespace rollcall {

/// Fetches an unknown host key without logging in, so that the user can check it.
class HostKey
{
    Q_DECLARE_TR_FUNCTIONS(HostKey)

public:
    /// `jumpHost` may be empty; its own key must be known. `done` runs from the event loop.
    HostKey(Clock &clock, const QString &program, const QString &login, const QString &jumpHost,
            const std::function<void()> &done);

    bool isFetched() const { return !m_words.isEmpty(); }
    QString type() const;
    QString fingerprint() const;
    /// Says what to check, and which file accepting changes.
    QString advice() const;
    /// Adds exactly this key to the user's known hosts.
    Result<void> accept() const;

private:
    void read(const QByteArray &configuration);

    QTemporaryDir m_folder;
    QByteArrayList m_words; ///< of its line in known_hosts
    QString m_knownHosts;
    std::unique_ptr<SshCall> m_call;
};

} // namespace rollcall
