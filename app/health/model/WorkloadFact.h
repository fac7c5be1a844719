// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QMap>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// What Kubernetes says of a cluster's pods and of the workload that owns them.
struct WorkloadFact
{
    struct Pod
    {
        QString name;
        QString address;
        QString container; ///< the one that fails, else the product's
        QString image;
        QString reason; ///< why it fails: `CrashLoopBackOff`, `OOMKilled`, `Unschedulable`; empty: it does not
        QString message;
        int exitCode = 0;
        int restarts = 0;
        bool isReady = false;
        QDateTime created;
        QDateTime readySince;  ///< or not ready since
        QDateTime deleted;     ///< when it should be gone; invalid: it stays
        QDateTime outOfMemory; ///< when its last container was killed for that
        bool operator==(const Pod &) const = default;
    };

    /// A Deployment of the same installation that runs `mattermost jobserver`. Its pods are not nodes.
    struct JobServer
    {
        QString workload; ///< `deployment/NAME`
        QString container;
        QString image;
        int wanted = 0;
        int pods = 0; ///< once none is wanted, including those that are still shutting down
        int ready = 0;
        bool isRolling = false;
        bool operator==(const JobServer &) const = default;
    };

    QString trouble;       ///< why not everything could be read; a reason of `kubernetes.access`
    QString stuck;         ///< `deadline`, `job`, `blocked`, `operator` or empty
    QString message;       ///< about the trouble, or else why pods are not made
    bool isListed = false; ///< `pods` could be read
    std::vector<Pod> pods;
    std::optional<int> wanted;
    bool isRolling = false;
    bool stopsAllPods = false;  ///< a rollout ends the last old pod before it starts a new one
    bool isPaused = false;      ///< in the middle of a rollout
    bool isReconciling = false; ///< the operator has not finished
    QString workload;           ///< `deployment/NAME`; empty unless there is exactly one
    QString resource;           ///< the name of the operator's resource that owns it
    QString container;
    QString image;
    QString repository;                ///< the image without tag and digest
    QString manager;                   ///< `Argo CD`, `Flux` or empty
    std::optional<QStringList> jobLog; ///< the last lines of the operator's update job, while there is one
    std::optional<JobServer> jobServer;
    QStringList otherWorkloads; ///< run the same image repository, and may or may not use the same database
    /// What the `readiness` and `liveness` probes ask: a path, `tcp`, `other` or `none`. Empty: unknown.
    QMap<QString, QString> probes;
    bool operator==(const WorkloadFact &) const = default;
};

} // namespace rollcall
