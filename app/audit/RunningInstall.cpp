// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/RunningInstall.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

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
    for (const Installation::Container &each : seen.containers.value_or(std::vector<Installation::Container>())) {
        if (own || !each.runsProduct)
            continue;
        QJsonObject &key = found.emplace_back(QJsonObject{{u"kind"_s, u"docker"_s}, {u"service"_s, each.name}});
        if (!each.service.isEmpty() && each.composeFiles.value(0).startsWith(u'/')) {
            key.insert(u"service"_s, each.service);
            key.insert(u"composeFiles"_s, QJsonArray::fromStringList(each.composeFiles));
        }
    }
    return found.size() == 1 ? found.front() : QJsonObject();
}

} // namespace rollcall
