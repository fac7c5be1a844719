// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QIODevice>
#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>

namespace rollcall {

/// A file that can be read from its start, any number of times.
struct ReadableFile
{
    QString path;
    qint64 size = 0;
    std::function<Result<std::unique_ptr<QIODevice>>()> open;
};

/// Unpacks tar, ZIP, gzip, bzip2, xz and zstd into memory. The limits hold for all calls together.
class Unpacking
{
public:
    static constexpr std::size_t MostFiles = 20'000;
    static constexpr qint64 MostUnpacked = qint64{4} << 30;

    explicit Unpacking(const std::atomic<bool> &isCancelled) : m_isCancelled(isCancelled) {}

    /// Logs shrink to about a tenth, an archive that is made to fill disks to a thousandth.
    static qint64 limitFor(qint64 packed) { return std::clamp(200 * packed, qint64{256} << 20, MostUnpacked); }
    static bool isPacked(const QByteArray &start);
    /// Appends the files; one with an empty path if it was only compressed. After an error, those read so far stay.
    Result<void> unpack(const ReadableFile &packed, bool mayBeArchive, std::vector<ReadableFile> &files);
    /// Makes what can be read only once the content of `file`.
    Result<void> keep(const std::function<qint64(char *, qint64)> &read, ReadableFile &file,
                      qint64 limit = MostUnpacked);

private:
    const std::atomic<bool> &m_isCancelled;
    qint64 m_packed = 0;
    qint64 m_unpacked = 0;
    qint64 m_memory = 0;
    std::size_t m_files = 0;
};

} // namespace rollcall
