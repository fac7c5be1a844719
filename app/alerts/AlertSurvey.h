// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AbandonedProcedure.h"
#include "alerts/AlertFiles.h"
#include "cluster/ClusterFile.h"

namespace rollcall {

/// Whether two versions of a cluster file send alerts the same way.
bool hasSameChannels(const ClusterFile &one, const ClusterFile &other);

/// What the alerts of a cluster need from the disk, besides their queues and silences. A copy is refreshed in the
/// background.
struct AlertSurvey
{
    QJsonObject step; ///< see waitingStepOf()
    std::vector<AbandonedProcedure> abandoned;
    /// The cluster file as another program has saved it since; null: it has not, or not in a readable state.
    std::shared_ptr<const ClusterFile> edited;
    bool isFileBroken = false;

    void refreshStep(const ClusterFile &file, const QDateTime &now);
    void refreshFile(const QString &path);

private:
    QDateTime m_stepReadAt;
    QDateTime m_fileVersion;
};

} // namespace rollcall
