// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "guide/procedure/Procedure.h"

#include <optional>

namespace rollcall {

/// A procedure of this user that keeps another one from starting on the same cluster: one that is running, or one that
/// was interrupted while its planned work is still in force. That ends after `rules.upgradeLimit` at the latest.
struct OtherProcedure
{
    QString journal; ///< empty: unknown
    GuideText title;
    bool isRunning = false;
    ProcedureRequest request = {}; ///< of one that was interrupted, like the next
    QString position = {};         ///< `step 9 of 25: Stop Mattermost on app2`

    /// A running one if there is any. The procedure of `ownJournal` does not count.
    static std::optional<OtherProcedure> find(const ClusterFile &file, const QString &workFolder, const QDateTime &utc,
                                              const QString &ownJournal = {});
    /// Names it, then gives the commands to resume and abort it, each on a line.
    QString explanation(const QString &clusterFile, const Wording::Language &language) const;
};

} // namespace rollcall
