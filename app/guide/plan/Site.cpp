// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Site.h"

#include "audit/RunningInstall.h"
#include "base/ShellQuoting.h"
#include "cluster/Roles.h"
#include "guide/plan/UsedPlaces.h"
#include "guide/procedure/PlanValues.h"
#include "health/model/Databases.h"

#include <QJsonDocument>
#include <QVersionNumber>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using InstallKind = InstallSettings::Kind;

/// On another port, a pooler may give the database another name, or a second server may listen.
bool isDirect(const Installation &seen)
{
    constexpr int UsualPort = 5432;
    return seen.databasePort == 0 || seen.databasePort == UsualPort;
}

/// The key `install` that describes what runs on the host. Empty unless that is certain.
QString correctionOf(const Installation &seen, const InstallSettings &install)
{
    const QJsonObject found = runningInstall(seen, install);
    return found.isEmpty()
               ? QString()
               : QString(u"\"install\": "_s + QString::fromUtf8(QJsonDocument(found).toJson(QJsonDocument::Compact)));
}

/// What the commands for a node rely on.
struct Reliance
{
    bool hasService = false;
    bool hasFolder = false;
    bool hasRelease = false;
    bool hasSudo = false;
};

Reliance needsOf(const ProcedurePlan &steps, const TargetSettings &node)
{
    Reliance needs;
    for (const ProcedureStep &step : steps.steps) {
        for (const ProcedureCommand &command : step.commands) {
            if (command.host != node.name || node.name == steps.addedNode() ||
                command.run == steps.request.values.value(u"command"_s))
                continue;
            needs.hasService |= (command.run.contains("systemctl "_L1) || command.run.contains("docker "_L1)) &&
                                command.run.contains(shellWord(node.install.service));
            needs.hasSudo |= command.run.contains("sudo "_L1);
            needs.hasFolder |=
                command.run.contains(shellWord(node.install.path)) && node.install.kind != InstallKind::Docker;
            needs.hasRelease |= step.traits.has(PlanTrait::Downloads) && !steps.kind().copiesData();
        }
    }
    return needs;
}

/// `unit`, `container`, `env-files`, `folder` or `other`: what is not as the cluster file says. Empty if nothing.
QString mismatchOf(const HostFacts &host, const InstallSettings &install, const InstallSettings &written,
                   Reliance needs)
{
    const Installation &seen = host.installation;
    if (install.kind == InstallKind::Docker) {
        const auto isIt = [&](const Installation::Container &each) { return isDescribed(each, seen, install); };
        if (!needs.hasService || !seen.containers || std::ranges::any_of(*seen.containers, isIt))
            return {};
        const auto hasSeveral = [&install](const Installation::Container &each) {
            return each.service == install.service && each.envFiles.size() > 1;
        };
        return std::ranges::any_of(*seen.containers, hasSeveral) ? u"env-files"_s : u"container"_s;
    }
    if (needs.hasService && host.loadState == "not-found"_L1 && host.activeState != "active"_L1)
        return u"unit"_s;
    if (needs.hasFolder && seen.hasProgram == false)
        return u"folder"_s;
    const Installation::Server *server = serverOf(seen, install);
    const bool runsElsewhere =
        server && !server->folder.isEmpty() && !seen.folder.isEmpty() && server->folder != seen.folder;
    const bool isOtherKind =
        written.kind && seen.isPackage && *seen.isPackage != (written.kind == InstallKind::Package);
    const bool isOtherArch = !install.arch.isEmpty() && !seen.arch.isEmpty() && install.arch != seen.arch;
    const bool isOtherUser =
        server && !seen.owner.isEmpty() && !QStringList{QString(), server->user, seen.owner}.contains(install.user);
    return (needs.hasFolder && runsElsewhere) || (needs.hasRelease && (isOtherKind || isOtherArch || isOtherUser))
               ? u"other"_s
               : QString();
}

void refuseMismatch(Plan &plan, const TargetSettings &node, const HostFacts &host, const InstallSettings &written,
                    Reliance needs)
{
    if (const QString what = mismatchOf(host, node.install, written, needs); !what.isEmpty())
        addReason(plan, {PlanReason::Kind::OtherInstallation,
                         PlanReason::Weight::Refusal,
                         {{u"what"_s, what},
                          {u"node"_s, node.name},
                          {u"service"_s, node.install.service},
                          {u"path"_s, node.install.path},
                          {u"correction"_s, correctionOf(host.installation, node.install)}}});
}

