// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/archive/ZipDirectory.h"
#include "platform/NamedFile.h"

#include <atomic>
#include <memory>

struct zip;

namespace rollcall {

/// A ZIP archive that is open for reading, with a directory that readZipDirectory() accepted. One thread at a time.
class ZipArchive
{
public:
    /// Errors: those of NamedFile::open(), `bundle.malformed`; the messages begin with the path.
    static Result<std::unique_ptr<ZipArchive>> open(const QString &path);
    /// An archive in memory; `name` stands for its path in messages.
    static Result<std::unique_ptr<ZipArchive>> open(const QByteArray &bytes, const QString &name);
    ~ZipArchive();
    ZipArchive(const ZipArchive &) = delete;
    ZipArchive &operator=(const ZipArchive &) = delete;

    const std::vector<ZipEntry> &entries() const { return m_entries; }
    /// Null if there is no such file. Checks size and checksum; see ContentDevice for errors.
    std::unique_ptr<QIODevice> read(const QString &path) const;
    /// Reads everything once. Error `bundle.malformed`, for the first file that is damaged.
    Result<void> checkContent(const std::atomic<bool> &isCancelled) const;

    const QString &path() const { return m_path; }
    /// The archive itself, to be read from any place.
    QIODevice &file() const { return *m_file; }

private:
    explicit ZipArchive(QString path) : m_path(std::move(path)) {}
    Error fault(const Error &error) const;
    Result<void> compare() const;

    QString m_path;
    std::optional<NamedFile> m_named;
    QByteArray m_bytes;
    std::unique_ptr<QIODevice> m_file;
    std::vector<ZipEntry> m_entries;
    struct zip *m_zip = nullptr;
};

} // namespace rollcall
