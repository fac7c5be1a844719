// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/bundle/BundleSessions.h"

namespace rollcall {

BundleSessions::BundleSessions(OpenClusters &clusters, MakeJob makeJob, QObject *parent)
    : QObject(parent), m_makeJob(std::move(makeJob))
{
    connect(&clusters, &OpenClusters::closed, this, &BundleSessions::discard);
}

BundleSessions::~BundleSessions() = default;

BundleJob *BundleSessions::of(ClusterKey cluster) const
{
    const auto session = m_sessions.find(cluster);
    return session == m_sessions.end() ? nullptr : session->second.job.get();
}

void BundleSessions::prepare(ClusterKey cluster, const BundleOptions &options)
{
    const auto session = m_sessions.find(cluster);
    if (session != m_sessions.end() &&
        (session->second.options == options || session->second.job->phase() != BundleJob::Phase::Idle))
        return;
    std::unique_ptr<BundleJob> job = m_makeJob(cluster, options);
    if (!job)
        return;
    connect(job.get(), &BundleJob::changed, this, [this, cluster] { Q_EMIT changed(cluster); });
    m_sessions[cluster] = {options, std::move(job)};
    Q_EMIT changed(cluster);
}

void BundleSessions::discard(ClusterKey cluster)
{
    const auto session = m_sessions.find(cluster);
    if (session == m_sessions.end())
        return;
    // Later, because the request may come from one of its own signals.
    session->second.job->disconnect(this);
    session->second.job.release()->deleteLater();
    m_sessions.erase(session);
    Q_EMIT changed(cluster);
}

} // namespace rollcall
