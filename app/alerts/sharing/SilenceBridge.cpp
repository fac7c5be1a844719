// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/SilenceBridge.h"

#include "alerts/AlertFiles.h"
#include "cluster/ClusterDigest.h"
#include "platform/FileLock.h"

#include <QDir>
#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

AlertSilences SilenceBridge::read(const QString &alertFolder, const QString &clusterPath, const ClusterFile &file)
{
    const QFileInfo cluster(clusterPath);
    if (m_path.isEmpty() && cluster.isFile())
        m_path = u"%1/%2.silences"_s.arg(alertFolder, nameDigest({cluster.canonicalFilePath()}));
    if (m_path.isEmpty())
        return {};
    const QFileInfo info(m_path);
    const std::pair version(info.lastModified(), info.size());
    const QStringList servers = serverDigestsOf(file);
    const bool isEdited = std::exchange(m_servers, servers) != servers;
    m_isFirst = m_isFirst || isEdited;
    if (std::exchange(m_version, version) == version && !isEdited)
        return {};
    load();
    return m_content;
}

void SilenceBridge::load()
{
    const Result<QJsonObject> read = readAlertFile(m_path);
    QJsonObject stored = read ? read.value() : QJsonObject();
    const QStringList servers = stored.value(u"servers").toVariant().toStringList();
    m_isForeign = !servers.isEmpty() && std::ranges::find_first_of(servers, m_servers) == servers.end();
    if (m_isForeign)
        stored = {};
    m_content = AlertSilences::from(stored);
    m_folders = stored.value(u"folders").toVariant().toStringList();
}

void SilenceBridge::write(const AlertSilences &all, const QString &folder, bool hasChannels, bool hasNews,
                          const QDateTime &now)
{
    constexpr qsizetype MostFolders = 20;
    const bool mayReplace = std::exchange(m_isFirst, false) || hasNews;
    if (m_path.isEmpty() || (m_isForeign && !mayReplace))
        return;
    const bool isUnlisted = hasChannels && !m_folders.contains(folder);
    if (!isUnlisted && (m_content == all || !m_content.merge(all, now)))
        return;
    QDir().mkpath(QFileInfo(m_path).path());
    const auto lock = FileLock::take(m_path + u".edit"_s, 1s);
    load();
    m_content.merge(all, now);
    m_folders.removeAll(folder);
    m_folders = (m_folders << folder).mid(std::max<qsizetype>(0, m_folders.size() - MostFolders));
    QJsonObject stored = m_content.stored();
    stored.insert(u"servers", QJsonArray::fromStringList(m_servers));
    stored.insert(u"folders", QJsonArray::fromStringList(m_folders));
    m_isForeign = false;
    std::ignore = writeAlertFile(m_path, stored); // the silences' own file reports a disk that cannot be written
}

} // namespace rollcall
