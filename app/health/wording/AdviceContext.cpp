// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/AdviceContext.h"

#include "base/ShellQuoting.h"
#include "base/Url.h"
#include "cluster/ContainerCommands.h"
#include "cluster/NodeAddress.h"
#include "cluster/Operations.h"
#include "cluster/Pods.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/ApiTraffic.h"
#include "health/model/Balancer.h"
#include "health/model/Databases.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PartSubject.h"
#include "health/model/RestartRisk.h"
#include "health/model/SiteShape.h"
#include "health/wording/PackageCommands.h"
#include "health/wording/PartWording.h"
#include "health/wording/PodSteps.h"
#include "health/wording/SafeCommands.h"
#include "health/wording/Wso2Steps.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Prints 124 for dropped packets. A slow look-up would time out just the same, so a name is resolved first.
QString portTest(const QString &placeholder, const QString &host, const QString &port)
{
    const QString test = u"bash -c '</dev/tcp/$0/$1' %1 %2; echo $?"_s.arg(placeholder, port);
    static const QRegularExpression Address(uR"(\A[\d.]+\z|:)"_s);
    return host.contains(Address)
               ? u"timeout 3 "_s + test
               : u"timeout 2 getent ahosts %1 >/dev/null && { timeout 5 %2; } || echo DNS problem"_s.arg(placeholder,
                                                                                                         test);
}

/// The host that is connected to: from `connectTo` if set, otherwise from the url.
QString hostOf(const TargetSettings &settings)
{
    const qsizetype colon = settings.connectTo.lastIndexOf(u':');
    QString host = colon > 0 ? settings.connectTo.first(colon) : settings.url.host();
    return host.remove(u'[').remove(u']');
}

int portOf(const TargetSettings &settings)
{
    const qsizetype colon = settings.connectTo.lastIndexOf(u':');
    if (colon > 0)
        return settings.connectTo.sliced(colon + 1).toInt();
    return httpPortOf(settings.url);
}

/// Adds the brackets that an IPv6 address needs in a URL.
QString inUrl(const QString &host)
{
    return host.contains(u':') ? QString(u'[' + host + u']') : host;
}

/// Without a path: `http://10.0.0.1:8065`.
QString urlOf(const TargetSettings &settings)
{
    const int port = httpPortOf(settings.url);
    return settings.url.scheme() + u"://"_s + inUrl(settings.url.host()) + u':' + QString::number(port);
}

QString healthPathOf(const TargetSettings &settings)
{
    if (const QString &path = nodeRole(settings).healthPath; !path.isEmpty())
        return path;
    if (const QString &path = profileOf(settings.product).healthPath; !path.isEmpty())
        return path;
    return settings.url.path().isEmpty() ? u"/"_s : settings.url.path(QUrl::FullyEncoded);
}

const StepText &forContainer(const StepText &step)
{
    if (step.command.does == Does::ReadStatus)
        return SharedSteps::Container;
    return step.command.does == Does::DumpThreads ? Wso2Steps::ContainerThreadDump : step;
}

const StepText &forPod(const StepText &step)
{
    const Does does = step.command.does;
    if (!step.command.text || (step.where != Where::Node && step.where != Where::Peer && does != Does::AskNode))
        return step;
    if (does == Does::Start)
        return PodSteps::Replace;
    return does == Does::ReadStatus || does == Does::AskNode ? PodSteps::Describe : PodSteps::Log;
}

/// Commands for nginx are of no use with another proxy.
const StepText &forProxy(const StepText &step, const QString &kind, bool isAboutProxy)
{
    static constexpr StepText HaProxy{
        QT_TRANSLATE_NOOP("Wording", "See whether HAProxy runs and how it rates each node.\nNo connection: start it; "
                                     "DOWN: its check of that node fails; MAINT or DRAIN: the node was taken out."),
        "echo 'show stat' | sudo socat stdio {proxySocket} | cut -d, -f1,2,18,37", Where::Proxy};
    static constexpr StepText Other{QT_TRANSLATE_NOOP(
        "Wording", "Look at the proxy's own configuration and log, or pass this finding to whoever runs it.")};
    const Does does = step.command.does;
    const bool isForNginx = (step.where == Where::Proxy || isAboutProxy) &&
                            (does == Does::ReadNginx || does == Does::ReadNginxTls || step.command.needsService());
    if (!isForNginx || kind == u"nginx")
        return step;
    return kind == u"haproxy" && does != Does::ReadNginxTls ? HaProxy : Other;
}