/// systemd stops a unit that it cannot load, but does not start it.
void refuseUnstartable(Plan &plan, const ProcedurePlan &steps, const TargetSettings &node, const HostFacts &host)
{
    if (steps.kind().change == ProcedureKind::Change::Members && !steps.kind().addsNode())
        return;
    const bool staysOff = steps.step(PlanTrait::Reboots) &&
                          (host.unitFileState == "disabled"_L1 || host.unitFileState == "enabled-runtime"_L1);
    const QString load = host.unitFileState.startsWith("masked"_L1) ? u"masked"_s
                         : staysOff                                 ? u"disabled"_s
                                                                    : host.loadState;
    const bool isBroken = QStringList{u"masked"_s, u"disabled"_s, u"bad-setting"_s, u"error"_s}.contains(load) ||
                          (load == "not-found"_L1 && host.activeState == "active"_L1);
    if (isBroken &&
        std::ranges::any_of(steps.steps, [&node](const auto &step) { return step.worked.contains(node.name); }))
        addReason(plan,
                  {PlanReason::Kind::CannotStart,
                   PlanReason::Weight::Refusal,
                   {{u"node"_s, node.name}, {u"state"_s, load}, {u"service"_s, shellWord(node.install.service)}}});
}

/// Only a warning, because the need is an estimate. Without a path, it is about the dump.
void warnOfRoom(Plan &plan, const QString &node, const QString &path, std::optional<qint64> need,
                std::optional<qint64> free)
{
    constexpr qint64 ReserveMiB = 2048; // the most that `lib/room.sh` leaves free
    if (need && free && *free < *need + ReserveMiB)
        addReason(plan, {PlanReason::Kind::LittleRoom,
                         PlanReason::Weight::Warning,
                         {{u"node"_s, node},
                          {u"path"_s, path},
                          {u"need"_s, QString::number(*need)},
                          {u"free"_s, QString::number(*free)}}});
}

} // namespace

Site::Site(const ClusterState &state, const HostAnswers &answers) : m_state(state)
{
    static const HostFacts unread;
    const ClusterFile &file = *state.file;
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &node = target->settings;
        const auto listed = std::ranges::find(file.nodes, node.name, &Node::name);
        if (file.kubernetes || listed == file.nodes.end() || !node.isNode() || node.product != file.product ||
            nodeRole(node).isWatchedOnly)
            continue;
        InstallSettings written = listed->install.value_or(InstallSettings());
        if (!written.kind && file.install)
            written.kind = file.install->kind;
        const HostFacts *facts = answers.host(node.name);
        m_hosts.push_back({&node, written, facts ? facts : &unread});
    }
}

const Site::Host *Site::databaseHost() const
{
    const auto found = std::ranges::find_if(m_hosts, [](const Host &host) { return !host.seen().postgres.isEmpty(); });
    return found == m_hosts.end() ? nullptr : &*found;
}

void Site::learn(ClusterFacts &facts) const
{
    if (const Host *host = databaseHost(); host && facts.value(u"PostgreSQL"_s).toInt() == 0) {
        facts.insert(u"PostgreSQL"_s, host->seen().postgres.section(u'.', 0, 0));
        facts.insert(u"PostgreSQL.version"_s, host->seen().postgres);
        facts.insert(u"database"_s, u"local"_s);
    }
    const auto all = [this](auto &&holds) { return std::ranges::all_of(m_hosts, holds); };
    const auto isContainer = [](const Host &host) { return host.node->install.kind == InstallKind::Docker; };
    if (all(isContainer))
        facts.insert(u"containers"_s, u"true"_s);
    else if (std::ranges::none_of(m_hosts, isContainer))
        facts.insert(u"containers"_s, u"false"_s);
    if (all([&](const Host &host) { return isContainer(host) || host.seen().isOmnibus.has_value(); })) {
        facts.insert(u"system"_s, u"linux"_s);
        facts.insert(u"omnibus"_s,
                     all([](const Host &host) { return host.seen().isOmnibus != true; }) ? u"false"_s : u"true"_s);
    }
    if (!m_hosts.empty() && all([](const Host &host) { return !host.seen().glibc.isEmpty(); })) {
        const auto version = [](const Host &host) { return QVersionNumber::fromString(host.seen().glibc); };
        facts.insert(u"glibc.version"_s, std::ranges::min(m_hosts, {}, version).seen().glibc);
    }
}

