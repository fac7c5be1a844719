// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ZipWriter.h"

#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/Seal.h"

#include <QFile>
#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <zip.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// ISA-L packs logs ten times as fast as libzip's zlib, and nearly as small.
struct Deflater
{
    explicit Deflater(std::unique_ptr<QIODevice> from) : device(std::move(from))
    {
        isal_deflate_init(&stream);
        stream.level = 2;
        stream.level_buf = tables.data();
        stream.level_buf_size = quint32(tables.size());
    }

    std::unique_ptr<QIODevice> device;
    isal_zstream stream{};
    std::array<uchar, ISAL_DEF_LVL2_DEFAULT> tables{};
    QByteArray plain;
};

/// Gives one input, already compressed, to the library, which deletes this object.
struct ZipSource
{
    const ZipInput &input;
    std::unique_ptr<Deflater> deflater;
    qint64 size = input.size;
    quint32 crc = 0;
    zip_error_t error{};

    zip_int64_t fail(int code)
    {
        zip_error_set(&error, code, 0);
        return -1;
    }
    zip_int64_t read(uchar *data, zip_uint64_t most)
    {
        auto &[device, stream, tables, plain] = *deflater;
        stream.next_out = data;
        stream.avail_out = quint32(most);
        while (stream.avail_out > 0 && stream.internal_state.state != ZSTATE_END) {
            if (stream.avail_in == 0 && stream.end_of_stream == 0) {
                plain = device->read(qint64{1} << 16);
                stream.next_in = reinterpret_cast<uchar *>(plain.data());
                stream.avail_in = quint32(plain.size());
                stream.end_of_stream = plain.isEmpty() ? 1 : 0;
                crc = crc32_gzip_refl(crc, stream.next_in, stream.avail_in);
                size += plain.size();
            }
            if (hasFailed(*device) || isal_deflate(&stream) != COMP_OK)
                return fail(ZIP_ER_READ);
        }
        return stream.next_out - data;
    }
    zip_int64_t describe(void *data) const
    {
        auto *status = static_cast<zip_stat_t *>(data);
        zip_stat_init(status);
        status->size = static_cast<zip_uint64_t>(size);
        status->crc = crc; // the library asks again after reading
        status->comp_method = ZIP_CM_DEFLATE;
        status->valid = ZIP_STAT_SIZE | ZIP_STAT_CRC | ZIP_STAT_COMP_METHOD;
        return sizeof *status;
    }

    static zip_int64_t call(void *state, void *data, zip_uint64_t length, zip_source_cmd_t command)
    {
        auto *self = static_cast<ZipSource *>(state);
        switch (command) {
        case ZIP_SOURCE_SUPPORTS:
            return zip_source_make_command_bitmap(ZIP_SOURCE_OPEN, ZIP_SOURCE_READ, ZIP_SOURCE_CLOSE, ZIP_SOURCE_STAT,
                                                  ZIP_SOURCE_ERROR, ZIP_SOURCE_FREE, -1);
        case ZIP_SOURCE_OPEN:
            self->deflater = std::make_unique<Deflater>(self->input.open());
            self->size = self->crc = 0;
            return self->deflater->device != nullptr ? 0 : self->fail(ZIP_ER_OPEN);
        case ZIP_SOURCE_READ:
            return self->read(static_cast<uchar *>(data), length);
        case ZIP_SOURCE_CLOSE:
            self->deflater.reset();
            return 0;
        case ZIP_SOURCE_STAT:
            return self->describe(data);
        case ZIP_SOURCE_ERROR:
            return zip_error_to_data(&self->error, data, length);
        case ZIP_SOURCE_FREE:
            delete self;
            return 0;
        default:
            return self->fail(ZIP_ER_OPNOTSUPP);
        }
    }
};

struct Progress
{
    const std::atomic<bool> &isCancelled;
    const std::function<void(double)> &report;
};

