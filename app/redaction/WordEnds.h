// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextKinds.h"

#include <QtEndian>
#include <bit>
#include <cstring>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

namespace rollcall {

using ByteVector [[gnu::vector_size(16)]] = uchar;

/// Advances `at` beyond the bytes for which `matches` gives `Skipped`, sixteen bytes at a time. Returns true at
/// the first other byte, and false when fewer than sixteen are left.
template <bool Skipped, class Matches>
Q_ALWAYS_INLINE bool skipWhile(QByteArrayView text, qsizetype &at, Matches matches)
{
    constexpr qsizetype Step = sizeof(ByteVector);
    for (const qsizetype last = text.size() - Step; at <= last; at += Step) {
        ByteVector bytes;
        std::memcpy(&bytes, text.data() + at, Step);
        const auto found = matches(bytes);
#ifdef __SSE2__
        const auto matching = static_cast<uint>(_mm_movemask_epi8(std::bit_cast<__m128i>(found)));
        if (const uint bits = Skipped ? matching ^ 0xffffU : matching; bits != 0) {
            at += static_cast<uint>(std::countr_zero(bits));
            return true;
        }
#else
        const auto [low, high] = std::bit_cast<std::array<quint64, 2>>(Skipped ? ~found : found);
        if ((low | high) != 0) {
            at += (low != 0 ? 0 : Step / 2) + std::countr_zero(qFromLittleEndian(low != 0 ? low : high)) / 8;
            return true;
        }
#endif
    }
    return false;
}

/// The first byte from `at` on that `matches`, which takes both a byte and a ByteVector; the end if there is none.
template <class Matches>
Q_ALWAYS_INLINE qsizetype firstWhere(QByteArrayView text, qsizetype at, Matches matches)
{
    if (skipWhile<false>(text, at, matches))
        return at;
    if (qsizetype last = text.size() - qsizetype{sizeof(ByteVector)}; last >= 0) {
        skipWhile<false>(text, last, matches);
        at = std::max(at, last);
    }
    while (at < text.size() && matches(uchar(text[at])) == 0)
        ++at;
    return at;
}

/// The same for a byte and the one `distance` bytes after it. Far quicker than a search for a frequent first byte.
template <class Matches>
Q_ALWAYS_INLINE qsizetype firstPair(QByteArrayView text, qsizetype at, qsizetype distance, Matches matches)
{
    const QByteArrayView firsts = text.first(std::max<qsizetype>(0, text.size() - distance));
    const auto skip = [&](qsizetype &place) {
        return skipWhile<false>(firsts, place, [&](ByteVector bytes) {
            ByteVector later;
            std::memcpy(&later, text.data() + place + distance, sizeof later);
            return matches(bytes, later);
        });
    };
    if (skip(at))
        return at;
    if (qsizetype last = firsts.size() - qsizetype{sizeof(ByteVector)}; last >= 0) {
        skip(last);
        at = std::max(at, last);
    }
    while (at < firsts.size() && matches(uchar(text[at]), uchar(text[at + distance])) == 0)
        ++at;
    return at < firsts.size() ? at : text.size();
}

/// Which bytes lie in a range. Compares with sign, which takes one instruction.
Q_ALWAYS_INLINE auto areBetween(ByteVector bytes, char first, char last)
{
    using Signed [[gnu::vector_size(16)]] = signed char;
    return std::bit_cast<Signed>(bytes + uchar(127 - last)) > static_cast<signed char>(126 - (last - first));
}

/// The same as endOf() for words and labels, but most of them need no loop.
template <int Kinds>
Q_ALWAYS_INLINE qsizetype quickEndOf(QByteArrayView text, qsizetype at)
{
    static_assert(Kinds == Word || Kinds == (Letter | Digit));
    const auto isOfKinds = [](ByteVector bytes) {
        auto matches = areBetween(bytes | 0x20, 'a', 'z') | areBetween(bytes, '0', '9');
        if constexpr (Kinds == Word)
            matches |= (bytes == '_') | areBetween(bytes, '-', '.');
        return matches;
    };
    return skipWhile<true>(text, at, isOfKinds) ? at : endOf(Kinds, text, at);
}

} // namespace rollcall
