// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/ClusterSecrets.h"

#include "platform/NamedFile.h"
#include "platform/SavedFile.h"
#include "trust/TrustPlan.h"
#include "ui/models/setup/ClusterDraft.h"

#include <QPointer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LargestFile = qint64(8) * 1024 * 1024;

QStringList namesIn(const ClusterFile &file)
{
    return ClusterDraft(file.toJson()).keychainNames();
}

} // namespace

ClusterSecrets::ClusterSecrets(OpenClusters &clusters, SecretVault &vault, std::function<QStringList()> knownFiles)
    : m_clusters(clusters), m_vault(vault), m_knownFiles(std::move(knownFiles))
{
    connect(&vault, &SecretVault::changed, this, [this](const QString &name) {
        for (const ClusterKey key : m_clusters.keys()) {
            if (!namesIn(*m_clusters.state(key)->file).contains(name))
                continue;
            if (const Result<void> reloaded = m_clusters.reload(key); !reloaded)
                Q_EMIT reloadFailed(reloaded.error().message);
        }
    });
}

QStringList ClusterSecrets::names(ClusterKey cluster) const
{
    if (!m_clusters.contains(cluster))
        return {};
    // Merely naming an entry gives a file no say over it.
    QStringList all;
    for (const Agreement &agreement : agreementsFor(*m_clusters.state(cluster)->file)) {
        if (agreement.kind == Agreement::Kind::Keychain && !all.contains(agreement.name))
            all += agreement.name;
    }
    for (const Agreement &agreement : m_clusters.awaited(cluster).agreements) {
        if (agreement.kind == Agreement::Kind::Keychain)
            all.removeAll(agreement.name);
    }
    return all;
}

std::vector<ClusterKey> ClusterSecrets::users(const QString &name) const
{
    std::vector<ClusterKey> keys = m_clusters.keys();
    std::erase_if(keys, [&](ClusterKey key) { return !names(key).contains(name); });
    return keys;
}

QStringList ClusterSecrets::usedElsewhere(ClusterKey cluster) const
{
    QStringList used;
    QStringList closed = m_knownFiles();
    for (const ClusterKey key : m_clusters.keys()) {
        closed.removeAll(m_clusters.path(key));
        if (key != cluster)
            used += namesIn(*m_clusters.state(key)->file);
    }
    for (const QString &path : std::as_const(closed)) {
        if (const Result<QByteArray> text = NamedFile::readPatiently(path, LargestFile))
            used += ClusterDraft(text.value()).keychainNames();
    }
    return used;
}

/// The new name will count as agreed, so the file must be exactly the one for which the old name was agreed.
Result<QByteArray> ClusterSecrets::renamedFile(ClusterKey cluster, const QString &from, const QString &to) const
{
    const Error outdated{u"file.changed"_s, tr("the cluster file has changed; close it and open it again")};
    if (!names(cluster).contains(from))
        return outdated;
    const QString path = m_clusters.path(cluster);
    const Result<QByteArray> text = NamedFile::readPatiently(path, LargestFile);
    if (!text)
        return text.error();
    ClusterDraft draft(text.value());
    if (const auto file = draft.check(path).file; !file || file->toJson() != m_clusters.state(cluster)->file->toJson())
        return outdated;
    if (draft.keychainNames().contains(to) || usedElsewhere(cluster).contains(to))
        return Error{u"secret.exists"_s, tr("another secret is already named %1").arg(to)};
    draft.renameKeychainEntry(from, to);
    if (const ClusterDraft::Check check = draft.check(path); !check.file)
        return Error{u"file.refused"_s, check.faults.front().message};
    return draft.toJson();
}

Result<void> ClusterSecrets::rewrite(ClusterKey cluster, const QString &from, const QString &to)
{
    const Result<QByteArray> text = renamedFile(cluster, from, to);
    if (!text)
        return text.error();
    const QString path = m_clusters.path(cluster);
    if (Result<void> saved = saveFile(path, text.value()); !saved)
        return saved;
    const Result<void> kept = m_clusters.agreeToOwnChange(path, *m_clusters.state(cluster)->file);
    Q_UNUSED(kept) // on failure, the user is asked to agree again
    return m_clusters.reload(cluster);
}

void ClusterSecrets::rename(ClusterKey cluster, const QString &from, const QString &to, const WritableStore::Done &done)
{
    if (const Result<QByteArray> text = renamedFile(cluster, from, to); !text)
        return done(text.error());
    m_vault.copy(from, to, [this, alive = QPointer(this), cluster, from, to, done](const Result<void> &copied) {
        if (!alive)
            return;
        const Result<void> result = copied ? rewrite(cluster, from, to) : copied;
        if (!result || usedElsewhere(cluster).contains(from))
            return done(result);
        m_vault.remove(from, done);
    });
}

} // namespace rollcall
