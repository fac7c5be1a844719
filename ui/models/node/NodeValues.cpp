// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/node/NodeValues.h"
#include "cluster/ProductProfile.h"

#include "health/wording/Wording.h"
#include "watch/compare/ComparedSetting.h"
#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>
#include <functional>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class NodeValueReader
{
    Q_DECLARE_TR_FUNCTIONS(NodeValueReader)

public:
    NodeValueReader(const ClusterState &state, const QString &group, const ClusterInventory *files)
        : m_hasConfig(profileOf(group.section(u'/', 0, 0)).hasClientConfig)
    {
        const ClusterInventory all = inventoryOf(state);
        const auto isInGroup = [&](TargetId id) { return NodeValues::groupOf(state.target(id).settings) == group; };
        for (const TargetStatePtr &target : state.targets) {
            if (target->settings.isNode() && isInGroup(target->id)) {
                m_result.nodes.push_back(target.get());
                m_nodes.push_back(all.nodes[target->id.index()]);
                if (files)
                    addFiles(m_nodes.back(), *files);
            }
        }
        for (const Finding &finding : state.findings) {
            if (isMismatch(finding) && (finding.targets.empty() || std::ranges::any_of(finding.targets, isInGroup)))
                m_mismatches.push_back(&finding);
        }
    }

    NodeValues read()
    {
        noteUnread();
        addSettings();
        addHash(CompareWords::name(Kind::Setting, u"configHash"_s), &TargetState::configHash, Code::ConfigMismatch);
        addHash(tr("Client configuration hash"), &TargetState::clientConfigHash, Code::ConfigClientMismatch);
        add(lineOf(CompareWords::name(Kind::Version), &TargetState::version), mismatch(Code::VersionMismatch));
        if (std::ranges::any_of(m_result.nodes, [](const TargetState *node) { return node->build != node->version; }))
            add(lineOf(tr("Build"), &TargetState::build), mismatch(Code::VersionMismatch));
        add(lineOf(CompareWords::name(Kind::Schema), &TargetState::schemaVersion), mismatch(Code::SchemaMismatch));
        addLicence();
        add(lineOf(tr("Search backend"), &TargetState::searchBackend), nullptr);
        addPlugins();
        return std::move(m_result);
    }

private:
    using Kind = InventoryComparison::Kind;
    using Reason = InventoryComparison::Reason;
    using Line = NodeValues::Line;
    using Value = NodeValues::Value;
    using Field = std::optional<QString> TargetState::*;

    static void addFiles(NodeInventory &node, const ClusterInventory &files)
    {
        const auto stored = std::ranges::find(files.nodes, node.name, &NodeInventory::name);
        if (stored == files.nodes.end() || !stored->hasSettings())
            return;
        node.config = stored->config;
        node.file = stored->file;
        node.addresses += stored->addresses;
        if (node.licence.isEmpty())
            node.licence = stored->licence;
        if (!node.plugins && !files.sharesPlugins)
            node.plugins = stored->plugins;
    }

    bool isLive(std::size_t node) const { return m_result.nodes[node]->facts.reachability.isLive(); }

    /// With a `subject`, only one whose evidence names it.
    const Finding *mismatch(Code code, const QString &subject = {}) const
    {
        const auto found = std::ranges::find_if(m_mismatches, [&](const Finding *finding) {
            return finding->code == code && (subject.isEmpty() || finding->evidence->subject.setting == subject ||
                                             finding->evidence->subject.plugin == subject ||
                                             finding->evidence->compared.keys->contains(subject));
        });
        return found == m_mismatches.end() ? nullptr : *found;
    }

    void note(Kind kind, Reason reason, const std::function<bool(std::size_t)> &isLacking)
    {
        QStringList names;
        for (std::size_t node = 0; node < m_nodes.size(); ++node) {
            if (isLacking(node))
                names << m_nodes[node].name;
        }
        if (!names.isEmpty())
            m_result.gaps << CompareWords::gap({kind, reason, names, {}});
    }

    void noteFiles()
    {
        ClusterInventory peers;
        peers.nodes = m_nodes;
        for (const InventoryComparison::Omission &omission : compareNodes(peers).omissions) {
            if (!omission.file.file.isEmpty())
                m_result.gaps << CompareWords::gap(omission);
        }
    }

    void noteUnread()
    {
        note(Kind::Version, Reason::NothingKnown, [this](std::size_t node) { return !isLive(node); });
        note(Kind::Version, Reason::Unread,
             [this](std::size_t node) { return isLive(node) && m_nodes[node].version.isEmpty(); });
        if (!m_nodes.empty() && !m_nodes.front().file.file.isEmpty())
            return noteFiles();
        if (!m_hasConfig) {
            m_result.gaps << tr("This product reports few of its settings, or none.");
            return;
        }
        note(Kind::Setting, Reason::Unread, [this](std::size_t node) { return isLive(node) && !m_nodes[node].config; });
        note(Kind::Schema, Reason::Unread,
             [this](std::size_t node) { return isLive(node) && m_nodes[node].schema.isEmpty(); });
        note(Kind::Licence, Reason::Unread,
             [this](std::size_t node) { return isLive(node) && m_nodes[node].licence.isEmpty(); });
        note(Kind::Plugin, Reason::Unread, [this](std::size_t node) { return isLive(node) && !m_nodes[node].plugins; });
        if (std::ranges::none_of(m_nodes, &NodeInventory::hasSettings) &&
            std::ranges::any_of(m_result.nodes, [](const TargetState *node) {
                return profileOf(node->settings.product).lacksCredential(node->settings);
            }))
            m_result.gaps << tr("Reading the configuration and the plugins needs a token.");
    }

    Line lineFrom(const QString &name, const std::function<Value(std::size_t)> &valueOf) const
    {
        Line line{.name = name};
        QHash<QString, std::size_t> places;
        for (std::size_t node = 0; node < m_nodes.size(); ++node) {
            const Value value = valueOf(node);
            if (!places.contains(value.text)) {
                places.insert(value.text, line.values.size());
                line.values.push_back({Wording::plain(m_redaction.text(value.text), 400), value.isKnown});
            }
            line.valueOf.push_back(places.value(value.text));
        }
        line.differs = std::ranges::count(line.values, true, &Value::isKnown) > 1;
        line.isSame = line.values.size() == 1 && line.values.front().isKnown;
        return line;
    }

    Line lineOf(const QString &name, Field field) const
    {
        return lineFrom(name, [this, field](std::size_t node) {
            const std::optional<QString> &text = m_result.nodes[node]->*field;
            if (!text)
                return m_unread;
            return isLive(node) ? Value{*text} : Value{tr("last known: %1").arg(*text), false};
        });
    }

    void add(Line line, const Finding *finding)
    {
        line.finding = line.differs ? finding : nullptr;
        if (line.values.size() > 1 || (!line.values.empty() && line.values.front().text != m_unread.text))
            m_result.lines.push_back(std::move(line));
    }

    /// Hashes also differ with the version and with each node's own address. So they count only if a rule says so, and
    /// if no setting says it better.
    void addHash(const QString &name, Field field, Code code)
    {
        Line line = lineOf(name, field);
        line.place = Line::Place::Settings;
        line.differs = line.differs && mismatch(code) && std::ranges::none_of(m_result.lines, &Line::differs);
        if (line.differs)
            m_result.gaps.prepend(tr("The hashes differ, but none of the settings that could be read does."));
        add(std::move(line), mismatch(code));
    }

    /// Nodes with the same fingerprint have the same value, so it is redacted only once.
    QByteArray fingerprint(const NodeInventory &node, const QString &key) const
    {
        QByteArray print = node.config ? node.config->digests.value(key) : QByteArray();
        if (print.isEmpty() && node.config && comparedSetting(node, key, PrivateTexts::None, m_redaction))
            print = "unset";
        if (const std::optional<QJsonValue> value = node.file.value(key))
            print = QJsonDocument(QJsonArray{*value}).toJson();
        if (const auto reported = node.reported.find(key); reported != node.reported.end())
            print.append('=').append(reported->toUtf8());
        return print;
    }

    Line settingLine(const QString &key)
    {
        Line line{.place = Line::Place::Settings, .name = CompareWords::name(Kind::Setting, m_redaction.text(key))};
        QHash<QByteArray, std::size_t> byPrint;
        QHash<QByteArray, std::size_t> byIdentity;
        std::vector<ComparedSetting> settings;
        bool isHidden = false;
        for (const NodeInventory &node : m_nodes) {
            const QByteArray print = fingerprint(node, key);
            if (!byPrint.contains(print)) {
                const auto setting = comparedSetting(node, key, PrivateTexts::None, m_redaction);
                isHidden = isHidden || (setting ? !setting->identity : node.config.has_value());
                const QByteArray identity = identityOf(setting);
                if (!byIdentity.contains(identity)) {
                    byIdentity.insert(identity, line.values.size());
                    line.values.push_back(setting ? Value{CompareWords::value(Kind::Setting, setting->shown)}
                                                  : m_unread);
                    if (setting)
                        settings.push_back(*setting);
                }
                byPrint.insert(print, byIdentity.value(identity));
            }
            line.valueOf.push_back(byPrint.value(print));
        }
        line.differs = areDifferent(settings);
        line.isSame = !isHidden && line.values.size() == 1;
        if (isHidden && !line.differs)
            m_hidden << line.name;
        return line;
    }

    static QByteArray identityOf(const std::optional<ComparedSetting> &setting)
    {
        if (!setting)
            return {};
        return setting->identity.value_or(setting->origin.toUtf8()).prepend(setting->identity ? '=' : '*');
    }

    void addSettings()
    {
        std::vector<const NodeInventory *> nodes(m_nodes.size());
        std::ranges::transform(m_nodes, nodes.begin(), [](const NodeInventory &node) { return &node; });
        const auto [keys, own] = SettingKeys::of(nodes);
        for (const QString &key : keys) {
            Line line = settingLine(key);
            if (own.contains(key)) {
                line.place = Line::Place::Expected;
                line.differs = false;
            }
            const Finding *finding = mismatch(Code::ConfigMismatch, key);
            add(std::move(line), finding ? finding : mismatch(Code::SettingMismatch, key));
        }
        if (!m_hidden.isEmpty())
            m_result.gaps << CompareWords::gap({Kind::Setting, Reason::Hidden, {}, m_hidden});
    }

    void addLicence()
    {
        for (const QString &term : {u"licensed"_s, u"edition"_s, u"expires"_s}) {
            const auto valueOf = [&](std::size_t node) {
                const QJsonObject &licence = m_nodes[node].licence;
                return licence.contains(term) ? Value{CompareWords::value(Kind::Licence, licence.value(term))}
                                              : m_unread;
            };
            add(lineFrom(CompareWords::name(Kind::Licence, term), valueOf), nullptr);
        }
    }

    Value pluginOf(const NodeInventory &node, const QString &id) const
    {
        constexpr int Running = 2;
        if (!node.plugins)
            return m_unread;
        const auto plugin = node.plugins->find(id);
        if (plugin == node.plugins->end())
            return {CompareWords::value(Kind::Plugin, QJsonValue::Null)};
        return {plugin->state == Running ? plugin->version : tr("%1, not running").arg(plugin->version)};
    }

    void addPlugins()
    {
        std::set<QString> ids;
        for (const NodeInventory &node : m_nodes) {
            if (node.plugins)
                ids.insert(node.plugins->keyBegin(), node.plugins->keyEnd());
        }
        for (const QString &id : ids) {
            const auto valueOf = [&](std::size_t node) { return pluginOf(m_nodes[node], id); };
            add(lineFrom(CompareWords::name(Kind::Plugin, id), valueOf), mismatch(Code::PluginMismatch, id));
        }
    }

    std::vector<NodeInventory> m_nodes;
    bool m_hasConfig;
    std::vector<const Finding *> m_mismatches;
    Redaction m_redaction;
    Value m_unread{tr("not read"), false};
    QStringList m_hidden;
    NodeValues m_result;
};

} // namespace

QString NodeValues::groupOf(const TargetSettings &node)
{
    return node.role.isEmpty() ? node.product : QString(node.product + u'/' + node.role);
}

NodeValues NodeValues::of(const ClusterState &state, const QString &group, const ClusterInventory *files)
{
    return NodeValueReader(state, group, files).read();
}

bool isMismatch(const Finding &finding)
{
    const auto codes = {Code::VersionMismatch, Code::ConfigMismatch, Code::ConfigClientMismatch,
                        Code::SchemaMismatch,  Code::PluginMismatch, Code::SettingMismatch};
    return std::ranges::count(codes, finding.code) > 0;
}

} // namespace rollcall
