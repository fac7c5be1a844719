// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PlannedWork.h"
#include "kube/ApiSession.h"
#include "products/Product.h"

namespace rollcall {

/// The part of a watch that knows Kubernetes: which pods there are, how they are reached, and which of them are merely
/// coming or going.
class PodFollower
{
public:
    /// `hasNews`: the workload should be probed now.
    PodFollower(Clock &clock, HttpClient &http, const ClusterFile &file, std::function<void()> hasNews);
    ~PodFollower();
    PodFollower(const PodFollower &) = delete;
    PodFollower &operator=(const PodFollower &) = delete;

    /// Whether it also serves this version of the file.
    bool fits(const ClusterFile &file) const { return file.kubernetes == m_settings && file.product == m_product; }
    void allow(const QString &apiServer) { m_session->allow(apiServer); }
    QString proxyUrl() const { return m_session->gateway().url(); }
    std::shared_ptr<TcpSession> session() const { return m_session; }

    struct Change
    {
        bool isFirst = false; ///< the first list of pods
        bool hasOtherPods = false;
        QStringList toAsk; ///< new pods, and those whose last answers no longer tell
    };
    Change take(const WorkloadFact &fact, const ClusterFile &file);
    const QStringList &names() const { return m_names; }
    const std::vector<PlannedWork::Work> &works() const { return m_works; }

    /// Adds what a request to a pod cannot know: the pod's address, and why the connection ended.
    void explain(Answer &answer) const;
    /// The same for the canary, which opens its own WebSockets.
    void explain(Observation &observation, const TargetSettings &target) const;
    const kube::Refusal *refusal(const QUrl &url, bool isWebSocket = false) const;
    /// The pods' logs and the events.
    std::vector<CollectRequest> collection(const ClusterFile &file) const;

private:
    void planWorks(const ClusterFile &file);

    Clock &m_clock;
    KubernetesSettings m_settings;
    QString m_product;
    std::shared_ptr<kube::ApiSession> m_session;
    WorkloadFact m_fact;
    bool m_hasListed = false;
    QStringList m_names;
    std::vector<PlannedWork::Work> m_works;
    QDateTime m_unsettledUntil;
};

} // namespace rollcall
