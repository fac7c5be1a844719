// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertFiles.h"
#include "cluster/ClusterFile.h"

namespace rollcall {

/// Whether two versions of a cluster file send alerts the same way.
bool hasSameChannels(const ClusterFile &one, const ClusterFile &other);

/// What the alerts of a cluster need from the disk, besides their queues. A copy is refreshed in the background.
struct AlertSurvey
{
    QJsonObject silences; ///< as stored
    QJsonObject step;     ///< see waitingStepOf()
    /// The cluster file as another program has saved it since; null: it has not, or not in a readable state.
    std::shared_ptr<const ClusterFile> edited;
    bool isFileBroken = false;
    bool areSilencesUnsaved = false;

    /// `own`: the silences to store, for the process that has the history.
    void refreshFolder(const ClusterFile &file, const QString &folder, const std::optional<QJsonObject> &own,
                       const QDateTime &now);
    void refreshFile(const QString &path);

private:
    QString m_folder;
    QDateTime m_stepReadAt;
    QDateTime m_fileVersion;
};

} // namespace rollcall