void Site::follow(ProcedureRequest &stage) const
{
    const auto set = [&stage](const QString &node, const QString &name, const QString &value) {
        const QString key = node.isEmpty() ? name : QString(node + u'.' + name);
        if (!value.isEmpty() && !stage.values.contains(name) && !stage.values.contains(key))
            stage.values.insert(key, value);
    };
    const ClusterFile &file = *m_state.file;
    for (const Host &host : m_hosts) {
        const Installation &seen = host.seen();
        const InstallSettings &install = host.node->install;
        if (!host.written.kind && seen.isPackage == true)
            set(host.node->name, u"install"_s, u"package"_s);
        if (install.arch.isEmpty())
            set(host.node->name, u"arch"_s, seen.arch);
        if (const Installation::Server *server = serverOf(seen, install); server && install.user.isEmpty()) {
            set(host.node->name, u"user"_s, server->user);
            set(host.node->name, u"group"_s, install.group.isEmpty() ? server->group : QString());
        }
        set(host.node->name, u"configFile"_s, seen.configFile);
        if (!install.composeFiles.isEmpty())
            set(host.node->name, u"configFolder"_s, seen.configFolder);
        if (file.database.name.isEmpty())
            set({}, u"dbName"_s, seen.databaseName);
        stage.isConfigInDatabase |= seen.isConfigInDatabase && install.config.isEmpty();
        const QString mark = QString::number(m_state.utc.toSecsSinceEpoch());
        for (const auto &[name, value] : usedPlaces::censusValues(seen, mark).asKeyValueRange())
            set(host.node->name, name, value);
        const bool isReached = install.composeFiles.isEmpty() ? isDirect(seen) || seen.ownCluster()
                                                              : !procedures::databaseServiceOf(file).isEmpty();
        if (!seen.used.empty() && !seen.postgres.isEmpty() && isReached)
            set(host.node->name, u"asksDatabase"_s, u"yes"_s);
    }
    const Host *host = databaseHost();
    if (!host || host->seen().databaseHost.isEmpty() || !file.ssh.database.isEmpty())
        return;
    if (!host->node->install.composeFiles.isEmpty())
        set({}, u"dbService"_s, host->seen().databaseHost);
    else if (isDirect(host->seen()) || host->seen().ownCluster())
        set({}, u"databaseOn"_s, host->node->name);
    if (!isDirect(host->seen()) && host->seen().ownCluster())
        set({}, u"dbPort"_s, QString::number(host->seen().databasePort));
}

void Site::judgeDump(Plan &plan, const ProcedurePlan &steps, bool wasRead) const
{
    const bool dumps = steps.step(PlanTrait::BacksUp) || steps.kind().isBackup();
    if (const Host *host = databaseHost(); host && dumps && !steps.request.values.contains(u"backupFolder"_s))
        warnOfRoom(plan, host->node->name, {}, host->seen().databaseMiB, host->seen().dumpRoomMiB);
    const QString &written = m_state.file->database.name;
    const auto named =
        std::ranges::find_if(m_hosts, [](const Host &host) { return !host.seen().databaseName.isEmpty(); });
    if (named == m_hosts.end()) {
        if (wasRead && !m_hosts.empty() && written.isEmpty() && !primaryOf(m_state) &&
            !steps.request.values.contains(u"dbName"_s))
            plan.remarks.push_back({PlanReason::Kind::InstallationUnread});
    } else if (!written.isEmpty() && written != named->seen().databaseName && isDirect(named->seen())) {
        addReason(plan,
                  {PlanReason::Kind::OtherDatabase,
                   PlanReason::Weight::Refusal,
                   {{u"node"_s, named->node->name}, {u"name"_s, named->seen().databaseName}, {u"written"_s, written}}});
    }
}

void Site::judgeServices(Plan &plan) const
{
    for (const Host &host : m_hosts)
        refuseMismatch(plan, *host.node, *host.facts, host.written, {.hasService = true});
}

