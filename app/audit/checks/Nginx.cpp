// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "audit/Version.h"
#include "cluster/Roles.h"
#include "health/model/Balancer.h"

#include <QJsonArray>
#include <algorithm>
#include <cmath>
#include <set>

// The configuration of the proxy, if it is nginx and the configuration was provided.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto ApiPath = "/api/v4/users/me"_L1;
constexpr auto SocketPath = "/api/v4/websocket"_L1;
constexpr auto UploadPath = "/api/v4/files"_L1;
constexpr auto HealthPath = "/api/v4/system/ping"_L1;
constexpr qint64 UsualFileSize = qint64{100} * 1024 * 1024; ///< default of FileSettings.MaxFileSize

class NginxChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict upstream(const AuditInput &input)
    {
        const std::optional<NginxRoute> route = routeOf(input, ApiPath);
        if (!route || !route->areServersKnown)
            return withoutRoute(input);
        std::set<std::size_t> known; // indexes of servers that are nodes
        std::vector<std::pair<const TargetState *, const NginxServer *>> found;
        for (const TargetState *node : input.nodes()) {
            if (!servesUsers(node->settings))
                continue;
            const NginxServer *server = nullptr;
            for (std::size_t i = 0; i < route->servers.size(); ++i) {
                if (isServerOf(route->servers[i], *node)) {
                    server = server && !server->isDown ? server : &route->servers[i];
                    known.insert(i);
                }
            }
            found.emplace_back(node, server);
        }
        QStringList strangers;
        for (std::size_t i = 0; i < route->servers.size(); ++i) {
            if (!known.contains(i))
                strangers.append(Wording::plain(placeOf(route->servers[i]), 80));
        }
        Tally tally(input);
        for (const auto &[node, server] : found) {
            // An unidentified server may be this node under another name.
            if (!server)
                tally.add(*node, strangers.isEmpty() ? Grade::Fail : Grade::Unknown);
            else if (server->isDown || server->isBackup)
                tally.add(*node, Grade::Warn, server->isDown ? u"down"_s : u"backup"_s);
            else
                tally.add(*node, Grade::Pass, {}, placeOf(*server));
        }
        Verdict verdict =
            tally.verdict({.pass = {QT_TR_NOOP("nginx has every node in its upstream block")},
                           .unknown = {QT_TR_NOOP(
                               "{nodes} could not be identified among the upstream servers of nginx: {strangers}")},
                           .warn = {QT_TR_NOOP("nginx sends no requests to {nodes}")},
                           .fail = {QT_TR_N_NOOP("{nodes} is missing from the upstream block of nginx"),
                                    "{nodes} are missing from the upstream block of nginx"}},
                          {{"strangers", input.phrases().list(strangers)}});
        if (!strangers.isEmpty())
            verdict.evidence.insert(u"strangers"_s, QJsonArray::fromStringList(strangers));
        if (verdict.result == Grade::Pass && !strangers.isEmpty())
            return input.say(
                Grade::Warn,
                {QT_TR_NOOP(
                    "the upstream block of nginx contains servers that are not nodes of this cluster: {strangers}")},
                {{"strangers", input.phrases().list(strangers)}}, verdict.evidence);
        return verdict;
    }

    static Verdict websocket(const AuditInput &input)
    {
        const std::optional<NginxRoute> route = routeOf(input, SocketPath);
        if (!route)
            return withoutRoute(input);
        const QString upgrade = route->headers.value(u"upgrade"_s);
        const QString connection = route->headers.value(u"connection"_s);
        const QJsonObject evidence{{u"location"_s, Wording::plain(route->location, 120)},
                                   {u"upgrade"_s, Wording::plain(upgrade, 80)},
                                   {u"connection"_s, Wording::plain(connection, 80)},
                                   {u"httpVersion"_s, Wording::plain(route->httpVersion, 10)}};
        const Argument location{"location", Wording::plain(route->location, 120)};
        // A variable usually comes from the request or from a `map`.
        const bool hasConnection =
            connection.contains("upgrade"_L1, Qt::CaseInsensitive) || connection.startsWith(u'$');
        if (upgrade.isEmpty() || !hasConnection)
            return input.say(
                Grade::Fail,
                {QT_TR_NOOP("nginx does not forward WebSocket upgrades: location {location} needs proxy_set_header "
                            "Upgrade $http_upgrade and proxy_set_header Connection \"upgrade\"")},
                {location}, evidence);
        if (route->httpVersion == "1.0"_L1 || (route->httpVersion.isEmpty() && !speaksNewHttp(input)))
            return input.say(Grade::Warn,
                             {QT_TR_NOOP("location {location} lacks proxy_http_version 1.1, so nginx forwards "
                                         "WebSocket upgrades as HTTP/1.0, which not every server accepts")},
                             {location}, evidence);
        return input.say(Grade::Pass, {QT_TR_NOOP("nginx forwards WebSocket upgrades")}, {}, evidence);
    }

    static Verdict healthPath(const AuditInput &input)
    {
        const std::optional<NginxRoute> route = routeOf(input, ApiPath);
        if (!route || !route->areServersKnown)
            return withoutRoute(input);
        if (route->hasHealthCheck) {
            const bool isRight = route->healthPath.section(u'?', 0, 0) == HealthPath;
            return input.say(isRight ? Grade::Pass : Grade::Warn,
                             {isRight
                                  ? QT_TR_NOOP("the health checks of nginx use {path}")
                                  : QT_TR_NOOP("the health checks of nginx use {path} instead of /api/v4/system/ping")},
                             {{"path", Wording::plain(route->healthPath, 120)}},
                             {{u"path"_s, Wording::plain(route->healthPath, 120)}});
        }
        const bool isWatched = std::all_of(route->servers.begin(), route->servers.end(),
                                           [](const NginxServer &server) { return server.isWatched; });
        if (!isWatched)
            return input.say(Grade::Warn, {QT_TR_NOOP("nginx keeps sending requests to failed nodes (max_fails=0)")});
        return input.say(Grade::Pass,
                         {QT_TR_NOOP("nginx skips nodes whose requests fail; no active health checks are configured")});
    }

    static Verdict bodySize(const AuditInput &input)
    {
        const std::optional<NginxRoute> route = routeOf(input, UploadPath);
        if (!route)
            return withoutRoute(input);
        qint64 wanted = 0;
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> size = input.setting(*node, "FileSettings.MaxFileSize"_L1);
            wanted = std::max(wanted, size ? size->toLongLong() : 0);
        }
        const bool isKnown = wanted > 0;
        wanted = isKnown ? wanted : UsualFileSize;
        constexpr double MiB = 1024 * 1024;
        const auto shown = [&input](qint64 bytes) {
            return input.phrases().say({QT_TR_NOOP("{number} MiB")},
                                       {{"number", input.phrases().figure(static_cast<double>(bytes) / MiB)}});
        };
        const QJsonObject evidence{{u"nginx"_s, static_cast<double>(route->maxBody)},
                                   {u"wantedMiB"_s, std::ceil(static_cast<double>(wanted) / MiB)},
                                   {u"mattermost"_s, static_cast<double>(wanted)}};
        if (route->maxBody == 0 || route->maxBody >= wanted)
            return input.say(Grade::Pass, {QT_TR_NOOP("nginx accepts uploads of the maximum file size")}, {}, evidence);
        return input.say(
            Grade::Warn,
            {isKnown ? QT_TR_NOOP(
                           "nginx rejects uploads above {limit}, but Mattermost allows {wanted} (client_max_body_size)")
                     : QT_TR_NOOP("nginx rejects uploads above {limit}, but Mattermost allows {wanted} by default "
                                  "(client_max_body_size)")},
            {{"limit", shown(route->maxBody)}, {"wanted", shown(wanted)}}, evidence);
    }

    static Verdict readTimeout(const AuditInput &input)
    {
        constexpr double PingSeconds = 60; // how often Mattermost writes to an idle WebSocket
        const std::optional<NginxRoute> route = routeOf(input, SocketPath);
        if (!route)
            return withoutRoute(input);
        const bool isShort = route->readTimeout < PingSeconds;
        return input.say(
            isShort ? Grade::Warn : Grade::Pass,
            {isShort ? QT_TR_NOOP("nginx drops idle WebSockets, because proxy_read_timeout is only {seconds} s")
                     : QT_TR_NOOP("nginx keeps idle WebSockets open for {seconds} s")},
            {{"seconds", input.phrases().figure(route->readTimeout)}}, {{u"seconds"_s, route->readTimeout}});
    }

    static Verdict keepalive(const AuditInput &input)
    {
        const std::optional<NginxRoute> route = routeOf(input, ApiPath);
        if (!route || !route->areServersKnown)
            return withoutRoute(input);
        const bool isNew = speaksNewHttp(input);
        const bool isKept = route->keepalive ? *route->keepalive > 0 : isNew;
        const bool isNewHttp = route->httpVersion.isEmpty() ? isNew : route->httpVersion != "1.0"_L1;
        const auto connection = route->headers.find(u"connection"_s);
        const bool isLeftOpen = connection == route->headers.end() ? isNew : connection->isEmpty();
        const QJsonObject evidence{{u"keepalive"_s, route->keepalive ? QJsonValue(*route->keepalive) : QJsonValue()}};
        if (isKept && isNewHttp && isLeftOpen)
            return input.say(Grade::Pass, {QT_TR_NOOP("nginx reuses its connections to the nodes")}, {}, evidence);
        return input.say(
            Grade::Warn,
            {QT_TR_NOOP("nginx opens a new connection for each request; to reuse them, set keepalive in the upstream "
                        "block, proxy_http_version 1.1 and proxy_set_header Connection \"\"")},
            {}, evidence);
    }

    /// What seems to be wrong may be right in an included file that was not provided.
    template <Verdict (*judge)(const AuditInput &)>
    static Verdict whole(const AuditInput &input)
    {
        Verdict verdict = judge(input);
        if (verdict.result == Grade::Pass || verdict.result == Grade::Unknown || !input.nginx()->isPartial())
            return verdict;
        return input.unknown(
            Needs::Proxy,
            {QT_TR_NOOP("the nginx configuration includes files that were not provided; nginx -T prints all of them")});
    }

