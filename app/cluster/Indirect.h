// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>

namespace rollcall {

/// A member that is copied and compared like a value, but whose type only its users need to see. Never null.
/// Indirect.cpp lists the types.
template <class T>
class Indirect
{
public:
    Indirect();
    Indirect(const Indirect &other);
    Indirect &operator=(const Indirect &other);
    ~Indirect();

    bool operator==(const Indirect &other) const;
    T &operator*() { return *m_value; }
    const T &operator*() const { return *m_value; }
    T *operator->() { return m_value.get(); }
    const T *operator->() const { return m_value.get(); }

private:
    std::unique_ptr<T> m_value;
};

} // namespace rollcall
