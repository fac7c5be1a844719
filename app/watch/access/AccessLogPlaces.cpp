// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/access/AccessLogPlaces.h"

#include "audit/NginxSite.h"
#include "cluster/ExtraSettings.h"
#include "logs/access/AccessFormat.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The words of each line, with quotes and backslashes as Apache, HAProxy and Caddy read them.
QList<QStringList> configurationLines(const QString &text)
{
    static const QRegularExpression word(uR"-((?|"((?:[^"\\]|\\.)*+)"|'([^']*)'|((?:[^\s\\]|\\.)++)))-"_s);
    static const QRegularExpression escaped(uR"(\\(.))"_s);
    QList<QStringList> lines;
    for (const QString &line : text.split(u'\n')) {
        QStringList words;
        for (const QRegularExpressionMatch &match : word.globalMatch(line))
            words << match.captured(1).replace("\\t"_L1, "\t"_L1).replace(escaped, u"\\1"_s);
        if (!words.isEmpty())
            lines << words;
    }
    return lines;
}

void addNginxFormats(const std::vector<NginxDirective> &block, QMap<QString, QString> &formats)
{
    for (const NginxDirective &each : block) {
        if (each.name == u"http")
            addNginxFormats(each.block, formats);
        else if (each.name == u"log_format")
            formats.insert(each.arguments.value(0),
                           each.arguments.mid(each.arguments.value(1).startsWith(u"escape=") ? 2 : 1).join(u""));
    }
}

class AccessLogFinder
{
public:
    explicit AccessLogFinder(const ClusterFile &file) : m_file(file), m_host(file.publicUrl.host(QUrl::FullyEncoded)) {}

    void nginx(const QString &text, const QString &container = {})
    {
        const QString usual = u"/var/log/nginx/access.log"_s;
        const Result<NginxFile> syntax = readNginx(text);
        const Result<NginxSite> site = NginxSite::read(text);
        if (!syntax || !site)
            return;
        QMap<QString, QString> formats;
        addNginxFormats(syntax.value().directives, formats);
        const auto route =
            site.value().route(m_host, m_file.publicUrl.adjusted(QUrl::StripTrailingSlash).path() + u'/');
        for (const QStringList &log :
             route && !route->accessLogs.isEmpty() ? route->accessLogs : QList<QStringList>{QStringList{usual}}) {
            AccessLogPlace place{.path = log.value(0).replace("$host"_L1, m_host).replace("$server_name"_L1, m_host),
                                 .container = container,
                                 .formats = route ? QStringList{formats.value(log.value(1))} : formats.values(),
                                 .isOff = log.value(0) == u"off",
                                 .isFiltered = log.join(u' ').contains(u" if=")};
            place.rank = !route ? 0 : (text.contains(m_host) ? Named : Running) - int(place.isFiltered);
            // The official image links the usual file to its output.
            if (!place.path.startsWith(u'/') || place.path.startsWith(u"/dev/") || place.path.startsWith(u"/proc/") ||
                (!container.isEmpty() && place.path == usual))
                place.path.clear();
            place.unit = u"nginx"_s;
            places.push_back(place);
        }
    }

    void apache(QString text)
    {
        static const QRegularExpression formatOnNextLine(uR"(\\\r?\n(?=\s*"%))"_s);
        text.remove(formatOnNextLine);
        QMap<QString, QString> formats;
        QList<QStringList> general;
        std::vector<std::pair<bool, QList<QStringList>>> hosts; // whether it has the site's name, and its logs
        bool isInHost = false;
        for (const QStringList &line : configurationLines(text)) {
            const QString name = line.front().toLower();
            isInHost = name.startsWith(u'<') ? !name.startsWith(u"</") : isInHost;
            if (name.startsWith(u'<') && isInHost)
                hosts.emplace_back();
            else if (name == u"logformat")
                formats.insert(line.value(2), line.value(1));
            else if (name == u"customlog" && line.size() > 2)
                (isInHost ? hosts.back().second : general) << line;
            else if (name == u"transferlog") // it takes the last format without a name
                (isInHost ? hosts.back().second : general) << QStringList{name, line.value(1), formats.value({})};
            if (isInHost && name.startsWith(u"server") && line.join(u' ').contains(m_host, Qt::CaseInsensitive))
                hosts.back().first = true;
        }
        hosts.emplace_back();
        // A site's host for TLS usually follows the one that redirects to it.
        std::ranges::reverse(hosts);
        for (const auto &[isNamed, logs] : hosts) {
            for (const QStringList &log : logs.isEmpty() ? general : logs) {
                const QString path = log.value(1).replace("${APACHE_LOG_DIR}"_L1, "/var/log/apache2"_L1);
                const QString format =
                    log.value(2).isEmpty() || log.value(2).contains(u'%') ? log.value(2) : formats.value(log.value(2));
                // Such as the log of TLS ciphers, which has no status.
                const bool isUseless = !format.isEmpty() && AccessFormat::compile(format).empty();
                if (!path.startsWith(u'|'))
                    places.push_back({.path = path.startsWith(u'/') ? path : QString(u"/etc/httpd/"_s + path),
                                      .formats = {format},
                                      .isFiltered = log.size() > 3,
                                      .rank = isUseless ? 1 : (isNamed ? Named : Running) - int(logs.isEmpty())});
            }
        }
    }

    void haproxy(const QString &text)
    {
        AccessLogPlace place{.path = u"/var/log/haproxy.log"_s, .unit = u"haproxy"_s};
        for (const QStringList &line : configurationLines(text)) {
            if (line.front() == u"log-format")
                place.formats << line.value(1);
        }
        place.isOff = place.formats.isEmpty() && !text.contains(u"httplog") && !text.contains(u"httpslog");
        place.isFiltered = text.contains(u"dontlog-normal");
        place.rank = m_file.proxy.kind == u"haproxy" && !place.isOff ? Named + 1 : Running;
        places.push_back(place);
        place.path.clear();
        places.push_back(place);
    }

    void caddy(const QString &text)
    {
        QMap<QString, AccessLogPlace> blocks;
        QString block;
        for (const QStringList &line : configurationLines(text)) {
            if (line.front() == u"log") {
                blocks[block].isOff = false;
            } else if (line.front() == u"output") {
                blocks[block].path = line.value(1) == u"file" ? line.value(2) : QString();
            } else if (line.front() != u"import") {
                blocks[block = line.join(u' ')].isOff = true;
            } else if (const AccessLogPlace snippet = blocks.value(u"(%1) {"_s.arg(line.value(1)));
                       !snippet.isOff && blocks[block].path.isEmpty()) {
                blocks[block] = snippet;
            }
        }
        for (auto it = blocks.begin(); it != blocks.end(); ++it) {
            it->unit = u"caddy"_s;
            it->rank = it.key().contains(m_host) ? Named : Running - int(it->isOff);
            places.push_back(*it);
        }
    }

    /// The first line has its name and image. A log's path or nginx's configuration may follow.
    void container(const QString &text)
    {
        const QString name = text.section(u' ', 0, 0);
        const QString rest = text.section(u'\n', 1);
        if (rest.startsWith(u'/'))
            return bundled(rest, name);
        nginx(rest, name);
        places.push_back({.container = name, .rank = Running - 1});
    }

    /// A proxy that comes with the product.
    void bundled(const QString &path, const QString &container = {})
    {
        places.push_back({.path = path.trimmed(), .container = container, .rank = 1});
    }

    static constexpr int Running = 3;
    static constexpr int Named = 5; ///< its configuration has the site's name
    std::vector<AccessLogPlace> places;

private:
    const ClusterFile &m_file;
    QString m_host;
};

} // namespace

