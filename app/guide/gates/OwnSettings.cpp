// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/OwnSettings.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

QStringList wholeSettings(QStringList paths)
{
    for (QString &path : paths)
        path = path.section(u'.', 0, 1, QString::SectionSkipEmpty);
    paths.removeDuplicates();
    return paths;
}

NodeConfig nodeConfigOf(const TargetState &node)
{
    return NodeConfig::of(node.settings, node.facts,
                          {node.hostname.value_or(QString()), node.gossipAddress.value_or(QString())},
                          node.configHash.value_or(QString()));
}

std::optional<ConfigDifference> differenceBetween(const TargetState &one, const TargetState &other)
{
    const std::array nodes{nodeConfigOf(one), nodeConfigOf(other)};
    return nodes[0].config && nodes[1].config ? std::optional(compareNodeConfigs(nodes)) : std::nullopt;
}

bool haveEqualSettings(const TargetState &one, const TargetState &other)
{
    const std::optional<ConfigDifference> difference = differenceBetween(one, other);
    return difference && difference->keys.isEmpty();
}

bool isSettingsMismatch(Code code)
{
    return code == Code::ConfigMismatch || code == Code::ConfigClientMismatch || code == Code::SettingMismatch;
}

} // namespace rollcall
