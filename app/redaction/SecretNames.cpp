// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/SecretNames.h"

#include "redaction/LastLetters.h"
#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"
#include "redaction/WordSet.h"

#include <algorithm>
#include <bit>

namespace rollcall {

namespace {

struct Ending
{
    std::string_view word;
    bool isOfKeysOnly = false;
};

/// A name with one of these endings indicates a secret. Compared in lower case, without separators and trailing digits.
constexpr std::array Endings{
    Ending{"password"},
    Ending{"passwd"},
    Ending{"passphrase"},
    Ending{"passcode"},
    Ending{"storepass"},
    Ending{"keypass"},
    Ending{"requirepass"},
    Ending{"masterauth"},
    Ending{"keybase"},
    Ending{"pwd"},
    Ending{"secret"},
    Ending{"secrets"},
    Ending{"token"},
    Ending{"tokens"},
    Ending{"credential"},
    Ending{"credentials"},
    Ending{"apikey"},
    Ending{"privatekey"},
    Ending{"secretkey"},
    Ending{"masterkey"},
    Ending{"hookid"},
    Ending{"inviteid"},
    Ending{"deviceid"},
    Ending{"samlresponse"},
    Ending{"codeverifier"},
    Ending{"accesskey"},
    Ending{"accesskeyid"},
    Ending{"encryptkey"},
    Ending{"encryptionkey"},
    Ending{"signingkey"},
    Ending{"sharedkey"},
    Ending{"serverkey"},
    Ending{"authkey"},
    Ending{"authorization"},
    Ending{"sessionid"},
    Ending{"portusauth"},
    Ending{"datasource", true},
    Ending{"key", true},
    Ending{"salt", true},
    Ending{"datasourcereplicas", true},
    Ending{"cookie", true},
    Ending{"connectionurl"},
    Ending{"connectionstring"},
    Ending{"linksalt"},
    Ending{"invitesalt"},
    Ending{"passwordsalt"},
    Ending{"clientkey"},
    Ending{"licensekey"},
    Ending{"accountkey"},
    Ending{"sessionkey"},
    Ending{"gossipkey"},
    Ending{"appkey"},
    Ending{"keydata"},
    Ending{"bindpw"},
    Ending{"rootpw"},
    Ending{"passwordhash"},
    Ending{"passwordconfirmation"},
    Ending{"amzsignature"},
    Ending{"mmcsrf"},
    Ending{"gitlabsession"},
    Ending{"passwords"},
    Ending{"webhookurl"},
    Ending{"searchreplicas", true},
};

/// These indicate a secret only as a word of their own: `DB_PASS`, `smtpPass`, but not `bypass`.
constexpr std::array<std::string_view, 3> Words{"pass", "auth", "sig"};

/// These say which of several secrets is meant: `db_password_old`, `apiKeyProd`.
constexpr std::string_view Qualifiers[]{"prod",      "production", "stage",   "staging",  "dev",     "test",
                                        "qa",        "old",        "new",     "previous", "current", "primary",
                                        "secondary", "backup",     "replica", "admin",    "value",   "plain"};

/// These make a variable a setting or a message about a secret: `PASSWORD_MIN_LENGTH`, `TOKEN_EXPIRED`.
constexpr WordSet Properties{"AGE",      "ALGORITHM", "ATTEMPTS", "AUDIENCE", "COUNT",   "DAYS",       "DIR",
                             "DISABLED", "ENABLE",    "ENABLED",  "ENDPOINT", "ERROR",   "EXPIRATION", "EXPIRED",
                             "EXPIRES",  "EXPIRY",    "FAILED",   "FILE",     "FORMAT",  "FOUND",      "HEADER",
                             "HOST",     "HOURS",     "ID",       "INTERVAL", "INVALID", "ISSUER",     "LEN",
                             "LENGTH",   "LIFETIME",  "LIMIT",    "MAX",      "METHOD",  "MIN",        "MINUTES",
                             "MISSING",  "MODE",      "NAME",     "PATH",     "POLICY",  "PORT",       "PREFIX",
                             "PROVIDER", "REQUIRED",  "RESET",    "SCOPE",    "SECONDS", "SIZE",       "TIME",
                             "TIMEOUT",  "TTL",       "TYPE",     "URI",      "URL",     "USERNAME",   "VERSION"};

/// Within a name, these usually name a group of settings: `LDAP_AUTH_FILTER`.
constexpr WordSet Groups{"AUTH", "AUTHORIZATION", "SIG", "TOKENS", "SECRETS"};

constexpr std::size_t LongestEnding =
    std::max_element(Endings.begin(), Endings.end(), [](auto &a, auto &b) { return a.word.size() < b.word.size(); })
        -> word.size();

constexpr LastLetters Lasts = [] {
    LastLetters lasts;
    for (const Ending &ending : Endings)
        lasts.add(ending.word);
    for (const std::string_view word : Words)
        lasts.add(word);
    for (const std::string_view word : Qualifiers)
        lasts.add(word);
    return lasts;
}();

constexpr std::size_t LettersCount = 26;

/// One bit for each ending with that last letter.
constexpr std::array<quint64, LettersCount> ByLastLetter = [] {
    static_assert(Endings.size() <= 64);
    std::array<quint64, LettersCount> bits{};
    for (std::size_t i = 0; i < Endings.size(); ++i)
        bits[static_cast<std::size_t>(Endings[i].word.back() - 'a')] |= quint64{1} << i;
    return bits;
}();

char lower(char c)
{
    return static_cast<char>(c | 0x20);
}

bool isUpper(char c)
{
    return c >= 'A' && c <= 'Z';
}

bool endsWith(std::string_view text, std::string_view ending)
{
    return text.size() >= ending.size() && text.substr(text.size() - ending.size()) == ending;
}

inline bool endsWithWord(QByteArrayView name, std::string_view word)
{
    const qsizetype first = name.size() - static_cast<qsizetype>(word.size());
    if (first < 0 ||
        !std::equal(word.begin(), word.end(), name.begin() + first, [](char a, char b) { return a == lower(b); }))
        return false;
    return first == 0 || !is(name[first - 1], Letter) || (isUpper(name[first]) && !isUpper(name[first - 1]));
}

inline QByteArrayView upToLastLetter(QByteArrayView name)
{
    while (!name.isEmpty() && !is(name.back(), Letter))
        name.chop(1);
    return name;
}

bool endsInSecret(QByteArrayView name, NamePlace place)
{
    if (!Lasts.mayEnd(name))
        return false;
    std::array<char, LongestEnding> letters{};
    std::size_t first = letters.size(); // filled from the back, because only the end matters
    for (qsizetype i = name.size(); i > 0 && first > 0; --i) {
        if (is(name[i - 1], Letter | Digit))
            letters[--first] = is(name[i - 1], Digit) ? name[i - 1] : lower(name[i - 1]);
    }
    const std::string_view end(letters.data() + first, letters.size() - first);
    // Public keys are no secrets, and they help to tell nodes apart.
    if (endsWith(end, "publickey"))
        return false;
    if (hasEnding(name, "_KEY") || hasEnding(name, "_SALT")) // variables of the environment
        return true;
    for (quint64 left = ByLastLetter[static_cast<std::size_t>(end.back() - 'a')]; left != 0; left &= left - 1) {
        const Ending &ending = Endings[static_cast<std::size_t>(std::countr_zero(left))];
        if (ending.word.size() <= end.size() && end[end.size() - ending.word.size()] == ending.word.front() &&
            !(ending.isOfKeysOnly && place == NamePlace::Text) && endsWith(end, ending.word))
            return true;
    }
    return std::any_of(Words.begin(), Words.end(), [name](std::string_view word) { return endsWithWord(name, word); });
}

bool endsInQualifiedSecret(QByteArrayView name)
{
    return std::ranges::any_of(Qualifiers, [name](std::string_view word) {
        return lower(name.back()) == word.back() && endsWithWord(name, word) &&
               endsInSecret(upToLastLetter(name.chopped(qsizetype(word.size()))), NamePlace::Text);
    });
}

/// In an environment variable, any words but properties may follow the secret: `SMTP_PASSWORD_EU_WEST`.
bool isSecretVariable(QByteArrayView name)
{
    constexpr int MostWords = 4;
    for (int i = 0; i <= MostWords && !name.isEmpty(); ++i) {
        const qsizetype underscore = name.lastIndexOf('_');
        const QByteArrayView word = name.sliced(underscore + 1);
        if (i > 0 && endsInSecret(name, NamePlace::Text) && !Groups.contains(word))
            return true;
        if (underscore < 0 || Properties.contains(word))
            break;
        name = upToLastLetter(name.first(underscore));
    }
    return false;
}

} // namespace

const LastLetters &endingsOfSecrets()
{
    return Lasts;
}

bool namesSecret(QByteArrayView name, NamePlace place)
{
    name = upToLastLetter(name);
    if (Lasts.mayEnd(name) && (endsInSecret(name, place) || endsInQualifiedSecret(name)))
        return true;
    return !name.isEmpty() && isUpper(name.back()) && isSecretVariable(name);
}

bool mentionsSecret(QByteArrayView text)
{
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype end = endOf(Word, text, at);
        if (end > at && namesSecret(text.sliced(at, end - at)))
            return true;
        at = end + 1;
    }
    return false;
}

} // namespace rollcall
