// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/TypedText.h"
#include "cluster/ClusterReading.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "cluster/FileText.h"
#include "cluster/NodeAddress.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "cluster/TypedJson.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto AClusterFile = "expected a cluster file: an object with schema, name and nodes"_L1;

/// Keys missing from `metrics` come from `base`, which for a node is the cluster's.
std::optional<MetricsSettings> readMetrics(const ObjectReading &owner, const MetricsSettings &base)
{
    const JsonAt *at = owner.find("metrics"_L1);
    if (!at)
        return {};
    MetricsSettings metrics = base;
    metrics.enabled = false;
    if (at->value.isBool() && !at->value.toBool())
        return metrics;
    metrics.enabled = true;
    const ObjectReading object(owner.faults(), *at, FileSection::Metrics,
                               FileText::tr("an object such as { \"port\": 8067, \"path\": \"/metrics\" }, or false"));
    object.readInto(&metrics);
    return metrics;
}

std::optional<GossipSettings> readGossip(const ObjectReading &owner, const GossipSettings &base)
{
    const JsonAt *at = owner.find("gossip"_L1);
    if (!at)
        return {};
    GossipSettings gossip;
    gossip.port = base.port;
    gossip.label = base.label;
    gossip.enabled = false;
    if (at->value.isBool() && !at->value.toBool())
        return gossip;
    gossip.enabled = true;
    const ObjectReading object(
        owner.faults(), *at, FileSection::Gossip,
        FileText::tr("an object such as { \"port\": 8074, \"key\": secret reference }, or false"));
    object.readInto(&gossip);
    return gossip;
}

std::optional<InstallSettings> readInstall(const ObjectReading &owner)
{
    const JsonAt *at = owner.find("install"_L1);
    if (!at)
        return {};
    const ObjectReading object(
        owner.faults(), *at, FileSection::Install,
        FileText::tr("an object such as { \"kind\": \"tarball\", \"service\": \"mattermost\" }"));
    InstallSettings install;
    if (const auto kind = object.word("kind"_L1, installKindWords()))
        install.kind = static_cast<InstallSettings::Kind>(installKindWords().indexOf(*kind));
    object.readInto(&install);
    readComposeFiles(object, install);
    return install;
}

void readRetention(const ObjectReading &owner, Retention &retention)
{
    const JsonAt *at = owner.find("retention"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Retention,
                               FileText::tr("an object with raw, minute or hour"));
    object.readInto(&retention);
    if (object.isObject() && (retention.raw > retention.minute || retention.minute > retention.hour))
        owner.faults().add(*at,
                           FileText::tr("expected raw to be no longer than minute, and minute no longer than hour"));
}

void readSeverity(const ObjectReading &owner, Rules &rules)
{
    const JsonAt *at = owner.find("severity"_L1);
    if (!at)
        return;
    const auto members =
        readMembers(owner.faults(), *at, FileText::tr("an object from code to info, warning or critical"));
    if (!members)
        return;
    for (const auto &[code, member] : *members) {
        // An unknown code is kept, because another version may know it; see ClusterFile::warnings().
        if (const auto word = readWord(owner.faults(), member, severityWords()))
            rules.severity.insert(code, *word);
    }
}

void readRules(const ObjectReading &owner, Rules &rules)
{
    const JsonAt *at = owner.find("rules"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Rules, FileText::tr("an object of thresholds"));
    object.readInto(&rules);
    readSeverity(object, rules);
    if (object.isObject() && rules.tlsCritical > rules.tlsWarning)
        owner.faults().add(*at, FileText::tr("expected tlsCritical to be no longer than tlsWarning"));
}

CanarySearch readCanarySearch(const ObjectReading &owner, QLatin1StringView key)
{
    CanarySearch search;
    const JsonAt *at = owner.find(key);
    if (!at)
        return search;
    const ObjectReading object(owner.faults(), *at, FileSection::CanarySearch,
                               FileText::tr("an object such as { \"term\": TEXT, \"minimum\": 1 }"));
    object.readInto(&search);
    return search;
}

