// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "cluster/Roles.h"

#include <algorithm>
#include <map>

// Is everything equal that must be equal on all nodes? Differences come from the rules' findings; these checks also
// make sure that the values are known.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class SamenessChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict version(const AuditInput &input)
    {
        return same(input, {Code::VersionMismatch}, [](const TargetState &node) { return node.version; },
                    {.pass = {QT_TR_NOOP("all nodes run {value}")},
                     .unknown = {QT_TR_NOOP("the version of {nodes} is unknown")},
                     .warn = {QT_TR_NOOP("the nodes run different versions: {nodes}")}});
    }

    static Verdict configuration(const AuditInput &input)
    {
        return same(
            input, {Code::ConfigMismatch}, [](const TargetState &node) { return node.configHash; },
            {.pass = {QT_TR_NOOP("all nodes have the same configuration")},
             .unknown = {QT_TR_N_NOOP("it is unknown whether {nodes} has the same configuration as the others")},
             .warn = {QT_TR_NOOP("the nodes have different configurations")},
             .needs = Needs::Token},
            false);
    }

    static Verdict clientConfiguration(const AuditInput &input)
    {
        return same(
            input, {Code::ConfigClientMismatch}, [](const TargetState &node) { return node.clientConfigHash; },
            {.pass = {QT_TR_NOOP("all nodes send browsers the same configuration")},
             .unknown = {QT_TR_NOOP("the configuration that {nodes} sends to browsers is unknown")},
             .warn = {QT_TR_NOOP("the nodes send browsers different configurations, so they keep reloading")}},
            false);
    }

    static Verdict schema(const AuditInput &input)
    {
        return same(input, {Code::SchemaMismatch}, [](const TargetState &node) { return node.schemaVersion; },
                    {.pass = {QT_TR_NOOP("all nodes report the same database schema: {value}")},
                     .unknown = {QT_TR_NOOP("the database schema of {nodes} is unknown")},
                     .warn = {QT_TR_NOOP("the nodes report different database schemas: {nodes}")},
                     .needs = Needs::Token});
    }

    static Verdict settings(const AuditInput &input)
    {
        if (auto found = input.found({Code::SettingMismatch}))
            return *found;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const bool isKnown =
                node->facts.reachability.isLive() && input.setting(*node, "FileSettings.DriverName"_L1).has_value();
            tally.add(*node, isKnown ? Grade::Pass : Grade::Unknown);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("settings that must be equal on all nodes are equal")},
                              .unknown = {QT_TR_NOOP("the settings of {nodes} are unknown")},
                              .needs = Needs::Token});
    }

    static Verdict database(const AuditInput &input)
    {
        // The key is stored in the database, so a different key means a different database.
        return same(
            input, {},
            [&input](const TargetState &node) { return input.setting(node, "AsymmetricSigningPublicKey"_L1); },
            {.pass = {QT_TR_NOOP("all nodes use the same database")},
             .unknown = {QT_TR_NOOP("it is unknown whether {nodes} uses the same database as the others")},
             .fail = {QT_TR_NOOP("the nodes use different databases")}},
            false, Grade::Fail);
    }

    static Verdict clocks(const AuditInput &input)
    {
        if (auto found = input.found({Code::ClockSkew}))
            return *found;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const bool isKnown = node->clockOffset && node->facts.reachability.isLive();
            tally.add(*node, isKnown ? Grade::Pass : Grade::Unknown, {},
                      isKnown ? QJsonValue(static_cast<double>(node->clockOffset->count())) : QJsonValue());
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the clocks of all nodes agree")},
                              .unknown = {QT_TR_NOOP("the clock of {nodes} is unknown")}});
    }

    static Verdict plugins(const AuditInput &input)
    {
        if (auto found = input.found({Code::PluginFailed, Code::PluginMismatch}))
            return *found;
        bool areOff = !input.nodes().empty();
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> enabled = input.setting(*node, "PluginSettings.Enable"_L1);
            areOff = areOff && enabled == u"false"_s;
            const bool isKnown = enabled == u"false"_s || current(node->facts.plugins);
            tally.add(*node, isKnown ? Grade::Pass : Grade::Unknown);
        }
        return tally.verdict({.pass = {areOff ? QT_TR_NOOP("plugins are disabled on every node")
                                              : QT_TR_NOOP("all nodes run the same plugins")},
                              .unknown = {QT_TR_NOOP("the plugins of {nodes} are unknown")},
                              .needs = Needs::Token});
    }

private:
    template <class ValueOf>
    static Verdict same(const AuditInput &input, std::initializer_list<Code> codes, ValueOf valueOf,
                        const Tally::Texts &texts, bool isShown = true, Grade otherwise = Grade::Warn)
    {
        if (auto found = input.found(codes))
            return *found;
        std::map<QString, int> values;
        const auto valueNow = [&valueOf](const TargetState &node) -> std::optional<QString> {
            return node.facts.reachability.isLive() ? valueOf(node) : std::nullopt;
        };
        // The rules compare the other roles, as far as these tell their values.
        std::vector<const TargetState *> nodes = input.nodes();
        std::erase_if(nodes, [](const TargetState *node) { return !servesUsers(node->settings); });
        for (const TargetState *node : nodes) {
            if (const std::optional<QString> value = valueNow(*node))
                ++values[*value];
        }
        Tally tally(input);
        for (const TargetState *node : nodes) {
            const std::optional<QString> value = valueNow(*node);
            tally.add(*node,
                      !value              ? Grade::Unknown
                      : values.size() > 1 ? otherwise
                                          : Grade::Pass,
                      isShown ? value.value_or(QString()) : QString(), value ? QJsonValue(*value) : QJsonValue());
        }
        return tally.verdict(texts,
                             {{"value", values.empty() ? QString() : Wording::plain(values.begin()->first, 80)}});
    }
};

} // namespace

std::span<const AuditRow> samenessChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "same.version",
         .source = {docs::Availability, "Update the Server version while operating continuously"},
         .judge = SamenessChecks::version,
         .matters = AnyProcedure & ~Capture,
         .isOfMattermost = false},
        {.id = "same.configuration",
         .source = {docs::Availability, "Mattermost server configuration"},
         .judge = SamenessChecks::configuration,
         .matters = OneAway | AddNode},
        {.id = "same.client_configuration",
         .source = {docs::Availability, "App refreshes continuously"},
         .judge = SamenessChecks::clientConfiguration,
         .matters = OneAway},
        {.id = "same.schema",
         .source = {docs::Availability, "Server upgrades requiring service interruption"},
         .judge = SamenessChecks::schema,
         .matters = Upgrade | UpgradeWithDowntime},
        {.id = "same.settings",
         .source = {docs::Availability, "Mattermost server configuration"},
         .judge = SamenessChecks::settings,
         .matters = OneAway | AddNode},
        {.id = "same.database",
         .source = {docs::Availability, "Database configuration"},
         .judge = SamenessChecks::database,
         .matters = Upgrade | UpgradeWithDowntime | AddNode,
         .blocks = Upgrade | UpgradeWithDowntime | AddNode},
        {.id = "same.clocks",
         .source = {docs::Availability, "Time synchronization"},
         .judge = SamenessChecks::clocks,
         .matters = AnyProcedure,
         .isOfMattermost = false},
        {.id = "same.plugins",
         .source = {docs::Availability, "Plugins"},
         .judge = SamenessChecks::plugins,
         .matters = Upgrade | UpgradeWithDowntime},
    };
    return rows;
}

} // namespace rollcall
