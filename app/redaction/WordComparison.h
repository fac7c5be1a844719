// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <string_view>

// Comparisons that run for every word of a log. Unlike Qt's, they compile to a few instructions for a literal.

namespace rollcall {

inline bool beginsWith(QByteArrayView text, std::string_view start)
{
    return text.size() >= qsizetype(start.size()) && std::string_view(text.data(), start.size()) == start;
}

inline bool hasEnding(QByteArrayView text, std::string_view ending)
{
    return text.size() >= qsizetype(ending.size()) &&
           std::string_view(text.end() - ending.size(), ending.size()) == ending;
}

inline bool equals(QByteArrayView text, std::string_view other)
{
    return text.size() == qsizetype(other.size()) && beginsWith(text, other);
}

} // namespace rollcall
