// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/OngoingWork.h"

#include "base/JsonReading.h"
#include "base/Url.h"
#include "cluster/RuleSettings.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PlannedWorkJson.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QUuid>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int Schema = 1;
constexpr qint64 LargestFile = qint64{8} * 1024 * 1024;
constexpr qsizetype MostFiles = 64;
const QString ServerPrefix = u"database "_s;
const QString Suffix = u".work.json"_s;

/// The same for two files that name a node differently.
QString placeOf(const ClusterFile &file, std::size_t node)
{
    const TargetSettings settings = file.settings(TargetId{static_cast<int>(node)});
    const int port = httpPortOf(settings.url);
    return u"%1://%2:%3 %4"_s.arg(settings.url.scheme(), settings.url.host().toLower(), QString::number(port),
                                  settings.connectTo.toLower());
}

QString serverPlaceOf(const ClusterFile &file, std::size_t server)
{
    return ServerPrefix + placeOf(file, file.databaseId(server).index());
}

/// The same work with other names for its nodes. Those without one are left out.
PlannedWork renamed(PlannedWork work, const QMap<QString, QString> &names)
{
    for (std::vector<PlannedWork::Work> *works : {&work.works, &work.drains}) {
        std::erase_if(*works, [&names](const PlannedWork::Work &each) { return !names.contains(each.node); });
        for (PlannedWork::Work &each : *works)
            each.node = names[each.node];
    }
    return work;
}

/// The names of the nodes and database servers by their places.
QMap<QString, QString> namesOf(const ClusterFile &file)
{
    QMap<QString, QString> names;
    if (file.kubernetes) // pods of other clusters may have the same names
        return {{placeOf(file, file.workloadId().index()), file.targetName(file.workloadId())}};
    for (std::size_t i = 0; i < file.nodes.size(); ++i)
        names.insert(placeOf(file, i), file.nodes[i].name);
    for (std::size_t i = 0; i < file.database.servers.size(); ++i)
        names.insert(serverPlaceOf(file, i), file.database.servers[i].name);
    return names;
}

bool isOfCluster(const QJsonObject &content, const QMap<QString, QString> &names)
{
    const QJsonArray places = content.value("nodes"_L1).toArray();
    return std::any_of(places.begin(), places.end(),
                       [&names](const auto &place) { return names.contains(place.toString()); });
}

/// Whoever gets the lock has found what an ended process left.
bool isLeftOver(const NamedFile &file)
{
    return !isLockedElsewhere(file.descriptor());
}

/// What an open file tells, if it counts: its process lives, or its procedure can still be resumed.
QJsonObject contentOf(const NamedFile &file)
{
    if (file.status().canOthersWrite())
        return {};
    QFile reader;
    if (!reader.open(file.descriptor(), QFile::ReadOnly, QFile::DontCloseHandle))
        return {};
    const QByteArray bytes = reader.read(LargestFile + 1);
    if (bytes.size() > LargestFile)
        return {};
    const Result<QJsonValue> parsed = json::parse(bytes);
    const QJsonObject content = parsed ? parsed.value().toObject() : QJsonObject();
    const bool counts = !isLeftOver(file) || QFileInfo::exists(content.value("journal"_L1).toString());
    return counts && content.value("schema"_L1) == Schema ? content : QJsonObject();
}

/// Newest first.
QFileInfoList filesIn(const QString &folder)
{
    if (folder.isEmpty())
        return {};
    return QDir(folder).entryInfoList({u'*' + Suffix}, QDir::Files, QDir::Time).mid(0, MostFiles);
}

/// Removes what ended processes left of this cluster, and whatever no longer counts. With `onlyOf`, it spares the
/// work of other journals.
void removeLeftOvers(const ClusterFile &file, const QString &folder, const QString &onlyOf)
{
    const QMap<QString, QString> names = namesOf(file);
    for (const QFileInfo &each : filesIn(folder)) {
        const Result<NamedFile> opened = NamedFile::open(each.filePath(), NamedFile::Links::Refused);
        // A file that was replaced since it was opened has lost its lock, though its process lives.
        if (!opened || !isLeftOver(opened.value()) ||
            fileStatus(opened.value().descriptor()).value_or(FileStatus{.isRemoved = true}).isRemoved)
            continue;
        const QJsonObject content = contentOf(opened.value());
        const bool isSpared =
            !onlyOf.isEmpty() && QFileInfo(content.value("journal"_L1).toString()) != QFileInfo(onlyOf);
        if (content.isEmpty() || (isOfCluster(content, names) && !isSpared))
            QFile::remove(each.filePath());
    }
}

Error unwritable(const QString &path)
{
    return {u"work.unwritable"_s, u"%1 cannot be written: %2"_s.arg(path, qt_error_string(errno))};
}

} // namespace

QString OngoingWork::usualFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/rollcall/work"_s;
}

