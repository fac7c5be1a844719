// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Indirect.h"

#include "cluster/ExtraSettings.h"
#include "cluster/RuleSettings.h"

namespace rollcall {

template <class T>
Indirect<T>::Indirect() : m_value(std::make_unique<T>())
{}

template <class T>
Indirect<T>::Indirect(const Indirect &other) : m_value(std::make_unique<T>(*other))
{}

template <class T>
Indirect<T> &Indirect<T>::operator=(const Indirect &other)
{
    if (this != &other)
        *m_value = *other;
    return *this;
}

template <class T>
Indirect<T>::~Indirect() = default;

template <class T>
bool Indirect<T>::operator==(const Indirect &other) const
{
    return *m_value == *other;
}

template class Indirect<ExtraSettings>;
template class Indirect<Rules>;

} // namespace rollcall
