// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ZipArchive.h"

#include "bundle/archive/ContentDevice.h"
#include "platform/OpenFile.h"

#include <QBuffer>
#include <QFile>
#include <zip.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype PartSize = qsizetype{1} << 16;

class ZipReader final : public ContentDevice
{
public:
    ZipReader(zip_t *archive, zip_uint64_t index, qint64 size)
        : ContentDevice(size), m_file(zip_fopen_index(archive, index, 0)), m_left(size)
    {}
    ~ZipReader() override
    {
        if (m_file != nullptr)
            zip_fclose(m_file);
    }

private:
    qint64 next(char *data, qint64 most) override
    {
        const qint64 size = m_file == nullptr ? -1 : zip_fread(m_file, data, static_cast<zip_uint64_t>(most));
        m_left -= size;
        if (size > 0 && (m_left > 0 || isAtEnd()))
            return size;
        setErrorString(u"it is damaged"_s);
        return -1;
    }

    /// Only here, once there is nothing more to read, the library compares the checksum.
    bool isAtEnd()
    {
        char more = 0;
        return m_file != nullptr && zip_fread(m_file, &more, 1) == 0;
    }

    zip_file_t *m_file;
    qint64 m_left;
};

} // namespace

Error ZipArchive::fault(const Error &error) const
{
    return {error.code, u"%1: %2"_s.arg(m_path, error.message)};
}

/// The library must see the same files as readZipDirectory().
Result<void> ZipArchive::compare() const
{
    bool isSame = m_zip != nullptr && zip_get_num_entries(m_zip, 0) == static_cast<zip_int64_t>(m_entries.size());
    for (size_t i = 0; isSame && i < m_entries.size(); ++i) {
        const char *name = zip_get_name(m_zip, i, ZIP_FL_ENC_RAW);
        isSame = name != nullptr && m_entries[i].name == name;
    }
    if (!isSame)
        return fault({u"bundle.malformed"_s, u"its directory is damaged"_s});
    return {};
}

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(const QString &path)
{
    Result<NamedFile> named = NamedFile::open(path);
    if (!named)
        return Error{named.error().code, path + u' ' + named.error().message};
    std::unique_ptr<ZipArchive> archive(new ZipArchive(path));
    archive->m_named.emplace(std::move(named).value());
    auto file = std::make_unique<QFile>();
    if (!file->open(archive->m_named->descriptor(), QFile::ReadOnly))
        return archive->fault({u"file.unreadable"_s, file->errorString()});
    archive->m_file = std::move(file);
    Result<std::vector<ZipEntry>> entries = readZipDirectory(*archive->m_file);
    if (!entries) {
        const QByteArray first = archive->m_file->seek(0) ? archive->m_file->read(1) : QByteArray();
        const bool isEncrypted = !first.isEmpty() && (first[0] & 0x80) != 0; // an OpenPGP packet
        return archive->fault(
            isEncrypted ? Error{u"bundle.encrypted"_s, u"it seems to be encrypted; decrypt it first: gpg --decrypt"_s}
                        : entries.error());
    }
    archive->m_entries = std::move(entries).value();

    // The library needs a place of its own in the file.
    OpenFile again = OpenFile::forReading(pathOfDescriptor(archive->m_named->descriptor()));
    int error = 0;
    archive->m_zip = again ? zip_fdopen(again.descriptor(), 0, &error) : nullptr;
    if (archive->m_zip != nullptr)
        again.release();
    if (Result<void> compared = archive->compare(); !compared)
        return compared.error();
    return archive;
}

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(const QByteArray &bytes, const QString &name)
{
    std::unique_ptr<ZipArchive> archive(new ZipArchive(name));
    archive->m_bytes = bytes;
    auto buffer = std::make_unique<QBuffer>(&archive->m_bytes);
    buffer->open(QBuffer::ReadOnly);
    archive->m_file = std::move(buffer);
    Result<std::vector<ZipEntry>> entries = readZipDirectory(*archive->m_file);
    if (!entries)
        return archive->fault(entries.error());
    archive->m_entries = std::move(entries).value();
    zip_source_t *source = zip_source_buffer_create(archive->m_bytes.constData(),
                                                    static_cast<zip_uint64_t>(archive->m_bytes.size()), 0, nullptr);
    archive->m_zip = source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, nullptr);
    if (archive->m_zip == nullptr && source != nullptr)
        zip_source_free(source);
    if (Result<void> compared = archive->compare(); !compared)
        return compared.error();
    return archive;
}

ZipArchive::~ZipArchive()
{
    if (m_zip != nullptr)
        zip_discard(m_zip);
}

std::unique_ptr<QIODevice> ZipArchive::read(const QString &path) const
{
    const auto found = std::ranges::find(m_entries, path, &ZipEntry::path);
    if (found == m_entries.end() || path.isEmpty())
        return nullptr;
    return std::make_unique<ZipReader>(m_zip, static_cast<zip_uint64_t>(found - m_entries.begin()), found->size);
}

Result<void> ZipArchive::checkContent(const std::atomic<bool> &isCancelled) const
{
    QByteArray part(PartSize, Qt::Uninitialized);
    for (const ZipEntry &entry : m_entries) {
        const std::unique_ptr<QIODevice> device = read(entry.path);
        while (device != nullptr && !isCancelled && device->read(part.data(), PartSize) > 0) {
        }
        if (device != nullptr && hasFailed(*device))
            return Error{u"bundle.malformed"_s, u"%1: %2 is damaged"_s.arg(m_path, entry.path)};
    }
    return {};
}

} // namespace rollcall
