// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/LoginTest.h"
#include "ui/models/OpenClusters.h"
#include "ui/models/SetupRows.h"

#include <QSettings>

namespace rollcall {

/// How far each open cluster is set up: what its watch has seen, what was tested over ssh, and what the user has
/// declined.
class SetupProgress final : public QObject
{
    Q_OBJECT

public:
    /// `means` null: nothing is tested.
    SetupProgress(OpenClusters &clusters, QSettings &settings, const SetupMeans *means);

    std::vector<SetupRow> rows(ClusterKey cluster);
    /// Kept in the user's settings, because colleagues with the same file choose for themselves.
    void decline(ClusterKey cluster, const SetupRow &row, bool isDeclined);
    QStringList declined(ClusterKey cluster) { return entryOf(cluster).declined; }
    /// Tries the agreed logins that have not been tried yet.
    void testLogins(ClusterKey cluster);
    /// Looks again at what can change without a signal. Old tests are repeated, and that of a `saved` row.
    void renew(ClusterKey cluster, std::optional<SetupRow::Kind> saved = {});

Q_SIGNALS:
    void changed();

private:
    struct Logins
    {
        std::vector<Agreement> agreements;
        bool isAgreed = false; ///< apart from optional commands, when the file was last read
        std::unique_ptr<LoginTest> test;
        TimePoint testedAt;
    };

    struct Entry
    {
        std::shared_ptr<const ClusterFile> file;
        Logins hosts;
        Logins recorder;
        bool hasOwnService = false;
        QStringList declined;
    };

    Entry &entryOf(ClusterKey cluster);
    QString settingOf(ClusterKey cluster) const;
    bool isAgreed(const Logins &logins) const;
    void judge(SetupRow &row, const Logins &logins) const;
    void judgeAlerts(SetupRow &row, ClusterKey cluster) const;

    OpenClusters &m_clusters;
    QSettings &m_settings;
    const SetupMeans *m_means;
    std::map<ClusterKey, Entry> m_entries;
};

} // namespace rollcall
