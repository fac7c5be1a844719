// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/BundleLogs.h"

#include "base/TypedText.h"
#include "bundle/archive/ContentDevice.h"
#include "bundle/findings/BundleAccessLogs.h"
#include "bundle/findings/BundleFacts.h"
#include "logs/LogIndexer.h"

#include <QFile>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool looksLikeLog(const BundleContent &content, const QString &path)
{
    const auto device = content.open(path);
    const QByteArray start = device ? device.value()->read(PackedBlocks::UsualSize) : QByteArray();
    bool isLog = false;
    LogSplitter splitter(QDateTime::currentMSecsSinceEpoch(), [&isLog](QByteArrayView, const LogLine &line, quint32) {
        isLog = isLog || line.level == LogLine::Level::Fatal || line.message.startsWith("gitlab preinstall:") ||
                (line.at != 0 &&
                 (line.status != 0 || line.level != LogLine::Level::Unknown || line.form != LogLine::Form::Text));
    });
    splitter.take(start);
    splitter.finish();
    return isLog && LogSplitter::isText(start);
}

/// Whether the prefixes of a loose file tell more than its name. Containers have the same name on every machine.
bool isNamedByPrefixes(const QByteArray &start, bool isAlone)
{
    std::set<QByteArray> hosts;
    std::set<QByteArray> paths;
    int entries = 0;
    int prefixed = 0;
    LogSplitter splitter(QDateTime::currentMSecsSinceEpoch(), [&](QByteArrayView, const LogLine &line, quint32) {
        ++entries;
        prefixed += line.origin.host.isEmpty() && line.origin.path.isEmpty() ? 0 : 1;
        if (!line.origin.host.isEmpty())
            hosts.insert(line.origin.host);
        else if (!line.origin.path.isEmpty())
            paths.insert(line.origin.path);
    });
    splitter.take(start);
    splitter.finish();
    for (const QByteArray &path : paths)
        hosts.insert(nodeOfPath(QString::fromUtf8(path)).toUtf8());
    // A rare line that only looks prefixed must not name the node.
    return start.startsWith("[pod/") || (hosts.size() > (isAlone ? 0U : 1U) && 10 * prefixed > entries);
}

QString whyNoLog(const BundleContent &content, const QString &path)
{
    static const QRegularExpression local(uR"((?m)(?:^|[,;"\t])(\d\d?[./]\d\d?[./]\d{2,4} \d\d?:\d\d[\d:.]*))"_s);
    const auto device = content.open(path);
    const QByteArray start = device ? device.value()->read(4096) : QByteArray();
    if (!LogSplitter::isText(start))
        return NotUtf8;
    const QString time = local.match(QString::fromUtf8(start)).captured(1);
    return time.isEmpty()
               ? u"not recognised as a log"_s
               : u"not recognised as a log; if it is one, save times such as %1 as YYYY-MM-DD hh:mm:ss"_s.arg(time);
}

std::vector<const BundleFile *> logsAmong(const BundleContent &content, const BundleLayout &layout, BundleFacts &facts)
{
    QStringList &skipped = facts.skipped;
    std::vector<const BundleFile *> logs;
    for (const BundleFile &file : content.files()) {
        if (!file.hasContent() || facts.notLogs.contains(file.path) || layout.ownerOfLog(file).isEmpty())
            continue;
        const bool isAudit = file.path.section(u'/', -1).startsWith("audit."_L1) && content.files().size() > 1;
        if (!isAudit &&
            (BundleLayout::isNamedLikeLog(file.path) || (!layout.isBundle() && looksLikeLog(content, file.path))))
            logs.push_back(&file);
        else if (isAudit)
            skipped.append(file.path + u": an audit log"_s);
        else if (!layout.isBundle() && !layout.isPacket() && !file.path.endsWith(".yaml"_L1) &&
                 file.path.section(u'/', -1) != "config.json"_L1)
            skipped.append(file.path + u": "_s + whyNoLog(content, file.path));
    }
    // Of an entry that stands in several files, the server's own log is quoted.
    std::stable_partition(logs.begin(), logs.end(), [](const BundleFile *file) {
        return !file->path.contains("journal"_L1) && !file->path.contains("/host/"_L1);
    });
    return logs;
}

} // namespace

void readLogs(const BundleContent &content, const BundleLayout &layout, const QMap<QString, QString> &hosts,
              ReadProgress &progress, BundleFacts &facts)
{
    constexpr qint64 PreviewSize = 2'000'000;
    constexpr qint64 LargeFile = 8'000'000;
    constexpr int MostKeptOpen = 100;
    const std::vector<const BundleFile *> logs = logsAmong(content, layout, facts);
    qint64 total = 1;
    for (const BundleFile *file : logs)
        total += file->size;
    LogIndexer indexer({.hosts = hosts,
                        .latest = facts.at.isValid() ? facts.at.toMSecsSinceEpoch() : 0,
                        .usesKnownCauses = progress.usesKnownCauses});
    qint64 done = 0;
    int keptOpen = 0;
    const auto read = [&](const BundleFile &file) -> QString {
        const auto device = content.open(file.path);
        if (!device)
            return device.error().message;
        QByteArray chunk = device.value()->read(PackedBlocks::UsualSize);
        if (!LogSplitter::isText(chunk))
            return NotUtf8;
        if (const qint64 start = accessLogStart(chunk); start > 0)
            facts.accessLogs.emplace(start, file.path);
        const bool isByPrefix =
            !layout.isBundle() && !layout.isPacket() &&
            isNamedByPrefixes(chunk, logs.size() == 1 && (!file.path.contains(u'/') ||
                                                          nodeOfPath(file.path) != layout.ownerOfLog(file)));
        const QString owner = isByPrefix ? QString() : layout.ownerOfLog(file);
        indexer.beginFile(file.path, owner == LogIndexer::Unnamed && !layout.isBundle() ? hosts.value(owner) : owner);
        if (file.size >= LargeFile && !layout.isBundle() && qobject_cast<QFile *>(device.value().get()) &&
            ++keptOpen <= MostKeptOpen) {
            if (auto again = content.open(file.path))
                indexer.referTo(std::make_shared<const SharedLogFile>(std::move(again).value()));
        }
        for (; !chunk.isEmpty() && !progress.isCancelled; chunk = device.value()->read(PackedBlocks::UsualSize)) {
            if (!indexer.take(chunk))
                return indexer.limitReached();
            if (std::exchange(done, done + chunk.size()) < PreviewSize && done >= PreviewSize)
                progress.setPreview(indexer.preview());
            progress.percent = int(std::min<qint64>(100 * done / total, 100));
        }
        return hasFailed(*device.value()) ? u"it is damaged"_s : QString();
    };
    for (const BundleFile *file : logs) {
        if (const QString fault = read(*file); !fault.isEmpty())
            facts.unread.append(file->path + u": "_s + fault);
    }
    facts.logs = indexer.finish();
}

} // namespace rollcall
