// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// What a text in Mattermost's configuration may contain.
enum class SettingKind {
    Plain,   ///< no secret, unless it has a URL with a login, query or fragment
    Label,   ///< likewise, but freely chosen or a user's name, so it stays out of alerts
    Host,    ///< a host and port, which somebody may have given with a login or options
    Address, ///< a URL, whose login, path or query may be a secret
    Secret,  ///< also every setting that is unknown or belongs to a plugin
};

/// `path`: with dots, in any case. An item of a list has the kind of the list, with or without its index.
SettingKind kindOfSetting(const QString &path);

} // namespace rollcall
