// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/access/LogGrowth.h"

#include "logs/LogTime.h"
#include "platform/OpenFile.h"

#include <QDir>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Nothing if it is not the cursor's file.
std::optional<LogGrowth::Piece> pieceAfter(const OpenFile &opened, const LogCursor &cursor, qint64 most)
{
    QFile file;
    if (!opened || !file.open(opened.descriptor(), QFile::ReadOnly | QFile::Unbuffered) || file.isSequential())
        return std::nullopt;
    const auto part = [&file](qint64 from, qint64 to) { return file.seek(from) ? file.read(to - from) : QByteArray(); };
    const auto markAt = [&part](qint64 offset) { return part(std::max<qint64>(0, offset - 256), offset); };
    const qint64 size = file.size();
    if (size < cursor.offset || markAt(cursor.offset) != cursor.mark)
        return std::nullopt;
    const qint64 from = std::max(cursor.offset, size - most);
    return LogGrowth::Piece{cursor.offset,
                            from,
                            part(from, size),
                            {size, markAt(size)},
                            file.fileTime(QFile::FileModificationTime).toMSecsSinceEpoch()};
}

} // namespace

bool LogGrowth::isCut() const
{
    return std::ranges::any_of(pieces, [](const Piece &piece) { return piece.from != piece.wanted; });
}

LogGrowth LogGrowth::ofFile(const QString &path, const LogCursor &cursor, qint64 most)
{
    const OpenFile file = OpenFile::forReading(path);
    if (!file)
        return {.failure = errno == EACCES ? AccessFact::Status::NoAccess : AccessFact::Status::NotFound};
    if (!fileStatus(file.descriptor()).value_or(FileStatus()).isRegular)
        return {.failure = AccessFact::Status::NotFound};
    LogGrowth growth{.zone = QDateTime::currentDateTime().offsetFromUtc() / 60};
    const auto add = [&](const OpenFile &each, const LogCursor &after) {
        const std::optional<Piece> piece = pieceAfter(each, after, most);
        if (piece)
            growth.pieces.push_back(*piece);
        return piece.has_value();
    };
    if (add(file, cursor))
        return growth;
    const QFileInfo name(path);
    for (const QFileInfo &old :
         name.dir().entryInfoList({name.completeBaseName() + u'*'}, QDir::Files, QDir::Time).mid(0, 8)) {
        if (add(OpenFile::forReading(old.filePath()), cursor))
            break;
    }
    add(file, {});
    return growth;
}

LogGrowth LogGrowth::ofOutput(QByteArrayView output, bool isStamped)
{
    const auto takeHead = [&output] {
        const qsizetype length = output.indexOf('\n') + 1;
        return std::exchange(output, output.sliced(length))
            .first(std::min<qsizetype>(length, 200))
            .toByteArray()
            .trimmed()
            .split(' ');
    };
    const QByteArrayList now = takeHead();
    LogGrowth growth{.isStamped = isStamped,
                     .hostTime = qint64{now.front().toUInt()} * 1000,
                     .zone = logtime::zoneOf(now.back()).value_or(0)};
    if (isStamped)
        growth.pieces.push_back({.text = output.toByteArray()});
    while (!isStamped && !output.isEmpty() && growth.pieces.size() < 2) {
        const QByteArrayList head = takeHead();
        const qint64 from = head.value(1).toLongLong();
        const qint64 to = head.value(2).toLongLong();
        if (head.size() != 5 || from < 0 || to < from || to - from > output.size())
            break; // it was rotated meanwhile, which the next reading finds
        growth.pieces.push_back({head[0].toLongLong(),
                                 from,
                                 output.first(to - from).toByteArray(),
                                 {to, head[4]},
                                 qint64{head[3].toUInt()} * 1000});
        output = output.sliced(to - from);
    }
    if (growth.hostTime == 0 || growth.pieces.empty())
        growth.failure = AccessFact::Status::Failed;
    return growth;
}

} // namespace rollcall
