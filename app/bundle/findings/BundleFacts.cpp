// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/BundleFacts.h"

#include "base/JsonReading.h"
#include "base/TypedText.h"
#include "base/Utc.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/findings/BundleDumps.h"
#include "bundle/findings/ComposeFiles.h"
#include "bundle/findings/FlatYaml.h"
#include "bundle/settings/SettingsFile.h"

#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"
#include "logs/LogIndexer.h"
#include "logs/LogTime.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QCryptographicHash>
#include <QIODevice>
#include <QJsonDocument>
#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LargestDocument = qint64{8} * 1024 * 1024;
/// The memory for what is kept of all files but logs. A node needs about 200 kB.
constexpr qint64 MostKept = qint64{128} * 1024 * 1024;
constexpr std::size_t MostNodes = 1000;

/// At most `LargestDocument`; empty if the file cannot be read. The rest of a longer one is left out.
QByteArray contentOf(const BundleContent &content, const QString &path)
{
    const Result<std::unique_ptr<QIODevice>> device = content.open(path);
    return device.ok() ? asUtf8(device.value()->read(LargestDocument)) : QByteArray();
}

void flatten(const QString &path, const QJsonValue &value, int depth, QMap<QString, QString> &values)
{
    constexpr int Deepest = 12;
    constexpr qsizetype MostValues = 20000;
    constexpr qsizetype Longest = 200;
    if (values.size() >= MostValues || path.size() > Longest)
        return;
    if (value.isObject() && depth < Deepest && !value.toObject().isEmpty()) {
        const QJsonObject object = value.toObject();
        for (auto entry = object.begin(); entry != object.end(); ++entry)
            flatten(path.isEmpty() ? entry.key() : QString(path + u'.' + entry.key()), entry.value(), depth + 1,
                    values);
        return;
    }
    const QByteArray text = value.isString()
                                ? value.toString().toUtf8()
                                : QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1);
    const bool isLong = text.size() > Longest;
    values.insert(path, isLong ? u"sha256:"_s + QString::fromLatin1(
                                                    QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex())
                               : QString::fromUtf8(text));
}

qint64 memoryOf(const QMap<QString, QString> &values)
{
    qint64 memory = 0;
    for (const auto &[key, value] : values.asKeyValueRange())
        memory += 150 + 2 * (key.size() + value.size());
    return memory;
}

/// Reads the files of each node.
class Reader
{
public:
    Reader(const BundleContent &content, const Wording &wording) : m_content(content) { m_facts.wording = wording; }

    BundleFacts read(ReadProgress &progress)
    {
        readReport();
        m_facts.unread = m_content.unread();
        m_layout.emplace(m_content.files(), m_hosts);
        for (const BundleFile &file : m_content.files()) {
            if (file.hasContent())
                take(file);
            if (file.collectedAt.isValid() && (!m_facts.at.isValid() || file.collectedAt > m_facts.at))
                m_facts.at = file.collectedAt;
        }
        takeLogs(progress);
        if (m_facts.nodes.empty() && !m_deployment.isEmpty())
            nodeOf(m_deployment);
        m_facts.unread.removeDuplicates();
        finishNodes();
        readReportedFindings();
        return std::move(m_facts);
    }

private:
    static constexpr qint64 LongestDeployment = 250'000;

    static QString nameOf(const QString &path) { return path.section(u'/', -1); }

    bool hasRoomFor(const BundleFile &file)
    {
        if (m_kept <= MostKept && hasMemoryForInput(file.size))
            return true;
        m_facts.unread.append(file.path + u": "_s +
                              (m_kept > MostKept ? "the files before it hold too many settings"_L1 : OutOfMemory));
        return false;
    }

    /// Null if it is no JSON. Undefined if it is too large, which is noted.
    QJsonValue jsonOf(const QString &path, bool mayBeWrapped = false)
    {
        const QByteArray text = contentOf(m_content, path);
        if (text.size() >= LargestDocument || hasTooManyValues(text)) {
            m_facts.unread.append(u"%1: it is longer than 8 MB or holds more than %2 values"_s.arg(
                path, QString::number(MostDocumentValues)));
            return QJsonValue::Undefined;
        }
        const Result<QJsonValue> parsed = json::parse(mayBeWrapped ? jsonObjectIn(text) : text);
        return parsed.ok() ? parsed.value() : QJsonValue();
    }

