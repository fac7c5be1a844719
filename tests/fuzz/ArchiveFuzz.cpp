// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/Manifest.h"
#include "bundle/archive/SafePath.h"
#include "bundle/archive/ZipArchive.h"
#include "fuzz/Fuzzing.h"

#include <QTemporaryFile>

using namespace rollcall;
using namespace rollcall::fuzz;

/// Any bytes as an archive, and as a manifest. Whatever is accepted can be unpacked without harm.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray bytes(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    QTemporaryFile file;
    require(file.open() && file.write(bytes) == bytes.size() && file.flush());
    if (const auto archive = ZipArchive::open(file.fileName())) {
        std::set<QString> paths;
        for (const ZipEntry &entry : archive.value()->entries()) {
            require(!entry.path.startsWith(u'/') && !entry.path.split(u'/').contains(QStringLiteral("..")));
            require(paths.insert(pathKey(entry.path)).second);
            archive.value()->read(entry.path)->skip(entry.size);
        }
    }
    if (const Result<Manifest> manifest = Manifest::parse(bytes)) {
        const QByteArray written = manifest.value().toJson();
        const Result<Manifest> again = Manifest::parse(written);
        require(again.ok() && again.value().toJson() == written);
    }
    return 0;
}
