// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"
#include "ui/models/compare/CompareSheet.h"
#include <QElapsedTimer>
#include <QTimer>
#include <functional>
#include <memory>

namespace rollcall {

/// Makes the sheet that the Compare page asks for and keeps it current, without blocking the window.
class CompareReader final : public QObject
{
    Q_OBJECT

public:
    enum class Mode { Nodes, Time, Bundles };

    struct Subject
    {
        Mode mode = Mode::Nodes;
        ClusterKey cluster = {};
        QString product = {};
        QString before = {}; ///< a path, like `after`
        QString after = {};
        QStringList files = {}; ///< of the opened bundle, whose configurations add to what the cluster has
        bool canUndo = false;
        bool operator==(const Subject &) const = default;
    };

    explicit CompareReader(OpenClusters &clusters);

    /// Drops the work on the previous subject.
    void read(const Subject &subject);
    /// Call when the cluster has changed. The longer a comparison takes, the less often it is repeated.
    void refresh();
    /// That of the cluster, or else what the files have; may be null.
    ClusterStatePtr stateOf(ClusterKey cluster) const;
    const Subject &subject() const { return m_subject; }
    const CompareSheet &sheet() const { return m_sheet; }
    bool isReading() const { return m_reading.isRunning(); }

Q_SIGNALS:
    void changed();

private:
    void start(bool isAwaited);
    void readFiles();
    void readEvents(const ClusterState &state);
    void run(std::function<CompareSheet()> work);
    void finish(CompareSheet sheet);

    OpenClusters &m_clusters;
    Subject m_subject;
    CompareSheet m_sheet;
    std::shared_ptr<const ClusterInventory> m_files; ///< null until they are read
    ClusterStatePtr m_stateOfFiles;
    Job m_reading;
    QTimer m_rest;
    QElapsedTimer m_took;
    bool m_isStale = false;
};

} // namespace rollcall
