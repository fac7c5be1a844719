// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/RunningInstall.h"

#include <QDir>
#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool hasSameFiles(const Installation::Container &container, const InstallSettings &install)
{
    // With only some of its files, Compose would make the container anew without their ports and volumes.
    const auto isListed = [&install](const QString &file) {
        return !file.startsWith(u'/') ||
               std::ranges::count(install.composeFiles, QDir::cleanPath(file), &QDir::cleanPath) > 0;
    };
    return !install.composeFiles.isEmpty() && container.service == install.service &&
           std::ranges::all_of(container.composeFiles, isListed);
}

QJsonObject keyOf(const Installation::Container &container, const Installation &seen, const InstallSettings &install)
{
    QJsonObject key{{u"kind"_s, u"docker"_s}, {u"service"_s, container.name}};
    const QString first = container.composeFiles.value(0);
    if (container.service.isEmpty() || !first.startsWith(u'/'))
        return key;
    key.insert(u"service"_s, container.service);
    key.insert(u"composeFiles"_s, QJsonArray::fromStringList(container.composeFiles));
    const bool isDefault = container.project == first.section(u'/', -2, -2) && install.composeProject.isEmpty() &&
                           (seen.composeProject.isEmpty() || seen.composeProject == container.project);
    if (!container.project.isEmpty() && !isDefault)
        key.insert(u"composeProject"_s, container.project);
    if (container.envFiles.size() == 1)
        key.insert(u"composeEnvFile"_s, container.envFiles.front());
    return key;
}

} // namespace

bool isDescribed(const Installation::Container &container, const Installation &seen, const InstallSettings &install)
{
    if (install.composeFiles.isEmpty())
        return container.name == install.service;
    const QString project = install.composeProject.isEmpty() ? seen.composeProject : install.composeProject;
    return hasSameFiles(container, install) &&
           (project.isEmpty() || container.project.isEmpty() || container.project == project) &&
           (container.envFiles.isEmpty() || container.envFiles == QStringList{QDir::cleanPath(install.composeEnvFile)});
}

const Installation::Server *serverOf(const Installation &seen, const InstallSettings &install)
{
    const auto found = std::ranges::find_if(seen.servers, [&install](const Installation::Server &each) {
        return each.unit == install.service || each.unit + u".service"_s == install.service;
    });
    return found == seen.servers.end() || install.kind == InstallSettings::Kind::Docker ? nullptr : &*found;
}

QJsonObject runningInstall(const Installation &seen, const InstallSettings &install)
{
    std::vector<QJsonObject> found;
    const Installation::Server *own = serverOf(seen, install);
    for (const Installation::Server &server : seen.servers) {
        if (own && own != &server)
            continue;
        QJsonObject &key = found.emplace_back(QJsonObject{{u"service"_s, server.unit}});
        if (!server.folder.isEmpty())
            key.insert(u"path"_s, server.folder);
        if (server.folder == seen.folder && seen.isPackage)
            key.insert(u"kind"_s, *seen.isPackage ? u"package"_s : u"tarball"_s);
        else if (install.kind ==
                 InstallSettings::Kind::Docker) // whether a package owns it is only read once that is corrected
            key.insert(u"kind"_s, u"tarball"_s);
        if (!install.user.isEmpty() && !server.user.isEmpty())
            key.insert(u"user"_s, install.user == seen.owner ? install.user : server.user);
        if (!install.arch.isEmpty() && !seen.arch.isEmpty())
            key.insert(u"arch"_s, seen.arch);
    }
    const auto containers = seen.containers.value_or(std::vector<Installation::Container>());
    for (const Installation::Container &each : containers) {
        if (!own && each.runsProduct)
            found.push_back(keyOf(each, seen, install));
    }
    const bool isStopped = found.empty();
    for (const Installation::Container &each : containers) {
        if (isStopped && hasSameFiles(each, install) && std::ranges::count(found, keyOf(each, seen, install)) == 0)
            found.push_back(keyOf(each, seen, install));
    }
    return found.size() == 1 ? found.front() : QJsonObject();
}

} // namespace rollcall
