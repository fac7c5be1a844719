// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/DemoNode.h"

#include "demo/PartFaults.h"
#include "demo/ReleaseAnswers.h"
#include "demo/WebSocketPeer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocalServer>

namespace rollcall::demo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

HttpAnswer jsonAnswer(const QByteArray &body)
{
    HttpAnswer answer = recorded("cluster-status-healthy");
    answer.setBody(body);
    return answer;
}

bool switchesPlugin(const QByteArray &path)
{
    return path.startsWith("/api/v4/plugins/") && (path.endsWith("/enable") || path.endsWith("/disable"));
}

HttpAnswer ldapTest(const DemoNode &node)
{
    if (node.life().release().isRecorded() || node.lacksLicence())
        return apiError("501 Not Implemented", "api.ldap_groups.license_error",
                        "your license does not support ldap groups");
    const auto *refusal = refusalOf(node, "testLdap");
    return refusal ? apiError(*refusal) : jsonAnswer(R"({"status":"OK"})");
}

} // namespace

DemoNode::DemoNode(SharedState &world, int index)
    : m_world(world),
      m_index(index),
      m_name(u"node"_s + QString::number(index + 1)),
      m_hostname("mm-node-" + QByteArray::number(index + 1)),
      m_later(world.clock),
      m_messaging(*this, index, world),
      m_api([this](const std::shared_ptr<HttpServer::Exchange> &exchange) {
          if (WebSocketPeer::isUpgrade(exchange->question()))
              upgrade(exchange, false);
          else
              ask(exchange->question(), [exchange](const HttpAnswer &answer) { exchange->answer(answer); });
      }),
      m_metrics([this](const std::shared_ptr<HttpServer::Exchange> &exchange) {
          if (has(Trouble::Hang))
              return;
          const auto reply = [this, exchange] {
              const HttpQuestion &question = exchange->question();
              const bool isServed = !m_world.isFree || (m_config.isProfiled() && question.path() != "/metrics");
              exchange->answer(isServed ? m_figures.metrics(question) : notFound(question));
          };
          if (exchange->question().path() == "/debug/pprof/profile")
              m_later.after(m_diagnostics.workTime(exchange->question()), reply);
          else
              reply();
      }),
      m_gossip(world.clock, world.gossip.value_or(GossipWire{}), m_layer)
{
    newLife(std::chrono::hours(5 + index));
}

DemoNode::~DemoNode() = default;

QByteArray DemoNode::listedName() const
{
    return m_life.release().isRecorded() ? hostname() : clusterAddress().toString().toLatin1();
}

QByteArray DemoNode::hostname() const
{
    // Containers are named by their ids.
    return has(Trouble::InnerAddresses) ? "7917b92f9e4" + QByteArray::number(m_index, 36) : m_hostname;
}

QHostAddress DemoNode::clusterAddress() const
{
    constexpr quint32 InnerNetwork = 0xAC120002; // 172.18.0.2
    return has(Trouble::InnerAddresses) ? QHostAddress(InnerNetwork + static_cast<quint32>(m_index)) : m_api.address();
}

QByteArray DemoNode::statusRow() const
{
    // Since 9.0, and of the program, whatever was applied.
    const QByteArray schema =
        m_life.release().isSince(9, 0)
            ? QByteArray("\",\"schema_version\":\"" + QByteArray::number(m_life.release().migrations().rbegin()->first))
            : QByteArray();
    const QByteArray port = m_life.release().isRecorded()
                                ? QByteArray()
                                : QByteArray(':' + QByteArray::number(m_world.gossip ? gossipPort() : 8074));
    return "{\"id\":\"" + m_clusterId + "\",\"version\":\"" + version() + schema + "\",\"config_hash\":\"" +
           m_config.configHash() + "\",\"ipaddress\":\"" + clusterAddress().toString().toLatin1() + port +
           "\",\"hostname\":\"" + listedName() + "\"}";
}

QByteArray DemoNode::versionId() const
{
    const bool isLicensed = !m_life.release().isRecorded() && !lacksLicence();
    const QByteArray running = version();
    return running + "." + running + "." + m_config.clientConfigHash() + (isLicensed ? ".true" : ".false");
}