void readCanary(const ObjectReading &owner, ClusterFile &file)
{
    const JsonAt *at = owner.find("canary"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Canary,
                               FileText::tr("an object { \"team\": NAME, \"channel\": NAME }"));
    Canary canary;
    object.readInto(&canary);
    if (object.isObject()) {
        canary.users = readCanarySearch(object, "users"_L1);
        canary.channels = readCanarySearch(object, "channels"_L1);
    }
    if (!canary.team.isEmpty() && !canary.channel.isEmpty())
        file.canary = canary;
}

std::optional<PrometheusSettings> readPrometheus(const ObjectReading &owner)
{
    const JsonAt *at = owner.find("prometheus"_L1);
    if (!at)
        return {};
    const ObjectReading object(owner.faults(), *at, FileSection::Prometheus,
                               FileText::tr("an object { \"url\": URL, \"token\": secret reference }"));
    PrometheusSettings prometheus;
    assign(prometheus.url, readUrlAt(object, "url"_L1, {}));
    object.readInto(&prometheus);
    assign(prometheus.login, readLogin(object));
    assign(prometheus.tls, readTls(object));
    checkClientKey(object, prometheus.tls, {});
    if (prometheus.token && prometheus.login)
        object.fault("login"_L1, FileText::tr("expected token or login, not both"));
    return prometheus;
}

void readAccessLogKey(FaultList &faults, const JsonAt &at, AccessLogSettings &log)
{
    const QString expected = FileText::tr("an absolute path on the proxy, an object with file or container, or false");
    if (at.value.isBool()) {
        log.enabled = at.value.toBool();
    } else if (at.value.isString()) {
        assign(log.path, readText(faults, at, isNodePath, expected));
    } else {
        const ObjectReading object(faults, at, FileSection::AccessLog, expected);
        object.readInto(&log);
        if (object.has("file"_L1) && (object.has("path"_L1) || object.has("container"_L1)))
            object.fault("file"_L1, FileText::tr("expected a log on this computer or on the proxy, not both"));
    }
}

void readProxy(const ObjectReading &owner, ProxySettings &proxy, AccessLogSettings &accessLog)
{
    const JsonAt *at = owner.find("proxy"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Proxy,
                               FileText::tr("an object such as { \"kind\": \"haproxy\" }"));
    assign(proxy.kind, object.word("kind"_L1, Operations::proxyKinds()));
    if (proxy.kind.isEmpty() && object.has("kind"_L1))
        return;
    const Operations &own = Operations::ofProxy(proxy.kind);
    assign(proxy.statsUrl, readUrlAt(object, "statsUrl"_L1, u"generic"_s));
    assign(proxy.login, readLogin(object));
    if (const JsonAt *log = object.find("accessLog"_L1))
        readAccessLogKey(owner.faults(), *log, accessLog);
    if (proxy.statsUrl.scheme() == "tcp"_L1 ||
        (object.has("statsUrl"_L1) && (!own.hasStatistics || !owner.has("publicUrl"_L1))))
        object.fault("statsUrl"_L1,
                     FileText::tr("expected an http or https URL, with the kind haproxy and a publicUrl"));
    for (const QString &key : knownKeys(FileSection::Proxy).sliced(1)) {
        if (key == "statsUrl"_L1 || key == "login"_L1 || key == "accessLog"_L1)
            continue;
        const std::optional<QString> value =
            key == "containerName"_L1
                ? object.text("containerName"_L1, isServiceName, FileText::tr("the name of a service or a container"))
                : object.text(QLatin1StringView(key.toLatin1()), isProxyValue,
                              FileText::tr("1 to 300 characters without a semicolon"));
        if (value && own.values.contains(key))
            proxy.values.insert(key, *value);
        else if (value)
            object.fault(QLatin1StringView(key.toLatin1()),
                         FileText::tr("%1 has no such setting; check proxy.kind").arg(own.name));
    }
}

