// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Journal.h"

#include "base/JsonReading.h"
#include "platform/NamedFile.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <atomic>
#include <cerrno>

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

Error silentDisk(const QString &path)
{
    return {u"journal.unwritable"_s, u"%1 cannot be written: its disk does not answer"_s.arg(path)};
}

Result<Journal> openOnThread(Result<Journal> (*open)(const QString &), const QString &path)
{
    const auto opened = std::make_shared<Result<Journal>>(Error{});
    if (!DetachedThread([=] { *opened = open(path); }).wait())
        return silentDisk(path);
    return std::move(*opened);
}

} // namespace

Result<Journal> Journal::create(const QString &path)
{
    return openOnThread(createHere, path);
}

Result<Journal> Journal::open(const QString &path)
{
    return openOnThread(openHere, path);
}

Result<Journal> Journal::createHere(const QString &path)
{
    OpenFile file = OpenFile::createPrivate(path);
    if (!file && errno == EEXIST)
        return Error{u"journal.exists"_s, u"%1 is there already"_s.arg(path)};
    if (!file)
        return unwritable(path);
    Journal journal(path, std::move(file));
    journal.m_hash = NoHash;
    if (!tryLock(journal.m_file->descriptor()))
        return unwritable(path);
    syncFolderOf(path);
    return journal;
}

Result<Journal> Journal::openHere(const QString &path)
{
    // Opened without waiting, and looked at before anything is read: the name may be that of a pipe.
    OpenFile file = OpenFile::forUpdate(path);
    if (!file)
        return errno == ENOENT ? Error{u"journal.unreadable"_s, u"there is no journal %1"_s.arg(path)}
                               : unwritable(path);
    Journal journal(path, std::move(file));
    const std::optional<FileStatus> status = fileStatus(journal.m_file->descriptor());
    if (!status || !status->isRegular)
        return Error{u"journal.unreadable"_s, u"%1 is not a regular file"_s.arg(path)};
    if (!tryLock(journal.m_file->descriptor()))
        return Error{u"journal.in_use"_s, u"another process is working with %1"_s.arg(path)};
    if (status->size > Largest)
        return Error{u"journal.unreadable"_s, u"%1 is too large to be a journal"_s.arg(path)};
    QFile reader;
    if (!reader.open(journal.m_file->descriptor(), QFile::ReadOnly, QFile::DontCloseHandle))
        return Error{u"journal.unreadable"_s, u"%1 cannot be read: %2"_s.arg(path, reader.errorString())};
    Result<Content> content = readLines(reader.read(std::min(reader.size(), Largest)), path);
    if (!content)
        return content.error();
    journal.m_entries = std::move(content.value().entries);
    journal.m_hash = content.value().hash;
    journal.m_size = content.value().size;
    if (!journal.m_file->truncate(journal.m_size))
        return unwritable(path);
    if (content.value().isEndMissing) {
        if (!journal.m_file->writeAll("\n"))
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
    if (!m_writing.isDone())
        return silentDisk(m_path);
    struct Outcome
    {
        std::atomic<bool> isDecided = false; ///< by the disk's answer or by the end of patience, whichever is first
        Result<void> written;
    };
    const auto outcome = std::make_shared<Outcome>();
    m_writing = DetachedThread([outcome, line, file = m_file, path = m_path, size = m_size] {
        if (!file->writeAll(QByteArray(line + '\n')) || !file->sync())
            outcome->written = unwritable(path);
        // A line that took no effect, or a part of it, must not stand before the next one.
        if ((outcome->isDecided.exchange(true) || !outcome->written) && file->truncate(size))
            file->sync();
    });
    if (!m_writing.wait() && !outcome->isDecided.exchange(true))
        return silentDisk(m_path);
    if (outcome->written) {
        m_size += line.size() + 1;
        m_hash = line.sliced(line.size() - 2 - HashLength, HashLength);
    }
    return outcome->written;
}

} // namespace rollcall
