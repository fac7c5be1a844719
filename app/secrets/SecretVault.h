// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/WritableStore.h"

#include <QObject>
#include <QSet>
#include <map>

namespace rollcall {

/// The keychain as the program uses it. Where there is none, secrets stay in memory until the program ends, unless the
/// user chooses private files. Callbacks run as in SecretStore::read(); a caller that may be destroyed before the vault
/// has to guard them.
class SecretVault final : public QObject, public SecretStore
{
    Q_OBJECT

public:
    enum class Place { Keychain, Memory, File };

    /// Without `keychain` it behaves as on a desktop that has none. `folder`: for private files; empty: none are kept.
    explicit SecretVault(std::unique_ptr<WritableStore> keychain = nullptr, QString folder = {});
    /// With its private files among the settings of this user.
    static std::unique_ptr<SecretVault> ofUser(std::unique_ptr<WritableStore> keychain);

    /// Looks in memory first, then for a private file.
    void read(const QString &name, std::function<void(Result<Secret>)> done) override;
    /// Creates or replaces an entry. Without a keychain it goes to a private file if there are any, or else to memory.
    /// A keychain that is locked, denies access or does not answer is an error (see WritableStore); the caller may then
    /// offer keepInMemory().
    void write(const QString &name, const Secret &secret, std::function<void(Result<Place>)> done);
    void keepInMemory(const QString &name, const Secret &secret);
    bool isInMemory(const QString &name) const { return m_memory.contains(name); }
    bool canKeepInFile(const QString &name) const { return !m_folder.isEmpty() && isInMemory(name); }
    /// Moves an entry from memory to an unencrypted file that only this user may read.
    Result<void> keepInFile(const QString &name);
    bool isInFile(const QString &name) const;
    /// Whether the entry was wanted(), and has not been supplied since.
    bool lacks(const QString &name) const { return m_lacking.contains(name); }
    /// Succeeds if there is no such entry.
    void remove(const QString &name, WritableStore::Done done);
    /// The first half of renaming; remove `from` once nothing refers to it. Fails with `secret.exists` rather than
    /// replace another secret.
    void copy(const QString &from, const QString &to, WritableStore::Done done);

Q_SIGNALS:
    /// The entry was written or removed.
    void changed(const QString &name);
    /// read() failed because there is no such entry or no keychain, so only the user can supply this secret.
    void wanted(const QString &name);

private:
    void find(const QString &name, std::function<void(Result<Secret>)> done);
    void later(std::function<void()> call);
    QString pathOf(const QString &name) const;
    Result<void> writeFile(const QString &name, const Secret &secret);
    Result<void> removeFile(const QString &name);

    std::unique_ptr<WritableStore> m_keychain;
    QString m_folder;
    std::unique_ptr<SecretStore> m_files = makeFileStore();
    std::map<QString, Secret> m_memory;
    QSet<QString> m_lacking;
};

} // namespace rollcall
