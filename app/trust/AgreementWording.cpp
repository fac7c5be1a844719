// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/AgreementWording.h"

#include "health/wording/Phrases.h"
#include "net/PrivateNetwork.h"
#include "trust/ChannelAgreements.h"

#include <QCoreApplication>
#include <QDir>
#include <QHostAddress>
#include <QUrl>
#include <algorithm>
#include <array>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Longer than any host with scheme and port.
constexpr qsizetype LongestHost = 300;
constexpr qsizetype LongestName = 200;
/// Nobody reads more.
constexpr std::size_t MostRows = 200;

/// A property of the route to a server that is shown to people.
struct Part
{
    QString Destination::*value;
    QLatin1StringView usual; ///< a value that, like an empty one, is not worth mentioning
    const char *text;        ///< used with a value
    const char *none;        ///< used without a value
};

constexpr std::array Parts{
    Part{&Destination::user,
         {},
         QT_TRANSLATE_NOOP("Wording", "as {value}"),
         QT_TRANSLATE_NOOP("Wording", "as the user of the ssh configuration")},
    Part{&Destination::connectTo,
         {},
         QT_TRANSLATE_NOOP("Wording", "connecting to {value}"),
         QT_TRANSLATE_NOOP("Wording", "connecting to its own address")},
    Part{&Destination::jumpHost,
         {},
         QT_TRANSLATE_NOOP("Wording", "through the jump host {value}"),
         QT_TRANSLATE_NOOP("Wording", "through no jump host")},
    Part{&Destination::httpProxy, "system"_L1, QT_TRANSLATE_NOOP("Wording", "through the proxy {value}"),
         QT_TRANSLATE_NOOP("Wording", "through no proxy")},
    Part{&Destination::pin,
         {},
         QT_TRANSLATE_NOOP("Wording", "with the pinned key {value}"),
         QT_TRANSLATE_NOOP("Wording", "with no pinned key")},
    Part{&Destination::caFile,
         {},
         QT_TRANSLATE_NOOP("Wording", "with the CA file {value}"),
         QT_TRANSLATE_NOOP("Wording", "with no CA file")},
};

QString origin(const Destination &to)
{
    const QString host =
        QHostAddress(to.host).protocol() == QAbstractSocket::IPv6Protocol ? QString(u'[' + to.host + u']') : to.host;
    if (to.scheme == "ssh"_L1)
        return Wording::plain(to.port == 0 ? host : QString(host + u':' + QString::number(to.port)), LongestHost);
    const bool isUsual = (to.scheme == "https"_L1 && to.port == 443) || (to.scheme == "http"_L1 && to.port == 80);
    const QString scheme = to.scheme == "tcp"_L1 ? QString() : QString(to.scheme + u"://"_s);
    const QString port = isUsual ? QString() : QString(u':' + QString::number(to.port));
    return Wording::plain(QString(scheme + host + port), LongestHost);
}

QString said(const Phrases &phrases, const Part &part, const Destination &to)
{
    const QString &value = to.*part.value;
    if (part.value == &Destination::httpProxy && value == "system"_L1)
        return phrases.text({to.scheme == "http"_L1
                                 ? part.none
                                 : QT_TRANSLATE_NOOP("Wording", "through this computer's own proxy settings")});
    if (part.value == &Destination::connectTo && to.scheme == "kubernetes"_L1)
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "for the pods {value}")},
                           {{"value", Wording::plain(value, 1500)}});
    if (value.isEmpty() || value == "none"_L1)
        return phrases.text({part.none});
    return phrases.say({part.text}, {{"value", Wording::plain(value, LongestHost)}});
}

/// Names are only judged when they are connected to.
bool isUnprotectedAndPublic(const Destination &to)
{
    const QHostAddress address(to.connectTo.isEmpty() ? to.host : QUrl(u"//"_s + to.connectTo).host());
    return (to.scheme == "http"_L1 || to.scheme == "postgresql"_L1) && to.jumpHost.isEmpty() && !address.isNull() &&
           !isPrivateAddress(address);
}

