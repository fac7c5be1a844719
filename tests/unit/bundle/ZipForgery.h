// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QtEndian>
#include <vector>
#include <zlib.h>

namespace rollcall::test {

/// Writes ZIP archives as no library would.
struct ForgedEntry
{
    QByteArray name;
    QByteArray content;
    bool isDeflated = false;
    quint32 mode = 0100644;
    quint16 flags = 0;
    quint16 method = 0xffff; ///< another one than the content has
    qint64 size = -1;        ///< another one than the content has
    int sharedWith = -1;     ///< uses the bytes of that entry
    quint32 checksum = 0;    ///< another one than the content has
};

inline QByteArray little(quint64 value, int size)
{
    QByteArray bytes;
    for (int i = 0; i < size; ++i)
        bytes += static_cast<char>(value >> (8 * i));
    return bytes;
}

inline QByteArray deflated(const QByteArray &content)
{
    // Without the header and checksum of zlib's own format, and the length that Qt puts in front.
    return qCompress(content, 9).mid(6).chopped(4);
}

inline QByteArray forgedZip(const std::vector<ForgedEntry> &entries, const QByteArray &comment = {})
{
    QByteArray archive;
    QByteArray directory;
    std::vector<qsizetype> places;
    QByteArray packed;
    quint32 realSum = 0;
    for (const ForgedEntry &entry : entries) {
        // Many files may share one content.
        if (&entry == &entries.front() || entry.content.constData() != (&entry - 1)->content.constData()) {
            const auto *bytes = reinterpret_cast<const Bytef *>(entry.content.constData());
            packed = entry.isDeflated ? deflated(entry.content) : entry.content;
            realSum = static_cast<quint32>(crc32(0, bytes, static_cast<uInt>(entry.content.size())));
        }
        const quint32 sum = entry.checksum != 0 ? entry.checksum : realSum;
        const quint16 method = entry.method != 0xffff ? entry.method : entry.isDeflated ? 8 : 0;
        const auto size = static_cast<quint64>(entry.size >= 0 ? entry.size : entry.content.size());
        QByteArray common = little(20, 2) + little(entry.flags, 2) + little(method, 2);
        common += little(0, 2) + little(0x21, 2) + little(sum, 4) + little(static_cast<quint64>(packed.size()), 4) +
                  little(size, 4);
        places.push_back(entry.sharedWith >= 0 ? places[static_cast<size_t>(entry.sharedWith)] : archive.size());
        if (entry.sharedWith < 0)
            archive += "PK\3\4" + common + little(quint64(entry.name.size()), 2) + little(0, 2) + entry.name + packed;
        directory += "PK\1\2" + little(3 << 8 | 20, 2) + common + little(static_cast<quint64>(entry.name.size()), 2);
        directory += little(0, 8) + little(quint64{entry.mode} << 16, 4) +
                     little(static_cast<quint64>(places.back()), 4) + entry.name;
    }
    const qsizetype at = archive.size();
    archive += directory;
    archive += "PK\5\6" + little(0, 4) + little(entries.size(), 2) + little(entries.size(), 2);
    archive += little(static_cast<quint64>(directory.size()), 4) + little(static_cast<quint64>(at), 4);
    return archive + little(static_cast<quint64>(comment.size()), 2) + comment;
}

} // namespace rollcall::test
