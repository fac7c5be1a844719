// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Unescape.h"

#include "redaction/TextKinds.h"
#include "redaction/WordEnds.h"

#include <QString>
#include <algorithm>
#include <array>
#include <string_view>

namespace rollcall {

namespace {

/// The bytes that one escape represents, and its length in the text; length 0: not an escape.
struct Escape
{
    qsizetype length = 0;
    std::array<char, 4> bytes{};
    qsizetype size = 0;
};

qsizetype nextEscape(QByteArrayView text, qsizetype at)
{
    if (is(charIn(text, at), Escaping))
        return at;
    const auto isEscaping = [](ByteVector bytes) { return (bytes == '\\') | areBetween(bytes, '%', '&'); };
    return skipWhile<false>(text, at, isEscaping) ? at : endBefore(Escaping, text, at);
}

Escape byteOf(int value, qsizetype length)
{
    return {length, {static_cast<char>(value)}, 1};
}

Escape characterOf(char32_t code, qsizetype length)
{
    if (code < 0x80)
        return byteOf(static_cast<int>(code), length);
    // For an unpaired surrogate or an invalid code point, returns a byte that no secret contains.
    if (code > 0x10ffff || (code >= 0xd800 && code < 0xe000))
        return byteOf(0xff, length);
    const QByteArray utf8 = QString::fromUcs4(&code, 1).toUtf8();
    Escape escape{length, {}, utf8.size()};
    std::copy(utf8.begin(), utf8.end(), escape.bytes.begin());
    return escape;
}

int digitOf(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    const char lower = static_cast<char>(c | 0x20);
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : 99;
}

/// The number at this position, with a limited number of digits.
struct Number
{
    char32_t value = 0;
    qsizetype digits = 0;
};

Number numberAt(QByteArrayView text, qsizetype at, int base, qsizetype most)
{
    Number number;
    while (number.digits < most && at + number.digits < text.size()) {
        const int digit = digitOf(text[at + number.digits]);
        if (digit >= base)
            break;
        number.value = number.value * static_cast<char32_t>(base) + static_cast<char32_t>(digit);
        ++number.digits;
    }
    return number;
}

/// Of a backslash before a letter or digit.
Escape backslashAt(QByteArrayView text, qsizetype at)
{
    switch (text[at + 1]) {
    case 'u': {
        const Number first = numberAt(text, at + 2, 16, 4);
        if (first.digits < 4)
            return {};
        if (first.value >= 0xd800 && first.value < 0xdc00 && text.sliced(at + 6).startsWith("\\u")) {
            const Number second = numberAt(text, at + 8, 16, 4);
            if (second.digits == 4 && second.value >= 0xdc00 && second.value < 0xe000)
                return characterOf(0x10000 + ((first.value - 0xd800) << 10) + (second.value - 0xdc00), 12);
        }
        return characterOf(first.value, 6);
    }
    case 'U': {
        const Number code = numberAt(text, at + 2, 16, 8);
        return code.digits == 8 ? characterOf(code.value, 10) : Escape();
    }
    case 'x': {
        const Number byte = numberAt(text, at + 2, 16, 2);
        return byte.digits == 2 ? byteOf(static_cast<int>(byte.value), 4) : Escape();
    }
    case 'n':
    case 'r':
        return byteOf('\n', 2);
    case 't':
        return byteOf('\t', 2);
    default:
        break;
    }
    if (const Number octal = numberAt(text, at + 1, 8, 3); octal.digits == 3)
        return byteOf(static_cast<int>(octal.value & 0xff), 4);
    return {};
}

using namespace std::string_view_literals;

struct Entity
{
    std::string_view name;
    char32_t code;
};

/// All HTML 5 entities for ASCII characters.
constexpr std::array AsciiEntities{
    Entity{"Tab", '\t'},   Entity{"NewLine", '\n'},     Entity{"excl", '!'},   Entity{"quot", '"'},
    Entity{"QUOT", '"'},   Entity{"num", '#'},          Entity{"dollar", '$'}, Entity{"percnt", '%'},
    Entity{"amp", '&'},    Entity{"AMP", '&'},          Entity{"apos", '\''},  Entity{"lpar", '('},
    Entity{"rpar", ')'},   Entity{"ast", '*'},          Entity{"midast", '*'}, Entity{"plus", '+'},
    Entity{"comma", ','},  Entity{"period", '.'},       Entity{"sol", '/'},    Entity{"colon", ':'},
    Entity{"semi", ';'},   Entity{"lt", '<'},           Entity{"LT", '<'},     Entity{"equals", '='},
    Entity{"gt", '>'},     Entity{"GT", '>'},           Entity{"quest", '?'},  Entity{"commat", '@'},
    Entity{"lsqb", '['},   Entity{"lbrack", '['},       Entity{"bsol", '\\'},  Entity{"rsqb", ']'},
    Entity{"rbrack", ']'}, Entity{"Hat", '^'},          Entity{"lowbar", '_'}, Entity{"UnderBar", '_'},
    Entity{"grave", '`'},  Entity{"lcub", '{'},         Entity{"lbrace", '{'}, Entity{"verbar", '|'},
    Entity{"vert", '|'},   Entity{"VerticalLine", '|'}, Entity{"rcub", '}'},   Entity{"rbrace", '}'},
};

/// The entities for Latin-1, starting at U+00A0.
constexpr std::array Latin1Entities{
    "nbsp"sv,   "iexcl"sv,  "cent"sv,   "pound"sv,  "curren"sv, "yen"sv,    "brvbar"sv, "sect"sv,   "uml"sv,
    "copy"sv,   "ordf"sv,   "laquo"sv,  "not"sv,    "shy"sv,    "reg"sv,    "macr"sv,   "deg"sv,    "plusmn"sv,
    "sup2"sv,   "sup3"sv,   "acute"sv,  "micro"sv,  "para"sv,   "middot"sv, "cedil"sv,  "sup1"sv,   "ordm"sv,
    "raquo"sv,  "frac14"sv, "frac12"sv, "frac34"sv, "iquest"sv, "Agrave"sv, "Aacute"sv, "Acirc"sv,  "Atilde"sv,
    "Auml"sv,   "Aring"sv,  "AElig"sv,  "Ccedil"sv, "Egrave"sv, "Eacute"sv, "Ecirc"sv,  "Euml"sv,   "Igrave"sv,
    "Iacute"sv, "Icirc"sv,  "Iuml"sv,   "ETH"sv,    "Ntilde"sv, "Ograve"sv, "Oacute"sv, "Ocirc"sv,  "Otilde"sv,
    "Ouml"sv,   "times"sv,  "Oslash"sv, "Ugrave"sv, "Uacute"sv, "Ucirc"sv,  "Uuml"sv,   "Yacute"sv, "THORN"sv,
    "szlig"sv,  "agrave"sv, "aacute"sv, "acirc"sv,  "atilde"sv, "auml"sv,   "aring"sv,  "aelig"sv,  "ccedil"sv,
    "egrave"sv, "eacute"sv, "ecirc"sv,  "euml"sv,   "igrave"sv, "iacute"sv, "icirc"sv,  "iuml"sv,   "eth"sv,
    "ntilde"sv, "ograve"sv, "oacute"sv, "ocirc"sv,  "otilde"sv, "ouml"sv,   "divide"sv, "oslash"sv, "ugrave"sv,
    "uacute"sv, "ucirc"sv,  "uuml"sv,   "yacute"sv, "thorn"sv,  "yuml"sv,
};
static_assert(Latin1Entities.size() == 0x100 - 0xa0);

Escape entityAt(QByteArrayView text, qsizetype at)
{
    constexpr qsizetype LongestName = 12;
    constexpr qsizetype MostDigits = 7;
    if (at + 2 < text.size() && text[at + 1] == '#') {
        const bool isHex = (text[at + 2] | 0x20) == 'x';
        const qsizetype from = at + (isHex ? 3 : 2);
        const Number code = numberAt(text, from, isHex ? 16 : 10, MostDigits);
        const qsizetype end = from + code.digits;
        const bool isClosed = end < text.size() && text[end] == ';'; // optional in browsers
        return code.digits > 0 ? characterOf(code.value, end - at + (isClosed ? 1 : 0)) : Escape();
    }
    const QByteArrayView rest = text.sliced(at + 1).first(std::min(LongestName + 1, text.size() - at - 1));
    const qsizetype length = rest.indexOf(';');
    if (length < 2)
        return {};
    const std::string_view name(rest.data(), static_cast<std::size_t>(length));
    const auto ascii = std::find_if(AsciiEntities.begin(), AsciiEntities.end(),
                                    [name](const Entity &entity) { return entity.name == name; });
    if (ascii != AsciiEntities.end())
        return characterOf(ascii->code, length + 2);
    const auto latin = std::find(Latin1Entities.begin(), Latin1Entities.end(), name);
    if (latin != Latin1Entities.end())
        return characterOf(static_cast<char32_t>(0xa0 + (latin - Latin1Entities.begin())), length + 2);
    return {};
}

/// Calls `take(begin, end, escape)` for each stretch of plain text and the escape that follows it at `end`. The
/// last stretch has no escape.
template <class Take>
void eachEscape(QByteArrayView text, Take take)
{
    qsizetype begin = 0;
    const auto takeAt = [&](qsizetype at, const Escape &escape) {
        if (escape.length == 0)
            return at + 1;
        take(begin, at, escape);
        return begin = at + escape.length;
    };
    for (qsizetype at = nextEscape(text, 0); at < text.size(); at = nextEscape(text, at)) {
        if (text[at] == '%') {
            const Number byte = numberAt(text, at + 1, 16, 2);
            at = takeAt(at, byte.digits == 2 ? byteOf(static_cast<int>(byte.value), 3) : Escape());
        } else if (text[at] == '&') {
            at = takeAt(at, entityAt(text, at));
        } else {
            const qsizetype end = endOfBackslashes(text, at);
            if (end == text.size() || !is(text[end], Letter | Digit)) {
                at = end;
                continue;
            }
            while (end - at >= 2)
                at = takeAt(at, byteOf('\\', 2));
            if (at < end)
                at = takeAt(at, backslashAt(text, at));
        }
    }
    take(begin, text.size(), Escape());
}

} // namespace

void sortAndJoin(std::vector<TextRange> &ranges)
{
    std::sort(ranges.begin(), ranges.end(), [](const TextRange &a, const TextRange &b) { return a.begin < b.begin; });
    std::size_t kept = 0;
    for (const TextRange &range : ranges) {
        if (kept > 0 && range.begin < ranges[kept - 1].end)
            ranges[kept - 1].end = std::max(ranges[kept - 1].end, range.end);
        else
            ranges[kept++] = range;
    }
    ranges.resize(kept);
}

QByteArray unescaped(QByteArrayView text)
{
    QByteArray out;
    char *to = nullptr;
    eachEscape(text, [&](qsizetype begin, qsizetype end, const Escape &escape) {
        if (to == nullptr) {
            if (escape.length == 0)
                return;
            out.resize(text.size()); // no escape is shorter than what it represents
            to = out.data();
        }
        to = std::copy_n(text.data() + begin, end - begin, to);
        to = std::copy_n(escape.bytes.data(), escape.size, to);
    });
    if (to != nullptr)
        out.truncate(to - out.constData());
    return out;
}

void toEscaped(QByteArrayView text, std::vector<TextRange> &ranges)
{
    qsizetype plain = 0; // start of the current stretch in the unescaped text
    std::size_t next = 0;
    bool isInside = false; // the start of the next range has been mapped
    eachEscape(text, [&](qsizetype begin, qsizetype end, const Escape &escape) {
        const qsizetype escapeBegin = plain + end - begin;
        const qsizetype escapeEnd = escapeBegin + escape.size;
        while (next < ranges.size()) {
            TextRange &range = ranges[next];
            if (!isInside) {
                if (range.begin >= escapeEnd && escape.length > 0)
                    break;
                range.begin = range.begin < escapeBegin ? begin + range.begin - plain : end;
                isInside = true;
            }
            // An end between two stretches belongs to the first one.
            if (range.end > escapeEnd)
                break;
            range.end = range.end <= escapeBegin ? begin + range.end - plain : end + escape.length;
            isInside = false;
            ++next;
        }
        plain = escapeEnd;
    });
}

} // namespace rollcall
