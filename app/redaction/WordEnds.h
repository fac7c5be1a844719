// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextKinds.h"

#include <QtEndian>
#include <bit>
#include <cstring>

namespace rollcall {

/// The same as endOf() for words and labels, but sixteen bytes at a time: most words then need no loop.
template <int Kinds>
Q_ALWAYS_INLINE qsizetype quickEndOf(QByteArrayView text, qsizetype at)
{
    static_assert(Kinds == Word || Kinds == (Letter | Digit));
    constexpr qsizetype Step = 16;
    using Bytes [[gnu::vector_size(16)]] = uchar;
    for (; at + Step <= text.size(); at += Step) {
        Bytes bytes;
        std::memcpy(&bytes, text.data() + at, Step);
        auto matches = ((bytes | 0x20) - 'a' < 26) | (bytes - '0' < 10);
        if constexpr (Kinds == Word)
            matches |= (bytes == '_') | (bytes == '.') | (bytes == '-');
        const auto others = std::bit_cast<std::array<quint64, 2>>(~matches);
        if (others[0] != 0)
            return at + std::countr_zero(qFromLittleEndian(others[0])) / 8;
        if (others[1] != 0)
            return at + Step / 2 + std::countr_zero(qFromLittleEndian(others[1])) / 8;
    }
    return endOf(Kinds, text, at);
}

} // namespace rollcall
