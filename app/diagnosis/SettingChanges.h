// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/FileSettings.h"
#include "health/model/Observation.h"

namespace rollcall {

/// What differs between two readings of a node's settings.
struct SettingChanges
{
    /// `keys`, in `values` the old and new value of those that may be stored and sent (null: not set), the number of
    /// `more` keys than are listed, and the `file` if it is no Mattermost. Empty if none differs.
    QJsonObject facts;
    QMap<QString, bool> plugins; ///< that were enabled or disabled

    /// A digest of `before` may be the beginning of the whole one.
    static SettingChanges between(const ConfigFact &before, const ConfigFact &after);
    static SettingChanges between(const FileSettings &before, const FileSettings &after);
};

/// Whether the value may be stored and shown whole. `isLiteral`: it is no text.
bool isQuotableSetting(const QString &key, const QString &value, bool isLiteral);
/// The whole value or nothing, because a part of it would not undo a change.
std::optional<QString> quotableSetting(const ConfigFact &config, const QString &key);

} // namespace rollcall
