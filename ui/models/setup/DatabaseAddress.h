// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "cluster/ClusterFile.h"
#include <optional>
#include <vector>

namespace rollcall {

/// What a PostgreSQL connection string says. Whatever it leaves out is empty.
struct DatabaseAddress
{
    std::vector<DatabaseServer> servers = {}; ///< without names
    QString database = {};
    QString user = {};
    Secret password = {};
    bool requiresTls = false;
    QString caFile = {};

    /// Reads `host[:port]`, several of them with commas, a `postgres://` URL, or libpq's `host=… user=…`. Refuses
    /// ambiguous text, so that no part of a password is taken for something that is saved in the file.
    static std::optional<DatabaseAddress> read(const QString &text);
    /// The servers, in a form that read() takes.
    QString hosts() const;
};

} // namespace rollcall