void readOtherMachines(const ObjectReading &owner, OtherMachines &machines)
{
    const JsonAt *at = owner.find("ssh"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Ssh,
                               FileText::tr("an object with proxy or database; each node has its own ssh"));
    object.readInto(&machines);
}

/// A `true` is only accepted if it gives ssh a usable host.
std::optional<QString> readSsh(const ObjectReading &owner, const Node &node)
{
    const JsonAt *at = owner.find("ssh"_L1);
    if (!at || (at->value.isBool() && !at->value.toBool()))
        return {};
    if (!at->value.isBool())
        return owner.text("ssh"_L1, isJumpHost,
                          FileText::tr("user@host, a host of the ssh configuration, or true for the host of url"));
    if (!node.url.isEmpty() && sshHostOf(node.url, node.connectTo).isEmpty())
        owner.fault("ssh"_L1, FileText::tr("expected user@host: ssh cannot use the host of url"));
    return QString();
}

Node readNode(FaultList &faults, const JsonAt &at, const ClusterFile &file)
{
    const ObjectReading object(faults, at, FileSection::Node, FileText::tr("a node: an object with name and url"));
    Node node;
    object.readInto(&node);
    const QString product = node.product.isEmpty() ? file.product : node.product;
    assign(node.url, readUrlAt(object, "url"_L1, product));
    if (!node.role.isEmpty() && !rolesOf(product).empty())
        assign(node.role, object.word("role"_L1, roleWords(product)));
    else if (!node.role.isEmpty() && profileOf(product).isAnyServer)
        assign(node.role, object.text("role"_L1, isName, FileText::tr("a name of 1 to 200 characters")));
    else if (!node.role.isEmpty())
        object.fault("role"_L1, FileText::tr("expected no role: nodes of the product %1 have none").arg(product));
    assign(node.login, readLogin(object));
    assign(node.tls, readTls(object));
    if (node.tls)
        checkClientKey(object, *node.tls, file.tls.clientCertificate);
    assign(node.metrics, readMetrics(object, file.metrics.value_or(MetricsSettings{})));
    assign(node.gossip, readGossip(object, file.gossip.value_or(GossipSettings{})));
    assign(node.install, readInstall(object));
    assign(node.ssh, readSsh(object, node));
    if (node.slot > 0 && !file.kubernetes)
        object.fault("slot"_L1, FileText::tr("expected no slot: only pods have one"));
    if (file.kubernetes && node.name == "kubernetes"_L1)
        object.fault("name"_L1, FileText::tr("expected a name that no other node has"));
    return node;
}

void readNodes(const ObjectReading &owner, ClusterFile &file)
{
    const JsonAt *at = owner.find("nodes"_L1);
    if (!at && !file.kubernetes)
        owner.faults().add({owner.at().value, owner.at().entry, u"nodes"_s}, FileText::tr("this key is required"));
    if (!at)
        return;
    FaultList &faults = owner.faults();
    const auto items = readArray(faults, *at, FileText::tr("a list of nodes"));
    if (!items)
        return;
    if (items->empty() && !file.kubernetes)
        faults.add(*at, FileText::tr("expected at least one node"));
    QSet<QString> names;
    QSet<QString> addresses;
    for (const JsonAt &item : *items) {
        if (faults.isFull())
            return;
        Node node = readNode(faults, item, file);
        const JsonAt name{{}, item.entry, memberPath(item.path, u"name"_s)};
        // On a phone, in a folder of a bundle and as a host name, App1 and app1 are the same.
        const QString spoken = node.name.normalized(QString::NormalizationForm_C).toCaseFolded();
        if (!node.name.isEmpty() && names.contains(spoken))
            faults.add(name, FileText::tr("expected a name that no other node has"));
        if (file.hasProxy() && node.name == "proxy"_L1)
            faults.add(name, FileText::tr("expected another name: beside a publicUrl, \"proxy\" means the proxy"));
        names.insert(spoken);
        const QString address = addressKey(file, node);
        const bool isRepeated = !node.url.isEmpty() && addresses.contains(address);
        addresses.insert(address);
        (isRepeated ? file.repeatedNodes : file.nodes).push_back(std::move(node));
    }
}

