// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/mattermost/CanaryAnswers.h"
#include "products/mattermost/CanaryCalls.h"
#include "products/mattermost/CanaryJoin.h"
#include "products/mattermost/CanaryReporter.h"

#include <functional>

namespace rollcall::mattermost::canary {

/// The canary's state on one node: session, account, channel, and its own WebSocket, which stays open between turns.
class NodeSession
{
public:
    /// If the upgrade succeeds but no `hello` arrives within this time, the token was refused.
    static constexpr Milliseconds LongestHello{5000};
    /// Each login creates a session in the database and counts towards the limit on login attempts.
    static constexpr Milliseconds LoginEvery{300000};

    /// `heard` receives the posts reported by the WebSocket. It must not destroy this object. `joins` is shared by all
    /// nodes and must outlive them.
    NodeSession(const CanaryContext &context, JoinOrder &joins, TargetId target,
                std::function<void(const Event &)> heard);
    ~NodeSession();
    NodeSession(const NodeSession &) = delete;
    NodeSession &operator=(const NodeSession &) = delete;

    TargetId target() const { return m_target; }
    Reporter &voice() { return m_reporter; }
    const TargetSettings &settings() const { return m_settings; }

    /// Sets up whatever is missing. `done` runs once, from the event loop, even if some of it failed.
    void prepare(std::function<void()> done);
    bool canPost() const { return m_token && !m_channelId.isEmpty(); }
    bool isListening() const { return m_isGreeted; }
    /// Makes the next prepare() open a new WebSocket, because this one may be dead without having reported an error.
    void dropSocket();
    /// Closes the WebSocket while the node does not take part.
    void leave();
    /// Logs out the session if it was created by a login. `done` runs from the event loop, or immediately.
    void logOut(std::function<void()> done);

    // Results of prepare().
    const Account &account() const { return m_account; }
    const QString &teamId() const { return m_teamId; }
    const QString &channelId() const { return m_channelId; }
    /// The node's host name, if its version reports it.
    const QString &hostname() const { return m_hostname; }
    const std::optional<Secret> &token() const { return m_token; }

    /// An API request with the session's token. The body is sent as JSON.
    HttpRequest request(const QByteArray &method, const QString &path, const QJsonObject &body = {}) const;
    /// Called when the session was refused. The next prepare() starts again.
    void forgetSession();

private:
    void next();
    void finish();
    bool isLoginDue() const;
    Secret userAndPassword() const;
    void logIn();
    void sendPassword();
    void loginRefused(const HttpResult &http);
    void loginAnswered(const HttpResult &http);
    void leaveLoginLine(bool isAccepted);
    void findAccount();
    void findEdition();
    void findTeam();
    void findChannel();
    void join();
    void openSocket();
    void received(const QByteArray &text);
    void closed(WebSocketEnd &&end);
    void helloMissing();

    enum class Step { Login, Account, Edition, Team, Channel, Join, Socket, Done };

    const CanaryContext &m_context;
    JoinOrder &m_joins;
    TargetId m_target;
    TargetSettings m_settings;
    const Credentials &m_credentials;
    Reporter m_reporter;
    std::function<void(const Event &)> m_heard;
    Calls m_calls;
    Step m_step = Step::Done;
    std::function<void()> m_done;

    std::optional<Secret> m_token;
    bool m_isOwnSession = false; ///< created by a login, so it must be logged out
    std::optional<TimePoint> m_loggedInAt;
    Account m_account;
    QString m_teamId;
    QString m_channelId;
    QString m_hostname;
    std::unique_ptr<WebSocket> m_socket;
    bool m_isGreeted = false;
    std::unique_ptr<Timer> m_helloTimer;
    std::unique_ptr<Timer> m_doneTimer;
};

} // namespace rollcall::mattermost::canary
