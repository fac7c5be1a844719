// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Installation.h"
#include "host/SshAccess.h"
#include "setup/SetupMeans.h"
#include "trust/Agreements.h"

namespace rollcall {

/// The containers of a single server. Empty means that none was found.
struct ContainerSite
{
    QString service; ///< of Compose, or else the container's name
    QStringList composeFiles = {};
    QString composeProject = {};
    QString composeEnvFile = {};
    QString databaseService = {};
    QString databaseName = {};
    bool isDatabaseElsewhere = false; ///< the server was seen to use a database that is no service of its project
    QString proxyContainer = {};

    static ContainerSite of(const Installation &seen, const InstallSettings &install);
    bool operator==(const ContainerSite &) const = default;
};

/// Reads how the file's first node is installed. It runs only commands that `agreed` lists for that node.
class ContainerSearch final : public QObject
{
public:
    /// `done` runs once, from the event loop. Destroying the search ends it.
    ContainerSearch(const SetupMeans &means, const ClusterFile &file, const std::vector<Agreement> &agreed,
                    std::function<void(const ContainerSite &)> done);

private:
    Agreements m_agreed;
    SshAccess m_hosts;
    std::unique_ptr<HostCollection> m_collection;
    QByteArray m_output;
};

} // namespace rollcall