void DemoNode::stampNow(HttpAnswer &answer)
{
    const auto skew = has(Trouble::ClockSkew) ? 90s : 0s;
    stamp(answer, {.requestId = newId(m_world.random),
                   .versionId = versionId(),
                   .utc = m_world.clock.utc().addSecs(skew.count())});
    addHeadersOf(m_life.release(), answer);
}

void DemoNode::ask(const HttpQuestion &question, const Done &done)
{
    if (has(Trouble::Hang))
        return;
    m_traffic.countRequest(question);
    if (isStuckOn(question)) {
        constexpr std::chrono::seconds QueryTimeout{30};
        if (!has(Trouble::FilestoreHangs))
            m_later.after(QueryTimeout, [this, question, QueryTimeout] {
                m_traffic.countAnswer(question, apiError("500 Internal Server Error", "", ""), QueryTimeout);
            });
        return;
    }
    HttpAnswer reply;
    if (has(Trouble::RateLimited)) {
        reply = notFound(question);
        reply.statusLine = "HTTP/1.1 429 Too Many Requests";
        // The outer limiter answers with http.Error and knows nothing of the API's headers.
        reply.headers = {{"Content-Type", "text/plain; charset=utf-8"},
                         {"Retry-After", "1"},
                         {"X-Content-Type-Options", "nosniff"},
                         {"X-Ratelimit-Limit", "101"},
                         {"X-Ratelimit-Remaining", "0"},
                         {"X-Ratelimit-Reset", "11"},
                         {"Date", ""},
                         {"Content-Length", ""}};
        reply.setBody("limit exceeded\n");
    } else if (has(Trouble::WebPages)) {
        reply.statusLine = "HTTP/1.1 200 OK";
        reply.headers = {{"Content-Type", "text/html; charset=utf-8"}, {"Date", ""}, {"Content-Length", ""}};
        reply.setBody("<!doctype html>\n<html><head><title>Welcome</title></head><body></body></html>\n");
    } else {
        reply = answer(question);
        if (has(Trouble::Malformed) && reply.header("Content-Type") == "application/json")
            reply.setBody(reply.body.left(reply.body.size() * 2 / 3));
    }
    stampNow(reply);
    const Milliseconds time = m_diagnostics.workTime(question);
    const auto finish = [this, question, done, reply, time] {
        m_traffic.countAnswer(question, reply, time);
        done(reply);
    };
    if (time > 0ms)
        m_later.after(time, finish);
    else
        finish();
}

void DemoNode::upgrade(const std::shared_ptr<HttpServer::Exchange> &exchange, bool isThroughProxy)
{
    if (has(Trouble::Hang))
        return;
    const QByteArray path = exchange->question().path();
    if (isLimiting() || (path != "/api/v4/websocket" && path != "/api/v4/websocket/")) {
        ask(exchange->question(), [exchange](const HttpAnswer &answer) { exchange->answer(answer); });
        return;
    }
    if (has(Trouble::WebsocketRefused) || !m_config.acceptsOrigin(exchange->question())) {
        HttpAnswer refusal = apiError("400 Bad Request", "api.web_socket.connect.upgrade.app_error",
                                      "Failed to upgrade websocket connection.");
        stampNow(refusal);
        exchange->answer(isThroughProxy ? throughNginx(refusal) : refusal);
        return;
    }
    m_messaging.accept(exchange, isThroughProxy);
}

bool DemoNode::isStuckOn(const HttpQuestion &question) const
{
    const QByteArray path = question.path();
    if (path == "/api/v4/system/ping")
        return !question.query("get_server_status").isEmpty() &&
               (has(Trouble::DatabaseHangs) || has(Trouble::FilestoreHangs));
    if (has(Trouble::FilestoreHangs) && path.startsWith("/api/v4/files"))
        return true;
    if (has(Trouble::PostsLocked) && path.contains("/posts"))
        return true;
    // Current servers answer an anonymous caller's client configuration from memory; the recorded ones did not.
    const bool isQueried =
        path == "/api/v4/users/login" || (path == "/api/v4/config/client" && m_life.release().isRecorded());
    return has(Trouble::DatabaseHangs) && (isQueried || !question.header("Authorization").isEmpty());
}

