// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonArray>
#include <QJsonObject>
#include <initializer_list>

namespace rollcall {

/// The part of the evidence that is only told: arguments of a sentence, and keys of a report. Nothing can decide by it,
/// because nothing but the codec in EvidenceJson.h can read it.
class Details
{
public:
    /// A figure changes by itself, which is no news.
    enum Kind { Fixed, Figure };
    struct Entry
    {
        Entry(const char *name, QJsonValue json, Kind its = Fixed) : key(name), value(std::move(json)), kind(its) {}
        Entry(const char *name, const QStringList &list) : Entry(name, QJsonArray::fromStringList(list)) {}

        QLatin1StringView key;
        QJsonValue value;
        Kind kind;
    };

    Details() = default;
    Details(std::initializer_list<Entry> entries);

    void set(const Entry &entry);
    void remove(const char *key);
    /// Adds those of the other, which win.
    void add(const Details &other);

    /// Whether at most the values of figures differ.
    bool isAlike(const Details &other) const;
    /// Stored ones do not know which are figures, so that makes no difference.
    bool operator==(const Details &other) const;

private:
    friend class EvidenceCodec;

    QJsonObject all() const;

    QJsonObject m_fixed, m_figures;
};

} // namespace rollcall
