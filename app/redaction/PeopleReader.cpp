// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/PeopleReader.h"

#include "redaction/AngleBrackets.h"
#include "redaction/DatabaseErrors.h"
#include "redaction/ErrorChains.h"
#include "redaction/LastLetters.h"
#include "redaction/MailAddresses.h"
#include "redaction/MattermostSecrets.h"
#include "redaction/ServerNames.h"
#include "redaction/WordSet.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LongestUser = 256;

/// The names of fields that hold users, in lower case and without signs.
constexpr std::string_view UserFields[]{"login",
                                        "by",
                                        "loginname",
                                        "cn",
                                        "sn",
                                        "uid",
                                        "upn",
                                        "mail",
                                        "author",
                                        "authorname",
                                        "sender",
                                        "sendername",
                                        "recipient",
                                        "recipients",
                                        "users",
                                        "userlocal",
                                        "userremote",
                                        "dmpartics",
                                        "permittedadmins",
                                        "principal",
                                        "subscriber",
                                        "performedby",
                                        "createdby",
                                        "updatedby",
                                        "initiator",
                                        "applicationowner",
                                        "appowner",
                                        "apicreator",
                                        "apipublisher",
                                        "targetdetails",
                                        "entitypath",
                                        "memberuid",
                                        "externuid",
                                        "employeeid",
                                        "realname",
                                        "commonname",
                                        "displayname",
                                        "fullname"};
constexpr std::string_view UserFieldEndings[]{
    "user",    "username",       "usernames",     "nickname", "firstname", "lastname", "givenname", "familyname",
    "surname", "samaccountname", "principalname", "loginid",  "ldapid",    "nameid",   "authdata",  "email"};

bool isUserField(QByteArrayView name)
{
    static constexpr LastLetters Endings = [] {
        LastLetters all;
        for (const std::string_view word : UserFields)
            all.add(word);
        for (const std::string_view word : UserFieldEndings)
            all.add(word);
        return all;
    }();
    if (!Endings.mayEnd(name))
        return false;
    std::array<char, 24> letters{};
    std::size_t size = 0;
    for (const char c : name.last(std::min<qsizetype>(name.size(), std::ssize(letters)))) {
        if (is(c, Letter | Digit))
            letters[size++] = char(c | 0x20);
    }
    const std::string_view word(letters.data(), size);
    return std::ranges::count(UserFields, word) > 0 ||
           std::ranges::any_of(UserFieldEndings, [word](std::string_view ending) { return word.ends_with(ending); });
}

/// For the columns or the index of a constraint: `teamid, auth_data`, `users_username_key`.
bool hasUserColumn(QByteArrayView columns)
{
    for (qsizetype at = 0; at < columns.size(); ++at) {
        at = endOf(Letter, columns, at);
        if (at > 0 && is(columns[at - 1], Letter) && isUserField(columns.first(at)))
            return true;
    }
    return false;
}

bool isNoUser(QByteArrayView word)
{
    return isAnyOf(word, {"true",      "false",      "yes",        "no",      "null",       "nil",     "none",
                          "undefined", "[FILTERED]", "[REDACTED]", "invalid", "missing",    "expired", "failed",
                          "failure",   "error",      "unknown",    "cannot",  "could",      "unable",  "must",
                          "required",  "incorrect",  "wrong",      "empty",   "denied",     "the",     "is",
                          "was",       "not",        "run",        "id",      "me",         "all",     "here",
                          "channel",   "resource",   "connection", "timeout", "permission", "user",    "EOF",
                          "person",    "program"});
}

/// Numbers, Mattermost's ids and UUIDs name nobody, and link the entries of a log.
bool isOpaqueId(QByteArrayView word)
{
    return endOf(Digit, word, 0) == word.size() || (word.size() == 36 && word.count('-') == 4) ||
           (word.size() == MattermostIdSize && endOf(Letter | Digit, word, 0) == word.size());
}

/// GitLab's pages below `/users/`.
constexpr WordSet AccountPages{"sign_in",      "sign_out", "sign_up", "auth", "password",
                               "confirmation", "unlock",   "new",     "login"};

} // namespace

void PeopleReader::takeAfterWord()
{
    const QByteArrayView word = m_cursor.between(m_cursor.name.begin, m_cursor.at);
    const qsizetype at = m_cursor.at + 1;
    if (m_cursor.charAt(m_cursor.at) == '/')
        takeInPath(word, at);
    else if (equals(word, "entry"))
        add(valueOfMysqlKey(m_cursor.text, at, hasUserColumn));
    else if (isAnyOf(word, {"user", "username", "role", "for", "-"}))
        takeInSentence(word, at);
}