    void readReport()
    {
        m_facts.report = jsonOf(u"report.json"_s).toObject();
        m_facts.at = timeIn(m_facts.report.value("finishedAt"_L1));
        for (const auto value : m_facts.report.value("nodes"_L1).toArray()) {
            if (m_facts.nodes.size() >= MostNodes) {
                m_facts.unread.append(u"report.json: beyond the limit of %1 nodes"_s.arg(MostNodes));
                break;
            }
            const QJsonObject node = value.toObject();
            NodeFacts &facts = nodeOf(node.value("name"_L1).toString());
            facts.state = node.value("state"_L1).toString();
            facts.version = node.value("version"_L1).toString();
            facts.schema = node.value("schemaVersion"_L1).toString();
            if (const QString host = node.value("hostname"_L1).toString(); !host.isEmpty())
                m_hosts.insert(host, facts.name);
            m_urls.insert(facts.name, QUrl(node.value("url"_L1).toString()));
            m_gossipAddresses.insert(facts.name, node.value("gossipAddress"_L1).toString());
            if (const QString product = node.value("product"_L1).toString(); ClusterFile::products().contains(product))
                m_facts.file.product = product;
        }
        m_facts.file.name = m_facts.report.value("cluster"_L1).toString();
    }

    void readReportedFindings()
    {
        ClusterFile &file = m_facts.reportedFile = m_facts.file;
        if (m_facts.report.value("proxy"_L1).isObject())
            file.publicUrl = QUrl(u"http://proxy"_s);
        for (const QJsonValue server : m_facts.report.value("databases"_L1).toArray())
            file.database.servers.emplace_back().name = server["name"_L1].toString();
        for (const QJsonValue finding : m_facts.report.value("findings"_L1).toArray())
            m_facts.reported.push_back(FileFinding::read(file, finding.toObject()));
        const QJsonValue incidents = jsonOf(u"incidents.json"_s);
        for (const QJsonValue each : (incidents.isArray() ? incidents : incidents[u"incidents"]).toArray()) {
            FileFinding finding = FileFinding::read(file, each.toObject());
            finding.nodes = namesIn(each[u"targets"]);
            finding.since = timeIn(each[u"openedAt"]);
            finding.until = timeIn(each[u"closedAt"]);
            m_facts.incidents.push_back({std::move(finding), each[u"closedAt"].isNull()});
        }
    }

    NodeFacts &nodeOf(const QString &name)
    {
        const auto known = std::find_if(m_facts.nodes.begin(), m_facts.nodes.end(),
                                        [&name](const NodeFacts &node) { return node.name == name; });
        if (known != m_facts.nodes.end())
            return *known;
        m_facts.nodes.emplace_back();
        m_facts.nodes.back().name = name;
        return m_facts.nodes.back();
    }

