// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/SetupRows.h"

#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/SiteShape.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/summary/Coverage.h"
#include "ui/models/Words.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using RowKind = SetupRow::Kind;
using RowStatus = SetupRow::Status;

bool takesLogin(const ClusterFile &file)
{
    return profileOf(file.product).access[u"needsUser"].toBool();
}

/// Nothing if the target has this secret.
std::optional<SetupRow> rowOfWithheld(RowKind kind, const TargetState &target,
                                      const std::function<bool(const MissingSecret &)> &matters)
{
    const auto found = std::ranges::find_if(target.facts.missingSecrets, matters);
    if (found == target.facts.missingSecrets.end())
        return std::nullopt;
    if (found->reason == MissingSecret::Reason::Untrusted)
        return SetupRow{kind, RowStatus::Trouble, SetupRow::tr("Needs your consent"), {}, true};
    return SetupRow{kind, RowStatus::Trouble,
                    found->kind == u"keychain" ? SetupRow::tr("The secret cannot be read")
                                               : SetupRow::tr("Cannot read %1").arg(plainText(found->name))};
}

SetupRow nodesRow(const ClusterState &state)
{
    const auto live = std::ranges::count_if(state.targets, [](const TargetStatePtr &each) {
        return each->settings.isNode() && each->facts.reachability.isLive();
    });
    const auto all = std::ssize(state.file->nodes);
    return {RowKind::Nodes, live > 0 && live == all ? RowStatus::Done : RowStatus::Unproven,
            SetupRow::tr("%1 of %2 answer").arg(live).arg(all)};
}

SetupRow credentialRow(const ClusterState &state)
{
    SetupRow row{RowKind::Credential, RowStatus::Open, SetupRow::tr("Not entered")};
    for (const TargetStatePtr &node : state.targets) {
        const ProductProfile &profile = profileOf(node->settings.product);
        if (!servesUsers(node->settings) || profile.credential == ProductProfile::Needs::Nothing ||
            profile.lacksCredential(node->settings))
            continue;
        if (row.status == RowStatus::Open)
            row = {row.kind, RowStatus::Unproven, SetupRow::tr("Not confirmed yet")};
        for (const ProductProfile::AspectProbe &use : profile.coverage) {
            if (use.needs == ProductProfile::Needs::Nothing)
                continue;
            if (const auto withheld = rowOfWithheld(
                    row.kind, *node, [&use](const MissingSecret &each) { return each.probes.contains(use.probe); }))
                return *withheld;
            const auto outcome = node->facts.outcomes.find(use.probe);
            if (outcome == node->facts.outcomes.end())
                continue;
            if (outcome->second.kind == Outcome::Kind::Rejected)
                return {row.kind, RowStatus::Trouble,
                        SetupRow::tr("Rejected by %1").arg(plainText(node->settings.name))};
            if (outcome->second.kind == Outcome::Kind::Forbidden)
                return {row.kind, RowStatus::Trouble, SetupRow::tr("Accepted, but a right is missing")};
            if (outcome->second.answered())
                row = {row.kind, RowStatus::Done, SetupRow::tr("Accepted")};
        }
    }
    return row;
}

SetupRow canaryRow(const ClusterState &state)
{
    const std::optional<Canary> &canary = state.file->canary;
    if (!canary)
        return {RowKind::Canary, RowStatus::Open, SetupRow::tr("Needs a channel to post in")};
    SetupRow row{RowKind::Canary, RowStatus::Unproven, SetupRow::tr("No test post has arrived")};
    for (const TargetStatePtr &node : state.targets) {
        if (const auto withheld = rowOfWithheld(
                row.kind, *node, [](const MissingSecret &each) { return each.probes.contains(u"canary"); }))
            return *withheld;
        const auto post = node->facts.expectations.find(u"canary.post"_s);
        if (post != node->facts.expectations.end() && post->second.isCurrent && post->second.value.got.isEmpty())
            row = {row.kind, RowStatus::Done,
                   plainText(SetupRow::tr("Posts in %1/%2").arg(canary->team, canary->channel))};
    }
    return row;
}

/// Up to 0.5 the access log had a row of its own, which users may have declined.
constexpr auto FormerLogRow = "accessLog"_L1;

