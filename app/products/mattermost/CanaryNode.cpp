// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/mattermost/CanaryNode.h"

#include "products/Common.h"
#include "products/ProbeBuilder.h"
#include "products/mattermost/Mattermost.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace rollcall::mattermost::canary {

namespace {

constexpr auto LoginLine = "login"_L1;

} // namespace

NodeSession::NodeSession(const CanaryContext &context, JoinOrder &joins, TargetId target,
                         std::function<void(const Event &)> heard)
    : m_context(context),
      m_joins(joins),
      m_target(target),
      m_settings(context.file->settings(target)),
      m_credentials(context.credentials[target.index()]),
      m_reporter(context, target),
      m_heard(std::move(heard)),
      m_calls(context.http),
      m_token(m_credentials.token),
      m_helloTimer(context.clock.makeTimer([this] { helloMissing(); })),
      m_doneTimer(context.clock.makeTimer([this] { finish(); }))
{}

NodeSession::~NodeSession() = default;

HttpRequest NodeSession::request(const QByteArray &method, const QString &path, const QJsonObject &body) const
{
    HttpRequest request = common::request(m_settings, m_credentials, probes::below(m_settings.url, path, QString()));
    request.method = method;
    if (!body.isEmpty()) {
        request.headers.push_back({"Content-Type", "application/json"});
        request.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    }
    if (m_token)
        request.secretHeaders.emplace_back("Authorization", Secret("Bearer " + m_token->reveal()));
    return request;
}

void NodeSession::prepare(std::function<void()> done)
{
    if (m_done)
        return;
    m_done = std::move(done);
    m_step = Step::Login;
    next();
}

/// Runs one step after the other. Stops at a failed step; the next prepare() tries again.
void NodeSession::next()
{
    switch (m_step) {
    case Step::Login:
        m_step = Step::Account;
        if (isLoginDue()) {
            logIn();
            return;
        }
        [[fallthrough]];
    case Step::Account:
        if (!m_token)
            break;
        m_step = Step::Edition;
        if (m_account.id.isEmpty()) {
            findAccount();
            return;
        }
        [[fallthrough]];
    case Step::Edition:
        m_step = Step::Team;
        if (!m_account.isBot && !m_isGreeted) { // a restart, which may bring another edition, ends the WebSocket
            findEdition();
            return;
        }
        [[fallthrough]];
    case Step::Team:
        m_step = Step::Channel;
        if (m_teamId.isEmpty()) {
            findTeam();
            return;
        }
        [[fallthrough]];
    case Step::Channel:
        m_step = Step::Join;
        if (m_channelId.isEmpty()) {
            findChannel();
            return;
        }
        [[fallthrough]];
    case Step::Join:
        m_step = Step::Socket;
        join();
        return;
    case Step::Socket:
        m_step = Step::Done;
        if (!m_isGreeted) {
            openSocket();
            return;
        }
        break;
    case Step::Done:
        break;
    }
    m_doneTimer->startAt(m_context.clock.now());
}

void NodeSession::finish()
{
    const auto done = std::exchange(m_done, nullptr);
    if (done)
        done();
}

bool NodeSession::isLoginDue() const
{
    if (!m_settings.login || !m_credentials.password)
        return false;
    return !m_token || !m_loggedInAt || m_context.clock.now() - *m_loggedInAt >= LoginEvery;
}

Secret NodeSession::userAndPassword() const
{
    return Secret(m_settings.login->user.toUtf8().append(':').append(m_credentials.password->reveal()));
}

/// One node at a time, so that a wrong password counts once however many nodes there are.
void NodeSession::logIn()
{
    m_joins.enter(this, LoginLine, [this] {
        m_loggedInAt = m_context.clock.now();
        const std::optional<QString> refusal = m_context.refusedPasswords->refusalOf(LoginLine, userAndPassword());
        if (!refusal) {
            sendPassword();
            return;
        }
        Outcome outcome;
        outcome.kind = Outcome::Kind::Rejected;
        outcome.status = 401;
        outcome.detail = *refusal;
        outcome.at = m_context.clock.now();
        outcome.utc = m_context.clock.utc();
        m_reporter.tell(u"canary.login"_s, outcome);
        leaveLoginLine(false);
        next();
    });
}

