// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ContainerSearch.h"

#include "audit/RunningInstall.h"
#include "trust/HostAgreement.h"

namespace rollcall {

using namespace Qt::StringLiterals;

ContainerSite ContainerSite::of(const Installation &seen, const InstallSettings &install)
{
    const QJsonObject running = runningInstall(seen, install);
    if (running[u"kind"] != "docker"_L1)
        return {};
    ContainerSite site{running[u"service"].toString(), running[u"composeFiles"].toVariant().toStringList(),
                       running[u"composeProject"].toString(), running[u"composeEnvFile"].toString()};
    if (site.composeFiles.isEmpty())
        return site;
    const QString project =
        site.composeProject.isEmpty() ? site.composeFiles.first().section(u'/', -2, -2) : site.composeProject;
    for (const Installation::Container &each : seen.containers.value_or(std::vector<Installation::Container>())) {
        if (each.composeFiles.value(0) != site.composeFiles.first() ||
            (!each.project.isEmpty() && each.project != project))
            continue;
        if (each.service == "postgres"_L1)
            site.databaseService = each.service;
        // What `compose run` left behind has this in its name.
        if (each.service == "nginx"_L1 && !each.name.contains("-run-"_L1) && !each.name.contains("_run_"_L1))
            site.proxyContainer = each.name;
    }
    // The server's own setting can only be read once its service is known. The version shows that it names a service.
    if (!install.composeFiles.isEmpty() && !seen.databaseHost.isEmpty()) {
        if (!seen.postgres.isEmpty())
            site.databaseService = seen.databaseHost;
        site.isDatabaseElsewhere = site.databaseService != seen.databaseHost;
        site.databaseName = site.isDatabaseElsewhere ? QString() : seen.databaseName;
        if (site.isDatabaseElsewhere)
            site.databaseService.clear();
    }
    return site;
}

ContainerSearch::ContainerSearch(const SetupMeans &means, const ClusterFile &file, const std::vector<Agreement> &agreed,
                                 std::function<void(const ContainerSite &)> done)
    : m_hosts(means.clock, agreedCommands(m_agreed), {.program = means.sshProgram, .isAskedFor = true})
{
    m_agreed.agreeForThisRun(agreed);
    const HostMachine machine = machineOf(file.settings(TargetId{0}), file.jumpHost);
    m_collection = m_hosts.collect(machine, {InstallationPrefix + u"servers"_s, InstallationPrefix + u"containers"_s,
                                             InstallationPrefix + u"project"_s, InstallationPrefix + u"places"_s});
    connect(m_collection.get(), &HostCollection::output, this,
            [this](const HostCommand &, const QByteArray &chunk) { m_output += chunk; });
    connect(m_collection.get(), &HostCollection::ended, this, [this] { m_output += '\n'; });
    connect(
        m_collection.get(), &HostCollection::finished, this,
        [this, install = machine.install, done = std::move(done)] {
            Installation seen;
            for (const QString &line : QString::fromUtf8(m_output).split(u'\n'))
                seen.take(line.trimmed());
            done(ContainerSite::of(seen, install));
        },
        Qt::QueuedConnection);
    m_collection->start();
}

} // namespace rollcall