/// The id of the row that would close this gap; empty if it is a fault rather than a lack of access.
QString rowThatCloses(const Coverage &coverage)
{
    static const QMap<Gap, RowKind> rows{{Gap::NoToken, RowKind::Credential},       {Gap::NoLogin, RowKind::Credential},
                                         {Gap::NoDatabaseLogin, RowKind::Database}, {Gap::NoPublicUrl, RowKind::Proxy},
                                         {Gap::AccessLogStatus, RowKind::Hosts},    {Gap::NoLogAccess, RowKind::Hosts}};
    if (coverage.aspect == Aspect::Metrics)
        return SetupRow{RowKind::Metrics}.id();
    return coverage.gap && rows.contains(*coverage.gap) ? SetupRow{rows[*coverage.gap]}.id() : QString();
}

SetupRow metricsRow(const ClusterState &state, const Coverage &coverage)
{
    if (!coverage.gap)
        return {RowKind::Metrics, RowStatus::Done, SetupRow::tr("Read from every node that answers")};
    SetupRow row{RowKind::Metrics, RowStatus::Open, words::capital(gapReason(words::wording(), state, coverage))};
    if (coverage.gap >= Gap::NoNodeAnswers || coverage.gap == Gap::NotSent)
        row.status = RowStatus::Unproven;
    else if (!coverage.nodes.empty())
        row = {row.kind, RowStatus::Trouble,
               SetupRow::tr("Missing on %1 of %2 nodes").arg(coverage.nodes.size()).arg(state.file->nodes.size())};
    for (const TargetStatePtr &node : state.targets) {
        const ConfigFact *config = current(node->facts.config);
        if (!config || !node->settings.metrics || !node->settings.isNode() || row.status != RowStatus::Open)
            continue;
        const int port =
            config->values.value(u"MetricsSettings.ListenAddress"_s).remove(u'"').section(u':', -1).toUShort();
        if (config->values.value(u"MetricsSettings.Enable"_s) == u"false")
            return {row.kind, row.status, SetupRow::tr("Turned off on the server")};
        if (port > 0 && port != node->settings.metrics->port && !state.file->nodes[node->id.index()].metrics)
            return {row.kind, row.status, SetupRow::tr("Found port %1").arg(port), QString::number(port)};
    }
    return row;
}

/// A free server has no metrics, but serves its stacks on their port.
SetupRow goroutinesRow(const TargetState &server)
{
    const ConfigFact *config = current(server.facts.config);
    const QMap<QString, QString> settings = config ? config->values : QMap<QString, QString>();
    const QString address = settings.value(u"MetricsSettings.ListenAddress"_s);
    const bool isViaSsh = server.settings.metrics && server.settings.metrics->via == u"ssh";
    const bool isCounted = current(server.facts.metrics) != nullptr;
    if (settings.value(u"MetricsSettings.Enable"_s) == u"false")
        return {RowKind::Goroutines, RowStatus::Open, SetupRow::tr("Turned off on the server")};
    // In a container it has to listen on all addresses, and is only open if its port is published.
    const bool isOnAll = address.startsWith(u':') || address.startsWith(u"0.0.0.0:") || address.startsWith(u"[::]:");
    if (isOnAll && (server.settings.install.kind != InstallSettings::Kind::Docker || (isCounted && !isViaSsh)))
        return {RowKind::Goroutines, RowStatus::Trouble,
                SetupRow::tr("Port %1 listens on all addresses, and asks for no login")
                    .arg(address.section(u':', -1).toUShort())};
    if (isCounted && isOnAll)
        return {RowKind::Goroutines, RowStatus::Done,
                SetupRow::tr("Counted over ssh. Make sure that the port is not published")};
    if (isCounted)
        return {RowKind::Goroutines, RowStatus::Done,
                isViaSsh ? SetupRow::tr("Counted over ssh") : SetupRow::tr("Counted")};
    return isViaSsh ? SetupRow{RowKind::Goroutines, RowStatus::Unproven, SetupRow::tr("No answer over ssh yet")}
                    : SetupRow{RowKind::Goroutines, RowStatus::Open, SetupRow::tr("Needs the server's profiling port")};
}

SetupRow proxyRow(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    if (file.hasProxy()) {
        const QString address = plainText(file.publicUrl.toString(QUrl::RemoveUserInfo));
        if (state.target(file.proxyId()).facts.reachability.isLive())
            return {RowKind::Proxy, RowStatus::Done, address};
        return {RowKind::Proxy, RowStatus::Unproven, SetupRow::tr("No answer from %1").arg(address)};
    }
    const QString site = SetupRow::foundSite(state);
    return {RowKind::Proxy, RowStatus::Open,
            site.isEmpty() ? SetupRow::tr("Needs the address that users open")
            : file.token   ? SetupRow::tr("Found %1, which would also get the token").arg(site)
                           : SetupRow::tr("Found %1").arg(site),
            site};
}

