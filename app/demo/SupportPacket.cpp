// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/SupportPacket.h"

#include <QString>
#include <zip.h>
#include <zlib.h>

namespace rollcall::demo {

namespace {

/// Protocol buffers: a field with a number, and one with bytes.
QByteArray varint(quint64 value)
{
    QByteArray bytes;
    for (; value > 127; value >>= 7)
        bytes += static_cast<char>((value & 127) | 128);
    return bytes + static_cast<char>(value);
}
QByteArray field(int number, quint64 value)
{
    return varint(quint64(number) << 3) + varint(value);
}
QByteArray field(int number, const QByteArray &bytes)
{
    return varint((quint64(number) << 3) | 2) + varint(quint64(bytes.size())) + bytes;
}

QByteArray gzipped(const QByteArray &plain)
{
    z_stream stream{};
    constexpr int WithGzipHeader = 15 + 16;
    deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, WithGzipHeader, 8, Z_DEFAULT_STRATEGY);
    QByteArray out(qsizetype(deflateBound(&stream, uLong(plain.size()))), Qt::Uninitialized);
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(plain.constData())); // zlib does not write to it
    stream.avail_in = uInt(plain.size());
    stream.next_out = reinterpret_cast<Bytef *>(out.data());
    stream.avail_out = uInt(out.size());
    deflate(&stream, Z_FINISH);
    out.truncate(qsizetype(stream.total_out));
    deflateEnd(&stream);
    return out;
}

} // namespace

QByteArray zipOf(const std::vector<std::pair<QByteArray, QByteArray>> &files)
{
    zip_source_t *memory = zip_source_buffer_create(nullptr, 0, 0, nullptr);
    zip_source_keep(memory); // closing the archive gives up one reference
    zip_t *archive = zip_open_from_source(memory, ZIP_TRUNCATE, nullptr);
    for (const auto &[name, content] : files) {
        zip_source_t *source = zip_source_buffer(archive, content.constData(), zip_uint64_t(content.size()), 0);
        zip_file_add(archive, name.constData(), source, ZIP_FL_ENC_UTF_8);
    }
    zip_close(archive);
    zip_source_open(memory);
    zip_source_seek(memory, 0, SEEK_END);
    QByteArray bytes(qsizetype(zip_source_tell(memory)), Qt::Uninitialized);
    zip_source_seek(memory, 0, SEEK_SET);
    zip_source_read(memory, bytes.data(), zip_uint64_t(bytes.size()));
    zip_source_close(memory);
    zip_source_free(memory);
    return bytes;
}

QByteArray profileOf(const QByteArray &type, const QByteArray &unit, const QByteArray &function, quint32 value)
{
    // The numbers are those of google/pprof's profile.proto; strings are referred to by their place in the table.
    QByteArray profile = field(1, field(1, quint64{1}) + field(2, quint64{2}));
    profile += field(2, field(1, varint(1)) + field(2, varint(value)));
    profile += field(4, field(1, quint64{1}) + field(4, field(1, quint64{1})));
    profile += field(5, field(1, quint64{1}) + field(2, quint64{3}));
    for (const QByteArray &text : {QByteArray(), type, unit, function})
        profile += field(6, text);
    return gzipped(profile);
}

} // namespace rollcall::demo
