// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/ClusterChange.h"

#include "cluster/FilePaths.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"

#include <QFileInfo>
#include <QPointer>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Result<QByteArray> readClusterText(const QString &path)
{
    return NamedFile::readPatiently(path, qint64(8) * 1024 * 1024);
}

} // namespace

ClusterChange::ClusterChange(OpenClusters &clusters, ClusterSecrets &secrets, ClusterKey cluster)
    : m_clusters(clusters),
      m_secrets(secrets),
      m_cluster(clusters, cluster),
      m_path(m_cluster.isOpen() ? clusters.path(cluster) : QString())
{
    const Result<QByteArray> text = readClusterText(m_path);
    m_text = text ? text.value() : QByteArray();
    restart();
    m_before = text ? after() : text.error();
}

void ClusterChange::restart()
{
    m_draft = ClusterDraft(m_text);
    m_entry.clear();
}

void ClusterChange::setSecret(const QString &path, const Secret &secret)
{
    m_entry = m_draft.value(path + u".keychain").toString();
    if (!m_secrets.names(m_cluster).contains(m_entry) || m_secrets.usedElsewhere(m_cluster).contains(m_entry))
        m_entry = m_draft.newKeychainName(path.section(u'.', 0, 0));
    m_draft.setValue(path, QJsonObject{{u"keychain"_s, m_entry}});
    m_secret = secret;
    m_typed.keepInMemory(m_entry, secret);
}

Result<ClusterFile> ClusterChange::after() const
{
    ClusterDraft::Check check = m_draft.check(m_path);
    if (!check.file)
        return Error{u"file.refused"_s, check.faults.front().message};
    resolvePaths(*check.file, QFileInfo(m_path).absolutePath());
    return *check.file;
}

void ClusterChange::read(const QString &name, std::function<void(Result<Secret>)> done)
{
    (name == m_entry ? m_typed : m_secrets.vault()).read(name, std::move(done));
}

/// The user has seen only the destinations of the text that was read.
Result<void> ClusterChange::checkUnchanged() const
{
    const Result<QByteArray> text = readClusterText(m_path);
    if (!text)
        return text.error();
    if (text.value() != m_text || !m_cluster.isOpen())
        return Error{u"file.changed"_s,
                     tr("The cluster file has changed meanwhile. Close this row and open it again.")};
    return {};
}

void ClusterChange::save(SecretVault::Place place, const std::vector<Agreement> &more, const WritableStore::Done &done)
{
    if (m_entry.isEmpty() || !checkUnchanged())
        return done(write(more));
    SecretVault &vault = m_secrets.vault();
    const bool isNew = !ClusterDraft(m_text).keychainNames().contains(m_entry);
    const auto kept = [this, alive = QPointer(&m_typed), &vault, entry = m_entry, isNew, more,
                       done](const Result<SecretVault::Place> &stored) {
        const Result<void> saved = !stored ? Error{u"keychain"_s, stored.error().message}
                                   : alive ? write(more)
                                           : Error{};
        if (stored && !saved && isNew)
            vault.remove(entry, [](const Result<void> &) {});
        if (alive)
            done(saved);
    };
    if (place == SecretVault::Place::Keychain)
        return vault.write(m_entry, m_secret, kept);
    vault.keepInMemory(m_entry, m_secret);
    kept(place);
}

Result<void> ClusterChange::write(const std::vector<Agreement> &more)
{
    Result<void> result = checkUnchanged();
    if (result && m_draft.isModified())
        result = saveFile(m_path, m_draft.toJson());
    if (!result)
        return result;
    // If they cannot be stored, the user is asked again after the next start.
    result = m_clusters.agreeToOwnChange(m_path, m_before.value());
    if (!more.empty())
        result = m_clusters.agree(more);
    return m_clusters.reload(m_cluster);
}

} // namespace rollcall