private:
    /// Since 1.29.7, HTTP/1.1 and reused connections are the default.
    static bool speaksNewHttp(const AuditInput &input)
    {
        const std::optional<Version> version = Version::parse(input.nginx()->version());
        return version && *version >= Version{1, 29, 7};
    }

    static std::optional<NginxRoute> routeOf(const AuditInput &input, QLatin1StringView path)
    {
        return input.nginx() ? input.nginx()->route(input.file().publicUrl.host(), path) : std::nullopt;
    }

    static Verdict withoutRoute(const AuditInput &input)
    {
        if (!input.nginx() && proxyKindOf(input.state()) != "nginx"_L1)
            return input.say(Grade::Unknown,
                             {QT_TR_NOOP("the proxy is not nginx, so its configuration was not checked")});
        if (!input.nginx())
            return input.unknown(
                Needs::Proxy,
                {QT_TR_NOOP("the proxy's configuration is unknown; if it is nginx, it can be checked here")});
        return input.unknown(
            Needs::Proxy, {QT_TR_NOOP("the nginx configuration does not show where it sends requests for Mattermost")});
    }

    static QString placeOf(const NginxServer &server)
    {
        return server.host.startsWith("unix:"_L1) ? server.host : server.host + u':' + QString::number(server.port);
    }
};

} // namespace

