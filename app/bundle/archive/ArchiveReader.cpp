// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ArchiveReader.h"

#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/ContentDigest.h"
#include "bundle/archive/Manifest.h"
#include "bundle/archive/Seal.h"
#include "bundle/archive/ZipArchive.h"

#include <QFile>
#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LargestManifest = qint64{32} << 20;

class ArchiveContent final : public BundleContent
{
public:
    explicit ArchiveContent(std::unique_ptr<ZipArchive> archive) : m_archive(std::move(archive)) {}

    const std::vector<BundleFile> &files() const override { return m_files; }
    Result<std::unique_ptr<QIODevice>> open(const QString &path) const override
    {
        if (std::unique_ptr<QIODevice> device = m_archive->read(path))
            return device;
        return Error{u"bundle.unreadable"_s, u"%1 is not in %2"_s.arg(path, m_archive->path())};
    }
    const ZipArchive &archive() const { return *m_archive; }
    Result<Manifest> manifest() const
    {
        const Result<QByteArray> text = read(Manifest::FileName, LargestManifest);
        return text ? Manifest::parse(text.value()) : text.error();
    }

private:
    std::unique_ptr<ZipArchive> m_archive;
    std::vector<BundleFile> m_files; ///< stays empty: files are checked by the manifest
};

QByteArray digestOf(QIODevice &device)
{
    ContentDigest hash;
    for (QByteArray part; !(part = device.read(qint64{1} << 16)).isEmpty();)
        hash.addData(part);
    return hasFailed(device) ? QByteArray() : hash.result();
}

/// The first file that is not as the manifest says; null if all are.
QString differenceTo(const Manifest &manifest, const ArchiveContent &content, const std::atomic<bool> &isCancelled)
{
    std::set<QString> unlisted;
    for (const ZipEntry &entry : content.archive().entries())
        unlisted.insert(entry.path);
    unlisted.erase(Manifest::FileName);
    for (const BundleFile &file : manifest.files) {
        if (isCancelled)
            return {};
        const bool isThere = unlisted.erase(file.path) > 0;
        if (isThere != file.hasContent())
            return isThere ? u"%1 was added"_s.arg(file.path) : u"%1 is missing"_s.arg(file.path);
        if (isThere && digestOf(*content.open(file.path).value()) != file.sha256)
            return u"%1 is not what the manifest lists"_s.arg(file.path);
    }
    return unlisted.empty() ? QString() : u"%1 was added"_s.arg(*unlisted.begin());
}

} // namespace

Result<void> verifyArchive(const QString &path, const std::atomic<bool> &isCancelled)
{
    Result<std::unique_ptr<ZipArchive>> opened = ZipArchive::open(path);
    if (!opened)
        return opened.error();
    const ArchiveContent content(std::move(opened).value());
    const Result<Manifest> manifest = content.manifest();
    QFile file(path);
    const QByteArray expected = file.open(QFile::ReadOnly) ? sealOf(file) : QByteArray();
    const bool isSealed = !expected.isEmpty() && file.read(SealSize) == expected;
    if (!manifest && !isSealed) {
        const bool hasManifest = content.open(Manifest::FileName).ok();
        return hasManifest ? Error{u"bundle.changed"_s, u"%1 was changed: its manifest is damaged"_s.arg(path)}
                           : Error{u"bundle.foreign"_s, u"%1 is no bundle of Rollcall: it has no manifest"_s.arg(path)};
    }
    if (!manifest)
        return Error{manifest.error().code, u"%1: manifest.json: %2"_s.arg(path, manifest.error().message)};
    const QString difference = differenceTo(manifest.value(), content, isCancelled);
    if (!difference.isNull())
        return Error{u"bundle.changed"_s, u"%1 was changed: %2"_s.arg(path, difference)};
    if (!isSealed)
        return Error{u"bundle.changed"_s, u"%1 was changed after it was written"_s.arg(path)};
    return {};
}

std::vector<BundleFile> listedFiles(const BundleContent &content, std::map<QString, qint64> sizes)
{
    std::vector<BundleFile> files;
    const Result<QByteArray> text = content.read(Manifest::FileName, LargestManifest);
    if (Result<Manifest> manifest = text ? Manifest::parse(text.value()) : text.error()) {
        sizes.erase(Manifest::FileName);
        for (BundleFile &file : manifest.value().files) {
            const auto stored = sizes.extract(file.path);
            if (file.hasContent() && !stored) {
                file.status = BundleFile::Status::Missing;
                file.reason = u"the archive does not contain it"_s;
            }
            file.size = stored ? stored.mapped() : 0;
            files.push_back(std::move(file));
        }
    }
    for (const auto &[path, size] : sizes) {
        BundleFile file;
        file.path = path;
        file.node = path.contains(u'/') ? path.section(u'/', 0, 0) : QString();
        file.size = size;
        files.push_back(std::move(file));
    }
    std::ranges::stable_sort(files, {}, &BundleFile::path);
    return files;
}

} // namespace rollcall