void NodeSession::leaveLoginLine(bool isAccepted)
{
    // In a watch, the password may have changed by the next login.
    m_joins.ended(this, LoginLine, isAccepted && m_context.isOneRound);
}

void NodeSession::sendPassword()
{
    HttpRequest login =
        common::request(m_settings, m_credentials, probes::below(m_settings.url, u"/api/v4/users/login"_s, QString()));
    login.method = "POST";
    login.isConfidential = true;
    login.headers.push_back({"Content-Type", "application/json"});
    const QJsonObject body{{u"login_id"_s, m_settings.login->user},
                           {u"password"_s, QString::fromUtf8(m_credentials.password->reveal())}};
    login.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    m_calls.ask(std::move(login), [this](HttpResult &&http) {
        m_reporter.tellOwnRequest(u"login"_s, http);
        if (http.status == 401)
            loginRefused(http);
        else
            loginAnswered(http);
    });
}

/// The server answers "invalid credentials" also if it cannot look up the account. It counts no attempt then, and the
/// canary must work again once the database does.
void NodeSession::loginRefused(const HttpResult &http)
{
    const QUrl ping = probes::below(m_settings.url, PingPath, u"get_server_status=true"_s);
    m_calls.ask(common::request(m_settings, m_credentials, ping),
                [this, refusal = judge(http, m_context.clock, {})](HttpResult &&health) {
                    Outcome outcome = refusal;
                    outcome.at = m_context.clock.now();
                    outcome.utc = m_context.clock.utc();
                    if (isDatabaseFailing(health.body)) {
                        outcome.kind = Outcome::Kind::Answered;
                        m_reporter.tellExpectation(u"canary.login"_s, outcome, u"login"_s, u"HTTP 200 and a token"_s,
                                                   u"HTTP 401 while the database fails"_s);
                    } else {
                        m_context.refusedPasswords->add(LoginLine, userAndPassword(), outcome.detail);
                        m_reporter.tell(u"canary.login"_s, outcome);
                    }
                    leaveLoginLine(false);
                    next();
                });
}

void NodeSession::loginAnswered(const HttpResult &http)
{
    const std::optional<Secret> token = http.status == 200 ? readToken(http) : std::nullopt;
    if (token && m_context.learnt)
        m_context.learnt(*token);
    const QString got = token ? QString() : http.status == 200 ? u"HTTP 200 without a token"_s : statusText(http);
    m_reporter.tellExpectation(u"canary.login"_s, judge(http, m_context.clock, {}), u"login"_s,
                               u"HTTP 200 and a token"_s, got);
    leaveLoginLine(token.has_value());
    if (!token) {
        next();
        return;
    }
    // If a token is configured, the login was only a test, and the new session is logged out at once.
    std::optional<Secret> over = token;
    if (!m_credentials.token) {
        over = m_isOwnSession ? m_token : std::nullopt;
        m_token = token;
        m_isOwnSession = true;
    }
    if (!over) {
        next();
        return;
    }
    HttpRequest logout =
        common::request(m_settings, m_credentials, probes::below(m_settings.url, u"/api/v4/users/logout"_s, QString()));
    logout.method = "POST";
    logout.secretHeaders.emplace_back("Authorization", Secret("Bearer " + over->reveal()));
    m_calls.ask(std::move(logout), [this](HttpResult &&ended) {
        if (ended.answered() && ended.status != 200)
            m_reporter.tellExpectation(u"canary.login"_s, judge(ended, m_context.clock, {}), u"logout"_s, u"HTTP 200"_s,
                                       statusText(ended));
        next();
    });
}

