// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Redaction.h"
#include "watch/compare/ClusterInventory.h"
#include <set>

namespace rollcall {

/// One setting of one node.
struct ComparedSetting
{
    QJsonValue shown; ///< never a secret; null if it is not set
    /// Equal for equal values. Absent if the value is set, but hidden. Never show it.
    std::optional<QByteArray> identity;
    QString origin = {}; ///< of a URL: what is left without its hidden parts
};

/// Which texts of a source mean nothing outside it.
enum class PrivateTexts { None, Marks, All };

/// Absent if it is not even known whether the node has this setting.
std::optional<ComparedSetting> comparedSetting(const NodeInventory &node, const QString &key, PrivateTexts texts,
                                               const Redaction &redaction);

struct SettingKeys
{
    std::set<QString> all;
    QStringList own; ///< those that differ, but are expected to

    static SettingKeys of(const std::vector<const NodeInventory *> &nodes);
};

/// Whether at least two of them are known to differ.
bool areDifferent(const std::vector<ComparedSetting> &settings);

} // namespace rollcall
