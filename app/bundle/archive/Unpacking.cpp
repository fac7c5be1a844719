// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/Unpacking.h"

#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/SafePath.h"
#include "logs/PackedBlocks.h"

#include <archive.h>
#include <archive_entry.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto TooLargeUnpacked = "it is too large when unpacked"_L1;

class BlocksDevice final : public ContentDevice
{
public:
    BlocksDevice(std::shared_ptr<const PackedBlocks> blocks, qint64 size)
        : ContentDevice(size), m_blocks(std::move(blocks))
    {}

private:
    qint64 next(char *data, qint64 most) override
    {
        if (m_rest.isEmpty())
            m_rest = m_block = m_blocks->at(m_next++);
        const qint64 size = std::min<qint64>(most, m_rest.size());
        std::copy_n(m_rest.data(), size, data);
        m_rest = m_rest.sliced(size);
        return size;
    }

    std::shared_ptr<const PackedBlocks> m_blocks;
    std::size_t m_next = 0;
    QByteArray m_block;
    QByteArrayView m_rest;
};

/// libarchive on a device.
struct PackedStream
{
    PackedStream(QIODevice &from, bool mayBeTar) : device(from)
    {
        // Not "all": some filters run other programs.
        for (const auto support :
             {archive_read_support_filter_gzip, archive_read_support_filter_bzip2, archive_read_support_filter_xz,
              archive_read_support_filter_zstd, archive_read_support_format_zip_streamable,
              archive_read_support_format_raw, archive_read_support_format_empty})
            support(handle.get());
        if (mayBeTar)
            archive_read_support_format_tar(handle.get());
    }

    bool open()
    {
        const auto read = [](archive *, void *self, const void **data) -> la_ssize_t {
            auto &stream = *static_cast<PackedStream *>(self);
            stream.chunk = stream.device.read(PackedBlocks::UsualSize);
            *data = stream.chunk.constData();
            return stream.chunk.size();
        };
        return archive_read_open(handle.get(), this, nullptr, read, nullptr) == ARCHIVE_OK;
    }

    Error error() const
    {
        return {u"bundle.malformed"_s,
                u"it is damaged or encrypted (%1)"_s.arg(QString::fromUtf8(archive_error_string(handle.get())))};
    }

    QIODevice &device;
    QByteArray chunk;
    std::unique_ptr<archive, decltype(&archive_read_free)> handle{archive_read_new(), archive_read_free};
};

/// A log that begins with a hole passes for an empty tar archive.
bool beginsWithHole(const ReadableFile &packed)
{
    const auto device = packed.open();
    if (!device)
        return false;
    PackedStream stream(*device.value(), false);
    archive_entry *entry = nullptr;
    char first = 1;
    return stream.open() && archive_read_next_header(stream.handle.get(), &entry) == ARCHIVE_OK &&
           archive_read_data(stream.handle.get(), &first, 1) == 1 && first == 0;
}

} // namespace

bool Unpacking::isPacked(const QByteArray &start)
{
    return start.mid(257, 5) == "ustar" ||
           std::ranges::any_of(std::array{"PK\3\4", "\x1f\x8b", "BZh", "\3757zXZ", "\x28\xb5\x2f\xfd"},
                               [&start](const char *magic) { return start.startsWith(magic); });
}

Result<void> Unpacking::keep(const std::function<qint64(char *, qint64)> &read, ReadableFile &file, qint64 limit)
{
    const auto blocks = std::make_shared<PackedBlocks>();
    QByteArray chunk(PackedBlocks::UsualSize, Qt::Uninitialized);
    for (qint64 count = 0; (count = read(chunk.data(), chunk.size())) > 0; file.size += count) {
        if ((m_unpacked += count) > limit || m_memory + blocks->memory() > qint64{1} << 30 || m_isCancelled)
            return Error{u"bundle.too_large"_s, TooLargeUnpacked};
        // What is unpacked must leave room for reading it.
        if (!hasMemoryForInput(m_memory + blocks->memory()))
            return Error{u"bundle.too_large"_s, OutOfMemory};
        blocks->append(QByteArrayView(chunk).first(count));
    }
    m_memory += blocks->memory();
    file.open = [blocks, size = file.size] {
        return std::unique_ptr<QIODevice>(std::make_unique<BlocksDevice>(blocks, size));
    };
    return {};
}

Result<void> Unpacking::unpack(const ReadableFile &packed, bool mayBeArchive, std::vector<ReadableFile> &files)
{
    const bool mayBeTar = !beginsWithHole(packed);
    const auto device = packed.open();
    if (!device)
        return device.error();
    PackedStream stream(*device.value(), mayBeTar);
    if (!stream.open())
        return stream.error();
    m_packed += packed.size;
    const qint64 limit = limitFor(m_packed);
    archive *const handle = stream.handle.get();
    archive_entry *entry = nullptr;
    for (int status = 0; (status = archive_read_next_header(handle, &entry)) != ARCHIVE_EOF;) {
        if (status < ARCHIVE_WARN || status == ARCHIVE_RETRY)
            return stream.error();
        const bool isArchive = archive_format(handle) != ARCHIVE_FORMAT_RAW;
        if (isArchive && !mayBeArchive)
            return Error{u"bundle.too_deep"_s, u"archives are nested more than once; unpack it first"_s};
        if (++m_files > MostFiles || archive_entry_size(entry) > limit - m_unpacked)
            return Error{u"bundle.too_large"_s, TooLargeUnpacked};
        if (archive_entry_filetype(entry) != AE_IFREG)
            continue;
        ReadableFile file;
        if (isArchive)
            file.path = safePath(QString::fromUtf8(archive_entry_pathname(entry)).replace(u'\\', u'/'));
        la_ssize_t count = 0;
        const auto read = [&](char *data, qint64 most) {
            return count = archive_read_data(handle, data, std::size_t(most));
        };
        if (Result<void> stored = keep(read, file, limit); !stored)
            return stored;
        files.push_back(std::move(file));
        if (count < 0)
            return stream.error();
    }
    return {};
}

} // namespace rollcall
