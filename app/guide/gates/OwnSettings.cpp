// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/OwnSettings.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

const QStringList &identitySettings()
{
    static const QStringList paths{u"ClusterSettings.OverrideHostname"_s, u"ClusterSettings.AdvertiseAddress"_s,
                                   u"ClusterSettings.BindAddress"_s,      u"ClusterSettings.NetworkInterface"_s,
                                   u"ServiceSettings.ListenAddress"_s,    u"MetricsSettings.ListenAddress"_s};
    return paths;
}

QStringList wholeSettings(QStringList paths)
{
    for (QString &path : paths)
        path = path.section(u'.', 0, 1, QString::SectionSkipEmpty);
    paths.removeDuplicates();
    return paths;
}

std::optional<ConfigDifference> differenceBetween(const TargetState &one, const TargetState &other)
{
    const auto configOf = [](const TargetState &node) {
        return NodeConfig{current(node.facts.config),
                          {node.settings.url.host(), node.facts.peerAddress, node.settings.name}};
    };
    const std::array nodes{configOf(one), configOf(other)};
    if (!nodes[0].config || !nodes[1].config)
        return std::nullopt;
    ConfigDifference difference = compareNodeConfigs(nodes);
    for (const QString &path : identitySettings()) {
        if (difference.keys.removeOne(path))
            difference.own.append(path);
    }
    difference.own.sort();
    return difference;
}

bool differOnlyInOwnSettings(const TargetState &one, const TargetState &other)
{
    const std::optional<ConfigDifference> difference = differenceBetween(one, other);
    return difference && difference->keys.isEmpty() && !difference->own.isEmpty();
}

bool isSettingsMismatch(Code code)
{
    return code == Code::ConfigMismatch || code == Code::ConfigClientMismatch || code == Code::SettingMismatch;
}

} // namespace rollcall