HttpAnswer DemoNode::answer(const HttpQuestion &question)
{
    const QByteArray path = question.path();
    const bool isGet = question.method == "GET";
    if (!path.startsWith("/api/")) {
        if (!isGet)
            return notFound(question);
        HttpAnswer page = recorded("login-page"); // of a server without the web app's files
        page.statusLine = "HTTP/1.1 200 OK";
        page.setHeader("Content-Type", "text/html; charset=utf-8");
        page.setBody("<!doctype html><html><head><title>Mattermost</title></head><body></body></html>\n");
        return page;
    }
    if (question.method == "POST" && path == "/api/v4/users/login")
        return login(question);
    if (std::optional<HttpAnswer> reply = m_messaging.answer(question))
        return *reply;
    const bool isLdapTest = path == "/api/v4/ldap/test";
    const bool takesPost =
        isLdapTest || switchesPlugin(path) || path == "/api/v4/config/reload" || path == "/api/v4/logs/query";
    if (isGet ? isLdapTest || switchesPlugin(path) : question.method != "POST" || !takesPost)
        return notFound(question); // HEAD, too: the real router knows it on no route
    if (path == "/api/v4/system/ping") {
        HttpAnswer reply = ping(question);
        asPingOf(m_life.release(), question, isAuthorised(question), reply);
        if (has(Trouble::SearchDown) || m_world.isFree ||
            !m_config.changedSetting(u"ElasticsearchSettings.EnableIndexing"_s).toBool(true))
            reply.setBody(QByteArray(reply.body).replace("elasticsearch", "database"));
        return reply;
    }
    if (path == "/api/v4/config/client")
        return m_config.clientConfiguration(question);
    if (path == "/api/v4/license/client") {
        HttpAnswer reply = recorded("license-client-anonymous");
        if (!lacksLicence())
            asLicenseOf(m_life.release(), isAuthorised(question), m_world.beganUtc, reply);
        return reply;
    }
    return privileged(question);
}

HttpAnswer DemoNode::ping(const HttpQuestion &question) const
{
    const bool isDeep = !question.query("get_server_status").isEmpty();
    // The database and the file store are asked by the enhanced form alone: the plain one stays well without them.
    if (isDeep && lacksDatabase())
        return recorded("ping-database-unhealthy");
    if (isDeep && (has(Trouble::FilestoreUnhealthy) || has(Trouble::S3Down)))
        return recorded("ping-filestore-unhealthy");
    if (m_config.isOverThreshold())
        return recorded(isDeep ? "ping-server-status-goroutines-over-threshold" : "ping-goroutines-over-threshold");
    return recorded(isDeep ? "ping-server-status-healthy" : "ping-healthy");
}

bool DemoNode::isAuthorised(const HttpQuestion &question) const
{
    if (has(Trouble::TokenRejected))
        return false;
    if (question.method == "GET" && question.header("Cookie") == "MMAUTHTOKEN=" + m_world.token)
        return true;
    const QByteArray value = question.header("Authorization");
    return value.left(7).toLower() == "bearer " && value.mid(7) == m_world.token;
}

