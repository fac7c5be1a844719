// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "kube/Contexts.h"

#include <QProcess>

namespace rollcall {

struct KubernetesInstallation
{
    QString name;
    QString image;
    KubernetesSettings settings;
};

/// The Mattermost servers in a list of Deployments.
std::vector<KubernetesInstallation> installationsIn(const QByteArray &json, const QString &context);

/// One call of kubectl that looks for them. Destroying it ends the call.
class InstallationSearch final : public QObject
{
public:
    using Done = std::function<void(const Result<std::vector<KubernetesInstallation>> &)>;
    /// `space` empty: in all namespaces. `done` runs from the event loop.
    InstallationSearch(const QString &context, const QString &space, const Done &done);
    ~InstallationSearch() override;

private:
    QProcess m_process;
};

} // namespace rollcall
