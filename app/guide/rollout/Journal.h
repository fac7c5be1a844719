// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "platform/BackgroundTask.h"
#include "platform/OpenFile.h"

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <vector>

namespace rollcall {

/// An append-only file of JSON lines, each with the SHA-256 of itself and of the line before it. That finds and locates
/// accidents and careless edits. It proves nothing against a forger, who can compute the hashes anew: what an entry
/// says is a claim that others have to check. What append() returned from is on the disk. Mode 0600; one writer at a
/// time. Another thread does the writing; a disk that stays silent for `Patience` gives `journal.unwritable`.
class Journal
{
public:
    static constexpr qint64 Largest = qint64{64} * 1024 * 1024;

    /// Makes a new file. `journal.exists`, `journal.unwritable`.
    static Result<Journal> create(const QString &path);
    /// Opens one to write on. A last line that was being written when the program or the machine died is cut off: it
    /// never took effect. Besides the errors of read(): `journal.in_use`, `journal.unwritable`.
    static Result<Journal> open(const QString &path);
    /// All entries, oldest first. `journal.unreadable`; `journal.damaged`: the message names the line.
    static Result<std::vector<QJsonObject>> read(const QString &path);
    /// The same of a text.
    static Result<std::vector<QJsonObject>> parse(const QByteArray &text, const QString &fileName);

    Journal(Journal &&) = default;
    Journal &operator=(Journal &&) = default;

    const QString &path() const { return m_path; }
    /// As they were when it was opened.
    const std::vector<QJsonObject> &entries() const { return m_entries; }
    /// With an error nothing was added, and nothing may be done that the entry would have told of. The keys `previous`
    /// and `hash` are the journal's own.
    Result<void> append(const QJsonObject &entry);

private:
    Journal(QString path, OpenFile file) : m_path(std::move(path)), m_file(std::make_shared<OpenFile>(std::move(file)))
    {}
    static Result<Journal> createHere(const QString &path);
    static Result<Journal> openHere(const QString &path);

    QString m_path;
    std::shared_ptr<OpenFile> m_file;
    DetachedThread m_writing; ///< of the last entry
    qint64 m_size = 0;        ///< up to the end of the last whole line
    QByteArray m_hash;        ///< of that line
    std::vector<QJsonObject> m_entries;
};

} // namespace rollcall
