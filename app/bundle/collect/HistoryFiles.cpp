// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/HistoryFiles.h"

#include "base/JournalEnding.h"
#include "base/Spreadsheet.h"
#include "base/Utc.h"
#include "bundle/collect/BundledJournal.h"
#include "bundle/findings/Readme.h"
#include "history/StoredHistory.h"
#include "history/recording/RecordedRound.h"
#include "history/recording/RecordingExport.h"
#include "history/recording/RecordingRedaction.h"
#include "history/recording/SharedRecording.h"
#include "incidents/IncidentJson.h"
#include "platform/PrivateFolder.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Status = BundleFile::Status;

constexpr std::size_t MostPoints = 200'000;
constexpr int MostIncidents = 5000;
constexpr qint64 LargestJournal = qint64{4} * 1024 * 1024;
constexpr int MostJournals = 50;
constexpr qint64 Day = qint64{24} * 3600 * 1000; ///< answers are not kept for longer

BundleFile describe(const QString &path, const QString &node = {})
{
    BundleFile file;
    file.path = path;
    file.node = node;
    file.source = u"history on this computer"_s;
    file.collectedAt = QDateTime::currentDateTimeUtc();
    return file;
}

BundleFile describePast(const HistoryTask &task, const QString &path)
{
    BundleFile file = describe(path);
    if (task.isMadeUp)
        file.source = MadeUpSource;
    return file;
}

void addMissing(Staging &staging, BundleFile file, const QString &reason)
{
    file.status = Status::Missing;
    file.reason = reason;
    staging.addMissing(std::move(file));
}

QByteArray isoOf(qint64 time)
{
    return QDateTime::fromMSecsSinceEpoch(time, Utc).toString(Qt::ISODate).toLatin1();
}

void addTrends(const HistoryTask &task)
{
    const Result<SeriesAnswer> trends =
        storedhistory::trends(task.folder, task.from.toMSecsSinceEpoch(), task.to.toMSecsSinceEpoch(), PointsOfASeries);
    if (!trends) {
        addMissing(*task.staging, describe(u"history/trends.csv"_s), trends.error().message);
        return;
    }
    addSeries(task, describePast(task, u"history/trends.csv"_s), trends.value());
}

void addIncidents(const HistoryTask &task)
{
    const Result<std::vector<Incident>> incidents = storedhistory::incidents(
        task.folder, task.from.toMSecsSinceEpoch(), task.to.toMSecsSinceEpoch(), MostIncidents);
    if (!incidents) {
        addMissing(*task.staging, describe(u"incidents.json"_s), incidents.error().message);
        return;
    }
    QJsonArray list;
    for (const Incident &incident : incidents.value()) {
        for (const Incident &row : incident.rows())
            list.append(toJson(row));
    }
    task.staging->add(describePast(task, u"incidents.json"_s),
                      QJsonDocument(QJsonObject{{u"cluster"_s, task.cluster}, {u"incidents"_s, list}}).toJson());
}

/// Copies the recording, as much of its end as fits. Empty if there is none.
QString exportFitting(const HistoryTask &task, const PrivateFolder &folder, qint64 mostBytes, QString &reason)
{
    QString path = folder.filePath(u"recording"_s);
    const QString recording = storedhistory::recordingIn(task.folder);
    const qint64 to = task.to.toMSecsSinceEpoch();
    qint64 from = task.from.toMSecsSinceEpoch();
    constexpr int MostAttempts = 4;
    for (int attempt = 0; attempt < MostAttempts && !*task.isCancelled; ++attempt) {
        ExportProgress progress;
        const Result<void> done = exportRecording(recording, path, from, to, progress);
        if (!done) {
            reason = done.error().message;
            return {};
        }
        const qint64 size = QFileInfo(path).size();
        if (size <= mostBytes)
            return path;
        reason = u"only the newest part, to keep the size limit"_s;
        const qint64 span = std::min(to - from, Day);
        from = to - qint64(double(span) * 0.8 * double(mostBytes) / double(size));
    }
    reason = *task.isCancelled ? u"cancelled"_s : u"too large for the size limit"_s;
    return {};
}

/// The bundle's own round as a recording. Empty if there is none, or it does not fit.
QString recordRound(const HistoryTask &task, const PrivateFolder &folder, QString &reason)
{
    if (!task.round || task.staging->mode() == RedactionMode::Identities)
        return {};
    QString path = folder.filePath(u"round"_s);
    const Result<void> written = task.round->appendTo(path);
    if (written && QFileInfo(path).size() <= task.mostBytes)
        return path;
    reason = written ? u"too large for the size limit"_s : written.error().message;
    return {};
}

