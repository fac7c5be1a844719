// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/compare/InventoryComparison.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/ConfigDifference.h"
#include "watch/compare/ComparedSetting.h"
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class InventoryComparer
{
public:
    using Kind = InventoryComparison::Kind;
    using Reason = InventoryComparison::Reason;
    struct Column
    {
        QString label;
        const NodeInventory *node;
    };

    InventoryComparer(PrivateTexts texts, bool sharesPlugins) : m_texts(texts), m_sharesPlugins(sharesPlugins) {}

    /// `subject` names the node if the columns are its before and after.
    void compare(std::vector<Column> columns, const QString &subject, bool isOneMachine)
    {
        m_columns = std::move(columns);
        m_subject = subject;
        const std::size_t given = m_columns.size();
        noteFiles();
        m_columns = having({}, Reason::NothingKnown, [](const NodeInventory &node) {
            return !node.version.isEmpty() || node.hasSettings() || !node.reported.isEmpty();
        });
        m_result.isIncomplete = m_result.isIncomplete || (given > 1 && m_columns.size() < given);
        if (m_columns.size() < 2) {
            if (!m_columns.empty() && subject.isEmpty())
                omit({}, Reason::NoCounterpart, {m_columns.front().label});
            return;
        }
        m_result.compared += names();
        compareText(Kind::Version, u"version"_s, &NodeInventory::version);
        if (profileOf(m_columns.front().node->product).hasClientConfig) {
            compareText(Kind::Schema, u"schema"_s, &NodeInventory::schema);
            compareLicences();
            comparePlugins();
        }
        std::map<QString, std::vector<Column>> byRole;
        for (const Column &column : m_columns)
            byRole[subject.isEmpty() ? column.node->role : QString()].push_back(column);
        for (const auto &[role, peers] : byRole) {
            m_columns = peers;
            if (peers.size() > 1)
                compareSettings(isOneMachine);
            else
                omit(Kind::Setting, Reason::NoCounterpart, names());
        }
    }

    void addUnpaired(const QString &name)
    {
        omit({}, Reason::NoCounterpart, {name});
        m_result.isIncomplete = true;
    }

    InventoryComparison take() { return std::move(m_result); }

private:
    using Values = std::vector<std::pair<QString, QJsonValue>>;

    QStringList names() const
    {
        QStringList labels;
        for (const Column &column : m_columns)
            labels.append(column.label);
        return m_subject.isEmpty() ? labels : QStringList{m_subject};
    }

    void omit(std::optional<Kind> kind, Reason reason, const QStringList &nodes, const QStringList &keys = {},
              const FileSettings &file = {})
    {
        const auto same = std::ranges::find_if(m_result.omissions, [&](const auto &each) {
            return each.kind == kind && each.reason == reason && each.keys == keys && each.file == file;
        });
        if (same == m_result.omissions.end())
            m_result.omissions.push_back({kind, reason, nodes, keys, file});
        else
            same->nodes += nodes;
    }

    QString nameOf(const Column &column) const
    {
        return m_subject.isEmpty() ? column.label : u"%1 (%2)"_s.arg(m_subject, column.label);
    }

    void noteFiles()
    {
        for (const Column &column : m_columns) {
            FileSettings file = column.node->file;
            file.values = {};
            if (!file.file.isEmpty() && (!file.isRead || !file.lines.isEmpty()))
                omit(Kind::Setting, Reason::Unread, {nameOf(column)}, file.unknown, file);
        }
    }

    /// The columns for which something is known. Notes the others.
    std::vector<Column> having(std::optional<Kind> kind, Reason reason,
                               const std::function<bool(const NodeInventory &)> &isKnown)
    {
        std::vector<Column> known;
        for (const Column &column : m_columns) {
            if (isKnown(*column.node))
                known.push_back(column);
            else
                omit(kind, reason, {nameOf(column)});
        }
        return known;
    }

    void addIfDifferent(Kind kind, const QString &key, Values values)
    {
        if (std::ranges::all_of(values, [&](const auto &each) { return each.second == values.front().second; }))
            return;
        for (auto &[label, value] : values) {
            if (value.isString())
                value = m_redaction.text(value.toString());
        }
        m_result.differences.push_back({kind, m_redaction.text(key), std::move(values), m_subject});
    }

    void compareText(Kind kind, const QString &key, QString NodeInventory::*member)
    {
        Values values;
        for (const Column &column :
             having(kind, Reason::Unread, [member](const NodeInventory &node) { return !(node.*member).isEmpty(); }))
            values.emplace_back(column.label, column.node->*member);
        addIfDifferent(kind, key, std::move(values));
    }

    void compareLicences()
    {
        std::map<QString, Values> terms;
        const auto known =
            having(Kind::Licence, Reason::Unread, [](const NodeInventory &node) { return !node.licence.isEmpty(); });
        for (const Column &column : known) {
            for (const QString &key : column.node->licence.keys())
                terms[key].emplace_back(column.label, column.node->licence.value(key));
        }
        const auto licensed = std::ranges::count_if(
            known, [](const Column &column) { return column.node->licence.value(u"licensed").toBool(); });
        QStringList unknown;
        for (const auto &[key, values] : terms) {
            addIfDifferent(Kind::Licence, key, values);
            if (std::ssize(values) < licensed)
                unknown.append(key);
        }
        if (!unknown.isEmpty())
            omit(Kind::Licence, Reason::Unread, names(), unknown);
    }

    QJsonValue pluginOf(const NodeInventory &node, const QString &id) const
    {
        const auto plugin = node.plugins->find(id);
        if (plugin == node.plugins->end())
            return QJsonValue::Null;
        constexpr int FailedToStart = 3;
        constexpr int FailedToStayRunning = 4;
        const bool hasFailed =
            !m_sharesPlugins && (plugin->state == FailedToStart || plugin->state == FailedToStayRunning);
        return QString(plugin->version + (hasFailed ? " (failed)"_L1 : plugin->state == 0 ? " (disabled)"_L1 : ""_L1));
    }

    void comparePlugins()
    {
        if (m_sharesPlugins && m_subject.isEmpty())
            return omit(Kind::Plugin, Reason::OneList, names());
        const auto known =
            having(Kind::Plugin, Reason::Unread, [](const NodeInventory &node) { return node.plugins.has_value(); });
        std::set<QString> ids;
        for (const Column &column : known)
            ids.insert(column.node->plugins->keyBegin(), column.node->plugins->keyEnd());
        for (const QString &id : ids) {
            Values values;
            for (const Column &column : known)
                values.emplace_back(column.label, pluginOf(*column.node, id));
            addIfDifferent(Kind::Plugin, id, std::move(values));
        }
    }

    std::set<QString> settingKeys(bool isOneMachine) const
    {
        std::vector<const NodeInventory *> nodes(m_columns.size());
        std::ranges::transform(m_columns, nodes.begin(), &Column::node);
        SettingKeys keys = SettingKeys::of(nodes);
        for (const QString &key : isOneMachine ? QStringList() : keys.own)
            keys.all.erase(key);
        return keys.all;
    }

    /// False if the setting may differ unseen.
    bool compareSetting(const QString &key)
    {
        std::vector<ComparedSetting> settings;
        Values values;
        bool isCertain = true;
        for (const auto &[label, node] : m_columns) {
            const std::optional<ComparedSetting> setting = comparedSetting(*node, key, m_texts, m_redaction);
            isCertain = isCertain && (setting ? setting->identity.has_value() : !node->config);
            if (!setting)
                continue;
            settings.push_back(*setting);
            values.emplace_back(label, setting->shown);
        }
        if (!areDifferent(settings))
            return isCertain;
        m_result.differences.push_back({Kind::Setting, m_redaction.text(key), std::move(values), m_subject});
        return true;
    }

    void compareSettings(bool isOneMachine)
    {
        having(Kind::Setting, Reason::Unread,
               [](const NodeInventory &node) { return node.config || !node.file.file.isEmpty(); });
        m_result.isIncomplete |= std::ranges::any_of(m_columns, [](const Column &column) {
            const NodeInventory &node = *column.node;
            return !node.hasSettings() && (profileOf(node.product).hasClientConfig || !node.file.file.isEmpty());
        });
        const std::size_t before = m_result.differences.size();
        QStringList hidden;
        for (const QString &key : settingKeys(isOneMachine)) {
            if (!compareSetting(key))
                hidden.append(m_redaction.text(key));
        }
        if (!hidden.isEmpty())
            omit(Kind::Setting, Reason::Hidden, names(), hidden);
        if (m_result.differences.size() == before)
            compareHashes();
    }

    /// The hash covers secrets too, so it shows a difference that no readable setting does.
    void compareHashes()
    {
        std::vector<NodeConfig> configs;
        Values values;
        for (const auto &[label, node] : m_columns) {
            if (node->configHash.isEmpty() || node->version != m_columns.front().node->version)
                continue;
            configs.push_back({node->config ? &*node->config : nullptr, node->addresses, node->configHash});
            values.emplace_back(label, node->configHash);
        }
        if (compareNodeConfigs(configs).ownInHash.isEmpty())
            addIfDifferent(Kind::Setting, u"configHash"_s, std::move(values));
    }

    PrivateTexts m_texts;
    bool m_sharesPlugins;
    Redaction m_redaction;
    std::vector<Column> m_columns;
    QString m_subject;
    InventoryComparison m_result;
};