HttpAnswer DemoNode::privileged(const HttpQuestion &question)
{
    const QByteArray path = question.path();
    static constexpr std::array<QByteArrayView, 14> Known{
        "/api/v4/cluster/status",        "/api/v4/system/schema/version",
        "/api/v4/plugins/statuses",      "/api/v4/config",
        "/api/v4/config/reload",         "/api/v4/users/me",
        "/api/v4/analytics/old",         "/api/v4/logs",
        "/api/v4/server_busy",           "/api/v4/config/environment",
        "/api/v4/logs/download",         "/api/v4/logs/query",
        "/api/v4/system/support_packet", "/api/v4/ldap/test"};
    const bool isTooOld = (path == "/api/v4/logs/download" && !m_life.release().isSince(9, 11)) ||
                          (path == "/api/v4/logs/query" && !m_life.release().isSince(7, 0));
    const bool isOfJobs = path.startsWith("/api/v4/jobs/type/");
    if (isTooOld || (!isOfJobs && !switchesPlugin(path) &&
                     std::find(Known.begin(), Known.end(), QByteArrayView(path)) == Known.end()))
        return notFound(question);
    if (!isAuthorised(question)) {
        const bool hasToken = !question.header("Authorization").isEmpty();
        return recorded(hasToken ? "cluster-status-bad-token" : "cluster-status-unauthorized");
    }
    if (path == "/api/v4/users/me")
        return recorded("users-me");
    const bool needsAdmin =
        path == "/api/v4/jobs/type/migrations" || path == "/api/v4/config/reload" || switchesPlugin(path);
    if (has(Trouble::TokenForbidden) || (has(Trouble::TokenOfViewer) && needsAdmin))
        return recorded("cluster-status-forbidden");
    if (switchesPlugin(path))
        return switchPlugin(QString::fromUtf8(path.split('/').at(4)), path.endsWith("/enable"));
    if (isOfJobs)
        return jsonAnswer("[]");
    const bool isRestrictable =
        path == "/api/v4/cluster/status" || path.startsWith("/api/v4/logs") || path == "/api/v4/system/support_packet";
    if (isRestrictable && m_config.changedSetting(u"ExperimentalSettings.RestrictSystemAdmin"_s).toBool())
        return m_life.release().isRecorded() ? apiError("403 Forbidden", "api.restricted_system_admin",
                                                        "This action is forbidden to a restricted system admin.")
                                             : recorded("cluster-status-forbidden");
    if (path == "/api/v4/cluster/status")
        return clusterStatus();
    if (path == "/api/v4/config")
        return m_config.configuration();
    if (path == "/api/v4/config/reload") {
        m_config.reload();
        return jsonAnswer(R"({"status":"OK"})");
    }
    if (path == "/api/v4/system/schema/version")
        return schemaVersion();
    if (path == "/api/v4/plugins/statuses")
        return pluginStatuses();
    if (path == "/api/v4/logs")
        return m_diagnostics.listedLog(question);
    if (path == "/api/v4/logs/download")
        return m_diagnostics.downloadedLog(question);
    if (path == "/api/v4/logs/query")
        return m_diagnostics.queriedLog();
    if (path == "/api/v4/config/environment")
        return m_diagnostics.environment();
    if (path == "/api/v4/system/support_packet")
        return m_diagnostics.supportPacket(question);
    if (path == "/api/v4/ldap/test")
        return ldapTest(*this);
    if (path == "/api/v4/server_busy")
        return jsonAnswer(R"({"busy":false,"expires":0})");
    return recorded("analytics-standard");
}

HttpAnswer DemoNode::clusterStatus() const
{
    QByteArrayList rows;
    bool hasPeers = false;
    for (const auto &node : m_world.nodes) {
        if (m_layer.lists(*node)) {
            hasPeers = hasPeers || node.get() != this;
            rows.append(node->statusRow());
        } else if (m_life.release().isSince(10, 9) && node->layer().isRegistered()) {
            rows.append(R"({"id":"","version":"","schema_version":"","config_hash":"","ipaddress":"","hostname":")" +
                        node->clusterAddress().toString().toLatin1() + "\"}");
        }
    }
    // A current server that is alone does not even list itself.
    return jsonAnswer("[" + (hasPeers || m_life.release().isRecorded() ? rows.join(',') : QByteArray()) + "]");
}

HttpAnswer DemoNode::pluginStatuses() const
{
    constexpr int Running = 2;
    constexpr int FailedToStart = 3;
    if (m_life.release().isRecorded() || !m_config.settingsInForce()[u"PluginSettings.Enable"_s].toBool(true))
        return recorded("plugins-statuses-disabled");
    QJsonArray rows;
    for (const auto &node : m_world.nodes) {
        if (node.get() != this && !(m_layer.lists(*node) && node->isUp()))
            continue;
        const auto add = [&](const QString &name, const QString &version, bool hasFailed) {
            rows.append(QJsonObject{{u"plugin_id"_s, name.toLower()},
                                    {u"cluster_id"_s, QString::fromLatin1(node->m_clusterId)},
                                    {u"plugin_path"_s, QString(u"plugins/"_s + name.toLower())},
                                    {u"state"_s, !node->m_config.runsPlugin(name.toLower()) ? 0
                                                 : hasFailed                                ? FailedToStart
                                                                                            : Running},
                                    {u"error"_s, hasFailed ? u"unable to start plugin: permission denied"_s : u""_s},
                                    {u"name"_s, name},
                                    {u"version"_s, version}});
        };
        add(u"GitHub"_s, u"2.4.0"_s, node->has(Trouble::PluginFails));
        if (!node->has(Trouble::PluginMissing))
            add(u"Zoom"_s, u"1.8.0"_s, false);
    }
    return jsonAnswer(QJsonDocument(rows).toJson(QJsonDocument::Compact));
}

