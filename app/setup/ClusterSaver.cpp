// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ClusterSaver.h"

#include <QDir>
#include <QHostAddress>
#include <QPointer>
#include <QRandomGenerator>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

QString ClusterSaver::fileNameOf(const QString &name)
{
    static const QRegularExpression unsafe(uR"(^\.|[^\p{L}\d._]+)"_s);
    return name.trimmed().left(60).replace(unsafe, u"-"_s);
}

void ClusterSaver::save(ClusterFile file, const QString &path, const TypedCredential &credential,
                        SecretVault::Place place)
{
    // Older servers do not tell their host name, and no headline should begin with an address.
    if (const QString name = fileNameOf(file.name); file.nodes.size() == 1 &&
                                                    !QHostAddress(file.nodes.front().name).isNull() &&
                                                    !name.isEmpty() && name.compare(u"proxy", Qt::CaseInsensitive) != 0)
        file.nodes.front().name = name;
    if (credential.secret.isEmpty())
        return writeFile(file, path, {});
    // Random, so that it never replaces the secret of another cluster with this name.
    const QString entry = fileNameOf(file.name) + u'-' + QString::number(QRandomGenerator::global()->generate(), 36);
    setKeychainCredential(file, entry, credential.user);
    if (place == SecretVault::Place::Memory) {
        m_vault.keepInMemory(entry, credential.secret);
        return writeFile(file, path, entry);
    }
    m_awaited = entry;
    m_vault.write(entry, credential.secret,
                  [self = QPointer(this), vault = &m_vault, entry, file, path](const Result<SecretVault::Place> &kept) {
                      if (!self || self->m_awaited != entry) { // cancelled meanwhile
                          if (kept)
                              vault->remove(entry, [](const Result<void> &) {});
                          return;
                      }
                      self->m_awaited.clear();
                      if (kept)
                          self->writeFile(file, path, entry);
                      else
                          Q_EMIT self->keychainFailed(kept.error().message);
                  });
}

void ClusterSaver::writeFile(const ClusterFile &file, const QString &path, const QString &entry)
{
    QDir().mkpath(QFileInfo(path).path());
    const Result<void> written = file.save(path);
    if (written) {
        Q_EMIT saved(path);
        return;
    }
    if (!entry.isEmpty())
        m_vault.remove(entry, [](const Result<void> &) {});
    Q_EMIT fileFailed(written.error().message);
}

void setKeychainCredential(ClusterFile &file, const QString &entry, const QString &user)
{
    const SecretReference reference{SecretReference::Kind::Keychain, entry};
    if (user.isEmpty())
        file.token = reference;
    else
        file.login = Login{user, reference};
}

} // namespace rollcall
