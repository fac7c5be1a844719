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

/// Advances `at` to the first byte that matches, sixteen bytes at a time. Returns false when fewer are left.
template <class Matches>
Q_ALWAYS_INLINE bool skipUntil(QByteArrayView text, qsizetype &at, Matches matches)
{
    constexpr qsizetype Step = sizeof(ByteVector);
    for (; at <= text.size() - Step; at += Step) {
        ByteVector bytes;
        std::memcpy(&bytes, text.data() + at, Step);
        const auto found = matches(bytes);
#ifdef __SSE2__
        if (const auto bits = static_cast<uint>(_mm_movemask_epi8(std::bit_cast<__m128i>(found))); bits != 0) {
            at += std::countr_zero(bits);
            return true;
        }
#else
        const auto [low, high] = std::bit_cast<std::array<quint64, 2>>(found);
        if ((low | high) != 0) {
            at += (low != 0 ? 0 : Step / 2) + std::countr_zero(qFromLittleEndian(low != 0 ? low : high)) / 8;
            return true;
        }
#endif
    }
    return false;
}

/// The same as endOf() for words and labels, but most of them need no loop.
template <int Kinds>
Q_ALWAYS_INLINE qsizetype quickEndOf(QByteArrayView text, qsizetype at)
{
    static_assert(Kinds == Word || Kinds == (Letter | Digit));
    const auto isOther = [](ByteVector bytes) {
        auto matches = ((bytes | 0x20) - 'a' < 26) | (bytes - '0' < 10);
        if constexpr (Kinds == Word)
            matches |= (bytes == '_') | (bytes == '.') | (bytes == '-');
        return ~matches;
    };
    return skipUntil(text, at, isOther) ? at : endOf(Kinds, text, at);
}

} // namespace rollcall
