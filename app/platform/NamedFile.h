// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "platform/OpenFile.h"

#include <QByteArray>

namespace rollcall {

/// Safely opens a file that a user or an untrusted cluster file named. The path may lead to a device, a pipe or an
/// endless file, so only regular files are opened, and only up to a limit is read. Checks apply to the open descriptor
/// rather than the path, which may point elsewhere a moment later.
///
/// Any call can block forever, for example on a network mount whose server is gone. On the event loop's thread, wrap
/// them in runInBackground() or runWithTimeout().
class NamedFile
{
public:
    using Links = rollcall::Links;

    /// Error messages omit the path, so that callers can put it in front: `file.missing`, `file.unreadable`,
    /// `file.link`, `file.not_regular`.
    static Result<NamedFile> open(const QString &path, Links links = Links::Followed);
    /// Reads a whole regular file. Errors: those of open(), and `file.too_large`.
    static Result<QByteArray> read(const QString &path, qint64 largest);
    /// Like read(), for the event loop's thread when the content is needed at once. Additional error: `file.silent`
    /// (timeout).
    static Result<QByteArray> readPatiently(const QString &path, qint64 largest);

    /// The file's status at the time it was opened.
    const FileStatus &status() const { return m_status; }
    int descriptor() const { return m_file.descriptor(); }
    /// Errors: `file.too_large`, `file.unreadable`.
    Result<QByteArray> readAll(qint64 largest);

private:
    NamedFile(OpenFile file, const FileStatus &status) : m_file(std::move(file)), m_status(status) {}

    OpenFile m_file;
    FileStatus m_status;
};

} // namespace rollcall