std::span<const AuditRow> nginxChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "nginx.upstream",
         .source = {docs::Nginx, "Configure NGINX as a proxy"},
         .judge = NginxChecks::whole<NginxChecks::upstream>,
         .matters = OneAway | AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "Correct the server lines of the upstream block, then reload nginx.")}},
        {.id = "nginx.websocket",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = NginxChecks::whole<NginxChecks::websocket>,
         .matters = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Add the missing lines to that location, then reload nginx.")}},
        {.id = "nginx.health_path",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = NginxChecks::whole<NginxChecks::healthPath>,
         .matters = OneAway,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "Correct max_fails or the path of the health checks, then reload nginx.")}},
        {.id = "nginx.body_size",
         .source = {docs::Nginx, "Configure NGINX as a proxy"},
         .judge = NginxChecks::whole<NginxChecks::bodySize>,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Raise client_max_body_size to Mattermost's maximum file size, then reload nginx.")}},
        {.id = "nginx.read_timeout",
         .source = {docs::Nginx, "Configure NGINX as a proxy"},
         .judge = NginxChecks::whole<NginxChecks::readTimeout>,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Set proxy_read_timeout to 600s in the location for WebSockets, then reload nginx.")}},
        {.id = "nginx.keepalive",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = NginxChecks::whole<NginxChecks::keepalive>},
    };
    return rows;
}

} // namespace rollcall