void PeopleReader::takeInPath(QByteArrayView folder, qsizetype at)
{
    const QByteArrayView before = m_cursor.text.first(m_cursor.name.begin);
    if (equals(folder, "name") && (hasEnding(before, "/teams/") || hasEnding(before, "/channels/")))
        return add(bareName(at));
    if (!before.endsWith('/') || !isAnyOf(folder, {"home", "username", "users"}))
        return;
    const TextRange range = bareName(at);
    const QByteArrayView name = m_cursor.between(range.begin, range.end);
    // Mattermost's API and source code have such folders too.
    const bool isOfGitLab = !is(charIn(before, before.size() - 2), Word) || hasEnding(before, "/admin/") ||
                            m_cursor.stands("/projects", range.end) || m_cursor.stands("/keys", range.end);
    if (folder.back() != 's' || (isOfGitLab && !AccountPages.contains(name)))
        add(range);
}

void PeopleReader::takeInSentence(QByteArrayView word, qsizetype at)
{
    if (is(m_cursor.charAt(at), Quote))
        return add(word.size() > 3 ? quotedName(at) : TextRange());
    const QByteArrayView before = m_cursor.text.first(m_cursor.name.begin);
    const TextRange range = bareName(at);
    const auto precedes = [&](const char *text) { return m_cursor.stands(text, range.end); };
    bool isUser = false;
    if (word.size() == 1) { // an access log: 192.0.2.1 - joe [31/Dec
        isUser = precedes(" [") && m_cursor.charAt(range.end + 4) == '/';
    } else if (word.size() == 3) { // sshd, GitLab
        isUser = hasEnding(before, "password ") || hasEnding(before, "publickey ") ? precedes(" from ")
                                                                                   : hasEnding(before, "Login ");
    } else if ((word.front() | 0x20) == 'u' && !precedes("=")) {
        const bool isNoWord =
            std::ranges::any_of(m_cursor.between(at, range.end), [](char c) { return c == '.' || is(c, Digit); });
        const bool isAnnounced =
            hasEnding(before, "for ") || hasEnding(before, "with ") || hasEnding(before, "nvalid ");
        isUser = isNoWord ||
                 (isAnnounced && (!precedes(" ") || precedes(" from ") || precedes(" by ") || precedes(" not ")));
    }
    if (isUser)
        add(range);
}

void PeopleReader::takeAfterSeparator(char sign)
{
    if (!m_cursor.isNamed) {
        if (sign == '=') {
            const QByteArrayView near = m_cursor.text.first(std::min(m_cursor.text.size(), m_cursor.at + LongestUser));
            add(valueOfPostgresKey(near, m_cursor.at - 1, hasUserColumn));
        }
        return;
    }
    const QByteArrayView name = m_cursor.between(m_cursor.name.begin, m_cursor.name.end);
    if ((sign == '=' && takeAttribute(name)) || !isUserField(name))
        return;
    const bool isKey = is(m_cursor.charAt(m_cursor.name.end), Quote);
    if (isKey || sign == '=') {
        if (isKey || !equals(name, "CN")) // without further parts, that of a certificate
            takeField(isKey, false);
    } else if ((isAnyOf(name, {"user", "login", "login_id"}) || hasEnding(name, "ame")) &&
               !isReasonOfError(m_cursor.text, m_cursor.name, m_cursor.at)) {
        takeField(false, true);
    }
}

/// A part of an LDAP name or filter, whose value may contain spaces. Returns whether it is one.
bool PeopleReader::takeAttribute(QByteArrayView name)
{
    const qsizetype begin = m_cursor.name.begin;
    const bool isInFilter = m_cursor.charAt(begin - 1) == '(';
    if (isInFilter) {
        // The attribute for logins is a setting, so in a combined filter it may be any.
        const bool isCombined = QByteArrayView(")&|").contains(m_cursor.charAt(begin - 2)) ||
                                hasEnding(m_cursor.text.first(begin), "u0026(");
        if ((!isCombined && !isUserField(name)) || isAnyOf(name, {"objectClass", "objectCategory"}))
            return false;
    } else if (!isAnyOf(name, {"cn", "uid"})) {
        return false;
    }
    for (qsizetype at = m_cursor.at; at < m_cursor.at + LongestUser; ++at) {
        const char c = m_cursor.charAt(at);
        if (c == '\0' || c == '"' || c == '\n' || c == '=')
            break;
        if (isInFilter ? c == ')'
                       : c == ',' &&
                             m_cursor.charAt(endOf(Letter, m_cursor.text, endOfSpaces(m_cursor.text, at + 1))) == '=') {
            add({m_cursor.at, at});
            return true;
        }
    }
    return false;
}

