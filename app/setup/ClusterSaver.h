// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "secrets/SecretVault.h"
#include "setup/MemberLookup.h"

#include <QObject>

namespace rollcall {

/// Stores a new cluster: its secret in the keychain, then its file. No secret stays behind without its file.
class ClusterSaver final : public QObject
{
    Q_OBJECT

public:
    explicit ClusterSaver(SecretVault &vault) : m_vault(vault) {}

    /// A cluster's name as part of a file's.
    static QString fileNameOf(const QString &name);

    /// A single server that is known only by its IP address gets the cluster's name.
    void save(ClusterFile file, const QString &path, const TypedCredential &credential, SecretVault::Place place);
    /// Whether it waits for the keychain.
    bool isBusy() const { return !m_awaited.isEmpty(); }
    void cancel() { m_awaited.clear(); }

Q_SIGNALS:
    void saved(const QString &path);
    /// Saving to memory would still work.
    void keychainFailed(const QString &message);
    void fileFailed(const QString &message);

private:
    void writeFile(const ClusterFile &file, const QString &path, const QString &entry);

    SecretVault &m_vault;
    QString m_awaited; ///< the entry that is being written
};

/// Refers to a keychain entry: as the password of `user`, or else as the token.
void setKeychainCredential(ClusterFile &file, const QString &entry, const QString &user);

} // namespace rollcall
