// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleJob.h"
#include "bundle/Staging.h"

namespace rollcall {

/// What the collected files say, taken together.
struct ReadingAids
{
    std::vector<FileProblem> problems; ///< worst first
    QStringList warnings;              ///< see BundleJob::warnings()
    std::shared_ptr<const LogIndex> logs;
};

/// Adds what helps a reader who has only the archive: the differences between the configurations, the findings, and
/// where to begin. Shortens the files so that everything fits into `mostBytes`. Reads all files, so call it on a worker
/// thread. The files are in English, and the returned problems in the reader's `wording`.
ReadingAids addReadingAids(Staging &staging, qint64 mostBytes, const Wording &wording = {});

} // namespace rollcall
