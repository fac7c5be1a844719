// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Details.h"

namespace rollcall {

static QJsonObject withEntries(QJsonObject object, const QJsonObject &entries)
{
    for (auto each = entries.begin(); each != entries.end(); ++each)
        object.insert(each.key(), each.value());
    return object;
}

Details::Details(std::initializer_list<Entry> entries)
{
    for (const Entry &entry : entries)
        set(entry);
}

void Details::set(const Entry &entry)
{
    (entry.kind == Figure ? m_fixed : m_figures).remove(entry.key);
    (entry.kind == Figure ? m_figures : m_fixed).insert(entry.key, entry.value);
}

void Details::remove(const char *key)
{
    m_fixed.remove(QLatin1StringView(key));
    m_figures.remove(QLatin1StringView(key));
}

void Details::add(const Details &other)
{
    m_fixed = withEntries(m_fixed, other.m_fixed);
    m_figures = withEntries(m_figures, other.m_figures);
}

bool Details::isAlike(const Details &other) const
{
    return *this == other || (m_fixed == other.m_fixed && m_figures.keys() == other.m_figures.keys());
}

bool Details::operator==(const Details &other) const
{
    return m_figures.size() == other.m_figures.size() ? m_fixed == other.m_fixed && m_figures == other.m_figures
                                                      : all() == other.all();
}

QJsonObject Details::all() const
{
    return withEntries(m_fixed, m_figures);
}

} // namespace rollcall
