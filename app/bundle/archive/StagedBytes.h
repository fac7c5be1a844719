// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QFile>
#include <QIODevice>
#include <memory>

namespace rollcall {

/// Where the bytes of a staged file lie: from `begin` on, and around the end of the file on the disk to its start.
struct StagedPlace
{
    QString file;
    qint64 begin = 0;
    qint64 size = 0;
    qint64 capacity = 0; ///< where it continues at the start
};

/// Writes a staged file. With a limit the disk holds no more than that: the newest bytes replace the oldest.
class StagedBytes
{
public:
    /// `most`: 0 for no limit.
    StagedBytes(const QString &path, qint64 most);

    /// False once the disk is full or fails; what was written before stays valid.
    bool write(QByteArrayView bytes);
    /// The system's message; empty if all went well.
    const QString &fault() const { return m_fault; }
    /// Closes the file. If bytes were lost to the limit, it begins with a whole line.
    StagedPlace finish();
    /// How many of the oldest bytes are left out; after finish().
    qint64 lost() const { return m_lost; }

private:
    QFile m_file;
    qint64 m_most;
    qint64 m_written = 0;
    qint64 m_lost = 0;
    QString m_fault;
};

/// The last `most` bytes, without the line that they begin in. Requires `most <= place.size`.
StagedPlace lastLines(StagedPlace place, qint64 most);

/// Null if the file cannot be opened.
std::unique_ptr<QIODevice> readStaged(const StagedPlace &place);

} // namespace rollcall