void PeopleReader::takeField(bool isKey, bool isInSentence)
{
    const QByteArrayView text = m_cursor.text;
    qsizetype at = std::max(m_cursor.at, endOfClosingBracket(text, m_cursor.at)); // Ruby's =>
    at = endOfSpaces(text, at);
    const bool isList = m_cursor.charAt(at) == '[';
    constexpr int MostUsers = 100;
    for (int i = 0; i < MostUsers; ++i) {
        if (isList)
            at = endOf(Blank, text, at + 1);
        const bool isQuoted = is(m_cursor.charAt(at), Quote);
        const TextRange name = isQuoted ? quotedName(at) : isKey ? TextRange() : bareName(at);
        // The next field, or the next link of an error.
        if (name.end <= name.begin || m_cursor.charAt(name.end) == '=' ||
            (isInSentence && m_cursor.charAt(name.end) == ':' && m_cursor.charAt(at) < 'a'))
            return;
        add(name);
        at = isQuoted ? endOf(Quote, text, name.end) : name.end;
        if (!isList || (m_cursor.charAt(at) != ',' && m_cursor.charAt(at) != ' '))
            return;
    }
}

void PeopleReader::takeAtSign(qsizetype begin, qsizetype end)
{
    if (m_cursor.login >= 0)
        return;
    if (const TextRange mail = mailAround(m_cursor.text, begin); mail.end > 0)
        return add(mail, Pseudonyms::Kind::Mail);
    const QByteArrayView before = m_cursor.text.first(begin);
    const TextRange name{end, endOfUnicodeName(m_cursor.text, end)};
    if (m_cursor.names->keepsServers() && m_cursor.names->keeps(m_cursor.between(name.begin, name.end))) { // joe@app1
        qsizetype user = begin;
        while (is(m_cursor.charAt(user - 1), Word) && m_cursor.charAt(user - 2) != '\\')
            --user;
        return add(isSharedLogin(m_cursor.between(user, begin)) ? TextRange() : TextRange{user, begin});
    }
    // Not a key such as "@timestamp", the scope of a package, or an argument such as `-H @file` and `| @tsv`.
    const qsizetype quotes = endOf(Quote, m_cursor.text, name.end);
    const bool isOther = (quotes > name.end && m_cursor.charAt(quotes) == ':') ||
                         QByteArrayView("/(=").contains(m_cursor.charAt(name.end)) ||
                         (before.endsWith(' ') && m_cursor.charAt(begin - 3) == '-') || hasEnding(before, "| ");
    if (hasEnding(before, "messages/") || hasEnding(before, "%2F") ||
        (!isOther && QByteArrayView(" /\"'([").contains(m_cursor.charAt(begin - 1))))
        add(name);
}

TextRange PeopleReader::quotedName(qsizetype at) const
{
    const qsizetype quote = endOfBackslashes(m_cursor.text, at);
    if (m_cursor.charAt(quote) == '"' && m_cursor.endsString(quote) && !m_cursor.stands("\\u", quote + 1))
        return {};
    ScanCursor near = m_cursor;
    near.text.truncate(std::min(near.text.size(), at + LongestUser));
    const TextRange name = near.stringAt(at);
    return name.end < at + LongestUser ? name : TextRange();
}

/// With its realm: `joe@corp`, `PRIMARY/joe`, `CORP\\joe`.
TextRange PeopleReader::bareName(qsizetype at) const
{
    const QByteArrayView text = m_cursor.text;
    qsizetype end = endOfUnicodeName(text, at);
    if (end == at)
        return {at, at};
    if (std::ranges::none_of(m_cursor.between(at, end), [](char c) { return c >= 'a' || is(c, Digit); })) {
        const qsizetype user = m_cursor.charAt(end) == '/' ? end + 1 : endOfBackslashes(text, end);
        if (is(m_cursor.charAt(user), Letter))
            end = endOfUnicodeName(text, user);
    }
    return {at, m_cursor.charAt(end) == '@' ? endOfUnicodeName(text, end + 1) : end};
}

void PeopleReader::add(TextRange name, Pseudonyms::Kind kind)
{
    while (name.end > name.begin && m_cursor.text[name.end - 1] == '\\')
        --name.end;
    if (name.end - name.begin < 2)
        return;
    const QByteArrayView value = m_cursor.between(name.begin, name.end);
    if (kind == Pseudonyms::Kind::User) {
        const bool isHidden = beginsWith(value, "«") || beginsWith(value, "***") ||
                              (beginsWith(value, "user-") && isOpaqueId(value.sliced(5)));
        if (isHidden || isOpaqueId(value) || isNoUser(value) || m_cursor.names->keeps(value))
            return;
        // An address or a learnt name has the same pseudonym everywhere.
        const qsizetype word = endOf(Word, m_cursor.text.first(name.end), name.begin);
        const auto other = identityIn(m_cursor.text, name.begin, word, IdentityPlace::Text, *m_cursor.names);
        if (other && other->range.begin == name.begin && other->range.end >= name.end &&
            other->kind != Pseudonyms::Kind::Host)
            return;
    }
    m_cursor.found->push_back({.begin = name.begin, .end = name.end, .by = HiddenBy::Identity, .kind = kind});
}

} // namespace rollcall
