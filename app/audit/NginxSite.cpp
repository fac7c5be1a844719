// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/NginxSite.h"

#include "base/Url.h"
#include "health/model/ClusterState.h"

#include <QUrl>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The enclosing blocks from the outermost to the location; inner settings override outer ones.
using Chain = std::vector<const NginxDirective *>;

struct Located
{
    Chain chain;
    bool isFinal = false; ///< outer regular expressions are not tried any more
};

/// `location [= | ^~ | ~ | ~*] PATH`
struct Place
{
    explicit Place(const NginxDirective &location)
        : modifier(location.arguments.size() > 1 ? location.arguments[0] : QString()),
          path(location.arguments.value(location.arguments.size() > 1 ? 1 : 0))
    {
        // The space after the modifier is optional.
        for (const QLatin1StringView each : {"^~"_L1, "~*"_L1, "~"_L1, "="_L1}) {
            if (modifier.isEmpty() && path.startsWith(each)) {
                modifier = each;
                path.remove(0, each.size());
            }
        }
    }
    bool isExpression() const { return modifier == "~"_L1 || modifier == "~*"_L1; }

    QString modifier;
    QString path;
};

/// Selects a location as nginx does: exact match, then regular expressions, then the longest prefix.
Located locate(const std::vector<NginxDirective> &block, const QString &path)
{
    const NginxDirective *longest = nullptr;
    Place best{NginxDirective{}};
    for (const NginxDirective &each : block) {
        if (each.name != "location"_L1)
            continue;
        const Place place(each);
        if (place.modifier == "="_L1 && place.path == path)
            return {{&each}, true};
        const bool isPrefix = place.modifier.isEmpty() || place.modifier == "^~"_L1;
        if (isPrefix && !place.path.startsWith(u'@') && path.startsWith(place.path) &&
            (!longest || place.path.size() > best.path.size())) {
            longest = &each;
            best = place;
        }
    }
    Located found;
    if (longest) {
        found = locate(longest->block, path);
        found.chain.insert(found.chain.begin(), longest);
        if (found.isFinal || best.modifier == "^~"_L1)
            return found;
    }
    for (const NginxDirective &each : block) {
        if (each.name != "location"_L1)
            continue;
        const Place place(each);
        if (!place.isExpression())
            continue;
        const auto options =
            place.modifier == "~*"_L1 ? QRegularExpression::CaseInsensitiveOption : QRegularExpression::NoPatternOption;
        if (!boundedExpression(place.path, options).match(path).hasMatch())
            continue;
        Located inner = locate(each.block, path);
        inner.chain.insert(inner.chain.begin(), &each);
        inner.isFinal = true;
        return inner;
    }
    return found;
}

/// Rates how well server_name matches the host; 0 means no match.
int fitOf(const NginxDirective &server, const QString &host)
{
    int fit = 0;
    for (const NginxDirective &each : server.block) {
        if (each.name != "server_name"_L1)
            continue;
        for (const QString &name : each.arguments) {
            const QString plain = name.toLower();
            if (plain == host)
                fit = std::max(fit, 3);
            else if ((plain.startsWith("*."_L1) && host.endsWith(plain.sliced(1))) ||
                     (plain.startsWith(u'.') && (host.endsWith(plain) || host == plain.sliced(1))) ||
                     (plain.endsWith(".*"_L1) && host.startsWith(plain.chopped(1))))
                fit = std::max(fit, 2);
            else if (name.startsWith(u'~') &&
                     boundedExpression(name.sliced(1), QRegularExpression::CaseInsensitiveOption)
                         .match(host)
                         .hasMatch())
                fit = std::max(fit, 1);
        }
    }
    return fit;
}

/// The directive from the innermost block that has one.
const NginxDirective *inherited(const Chain &chain, QLatin1StringView name)
{
    for (auto block = chain.rbegin(); block != chain.rend(); ++block) {
        if (const NginxDirective *own = (*block)->find(name))
            return own;
    }
    return nullptr;
}

