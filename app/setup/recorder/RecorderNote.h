// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QStringList>
#include <optional>

namespace rollcall {

struct RecorderPlace
{
    QString login; ///< empty: this computer
    QString name;  ///< of the service, and of the cluster file there
    QString page;  ///< path of the status page; empty: none

    bool operator==(const RecorderPlace &) const = default;
    bool isLocal() const { return login.isEmpty(); }
    bool isSameService(const RecorderPlace &other) const { return login == other.login && name == other.name; }
};

/// What this user last gave to a recorder. It is not in the cluster file, which colleagues share.
struct RecorderNote
{
    RecorderPlace place;
    QString digest; ///< see RecorderCopy
    /// When last seen. A later test would not notice, because its own login starts the service.
    bool lingers = true;
    QString nodeBeside = {};    ///< see RecorderMachine
    QStringList unreached = {}; ///< likewise

    bool operator==(const RecorderNote &) const = default;

    static std::optional<RecorderNote> load(const QString &path);
    Result<void> save(const QString &path) const;
};

} // namespace rollcall