/// Steps from data files have only the text of their command.
bool startsServer(const StepCommand &command)
{
    const QLatin1StringView text(command.text);
    return command.does == Does::Start || text == "{service.start}"_L1 || text == "{service.restart}"_L1 ||
           text == "{service.retry}"_L1 || text.endsWith(" up -d"_L1);
}

/// Fits a step to a package with services of its own. `command` holds the new text.
void fitToPackage(StepText &step, QByteArray &command, const TargetSettings &node, Code code)
{
    const QString usual = QString::fromUtf8(step.command.text);
    const bool isLog = step.command.does == Does::ReadLog;
    if (isLog && code == Code::NodeUnreachable) // the unit's journal tells why nothing runs
        return;
    const QString own = forPackage(usual, node, nodeRole(node).service.isEmpty() ? u"node"_s : u"service"_s);
    if (own == usual)
        return;
    command = own.toUtf8();
    step.command.text = command.constData();
    if (isLog)
        step.text = SharedSteps::Log.text;
    else if (!servesUsers(node))
        step.text = QT_TRANSLATE_NOOP("Wording",
                                      "If it does not recover, restart only this service. That interrupts its work.");
}

/// The same for the database that such a package brings. True if it is only assumed to be that one.
bool fitToBundledDatabase(StepText &step, QByteArray &command, const ClusterFile &file, const TargetSettings &server)
{
    const QString usual = QString::fromUtf8(step.command.text);
    const TargetSettings first = file.settings(TargetId{0});
    const QString own = first.product == file.product ? forPackage(usual, first, u"database") : usual;
    if (own == usual)
        return false;
    command = own.toUtf8();
    step.command.text = command.constData();
    for (TargetId id{0}; server.isDatabase && file.isNode(id); ++id.value) {
        if (hostOf(file.settings(id)) == hostOf(server))
            return false;
    }
    return true;
}

const char *withoutShell(Does does, bool isServerKnown)
{
    if (does != Does::Query)
        return QT_TRANSLATE_NOOP("Wording", "{step} Use the tools of {manager} for this.");
    return isServerKnown ? QT_TRANSLATE_NOOP("Wording", "{step} Replace ADMIN with the database's admin user.")
                         : QT_TRANSLATE_NOOP(
                               "Wording", "{step} Replace HOST and ADMIN with the database's address and admin user.");
}

} // namespace

AdviceContext::AdviceContext(const Phrases &phrases, const Finding &finding)
    : m_phrases(phrases), m_finding(finding), m_evidence(evidenceJson(*finding.evidence))
{
    const ClusterFile &file = *phrases.file();
    const TargetId first = finding.targets.empty() ? TargetId{0} : finding.targets.front();
    m_node = file.settings(first);
    if (has(u"inContainer") && !isContainer() && !profile().containerPath.isEmpty())
        m_node.install.path = profile().containerPath;
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        const TargetId id{static_cast<int>(i)};
        const bool isNamed = std::find(finding.targets.begin(), finding.targets.end(), id) != finding.targets.end();
        const QString &own = file.nodes[i].product;
        if (isNamed || id == first || (own.isEmpty() ? file.product : own) != m_node.product ||
            (m_node.isNode() ? file.nodes[i].role != m_node.role : !nodeRole(file, file.nodes[i]).servesUsers))
            continue;
        m_peer = file.settings(id);
        break;
    }
    if (const QString peer = word(m_node.isDatabase ? u"primary" : u"unlike"); !peer.isEmpty()) {
        for (TargetId id{0}; id.value < file.targetCount(); ++id.value) {
            if (file.targetName(id) == peer)
                m_peer = file.settings(id);
        }
    }
    // A split names all nodes, but it is the smallest side that has to join anew.
    const Evidence::Links &links = finding.evidence->links;
    QList<QStringList> sides = *links.islands;
    if (sides.size() == 1 && !links.missing->isEmpty())
        sides = {QStringList{links.missing->front().to}, QStringList{links.missing->front().from}};
    if (sides.size() < 2)
        return;
    std::ranges::stable_sort(sides, {}, &QStringList::size);
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        if (sides.front().value(0) == file.nodes[i].name)
            m_node = file.settings(TargetId{static_cast<int>(i)});
        if (sides.back().value(0) == file.nodes[i].name)
            m_peer = file.settings(TargetId{static_cast<int>(i)});
    }
}