/// `100M`, `8k`, `0`
std::optional<qint64> bytesOf(QString text)
{
    qint64 unit = 1;
    if (!text.isEmpty()) {
        switch (text.back().toLower().unicode()) {
        case u'k':
            unit = 1024;
            break;
        case u'm':
            unit = qint64{1024} * 1024;
            break;
        case u'g':
            unit = qint64{1024} * 1024 * 1024;
            break;
        default:
            break;
        }
    }
    if (unit > 1)
        text.chop(1);
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    return isNumber && value >= 0 && value < (qint64{1} << 32) ? std::optional(value * unit) : std::nullopt;
}

/// `90`, `20s`, `1m30s`
double nginxSeconds(const QString &text)
{
    static const QRegularExpression part(uR"((\d{1,12})(ms|[mhdw]?))"_s);
    static const QMap<QString, double> units{
        {u"ms"_s, 0.001}, {u"m"_s, 60}, {u"h"_s, 3600}, {u"d"_s, 86400}, {u"w"_s, 604800}};
    double seconds = 0;
    for (const QRegularExpressionMatch &match : part.globalMatch(text))
        seconds += match.captured(1).toDouble() * units.value(match.captured(2), 1);
    return seconds;
}

/// `host`, `host:port`, `[::1]:port`, `unix:/path`
NginxServer serverAt(const QString &address, int usualPort)
{
    NginxServer server;
    server.host = address;
    server.port = usualPort;
    if (address.startsWith("unix:"_L1))
        return server;
    const qsizetype colon = address.lastIndexOf(u':');
    bool isNumber = false;
    const int port = colon > address.lastIndexOf(u']') ? QStringView(address).sliced(colon + 1).toInt(&isNumber) : 0;
    if (isNumber && port > 0 && port <= 65535) {
        server.port = port;
        server.host = address.first(colon);
    }
    if (server.host.startsWith(u'[') && server.host.endsWith(u']'))
        server.host = server.host.sliced(1).chopped(1);
    return server;
}

void fillUpstream(NginxRoute &route, const NginxDirective &upstream)
{
    for (const NginxDirective &each : upstream.block) {
        if (each.name == "keepalive"_L1)
            route.keepalive = each.arguments.value(0).toInt();
        if (each.name != "server"_L1 || each.arguments.isEmpty())
            continue;
        NginxServer server = serverAt(each.arguments.front(), 80);
        server.isDown = each.arguments.contains(u"down"_s);
        server.isBackup = each.arguments.contains(u"backup"_s);
        server.isWatched = !each.arguments.contains(u"max_fails=0"_s);
        route.servers.push_back(server);
    }
}

void fillServers(NginxRoute &route, const QString &target, const std::vector<NginxDirective> &http)
{
    const QString scheme = target.section(u"://"_s, 0, 0);
    const QString place = target.section(u"://"_s, 1);
    const QString address = place.startsWith("unix:"_L1) ? place : place.section(u'/', 0, 0);
    if (address.contains(u'$') || address.isEmpty()) {
        route.areServersKnown = false;
        return;
    }
    for (const NginxDirective &each : http) {
        if (each.name == "upstream"_L1 && each.arguments.value(0) == address)
            return fillUpstream(route, each);
    }
    route.servers.push_back(serverAt(address, scheme == "https"_L1 ? 443 : 80));
}

