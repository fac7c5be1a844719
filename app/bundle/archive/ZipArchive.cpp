// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ZipArchive.h"

#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/SafePath.h"
#include "bundle/archive/Unpacking.h"
#include "platform/NamedFile.h"

#include <QFile>
#include <zip.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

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

Error malformed(const QString &path, const QString &reason)
{
    return {u"bundle.malformed"_s, u"%1: %2"_s.arg(path, reason)};
}

bool isRegularFile(zip_t *archive, const zip_stat_t &status)
{
    constexpr zip_uint32_t Regular = 010; // Unix's type of file; 0 from other systems
    zip_uint32_t attributes = 0;
    zip_file_get_external_attributes(archive, status.index, 0, nullptr, &attributes);
    const QByteArrayView name(status.name);
    return (attributes >> 28 | Regular) == Regular && !name.endsWith('/') && !name.endsWith('\\');
}

} // namespace

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(const QString &path)
{
    const Result<NamedFile> named = NamedFile::open(path);
    if (!named)
        return Error{named.error().code, path + u' ' + named.error().message};
    QFile file(pathOfDescriptor(named.value().descriptor()));
    zip_t *zip = zip_open(QFile::encodeName(file.fileName()).constData(), ZIP_RDONLY, nullptr);
    if (zip == nullptr) {
        char first = 0;
        constexpr QByteArrayView SessionKeys("\x84\x85\x86\x8c\xc1\xc3"); // with which an OpenPGP message begins
        if (file.open(QFile::ReadOnly) && file.getChar(&first) && SessionKeys.contains(first))
            return Error{u"bundle.encrypted"_s,
                         path + u": it seems to be encrypted; decrypt it first: gpg --decrypt"_s};
        return malformed(path, u"it is no ZIP archive, or not a whole one"_s);
    }
    std::unique_ptr<ZipArchive> archive(new ZipArchive(path, zip));
    if (const Result<void> listed = archive->list(named.value().status().size); !listed)
        return listed.error();
    return archive;
}

Result<void> ZipArchive::list(qint64 packedSize)
{
    const auto count = quint64(zip_get_num_entries(m_zip, 0));
    if (count > Unpacking::MostFiles)
        return malformed(m_path, u"it holds %1 files; the limit is %2"_s.arg(count).arg(Unpacking::MostFiles));
    auto room = quint64(Unpacking::limitFor(packedSize));
    std::set<QString> taken;
    for (quint64 i = 0; i < count; ++i) {
        zip_stat_t status;
        if (zip_stat_index(m_zip, i, 0, &status) != 0)
            return malformed(m_path, u"its directory is damaged"_s);
        if (!isRegularFile(m_zip, status))
            continue;
        const QString path = uniquePath(safePath(QString::fromUtf8(status.name).replace(u'\\', u'/')), taken);
        if (status.encryption_method != ZIP_EM_NONE)
            return malformed(m_path, path + u" is encrypted"_s);
        if (zip_compression_method_supported(status.comp_method, 0) == 0)
            return malformed(m_path, u"%1 is packed by the unknown method %2"_s.arg(path).arg(status.comp_method));
        if (status.size > room)
            return malformed(m_path, u"it is too large when unpacked"_s);
        room -= status.size;
        m_entries.push_back({status.name, path, qint64(status.size), i});
    }
    return {};
}

ZipArchive::~ZipArchive()
{
    zip_discard(m_zip);
}

std::unique_ptr<QIODevice> ZipArchive::read(const QString &path) const
{
    const auto found = std::ranges::find(m_entries, path, &ZipEntry::path);
    return found == m_entries.end() ? nullptr : std::make_unique<ZipReader>(m_zip, found->index, found->size);
}

} // namespace rollcall
