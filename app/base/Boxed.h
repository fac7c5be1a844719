// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>

namespace rollcall {

/// A heap-allocated value that is created on first use and copied with its owner. For large members that are rarely
/// needed, in arrays that are iterated often: the remaining members stay close together in memory.
template <class T>
class Boxed
{
public:
    Boxed() = default;
    Boxed(const Boxed &other) : m_value(other.m_value ? std::make_unique<T>(*other.m_value) : nullptr) {}
    Boxed(Boxed &&) noexcept = default;
    Boxed &operator=(const Boxed &other)
    {
        if (this != &other)
            m_value = other.m_value ? std::make_unique<T>(*other.m_value) : nullptr;
        return *this;
    }
    Boxed &operator=(Boxed &&) noexcept = default;
    ~Boxed() = default;

    // As with std::optional.
    Boxed &operator=(T value)
    {
        made() = std::move(value);
        return *this;
    }
    void reset() { m_value.reset(); }
    explicit operator bool() const { return m_value != nullptr; }
    T &operator*() { return *m_value; }
    const T &operator*() const { return *m_value; }
    T *operator->() { return get(); }
    const T *operator->() const { return get(); }

    /// Null until it has a value.
    T *get() { return m_value.get(); }
    const T *get() const { return m_value.get(); }
    const T &orEmpty() const
    {
        static const T empty{};
        return m_value ? *m_value : empty;
    }
    /// Creates the value on first use.
    T &made()
    {
        if (!m_value)
            m_value = std::make_unique<T>();
        return *m_value;
    }

private:
    std::unique_ptr<T> m_value;
};

} // namespace rollcall