NginxRoute routeOf(const Chain &chain, const std::vector<NginxDirective> &http)
{
    NginxRoute route;
    route.location = chain.back()->arguments.join(u' ');
    fillServers(route, chain.back()->find("proxy_pass"_L1)->arguments.value(0), http);
    if (const NginxDirective *version = inherited(chain, "proxy_http_version"_L1))
        route.httpVersion = version->arguments.value(0);
    if (const NginxDirective *size = inherited(chain, "client_max_body_size"_L1))
        route.maxBody = bytesOf(size->arguments.value(0)).value_or(route.maxBody);
    if (const NginxDirective *timeout = inherited(chain, "proxy_read_timeout"_L1))
        route.readTimeout = nginxSeconds(timeout->arguments.value(0));
    // Headers are only inherited by blocks that set none themselves.
    for (auto block = chain.rbegin(); block != chain.rend() && route.headers.isEmpty(); ++block) {
        for (const NginxDirective &each : (*block)->block) {
            if (each.name == "proxy_set_header"_L1)
                route.headers.insert(each.arguments.value(0).toLower(), each.arguments.value(1));
        }
    }
    for (auto block = chain.rbegin(); block != chain.rend() && route.accessLogs.isEmpty(); ++block) {
        for (const NginxDirective &each : (*block)->block) {
            if (each.name == "access_log"_L1)
                route.accessLogs.append(each.arguments);
        }
    }
    if (const NginxDirective *check = chain.back()->find("health_check"_L1)) {
        route.hasHealthCheck = true;
        route.healthPath = u"/"_s;
        for (const QString &argument : check->arguments) {
            if (argument.startsWith("uri="_L1))
                route.healthPath = argument.sliced(4);
        }
    }
    return route;
}

/// Follows `try_files … @name` to the named location.
void followNamed(Chain &chain, const NginxDirective &server)
{
    const NginxDirective *files = chain.back()->find("try_files"_L1);
    if (chain.back()->find("proxy_pass"_L1) || !files || files->arguments.isEmpty())
        return;
    for (const NginxDirective &each : server.block) {
        if (each.name == "location"_L1 && files->arguments.back().startsWith(u'@') &&
            each.arguments.value(0) == files->arguments.back()) {
            chain.back() = &each;
            return;
        }
    }
}

} // namespace

bool isServerOf(const NginxServer &server, const TargetState &node)
{
    const QUrl &url = node.settings.url;
    const int port = httpPortOf(url);
    const QString place = server.host + u':' + QString::number(server.port);
    if (!node.settings.connectTo.isEmpty() && node.settings.connectTo.compare(place, Qt::CaseInsensitive) == 0)
        return true;
    if (server.port != port)
        return false;
    const QStringList names{url.host(), node.settings.name, node.facts.peerAddress, node.hostname.value_or(u""_s),
                            node.gossipAddress.value_or(u""_s)};
    return !server.host.isEmpty() && names.contains(server.host, Qt::CaseInsensitive);
}

int NginxSite::workerConnections() const
{
    for (const NginxDirective &each : m_file.directives) {
        if (const NginxDirective *limit = each.find("worker_connections"_L1))
            return limit->arguments.value(0).toInt();
    }
    return 512;
}

Result<NginxSite> NginxSite::read(const QString &text)
{
    Result<NginxFile> file = readNginx(text);
    if (!file.ok())
        return file.error();
    NginxSite site;
    site.m_file = std::move(file).value();
    return site;
}

std::optional<NginxRoute> NginxSite::route(const QString &host, const QString &path) const
{
    // A single site file has no http block of its own.
    NginxDirective http{.name = u"http"_s, .arguments = {}, .hasBlock = true, .block = {}};
    for (const NginxDirective &each : m_file.directives) {
        if (each.name == "http"_L1)
            http.block.insert(http.block.end(), each.block.begin(), each.block.end());
        else
            http.block.push_back(each);
    }
    std::optional<NginxRoute> best;
    int bestFit = -1;
    for (const NginxDirective &server : http.block) {
        if (server.name != "server"_L1 || !server.hasBlock)
            continue;
        const int fit = fitOf(server, host.toLower());
        if (fit <= bestFit)
            continue;
        Chain chain = locate(server.block, path).chain;
        if (chain.empty())
            continue;
        followNamed(chain, server);
        // For example a server block that only redirects to https.
        if (!chain.back()->find("proxy_pass"_L1))
            continue;
        chain.insert(chain.begin(), {&http, &server});
        best = routeOf(chain, http.block);
        bestFit = fit;
    }
    return best;
}

} // namespace rollcall
