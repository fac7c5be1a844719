// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/TargetFacts.h"

namespace rollcall {

/// The harm that restarting a node can do, from `restart` in its product's profile.
struct RestartRisk
{
    bool stopsParts = false; ///< its service may include the database and other parts
    /// How its health check reports a pending migration, if a start would then empty the database. Otherwise empty.
    QString component;
    QString message;
    QByteArrayList instead; ///< the advice in that state; translated in the context `Wording`

    static const RestartRisk &of(const QString &product);

    /// By the node's last report, however old, because a node that has died since is no safer to start.
    std::optional<bool> isMigrationPending(const TargetFacts &facts) const;
};

} // namespace rollcall
