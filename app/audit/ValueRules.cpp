// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/ValueRules.h"

#include "base/Utc.h"
#include "cluster/BuiltInData.h"
#include "health/model/Balancer.h"
#include "health/model/Databases.h"
#include "health/model/Entry.h"
#include "health/model/ValueTable.h"
#include "health/model/Workload.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"
#include <QDir>

#include <QJsonArray>
#include <QLocale>
#include <QVersionNumber>
#include <cmath>

// Q_INIT_RESOURCE does not work inside a namespace.
static void registerReleases()
{
    Q_INIT_RESOURCE(upgrade);
}

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using NodeValues = QMap<QString, QString>;

QJsonObject dataOf(const std::vector<std::pair<QString, QJsonObject>> &files, const QString &product)
{
    const auto found = std::ranges::find(files, product, &std::pair<QString, QJsonObject>::first);
    return found == files.end() ? QJsonObject() : found->second;
}

void addEnd(NodeValues &values, const QString &of, const QDate &end, const QDate &today)
{
    if (!end.isValid() || !today.isValid())
        return;
    values[of + u".ends"_s] = end.toString(Qt::ISODate);
    values[of + u".days_left"_s] = QString::number(today.daysTo(end));
}

void addSupport(NodeValues &values, const TargetState &node, const QDate &today)
{
    registerReleases();
    static const auto files = builtInData(u"upgrade"_s);
    for (const QJsonValue each : dataOf(files, node.settings.product).value(u"minimums").toArray()) { // oldest first
        if (QVersionNumber::fromString(each[u"minor"].toString()) <=
            QVersionNumber::fromString(node.version.value_or(QString())))
            values[u"database.least_major"_s] =
                each[u"needs"][u"PostgreSQL"].toString(values.value(u"database.least_major"_s));
    }
    const QVersionNumber running = QVersionNumber::fromString(node.version.value_or(QString()));
    bool isObsolete = false;
    int newer = 0;
    for (const auto each : dataOf(files, node.settings.product).value(u"releases").toArray()) { // newest first
        const QJsonObject release = each.toObject();
        const auto date = [&release](QStringView key) {
            return QDate::fromString(release[key].toString(), Qt::ISODate);
        };
        if (release[u"minor"] == node.version.value_or(QString()).section(u'.', 0, 1)) {
            addEnd(values, u"support"_s, date(u"supportEnds"), today);
            values[u"support.extended"_s] = release[u"extended"].toBool() ? u"true"_s : u"false"_s;
            values[u"support.behind"_s] = QString::number(newer);
        }
        // The oldest releases have no date. Their support ended before that of the first one that has.
        if (const QDate end = date(u"supportEnds"); end.isValid())
            isObsolete = end < today && running < QVersionNumber::fromString(release[u"minor"].toString());
        newer += date(u"released") <= today ? 1 : 0;
    }
    if (isObsolete && !running.isNull())
        values[u"support.obsolete"_s] = u"true"_s;
}

void addDatabase(NodeValues &values, const AuditInput &input)
{
    const TargetState *primary = primaryOf(input.state());
    if (values.value(u"database.type"_s) == "postgres"_L1 || primary)
        values[u"database.major"_s] =
            (primary ? primary->version.value_or(QString()) : values.value(u"database.version"_s)).section(u'.', 0, 0);
    if (!primary) { // with it, the real limit is checked
        values[u"database.demand"_s] =
            QString::number(values.value(u"SqlSettings.MaxOpenConns"_s).toInt() * std::ssize(input.nodes()));
        return;
    }
    const DatabaseFact &status = *statusOf(primary->facts);
    if (status.unread.contains(statusPart::Tables))
        return;
    values[u"posts"_s] = QString::number(status.rows.value(u"posts"_s), 'f', 0);
    values[u"database.dead_posts"_s] = QString::number(status.deadPosts, 'f', 0);
    values[u"database.unvacuumed_days"_s] = QString::number(status.unvacuumedDays);
}

void addHealthChecks(NodeValues &values, const AuditInput &input, const TargetState &node)
{
    values[u"node.product"_s] = node.settings.product;
    values[u"node.role"_s] = node.settings.role;
    if (const WorkloadFact *workload = workloadOf(input.state())) {
        for (const auto &[probe, target] : workload->probes.asKeyValueRange())
            values[u"pod."_s + probe] = target;
    }
    const BalancerFact *balancer = input.proxy() ? current(input.proxy()->facts.balancer) : nullptr;
    if (!balancer)
        return;
    for (const BalancerFact::Server &row : balancerRows(*balancer, input.file(), node.id)) {
        if (row.status == u"no check")
            values[u"proxy.unchecked_backend"_s] = row.backend;
    }
}

/// Hosts are only asked about the data folder, which is where compliance reports go by default.
void addComplianceDisk(NodeValues &values, const HostFacts &host, const TargetState &node)
{
    const QString folder =
        QDir::cleanPath(QDir(node.settings.install.path).filePath(values.value(u"ComplianceSettings.Directory"_s)));
    if (const HostDisk *disk = folder == dataPathOf(node) ? host.diskOf(folder) : nullptr)
        values[u"compliance.file_system"_s] = disk->type;
}

