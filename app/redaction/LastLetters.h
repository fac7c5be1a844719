// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextKinds.h"

namespace rollcall {

/// The last four letters of some words. Rules out most names that end in none of them, whatever their case.
class LastLetters
{
public:
    constexpr LastLetters(std::initializer_list<std::string_view> words = {})
    {
        for (const std::string_view word : words)
            add(word);
    }

    /// The word must consist of at least two letters.
    constexpr void add(std::string_view word)
    {
        const std::size_t size = word.size();
        m_before[slotOf(word[size - 1])][slotOf(word[size - 2])] |= size > 2 ? 1U << slotOf(word[size - 3]) : ~0U;
        m_fourth[slotOf(word[size - 1])][slotOf(word[size - 2])] |= size > 3 ? 1U << slotOf(word[size - 4]) : ~0U;
    }

    constexpr LastLetters operator|(LastLetters other) const
    {
        for (std::size_t last = 0; last < Slots; ++last) {
            for (std::size_t second = 0; second < Slots; ++second) {
                other.m_before[last][second] |= m_before[last][second];
                other.m_fourth[last][second] |= m_fourth[last][second];
            }
        }
        return other;
    }

    /// Only the letters of the name count: `login_id` ends like `loginid`.
    bool mayEnd(QByteArrayView name) const
    {
        qsizetype at = name.size();
        const auto previous = [name, &at]() -> std::size_t {
            while (at > 0) {
                if (is(name[--at], Letter))
                    return slotOf(name[at]);
            }
            return 0; // the slot of no letter
        };
        const std::size_t last = previous();
        const std::size_t second = previous();
        const quint32 thirds = m_before[last][second];
        return thirds != 0 && (thirds >> previous() & 1) != 0 && (m_fourth[last][second] >> previous() & 1) != 0;
    }

private:
    static constexpr std::size_t Slots = 32;
    static constexpr std::size_t slotOf(char c) { return static_cast<uchar>(c) % Slots; }

    /// By the last letter and the one before it: one bit for each letter before these.
    std::array<std::array<quint32, Slots>, Slots> m_before{};
    std::array<std::array<quint32, Slots>, Slots> m_fourth{}; ///< the same for the letter before that
};

} // namespace rollcall
