// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QString>
#include <optional>
#include <utility>

namespace rollcall {

struct FileStatus
{
    bool isRegular = false;
    bool isFolder = false;
    bool isOwn = false;     ///< belongs to the user of this process
    bool isRemoved = false; ///< no name leads to it any more
    unsigned permissions = 0;
    qint64 size = 0;

    bool canOthersWrite() const { return !isOwn || (permissions & 022U) != 0; }
};

enum class Links { Followed, Refused };

/// With Links::Refused, of a link itself. Nothing if it cannot be had.
std::optional<FileStatus> fileStatus(const QString &path, Links links);
std::optional<FileStatus> fileStatus(int descriptor);
/// Takes the exclusive lock of an open file without waiting. It lasts until the file is closed or the process ends.
bool tryLock(int descriptor);
/// Whether somebody holds that lock. If not, nobody can take it until this descriptor is closed.
bool isLockedElsewhere(int descriptor);
/// A name of exactly this open file, wherever its own name leads by now. It is a link to that name.
QString pathOfDescriptor(int descriptor);
/// A new name only survives a power failure once its folder is on the disk too.
void syncFolderOf(const QString &path);
/// Makes a folder for its owner alone, unless something has that name.
bool ensureFolder(const QString &path);

/// Owns a file's descriptor, which no child process inherits. Here and above, `errno` says why something failed.
class OpenFile
{
public:
    OpenFile() = default;
    /// A new file for its owner alone; fails if anything has that name.
    static OpenFile createPrivate(const QString &path);
    // Neither waits, because the name may be that of a pipe.
    static OpenFile forReading(const QString &path, Links links = Links::Followed);
    static OpenFile forUpdate(const QString &path);

    OpenFile(OpenFile &&other) noexcept : m_descriptor(other.release()) {}
    OpenFile &operator=(OpenFile &&other) noexcept;
    ~OpenFile();

    explicit operator bool() const { return m_descriptor >= 0; }
    int descriptor() const { return m_descriptor; }
    /// The caller closes it.
    int release() { return std::exchange(m_descriptor, -1); }

    bool writeAll(QByteArrayView bytes) const;
    /// Cuts the file off, and continues writing there.
    bool truncate(qint64 size) const;
    /// Returns when the content is on the disk.
    bool sync() const;
    bool restrictToOwner() const;

private:
    explicit OpenFile(int descriptor) : m_descriptor(descriptor) {}

    int m_descriptor = -1;
};

} // namespace rollcall