Result<std::unique_ptr<OngoingWork>> OngoingWork::publish(const ClusterFile &file, const QString &folder,
                                                          const QString &journal, WorkTerms terms)
{
    if (!QDir().mkpath(folder) ||
        !QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        return unwritable(folder);
    std::unique_ptr<OngoingWork> work(
        new OngoingWork(folder + u'/' + QUuid::createUuid().toString(QUuid::WithoutBraces) + Suffix));
    work->m_journal = journal.isEmpty() ? QString() : QFileInfo(journal).absoluteFilePath();
    work->m_isRehearsal = terms.isRehearsal;
    if (file.kubernetes)
        work->m_places.insert(file.targetName(file.workloadId()), placeOf(file, file.workloadId().index()));
    for (std::size_t i = 0; i < file.nodes.size(); ++i)
        work->m_places.insert(file.nodes[i].name, placeOf(file, i));
    for (std::size_t i = 0; i < file.database.servers.size(); ++i)
        work->m_places.insert(file.database.servers[i].name, serverPlaceOf(file, i));
    if (const Result<void> written = work->update({}); !written)
        return written.error();
    removeLeftOvers(file, folder, terms.leavesOthers ? journal : QString());
    return work;
}

OngoingWork::~OngoingWork()
{
    if (m_file && !m_lasts)
        QFile::remove(m_path);
}

Result<void> OngoingWork::update(const PlannedWork &expectations, const QJsonObject &about)
{
    m_lasts = m_lasts && !expectations.isEmpty(); // for the old file, if this one cannot be written
    QJsonObject content = toJson(renamed(expectations, m_places));
    content.insert(u"schema"_s, Schema);
    content.insert(u"about"_s, about);
    QStringList nodes = m_places.values(); // only they identify a cluster, because two can share a database server
    nodes.removeIf([](const QString &place) { return place.startsWith(ServerPrefix); });
    content.insert(u"nodes"_s, QJsonArray::fromStringList(nodes));
    if (!m_journal.isEmpty())
        content.insert(m_isRehearsal ? u"rehearsal"_s : u"journal"_s, m_journal);
    // A new file that is locked before it has the name: who reads meets either the old one or this, each whole.
    const QString draft = m_path + u".new"_s;
    QFile::remove(draft);
    OpenFile file = OpenFile::createPrivate(draft);
    if (!file)
        return unwritable(draft);
    const QByteArray bytes = QJsonDocument(content).toJson(QJsonDocument::Compact);
    if (!tryLock(file.descriptor()) || !file.writeAll(bytes) || !commitFile(draft, m_path)) {
        const Error error = unwritable(m_path);
        QFile::remove(draft);
        return error;
    }
    m_file = std::move(file);
    m_lasts = !m_journal.isEmpty() && !m_isRehearsal && !expectations.isEmpty();
    return {};
}

std::vector<OngoingWork::Author> OngoingWork::authors(const ClusterFile &file, const QString &folder)
{
    std::vector<Author> found;
    const QFileInfoList files = filesIn(folder);
    if (files.isEmpty())
        return found;
    const QMap<QString, QString> names = namesOf(file);
    for (const QFileInfo &each : files) {
        QJsonObject content;
        bool isRunning = false;
        // A second time where it was replaced between the two looks.
        for (int i = 0; i < 2 && !isRunning; ++i) {
            if (const Result<NamedFile> opened = NamedFile::open(each.filePath(), NamedFile::Links::Refused)) {
                content = contentOf(opened.value());
                isRunning = !isLeftOver(opened.value());
            }
        }
        if (isOfCluster(content, names))
            found.push_back({content.value("journal"_L1).toString(content.value("rehearsal"_L1).toString()), isRunning,
                             renamed(plannedWorkFrom(content), names), content.value("about"_L1).toObject()});
    }
    return found;
}

PlannedWork OngoingWork::read(const ClusterFile &file, const QString &folder)
{
    PlannedWork all;
    for (Author &author : authors(file, folder)) {
        if (!author.isRunning)
            author.work.stop = author.isInForce(file, QDateTime::currentDateTimeUtc())
                                   ? evidenceFrom(author.about.value(StopIfEnded).toObject())
                                   : EvidencePtr();
        if (author.isRunning || !author.work.isEmpty())
            combine(all, author.work);
    }
    return all;
}

void OngoingWork::combine(PlannedWork &all, const PlannedWork &told)
{
    // Of two procedures, neither plans the downtime that they cause together.
    all.isRolling = all.isRolling || told.isRolling || (!all.isEmpty() && !told.isEmpty());
    all.works.insert(all.works.end(), told.works.begin(), told.works.end());
    all.drains.insert(all.drains.end(), told.drains.begin(), told.drains.end());
    all.isUpgrade = all.isUpgrade || told.isUpgrade;
    all.isRollback = all.isRollback || told.isRollback;
    if (told.reconfiguringUntil.isValid())
        all.reconfiguringUntil = told.reconfiguringUntil;
    if (!all.hold)
        all.hold = told.hold;
    if (!all.stop)
        all.stop = told.stop;
    if (!all.upgrade)
        all.upgrade = told.upgrade;
}

bool OngoingWork::Author::isInForce(const ClusterFile &file, const QDateTime &utc) const
{
    const auto lasts = [&utc](const PlannedWork::Work &each) { return utc < each.until; };
    return isRunning || std::ranges::any_of(work.works, lasts) || std::ranges::any_of(work.drains, lasts) ||
           (work.upgrade && utc < work.upgrade->since.addMSecs(file.rules->upgradeLimit.count()));
}

} // namespace rollcall