void Site::judge(Plan &plan, const ProcedurePlan &steps) const
{
    QStringList unread;
    QStringList askPassword;
    for (const Host &host : m_hosts) {
        const TargetSettings &node = *host.node;
        const Installation &seen = host.seen();
        const Reliance needs = needsOf(steps, node);
        refuseUnstartable(plan, steps, node, *host.facts);
        if (needs.hasSudo && seen.isDockerRootless)
            addReason(plan, {PlanReason::Kind::NoRoot, PlanReason::Weight::Refusal, {{u"node"_s, node.name}}});
        else if (needs.hasSudo && seen.isSudoRefused)
            askPassword << node.name;
        refuseMismatch(plan, node, *host.facts, host.written, needs);
        if (!needs.hasRelease || findReason(plan, PlanReason::Kind::Untried))
            continue;
        if (node.install.kind == InstallKind::Docker ? !seen.containers : !seen.hasProgram.has_value())
            unread << node.name;
        if (steps.kind().isUpgrade() && node.install.kind != InstallKind::Docker)
            usedPlaces::judgeReplacement(plan, node.name, node.install.path, seen);
        if (const HostDisk *disk = host.facts->diskOf(node.install.path))
            warnOfRoom(plan, node.name, node.install.path, seen.programMiB, disk->freeMiB);
    }
    if (!askPassword.isEmpty())
        addReason(plan,
                  {PlanReason::Kind::NoRoot, PlanReason::Weight::Warning, {{u"node"_s, askPassword.join(u", "_s)}}});
    if (steps.step(PlanTrait::CopiesDatabase) && !findReason(plan, PlanReason::Kind::Untried))
        judgeDump(plan, steps, unread.isEmpty());
    if (!unread.isEmpty())
        plan.remarks.push_back(
            {PlanReason::Kind::InstallationUnread, PlanReason::Weight::Remark, {{u"nodes"_s, unread.join(u", "_s)}}});
}

std::vector<SiteFact> Site::facts(const ClusterFacts &known) const
{
    std::vector<SiteFact> facts;
    const auto add = [&facts](const QString &node, const char *fact, const QString &value,
                              const QString &source = u"host"_s) {
        if (!value.isEmpty())
            facts.push_back({node, QString::fromLatin1(fact), value, source});
    };
    const auto number = [](std::optional<qint64> value) { return value ? QString::number(*value) : QString(); };
    add({}, "edition", known.value(u"edition"_s), u"server"_s);
    add({}, "licence", known.value(u"licensed"_s) == u"false" ? u"none"_s : known.value(u"licence"_s), u"server"_s);
    if (const TargetState *primary = primaryOf(m_state))
        add({}, "postgresql", primary->version.value_or(QString()), u"database"_s);
    for (const Host &host : m_hosts) {
        const QString &node = host.node->name;
        const InstallSettings &install = host.node->install;
        const Installation &seen = host.seen();
        if (seen.hasProgram == true && seen.isPackage)
            add(node, "kind", *seen.isPackage ? u"package"_s : u"tarball"_s);
        for (const Installation::Container &each : seen.containers.value_or(std::vector<Installation::Container>())) {
            if (install.kind != InstallKind::Docker || !isDescribed(each, seen, install))
                continue;
            add(node, "kind", each.service.isEmpty() ? u"docker"_s : u"compose"_s);
            add(node, "container", each.name);
        }
        if (const Installation::Server *server = serverOf(seen, install)) {
            add(node, "unit", server->unit);
            add(node, "user", server->user);
        }
        add(node, "folder", seen.folder);
        add(node, "configFile", seen.configFile);
        add(node, "dataFolder", seen.dataFolder);
        add(node, "programMiB", number(seen.programMiB));
        const HostDisk *disk = host.facts->diskOf(install.path);
        add(node, "freeMiB", number(disk ? disk->freeMiB : std::nullopt));
        add(node, "arch", seen.arch);
        add(node, "glibc", seen.glibc);
        add(node, "databaseHost", seen.databaseHost);
        add(node, "databaseName", seen.databaseName);
        add(node, "databaseMiB", number(seen.databaseMiB));
        add(node, "postgresql", seen.postgres);
        if (seen.lastBackup) {
            add(node, "lastBackup", seen.lastBackup->folder);
            add(node, "lastBackupAt", seen.lastBackup->madeAt.toString(Qt::ISODate));
        }
    }
    return facts;
}

} // namespace rollcall