HttpAnswer DemoNode::switchPlugin(const QString &plugin, bool isEnabled)
{
    if (m_config.isReadOnly())
        return apiError("500 Internal Server Error", "app.plugin.config.app_error",
                        "Error saving plugin state in config.");
    for (const auto &node : m_world.nodes) {
        if (!node->m_config.changeSetting(pluginSwitch(plugin), isEnabled ? u"true"_s : u"false"_s))
            return apiError("404 Not Found", "app.plugin.not_installed.app_error", "Plugin is not installed.");
        node->m_config.reload();
    }
    return jsonAnswer(R"({"status":"OK"})");
}

HttpAnswer DemoNode::schemaVersion() const
{
    if (lacksDatabase())
        return apiError("500 Internal Server Error", "app.select_error", "select error");
    QByteArray rows;
    for (const auto &[number, name] : m_world.schema.applied())
        rows += (rows.isEmpty() ? "{\"version\":" : ",{\"version\":") + QByteArray::number(number) + ",\"name\":\"" +
                name + "\"}";
    return jsonAnswer("[" + rows + "]");
}

HttpAnswer DemoNode::login(const HttpQuestion &question) const
{
    if (const auto *refusal = refusalOf(*this, "login"))
        return apiError(*refusal);
    // The password is the token itself: there is no fixed one that could be tried elsewhere.
    const QJsonObject object = QJsonDocument::fromJson(question.body).object();
    const QString user = object.value("login_id"_L1).toString();
    const bool isKnown = user == u"admin" || user == u"admin@example.com";
    if (!isKnown || lacksDatabase()) // the server masks its own errors
        return recorded("login-bad-password");
    if (m_world.wrongPasswords >= m_config.changedSetting(u"ServiceSettings.MaximumLoginAttempts"_s).toInt(10))
        return apiError("401 Unauthorized", "api.user.check_user_login_attempts.too_many.app_error",
                        "Your account is locked because of too many failed password attempts.");
    const bool isRight = object.value("password"_L1).toString().toUtf8() == m_world.token;
    m_world.wrongPasswords = isRight ? 0 : m_world.wrongPasswords + 1;
    HttpAnswer reply = recorded(isRight ? "login-ok" : "login-bad-password");
    reply.setHeader("Token", m_world.token);
    return reply;
}

bool DemoNode::listen()
{
    const QHostAddress own(QHostAddress(u"127.0.0.1"_s).toIPv4Address() + 1 + static_cast<quint32>(m_index));
    // The claim outlasts a crash of the node, so that another built-in cluster does not take its ports meanwhile.
    auto *claim = new QLocalServer(&m_gossip);
    claim->setSocketOptions(QLocalServer::AbstractNamespaceOption);
    const bool isClaimed = claim->listen(u"rollcall-demo-"_s + own.toString());
    const QHostAddress shared(QHostAddress::LocalHost);
    for (const auto &[address, isUsual] :
         {std::pair(own, isClaimed), std::pair(own, false), std::pair(shared, false)}) {
        if (m_api.listen(address, isUsual ? 8065 : 0) && m_metrics.listen(address, isUsual ? 8067 : 0) &&
            (!m_world.gossip || m_gossip.listen(address, isUsual ? 8074 : 0))) {
            // The port had to be found first, so that it is known where nobody answers.
            if (has(Trouble::GossipSilent))
                m_gossip.shutDown();
            return true;
        }
        m_api.shutDown();
        m_metrics.shutDown();
        m_gossip.shutDown();
    }
    return false;
}

void DemoNode::newLife(Milliseconds age)
{
    m_clusterId = newId(m_world.random);
    m_life.beginLife(age);
    m_layer.setIncarnation(1);
    m_traffic.restart();
    followVersion();
}

