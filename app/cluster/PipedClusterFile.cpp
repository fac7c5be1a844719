// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/PipedClusterFile.h"

#include "cluster/ClusterReading.h"
#include "platform/PipedFile.h"

#include <QDir>

namespace rollcall {

Result<ClusterFile> loadClusterFileOrPipe(const QString &path)
{
    if (!isPiped(path))
        return ClusterFile::load(path);
    const Result<QByteArray> content = readPiped(path, LargestFile);
    if (!content)
        return Error{content.error().code, faultLines(path, {FileFault{0, 0, {}, content.error().message}}, 0)};
    Result<ClusterFile> file = ClusterFile::parse(content.value(), path);
    if (file)
        resolvePaths(file.value(), QDir::currentPath());
    return file;
}

} // namespace rollcall
