// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"

#include <atomic>
#include <map>

namespace rollcall {

/// Checks that a bundle is exactly as it was written. Errors: those of ZipArchive::open(), `bundle.foreign` (not made
/// by Rollcall), and `bundle.changed`, which names the file if it can be told.
Result<void> verifyArchive(const QString &path, const std::atomic<bool> &isCancelled = false);

/// Describes the files with these paths and sizes, by the manifest among them if there is one.
std::vector<BundleFile> listedFiles(const BundleContent &content, std::map<QString, qint64> sizes);

} // namespace rollcall
