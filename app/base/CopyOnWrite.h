// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSharedData>
#include <utility>

namespace rollcall {

/// A large value that all copies share until one of them is edited. Without a value, it reads as an empty one.
template <class T>
class CopyOnWrite
{
public:
    CopyOnWrite() = default;
    CopyOnWrite(const T &value) : m_box(new Box{{}, value}) {}
    CopyOnWrite(T &&value) : m_box(new Box{{}, std::move(value)}) {}

    explicit operator bool() const { return m_box.constData() != nullptr; }
    const T &operator*() const
    {
        static const T empty{};
        return *this ? m_box->value : empty;
    }
    const T *operator->() const { return &**this; }
    /// The reference must not be used once this has been copied again.
    T &edit()
    {
        if (!*this)
            m_box.reset(new Box{});
        return m_box->value;
    }

    bool operator==(const CopyOnWrite &other) const
    {
        return m_box.constData() == other.m_box.constData() || **this == *other;
    }

private:
    struct Box : QSharedData
    {
        T value;
    };

    QSharedDataPointer<Box> m_box;
};

} // namespace rollcall
