// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "platform/PrivateFolder.h"

#include <QDateTime>
#include <QStringList>

namespace rollcall {

struct TrialRequest
{
    QString dump;
    QString release;       ///< the vendor's tarball, its folder, or a saved container image
    QString folder = {};   ///< where the copy is made; empty: the user's cache
    QString postgres = {}; ///< the folder of `initdb`; empty: the installed version that fits best
};

/// The folder for the copy, and the command that runs trial.sh where it sees nothing else of the user's.
struct Sandbox
{
    std::shared_ptr<PrivateFolder> folder;
    QString program;
    QStringList arguments;
    QDateTime dumpedAt;
};

/// Blocks on the disk. The errors are those of TrialRun.
Result<Sandbox> prepareSandbox(const TrialRequest &request);

/// Where copies are made by default. Not the temporary folder, which is often in memory.
QString usualTrialFolder();

/// A private folder in `named`, or else in the usual one. Blocks on the disk.
Result<std::shared_ptr<PrivateFolder>> makeTrialFolder(const QString &named);

/// Removes what a power failure or the like left there. Blocks on the disk.
void removeTrialLeftovers();

} // namespace rollcall
