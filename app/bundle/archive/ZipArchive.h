// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QIODevice>
#include <memory>
#include <vector>

struct zip;

namespace rollcall {

/// A regular file in a ZIP archive.
struct ZipEntry
{
    QByteArray name; ///< as the archive has it
    QString path;    ///< safe and unique; see SafePath.h
    qint64 size = 0;
    quint64 index = 0;
};

/// A ZIP archive that is open for reading. One thread at a time.
class ZipArchive
{
public:
    /// Errors: those of NamedFile::open(), `bundle.encrypted`, and `bundle.malformed`, also beyond the limits of
    /// Unpacking. The messages begin with the path.
    static Result<std::unique_ptr<ZipArchive>> open(const QString &path);
    ~ZipArchive();
    Q_DISABLE_COPY_MOVE(ZipArchive)

    const QString &path() const { return m_path; }
    const std::vector<ZipEntry> &entries() const { return m_entries; }
    /// Null if there is no such file. Checks size and checksum; see ContentDevice for errors.
    std::unique_ptr<QIODevice> read(const QString &path) const;

private:
    ZipArchive(QString path, struct zip *zip) : m_path(std::move(path)), m_zip(zip) {}
    Result<void> list(qint64 packedSize);

    QString m_path;
    struct zip *m_zip;
    std::vector<ZipEntry> m_entries;
};

} // namespace rollcall