/// A key for servers that can be summed up: `app1.example.com` and `app2.example.com`, or two addresses that differ in
/// the last part, if the route is the same.
QString rowOf(const WantedDestination &wanted)
{
    const Destination &to = wanted.to;
    QString host = to.host;
    if (QHostAddress(host).protocol() == QAbstractSocket::IPv4Protocol) {
        host = host.section(u'.', 0, 2);
    } else if (host.count(u'.') >= 2) {
        QString first = host.section(u'.', 0, 0);
        first.removeIf([](QChar c) { return c.isDigit(); });
        host = first + u'.' + host.section(u'.', 1);
    }
    QStringList row{host, to.scheme, QString::number(to.port), wanted.before ? u"changed"_s : QString()};
    for (const Part &part : Parts)
        row.append(to.*part.value);
    return row.join(u'\n');
}

} // namespace

QString AgreementWording::thing(const Agreement &thing) const
{
    QString name = thing.name;
    const QString home = QDir::homePath() + u'/';
    if (thing.kind == Agreement::Kind::File && home.size() > 1 && name.startsWith(home))
        name = u"~/"_s + name.sliced(home.size());
    return Phrases(m_language, nullptr).thing(kindName(thing.kind), Wording::plain(name, LongestName));
}

QString AgreementWording::things(const AgreementGroup &group) const
{
    QStringList names;
    for (const Agreement &each : group.things)
        names.append(thing(each));
    return Phrases(m_language, nullptr).list(names, 10);
}

QString AgreementWording::server(const WantedDestination &wanted) const
{
    const Phrases phrases(m_language, nullptr);
    constexpr Text changed{QT_TRANSLATE_NOOP("Wording", "{now} (before: {before})")};
    QStringList parts{origin(wanted.to)};
    if (wanted.to.host == SecretHost && wanted.to.port == 0 && wanted.to.scheme != "ssh"_L1)
        parts.front() = phrases.say({QT_TRANSLATE_NOOP("Wording", "the secret address of the alert channel ({kind})")},
                                    {{"kind", wanted.to.scheme}});
    else if (wanted.before && origin(*wanted.before) != parts.front())
        parts.front() = phrases.say(changed, {{"now", parts.front()}, {"before", origin(*wanted.before)}});
    for (const Part &part : Parts) {
        const QString &value = wanted.to.*part.value;
        if (wanted.before && (*wanted.before).*part.value != value)
            parts.append(phrases.say(
                changed, {{"now", said(phrases, part, wanted.to)}, {"before", said(phrases, part, *wanted.before)}}));
        else if (!value.isEmpty() && value != part.usual && value != "none"_L1)
            parts.append(said(phrases, part, wanted.to));
    }
    if (isUnprotectedAndPublic(wanted.to))
        parts.append(
            phrases.text({QT_TRANSLATE_NOOP("Wording", "a public address, which gets no secret without TLS")}));
    else if (wanted.to.scheme == "postgresql"_L1)
        parts.append(phrases.text({QT_TRANSLATE_NOOP(
            "Wording", "not verified, so whoever answers there can ask for the password in clear")}));
    return parts.join(phrases.text({QT_TRANSLATE_NOOP("Wording", ", ")}));
}

QStringList AgreementWording::servers(const AgreementGroup &group, std::size_t longest) const
{
    // A server that differs from a hundred similar ones must be shown, not just counted.
    std::vector<const WantedDestination *> shown;
    std::set<QString> rows;
    int alike = 0;
    int others = 0;
    for (const WantedDestination &wanted : group.to) {
        const bool isNew = group.to.size() <= longest || rows.insert(rowOf(wanted)).second;
        if (isNew && shown.size() < MostRows)
            shown.push_back(&wanted);
        else
            ++(isNew ? others : alike);
    }
    const Phrases phrases(m_language, nullptr);
    QStringList lines;
    for (const WantedDestination *wanted : shown)
        lines.append(server(*wanted));
    if (alike > 0)
        lines.append(phrases.say({QT_TRANSLATE_N_NOOP("Wording", "and {count} more server like these"),
                                  "and {count} more servers like these"},
                                 alike, {{"count", phrases.figure(alike)}}));
    if (others > 0)
        lines.append(phrases.say({QT_TRANSLATE_N_NOOP("Wording", "and {count} more server unlike these"),
                                  "and {count} more servers unlike these"},
                                 others, {{"count", phrases.figure(others)}}));
    return lines;
}

} // namespace rollcall