    void take(const BundleFile &file)
    {
        const QString name = nameOf(file.path);
        if (!BundleLayout::isNamedLikeLog(name) && !hasRoomFor(file))
            return;
        if (name == "metadata.yaml"_L1) {
            const qint64 at = yamlOf(file.path).value(u"generated_at"_s).toLongLong();
            if (at > 0 && !m_facts.at.isValid())
                m_facts.at = QDateTime::fromMSecsSinceEpoch(at, Utc);
        }
        if (file.path.startsWith("proxy/"_L1) && name.contains("nginx"_L1))
            m_facts.hosts.addProxy(QString::fromUtf8(contentOf(m_content, file.path)));
        takeOfPacket(file.path);
        if (!m_layout->isBundle() && (takeContainers(file) || takeDeployment(file)))
            return;
        const LooseKind kind = kindOfFile(m_content, *m_layout, file);
        if (m_layout->isBundle() ? takeStoredSettings(file) : takeSavedSettings(file, kind))
            return;
        const bool isDump = kind == LooseKind::Dump;
        const bool isConfiguration = kind == LooseKind::Configuration || BundleLayout::isNamedLikeConfiguration(name);
        QString owner = isConfiguration ? m_layout->ownerOfConfiguration(file) : m_layout->ownerOf(file);
        if (isDump && owner.isEmpty())
            owner = m_layout->ownerOfDump(file);
        const bool isInner = m_layout->isOfInnerPacket(file);
        if (isInner && file.path.count(u'/') == 1 && m_facts.nodes.size() == 1)
            owner = m_facts.nodes.front().name;
        // Besides its diagnostics, a packet in a bundle has what the node was asked for itself.
        if (owner.isEmpty() || (BundleLayout::isNamedLikeLog(name) && !isDump) ||
            (isInner && !name.endsWith(".yaml"_L1)))
            return;
        if (m_facts.nodes.size() >= MostNodes && std::ranges::count(m_facts.nodes, owner, &NodeFacts::name) == 0) {
            m_facts.unread.append(u"%1: beyond the limit of %2 nodes"_s.arg(file.path, QString::number(MostNodes)));
            return;
        }
        const bool isOfHost = m_layout->isBundle() && file.path.section(u'/', 2, 2) == "host"_L1;
        if (isOfHost) {
            const QByteArray text = contentOf(m_content, file.path);
            m_hostTexts[owner] += text + '\n';
            m_kept += 2 * text.size();
            return;
        }
        if (isConfiguration) {
            readSettings(file, owner);
        } else if (name == "diagnostics.yaml"_L1 || name == "support_packet.yaml"_L1) {
            const auto values = yamlOf(file.path);
            if (!values.isEmpty())
                nodeOf(owner).diagnostics.insert(values);
            m_kept += memoryOf(values);
        } else if (isDump) {
            readDump(file, owner);
        } else if (name == "metrics.txt"_L1) {
            readMetrics(file.path, nodeOf(owner));
        }
    }

    bool takeContainers(const BundleFile &file)
    {
        const auto device = m_content.open(file.path);
        if (!device || !looksLikeContainers(asUtf8(device.value()->read(4096))) ||
            m_facts.containers.size() >= MostNodes)
            return false;
        const QByteArray text = contentOf(m_content, file.path);
        const std::vector<ContainerState> found =
            hasTooManyValues(text) ? std::vector<ContainerState>() : readContainers(text);
        for (const ContainerState &container : found)
            m_facts.containers.emplace(file.path, container);
        if (!found.empty())
            m_facts.notLogs.insert(file.path);
        return !found.empty();
    }

    /// An nginx site or a Compose file, under any name.
    bool takeDeployment(const BundleFile &file)
    {
        static const QRegularExpression site(uR"((?m)^\s*(?:server|upstream\s+\S+)\s*\{)"_s);
        static const QRegularExpression ofMattermost(uR"((?i):8065\b|mattermost)"_s); // the checks are for it
        static const QRegularExpression compose(uR"((?m)^\x{feff}?services:\s*(?:#.*)?$)"_s);
        if (m_layout->isPacket() || BundleLayout::isNamedLikeLog(nameOf(file.path)) || file.size > LongestDeployment)
            return false;
        const QByteArray bytes = asUtf8(contentOf(m_content, file.path));
        const QString text = QString::fromUtf8(bytes);
        if (text.contains(compose)) {
            if (const Result<void> read = readCompose(file.path, bytes, m_facts.services); !read)
                m_facts.unread.append(file.path + u": "_s + read.error().message);
        } else if (!text.contains(site) || !text.contains(ofMattermost) || !m_facts.hosts.addProxy(text).hasProxy) {
            return false;
        }
        m_facts.notLogs.insert(file.path);
        m_deployment = nameOf(file.path);
        return true;
    }

    bool takeStoredSettings(const BundleFile &file)
    {
        const QString owner = m_layout->ownerOf(file);
        if (!file.path.endsWith(u".json") || !SettingsFormat::named(file.path.chopped(5)) || owner.isEmpty() ||
            m_facts.nodes.size() >= MostNodes)
            return false;
        keepSettings(file, owner, FileSettings::fromJson(jsonOf(file.path).toObject()));
        return true;
    }

