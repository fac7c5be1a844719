// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/WordComparison.h"

#include <array>
#include <bit>
#include <initializer_list>

namespace rollcall {

/// A constant set of up to 64 words. Most other words are ruled out by their first and last byte.
class WordSet
{
public:
    constexpr WordSet(std::initializer_list<std::string_view> words)
    {
        std::size_t index = 0;
        for (const std::string_view word : words) {
            m_byFirst[slotOf(word.front())] |= quint64{1} << index;
            m_byLast[slotOf(word.back())] |= quint64{1} << index;
            m_words[index++] = word;
        }
    }

    bool contains(QByteArrayView word) const
    {
        if (word.isEmpty())
            return false;
        for (quint64 left = m_byFirst[slotOf(word.front())] & m_byLast[slotOf(word.back())]; left != 0;
             left &= left - 1) {
            if (equals(word, m_words[static_cast<std::size_t>(std::countr_zero(left))]))
                return true;
        }
        return false;
    }

private:
    static constexpr std::size_t Slots = 32;
    static constexpr std::size_t slotOf(char c) { return static_cast<uchar>(c) % Slots; }

    std::array<std::string_view, 64> m_words{};
    std::array<quint64, Slots> m_byFirst{}; ///< one bit for each word
    std::array<quint64, Slots> m_byLast{};
};

} // namespace rollcall
