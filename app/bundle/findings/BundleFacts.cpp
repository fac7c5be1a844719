// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/BundleFacts.h"

#include "base/JsonReading.h"
#include "base/Utc.h"
#include "bundle/findings/FlatYaml.h"
#include "health/wording/Wording.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QCryptographicHash>
#include <QIODevice>
#include <QJsonDocument>
#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LargestDocument = qint64{8} * 1024 * 1024;

/// At most `LargestDocument`; empty if the file cannot be read. The rest of a longer one is left out.
QByteArray contentOf(const BundleContent &content, const QString &path)
{
    const Result<std::unique_ptr<QIODevice>> device = content.open(path);
    return device.ok() ? device.value()->read(LargestDocument) : QByteArray();
}

QJsonValue jsonOf(const BundleContent &content, const QString &path)
{
    const Result<QJsonValue> parsed = json::parse(contentOf(content, path));
    return parsed.ok() ? parsed.value() : QJsonValue();
}

QDateTime timeOf(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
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

/// Finds out which files belong to which node, and reads them.
class Reader
{
public:
    explicit Reader(const BundleContent &content) : m_content(content) {}

    BundleFacts read()
    {
        readReport();
        findFolders();
        for (const BundleFile &file : m_content.files()) {
            if (file.hasContent())
                take(file);
            if (file.collectedAt.isValid() && (!m_facts.at.isValid() || file.collectedAt > m_facts.at))
                m_facts.at = file.collectedAt;
        }
        finishLogs();
        finishNodes();
        return std::move(m_facts);
    }

private:
    static QString folderOf(const QString &path) { return path.section(u'/', 0, -2); }
    static QString nameOf(const QString &path) { return path.section(u'/', -1); }

    void readReport()
    {
        m_facts.report = jsonOf(m_content, u"report.json"_s).toObject();
        const QJsonValue incidents = jsonOf(m_content, u"incidents.json"_s);
        m_facts.incidents =
            incidents.isArray() ? incidents.toArray() : incidents.toObject().value("incidents"_L1).toArray();
        m_facts.at = timeOf(m_facts.report.value("finishedAt"_L1));
        for (const auto value : m_facts.report.value("nodes"_L1).toArray()) {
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

    /// In a vendor's packet each node has a folder, or the only node has none. Other folders are those of plugins.
    void findFolders()
    {
        static const std::set<QString> marks{u"sanitized_config.json"_s, u"mattermost.log"_s, u"goroutines"_s,
                                             u"support_packet.yaml"_s, u"heap.prof"_s};
        for (const BundleFile &file : m_content.files()) {
            m_isBundle = m_isBundle || file.path.startsWith("nodes/"_L1) || file.path == "report.json"_L1;
            if (marks.contains(nameOf(file.path)))
                m_folders.insert(folderOf(file.path));
        }
    }

    static bool isOfPacket(const BundleFile &file) { return file.path.startsWith("support-packet/"_L1); }

    /// The node that a file belongs to; empty if none.
    QString ownerOf(const BundleFile &file) const
    {
        if (file.path.startsWith("nodes/"_L1))
            return file.node.isEmpty() ? file.path.section(u'/', 1, 1) : file.node;
        const QString folder = folderOf(file.path);
        // A packet inside of a bundle names the nodes by their hosts, or not at all.
        if (m_isBundle)
            return isOfPacket(file) ? m_hosts.value(nameOf(folder)) : QString();
        if (m_folders.contains(folder))
            return folder.isEmpty() ? m_onlyNode : nameOf(folder);
        // Logs that somebody just put together.
        return m_folders.empty() && file.path.endsWith(".log"_L1) ? nameOf(file.path).chopped(4) : QString();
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
        if (name == "metadata.yaml"_L1) {
            const qint64 at = readFlatYaml(contentOf(m_content, file.path)).value(u"generated_at"_s).toLongLong();
            if (at > 0 && !m_facts.at.isValid())
                m_facts.at = QDateTime::fromMSecsSinceEpoch(at, Utc);
        }
        if (file.path.startsWith("proxy/"_L1) && name.contains("nginx"_L1))
            m_facts.hosts.addProxy(QString::fromUtf8(contentOf(m_content, file.path)));
        const QString owner = ownerOf(file);
        if (owner.isEmpty())
            return;
        const bool isOfHost = m_isBundle && !isOfPacket(file) && file.path.section(u'/', 2, 2) == "host"_L1;
        if ((name.endsWith(".log"_L1) && name != "audit.log"_L1) || name.contains("journal"_L1))
            return readLog(file.path, owner, isOfHost || (m_isBundle && isOfPacket(file)) ? m_otherLogs : m_logs);
        if (m_isBundle && isOfPacket(file)) // the node was asked for the same itself
            return;
        if (isOfHost) {
            m_hostTexts[owner] += contentOf(m_content, file.path) + '\n';
            return;
        }
        if (name == "config.json"_L1 || name == "sanitized_config.json"_L1) {
            const QJsonValue settings = jsonOf(m_content, file.path);
            if (settings.isObject())
                flatten({}, exportedSettings(settings, m_redaction), 0, nodeOf(owner).settings);
        } else if (name == "diagnostics.yaml"_L1 || name == "support_packet.yaml"_L1) {
            nodeOf(owner).diagnostics.insert(readFlatYaml(m_redaction.body(contentOf(m_content, file.path))));
        } else if (name.startsWith("goroutines"_L1)) {
            // Next to a part of a dump, every group would seem to grow.
            NodeFacts &node = nodeOf(owner);
            if (m_partialDumps.erase(owner) > 0) {
                node.dumps.clear();
                node.dumpPaths.clear();
            }
            readDump(file.path, node);
            if (file.status != BundleFile::Status::Ok)
                m_partialDumps.insert(owner);
        } else if (name == "metrics.txt"_L1) {
            readMetrics(file.path, nodeOf(owner));
        }
    }

    void readLog(const QString &path, const QString &owner, LogScanner::Facts &logs)
    {
        const Result<std::unique_ptr<QIODevice>> device = m_content.open(path);
        if (!device.ok())
            return;
        nodeOf(owner);
        LogScanner scanner(path, owner, logs);
        QByteArray chunk(qsizetype{256} * 1024, Qt::Uninitialized);
        while (true) {
            const qint64 length = device.value()->read(chunk.data(), chunk.size());
            if (length <= 0)
                break;
            scanner.take(QByteArrayView(chunk).first(length));
        }
        scanner.finish();
    }

    void readDump(const QString &path, NodeFacts &node)
    {
        const Result<std::unique_ptr<QIODevice>> device = m_content.open(path);
        if (!device.ok())
            return;
        GoroutineDump dump = readGoroutines(*device.value());
        if (dump.groups.empty())
            return;
        node.dumps.push_back(std::move(dump));
        node.dumpPaths.append(path);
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

    bool hasAddress(const NodeFacts &node, const QString &address) const
    {
        const auto setting = [&node](const char *key) { return node.settings.value(QLatin1StringView(key)); };
        const QStringList places{node.name,
                                 m_urls.value(node.name).host(),
                                 m_gossipAddresses.value(node.name),
                                 setting("ClusterSettings.AdvertiseAddress"),
                                 setting("ClusterSettings.BindAddress"),
                                 setting("ClusterSettings.OverrideHostname"),
                                 setting("ServiceSettings.ListenAddress")};
        return std::any_of(places.begin(), places.end(), [&address](const QString &place) {
            return place == address || QUrl(u"//"_s + place).host() == address;
        });
    }

    /// Counts the refused gossip connections that came from another node.
    void takeRefusedNodes(LogScanner::Facts &logs) const
    {
        for (auto &[host, log] : logs) {
            const QString owner = m_hosts.value(host, host);
            std::vector<LogPeriod> periods = log.problems[Code::LogGossipDecryptFailed];
            log.problems.erase(Code::LogGossipDecryptFailed);
            for (const auto &[sender, refused] : log.refusedSenders) {
                bool isOwn = false;
                bool isOfPeer = false;
                for (const NodeFacts &node : m_facts.nodes)
                    (node.name == owner ? isOwn : isOfPeer) |= hasAddress(node, sender);
                if (isOfPeer && !isOwn)
                    periods.insert(periods.end(), refused.begin(), refused.end());
            }
            std::stable_sort(periods.begin(), periods.end(),
                             [](const LogPeriod &a, const LogPeriod &b) { return a.first < b.first; });
            for (const LogPeriod &period : periods)
                log.add(period);
        }
    }

    void finishLogs()
    {
        takeRefusedNodes(m_logs);
        takeRefusedNodes(m_otherLogs);
        for (const auto &[host, log] : m_logs)
            addLog(nodeOf(m_hosts.value(host, host)).log, log);
        // A journal, or another copy of the log, repeats much of the server's own log. Only what is new there counts.
        for (const auto &[host, log] : m_otherLogs)
            addLog(nodeOf(m_hosts.value(host, host)).log, log);
        for (const NodeFacts &node : m_facts.nodes) {
            const QDateTime last = QDateTime::fromMSecsSinceEpoch(node.log.last, Utc);
            if (node.log.last > 0 && (!m_facts.at.isValid() || last > m_facts.at))
                m_facts.at = last;
        }
        for (const auto &[node, text] : m_hostTexts)
            m_facts.hosts.add(node, QString::fromUtf8(text));
    }

    static void addLog(LogFacts &own, const LogFacts &other)
    {
        const std::map<Code, std::vector<LogPeriod>> before = own.problems;
        for (const auto &[code, periods] : other.problems) {
            const auto known = before.find(code);
            for (const LogPeriod &period : periods) {
                const bool isKnown =
                    known != before.end() &&
                    std::any_of(known->second.begin(), known->second.end(), [&](const LogPeriod &each) {
                        return period.first <= each.last + LogPeriod::LongestGap &&
                               each.first <= period.last + LogPeriod::LongestGap;
                    });
                if (!isKnown)
                    own.add(period);
            }
        }
        if (own.run.empty())
            own.run = other.run;
        own.first = own.first == 0 || (other.first != 0 && other.first < own.first) ? other.first : own.first;
        own.last = std::max(own.last, other.last);
    }

    void finishNodes()
    {
        for (NodeFacts &facts : m_facts.nodes) {
            const auto &known = facts.diagnostics;
            if (facts.name == m_onlyNode && !known.value(u"server.hostname"_s).isEmpty())
                facts.name = known.value(u"server.hostname"_s);
            if (facts.version.isEmpty())
                facts.version = known.value(u"server.version"_s, known.value(u"server_version"_s));
            if (facts.schema.isEmpty())
                facts.schema = known.value(u"database.schema_version"_s, known.value(u"database_schema_version"_s));
            Node node;
            node.name = facts.name;
            node.url = m_urls.value(facts.name);
            if (node.url.host().isEmpty()) {
                node.url.setScheme(u"http"_s);
                node.url.setHost(facts.name);
                node.url.setPort(8065);
            }
            m_facts.file.nodes.push_back(node);
        }
        useClusterFile();
    }

    /// The cluster file knows how the nodes are installed, so that the commands fit. Identities may be hidden in it.
    void useClusterFile()
    {
        const Result<ClusterFile> file = ClusterFile::parse(contentOf(m_content, u"cluster.json"_s), {});
        if (!file.ok())
            return;
        const std::vector<Node> &nodes = file.value().nodes;
        if (std::equal(nodes.begin(), nodes.end(), m_facts.nodes.begin(), m_facts.nodes.end(),
                       [](const Node &node, const NodeFacts &facts) { return node.name == facts.name; }))
            m_facts.file = file.value();
    }

    const BundleContent &m_content;
    const Redaction m_redaction; ///< a vendor's packet is not redacted
    const QString m_onlyNode = u"server"_s;
    BundleFacts m_facts;
    bool m_isBundle = false;                  ///< made by this program
    std::set<QString> m_folders;              ///< of nodes, in a vendor's packet
    QMap<QString, QString> m_hosts;           ///< host name → node
    QMap<QString, QUrl> m_urls;               ///< by node
    QMap<QString, QString> m_gossipAddresses; ///< by node
    std::set<QString> m_partialDumps;         ///< nodes whose last goroutine dump is incomplete
    LogScanner::Facts m_logs;
    LogScanner::Facts m_otherLogs;             ///< read on the machines
    std::map<QString, QByteArray> m_hostTexts; ///< output of other commands, by node
};

} // namespace

BundleFacts readBundle(const BundleContent &content)
{
    return Reader(content).read();
}

} // namespace rollcall
