// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryFolders.h"

#include "history/StoredHistory.h"
#include "history/recording/RecordingQueries.h"
#include "platform/SavedFile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace rollcall::historyfolders {

using namespace Qt::StringLiterals;

namespace {

const QString &noteName()
{
    static const QString The = u"cluster.json"_s;
    return The;
}

QString shortHash(const QString &text)
{
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex().left(8));
}

QJsonObject noteOfFolder(const QString &folder)
{
    QFile file(QDir(folder).filePath(noteName()));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    return QJsonDocument::fromJson(file.read(qint64(64) * 1024)).object();
}

/// The path of the cluster file that the folder belongs to; empty if it has no owner yet.
QString ownerOf(const QString &folder)
{
    return noteOfFolder(folder).value(u"path"_s).toString();
}

/// Notes the owner in the folder. If that fails, the folder is found again like that of a moved file.
void claim(const QString &folder, const QString &path, const QString &name)
{
    QJsonObject note = noteOfFolder(folder);
    QString known = note.value(u"name").toString();
    if (note.value(u"path") == path && known == name)
        return;
    if (known.isEmpty()) // earlier releases noted none
        known = recording::lastClusterFile(storedhistory::recordingIn(folder)).value_or(ClusterFile()).name;
    if (!known.isEmpty() && known != name) {
        QJsonObject former = note.value(u"formerNames").toObject();
        former.insert(known, QDateTime::currentMSecsSinceEpoch());
        note.insert(u"formerNames", former);
    }
    note.insert(u"path", path);
    note.insert(u"name", name);
    constexpr auto OwnerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
    if (!QFileInfo::exists(folder) && QDir().mkpath(folder))
        QFile::setPermissions(folder, OwnerOnly | QFileDevice::ExeOwner);
    std::ignore = savePrivateFile(QDir(folder).filePath(noteName()), QJsonDocument(note).toJson());
}

QSet<QString> serverAddressesOf(const ClusterFile &file)
{
    QSet<QString> addresses;
    if (const auto &pods = file.kubernetes)
        addresses.insert(u"%1 %2 %3"_s.arg(pods->context, pods->space, pods->selector));
    else // private addresses repeat behind different jump hosts
        for (const Node &node : file.nodes)
            addresses.insert(u"%1 %2 %3"_s.arg(file.jumpHost, node.url.authority(), node.connectTo));
    if (!file.publicUrl.isEmpty())
        addresses.insert(file.publicUrl.authority());
    return addresses;
}

enum class FolderMatch { None, Doubtful, Name, Servers, NameAndServers };

/// The recording says what was last watched, also in the folders of earlier releases. Without it, the name decides.
FolderMatch matchOfFolder(const QString &folder, const ClusterFile &file, bool isNamedAfterIt)
{
    const std::optional<ClusterFile> watched = recording::lastClusterFile(storedhistory::recordingIn(folder));
    if (!watched)
        return isNamedAfterIt ? FolderMatch::Name : FolderMatch::None;
    const QSet<QString> former = serverAddressesOf(*watched);
    const qsizetype shared = serverAddressesOf(file).intersect(former).size();
    if (shared > 0 && watched->name == file.name)
        return FolderMatch::NameAndServers;
    // Tunnels give different clusters the same addresses, and a missing folder may only be unmounted.
    const bool mayBeAnother = watched->publicUrl != file.publicUrl || !QFileInfo(ownerOf(folder)).dir().exists();
    if (2 * shared > former.size() && !mayBeAnother)
        return FolderMatch::Servers;
    return shared > 0 || watched->name == file.name ? FolderMatch::Doubtful : FolderMatch::None;
}

} // namespace

QString ofName(const QString &root, const QString &cluster)
{
    QString readable;
    for (const QChar c : cluster.left(40))
        readable += c.isLetterOrNumber() && c.unicode() < 128 ? c.toLower() : u'-';
    return QDir(root).filePath(readable + u'-' + shortHash(cluster));
}

QString existingOfFile(const QString &root, const ClusterFile &file, const QString &path)
{
    const QFileInfoList folders = QDir(root).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    for (const QFileInfo &folder : folders) {
        if (!path.isEmpty() && ownerOf(folder.filePath()) == path)
            return folder.filePath();
    }
    QString found;
    std::pair<FolderMatch, QDateTime> best;
    for (const QFileInfo &each : folders) {
        const QString folder = each.filePath();
        // A move may leave a link behind.
        if (const QFileInfo owner(ownerOf(folder)); owner.exists() && owner.canonicalFilePath() != path)
            continue;
        const std::pair rank(matchOfFolder(folder, file, folder.startsWith(ofName(root, file.name))),
                             QFileInfo(storedhistory::incidentsIn(folder)).lastModified());
        if (rank.first > FolderMatch::Doubtful && rank > best) {
            best = rank;
            found = folder;
        }
    }
    return found;
}

QString ofFile(const QString &root, const ClusterFile &file, const QString &path)
{
    QString folder = existingOfFile(root, file, path);
    if (folder.isEmpty()) {
        folder = ofName(root, file.name);
        // Another process may have just made the folder for the same file.
        while (QFileInfo::exists(folder) && !QDir(folder).isEmpty() && ownerOf(folder) != path)
            folder += u'-' + shortHash(path);
    }
    claim(folder, path, file.name);
    return folder;
}

QString leftBehind(const QString &folder, const ClusterFile &file)
{
    if (ownerOf(folder).isEmpty())
        return {};
    for (const QFileInfo &other : QFileInfo(folder).dir().entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const QString owner = ownerOf(other.filePath());
        if (other != QFileInfo(folder) && !owner.isEmpty() && !QFileInfo::exists(owner) &&
            matchOfFolder(other.filePath(), file, false) != FolderMatch::None)
            return u"%1 may be an earlier history of this cluster: to continue it, move the cluster file back to %2; otherwise move that folder away"_s
                .arg(other.filePath(), owner);
    }
    return {};
}

QMap<QString, qint64> clusterNames(const QString &folder)
{
    const QJsonObject note = noteOfFolder(folder);
    const QJsonObject former = note[u"formerNames"].toObject();
    QMap<QString, qint64> names;
    for (const QString &name : former.keys())
        names.insert(name, former[name].toInteger());
    if (note.contains(u"name"))
        names.insert(note[u"name"].toString(), std::numeric_limits<qint64>::max());
    return names;
}

} // namespace rollcall::historyfolders