void DemoNode::followVersion()
{
    for (const Trouble trouble : m_ofNewVersion) {
        if (version() != m_world.release.version())
            m_troubles.emplace(trouble, m_world.clock.now());
        else if (const auto ended = m_troubles.extract(trouble))
            m_mended[trouble] = {ended.mapped(), m_world.clock.now()};
    }
}

void DemoNode::add(Trouble trouble)
{
    m_traffic.catchUp();
    if (trouble >= Trouble::VersionBreaksUploads && trouble <= Trouble::VersionLeaks) {
        m_ofNewVersion.insert(trouble);
        return followVersion();
    }
    if (!m_troubles.emplace(trouble, m_world.clock.now()).second)
        return;
    m_mended.erase(trouble);
    if (trouble == Trouble::Crash || trouble == Trouble::CannotStart) {
        m_life.crash();
    } else if (trouble == Trouble::GossipSilent) {
        m_gossip.shutDown();
    } else if (trouble == Trouble::GoroutineLeak) {
        m_figures.setLeaking(m_world.clock.now());
    } else if (trouble == Trouble::S3Down || trouble == Trouble::FilestoreUnhealthy ||
               trouble == Trouble::FilestoreHangs || trouble == Trouble::FileNotShared) {
        m_world.usesS3 =
            std::ranges::any_of(m_world.nodes, [](const auto &node) { return node->has(Trouble::S3Down); });
    } else if (trouble == Trouble::VersionMismatch) {
        // Another binary is another process; it has been up for a while, so that its counters mean something.
        newLife(25min);
    }
    m_life.noteRotation();
}

void DemoNode::remove(Trouble trouble)
{
    m_traffic.catchUp();
    m_ofNewVersion.erase(trouble);
    if (trouble == Trouble::GossipSuspect)
        m_layer.setIncarnation(m_layer.incarnation());
    const auto ended = m_troubles.extract(trouble);
    if (!ended)
        return;
    m_mended[trouble] = {ended.mapped(), m_world.clock.now()};
    if (trouble == Trouble::Crash || trouble == Trouble::CannotStart || trouble == Trouble::StartFails) {
        m_life.recover();
    } else if (trouble == Trouble::GoroutineLeak) {
        m_figures.setLeaking(std::nullopt);
    } else if (trouble == Trouble::VersionMismatch && isUp()) {
        newLife(25min);
    } else if (trouble == Trouble::GossipSilent) {
        reopenGossip();
    } else if (trouble == Trouble::ConfigNotCopied && isUp()) {
        m_config.readFile(); // as after a restart, which also renews its hash
    }
    m_life.noteRotation();
}

void DemoNode::settle()
{
    const TimePoint longAgo = m_world.clock.now() - 1h;
    for (auto &[trouble, since] : m_troubles)
        since = longAgo;
    m_layer.settleIsland(longAgo);
    m_config.readFile();
    // The ports had to be found first, so that it is known where nobody answers.
    m_life.settleProcess(longAgo);
}

void DemoNode::endProcess()
{
    m_later.clear();
    m_messaging.shutDown();
    m_api.shutDown();
    m_metrics.shutDown();
    m_gossip.shutDown();
    if (m_world.migratingNode == m_index)
        m_world.migratingNode.reset();
}

bool DemoNode::openGossip()
{
    return !m_world.gossip || has(Trouble::GossipSilent) || m_gossip.listen(m_api.address(), m_gossip.port());
}

void DemoNode::reopenGossip()
{
    if (isUp() && !m_gossip.isListening() && !openGossip())
        m_later.after(1s, [this] { reopenGossip(); });
}

std::optional<TimePoint> DemoNode::since(Trouble trouble) const
{
    const auto found = m_troubles.find(trouble);
    return found == m_troubles.end() ? std::nullopt : std::optional(found->second);
}

bool DemoNode::reopenPorts()
{
    if (!m_api.listen(m_api.address(), m_api.port()) || !m_metrics.listen(m_metrics.address(), m_metrics.port()) ||
        !openGossip()) {
        m_api.shutDown();
        m_metrics.shutDown();
        m_gossip.shutDown();
        return false;
    }
    return true;
}

} // namespace rollcall::demo
