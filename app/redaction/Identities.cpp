// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Identities.h"

#include "redaction/IdentityFilter.h"
#include "redaction/LastLetters.h"
#include "redaction/MailAddresses.h"
#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"
#include "redaction/WordSet.h"

#include <QVarLengthArray>
#include <algorithm>

namespace rollcall {

namespace {

using Kind = Pseudonyms::Kind;

constexpr qsizetype LongestHost = 253;

/// Domains of public projects, which stand in every log and stack trace.
constexpr std::array PublicDomains{
    "localhost",   "github.com",     "gitlab.com",     "golang.org", "gopkg.in",   "uber.org",      "k8s.io",
    "etcd.io",     "mattermost.com", "mattermost.org", "wso2.com",   "wso2.org",   "apache.org",    "w3.org",
    "xmlsoap.org", "docker.io",      "docker.com",     "debian.org", "ubuntu.com", "prometheus.io", "root",
};

/// The logins of programs.
constexpr std::array ServiceAccounts{
    "barman",    "git",    "gitlab",   "gitlab-psql", "haproxy", "mattermost", "mmuser",     "nginx",    "patroni",
    "pgbouncer", "portus", "postgres", "replicator",  "repmgr",  "rollcall",   "wso2carbon", "www-data",
};

/// Endings of host names outside of URLs. Not those that are common in names of files, packages and settings.
constexpr WordSet Domains{
    "com", "net",      "org",      "edu",  "gov",         "mil",     "io",     "eu",      "de",     "at",
    "ch",  "fr",       "nl",       "uk",   "es",          "pl",      "cz",     "se",      "dk",     "ca",
    "au",  "nz",       "jp",       "cn",   "br",          "ru",      "us",     "biz",     "online", "local",
    "lan", "internal", "intranet", "corp", "localdomain", "example", "test",   "invalid", "arpa",   "cloud",
    "dev", "co",       "it",       "be",   "fi",          "no",      "pt",     "ie",      "hu",     "kr",
    "mx",  "za",       "ua",       "tech", "xyz",         "home",    "intern", "intra",   "svc",    "consul",
};

/// As Windows and Kerberos write them.
constexpr WordSet UpperCaseDomains{"COM", "NET", "ORG", "DE", "LOCAL", "LAN", "CORP"};

uchar lower(char c)
{
    return static_cast<uchar>(c >= 'A' && c <= 'Z' ? c + 32 : c);
}

bool isOfLabel(char c)
{
    return is(c, Letter | Digit);
}

bool isHex(char c)
{
    return is(c, Digit) || (lower(c) >= 'a' && lower(c) <= 'f');
}

std::string_view viewOf(QByteArrayView text)
{
    return {text.data(), static_cast<std::size_t>(text.size())};
}

/// A word without the dots and dashes that end a sentence.
qsizetype endOfName(QByteArrayView text, qsizetype begin, qsizetype end)
{
    while (end > begin && !isOfLabel(text[end - 1]))
        --end;
    return end;
}

/// Whether the text before says that this is the number of a version.
bool isOfVersion(QByteArrayView text, qsizetype at)
{
    constexpr qsizetype MostSigns = 8;
    const qsizetype first = std::max<qsizetype>(0, at - MostSigns);
    if (at > 0 && lower(text[at - 1]) == 'v')
        return true;
    while (at > first && !is(text[at - 1], Letter))
        --at;
    const QByteArrayView before = text.first(at);
    const auto endsWith = [before](QByteArrayView word) {
        return before.size() >= word.size() && before.last(word.size()).compare(word, Qt::CaseInsensitive) == 0;
    };
    return endsWith("version") || endsWith("build") || endsWith("release");
}

/// Whether the version of a browser starts there: `Chrome/120.0.0.0`.
bool isOfBrowser(QByteArrayView text, qsizetype at)
{
    static constexpr std::string_view Browsers[]{"Chrome/", "Chromium/", "Edg/", "EdgA/", "OPR/"};
    return std::ranges::any_of(Browsers, [=](std::string_view name) { return hasEnding(text.first(at), name); });
}

/// The end of an IPv4 address; 0: none. Loopback and unspecified addresses and masks identify nobody.
qsizetype endOfIp4(QByteArrayView text, qsizetype begin, qsizetype end)
{
    constexpr int Parts = 4;
    int parts[Parts]{};
    qsizetype at = begin;
    for (int i = 0; i < Parts; ++i) {
        if (i > 0 && charIn(text, at++) != '.')
            return 0;
        const qsizetype first = at;
        while (at < end && at - first < 4 && is(text[at], Digit))
            parts[i] = parts[i] * 10 + (text[at++] - '0');
        if (at == first || at - first > 3 || parts[i] > 255)
            return 0;
    }
    const bool isLonger = (charIn(text, at) == '.' && isOfLabel(charIn(text, at + 1))) || isOfLabel(charIn(text, at));
    const bool isSpecial = parts[0] == 0 || parts[0] == 127 || parts[0] == 255;
    return isLonger || isSpecial || isOfVersion(text, begin) || (parts[3] == 0 && isOfBrowser(text, begin)) ? 0 : at;
}

/// An IPv6 or MAC address in groups of hexadecimal digits.
std::optional<Identity> groupsAt(QByteArrayView text, qsizetype begin)
{
    int groups = 0;
    int colons = 0;
    int gaps = 0;
    bool areBytes = true;
    bool hasDigit = false;
    qsizetype at = begin;
    while (true) {
        const qsizetype first = at;
        while (at < text.size() && isHex(text[at])) {
            hasDigit = hasDigit || is(text[at], Digit);
            if (++at - first > 4)
                return {};
        }
        groups += at > first ? 1 : 0;
        gaps += at == first && colons > 0 ? 1 : 0;
        areBytes = areBytes && at - first == 2;
        if (charIn(text, at) != ':' || colons > 7)
            break;
        ++colons;
        ++at;
    }
    if (at > begin && text[at - 1] == ':') { // the sign after the address
        if (at < 2 || text[at - 2] != ':')
            --at;
        --gaps;
    }
    if (isOfLabel(charIn(text, at)) || charIn(text, at) == ':' ||
        (charIn(text, at) == '.' && isOfLabel(charIn(text, at + 1))))
        return {};
    if (groups == 6 && areBytes && gaps == 0)
        return Identity{{begin, at}, Kind::Mac};
    const bool isIp6 = (groups == 8 && gaps == 0) || (groups >= 2 && groups < 8 && gaps == 1 && hasDigit);
    return isIp6 ? std::optional(Identity{{begin, at}, Kind::Ip}) : std::nullopt;
}

/// Whether the colon there follows a group of an address, rather than a label such as `addr:`.
bool isOfGroups(QByteArrayView text, qsizetype colon)
{
    qsizetype at = colon;
    while (at > 0 && colon - at < 5 && isHex(text[at - 1]))
        --at;
    return !is(charIn(text, at - 1), Letter);
}

/// `00-1A-2B-3C-4D-5E`
bool isDashedMac(QByteArrayView word)
{
    constexpr qsizetype Size = 17;
    if (word.size() != Size)
        return false;
    for (qsizetype i = 0; i < Size; ++i) {
        if (i % 3 == 2 ? word[i] != '-' : !isHex(word[i]))
            return false;
    }
    return true;
}

/// Whether the text before says that a host follows, as in Go's messages: `dial tcp db:5432`, `lookup db on 10.0.0.2`.
bool isBehindHostWord(QByteArrayView text, qsizetype begin, qsizetype end)
{
    const QByteArrayView before = text.first(begin);
    if (hasEnding(before, "tcp("))
        return true;
    if (!hasEnding(before, "t ") && !hasEnding(before, "g ") && !hasEnding(before, "p "))
        return false;
    const QByteArrayView after = text.sliced(end); // as memberlist writes of a dead member
    if ((hasEnding(before, "Suspect ") && after.startsWith(" has failed")) ||
        (hasEnding(before, "Marking ") && after.startsWith(" as failed")))
        return !text.sliced(begin).startsWith("host-"); // a pseudonym in a quoted line
    return (charIn(text, end) == ':' || text.sliced(end).startsWith(" on ")) &&
           (hasEnding(before, "tcp ") || hasEnding(before, "udp ") || hasEnding(before, "lookup "));
}

bool endsInDomain(QByteArrayView name)
{
    qsizetype begin = name.size();
    while (begin > 0 && is(name[begin - 1], Letter))
        --begin;
    const QByteArrayView label = name.sliced(begin);
    return charIn(name, begin - 1) == '.' && isTopLevelDomain(label);
}

bool isHostName(QByteArrayView name, IdentityPlace place)
{
    if (place != IdentityPlace::Host && !endsInDomain(name))
        return false;
    if (name.size() > LongestHost ||
        !std::all_of(name.begin(), name.end(), [](char c) { return isOfLabel(c) || c == '.' || c == '-'; }) ||
        std::adjacent_find(name.begin(), name.end(), [](char a, char b) { return a == '.' && b == '.'; }) != name.end())
        return false;
    return std::any_of(name.begin(), name.end(), [](char c) { return is(c, Letter); });
}

} // namespace

// --- Learnt names

LearntNames::LearntNames(bool keepsServers)
    : m_kept(PublicDomains.begin(), PublicDomains.end()), m_keepsServers(keepsServers)
{
    if (keepsServers)
        m_kept.insert(ServiceAccounts.begin(), ServiceAccounts.end());
}

void LearntNames::learn(Kind kind, const QByteArray &name)
{
    constexpr qsizetype Shortest = 2;
    if (name.size() < Shortest)
        return;
    const bool isIp = std::all_of(name.begin(), name.end(), [](char c) { return is(c, Digit) || c == '.'; });
    m_learnt[startOf(name, 0)].emplace_back(name.toLower(), isIp ? Kind::Ip : kind);
    m_starts.set(startOf(name, 0));
}

/// Rarely needed. Not inlined, so that the check before it stays cheap.
Q_NEVER_INLINE LearntNames::Found LearntNames::longestAt(QByteArrayView text, qsizetype at) const
{
    text = text.sliced(at);
    Found found;
    for (const auto &[name, kind] : m_learnt.at(startOf(text, 0))) {
        const qsizetype size = name.size();
        if (size > found.size && size <= text.size() && !isOfLabel(charIn(text, size)) &&
            text.first(size).compare(name, Qt::CaseInsensitive) == 0 && !m_kept.contains(viewOf(name)))
            found = {size, kind};
    }
    return found;
}

bool LearntNames::keeps(QByteArrayView name) const
{
    QVarLengthArray<char, LongestHost> lowerCase(name.size());
    std::transform(name.begin(), name.end(), lowerCase.begin(), [](char c) { return char(lower(c)); });
    QByteArrayView rest(lowerCase.data(), lowerCase.size());
    while (!m_kept.contains(viewOf(rest))) {
        const qsizetype dot = rest.indexOf('.');
        if (dot < 0 || endBefore(Letter, rest, dot) == rest.size()) // an address has no domain
            return false;
        rest = rest.sliced(dot + 1);
    }
    return true;
}

// --- Identities

bool isTopLevelDomain(QByteArrayView label)
{
    return Domains.contains(label) || UpperCaseDomains.contains(label);
}

// A new rule must also pass mayContainIdentity().
[[gnu::flatten]] std::optional<Identity> identityIn(QByteArrayView text, qsizetype begin, qsizetype end,
                                                    IdentityPlace place, const LearntNames &names)
{
    const char next = charIn(text, end);
    if (place != IdentityPlace::Login && (next == '@' || next == '+' || next == '%')) {
        const qsizetype sign = next == '+' ? endOf(Word, text, end + 1) : end;
        if (const TextRange mail = mailAround(text, sign); mail.end > 0)
            return Identity{{std::min(begin, mail.begin), mail.end}, Kind::Mail};
    }
    const char before = charIn(text, begin - 1);
    if (next == ':' && end - begin <= 4 && (before != ':' || !isOfGroups(text, begin - 1)) && isHex(text[begin])) {
        if (const auto groups = groupsAt(text, begin))
            return names.keeps(text.sliced(groups->range.begin, groups->range.end - groups->range.begin)) ? std::nullopt
                                                                                                          : groups;
    }
    const qsizetype last = endOfName(text, begin, end);
    const QByteArrayView name = text.sliced(begin, last - begin);
    if (place == IdentityPlace::Text && isBehindHostWord(text, begin, end))
        place = IdentityPlace::Host;
    const bool isOneLabel = endOf(Letter | Digit, name, 0) == name.size(); // as most words are
    if ((!isOneLabel || place == IdentityPlace::Host) && isHostName(name, place) && !names.keeps(name))
        return Identity{{begin, last}, Kind::Host};
    if (isDashedMac(name))
        return Identity{{begin, last}, Kind::Mac};
    for (qsizetype at = begin; at < last; at = isOneLabel ? last : endOf(Letter | Digit, text, at) + 1) {
        if (const LearntNames::Found found = names.at(text, at); found.size > 0)
            return Identity{{at, at + found.size}, found.kind};
        if (!isOneLabel && is(text[at], Digit) && charIn(text, at - 1) != '.') {
            const qsizetype ip = endOfIp4(text, at, last);
            if (ip > 0 && !names.keeps(text.sliced(at, ip - at)))
                return Identity{{at, ip}, Kind::Ip};
        }
    }
    return {};
}

const LastLetters &endingsOfHosts()
{
    static constexpr LastLetters Endings{"host", "name", "fqdn", "node", "server"};
    return Endings;
}

// A new name needs its ending in endingsOfHosts().
bool namesHost(QByteArrayView name)
{
    constexpr qsizetype Longest = 16;
    if (name.size() < 2 || !is(name.back(), Letter) || !is(name[name.size() - 2], Letter) ||
        !endingsOfHosts().mayEnd(name))
        return false;
    if (name.size() > Longest)
        name = name.last(Longest);
    std::array<char, Longest> letters{};
    std::size_t size = 0;
    for (const char c : name) {
        if (isOfLabel(c))
            letters[size++] = static_cast<char>(lower(c));
    }
    const QByteArrayView word(letters.data(), static_cast<qsizetype>(size));
    static constexpr WordSet Hosts{"host",       "hostname",   "servername", "fqdn",       "nodename",
                                   "remotehost", "servernode", "smtpserver", "ldapserver", "dbhost"};
    return Hosts.contains(word) || hasEnding(word, "hostname");
}

} // namespace rollcall