bool AdviceContext::isLoneAddress() const
{
    return rollcall::isLoneAddress(*m_phrases.file());
}

bool AdviceContext::isEveryone() const
{
    return (m_finding.targets.size() > 1 && m_peer.name.isEmpty()) || evidence()[u"shared"].toBool();
}

const GenericProbe *AdviceContext::probe() const
{
    const QString name = word(u"probe");
    const ClusterFile &file = *m_phrases.file();
    const auto &probes = file.probes;
    const auto found = std::find_if(probes.begin(), probes.end(), [&](const GenericProbe &probe) {
        return nameOfProbe(file, probe) == name && (probe.node.isEmpty() || nodeOfProbe(file, probe) == m_node.name);
    });
    return found == probes.end() ? nullptr : &*found;
}

QString AdviceContext::ofProbe(QStringView name) const
{
    const GenericProbe *asked = probe();
    QUrl url = asked && !asked->url.isEmpty() ? asked->url : m_node.url;
    if (asked && asked->port)
        url.setPort(*asked->port);
    if (asked && !asked->path.isEmpty())
        url.setPath(asked->path, QUrl::TolerantMode);
    return name == u"probeUrl" ? url.toString(QUrl::RemoveUserInfo | QUrl::FullyEncoded)
                               : QString::number(httpPortOf(url));
}

QString AdviceContext::ofNode(QStringView name) const
{
    if (name == u"node")
        return m_node.name;
    if (name == u"host")
        return hostOf(m_node);
    if (name == u"name") // the name on the certificate
        return m_node.url.host();
    if (name == u"address") // as written in a URL
        return inUrl(hostOf(m_node));
    if (name == u"port")
        return QString::number(evidence().value("serverPort"_L1).toInt(portOf(m_node)));
    if (name == u"trafficPort")
        return QString::number(apiTraffic::Port + m_node.portOffset);
    if (name == u"scheme")
        return m_node.url.scheme();
    if (name == u"url")
        return urlOf(m_node);
    if (name == u"health")
        return healthPathOf(m_node);
    if (name == u"service")
        return profileOf(m_node.product).isAnyServer && m_node.install.service == m_node.product
                   ? u"SERVICE"_s
                   : m_node.install.service;
    if (name == u"serviceUser" && !m_node.install.user.isEmpty())
        return m_node.install.user;
    if (name == u"serviceUser")
        return profileOf(m_node.product).host.user.isEmpty() ? m_node.install.service
                                                             : profileOf(m_node.product).host.user;
    if (name == u"roleService")
        return nodeRole(m_node).service;
    if (name == u"installPath")
        return m_node.install.path;
    if (name == u"dataFolder")
        return word(u"partAddress").startsWith(u'/') ? word(u"partAddress") : QString(m_node.install.path + u"/data"_s);
    if (name == u"config")
        return m_node.install.path + u"/config/config.json"_s;
    if (name == u"log")
        return m_node.install.path + profileOf(m_node.product).host.log;
    if (name == u"gossipPort")
        return QString::number(m_node.gossip ? m_node.gossip->port : GossipSettings{}.port);
    if (name == u"metrics")
        return u"http://"_s + inUrl(hostOf(m_node)) + u':' +
               QString::number(m_node.metrics ? m_node.metrics->port : MetricsSettings{}.port);
    return {};
}

