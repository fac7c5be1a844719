// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/PacketAnswer.h"

#include <algorithm>
#include <array>
#include <memory>
#include <zip.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Status = BundleFile::Status;

/// An archive can claim to hold anything.
constexpr zip_int64_t MostFiles = 2000;
constexpr qint64 LargestFile = qint64{8} * 1024 * 1024;
constexpr qint64 MostBytes = qint64{64} * 1024 * 1024;

struct Discard
{
    void operator()(zip_t *archive) const { zip_discard(archive); }
    void operator()(zip_file_t *file) const { zip_fclose(file); }
};

/// Nothing in these could be redacted: they are compressed, or the program's memory.
bool isOpaque(const QString &path)
{
    const QString name = path.section(u'/', -1);
    return name.endsWith(".gz"_L1) || name.endsWith(".zip"_L1) || name.endsWith(".tar"_L1) || name == "core"_L1 ||
           name.startsWith("core."_L1) || name.endsWith(".dump"_L1) || name.endsWith(".hprof"_L1);
}

} // namespace

bool PacketAnswer::take(std::size_t, QByteArrayView piece)
{
    m_taken += piece.size();
    m_archive.append(piece);
    return true;
}

CollectOutcome PacketAnswer::finish(std::size_t, const HttpResult &result, bool)
{
    const bool isSuccess = result.status >= 200 && result.status < 300;
    if (!result.answered() || !isSuccess)
        return outcomeOf(result);
    return unpack();
}

CollectOutcome PacketAnswer::giveUp(const QString &reason)
{
    m_archive.clear();
    return {.status = Status::Skipped, .reason = reason};
}

CollectOutcome PacketAnswer::unpack()
{
    CollectOutcome unreadable{.status = Status::Missing, .reason = u"the answer is no readable ZIP file"_s};
    zip_source_t *source = zip_source_buffer_create(m_archive.constData(), zip_uint64_t(m_archive.size()), 0, nullptr);
    if (!source)
        return unreadable;
    const std::unique_ptr<zip_t, Discard> archive(zip_open_from_source(source, ZIP_RDONLY, nullptr));
    if (!archive) {
        zip_source_free(source);
        return unreadable;
    }
    qint64 total = 0;
    const zip_int64_t count = zip_get_num_entries(archive.get(), 0);
    for (zip_int64_t i = 0; i < std::min(count, MostFiles); ++i) {
        const char *name = zip_get_name(archive.get(), zip_uint64_t(i), ZIP_FL_ENC_GUESS);
        BundleFile file = m_file;
        file.path = m_file.path % u'/' % QString::fromUtf8(name ? name : "unnamed");
        if (file.path.endsWith(u'/'))
            continue;
        if (isOpaque(file.path)) {
            file.status = Status::Skipped;
            file.reason = Staging::Opaque;
            m_staging.addMissing(std::move(file));
            continue;
        }
        const std::unique_ptr<zip_file_t, Discard> entry(zip_fopen_index(archive.get(), zip_uint64_t(i), 0));
        const auto writer = m_staging.create(file, LargestFile);
        std::array<char, 16384> buffer{};
        zip_int64_t size = entry ? 1 : -1; // positive while there may be more
        while (entry && total < MostBytes && (size = zip_fread(entry.get(), buffer.data(), buffer.size())) > 0) {
            total += size;
            writer->write({buffer.data(), qsizetype(size)});
        }
        if (size == 0)
            writer->finish();
        else
            writer->finish(Status::Partial, size < 0 ? u"damaged in the packet"_s : u"the packet is too large"_s);
    }
    m_archive.clear();
    return count > MostFiles ? CollectOutcome{.status = Status::Partial, .reason = u"it has too many files"_s}
                             : CollectOutcome{};
}

} // namespace rollcall
