// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/SecretVault.h"
#include "ui/models/OpenClusters.h"

namespace rollcall {

/// The keychain entries of the open clusters. Makes a cluster read an entry again when it changes.
class ClusterSecrets final : public QObject
{
    Q_OBJECT

public:
    /// `knownFiles`: cluster files that may be closed now, and whose entries must survive.
    ClusterSecrets(OpenClusters &clusters, SecretVault &vault, std::function<QStringList()> knownFiles);

    SecretVault &vault() const { return m_vault; }
    /// The entries that the cluster refers to and may use. Anyone can write a file that names an entry, so those that
    /// await an agreement are left out.
    QStringList names(ClusterKey cluster) const;
    /// The open clusters that may use the entry.
    std::vector<ClusterKey> users(const QString &name) const;
    /// The entries that other open clusters or known files refer to.
    QStringList usedElsewhere(ClusterKey cluster) const;
    /// Renames the entry and the references in the cluster's file. The old entry goes last, and stays if it is used
    /// elsewhere. `done` may be called at once.
    void rename(ClusterKey cluster, const QString &from, const QString &to, const WritableStore::Done &done);

Q_SIGNALS:
    /// A cluster still uses the old value, because its file can no longer be read.
    void reloadFailed(const QString &message);

private:
    Result<QByteArray> renamedFile(ClusterKey cluster, const QString &from, const QString &to) const;
    Result<void> rewrite(ClusterKey cluster, const QString &from, const QString &to);

    OpenClusters &m_clusters;
    SecretVault &m_vault;
    std::function<QStringList()> m_knownFiles;
};

} // namespace rollcall