const NodeInventory *counterpartOf(const NodeInventory &node, const ClusterInventory &other)
{
    auto found = std::ranges::find(other.nodes, node.name, &NodeInventory::name);
    if (found == other.nodes.end() && !node.hostname.isEmpty() &&
        std::ranges::count(other.nodes, node.hostname, &NodeInventory::hostname) == 1)
        found = std::ranges::find(other.nodes, node.hostname, &NodeInventory::hostname);
    return found == other.nodes.end() ? nullptr : &*found;
}

} // namespace

InventoryComparison compareNodes(const ClusterInventory &cluster)
{
    std::map<QString, std::vector<InventoryComparer::Column>> byProduct;
    for (const NodeInventory &node : cluster.nodes) {
        const bool isOtherProgram = std::ranges::any_of(
            rolesOf(node.product), [&node](const NodeRole &role) { return role.name == node.role && role.port != 0; });
        byProduct[isOtherProgram ? QString(node.product + node.role) : node.product].push_back({node.name, &node});
    }
    InventoryComparer comparer(PrivateTexts::None, cluster.sharesPlugins);
    for (const auto &[product, columns] : byProduct)
        comparer.compare(columns, {}, false);
    return comparer.take();
}

InventoryComparison compareOverTime(const ClusterInventory &before, const ClusterInventory &after)
{
    InventoryComparer comparer(before.isAnonymous || after.isAnonymous ? PrivateTexts::All : PrivateTexts::Marks,
                               before.sharesPlugins || after.sharesPlugins);
    const bool isInOrder = before.nodes.size() == after.nodes.size() &&
                           std::ranges::none_of(after.nodes, [&before](const NodeInventory &node) {
                               return counterpartOf(node, before) != nullptr;
                           });
    std::set<const NodeInventory *> paired;
    for (std::size_t i = 0; i < after.nodes.size(); ++i) {
        const NodeInventory &node = after.nodes[i];
        const NodeInventory *former = isInOrder ? &before.nodes[i] : counterpartOf(node, before);
        if (former && former->product == node.product && paired.insert(former).second)
            comparer.compare({{u"before"_s, former}, {u"after"_s, &node}}, node.name, !isInOrder);
        else
            comparer.addUnpaired(node.name + u" (after)"_s);
    }
    for (const NodeInventory &node : before.nodes) {
        if (!paired.contains(&node))
            comparer.addUnpaired(node.name + u" (before)"_s);
    }
    return comparer.take();
}

} // namespace rollcall
