// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/prometheus/PrometheusApi.h"

#include "base/PlainText.h"
#include "cluster/ProductProfile.h"

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <array>
#include <cmath>

namespace rollcall::promapi {

using namespace Qt::StringLiterals;

namespace {

/// Each metric with its name in Prometheus, the preferred one first.
constexpr std::array<std::pair<QStringView, QStringView>, 15> Families{{
    {u"goroutines", u"go_goroutines"},
    {u"threads", u"jvm_threads_current"},
    {u"resident_memory_bytes", u"mattermost_process_resident_memory_bytes"},
    {u"resident_memory_bytes", u"process_resident_memory_bytes"},
    {u"go_memstats_heap_inuse_bytes", u"go_memstats_heap_inuse_bytes"},
    {u"jvm_memory_bytes_used", u"jvm_memory_used_bytes"},
    {u"jvm_memory_bytes_used", u"jvm_memory_bytes_used"},
    {u"db_master_connections", u"mattermost_db_master_connections_total"},
    {u"go_sql_open_connections", u"go_sql_open_connections"},
    {u"websockets", u"mattermost_http_websockets_total"},
    {u"health_score", u"mattermost_cluster_cluster_health_score"},
    {u"http_requests_total", u"mattermost_http_requests_total"},
    {u"http_errors_total", u"mattermost_http_errors_total"},
    {u"open_fds", u"mattermost_process_open_fds"},
    {u"cpu_seconds_total", u"mattermost_process_cpu_seconds_total"},
}};

/// One value of the label `instance`.
struct Instance
{
    QString host;
    int port = -1;
    std::set<QString> names;
    std::map<QString, std::set<QString>> familiesOfJob;
    std::set<QString> serverJobs; ///< Mattermost itself, not a plugin or an exporter
};

enum class Match { None, Name, Host, Address, Configured };

Result<QJsonValue> dataOf(const QByteArray &body)
{
    const QJsonObject answer = QJsonDocument::fromJson(body).object();
    if (answer["status"_L1] != "success"_L1)
        return Error{u"prometheus.malformed"_s, u"the answer is not from its API; is a login page in front of it?"_s};
    return answer["data"_L1];
}

std::map<QString, Instance> instancesIn(const QJsonArray &series)
{
    std::map<QString, Instance> instances;
    for (const auto &each : series) {
        const QJsonObject labels = each.toObject();
        const QString job = labels["job"_L1].toString();
        const QString family = labels["__name__"_L1].toString();
        const QUrl address(u"//"_s + labels["instance"_L1].toString());
        Instance &instance = instances[labels["instance"_L1].toString()];
        instance.host = address.host();
        instance.port = address.port();
        instance.familiesOfJob[job].insert(family);
        if (family.startsWith("mattermost_"_L1))
            instance.serverJobs.insert(job);
        for (const auto label : {"node"_L1, "name"_L1, "host"_L1, "hostname"_L1, "pod"_L1})
            instance.names.insert(labels[label].toString().toLower());
    }
    return instances;
}

Match matchOf(const TargetSettings &node, const QUrl &address, const Instance &instance)
{
    const QString host = address.host();
    const int port = node.metrics ? node.metrics->port : address.port();
    if (instance.host == host && instance.port == port)
        return Match::Address;
    // Every Go program on that machine has go_goroutines, so anything less needs proof that it is the server.
    if (!profileOf(node.product).hasMetrics || instance.serverJobs.empty())
        return Match::None;
    // A port of its own suggests several servers on that machine.
    if (instance.host == host)
        return instance.port < 0 || !node.metrics || port == MetricsSettings().port ? Match::Host : Match::None;
    const auto isDomain = [](const QString &name) { return name.contains(u'.') && QHostAddress(name).isNull(); };
    const QString name = node.name.toLower();
    const auto isAddress = [](const QString &text) { return !QHostAddress(text).isNull(); };
    // app1.staging.example.com is not app1.example.com, and another address is another machine.
    if ((isDomain(host) && isDomain(instance.host)) || (isAddress(host) && isAddress(instance.host)))
        return Match::None;
    return instance.host.section(u'.', 0, 0) == name || instance.names.contains(name) ? Match::Name : Match::None;
}

Scraped scrapedAs(const QString &label, const Instance &instance)
{
    Scraped scraped{.instance = label};
    for (const auto &[metric, family] : Families) {
        for (const auto &[job, families] : instance.familiesOfJob) {
            if (families.contains(family.toString()) &&
                (instance.serverJobs.empty() || instance.serverJobs.contains(job))) {
                scraped.jobs.insert(job);
                scraped.families.emplace(metric.toString(), family.toString());
            }
        }
    }
    return scraped;
}

QString someOf(const QStringList &names)
{
    return plainText(names.mid(0, 6).join(u", "_s), 240) + (names.size() > 6 ? u", …"_s : QString());
}

/// A PromQL regular expression in which no character of the text has a meaning.
QString literal(const QString &text)
{
    QString pattern;
    for (const char32_t c : text.toUcs4())
        pattern += c < 128 && (QChar::isLetterOrNumber(c) || c == U'-' || c == U':') ? QString(QChar(c))
                                                                                     : u"\\x{%1}"_s.arg(uint(c), 0, 16);
    return pattern;
}

} // namespace

QString selector(const ClusterFile &file)
{
    QStringList instances;
    for (const Node &node : file.nodes)
        instances << literal(node.instance);
    const QString only = instances.contains(QString()) ? QString() : u",instance=~`%1`"_s.arg(instances.join(u'|'));
    QStringList names;
    for (const auto &[metric, family] : Families)
        names << family.toString();
    return u"{__name__=~\"%1\"%2}"_s.arg(names.join(u'|'), only);
}

Result<Inventory> readInventory(const QByteArray &body, const ClusterFile &file)
{
    const Result<QJsonValue> data = dataOf(body);
    if (!data)
        return data.error();
    std::map<QString, Instance> instances = instancesIn(data.value().toArray());
    std::map<Match, std::vector<std::pair<QString, QString>>, std::greater<>> candidates; // node and instance
    QStringList missing;
    for (int i = 0; i < std::ssize(file.nodes); ++i) {
        const TargetSettings node = file.settings(TargetId{i});
        const QUrl address = node.connectTo.isEmpty() ? node.url : QUrl(u"//"_s + node.connectTo);
        const QString &configured = file.nodes[std::size_t(i)].instance;
        if (profileOf(node.product).hasMetrics || node.metrics || !configured.isEmpty())
            missing << node.name;
        for (const auto &[label, instance] : instances) {
            const Match match = configured.isEmpty()  ? matchOf(node, address, instance)
                                : configured == label ? Match::Configured
                                                      : Match::None;
            if (match != Match::None)
                candidates[match].emplace_back(node.name, label);
        }
    }
    Inventory inventory;
    for (auto &[match, pairs] : candidates) {
        std::erase_if(pairs, [&](const auto &pair) {
            return inventory.nodes.contains(pair.first) || !instances.contains(pair.second);
        });
        QHash<QString, int> ofNode;
        QHash<QString, int> ofInstance;
        for (const auto &[node, label] : pairs) {
            ++ofNode[node];
            ++ofInstance[label];
        }
        for (const auto &[node, label] : pairs) {
            if (ofNode[node] == 1 && ofInstance[label] == 1) {
                inventory.nodes.emplace(node, scrapedAs(label, instances.extract(label).mapped()));
                missing.removeOne(node);
            }
        }
    }
    QStringList others;
    for (const auto &[label, instance] : instances)
        others.insert(instance.serverJobs.empty() ? others.size() : 0, label);
    if (!missing.isEmpty())
        inventory.trouble =
            u"no series found for %1"_s.arg(someOf(missing)) +
            (others.isEmpty()
                 ? QString()
                 : u"; set the node's \"instance\" in the cluster file if it is one of %1"_s.arg(someOf(others)));
    return inventory;
}

QString Range::query() const
{
    QStringList instances;
    for (const auto &[name, node] : nodes)
        instances << literal(node.instance);
    // Only parts of one figure are added up. Further labels may be copies, as from a pair of servers.
    const QString part = u"label_replace(sum by(instance,job)(max by(instance,job,origin_client,db_name,area)"
                         "(%1_over_time(%2{instance=~`%3`,plugin_id=\"\"}[%4s]))),\"of\",\"%1\",\"\",\"\")"_s;
    QStringList parts;
    for (const QString &function : {u"min"_s, u"avg"_s, u"max"_s})
        parts << part.arg(function, family, instances.join(u'|'), QString::number(step / 1000));
    return parts.join(u" or "_s);
}

Result<std::vector<SeriesLine>> Range::read(const QByteArray &body) const
{
    const Result<QJsonValue> data = dataOf(body);
    if (!data)
        return data.error();
    std::map<QString, std::map<qint64, SeriesPoint>> found;
    const QJsonArray result = data.value()["result"_L1].toArray();
    for (const auto &series : result) {
        const QJsonObject labels = series["metric"_L1].toObject();
        const auto node = std::ranges::find_if(nodes, [&labels](const auto &each) {
            return labels["instance"_L1] == each.second.instance &&
                   each.second.jobs.contains(labels["job"_L1].toString());
        });
        const bool isMean = labels["of"_L1] == "avg"_L1;
        const QJsonArray values = node == nodes.end() ? QJsonArray() : series["values"_L1].toArray();
        for (const auto &sample : values) {
            bool isNumber = false;
            const double end = sample[0].toDouble() * 1000;
            const double value = sample[1].toString().toDouble(&isNumber);
            if (!isNumber || !(value >= 0 && value < 1e18) || !(end > double(from) && end <= double(to)))
                continue;
            const qint64 at = (qint64(end) - 1) / step * step + step / 2;
            SeriesPoint &point = found[node->first].try_emplace(at, SeriesPoint{at, value, value, value}).first->second;
            point.minimum = std::min(point.minimum, value);
            point.maximum = std::max(point.maximum, value);
            point.mean = isMean ? value : point.mean;
            point.isForeign = true;
        }
    }
    std::vector<SeriesLine> lines;
    for (const auto &[node, points] : found) {
        lines.push_back({{node, metric}, Tier::Raw, {}});
        for (const auto &[at, point] : points)
            lines.back().points.push_back(point);
    }
    return lines;
}

std::vector<Range> rangesFor(const SeriesQuery &query, const Inventory &inventory)
{
    constexpr std::size_t MostNodes = 10; // keeps the URL short enough for a proxy
    constexpr int MostSteps = 10'000;     // Prometheus refuses more than 11,000
    const qint64 steps = query.columns > 0 ? std::min(query.columns, MostSteps) : MostSteps;
    const qint64 step = std::max<qint64>(15, ((query.to - query.from) / 1000 + steps - 1) / steps) * 1000;
    std::vector<Range> ranges;
    for (const SeriesKey &key : query.keys) {
        const auto node = inventory.nodes.find(key.target);
        if (query.to <= query.from || node == inventory.nodes.end() || !node->second.families.contains(key.metric))
            continue;
        const QString &family = node->second.families.at(key.metric);
        auto range = std::ranges::find_if(
            ranges, [&](const Range &each) { return each.family == family && each.nodes.size() < MostNodes; });
        if (range == ranges.end())
            range = ranges.insert(
                range, {key.metric, family, {}, query.from / step * step, (query.to + step - 1) / step * step, step});
        range->nodes.insert(*node);
    }
    return ranges;
}

} // namespace rollcall::promapi