    bool takeSavedSettings(const BundleFile &file, LooseKind kind)
    {
        if (m_layout->isPacket() || !SavedSettings::mayBe(file.path, kind) || m_facts.nodes.size() >= MostNodes)
            return false;
        const auto device = m_content.open(file.path);
        const SavedSettings saved =
            device ? SavedSettings::recognise(file.path, *device.value(), !m_layout->hasLogs()) : SavedSettings();
        if (!saved.format)
            return false;
        m_facts.notLogs.insert(file.path);
        QString owner = m_layout->ownerOfSettings(file, !saved.version.isEmpty());
        if (owner.isEmpty()) {
            m_facts.skipped.append(file.path + u": a copy or a template"_s);
            return true;
        }
        if (!saved.version.isEmpty()) {
            nodeOf(owner).version = saved.version;
            m_facts.notes.append(m_facts.phrases().say(
                {QT_TRANSLATE_NOOP("Wording", "{file} shows version {version}; its metrics were not judged")},
                {{"file", file.path}, {"version", saved.version}}));
        } else if (const FileSettings read =
                       readSettingsFile(*saved.format, contentOf(m_content, file.path), m_redaction);
                   read.isRead) {
            owner = nodeOf(owner).file.isRead ? file.path : owner;
            keepSettings(file, owner, read);
            m_facts.notes.append(
                m_facts.phrases().say({QT_TRANSLATE_NOOP("Wording", "settings read from {file}: {count}")},
                                      {{"file", file.path}, {"count", QString::number(read.values.size())}}));
        } else {
            m_facts.unread.append(file.path + u": "_s + read.reason);
            return true;
        }
        nodeOf(owner).product = saved.format->product;
        return true;
    }

    void keepSettings(const BundleFile &file, const QString &owner, const FileSettings &settings)
    {
        nodeOf(owner).file = settings;
        m_kept += file.size + 500 * settings.values.size();
        if (const QString gap = settingsGap(settings, m_facts.phrases()); !gap.isEmpty())
            m_facts.notes.append(owner + u": "_s + gap);
    }

    /// Loose files name their own roles. If no two are alike, they were given in order to be compared anyway.
    void findRoles()
    {
        QStringList roles;
        for (NodeFacts &node : m_facts.nodes) {
            node.role = node.file.role();
            if (node.file.isRead)
                roles.append(node.role);
        }
        if (!m_layout->isBundle() && roles.removeDuplicates() > 0)
            return;
        for (NodeFacts &node : m_facts.nodes)
            node.role = m_facts.file.settings(m_facts.idOf(node)).role;
    }

    void readSettings(const BundleFile &file, const QString &owner)
    {
        const QJsonValue settings = jsonOf(file.path, true);
        const QStringList keys = settings.toObject().keys();
        m_facts.notLogs.insert(file.path);
        if (settings.isObject() && !m_layout->isBundle() && keys.filter(u"Settings").isEmpty()) {
            // Other programs have a config.json too. An API's error has a status.
            (keys.isEmpty() || keys.contains(u"status_code") ? m_facts.unread : m_facts.skipped)
                .append(file.path + u": it holds no settings of Mattermost"_s);
        } else if (settings.isObject()) {
            // The names of two bare files may give the same owner.
            const QString &other = nodeOf(owner).settingsPath;
            NodeFacts &node = nodeOf(other.isEmpty() || !m_layout->ownerOf(file).isEmpty() ? owner : file.path);
            flatten({}, exportedSettings(settings, m_redaction), 0, node.settings);
            m_kept += memoryOf(node.settings);
            node.settingsPath = file.path;
        } else if (!settings.isUndefined() && file.status == BundleFile::Status::Ok) {
            m_facts.unread.append(file.path + u": "_s + jsonFaultIn(contentOf(m_content, file.path)));
        }
    }

    void readDump(const BundleFile &file, const QString &owner)
    {
        FileDumps read = dumpsOfFile(m_content, file, owner, m_redaction);
        if (read.isLog && BundleLayout::isNamedLikeLog(file.path))
            return;
        for (auto &[node, dump] : read.byNode) {
            if (dump.isPartial && !m_layout->isBundle())
                m_facts.unread.append(file.path + u": a part of the dump is missing"_s);
            m_kept += memoryOfDump(dump);
            nodeOf(node).dumps.push_back(std::move(dump));
            nodeOf(node).dumpPaths.append(file.path);
        }
        if (!read.isLog && (!read.byNode.empty() || !read.fault.isEmpty()))
            m_facts.notLogs.insert(file.path);
        if (!read.isLog && !read.fault.isEmpty())
            m_facts.skipped.append(file.path + u": "_s + read.fault);
    }

