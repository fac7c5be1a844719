// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Pseudonyms.h"
#include "redaction/Unescape.h"

#include <QtEndian>
#include <bitset>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace rollcall {

class LastLetters;

/// Names that Pseudonyms was told of, in a form that is quick to search for.
class LearntNames
{
public:
    explicit LearntNames(bool keepsServers = false);

    /// Whether only people are hidden.
    bool keepsServers() const { return m_keepsServers; }

    void learn(Pseudonyms::Kind kind, const QByteArray &name);
    void keep(const QByteArray &name) { m_kept.insert(name.toLower().toStdString()); }

    struct Found
    {
        qsizetype size = 0; ///< 0: none
        Pseudonyms::Kind kind = Pseudonyms::Kind::Host;
    };
    /// The longest name that stands there as a word of its own.
    Found at(QByteArrayView text, qsizetype at) const
    {
        return at < text.size() - 1 && m_starts[startOf(text, at)] ? longestAt(text, at) : Found();
    }
    /// Whether a name, address or domain stays readable.
    bool keeps(QByteArrayView name) const;

private:
    /// The two bytes there, whatever their case. Both must exist.
    static std::size_t startOf(QByteArrayView text, qsizetype at)
    {
        constexpr std::size_t CaseBits = 0x2020;
        return qFromUnaligned<quint16>(text.data() + at) | CaseBits;
    }
    Found longestAt(QByteArrayView text, qsizetype at) const;

    std::map<std::size_t, std::vector<std::pair<QByteArray, Pseudonyms::Kind>>> m_learnt; ///< by the first two letters
    std::bitset<0x10000> m_starts; ///< the keys of that map; most texts need no further look
    std::set<std::string, std::less<>> m_kept;
    bool m_keepsServers;
};

/// A text that identifies a person or a computer.
struct Identity
{
    TextRange range;
    Pseudonyms::Kind kind;
};

/// Where a word stands.
enum class IdentityPlace {
    Text,
    Login, ///< in a URL, where `@` does not mean an e-mail address
    Host,  ///< in a URL, where a name needs no domain to be a host
};

/// The first identity that starts within the word from `begin` to `end`; it may be longer than the word.
std::optional<Identity> identityIn(QByteArrayView text, qsizetype begin, qsizetype end, IdentityPlace place,
                                   const LearntNames &names);

/// Whether the value of that name is a host.
bool namesHost(QByteArrayView name);
/// A name needs one of these endings for namesHost().
const LastLetters &endingsOfHosts();

} // namespace rollcall
