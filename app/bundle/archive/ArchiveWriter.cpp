// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ArchiveWriter.h"

#include "bundle/archive/ArchiveProof.h"
#include "bundle/archive/Encryption.h"
#include "bundle/archive/ZipWriter.h"
#include "platform/OpenFile.h"
#include "platform/PrivateFolder.h"
#include "platform/SavedFile.h"

#include <QBuffer>
#include <QFileInfo>
#include <cerrno>
#include <cstring>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

Error unwritable(const QString &path, const QString &why)
{
    return {u"bundle.unwritable"_s, u"%1 cannot be written: %2"_s.arg(path, why)};
}

QString systemMessage()
{
    return QString::fromLocal8Bit(std::strerror(errno));
}

/// Part of the whole progress, from one share to another.
std::function<void(double)> partOf(const std::function<void(double)> &progress, double from, double to)
{
    return [&progress, from, to](double share) {
        if (progress)
            progress(from + (to - from) * share);
    };
}

/// Words that the manifest always contains. A secret that is one of them is no secret.
const QStringList &ownWords()
{
    static const QStringList words{u"rollcall cluster createdAt window redaction people identities collectedAt"_s,
                                   u"partial refused skipped missing manifest.json README.txt findings.html"_s};
    return words;
}

class ArchiveRun
{
public:
    ArchiveRun(Staging &staging, const ManifestHead &head, const ArchiveOptions &options,
               const std::atomic<bool> &isCancelled, const std::function<void(double)> &progress)
        : m_staging(staging),
          m_head(head),
          m_search(options.secrets, options.openTexts + ownWords()),
          m_isCancelled(isCancelled),
          m_progress(progress)
    {}

    /// Writes an archive without secrets to a path where nothing is.
    Result<void> write(const QString &path);
    qint64 hidden() const;

private:
    Result<void> pack(const QString &path, double from, double to);

    Staging &m_staging;
    const ManifestHead &m_head;
    SecretSearch m_search;
    const std::atomic<bool> &m_isCancelled;
    const std::function<void(double)> &m_progress;
};

qint64 ArchiveRun::hidden() const
{
    qint64 sum = 0;
    for (const BundleFile &file : m_staging.files())
        sum += file.hidden.total();
    return sum;
}

Result<void> ArchiveRun::pack(const QString &path, double from, double to)
{
    if (Result<void> done = m_staging.computeDigests(m_isCancelled); !done)
        return done;
    if (m_isCancelled)
        return Error{u"bundle.cancelled"_s, u"cancelled"_s};
    Manifest manifest{m_head, hidden(), m_staging.files()};
    manifest.head.cluster = m_staging.redacted(m_head.cluster);
    manifest.head.mode = m_staging.mode();
    const QByteArray text = manifest.toJson();
    std::vector<ZipInput> inputs;
    inputs.push_back({Manifest::FileName, text.size(), [&text]() -> std::unique_ptr<QIODevice> {
                          auto buffer = std::make_unique<QBuffer>();
                          buffer->setData(text);
                          buffer->open(QBuffer::ReadOnly);
                          return buffer;
                      }});
    for (const BundleFile &file : m_staging.files()) {
        if (!file.hasContent())
            continue;
        inputs.push_back({file.path, file.size, [this, path = file.path]() -> std::unique_ptr<QIODevice> {
                              Result<std::unique_ptr<QIODevice>> opened = m_staging.open(path);
                              return opened ? std::move(opened).value() : nullptr;
                          }});
    }
    return writeZip(path, inputs, m_head.createdAt, m_isCancelled, partOf(m_progress, from, to));
}

Result<void> ArchiveRun::write(const QString &path)
{
    if (Result<void> packed = pack(path, 0, 0.6); !packed)
        return packed;
    const Result<ProofHits> hits = findSecrets(path, m_search, m_isCancelled, partOf(m_progress, 0.6, 0.9));
    if (!hits)
        return hits.error();
    if (hits.value().isEmpty())
        return {};
    QFile::remove(path);
    if (Result<void> done = hideFound(hits.value(), m_search, m_staging); !done)
        return done;
    if (Result<void> packed = pack(path, 0.3, 0.6); !packed)
        return packed;
    const Result<ProofHits> rest = findSecrets(path, m_search, m_isCancelled, partOf(m_progress, 0.6, 0.9));
    if (!rest)
        return rest.error();
    if (rest.value().isEmpty())
        return {};
    return Error{u"bundle.secret_found"_s,
                 u"nothing was written, because a secret could not be removed: %1"_s.arg(rest.value().text())};
}

/// Puts a finished file in place of whatever is there, so that it survives a power failure.
Result<void> putInPlace(const QString &file, const QString &path)
{
    const OpenFile written = OpenFile::forReading(file);
    if (!written || !written.restrictToOwner())
        return unwritable(path, systemMessage());
    if (const Result<void> saved = commitFile(file, path); !saved)
        return unwritable(path, saved.error().message);
    return {};
}

/// Where the archive goes: a link stays, and what it leads to is replaced.
Result<QString> targetOf(const QString &path)
{
    const QFileInfo info(path);
    if (info.exists() && !info.isFile())
        return unwritable(path, info.isDir() ? u"it is a folder"_s : u"it is not a regular file"_s);
    return info.isSymLink() && info.exists() ? info.canonicalFilePath() : info.absoluteFilePath();
}

} // namespace

Result<ArchiveSummary> writeArchive(Staging &staging, const ManifestHead &head, const QString &path,
                                    const ArchiveOptions &options, const std::atomic<bool> &isCancelled,
                                    const std::function<void(double)> &progress)
{
    const bool isEncrypted = !options.encryptTo.isEmpty();
    const QString wanted = isEncrypted ? path + u".gpg"_s : path;
    const Result<QString> target = targetOf(wanted);
    if (!target)
        return target.error();
    const Result<QString> key = isEncrypted ? findEncryptionKey(options.encryptTo) : QString();
    if (!key)
        return key.error();
    // Beside the target, because a file can only be renamed within a file system.
    const QString parent = QFileInfo(target.value()).absolutePath();
    const Result<std::unique_ptr<PrivateFolder>> folder = PrivateFolder::make(parent, u".rollcall-bundle"_s);
    if (!folder)
        return folder.error();

    QString file = folder.value()->filePath(u"bundle.zip"_s);
    ArchiveRun run(staging, head, options, isCancelled, progress);
    if (Result<void> written = run.write(file); !written)
        return written.error().code == u"bundle.unwritable"_s ? unwritable(wanted, written.error().message)
                                                              : written.error();
    if (isEncrypted) {
        const QString plain = file;
        file += u".gpg"_s;
        if (Result<void> done = encryptFile(plain, file, key.value(), isCancelled); !done)
            return done.error();
    }
    if (isCancelled)
        return Error{u"bundle.cancelled"_s, u"cancelled"_s};
    const qint64 size = QFileInfo(file).size();
    if (Result<void> placed = putInPlace(file, target.value()); !placed)
        return placed.error();
    partOf(progress, 0, 1)(1);
    return ArchiveSummary{wanted, size, run.hidden()};
}

} // namespace rollcall
