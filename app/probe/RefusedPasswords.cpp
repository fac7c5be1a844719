// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "probe/RefusedPasswords.h"

#include "cluster/ClusterDigest.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QPasswordDigestor>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

QString RefusedPasswords::folderFor(const ClusterFile &file, const QString &agreementsPath)
{
    if (agreementsPath.isEmpty())
        return {};
    return u"%1/refused-passwords/%2"_s.arg(QFileInfo(agreementsPath).path(), clusterDigest(file));
}

void RefusedPasswords::setFolder(const QString &folder)
{
    if (std::exchange(m_folder, folder) == folder)
        return;
    m_refusals.clear();
    m_digests.clear();
    if (folder.isEmpty())
        return;
    constexpr qint64 LongestReason = 200;
    for (const QFileInfo &entry : QDir(folder).entryInfoList(QDir::Files)) {
        if (QFile file(entry.filePath()); file.open(QFile::ReadOnly))
            m_refusals[entry.fileName()] = {QString::fromUtf8(file.read(LongestReason)), true};
    }
}

/// A refused password may be right elsewhere. So its digest is salted, slow, and too short to single it out.
QString RefusedPasswords::fileNameOf(const QString &place, const Secret &login)
{
    constexpr int Iterations = 10'000;
    constexpr int Bytes = 3;
    auto known = std::ranges::find(m_digests, login, &std::pair<Secret, QByteArray>::first);
    if (known == m_digests.end())
        known = m_digests.emplace(known, login,
                                  QPasswordDigestor::deriveKeyPbkdf2(QCryptographicHash::Sha256, login.reveal(),
                                                                     QFileInfo(m_folder).fileName().toUtf8(),
                                                                     Iterations, Bytes));
    return nameDigest({place, QString::fromLatin1(known->second.toHex())});
}

std::optional<QString> RefusedPasswords::refusalOf(const QString &place, const Secret &login)
{
    const auto found = m_refusals.empty() ? m_refusals.end() : m_refusals.find(fileNameOf(place, login));
    if (found == m_refusals.end())
        return std::nullopt;
    if (!found->second.isStored || QDir(m_folder).exists(found->first))
        return found->second.reason;
    m_refusals.erase(found); // another process has called forget()
    return std::nullopt;
}

void RefusedPasswords::add(const QString &place, const Secret &login, const QString &reason)
{
    const QString name = fileNameOf(place, login);
    m_refusals[name] = {reason,
                        !m_folder.isEmpty() && QDir().mkpath(m_folder) &&
                            QFile::setPermissions(m_folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner) &&
                            savePrivateFile(QDir(m_folder).filePath(name), reason.toUtf8()).ok()};
}

bool RefusedPasswords::forget()
{
    if (!m_folder.isEmpty())
        QDir(m_folder).removeRecursively();
    return !std::exchange(m_refusals, {}).empty();
}

} // namespace rollcall