QString AdviceContext::value(QStringView name) const
{
    const ClusterFile &file = *m_phrases.file();
    if (QString own = ofNode(name); !own.isNull())
        return own;
    if (name == u"peer")
        return m_peer.name.isEmpty() ? m_phrases.text({QT_TRANSLATE_NOOP("Wording", "this computer")}) : m_peer.name;
    if (name == u"blocked")
        return m_phrases.list(evidence()[name].toVariant().toStringList());
    if (name == u"proxySocket")
        return file.proxy.values.value(u"socket"_s, Operations::ofProxy(file.proxy.kind).values.value(u"socket"_s));
    if (name == u"dbName")
        return file.databaseName();
    if (name == u"dbPort" && file.database.servers.empty() && !partAddressIn(*m_finding.evidence).isEmpty())
        return QString::number(partAddressIn(*m_finding.evidence).section(u':', -1).toUInt());
    if (name == u"dbPort")
        return QString::number(m_node.isDatabase               ? evidence().value("serverPort"_L1).toInt(portOf(m_node))
                               : file.database.servers.empty() ? DatabaseServer().port
                                                               : file.database.servers.front().port);
    if (name == u"peerUrl")
        return m_peer.name.isEmpty() ? u""_s : urlOf(m_peer);
    if (name == u"publicUrl")
        return file.hasProxy() ? file.publicUrl.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash)
                               : ofNode(u"url");
    if (name == u"publicHost")
        return file.hasProxy() ? file.publicUrl.host() : hostOf(m_node);
    if (name == u"publicPort")
        return QString::number(file.hasProxy() ? httpPortOf(file.publicUrl) : portOf(m_node));
    if (name == u"member") {
        const QJsonObject member = evidence().value("member"_L1).toObject();
        const QString address = member.value("address"_L1).toString();
        return address.isEmpty() ? member.value("hostname"_L1).toString(u""_s) : address;
    }
    if (name == u"localAddress") // not every connection tells it
        return word(name).isEmpty() ? u"ADDRESS"_s : word(name);
    if (name == u"secret" || name == u"slot") // named in the evidence; {name} is the server's name
        return word(u"name");
    if (name == u"probeUrl" || name == u"probePort")
        return ofProbe(name);
    const QJsonValue known = evidence().value(name);
    if (known.isDouble())
        return QString::number(known.toDouble(), 'g', 12);
    return known.isString() ? known.toString() : partValue(m_finding, name);
}

const ProductProfile &AdviceContext::profile() const
{
    return profileOf(m_finding.targets.empty() ? m_phrases.file()->product : m_node.product);
}

Steps AdviceContext::byProduct(std::initializer_list<std::pair<const char *, Steps>> listed, Steps others) const
{
    for (const auto &[name, steps] : listed) {
        if (profile().name == QLatin1StringView(name) || profile().family == QLatin1StringView(name))
            return steps;
    }
    return others;
}

QString AdviceContext::rendered(const StepCommand &command, bool isFromAfar) const
{
    const auto shorthand = [&](QStringView name) -> QString {
        if (name == u"tryPort")
            return portTest(u"{host}"_s, value(u"host"), u"{port}"_s);
        if (name == u"trySshPort")
            return portTest(u"{host}"_s, value(u"host"), u"22"_s);
        if (name == u"tryGossipPort")
            return portTest(u"{host}"_s, value(u"host"), u"{gossipPort}"_s);
        if (name == u"tryPublicPort")
            return portTest(u"{publicHost}"_s, value(u"publicHost"), u"{publicPort}"_s);
        if (name == u"asAdmin")
            return isFromAfar ? u"PGDATABASE={dbName} "_s : u"sudo -u postgres "_s;
        if (name == u"briefly") // in the background, it could not ask for the password
            return isFromAfar ? u"timeout --foreground 30 "_s : u"timeout 5 "_s;
        if (name != u"at" && name != u"atPort")
            return {};
        if (!isFromAfar)
            return name == u"at" ? u""_s : u" -p {dbPort}"_s;
        return m_node.isDatabase ? u" -h {host} -p %1 -U ADMIN"_s.arg(portOf(m_node)) : u" -h HOST -U ADMIN"_s;
    };
    const Operations &service = Operations::ofService(m_node.install);
    QString text = filled(QString::fromUtf8(command.text), shorthand);
    // In a project of another name, Compose's own start would create a second container on the same data.
    if (service.changing.contains(u"resume"_s))
        text.replace("{service.start}"_L1, "{service.resume}"_L1);
    text = service.expanded(text);
    if (command.does == Does::ReadPodLog && profileOf(m_node.product).logsDataSource)
        text += " >pod.log && rollcall logs pod.log"_L1;
    return filledCommand(withKubectl(withDockerAsRoot(withCompose(text, m_node.install)), *m_phrases.file()),
                         [this](QStringView name) { return value(name); });
}

