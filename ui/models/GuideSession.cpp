// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/GuideSession.h"

#include "ui/models/GuideWords.h"

namespace rollcall {

Result<std::unique_ptr<GuideSession>> GuideSession::open(OpenClusters &clusters, ClusterKey cluster, Clock &clock,
                                                         RolloutSession::Options options,
                                                         RolloutSession::Rehearse rehearse)
{
    RolloutSession::Cluster access;
    access.rehearse = std::move(rehearse);
    access.state = [&clusters, cluster] { return clusters.state(cluster); };
    access.expect = [&clusters, cluster](const PlannedWork &work) {
        if (clusters.contains(cluster))
            clusters.expect(cluster, work);
    };
    access.probeNow = [&clusters, cluster](TargetId target) {
        if (clusters.whyNotAsked(cluster).isEmpty())
            clusters.probeNow(cluster, target);
    };
    access.testNow = [&clusters, cluster] {
        if (clusters.whyNotAsked(cluster).isEmpty())
            clusters.testNow(cluster);
    };
    access.withoutSecrets = [&clusters, cluster](const QString &text) {
        return clusters.contains(cluster) ? clusters.withoutSecrets(cluster, text) : text;
    };
    Result<std::unique_ptr<RolloutSession>> session =
        RolloutSession::open(std::move(access), clock, std::move(options));
    if (!session)
        return session.error();
    return std::unique_ptr<GuideSession>(new GuideSession(clusters, cluster, std::move(session).value()));
}

GuideSession::GuideSession(OpenClusters &clusters, ClusterKey cluster, std::unique_ptr<RolloutSession> session)
    : m_cluster(cluster), m_session(std::move(session))
{
    connect(&clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster)
            observe();
    });
    connect(m_session.get(), &RolloutSession::changed, this, &GuideSession::changed);
}

QStringList GuideSession::troubles() const
{
    QStringList troubles;
    if (!rollout().trouble().isEmpty())
        troubles << tr("The journal cannot be written, so the procedure does not go on: %1").arg(rollout().trouble());
    if (!m_session->workTrouble().isEmpty())
        troubles << tr("Other programs on this computer do not know of the procedure, and may report it as a fault: %1")
                        .arg(m_session->workTrouble());
    if (!m_session->dumpTrouble().isEmpty())
        troubles << tr("A node's goroutines cannot be saved, and a restart will lose them: %1")
                        .arg(m_session->dumpTrouble());
    for (const GuideText &left : isUnlocking() ? std::vector<GuideText>() : m_session->locksLeft())
        troubles << guide_words::text(left);
    return troubles;
}

} // namespace rollcall
