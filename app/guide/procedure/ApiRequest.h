// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"

#include <QString>

/// A step's command may be a request to a node's API, such as `POST /api/v4/config/reload`, which Rollcall sends with
/// the node's token. Its host and its login are both `NODE API`; no ssh login has a space.
namespace rollcall::api {

inline constexpr QLatin1StringView HostEnding(" API");
inline constexpr QLatin1StringView Method("POST ");

inline QString hostOf(const QString &node)
{
    return node + HostEnding;
}

/// Empty unless that host or login is a node's API.
inline QString nodeOf(const QString &host)
{
    return host.endsWith(HostEnding) ? host.chopped(HostEnding.size()) : QString();
}

struct Answer
{
    bool isSent = true;
    int status = 0;      ///< 0: none came
    QString detail = {}; ///< the server's message, or why there is none
};

/// `done` runs from the event loop.
using Post = std::function<Job(const QString &node, const QString &path, std::function<void(Answer &&)> done)>;

} // namespace rollcall::api
