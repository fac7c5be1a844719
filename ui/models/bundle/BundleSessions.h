// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleJob.h"
#include "ui/models/OpenClusters.h"

#include <functional>
#include <map>
#include <memory>

namespace rollcall {

/// The troubleshooting bundles of all open clusters, at most one for each. They continue while other pages are shown.
class BundleSessions final : public QObject
{
    Q_OBJECT

public:
    /// Creates the job of an open cluster. Returns null if nothing can be collected from it, as in a recording.
    using MakeJob = std::function<std::unique_ptr<BundleJob>(ClusterKey cluster, const BundleOptions &options)>;

    /// `clusters` must outlive this object.
    BundleSessions(OpenClusters &clusters, MakeJob makeJob, QObject *parent = nullptr);
    ~BundleSessions() override;

    /// Null: no job was prepared, or none is possible.
    BundleJob *of(ClusterKey cluster) const;
    /// Applies the options, which changes the expected sizes. Does nothing once collecting has begun.
    void prepare(ClusterKey cluster, const BundleOptions &options);
    /// Ends the cluster's job and forgets what it collected. A written archive stays.
    void discard(ClusterKey cluster);

Q_SIGNALS:
    /// The job made progress, or there is another one or none.
    void changed(rollcall::ClusterKey cluster);

private:
    struct Session
    {
        BundleOptions options;
        std::unique_ptr<BundleJob> job;
    };

    MakeJob m_makeJob;
    std::map<ClusterKey, Session> m_sessions;
};

} // namespace rollcall
