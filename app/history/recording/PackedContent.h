// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <map>
#include <optional>

namespace rollcall {

/// Compression for the rows of a recording. Most bodies differ in only a few numbers from an earlier one of the same
/// origin, so they are compressed relative to it, their base.
namespace packedcontent {

/// `base` may have any size; empty: compress without a base. Returns an empty array if there is not enough
/// memory to use that base.
QByteArray packed(const QByteArray &content, const QByteArray &base = {});
/// The largest HTTP body that is read is one of metrics, 32 MiB. In bytes, like the other limits.
inline constexpr qint64 LargestBody = qint64(33) * 1024 * 1024;
/// A cluster file, or the rest of an answer's entry.
inline constexpr qint64 LargestText = qint64(8) * 1024 * 1024;

/// Accepts any bytes: returns nothing if they cannot be unpacked, or exceed `most` bytes unpacked. Also reads the
/// formats of earlier versions.
std::optional<QByteArray> unpacked(const QByteArray &packed, const QByteArray &base = {}, qint64 most = LargestBody);

} // namespace packedcontent

/// Reads the packed rows of one recording. Belongs to the thread of its connection, which must outlive it.
class PackedRows
{
public:
    /// `hasBases`: whether the recording's version supports bases.
    PackedRows(const QSqlDatabase &connection, bool hasBases) : m_connection(connection), m_hasBases(hasBases) {}

    bool hasBases() const { return m_hasBases; }
    /// A row of the table `body`. The error's message describes the fault for people.
    Result<QByteArray> body(qint64 id);
    /// The content of an entry. `base` is the id of its base; null: none.
    Result<QByteArray> content(const QByteArray &packed, const QVariant &base);

private:
    Result<QByteArray> read(const QByteArray &packed, const QVariant &base, qint64 most);

    QSqlDatabase m_connection;
    bool m_hasBases;
    std::optional<QSqlQuery> m_findBody;  ///< prepared once; holds no lock between calls
    std::map<qint64, QByteArray> m_bases; ///< bases read so far
    qint64 m_bytes = 0;                   ///< their total size
};

} // namespace rollcall
