// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Journal.h"

#include "base/JsonReading.h"
#include "base/NamedFile.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const QByteArray HashKey = ",\"hash\":\"";
constexpr qsizetype HashLength = 64; // SHA-256 in hex
/// The hash that the first line names as the one before it.
const QByteArray NoHash(HashLength, '0');

QByteArray hashOf(QByteArrayView text)
{
    return QCryptographicHash::hash(text.toByteArray(), QCryptographicHash::Sha256).toHex();
}

/// A line without its end: the entry, the hash of the line before, and that of all this.
QByteArray lineOf(QJsonObject entry, const QByteArray &previous)
{
    entry.remove(u"hash"_s);
    entry.insert(u"previous"_s, QString::fromLatin1(previous));
    QByteArray text = QJsonDocument(entry).toJson(QJsonDocument::Compact);
    text.chop(1);
    return text + HashKey + hashOf(text) + "\"}";
}

/// The hash of a whole line that follows `previous`; empty: it is damaged, or stands elsewhere.
QByteArray checkedHash(QByteArrayView line, const QByteArray &previous, QJsonObject &entry)
{
    const qsizetype place = line.size() - HashLength - HashKey.size() - 2;
    if (place < 1 || line.sliced(place, HashKey.size()) != HashKey || !line.endsWith("\"}"))
        return {};
    QByteArray hash = line.sliced(place + HashKey.size(), HashLength).toByteArray();
    if (hashOf(line.first(place)) != hash)
        return {};
    const Result<QJsonValue> parsed = json::parse(line.toByteArray());
    if (!parsed || !parsed.value().isObject())
        return {};
    entry = parsed.value().toObject();
    if (entry.value("previous"_L1).toString().toLatin1() != previous)
        return {};
    entry.remove(u"previous"_s);
    entry.remove(u"hash"_s);
    return hash;
}

struct Content
{
    std::vector<QJsonObject> entries;
    QByteArray hash = NoHash;
    qint64 size = 0;           ///< of the whole lines
    bool isEndMissing = false; ///< of the last whole line
};

/// What was being written when the machine died has no end of line, and is not a whole line either.
Result<Content> readLines(const QByteArray &text, const QString &fileName)
{
    Content content;
    qsizetype from = 0;
    while (from < text.size()) {
        const qsizetype end = text.indexOf('\n', from);
        const bool isEnded = end >= 0;
        const QByteArrayView line = QByteArrayView(text).sliced(from, (isEnded ? end : text.size()) - from);
        const auto damaged = [&] {
            return Error{u"journal.damaged"_s, u"%1 was changed or damaged: line %2 is not as it was written"_s.arg(
                                                   fileName, QString::number(content.entries.size() + 1))};
        };
        QJsonObject entry;
        const QByteArray hash = checkedHash(line, content.hash, entry);
        if (hash.isEmpty()) {
            // With its last byte changed, an ended line looks like a cut one.
            QJsonObject ignored;
            if (isEnded || (!line.isEmpty() && !checkedHash(line.chopped(1), content.hash, ignored).isEmpty()))
                return damaged();
            break;
        }
        content.entries.push_back(std::move(entry));
        content.hash = hash;
        content.isEndMissing = !isEnded;
        from = isEnded ? end + 1 : text.size();
        content.size = from;
    }
    return content;
}

Error unwritable(const QString &path)
{
    return {u"journal.unwritable"_s, u"%1 cannot be written: %2"_s.arg(path, qt_error_string(errno))};
}

bool writeAll(int file, QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const ssize_t written = ::write(file, bytes.data(), static_cast<std::size_t>(bytes.size()));
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        bytes = bytes.sliced(written);
    }
    return true;
}

/// A new file is only there after a crash if its folder is on the disk, too.
void syncFolder(const QString &path)
{
    const int folder = ::open(QFile::encodeName(QFileInfo(path).absolutePath()).constData(), O_RDONLY | O_CLOEXEC);
    if (folder < 0)
        return;
    ::fsync(folder);
    ::close(folder);
}

} // namespace