    /// The pool with the least room: there is one for the primary and one for each replica.
    void readMetrics(const QString &path, NodeFacts &node)
    {
        std::map<QByteArray, std::pair<int, int>> pools;
        const QByteArray text = contentOf(m_content, path);
        qsizetype from = 0;
        while (from < text.size()) {
            const qsizetype end = text.indexOf('\n', from);
            const QByteArrayView line = QByteArrayView(text).sliced(from, (end < 0 ? text.size() : end) - from);
            from = end < 0 ? text.size() : end + 1;
            const bool isUse = line.startsWith("go_sql_in_use_connections");
            if (!isUse && !line.startsWith("go_sql_max_open_connections"))
                continue;
            const qsizetype labels = line.indexOf('{');
            const qsizetype space = line.lastIndexOf(' ');
            if (space < 0 || labels > space || pools.size() > 100)
                continue;
            auto &pool = pools[labels < 0 ? QByteArray() : line.sliced(labels, space - labels).toByteArray()];
            (isUse ? pool.first : pool.second) = line.sliced(space + 1).toInt();
        }
        for (const auto &[labels, pool] : pools) {
            if (pool.second > 0 && pool.first >= pool.second) {
                node.connectionsInUse = pool.first;
                node.mostConnections = pool.second;
            }
        }
    }

    void takeLogs(ReadProgress &progress)
    {
        for (NodeFacts &node : m_facts.nodes) {
            const QString host = node.diagnostics.value(u"server.hostname"_s);
            if (node.name == LogIndexer::Unnamed && !m_layout->isBundle()) {
                node.name = host.isEmpty() ? node.name : host;
                m_hosts.insert(LogIndexer::Unnamed, node.name);
            }
        }
        readLogs(m_content, *m_layout, m_hosts, progress, m_facts);
        for (const QString &name : m_facts.logs->nodes)
            nodeOf(name);
        if (const QDateTime last = logtime::utcOf(m_facts.logs->end()); !m_facts.at.isValid() || last > m_facts.at)
            m_facts.at = last;
    }

    /// What a packet says of the whole cluster.
    void takeOfPacket(const QString &path)
    {
        const QString name = nameOf(path);
        if (name == "warning.txt"_L1)
            addWarning(m_redaction.text(typedFileText(textOf(path))).simplified());
        else if (name == "jobs.yaml"_L1 || name == "support_packet.yaml"_L1)
            readJobs(yamlOf(path));
        else if (name == "stats.yaml"_L1)
            m_packet[u"active_users"_s] = yamlOf(path).value(u"active_users"_s);
        else if (name == "diagnostics.yaml"_L1 && yamlOf(path).contains(u"server.version"_s))
            m_packet[u"packet.nodes"_s] = QString::number(m_packet.value(u"packet.nodes"_s).toInt() + 1);
    }

    void readJobs(const QMap<QString, QString> &values)
    {
        for (auto each = values.begin(); each != values.end() && m_facts.jobs.size() < 100; ++each) {
            if (!each.key().endsWith(".type"_L1) || !each.key().contains("_jobs."_L1))
                continue;
            // Older packets have no underscores in these keys, and times in milliseconds.
            const auto value = [&values, run = each.key().chopped(4)](const QString &key) {
                return values.value(run + key, values.value(run + QString(key).remove(u'_')));
            };
            const auto time = [&value](const QString &key) {
                return std::max(logtime::dateIn(value(key).toLatin1()), logtime::epochOf(value(key).toDouble()));
            };
            const qint64 begun = time(u"create_at"_s);
            if (JobFact &latest = m_facts.jobs[*each]; begun > latest.begun)
                latest = {*each,
                          value(u"status"_s),
                          value(u"data.error"_s),
                          value(u"progress"_s).toDouble(),
                          begun,
                          std::max(begun, time(u"last_activity_at"_s))};
        }
    }

    void addWarning(const QString &text)
    {
        constexpr qsizetype Longest = 100'000;
        QString &warnings = m_packet[u"packet.warning"_s];
        warnings += QStringView(text).left(Longest - warnings.size());
    }