SetupRow databaseRow(const ClusterState &state)
{
    const DatabaseSettings &database = state.file->database;
    const auto isService = [](const DatabaseServer &each) { return !each.service.isEmpty(); };
    if (database.servers.empty() || (!database.login && !std::ranges::all_of(database.servers, isService)))
        return {RowKind::Database, RowStatus::Open, SetupRow::tr("Needs a read-only login")};
    QStringList hosts;
    QStringList silent;
    for (std::size_t i = 0; i < database.servers.size(); ++i) {
        const TargetState &server = state.target(state.file->databaseId(i));
        hosts << (database.login ? server.settings.url.host() : database.servers[i].service);
        if (const auto withheld = rowOfWithheld(RowKind::Database, server, [](const MissingSecret &) { return true; }))
            return *withheld;
        const DatabaseFact *fact = current(server.facts.database);
        if (fact && fact->access == DatabaseFact::Access::Refused)
            return {RowKind::Database, RowStatus::Trouble, SetupRow::tr("Rejected by %1").arg(hosts.last())};
        if (fact && fact->access == DatabaseFact::Access::NoRights)
            return {RowKind::Database, RowStatus::Trouble, SetupRow::tr("Accepted, but a right is missing")};
        if (const Reachability &way = server.facts.reachability;
            !database.login && !way.isLive() && way.failure == NetFailure::ProxyFailed)
            return {RowKind::Database, RowStatus::Trouble,
                    SetupRow::tr("Cannot be read: %1").arg(plainText(way.detail, 200))};
        if (!fact || fact->access != DatabaseFact::Access::Read)
            silent << hosts.last();
    }
    hosts.removeDuplicates();
    if (!silent.isEmpty())
        return {RowKind::Database, RowStatus::Unproven,
                SetupRow::tr("Waiting for %1…").arg(plainText(silent.join(u", ")))};
    return {RowKind::Database, RowStatus::Done,
            plainText(database.login ? SetupRow::tr("%1 on %2").arg(database.login->user, hosts.join(u", "))
                                     : SetupRow::tr("Read in the container of %1, over ssh").arg(hosts.join(u", ")))};
}

SetupRow hostsRow(const ClusterFile &file)
{
    const auto logins = std::ranges::count_if(file.nodes, [](const Node &node) { return node.ssh.has_value(); });
    if (logins == 0)
        return {RowKind::Hosts, RowStatus::Open,
                file.nodes.size() == 1 ? SetupRow::tr("Needs a login") : SetupRow::tr("Needs one login for all nodes")};
    return {RowKind::Hosts, logins < std::ssize(file.nodes) ? RowStatus::Open : RowStatus::Unproven,
            SetupRow::tr("A login on %1 of %2 nodes").arg(logins).arg(file.nodes.size())};
}

} // namespace

std::vector<SetupRow> SetupRow::of(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    std::vector<SetupRow> rows{nodesRow(state)};
    if (profileOf(file.product).credential != ProductProfile::Needs::Nothing)
        rows.push_back(credentialRow(state));
    if (profileOf(file.product).access.contains(u"canary"))
        rows.push_back(canaryRow(state));
    for (const Coverage &coverage : wantedCoverage(state, {})) {
        if (coverage.aspect == Aspect::Metrics)
            rows.push_back(metricsRow(state, coverage));
    }
    rows.push_back(proxyRow(state));
    rows.push_back(databaseRow(state));
    for (SetupRow &row : rows) {
        if (state.isFirstSweep && row.status == Status::Unproven)
            row.text = tr("Asking…");
    }
    if (!file.kubernetes)
        rows.push_back(hostsRow(file));
    if (!file.kubernetes && isFreeServer(state))
        rows.push_back(goroutinesRow(*state.targets.front()));
    rows.push_back(file.extras->notify.empty() ? SetupRow{Kind::Alerts, Status::Open, tr("No channel yet")}
                                               : SetupRow{Kind::Alerts, Status::Done});
    rows.push_back(file.extras->recorder ? SetupRow{Kind::Recorder, Status::Unproven, file.extras->recorder->ssh}
                                         : SetupRow{Kind::Recorder, Status::Open, tr("Needs a machine that stays on")});
    return rows;
}

