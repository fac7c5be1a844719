// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "health/model/Observation.h"

#include <QByteArray>
#include <QString>
#include <optional>
#include <vector>

/// Parsers for the answers to the canary's requests. Accept any input. Values that do not look like an id are rejected,
/// because ids become parts of URL paths.
namespace rollcall::mattermost::canary {

/// Followed by a random name. Posts of the canary's own account in its channel that start like this may be deleted.
inline const QString MessagePrefix = QStringLiteral("rollcall canary ");

/// Whether it is 26 characters from a-z and 0-9.
bool isId(QStringView text);

struct Account
{
    QString id;
    QString userName;
    bool isBot = false;
    bool operator==(const Account &) const = default;
};
std::optional<Account> readAccount(const QByteArray &body);
/// The id of the named team in a list of teams.
std::optional<QString> readTeamId(const QByteArray &body, const QString &name);
/// The id of a single object, such as a channel or a post.
std::optional<QString> readId(const QByteArray &body);
/// The id of the first uploaded file.
std::optional<QString> readFileId(const QByteArray &body);
/// The number of search results.
std::optional<int> countHits(const QByteArray &body);
/// The session token in the answer to a login.
std::optional<Secret> readToken(const HttpResult &http);
/// Whether the answer to an enhanced ping says that the database fails.
bool isDatabaseFailing(const QByteArray &body);
/// The ids of the canary's own posts on a page of the channel that are older than `age`, left by an interrupted run.
/// More recent ones may belong to another running instance of Rollcall.
std::vector<QString> readLeftovers(const QByteArray &body, const QString &userId, const QDateTime &now,
                                   Milliseconds age);

/// A WebSocket event.
struct Event
{
    enum class Kind { Hello, Posted, Other };
    Kind kind = Kind::Other;
    QString hostname; ///< Hello: the node's host name; newer servers only
    QString postId;
    QString channelId;
    QString userId;
    QString message;
    QString version = {}; ///< Hello: as in `X-Version-Id`, except for the last part
    bool operator==(const Event &) const = default;
};
Event readEvent(const QByteArray &text);

/// The general outcome of an exchange. `permission`: the permission that a 403 means is missing.
Outcome judge(const HttpResult &http, const Clock &clock, const QString &permission);
/// `HTTP 404: the.error.id`, safe to display.
QString statusText(const HttpResult &http);

} // namespace rollcall::mattermost::canary
