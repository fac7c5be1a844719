// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/LoginTest.h"
#include "setup/recorder/RecorderStanding.h"
#include "ui/models/OpenClusters.h"
#include "ui/models/setup/SetupRows.h"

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
    /// After a secret has changed.
    void renewRecorders();
    QString recorderNotePath(ClusterKey cluster) const;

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
        std::unique_ptr<RecorderStanding> prepared; ///< null: this user has prepared no recorder
        QDateTime comparedFile;                     ///< when the file was saved that `prepared` has read
        bool hasOwnService = false;
        QStringList declined;
    };

    Entry &entryOf(ClusterKey cluster);
    QString settingOf(ClusterKey cluster) const;
    bool isAgreed(const Logins &logins) const;
    void judge(SetupRow &row, const Logins &logins) const;
    void judgeRecorder(SetupRow &row, const Entry &entry) const;
    void compareRecorder(Entry &entry, ClusterKey cluster);
    void judgeAlerts(SetupRow &row, ClusterKey cluster) const;

    OpenClusters &m_clusters;
    QSettings &m_settings;
    const SetupMeans *m_means;
    std::map<ClusterKey, Entry> m_entries;
};

} // namespace rollcall