void SetupRow::addAccessLog(const ClusterState &state, const QStringList &declined)
{
    const ClusterFile &file = *state.file;
    const AccessLogSettings &log = file.extras->accessLog;
    if (!log.enabled || profileOf(file.product).isAnyServer || declined.contains(FormerLogRow) ||
        (log.file.isEmpty() && status <= Status::Trouble))
        return;
    using Reading = AccessFact::Status;
    const AccessFact last = file.hasProxy() ? state.target(file.proxyId()).facts.accessLog.orEmpty() : AccessFact();
    const Reading reading = last.status;
    text += u'\n';
    if (!file.hasProxy())
        text += tr("The access log needs the proxy's address");
    else if (log.file.isEmpty() && file.ssh.proxy.isEmpty() && file.nodes.size() > 1)
        text += tr("The access log needs a login on the proxy");
    else if (reading == Reading::Unread)
        text += tr("The access log has not been read yet");
    else if (reading == Reading::Read)
        text += tr("The access log is being read");
    else if (reading == Reading::NotAgreed)
        text += tr("The access log needs your consent");
    else
        text += tr("Access log: %1").arg(accessLogNote(last, words::wording()));
    awaitsConsent = reading == Reading::NotAgreed && !log.file.isEmpty();
    if (!last.isCounted() && reading != Reading::Unread && reading != Reading::Failed)
        status = Status::Trouble;
}

std::optional<SetupRow::Kind> SetupRow::next(const std::vector<SetupRow> &rows)
{
    // Metrics show what users get, so the canary can wait.
    const bool hasMetrics = std::ranges::any_of(
        rows, [](const SetupRow &row) { return row.kind == Kind::Metrics && row.status != Status::Open; });
    const auto first = std::ranges::min_element(rows, {}, [hasMetrics](const SetupRow &row) {
        return std::pair(row.isSettled(), hasMetrics && row.kind == Kind::Canary);
    });
    return first == rows.end() || first->isSettled() ? std::nullopt : std::optional(first->kind);
}

std::vector<Coverage> SetupRow::wantedCoverage(const ClusterState &state, const QStringList &declined)
{
    std::vector<Coverage> aspects = coverageOf(state);
    std::erase_if(aspects, [&](const Coverage &each) {
        return declined.contains(rowThatCloses(each)) || (each.aspect == Aspect::Metrics && isFreeServer(state)) ||
               (each.aspect == Aspect::Membership && isSingleServer(state)) ||
               (each.gap == Gap::AccessLogStatus && declined.contains(FormerLogRow));
    });
    return aspects;
}

QString SetupRow::foundSite(const ClusterState &state)
{
    for (const TargetStatePtr &node : state.targets) {
        for (const auto &[probe, known] : node->facts.settings) {
            const QUrl site = QUrl(known.value.siteUrl).adjusted(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash);
            const auto isOwn = [&site](const Node &each) {
                return each.connectTo.isEmpty() && each.url.matches(site, QUrl::StripTrailingSlash);
            };
            QString text = site.toString(QUrl::FullyEncoded);
            if (!site.host().isEmpty() && site.host() != u"localhost" && text.size() < 200 &&
                std::ranges::none_of(state.file->nodes, isOwn))
                return text;
        }
    }
    return {};
}

QString SetupRow::id() const
{
    return u"nodes token canary metrics proxy database hosts goroutines alerts recorder"_s.split(u' ').at(int(kind));
}

QString SetupRow::title(const ClusterFile &file) const
{
    return QStringList{tr("Nodes"),           takesLogin(file) ? tr("Login") : tr("Token"),
                       tr("Canary"),          tr("Metrics"),
                       tr("Proxy"),           tr("Database"),
                       tr("Hosts, over ssh"), tr("Goroutines"),
                       tr("Alerts"),          tr("Recorder")}
        .at(int(kind));
}

QString SetupRow::gain(const ClusterFile &file) const
{
    const bool isOne = file.nodes.size() == 1;
    const bool hasMembers = profileOf(file.product).hasMemberList;
    return QStringList{tr("Up or down, version, certificate"),
                       hasMembers && isOne ? tr("Settings, plugins, jobs and the log")
                       : hasMembers        ? tr("Members, settings, plugins and jobs")
                                           : tr("Whether all nodes run the same software"),
                       tr("Whether posting works, even when nobody posts"),
                       tr("What users experience, and the load"),
                       isOne        ? tr("Whether users reach the server")
                       : hasMembers ? tr("Whether users reach every node")
                                    : tr("Whether users reach the cluster"),
                       tr("Locks, slow queries and replica lag in PostgreSQL"),
                       profileOf(file.product).isAnyServer ? tr("Why a node is down; its log and disk")
                                                           : tr("Why a node is down; which requests of users fail"),
                       tr("Trends, leaks and stacks, without a licence"),
                       tr("Chat, e-mail or pager"),
                       tr("History and alerts while this window is closed")}
        .at(int(kind));
}

} // namespace rollcall
