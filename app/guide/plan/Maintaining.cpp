// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Maintaining.h"

#include "cluster/Roles.h"
#include "guide/gates/BackgroundMigrations.h"
#include "guide/gates/Judging.h"
#include "health/model/Databases.h"
#include "health/model/RestartRisk.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Where something runs, as far as the cluster file tells.
struct Tenant
{
    QString name; ///< of what runs there
    QString address;
    QString login; ///< without the user; may be empty

    /// Behind tunnels or one public name, equal addresses say less than different logins.
    bool isSame(const Tenant &other) const
    {
        if (!login.isEmpty() && !other.login.isEmpty())
            return login == other.login;
        return address == other.address || address == other.login || login == other.address;
    }
};

Tenant tenantOf(const TargetSettings &target, const QString &ssh)
{
    QString address = target.connectTo.isEmpty() ? target.url.host() : target.connectTo.section(u':', 0, -2);
    return {target.name, address.remove(u'[').remove(u']').toLower(), ssh.section(u'@', -1).toLower()};
}

/// The proxy, and the database servers that are not seen to be replicas.
std::vector<Tenant> sharedTenants(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    std::vector<Tenant> shared;
    if (file.hasProxy())
        shared.push_back(tenantOf(file.settings(file.proxyId()), file.ssh.proxy));
    for (const DatabaseServer &server : file.database.servers) {
        const TargetState *seen = databaseNamed(state, server.name);
        if (seen && databaseRole(seen->facts) != "replica"_L1)
            shared.push_back(tenantOf(seen->settings, server.ssh));
    }
    if (const QString login = file.ssh.database.section(u'@', -1).toLower();
        !login.isEmpty() && file.database.servers.empty())
        shared.push_back({u"database"_s, login, login});
    return shared;
}

} // namespace

bool skipGuests(ProcedureRequest &stage, const ClusterState &state)
{
    int hosts = 0;
    bool isPart = false;
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &node = target->settings;
        const auto carriesIt = [&node](const TargetStatePtr &other) {
            const TargetSettings &web = other->settings;
            return servesUsers(web) && web.product == node.product &&
                   tenantOf(web, web.ssh).isSame(tenantOf(node, node.ssh));
        };
        if (!node.isNode() || node.product != state.file->product || nodeRole(node).isWatchedOnly)
            continue;
        if (!servesUsers(node) && std::ranges::any_of(state.targets, carriesIt)) {
            stage.values.insert(node.name + u".isUpgraded"_s, u"yes"_s);
        } else {
            ++hosts;
            isPart = !node.role.isEmpty() && node.role != "all-in-one"_L1;
        }
    }
    return hosts > 1 || isPart;
}

void rememberHosts(ProcedureRequest &stage, const ClusterState &state)
{
    skipGuests(stage, state);
    std::vector<Tenant> nodes;
    for (const TargetStatePtr &target : state.targets) {
        if (!target->settings.isNode() || nodeRole(target->settings).isWatchedOnly)
            continue;
        nodes.push_back(tenantOf(target->settings, target->settings.ssh));
        if (const QString runs = gates::releaseOf(*target); !runs.isEmpty())
            stage.values.insert(target->settings.name + u".runs"_s, runs);
    }
    std::vector<Tenant> shared = sharedTenants(state);
    if (stage.values.contains(u"reboots"_s))
        shared.insert(shared.end(), nodes.begin(), nodes.end());
    for (const Tenant &node : nodes) {
        QStringList carried;
        for (const Tenant &other : shared) {
            if (other.name != node.name && other.isSame(node))
                carried << other.name;
        }
        if (!carried.isEmpty())
            stage.values.insert(node.name + u".carries"_s, carried.join(u", "_s));
    }
}

void judgeOwnUpgrade(Plan &plan, const ProcedureRequest &stage, const ClusterState &state, const UpgradeData *data,
                     const Wording &wording)
{
    using enum PlanReason::Kind;
    using enum PlanReason::Weight;
    const QString &to = stage.to;
    const std::optional<Version> wanted = releaseIn(to);
    const bool onlyReboots = stage.values.contains(u"reboots"_s) && !stage.values.contains(u"command"_s);
    if (to.isEmpty() && data && !onlyReboots &&
        state.file->settings(TargetId{0}).install.kind == InstallSettings::Kind::Package)
        addReason(plan, {OwnUpgrade, Warning});
    const bool isNew = !to.isEmpty() && (!wanted || wanted != plan.from);
    if (!RestartRisk::of(plan.product).component.isEmpty() && (isNew || !onlyReboots))
        return addReason(plan, {MigratesFirst, isNew ? Refusal : Warning});
    if (!isNew || !data)
        return;
    if (const GateResult seen = judgeBackgroundMigrations(state); !data->stops.empty() && !seen.holds())
        addReason(plan, {BackgroundMigrations,
                         seen.isForPerson ? Remark : Refusal,
                         {{u"seen"_s, seen.evidence.in(wording.language())}}});
    PlanInput input = fromCluster(state);
    input.to = wanted.value_or(Version());
    const Plan upgrade = makePlan(input, *data);
    const bool isDirect = upgrade.decision != Plan::Decision::Refuse && upgrade.path.size() <= 1;
    addReason(plan, {OwnUpgrade, isDirect ? Warning : Refusal, {{u"to"_s, to}}});
}

} // namespace rollcall
