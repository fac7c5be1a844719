// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/DatabaseAddress.h"
#include "base/TypedText.h"
#include "cluster/FieldForms.h"
#include <QHash>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// By libpq's keywords. Empty if the text is not understood.
using ConnectionOptions = QHash<QString, QString>;

ConnectionOptions optionsOfUrl(QString text)
{
    static const QRegularExpression url(
        uR"(^(?:(?:jdbc:)?postgres(?:ql)?://)?(?:([^:/?]*)(?::([^/?]*))?@)?([^@/?]*)(?:/([^@?]*))?(?:\?(.*))?$)"_s);
    const QRegularExpressionMatch match = url.match(text.replace("\\u0026"_L1, "&"_L1)); // as in config.json
    const auto decoded = [](const QString &part) { return QUrl::fromPercentEncoding(part.toUtf8()); };
    ConnectionOptions options{{u"user"_s, decoded(match.captured(1))},
                              {u"password"_s, decoded(match.captured(2))},
                              {u"host"_s, match.captured(3)},
                              {u"dbname"_s, decoded(match.captured(4))}};
    for (const QString &pair : match.captured(5).split(u'&', Qt::SkipEmptyParts)) {
        const QString key = pair.section(u'=', 0, 0);
        if (key == pair || (pair.contains(u'@') && key != "user"_L1 && key != "password"_L1))
            return {};
        options.insert(key, decoded(pair.section(u'=', 1)));
    }
    return options;
}

ConnectionOptions optionsOfKeywords(const QString &text)
{
    static const QRegularExpression pair(
        uR"(\G(\w+)\s*=\s*(?|'((?:[^'\\]|\\.)*)'|(?!')((?:[^\s\\]|\\.)*))(?:\s+|$))"_s);
    static const QRegularExpression escaped(uR"(\\(.))"_s);
    ConnectionOptions options;
    for (qsizetype at = 0; at < text.size();) {
        const QRegularExpressionMatch match = pair.match(text, at);
        if (!match.hasMatch())
            return {};
        options.insert(match.captured(1), match.captured(2).replace(escaped, u"\\1"_s));
        at = match.capturedEnd();
    }
    return options;
}

/// `port` counts if `text` has none.
std::optional<DatabaseServer> databaseServerAt(const QString &text, const QString &port)
{
    static const QRegularExpression address(
        uR"(^(?|([\p{L}\w.-]+)|\[([\da-fA-F:.]+)\]|([\da-fA-F:.]+))(?::(\d+))?$)"_s);
    const QRegularExpressionMatch match = address.match(text.trimmed());
    DatabaseServer server{{}, match.captured(1)};
    if (const QString given = match.hasCaptured(2) ? match.captured(2) : port; !given.isEmpty())
        server.port = given.toUShort();
    return server.port > 0 && isHost(server.host) ? std::optional(server) : std::nullopt;
}

} // namespace

std::optional<DatabaseAddress> DatabaseAddress::read(const QString &text)
{
    static const QRegularExpression quoted(uR"(^(["'])(.*)\1,?$)"_s);
    static const QRegularExpression keyword(uR"(^\w+\s*=)"_s);
    const QString bare = typedValue(text).replace(quoted, u"\\2"_s);
    const ConnectionOptions options = bare.contains(keyword) ? optionsOfKeywords(bare) : optionsOfUrl(bare);
    const QString mode = options.value(u"sslmode"_s);
    const QString roots = options.value(u"sslrootcert"_s);
    DatabaseAddress address{.database = options.value(u"dbname"_s),
                            .user = options.value(u"user"_s),
                            .password = Secret(options.value(u"password"_s).toUtf8()),
                            .requiresTls = mode == "require"_L1 || mode.startsWith("verify-"_L1) ||
                                           roots == "system"_L1 || options.value(u"ssl"_s) == "true"_L1,
                            .caFile = roots == "system"_L1 ? QString() : roots};
    // After a wrong separator, a value runs on into the next option.
    if (address.database.contains(u'=') || address.database.contains(u':') || address.user.contains(u'=') ||
        roots.contains(u'='))
        return std::nullopt;
    const QStringList ports = options.value(u"port"_s).split(u',');
    for (const QString &host : options.value(u"host"_s).split(u',')) {
        const auto server = databaseServerAt(host, ports.value(std::ssize(address.servers), ports.first()));
        if (!server)
            return std::nullopt;
        address.servers.push_back(*server);
    }
    return address;
}

QString DatabaseAddress::hosts() const
{
    QStringList all;
    for (const DatabaseServer &server : servers) {
        if (!server.host.isEmpty())
            all << (server.host.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(server.host).arg(server.port);
    }
    return all.join(u", "_s);
}

} // namespace rollcall