void addRecording(const HistoryTask &task, QString &path, QString reason)
{
    BundleFile description = describe(u"recording/recording.rollcall"_s);
    if (!path.isEmpty()) {
        if (const Result<void> redacted = redactRecording(path, task.staging->redaction()); !redacted) {
            reason = redacted.error().message;
            path.clear();
        }
    }
    if (!path.isEmpty() && task.staging->mode() == RedactionMode::People) {
        const Result<qint64> hidden = hidePeopleInRecording(path, task.staging->pseudonyms(), *task.isCancelled);
        if (hidden) {
            description.hidden.identities = hidden.value();
        } else {
            reason = hidden.error().message;
            path.clear();
        }
    }
    QFile file(path);
    if (path.isEmpty() || !file.open(QIODevice::ReadOnly)) {
        addMissing(*task.staging, description, reason);
        return;
    }
    if (task.staging->mode() == RedactionMode::Identities) {
        BundleFile skipped = description;
        skipped.status = Status::Skipped;
        skipped.reason = u"left out, because names and addresses cannot be replaced in it"_s;
        task.staging->addMissing(std::move(skipped));
        return;
    }
    const auto writer = task.staging->create(description);
    constexpr qint64 Step = qint64{256} * 1024;
    while (!file.atEnd() && writer->write(file.read(Step))) {
    }
    writer->finish(reason.isEmpty() ? Status::Ok : Status::Partial, reason);
}

/// For a node that went down before the exported part of the recording begins: the minutes before its incident.
std::map<QString, QJsonObject> knownBeforeOutage(const HistoryTask &task, const QString &node,
                                                 const PrivateFolder &folder)
{
    const qint64 to = task.to.toMSecsSinceEpoch();
    const Result<std::vector<Incident>> incidents = storedhistory::incidents(task.folder, to - Day, to, MostIncidents);
    if (!incidents)
        return {};
    qint64 began = 0;
    for (const Incident &incident : incidents.value()) {
        if (incident.code == Code::NodeUnreachable &&
            std::ranges::count(incident.causes(), node, &TargetFault::target) > 0)
            began = std::max(began, incident.openedAt.toMSecsSinceEpoch());
    }
    constexpr qint64 Before = qint64{10} * 60 * 1000;
    const QString path = folder.filePath(u"outage"_s);
    ExportProgress progress;
    if (began == 0 || !exportRecording(storedhistory::recordingIn(task.folder), path, began - Before, began, progress))
        return {};
    return task.lastKnown(path, {node});
}

void addLastKnown(const HistoryTask &task, const QString &recording, const PrivateFolder *folder)
{
    std::map<QString, QJsonObject> known;
    if (!recording.isEmpty() && !task.silentNodes.isEmpty())
        known = task.lastKnown(recording, task.silentNodes);
    for (const QString &node : task.silentNodes) {
        const BundleFile description = describe(u"nodes/"_s % node % u"/last-known.json"_s, node);
        if (!known.contains(node) && folder != nullptr && !*task.isCancelled)
            known.merge(knownBeforeOutage(task, node, *folder));
        const auto found = known.find(node);
        if (found == known.end()) {
            addMissing(*task.staging, description,
                       u"the node does not answer, and no earlier answer is stored on this computer"_s);
            continue;
        }
        QJsonObject json = found->second;
        json.insert(u"note"_s, u"The node did not answer when this bundle was made. This is its last known state."_s);
        task.staging->add(description, QJsonDocument(json).toJson());
    }
}

/// The first entry of a journal has the plan, which names its cluster.
bool isOfCluster(const QByteArray &journal, const QString &cluster)
{
    const QJsonObject first = QJsonDocument::fromJson(journal.left(journal.indexOf('\n'))).object();
    return first.value("plan"_L1).toObject().value("cluster"_L1) == cluster;
}