    QByteArray textOf(const QString &path)
    {
        const Result<QByteArray> text = m_content.read(path, LargestDocument);
        if (!text)
            m_facts.unread.append(text.error().message);
        return text ? asUtf8(text.value()) : QByteArray();
    }

    QMap<QString, QString> yamlOf(const QString &path)
    {
        Result<QMap<QString, QString>> values = readFlatYaml(textOf(path));
        if (!values) {
            m_facts.unread.append(path + u": "_s + values.error().message);
            return {};
        }
        for (QString &value : values.value())
            value = m_redaction.text(value).simplified();
        return values.value();
    }

    void finishNodes()
    {
        if (m_facts.nodes.empty() && !m_facts.containers.empty())
            nodeOf(LogIndexer::Unnamed);
        if (m_facts.report.isEmpty())
            std::ranges::sort(m_facts.nodes, {}, &NodeFacts::name);
        for (const auto &[node, text] : m_hostTexts)
            m_facts.hosts.add(node, QString::fromUtf8(text));
        for (NodeFacts &facts : m_facts.nodes) {
            const auto &known = facts.diagnostics;
            facts.diagnostics.insert(m_packet);
            facts.addresses = {facts.name, m_urls.value(facts.name).host(), m_gossipAddresses.value(facts.name)};
            for (const char *key : {"ClusterSettings.AdvertiseAddress", "ClusterSettings.BindAddress",
                                    "ClusterSettings.OverrideHostname", "ServiceSettings.ListenAddress"})
                facts.addresses.append(facts.settings.value(QLatin1StringView(key)));
            if (facts.version.isEmpty())
                facts.version = known.value(u"server.version"_s, known.value(u"server_version"_s));
            if (facts.schema.isEmpty())
                facts.schema = known.value(u"database.schema_version"_s, known.value(u"database_schema_version"_s));
            Node node;
            node.name = facts.name;
            if (m_facts.report.isEmpty() && facts.settings.isEmpty() && facts.diagnostics.isEmpty() &&
                (facts.dumps.empty() || facts.dumps.back().isJava))
                node.product = m_facts.logs->products.value(m_facts.logs->nodes.indexOf(facts.name));
            if (!facts.product.isEmpty() && !m_facts.logs->nodes.contains(facts.name))
                node.product = facts.product;
            node.url = m_urls.value(facts.name);
            if (node.url.host().isEmpty()) {
                node.url.setScheme(u"http"_s);
                node.url.setHost(facts.name);
                node.url.setPort(8065);
            }
            m_facts.file.nodes.push_back(node);
        }
        useClusterFile();
        findRoles();
    }

    /// The cluster file knows how the nodes are installed, so that the commands fit. Identities may be hidden in it.
    void useClusterFile()
    {
        const QByteArray text = contentOf(m_content, u"cluster.json"_s);
        if (hasTooManyValues(text))
            return;
        const Result<ClusterFile> file = ClusterFile::parse(text, {});
        if (!file.ok())
            return;
        const std::vector<Node> &nodes = file.value().nodes;
        if (std::equal(nodes.begin(), nodes.end(), m_facts.nodes.begin(), m_facts.nodes.end(),
                       [](const Node &node, const NodeFacts &facts) { return node.name == facts.name; }))
            m_facts.file = file.value();
    }

    const BundleContent &m_content;
    const Redaction m_redaction; ///< a vendor's packet is not redacted

    BundleFacts m_facts;
    QString m_deployment; ///< the name of such a file, which stands for the site if no node is known
    qint64 m_kept = 0;    ///< bytes of memory, roughly
    std::optional<BundleLayout> m_layout;
    QMap<QString, QString> m_packet;
    QMap<QString, QString> m_hosts;           ///< host name → node
    QMap<QString, QUrl> m_urls;               ///< by node
    QMap<QString, QString> m_gossipAddresses; ///< by node

    std::map<QString, QByteArray> m_hostTexts; ///< output of other commands, by node
};

} // namespace

BundleFacts readBundle(const BundleContent &content, ReadProgress &progress, const Wording &wording)
{
    return Reader(content, wording).read(progress);
}

} // namespace rollcall
