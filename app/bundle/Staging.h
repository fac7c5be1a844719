// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"
#include "redaction/Redaction.h"

#include <atomic>

namespace rollcall {

/// The files of a bundle before they are archived, in a private folder that is deleted with this object. Everything is
/// redacted before it reaches the disk, paths and descriptions too. Files may be written from several threads; reading
/// begins once all are done.
class Staging final : public BundleContent
{
public:
    /// The reason of a file that is skipped for its format.
    static constexpr QLatin1StringView Opaque{"left out, because secrets could not be hidden in it"};

    /// One file being written. Destroying it without finish() discards the file. Must not outlive the staging.
    class Writer
    {
    public:
        virtual ~Writer() = default;
        /// False if the disk is full; the file is then listed as partial with that reason.
        virtual bool write(QByteArrayView chunk) = 0;
        /// Bytes taken so far, before redaction and cutting.
        virtual qint64 taken() const = 0;
        virtual void finish(BundleFile::Status status = BundleFile::Status::Ok, const QString &reason = {}) = 0;
    };

    /// `folder`: where the private folder is created. Error `bundle.unwritable`.
    static Result<std::unique_ptr<Staging>> make(const QString &folder, std::shared_ptr<const Redaction> redaction,
                                                 RedactionMode mode);
    ~Staging() override;

    /// `file` describes it: path, source, node, time, and what was hidden before. Paths are made safe and unique. If
    /// more than `most` bytes arrive, only the newest lines are kept, and the file is partial; 0: no limit. Archives,
    /// databases and memory dumps cannot be redacted and are listed as skipped, except for profiles and this program's
    /// recordings. A Mattermost configuration, recognised by its file name, keeps only the texts that are known to be
    /// plain.
    std::unique_ptr<Writer> create(BundleFile file, qint64 most = 0);
    /// A whole file at once.
    void add(BundleFile file, const QByteArray &content);
    /// A file made from other staged files. The pseudonyms in it are not replaced a second time.
    void addDerived(BundleFile file, const QByteArray &content);
    /// Lists something that could not be had; `status` and `reason` are set.
    void addMissing(BundleFile file);

    /// Digests are empty until computeDigests().
    const std::vector<BundleFile> &files() const override;
    Result<std::unique_ptr<QIODevice>> open(const QString &path) const override;
    const Redaction &redaction() const;
    RedactionMode mode() const;
    /// For names that are to be replaced or kept; null if only secrets are hidden.
    Pseudonyms *pseudonyms() const;
    /// A short text as it would be in a file of this bundle.
    QString redacted(const QString &text) const;

    /// Paths of the files that lost content to a size limit.
    QStringList shortened() const;
    /// The system's message if a file could not be stored completely; otherwise empty.
    QString fault() const;

    // For the archive, on a worker thread.

    /// Keeps only the last whole lines of a file that fit into `most` bytes; 0: leaves it out.
    void shorten(const QString &path, qint64 most);
    /// Sets the digest of each file that has none. Error `bundle.unreadable`; stops early when cancelled.
    Result<void> computeDigests(const std::atomic<bool> &isCancelled);
    /// Replaces parts of a file, sorted and without overlaps, by `«hidden»`, each up to the end of its last word. In a
    /// binary file, where lengths matter, by asterisks. Error `bundle.unwritable`.
    Result<void> hide(const QString &path, const std::vector<TextRange> &parts);
    /// Deletes the content of a file; it is then listed as skipped.
    void leaveOut(const QString &path, const QString &reason);
    /// Changes path, source, node and reason of a file.
    void rename(const QString &path, const BundleFile &description);

private:
    struct Private;
    class StagedWriter;
    explicit Staging(std::unique_ptr<Private> data);
    std::unique_ptr<Private> d;
};

} // namespace rollcall