quint16 dosDate(const QDate &date)
{
    return static_cast<quint16>((std::clamp(date.year(), 1980, 2107) - 1980) << 9 | date.month() << 5 | date.day());
}

quint16 dosTime(const QTime &time)
{
    return static_cast<quint16>(time.hour() << 11 | time.minute() << 5 | time.second() / 2);
}

bool add(zip_t *archive, const ZipInput &input, const QDateTime &time)
{
    auto *state = new ZipSource{input, nullptr};
    zip_source_t *source = zip_source_function(archive, &ZipSource::call, state);
    if (source == nullptr) {
        delete state;
        return false;
    }
    const zip_int64_t added = zip_file_add(archive, input.path.toUtf8().constData(), source, ZIP_FL_ENC_UTF_8);
    if (added < 0) {
        zip_source_free(source);
        return false;
    }
    const auto index = static_cast<zip_uint64_t>(added);
    constexpr zip_uint32_t Attributes = zip_uint32_t{0100644} << 16; // a regular file
    return zip_set_file_compression(archive, index, ZIP_CM_DEFLATE, 0) == 0 &&
           zip_file_set_dostime(archive, index, dosTime(time.time()), dosDate(time.date()), 0) == 0 &&
           zip_file_set_external_attributes(archive, index, 0, ZIP_OPSYS_UNIX, Attributes) == 0;
}

Error errorOf(zip_t *archive)
{
    zip_error_t *error = zip_get_error(archive);
    const int code = zip_error_code_zip(error);
    if (code == ZIP_ER_CANCELLED)
        return {u"bundle.cancelled"_s, u"cancelled"_s};
    const bool isInput = code == ZIP_ER_READ || code == ZIP_ER_OPEN;
    return {isInput ? u"bundle.unreadable"_s : u"bundle.unwritable"_s, QString::fromUtf8(zip_error_strerror(error))};
}

Result<void> pack(const QString &path, const std::vector<ZipInput> &inputs, const QDateTime &time, Progress &progress)
{
    int code = 0;
    zip_t *archive = zip_open(QFile::encodeName(path).constData(), ZIP_CREATE | ZIP_EXCL, &code);
    if (archive == nullptr) {
        zip_error_t error;
        zip_error_init_with_code(&error, code);
        const QString message = QString::fromUtf8(zip_error_strerror(&error));
        zip_error_fini(&error);
        return Error{u"bundle.unwritable"_s, message};
    }
    zip_register_progress_callback_with_state(
        archive, 0.01, [](zip_t *, double done, void *state) { static_cast<Progress *>(state)->report(done); }, nullptr,
        &progress);
    zip_register_cancel_callback_with_state(
        archive, [](zip_t *, void *state) { return static_cast<Progress *>(state)->isCancelled ? 1 : 0; }, nullptr,
        &progress);
    bool isWritten = zip_set_archive_comment(archive, QByteArray(SealSize, '-').constData(), SealSize) == 0;
    for (const ZipInput &input : inputs)
        isWritten = isWritten && add(archive, input, time);
    if (isWritten && zip_close(archive) == 0)
        return {};
    const Error error = errorOf(archive);
    zip_discard(archive);
    return error;
}

} // namespace

Result<void> writeZip(const QString &path, const std::vector<ZipInput> &inputs, const QDateTime &time,
                      const std::atomic<bool> &isCancelled, const std::function<void(double)> &progress)
{
    Progress state{isCancelled, progress};
    if (Result<void> packed = pack(path, inputs, time.toUTC(), state); !packed)
        return packed;
    QFile file(path);
    if (!file.open(QFile::ReadWrite))
        return Error{u"bundle.unwritable"_s, file.errorString()};
    const QByteArray seal = sealOf(file);
    if (seal.isEmpty() || !file.seek(file.size() - SealSize) || file.write(seal) != SealSize || !file.flush())
        return Error{u"bundle.unwritable"_s, file.errorString()};
    return {};
}

} // namespace rollcall
