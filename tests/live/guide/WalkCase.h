// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QMap>

namespace rollcall::test {

/// A procedure on a kind of site.
struct WalkedSite
{
    QString procedure;
    QString strategy;
    int nodes = 1;
    InstallSettings::Kind kind = InstallSettings::Kind::Tarball;
    /// `Unusual`: the uploads and the configuration are elsewhere, and the Compose project has a name of its own.
    enum Trait { Plain, ConfigInDatabase, Reboots, Unusual } trait = Plain;
    /// What is drawn at random.
    struct Layout
    {
        bool worksInBin = false;    ///< so that the uploads lie below `bin`
        bool linksUploads = false;  ///< `data` leads to a share
        bool hasOwnFiles = false;   ///< the administrator's, among those of the program
        bool hasSecondSite = false; ///< on the same host
        bool hasPast = false;       ///< earlier changes have left their folders
    } layout = {};
};

enum class Mishap {
    None,
    // Of a command.
    Fails,
    Killed,
    FullDisk,
    CutConnection,
    KilledGuide,
    // From outside, during a command or between two steps.
    Reboot,
    StartedAgain,
    Released, ///< somebody releases the stop, and then starts the server
    SecondGuide,
    // Of the new version or setting.
    DoesNotStart,
    ServesBadly,
};
inline bool isFromOutside(Mishap mishap)
{
    return mishap >= Mishap::Reboot && mishap <= Mishap::SecondGuide;
}

enum class WayOn { TryAgain, RollBack, BeginAnew };

struct WalkCase
{
    WalkedSite site;
    QString step = {}; ///< where the mishap is; with `undo-` in it, the procedure is rolled back to get there
    Mishap mishap = Mishap::None;
    WayOn way = WayOn::TryAgain;
    bool isBeforeStep = false;
    unsigned seed = 0;
    bool hasGoAhead = false; ///< Rollcall runs the steps, and the person only does what it leaves to them
    QMap<QString, QList<int>> lengths = {}; ///< by step: how many programs each of its commands calls
};

} // namespace rollcall::test