void addJournals(const HistoryTask &task)
{
    const QDir folder(task.journals);
    const QFileInfoList files =
        folder.entryInfoList({u"*"_s % journals::Ending}, QDir::Files, QDir::Time); // newest first
    int count = 0;
    for (const QFileInfo &info : files) {
        if (info.lastModified() < task.from || ++count > MostJournals || *task.isCancelled)
            break;
        QFile file(info.filePath());
        if (!file.open(QIODevice::ReadOnly))
            continue;
        const QByteArray text = file.read(LargestJournal);
        if (!isOfCluster(text, task.cluster))
            continue;
        BundleFile description = describe(u"guide/"_s % info.fileName());
        description.source = u"journal of a guided procedure"_s;
        const QByteArray shown = bundledJournal(text, task.staging->redaction(), task.staging->pseudonyms());
        description.hidden.identities = shown.count("«hidden»") + shown.count("«left out»");
        task.staging->add(description, shown);
    }
}

} // namespace

void addSeries(const HistoryTask &task, const BundleFile &file, const SeriesAnswer &series)
{
    if (series.lines.empty() && !series.trouble.isEmpty())
        return addMissing(*task.staging, file, series.trouble);
    const auto writer = task.staging->create(file, task.mostBytes);
    writer->write("target,metric,time,minimum,mean,maximum\n");
    std::size_t points = 0;
    for (const SeriesLine &line : series.lines) {
        const QByteArray start = spreadsheetCell(line.key.target).toUtf8() + ',' + line.key.metric.toUtf8() + ',';
        QByteArray text;
        for (const SeriesPoint &point : line.points) {
            text += start + isoOf(point.at) + ',' + QByteArray::number(point.minimum, 'g', 8) + ',' +
                    QByteArray::number(point.mean, 'g', 8) + ',' + QByteArray::number(point.maximum, 'g', 8) + '\n';
        }
        writer->write(text);
        points += line.points.size();
        if (points > MostPoints || *task.isCancelled)
            break;
    }
    if (*task.isCancelled)
        writer->finish(Status::Partial, u"cancelled"_s);
    else if (points > MostPoints)
        writer->finish(Status::Partial, u"only some of the series, to keep the size limit"_s);
    else if (!series.trouble.isEmpty())
        writer->finish(Status::Partial, series.trouble);
    else
        writer->finish();
}

qint64 estimateHistory(const HistoryTask &task)
{
    constexpr qint64 TimeAndNumbers = 40;
    qint64 bytes = 0;
    if (const Result<SeriesAnswer> trends = storedhistory::trends(task.folder, task.from.toMSecsSinceEpoch(),
                                                                  task.to.toMSecsSinceEpoch(), PointsOfASeries)) {
        for (const SeriesLine &line : trends.value().lines)
            bytes += qint64(line.points.size()) * (line.key.target.size() + line.key.metric.size() + TimeAndNumbers);
    }
    const double days = double(task.from.msecsTo(task.to)) / Day;
    const auto recorded = double(QFileInfo(storedhistory::recordingIn(task.folder)).size());
    return std::min(bytes, task.mostBytes) + std::min(qint64(recorded * std::clamp(days, 0.0, 1.0)), task.mostBytes);
}

qint64 addHistory(const HistoryTask &task)
{
    if (!task.journals.isEmpty())
        addJournals(task);
    if (task.folder.isEmpty()) {
        addMissing(*task.staging, describe(u"history/trends.csv"_s),
                   u"this cluster was not watched in the window on this computer"_s);
    } else {
        addTrends(task);
        addIncidents(task);
    }
    const auto made = PrivateFolder::make(task.temporary, u".rollcall-recording"_s);
    if (!made) {
        addLastKnown(task, {}, nullptr);
        return 0;
    }
    const PrivateFolder &folder = *made.value();
    QString reason;
    const QString round = recordRound(task, folder, reason);
    QString recording;
    if (!task.folder.isEmpty()) {
        reason.clear();
        recording = exportFitting(task, folder, task.mostBytes - QFileInfo(round).size(), reason);
    }
    addLastKnown(task, recording, task.folder.isEmpty() ? nullptr : &folder);
    // The board ends with what the bundle saw, also if nobody was watching.
    if (!round.isEmpty() && recording.isEmpty()) {
        recording = round;
        if (!reason.isEmpty())
            reason.prepend(u"only the moment of the bundle: "_s);
    } else if (!round.isEmpty() && task.round->isNewsTo(recording) && !task.round->appendTo(recording)) {
        reason = u"without the moment of the bundle, which could not be written"_s;
    }
    if (!recording.isEmpty() || !reason.isEmpty())
        addRecording(task, recording, reason);
    return QFileInfo(recording).size();
}

} // namespace rollcall
