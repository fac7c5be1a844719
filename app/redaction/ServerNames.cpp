// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/ServerNames.h"

#include "redaction/SecretScan.h"
#include "redaction/WordComparison.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether somebody called this address, or it has the port of a service.
bool isCalledAddress(QByteArrayView text, const HiddenRange &address)
{
    static constexpr std::string_view Leads[]{
        "dial tcp ",    "dial tcp4 ",   "dial tcp6 ",    "dial udp ",      "dial udp4 ",    "dial udp6 ",
        "listen tcp ",  "listen tcp4 ", "listen tcp6 ",  "listen udp ",    "listen udp4 ",  "listen udp6 ",
        "onnect to ",   "onnected to ", "onnecting to ", "onnection to ",  "resolve to ",   "resolves to ",
        "server at \"", "for host \"",  "pstream ",      "server at \\\"", "for host \\\"", "istening on "};
    static constexpr int Services[]{3306, 5432, 5672, 6379, 6432, 8065, 8067, 8074,
                                    8075, 8080, 8243, 8280, 8443, 9000, 9200, 9443};
    QByteArrayView before = text.first(address.begin);
    if (before.endsWith('['))
        before.chop(1);
    if (hasEnding(before, "://"))
        return true;
    if (before.endsWith('/')) // as Java writes it
        before.chop(1);
    if (std::ranges::any_of(Leads, [before](std::string_view lead) { return hasEnding(before, lead); }))
        return true;
    const qsizetype colon = address.end + (charIn(text, address.end) == ']' ? 1 : 0);
    if (charIn(text, colon) != ':' || hasEnding(before, "client ") || hasEnding(before, "client: "))
        return false;
    const int port = text.sliced(colon + 1, endOf(Digit, text, colon + 1) - colon - 1).toInt();
    return (port >= 10 && port < 1000) || std::ranges::count(Services, port) > 0;
}

void addAddresses(const QJsonValue &value, bool areServers, QStringList &all)
{
    static const QRegularExpression ListedSetting(uR"(\A\w+Settings\.[\w.]+: )"_s);
    static const LearntNames None;
    for (const QJsonValue item : value.toArray())
        addAddresses(item, areServers, all);
    const QJsonObject members = value.toObject();
    for (auto it = members.begin(); it != members.end(); ++it)
        addAddresses(*it, areServers && it.key() != "log"_L1, all);
    const QByteArray text = value.toString().toUtf8();
    if (text.count('.') < 3 && text.count(':') < 2)
        return;
    std::vector<HiddenRange> found;
    SecretScan scan;
    scan.setNames(&None);
    scan.run(text, text.size(), true, found);
    for (const HiddenRange &range : found) {
        if (range.by == HiddenBy::Identity && range.kind == Pseudonyms::Kind::Ip &&
            (areServers || isCalledAddress(text, range) || value.toString().contains(ListedSetting)))
            all << QString::fromLatin1(text.sliced(range.begin, range.end - range.begin));
    }
}

} // namespace

void dropServers(QByteArrayView text, TextSource source, const LearntNames &names, std::vector<HiddenRange> &found)
{
    using Kind = Pseudonyms::Kind;
    for (HiddenRange &range : found) {
        if (range.by != HiddenBy::Identity || range.kind != Kind::Mail)
            continue;
        const QByteArrayView mail = text.sliced(range.begin, range.end - range.begin);
        if (const qsizetype sign = mail.lastIndexOf('@'); sign > 0 && names.keeps(mail.sliced(sign + 1))) {
            const QByteArrayView user = mail.first(sign);
            const bool isNobody = isSharedLogin(user) || (!user.contains('.') && names.keeps(user));
            range.kind = isNobody ? Kind::Host : Kind::User;
            range.end = range.begin + sign;
        }
    }
    std::erase_if(found, [&](const HiddenRange &range) {
        return range.by == HiddenBy::Identity &&
               (range.kind == Kind::Host ||
                (range.kind == Kind::Ip && (source == TextSource::Servers || isCalledAddress(text, range))));
    });
}

QStringList serverAddressesIn(const QJsonValue &value)
{
    QStringList all;
    addAddresses(value, false, all);
    return all;
}

QStringList addressesOfServers(const QJsonValue &description)
{
    QStringList all;
    addAddresses(description, true, all);
    return all;
}

bool isSharedLogin(QByteArrayView user)
{
    return isAnyOf(user, {"admin", "ansible", "debian", "deploy", "ec2-user", "ops", "ubuntu"});
}

} // namespace rollcall
