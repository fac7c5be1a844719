// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include <QStringList>
#include <optional>
#include <span>
#include <vector>

namespace rollcall {

/// Changes of settings, plugins and versions that came together.
struct ChangeEntry
{
    struct Row
    {
        enum class Kind {
            Version,
            Plugin,      ///< its version
            PluginState, ///< true: enabled
            Setting,
            Hash, ///< of the configuration, where nothing that was read explains it
        };
        Kind kind = Kind::Setting;
        QString key = {};
        /// Null: not set or not installed. Undefined: hidden.
        QJsonValue before = {}, after = {};
        QString file = {}; ///< that has the setting, if it is not Mattermost's
        QStringList nodes = {};
    };

    qint64 at = 0;             ///< when the first was seen; UTC, milliseconds since 1970
    qint64 lastAt = 0;         ///< when the last was
    qint64 notBefore = 0;      ///< if it may have happened well before: the last reading without it
    bool wasUnwatched = false; ///< a watch began between that reading and this one
    std::vector<Row> rows = {};
    int moreSettings = 0; ///< that changed at once, beyond those that an event lists
    /// The first that began soon after. That does not make the change its cause.
    std::optional<HistoryEvent> incident = {};
};

/// `events`: oldest first. The result is newest first.
std::vector<ChangeEntry> changeHistory(std::span<const HistoryEvent> events);

} // namespace rollcall