/// Settings, and figures under the names that a support packet has for them.
NodeValues nodeValues(const AuditInput &input, const TargetState &node)
{
    const ConfigFact *config = current(node.facts.config);
    NodeValues values = config ? config->values : NodeValues();
    const auto number = [&values](const QString &key) { return values.value(key).toDouble(); };
    const auto set = [&values](const QString &key, const auto &figure) {
        if (figure)
            values[key] = QString::number(*figure);
    };
    if (const HostFacts *host = input.host(node)) {
        set(u"server.cpu_cores"_s, host->processors);
        set(u"server.load_average_15m"_s, host->load);
        set(u"server.total_memory_mb"_s, host->memoryMiB);
        set(u"server.available_memory_mb"_s, host->availableMemoryMiB);
        addComplianceDisk(values, *host, node);
    }
    set(u"server.whole_cpu_limit"_s, std::optional(std::ceil(number(u"server.container_cpu_limit"_s))));
    set(u"license.most_users"_s, std::optional(number(u"license.users"_s) + number(u"license.extra_users"_s)));
    if (const LicenseFact *license = current(node.facts.license); license && !license->sku.isEmpty())
        values[u"license.sku_short_name"_s] = license->sku;
    if (const auto canary = node.facts.settings.find(u"canary.account"_s); canary != node.facts.settings.end())
        values.insert(canary->second.value.values);
    const QDate today = input.state().utc.date();
    if (const LicenseFact *license = current(node.facts.license))
        addEnd(values, u"license"_s, license->expiresAt.date(), today);
    else if (const qint64 end = values.value(u"license.expires_at"_s).toLongLong(); end > 0)
        addEnd(values, u"license"_s, QDateTime::fromMSecsSinceEpoch(end, Utc).date(), today);
    set(u"cluster.size"_s, std::optional(std::max(double(input.nodes().size()), number(u"cluster.number_of_nodes"_s))));
    set(u"host.disks"_s, std::optional(input.host(node) ? input.host(node)->disks.size() : 0));
    values[u"file_store.folder"_s] = values.value(u"FileSettings.Directory"_s, u"./data/"_s);
    addSupport(values, node, today);
    addDatabase(values, input);
    addHealthChecks(values, input, node);
    return values;
}

QString shownValue(const QString &key, const ValueRule::Values &values)
{
    const QString value = values(key).value_or(QString());
    return key.endsWith("_mb"_L1)
               ? QLocale::c().formattedDataSize(qint64(value.toUInt()) << 20,
                                                value.toUInt() % 1024 == 0 || value.toUInt() < 1024 ? 0 : 1,
                                                QLocale::DataSizeTraditionalFormat)
               : Wording::plain(value, 400);
}

using ValuesByNode = std::map<TargetId, ValueRule::Values>;

ValuesByNode valuesByNode(const AuditInput &input)
{
    ValuesByNode nodes;
    for (const TargetState *node : input.nodes())
        nodes[node->id] = [node, values = nodeValues(input, *node)](const QString &key) {
            return values.contains(key) ? values[key] : watchedValue(node->facts, key);
        };
    return nodes;
}

/// Its message is empty if the rule finds nothing. A row with a code has the words of the catalogue.
Check checkByRule(const AuditInput &input, const ValueRule &rule, const ValuesByNode &nodes)
{
    const Phrases &phrases = input.phrases();
    std::map<QStringList, Finding> found; // by the values that are shown
    QJsonObject seen;
    std::vector<TargetId> named;
    for (const auto &[id, values] : nodes) {
        const std::optional<Evidence> evidence = rule.evidence(values);
        if (!evidence)
            continue;
        QStringList shown;
        for (const auto key : rule.row[u"show"].toArray())
            shown.append(shownValue(key.toString(), values));
        found[shown].targets.push_back(id);
        if (rule.code || rule.text.contains("{nodes}")) // others are about the cluster
            named.push_back(id);
        found[shown].evidence = *evidence;
        seen.insert(input.file().targetName(id), QJsonArray::fromStringList(shown));
    }
    QStringList clauses;
    const char *advice = rule.advice.constData();
    for (const auto &[shown, finding] : found) {
        const FindingText text(phrases, finding, finding.targets);
        clauses.append(rule.code ? entryOf(*rule.code).sentence.of(text)
                                 : text.say({rule.text.constData()}, {{"1", shown.value(0)}, {"2", shown.value(1)}}));
        if (rule.code)
            advice = entryOf(*rule.code).advice.of(AdviceContext(phrases, finding)).front().text;
    }
    if (clauses.isEmpty())
        return {};
    return {.id = rule.id,
            .result = rule.row[u"fails"].toBool() ? Grade::Fail : Grade::Warn,
            .message = phrases.sentence(clauses),
            .evidence = {{u"values"_s, seen}, {u"part"_s, rule.row[u"part"]}},
            .source = rule.row[u"source"].toString(),
            .isOffline = !rule.code, // a bundle has the others as findings
            .remedy = phrases.text({advice}),
            .nodes = named};
}

} // namespace

std::vector<Check> valueChecks(const AuditInput &input)
{
    const ValuesByNode nodes = valuesByNode(input);
    std::vector<Check> checks;
    for (const ValueRule &rule : valueRules()) {
        if ((rule.table == input.file().product || rule.table == u"common") && rule.places.contains(u"audit"))
            checks.push_back(checkByRule(input, rule, nodes));
    }
    std::erase_if(checks, [](const Check &check) { return check.message.isEmpty(); });
    return checks;
}

std::multimap<QString, Finding> valueFindings(const AuditInput &input)
{
    const ValuesByNode nodes = valuesByNode(input);
    std::multimap<QString, Finding> all;
    for (const ValueRule &rule : valueRules()) {
        if (!rule.code || rule.table != input.file().product || !rule.places.contains(u"bundle"))
            continue;
        std::vector<Finding> found;
        for (const auto &[id, values] : nodes)
            rule.judge(id, values, found);
        for (const Finding &each : found)
            all.emplace(rule.row[u"show"][0].toString(), each);
    }
    return all;
}

} // namespace rollcall