Journal::Journal(Journal &&other) noexcept
    : m_path(std::move(other.m_path)),
      m_file(std::exchange(other.m_file, -1)),
      m_size(other.m_size),
      m_hash(std::move(other.m_hash)),
      m_entries(std::move(other.m_entries))
{}

Journal &Journal::operator=(Journal &&other) noexcept
{
    std::swap(m_path, other.m_path);
    std::swap(m_file, other.m_file);
    std::swap(m_size, other.m_size);
    std::swap(m_hash, other.m_hash);
    std::swap(m_entries, other.m_entries);
    return *this;
}

Journal::~Journal()
{
    if (m_file >= 0)
        ::close(m_file);
}

Result<Journal> Journal::create(const QString &path)
{
    const int file =
        ::open(QFile::encodeName(path).constData(), O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (file < 0 && errno == EEXIST)
        return Error{u"journal.exists"_s, u"%1 is there already"_s.arg(path)};
    if (file < 0)
        return unwritable(path);
    Journal journal(path, file);
    journal.m_hash = NoHash;
    if (::flock(file, LOCK_EX | LOCK_NB) != 0)
        return unwritable(path);
    syncFolder(path);
    return journal;
}

Result<Journal> Journal::open(const QString &path)
{
    // Opened without waiting, and looked at before anything is read: the name may be that of a pipe.
    const int file = ::open(QFile::encodeName(path).constData(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return errno == ENOENT ? Error{u"journal.unreadable"_s, u"there is no journal %1"_s.arg(path)}
                               : unwritable(path);
    Journal journal(path, file);
    struct stat status = {};
    if (::fstat(file, &status) != 0 || !S_ISREG(status.st_mode))
        return Error{u"journal.unreadable"_s, u"%1 is not a regular file"_s.arg(path)};
    if (::flock(file, LOCK_EX | LOCK_NB) != 0)
        return Error{u"journal.in_use"_s, u"another process is working with %1"_s.arg(path)};
    if (status.st_size > Largest)
        return Error{u"journal.unreadable"_s, u"%1 is too large to be a journal"_s.arg(path)};
    QFile reader;
    if (!reader.open(file, QFile::ReadOnly, QFile::DontCloseHandle))
        return Error{u"journal.unreadable"_s, u"%1 cannot be read: %2"_s.arg(path, reader.errorString())};
    Result<Content> content = readLines(reader.read(Largest), path);
    if (!content)
        return content.error();
    journal.m_entries = std::move(content.value().entries);
    journal.m_hash = content.value().hash;
    journal.m_size = content.value().size;
    if (::ftruncate(file, journal.m_size) != 0 || ::lseek(file, journal.m_size, SEEK_SET) < 0)
        return unwritable(path);
    if (content.value().isEndMissing) {
        if (!writeAll(file, "\n"))
            return unwritable(path);
        ++journal.m_size;
    }
    return journal;
}

Result<std::vector<QJsonObject>> Journal::read(const QString &path)
{
    const Result<QByteArray> text = NamedFile::read(path, Largest);
    if (!text)
        return Error{u"journal.unreadable"_s, u"%1: %2"_s.arg(path, text.error().message)};
    return parse(text.value(), path);
}

Result<std::vector<QJsonObject>> Journal::parse(const QByteArray &text, const QString &fileName)
{
    Result<Content> content = readLines(text, fileName);
    if (!content)
        return content.error();
    return std::move(content.value().entries);
}

Result<void> Journal::append(const QJsonObject &entry)
{
    const QByteArray line = lineOf(entry, m_hash);
    if (m_size + line.size() + 1 > Largest)
        return Error{u"journal.unwritable"_s, u"%1 is full"_s.arg(m_path)};
    if (writeAll(m_file, QByteArray(line + '\n')) && ::fdatasync(m_file) == 0) {
        m_size += line.size() + 1;
        m_hash = line.sliced(line.size() - 2 - HashLength, HashLength);
        return {};
    }
    const Error error = unwritable(m_path);
    // A part of the line may be there, and must not stand before the next one.
    if (::ftruncate(m_file, m_size) != 0 || ::lseek(m_file, m_size, SEEK_SET) < 0)
        return unwritable(m_path);
    return error;
}

} // namespace rollcall