ClusterFile::Environment environmentOf(const QString &word)
{
    if (word == "staging"_L1)
        return ClusterFile::Environment::Staging;
    return word == "test"_L1 ? ClusterFile::Environment::Test : ClusterFile::Environment::Production;
}

/// A missing schema counts as known here: it is reported together with the other faults.
bool isKnownSchema(FaultList &faults, const JsonAt &root)
{
    const auto members = readMembers(faults, root, {}); // outlives the loop
    for (const auto &[key, member] : *members) {
        if (key != "schema"_L1)
            continue;
        if (!member.value.isDouble()) {
            faults.add(member, wrongType(member.value, FileText::tr("the number %1").arg(ClusterFile::Schema)));
            return false;
        }
        const double schema = member.value.toDouble();
        if (schema != ClusterFile::Schema) {
            faults.add(member, FileText::tr("the file has schema %1, this version reads schema %2")
                                   .arg(QString::number(schema, 'g', 15))
                                   .arg(ClusterFile::Schema));
            return false;
        }
    }
    return true;
}

/// The path of an entry, built from its ancestors.
QString pathOf(const JsonPositions &positions, int entry)
{
    const int parent = positions.parent(entry);
    if (parent < 0)
        return {};
    const QString path = pathOf(positions, parent);
    const QString key = positions.key(entry);
    if (positions.keyOffset(entry) != positions.valueOffset(entry))
        return memberPath(path, key);
    int index = 0;
    for (int item = positions.firstChild(parent); item != entry && item >= 0; item = positions.nextSibling(item))
        ++index;
    return itemPath(path, index);
}

void readCluster(FaultList &faults, const JsonAt &root, ClusterFile &file)
{
    const ObjectReading object(faults, root, FileSection::Cluster, {});
    object.readInto(&file);
    if (const auto word = object.word("environment"_L1, environmentWords()))
        file.environment = environmentOf(*word);
    assign(file.publicUrl, readUrlAt(object, "publicUrl"_L1, file.product));
    assign(file.login, readLogin(object));
    assign(file.tls, readTls(object));
    checkClientKey(object, file.tls, {});
    assign(file.metrics, readMetrics(object, {}));
    assign(file.gossip, readGossip(object, {}));
    readRetention(object, file.retention);
    readRules(object, *file.rules);
    readCanary(object, file);
    assign(file.install, readInstall(object));
    readProxy(object, file.proxy, file.extras->accessLog);
    readOtherMachines(object, file.ssh);
    assign(file.extras->prometheus, readPrometheus(object));
    if (const JsonAt *recorder = object.find("recorder"_L1))
        ObjectReading(object.faults(), *recorder, FileSection::Recorder, FileText::tr("an object with ssh and cluster"))
            .readInto(&file.extras->recorder.emplace());
    readAlerts(object, file);
    readKubernetes(object, file);
    readNodes(object, file);
    readDatabase(object, file);
    // Every node checks for the messages of every other, so the stored data grows with the square.
    if (constexpr std::size_t MostHearers = 500; file.canary && file.nodes.size() > MostHearers)
        object.fault("canary"_L1, FileText::tr("expected no canary with more than %1 nodes").arg(MostHearers));
    if (const JsonAt *at = object.find("probes"_L1))
        file.probes = readProbes(faults, *at, file);
}

/// Faults in the raw bytes: size and encoding.
std::optional<FileFault> encodingFault(const QByteArray &json)
{
    if (json.size() > LargestFile)
        return FileFault{0, 0, {}, FileText::tr("larger than 8 MiB; this is no cluster file")};
    if (!isReadableText(json))
        return FileFault{0, 0, {}, FileText::tr("not UTF-8; save the file as UTF-8")};
    return {};
}

} // namespace

