// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/OpenClusters.h"

#include "bundle/collect/BundleSource.h"
#include "cluster/ExtraSettings.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall {

namespace {

Error unchangeable()
{
    return {QStringLiteral("unsupported"),
            QCoreApplication::translate("OpenClusters", "The file of this cluster cannot be changed here.")};
}

} // namespace

bool OpenClusters::awaitsAgreement(ClusterKey key) const
{
    const ClusterStatePtr now = state(key);
    // These are no targets, so no finding tells of what they wait for.
    const bool hasOthers = now->file->extras->recorder || now->file->extras->prometheus ||
                           now->file->extras->heartbeat || !now->file->extras->notify.empty();
    return !isRecorded() && (std::ranges::count(now->findings, Code::SecretUntrusted, &Finding::code) > 0 ||
                             (hasOthers && !awaited(key).agreements.empty()));
}

bool OpenClusters::contains(ClusterKey key) const
{
    const std::vector<ClusterKey> all = keys();
    return std::find(all.begin(), all.end(), key) != all.end();
}

std::vector<ClusterKey> OpenClusters::worstFirst() const
{
    std::vector<ClusterKey> all = keys();
    std::stable_sort(all.begin(), all.end(), [this](ClusterKey a, ClusterKey b) {
        return state(a)->confirmedState() > state(b)->confirmedState();
    });
    return all;
}

std::unique_ptr<BundleSource> OpenClusters::bundleSource(ClusterKey) const
{
    return nullptr;
}

Job OpenClusters::post(ClusterKey, const QString &, const QString &, std::function<void(api::Answer &&)> done)
{
    Job job = Job::start(this);
    job.replyTo(std::move(done)).send({.isSent = false});
    return job;
}

Result<void> OpenClusters::setGoroutineThreshold(ClusterKey, int)
{
    return Error{QStringLiteral("unsupported"),
                 QCoreApplication::translate("OpenClusters", "The threshold of this cluster cannot be changed here.")};
}

Result<void> OpenClusters::setInstall(ClusterKey, const InstallSettings &)
{
    return unchangeable();
}

Result<void> OpenClusters::setRetention(ClusterKey, const Retention &)
{
    return unchangeable();
}

} // namespace rollcall