Step AdviceContext::step(const StepText &shared) const
{
    const bool isPod = m_node.install.kind == InstallSettings::Kind::Kubernetes;
    // A pod's address is of no use outside Kubernetes.
    const bool asksPod = m_phrases.file()->kubernetes && m_node.isProxy && (m_peer.name.isEmpty() || m_peer.isPod()) &&
                         shared.command.does == Does::AskPeer;
    StepText step = forProxy(asksPod         ? PodSteps::Endpoints
                             : isPod         ? forPod(shared)
                             : isContainer() ? forContainer(shared)
                                             : shared,
                             proxyKindOf(*m_phrases.file(), word(u"proxySoftware")), m_node.isProxy);
    // Such a log may quote the database's password, so it is not printed as it is.
    const bool hidesLog = profileOf(m_node.product).logsDataSource;
    if (hidesLog && step.command.does == Does::ReadLog)
        step = {SharedSteps::SavedLog.text, SharedSteps::SavedLog.command, step.where, step.source};
    QByteArray command;
    if (m_node.isNode())
        fitToPackage(step, command, m_node, m_finding.code);
    const ClusterFile &file = *m_phrases.file();
    const bool isOnDatabase = step.where == Where::Database || (step.where == Where::Node && m_node.isDatabase);
    const std::optional<TargetSettings> database = isOnDatabase ? databaseContainerOf(file, m_node) : std::nullopt;
    const QString proxy = proxyContainerOf(file);
    if (step.command.text && (database || !proxy.isEmpty())) {
        const QString usual = QString::fromUtf8(step.command.text);
        command = (database ? inDatabaseContainer(usual, *database) : inProxyContainer(usual, proxy)).toUtf8();
        step.command.text = command.constData();
    }
    Step result;
    const QString text = filled(inProxyContainer(m_phrases.text({step.text}), proxy), [this](QStringView name) {
        const QString known = value(name);
        return known.isNull() ? known : Wording::plain(known, 80);
    });
    result.text = text.section(u'\n', 0, 0);
    result.results = text.section(u'\n', 1);
    result.does = step.command.does;
    // A node that was down before it was first asked has not told of its migrations.
    if (startsServer(shared.command) && m_node.isNode() && !RestartRisk::of(m_node.product).component.isEmpty())
        result.text = m_phrases.say(
            {QT_TRANSLATE_NOOP(
                "Wording", "{step} First make sure that no migration is pending, or the start empties the database.")},
            {{"step", result.text}});
    // Clouds and operators give no shell on their database servers.
    const bool isFromAfar = step.command.text && isOnDatabase && !offersShell(word(u"manager"));
    if (isOnDatabase && !isFromAfar && !database && fitToBundledDatabase(step, command, file, m_node))
        result.text =
            m_phrases.say({QT_TRANSLATE_NOOP("Wording", "{step} The command assumes the bundled PostgreSQL.")},
                          {{"step", result.text}});
    if (step.command.text && (!isFromAfar || result.does == Does::Query))
        result.command = rendered(step.command, isFromAfar);
    if (isFromAfar) {
        result.text = m_phrases.say({withoutShell(result.does, m_node.isDatabase)},
                                    {{"step", result.text}, {"manager", Wording::plain(word(u"manager"), 40)}});
        if (result.command.isEmpty() && result.does != Does::ReadDatabaseLog)
            result.results.clear();
        step.where = Where::Here;
    }
    if (QString inside = withContainerTool(result.command, m_node.install); inside != result.command) {
        result.command = std::move(inside);
        step.where = Where::Node;
    }
    switch (step.where) {
    case Where::Here:
        break;
    case Where::Node:
        result.host = m_node.name;
        break;
    case Where::Peer:
        result.host = m_peer.name;
        break;
    case Where::Part:
        result.host = partHost(m_finding);
        break;
    case Where::Proxy:
        result.host = u"proxy"_s;
        break;
    case Where::Database:
        result.host = m_node.isDatabase ? m_node.name : u"database"_s;
        break;
    }
    if (database && step.where != Where::Here && database->ssh == file.settings(file.composeNode()).ssh)
        result.host = file.targetName(file.composeNode());
    // Steps that suit any server cite Mattermost's pages, which do not help the users of another product.
    const QLatin1StringView page(step.source.page);
    if (!page.isEmpty() && (page.startsWith(profile().displayName) || !page.startsWith("Mattermost"_L1)))
        result.source = u"%1: %2"_s.arg(QString::fromUtf8(step.source.page), QString::fromUtf8(step.source.heading));
    return result;
}

} // namespace rollcall