QString shownFileName(const QString &fileName)
{
    QString shown = fileName;
    for (QChar &c : shown) {
        if (hasControlCharacter(QStringView(&c, 1)))
            c = u'?';
    }
    return shown;
}

QString faultLines(const QString &fileName, const std::vector<FileFault> &faults, int more)
{
    const QString name = shownFileName(fileName);
    QStringList lines;
    for (const FileFault &fault : faults) {
        QString line = name;
        if (fault.line > 0)
            line += u":%1:%2"_s.arg(fault.line).arg(fault.column);
        if (!fault.path.isEmpty())
            line += u": " + fault.path;
        lines.append(line + u": " + fault.message);
    }
    if (more > 0)
        lines.append(FileText::tr("%1: at least %2 more").arg(name).arg(more));
    return lines.join(u'\n');
}

std::optional<QUrl> readUrlAt(const ObjectReading &object, QLatin1StringView key, const QString &product)
{
    const bool isGeneric = profileOf(product).isAnyServer;
    const auto text = object.text(key, nullptr, FileText::tr("a URL"));
    if (!text)
        return {};
    const auto url = readUrl(*text, isGeneric ? UrlUse::Generic : UrlUse::Product);
    if (!url) {
        object.fault(key, url.error().message);
        return {};
    }
    return url.value();
}

Result<ClusterFile> ClusterFile::parse(const QByteArray &json, const QString &fileName, std::vector<FileFault> *faults)
{
    const QByteArray text = json.size() > LargestFile ? json : typedJson(json);
    const auto refuse = [&fileName, faults](std::vector<FileFault> all, int more) {
        Error error{u"file.refused"_s, faultLines(fileName, all, more)};
        if (faults)
            *faults = std::move(all);
        return error;
    };
    if (faults)
        faults->clear();
    if (const auto fault = encodingFault(text))
        return refuse({*fault}, 0);
    const JsonPositions positions(text);
    FaultList list(text, positions);
    if (const auto &fault = positions.syntaxFault()) {
        static const QRegularExpression otherFormat(uR"(^(\s++|#.*+)*+(---|%YAML|(- )?[\w$]+ *(:\s|=)|\[+[a-z]+\]))"_s);
        list.addAtOffset(fault->offset, {},
                         QString::fromUtf8(text.left(4096)).contains(otherFormat)
                             ? FileText::tr("a cluster file must be JSON, not YAML or TOML")
                             : fault->message);
        return refuse(list.sorted(), 0);
    }
    // Qt cannot parse a document that is only a string or number, and would report it as invalid JSON.
    if (text[positions.valueOffset(0)] != '{') {
        list.addAtOffset(positions.valueOffset(0), {}, QString(AClusterFile));
        return refuse(list.sorted(), 0);
    }
    // Stop when the list is full. Qt is also slow with an object that repeats a single key.
    for (const int entry : positions.duplicates()) {
        if (list.isFull())
            return refuse(list.sorted(), static_cast<int>(positions.duplicates().size()) - FaultList::MaximumFaults);
        list.addAtKey(entry, pathOf(positions, entry), FileText::tr("this key stands here already"));
    }
    QJsonParseError parseError;
    const QJsonDocument document = QJsonDocument::fromJson(text, &parseError);
    if (parseError.error != QJsonParseError::NoError) {
        list.addAtOffset(parseError.offset, {}, FileText::tr("not JSON: %1").arg(parseError.errorString()));
        return refuse(list.sorted(), 0);
    }
    const JsonAt root{document.object(), 0, {}};
    // With an unknown schema version, the keys cannot be judged by this one.
    if (!isKnownSchema(list, root))
        return refuse(list.sorted(), 0);
    ClusterFile file;
    readCluster(list, root, file);
    if (!list.isEmpty())
        return refuse(list.sorted(), list.more());
    return file;
}

} // namespace rollcall