std::vector<AccessLogPlace> accessLogPlaces(const ClusterFile &file, const QMap<QString, QByteArray> &outputs)
{
    const AccessLogSettings &log = file.extras->accessLog;
    AccessLogFinder finder(file);
    for (auto it = outputs.begin(); it != outputs.end(); ++it) {
        const QString text = QString::fromUtf8(*it);
        if (it.key() == u"container")
            finder.container(text);
        else if (!log.container.isEmpty())
            continue;
        else if (it.key() == (outputs.contains(u"nginx"_s) ? "nginx"_L1 : "nginx-files"_L1))
            finder.nginx(text);
        else if (it.key() == u"apache")
            finder.apache(text);
        else if (it.key() == u"haproxy")
            finder.haproxy(text);
        else if (it.key() == u"caddy")
            finder.caddy(text);
        else if (it.key() == u"bundled")
            finder.bundled(text);
    }
    std::vector<AccessLogPlace> &places = finder.places;
    std::ranges::stable_sort(places, std::greater(), &AccessLogPlace::rank);
    if (const QString path = log.path + log.file; !path.isEmpty()) {
        AccessLogPlace named{.path = path, .container = log.container};
        for (const AccessLogPlace &place : places) {
            named.formats = place.path == path ? place.formats + named.formats : named.formats + place.formats;
            named.isFiltered = named.isFiltered || (place.path == path && place.isFiltered);
        }
        places = {named};
    }
    // Far less likely ones belong to other sites, or to a server that is merely installed.
    const int least = places.empty() ? 0 : std::max(places.front().rank - 1, 1);
    std::erase_if(places, [&](const AccessLogPlace &place) {
        return log.path.isEmpty() && log.file.isEmpty() && place.rank < least;
    });
    places.resize(std::min<std::size_t>(places.size(), 4));
    for (AccessLogPlace &place : places)
        place.formats.prepend(log.format);
    return places;
}

} // namespace rollcall
