// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ArchiveProof.h"

#include "bundle/Staging.h"
#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/Manifest.h"
#include "bundle/archive/PackedSearch.h"
#include "bundle/archive/ZipArchive.h"

#include <numeric>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype PartSize = qsizetype{1} << 16;

/// A short text without what is found in it; the same if nothing is.
QString cleaned(const QString &text, const SecretSearch &search)
{
    QByteArray bytes = text.toUtf8();
    const std::vector<TextRange> found = search.find(bytes);
    for (auto range = found.rbegin(); range != found.rend(); ++range)
        bytes.replace(range->begin, range->end - range->begin, "hidden");
    return found.empty() ? text : QString::fromUtf8(bytes);
}

} // namespace

QString ProofHits::text() const
{
    if (content.empty())
        return packed.empty() ? u"in the name of a file"_s : u"in "_s + *packed.begin();
    const auto &[path, ranges] = *content.begin();
    const QString first = u"in %1, byte %2"_s.arg(path).arg(ranges.front().begin);
    return content.size() == 1 ? first : u"%1, and in other files (%2)"_s.arg(first).arg(content.size() - 1);
}

Result<ProofHits> findSecrets(const QString &archive, const SecretSearch &search, const std::atomic<bool> &isCancelled,
                              const std::function<void(double)> &progress)
{
    const Result<std::unique_ptr<ZipArchive>> opened = ZipArchive::open(archive);
    if (!opened)
        return Error{u"bundle.unreadable"_s, opened.error().message};
    const std::vector<ZipEntry> &entries = opened.value()->entries();
    const qint64 total = std::accumulate(entries.begin(), entries.end(), qint64{1},
                                         [](qint64 sum, const ZipEntry &entry) { return sum + entry.size; });
    ProofHits hits;
    QByteArray part(PartSize, Qt::Uninitialized);
    qint64 done = 0;
    for (const ZipEntry &entry : entries) {
        hits.isInPath = hits.isInPath || !search.find(entry.name).empty();
        const std::unique_ptr<QIODevice> device = opened.value()->read(entry.path);
        SecretSearch::Run run(search);
        PackedSearch packed(search);
        for (qint64 size = 0; device != nullptr && (size = device->read(part.data(), PartSize)) > 0; done += size) {
            run.take(QByteArrayView(part).first(size));
            packed.take(QByteArrayView(part).first(size));
            progress(double(done) / double(total));
            if (isCancelled)
                return Error{u"bundle.cancelled"_s, u"cancelled"_s};
        }
        if (device == nullptr || hasFailed(*device))
            return Error{u"bundle.unreadable"_s, u"%1 could not be read back from the archive"_s.arg(entry.path)};
        if (std::vector<TextRange> found = run.finish(); !found.empty())
            hits.content[entry.path] = std::move(found);
        if (packed.finish())
            hits.packed.insert(entry.path);
    }
    return hits;
}

Result<void> hideFound(const ProofHits &hits, const SecretSearch &search, Staging &staging)
{
    for (const auto &[path, ranges] : hits.content) {
        if (path == Manifest::FileName)
            continue;
        if (Result<void> hidden = staging.hide(path, ranges); !hidden)
            return hidden;
    }
    for (const QString &path : hits.packed)
        staging.leaveOut(path, u"left out, because a secret may be in it"_s);
    if (!hits.isInPath && !hits.content.contains(Manifest::FileName))
        return {};
    const std::vector<BundleFile> files = staging.files();
    for (const BundleFile &file : files) {
        BundleFile changed = file;
        for (QString *text : {&changed.path, &changed.source, &changed.node, &changed.reason})
            *text = cleaned(*text, search);
        staging.rename(file.path, changed);
    }
    return {};
}

} // namespace rollcall
