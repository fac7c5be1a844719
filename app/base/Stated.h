// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <concepts>
#include <utility>

namespace rollcall {

/// A value that may be left unstated. Unlike with std::optional, it can always be read: an unstated one is empty or 0.
template <class T>
class Stated
{
public:
    Stated() = default;
    Stated(T value) : m_value(std::move(value)), m_isStated(true) {}

    explicit operator bool() const { return m_isStated; }
    const T &operator*() const { return m_value; }
    const T *operator->() const { return &m_value; }
    T valueOr(T otherwise) const { return m_isStated ? m_value : std::move(otherwise); }

    bool operator==(const Stated &) const = default;
    /// An unstated one equals no value.
    template <class Other>
    requires(!std::same_as<Other, Stated>) bool operator==(const Other &other) const
    {
        return m_isStated && m_value == other;
    }

private:
    T m_value{};
    bool m_isStated = false;
};

} // namespace rollcall
