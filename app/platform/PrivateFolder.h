// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QDir>
#include <QString>
#include <memory>

namespace rollcall {

/// A new folder that only the owner can read. It is deleted with this object; if the process is killed first, the next
/// make() with the same parent and name deletes it.
class PrivateFolder
{
public:
    /// Creates `parent`/`name`-XXXXXX. Error `bundle.unwritable`, with the path and the system's message.
    static Result<std::unique_ptr<PrivateFolder>> make(const QString &parent, const QString &name);
    ~PrivateFolder();
    PrivateFolder(const PrivateFolder &) = delete;
    PrivateFolder &operator=(const PrivateFolder &) = delete;

    /// Deletes what make() would, without making a folder.
    static void removeLeftovers(const QDir &parent, const QString &name);

    /// For an exit without destructors: deletes all folders of this process, and blocks make() for good. Waits a second
    /// at most, because a disk may hang.
    static void removeAll();

    const QString &path() const { return m_path; }
    QString filePath(const QString &name) const { return m_path + QLatin1Char('/') + name; }

private:
    PrivateFolder(QString path, int lock);

    QString m_path;
    int m_lock; ///< a descriptor whose lock tells other processes that the folder is in use; -1: no locks there
};

} // namespace rollcall
