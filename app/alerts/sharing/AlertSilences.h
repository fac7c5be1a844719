// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"
#include "incidents/Maintenance.h"

#include <QJsonObject>

namespace rollcall {

class ClusterFile;

/// Digests of the addresses by which a cluster is recognised after an edit of its file.
QStringList serverDigestsOf(const ClusterFile &file);

/// What people have silenced. Copies can be merged in any order and without comparing clocks, because nothing is ever
/// taken back: a window only shrinks or is removed, and an acknowledgement is only outdated by another.
struct AlertSilences
{
    std::vector<MaintenanceWindow> maintenance = {};
    std::vector<Incident> acknowledged = {}; ///< as they were then
    QStringList removed = {};                ///< ids of windows

    /// The last acknowledgement of the same fault, unless it has come back, spread or got worse since.
    std::optional<Acknowledgement> acknowledgementOf(const Incident &incident) const;
    /// Also forgets what has been over for 90 days. Returns whether anything changed.
    bool merge(const AlertSilences &other, const QDateTime &now);
    /// Ends the windows that have none of the file's servers, and adds those servers to the others. Returns whether
    /// anything changed.
    bool bindTo(const ClusterFile &file, const QDateTime &now);

    QJsonObject stored() const;
    static AlertSilences from(const QJsonObject &json);
    /// Those of another computer, which may know the servers of `file` by other addresses.
    static AlertSilences fromPeer(const QJsonObject &json, const ClusterFile &file);
    bool operator==(const AlertSilences &) const = default;
};

/// What remains of a running window that ends now: its past, and its later repetitions.
std::vector<MaintenanceWindow> endedEarly(const MaintenanceWindow &window, const QDateTime &now);

/// The silences of a cluster on this computer, which all processes of its user read and add to.
struct SilenceFile
{
    AlertSilences content; ///< with what could not be stored
    bool isUnsaved = false;
    bool isUnreadable = false;
    bool wasUnreadable = false; ///< even if it has been replaced since

    /// Blocks. `hasChannels`: without any, 0.4.0 and earlier left the file outdated.
    void visit(const QString &folder, const AlertSilences &news, bool hasChannels, const QDateTime &now);

private:
    QString m_path;
    std::pair<QDateTime, qint64> m_version;
};

} // namespace rollcall
