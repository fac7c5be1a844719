// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/ClusterHandle.h"
#include "ui/models/setup/ClusterDraft.h"
#include "ui/models/setup/ClusterSecrets.h"

#include <QCoreApplication>

namespace rollcall {

/// A change to an open cluster's file, with at most one typed secret. It can be tested before anything is stored: as a
/// store, it is the keychain as it will be.
class ClusterChange final : public SecretStore
{
    Q_DECLARE_TR_FUNCTIONS(ClusterChange)

public:
    ClusterChange(OpenClusters &clusters, ClusterSecrets &secrets, ClusterKey cluster);

    /// The file as it was read, or why it cannot be changed.
    const Result<ClusterFile> &before() const { return m_before; }
    ClusterDraft &draft() { return m_draft; }
    /// Drops all changes.
    void restart();
    /// Refers to the secret at this path of the file. It takes the place of a keychain entry that only this cluster
    /// uses, so that a shared file stays the same.
    void setSecret(const QString &path, const Secret &secret);
    /// With absolute paths, or the first fault.
    Result<ClusterFile> after() const;

    void read(const QString &name, std::function<void(Result<Secret>)> done) override;

    /// Stores the secret, then the file, agrees to what is new in it and to `more`, and applies it. `done` may run at
    /// once, and never after this object is gone. The code `keychain` means that Memory would work.
    void save(SecretVault::Place place, const std::vector<Agreement> &more, const WritableStore::Done &done);
    /// Like save(), for a change without a typed secret.
    Result<void> write(const std::vector<Agreement> &more = {});

private:
    Result<void> checkUnchanged() const;

    OpenClusters &m_clusters;
    ClusterSecrets &m_secrets;
    ClusterHandle m_cluster;
    QString m_path;
    QByteArray m_text;
    ClusterDraft m_draft;
    Result<ClusterFile> m_before = Error{};
    QString m_entry; ///< empty: no secret was typed
    Secret m_secret;
    SecretVault m_typed;
};

} // namespace rollcall