void NodeSession::findAccount()
{
    m_calls.ask(request("GET", u"/api/v4/users/me"_s), [this](HttpResult &&http) {
        const std::optional<Account> account = http.status == 200 ? readAccount(http.body) : std::nullopt;
        SettingsFact kind; // Entry's limit of messages exempts those of bots
        if (account)
            kind.values.insert(u"canary.account"_s, account->isBot ? u"bot"_s : u"person"_s);
        m_reporter.tellExpectation(u"canary.account"_s, judge(http, m_context.clock, {}), u"account"_s,
                                   u"HTTP 200 and a user"_s, account ? QString() : statusText(http),
                                   account ? std::vector<Fact>{kind} : std::vector<Fact>());
        if (!account) {
            if (http.status == 401)
                forgetSession();
            m_step = Step::Done;
        } else {
            m_account = *account;
        }
        next();
    });
}

/// Entry shows only the newest 10,000 messages, and counts a person's deleted posts among them.
void NodeSession::findEdition()
{
    HttpRequest licence = request("GET", u"/api/v4/license/client"_s);
    licence.url.setQuery(u"format=old"_s);
    m_calls.ask(std::move(licence), [this](HttpResult &&http) {
        const bool isEntry = QJsonDocument::fromJson(http.body)["SkuShortName"_L1] == "entry"_L1;
        if (!isEntry && http.answered() && http.status < 500 && http.status != 429) {
            m_reporter.withdraw(u"canary.edition"_s);
            return next();
        }
        Outcome outcome = judge(http, m_context.clock, {});
        if (isEntry) {
            outcome.kind = Outcome::Kind::Failed;
            outcome.failure = NetFailure::BadRequest;
            outcome.detail = u"on Entry, the canary needs the token of a bot account, because a person's posts would "
                             "push real messages out of view"_s;
        }
        m_reporter.tellExpectation(u"canary.edition"_s, outcome, u"edition"_s, u"HTTP 200"_s, statusText(http));
        m_channelId.clear(); // so that nothing is posted
        m_step = Step::Done;
        next();
    });
}

void NodeSession::findTeam()
{
    m_calls.ask(request("GET", u"/api/v4/users/me/teams"_s), [this](HttpResult &&http) {
        const std::optional<QString> id =
            http.status == 200 ? readTeamId(http.body, m_context.file->canary->team) : std::nullopt;
        QString got;
        if (!id)
            got = http.status == 200 ? u"the account is in no team of that name"_s : statusText(http);
        m_reporter.tellExpectation(u"canary.channel"_s, judge(http, m_context.clock, u"view_team"_s), u"channel"_s,
                                   u"team %1"_s.arg(m_context.file->canary->team), got);
        if (id)
            m_teamId = *id;
        else
            m_step = Step::Done;
        next();
    });
}

void NodeSession::findChannel()
{
    const QString name = QString::fromLatin1(QUrl::toPercentEncoding(m_context.file->canary->channel));
    m_calls.ask(request("GET", u"/api/v4/teams/%1/channels/name/%2"_s.arg(m_teamId, name)), [this](HttpResult &&http) {
        const std::optional<QString> id = http.status == 200 ? readId(http.body) : std::nullopt;
        m_reporter.tellExpectation(u"canary.channel"_s, judge(http, m_context.clock, u"read_channel"_s), u"channel"_s,
                                   u"channel %1"_s.arg(m_context.file->canary->channel),
                                   id ? QString() : statusText(http));
        if (id)
            m_channelId = *id;
        else
            m_step = Step::Done;
        next();
    });
}

void NodeSession::join()
{
    // Joining again changes nothing. An account that is not a member would receive no posts.
    const QString membership = m_channelId + u' ' + m_account.id;
    m_joins.enter(this, membership, [this, membership] {
        m_calls.ask(request("POST", u"/api/v4/channels/%1/members"_s.arg(m_channelId),
                            QJsonObject{{u"user_id"_s, m_account.id}}),
                    [this, membership](HttpResult &&http) {
                        const bool isGood = http.status == 201 || http.status == 200;
                        m_reporter.tellExpectation(
                            u"canary.join"_s, judge(http, m_context.clock, u"join_public_channels"_s),
                            u"channel join"_s, u"HTTP 201"_s, isGood ? QString() : statusText(http));
                        if (!http.answered())
                            m_step = Step::Done;
                        m_joins.ended(this, membership, isGood);
                        next();
                    });
    });
}

void NodeSession::openSocket()
{
    m_socket = m_context.sockets.open(
        common::upgrade(request("GET", u"/api/v4/websocket"_s)),
        {.opened =
             [this] { m_helloTimer->startAt(m_context.clock.now() + std::min(LongestHello, m_settings.timeout)); },
         .received = [this](const QByteArray &text) { received(text); },
         .closed = [this](WebSocketEnd &&end) { closed(std::move(end)); }});
}

void NodeSession::received(const QByteArray &text)
{
    const Event event = readEvent(text);
    if (event.kind == Event::Kind::Posted && m_isGreeted) {
        m_heard(event);
    } else if (event.kind == Event::Kind::Hello && !m_isGreeted) {
        m_helloTimer->stop();
        m_isGreeted = true;
        m_hostname = event.hostname;
        m_reporter.tell(u"canary.websocket"_s, {WebsocketFact{}});
        next();
    }
}

void NodeSession::closed(WebSocketEnd &&end)
{
    const bool wasGreeted = std::exchange(m_isGreeted, false);
    m_helloTimer->stop();
    m_socket.reset();
    if (wasGreeted)
        return; // the next turn opens a new one
    Outcome outcome;
    outcome.at = m_context.clock.now();
    outcome.utc = m_context.clock.utc();
    outcome.status = end.status;
    outcome.detail = end.detail;
    if (end.status == 401) {
        outcome.kind = Outcome::Kind::Rejected;
        m_reporter.tell(u"canary.websocket"_s, outcome);
    } else if (end.status == 429) {
        outcome.kind = Outcome::Kind::RateLimited;
        m_reporter.tell(u"canary.websocket"_s, outcome);
    } else if (end.failure == NetFailure::ProxyFailed || end.failure == NetFailure::BadRequest) {
        outcome.kind = Outcome::Kind::Failed; // it never reached the node
        outcome.failure = end.failure;
        m_reporter.tell(u"canary.websocket"_s, outcome);
    } else if (end.wasOpen) {
        // Closed before the hello: this is how a server reacts to a token that it does not know.
        outcome.kind = Outcome::Kind::Rejected;
        outcome.detail = u"the WebSocket was closed without a hello: the token is refused"_s;
        m_reporter.tell(u"canary.websocket"_s, outcome);
    } else {
        m_reporter.tell(u"canary.websocket"_s, {WebsocketFact{true, end.status, end.detail, {}}});
    }
    m_step = Step::Done;
    next();
}

void NodeSession::helloMissing()
{
    m_socket.reset();
    Outcome outcome;
    outcome.kind = Outcome::Kind::Rejected;
    outcome.at = m_context.clock.now();
    outcome.utc = m_context.clock.utc();
    outcome.detail = u"no hello came over the WebSocket: the token is refused"_s;
    m_reporter.tell(u"canary.websocket"_s, outcome);
    m_step = Step::Done;
    next();
}

void NodeSession::dropSocket()
{
    m_socket.reset();
    m_isGreeted = false;
    m_helloTimer->stop();
}

void NodeSession::forgetSession()
{
    if (m_isOwnSession)
        m_token.reset();
    m_isOwnSession = false;
    m_account = {};
    m_teamId.clear();
    m_channelId.clear();
    dropSocket();
}

void NodeSession::leave()
{
    m_calls.clear();
    m_joins.left(this);
    dropSocket();
    m_reporter.withdraw();
    if (m_done)
        m_doneTimer->startAt(m_context.clock.now());
}

void NodeSession::logOut(std::function<void()> done)
{
    if (!m_isOwnSession || !m_token) {
        done();
        return;
    }
    m_isOwnSession = false;
    HttpRequest logout = request("POST", u"/api/v4/users/logout"_s);
    m_token.reset();
    m_calls.ask(std::move(logout), [done = std::move(done)](HttpResult &&) { done(); });
}

} // namespace rollcall::mattermost::canary
