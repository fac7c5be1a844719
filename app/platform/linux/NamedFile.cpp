// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/NamedFile.h"

#include "platform/BackgroundTask.h"

#include <QCoreApplication>
#include <QFile>
#include <cerrno>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class ReasonText
{
    Q_DECLARE_TR_FUNCTIONS(NamedFile)
};

Error unreadable(int reason)
{
    //: Keep the colon and the space: messages about secret files quote what follows them.
    return {u"file.unreadable"_s, ReasonText::tr("cannot be read: %1").arg(qt_error_string(reason))};
}

} // namespace

Result<NamedFile> NamedFile::open(const QString &path, Links links)
{
    OpenFile file = OpenFile::forReading(path, links);
    if (!file) {
        if (errno == ENOENT || errno == ENOTDIR)
            return Error{u"file.missing"_s, ReasonText::tr("does not exist")};
        if (errno == EACCES)
            return Error{u"file.denied"_s, ReasonText::tr("may not be read by you")};
        if (errno == ELOOP)
            return Error{u"file.link"_s, ReasonText::tr("is a symbolic link; name the file itself")};
        if (errno == ENXIO) // a socket, or a device node without a device
            return Error{u"file.not_regular"_s, ReasonText::tr("is not a regular file")};
        return unreadable(errno);
    }
    const std::optional<FileStatus> status = fileStatus(file.descriptor());
    if (!status)
        return unreadable(errno);
    if (status->isFolder)
        return Error{u"file.not_regular"_s, ReasonText::tr("is a folder")};
    if (!status->isRegular)
        return Error{u"file.not_regular"_s, ReasonText::tr("is not a regular file")};
    return NamedFile(std::move(file), *status);
}

Result<QByteArray> NamedFile::read(const QString &path, qint64 largest)
{
    Result<NamedFile> file = open(path);
    return file ? file.value().readAll(largest) : file.error();
}

Result<QByteArray> NamedFile::readPatiently(const QString &path, qint64 largest)
{
    std::optional<Result<QByteArray>> content =
        runWithTimeout<Result<QByteArray>>([path, largest] { return read(path, largest); });
    if (content)
        return *std::move(content);
    return Error{u"file.silent"_s,
                 ReasonText::tr("gives no answer; does it lie on a network drive that is not there any more?")};
}

Result<QByteArray> NamedFile::readAll(qint64 largest)
{
    const auto tooLarge = [largest] {
        const bool isInMebibytes = largest % (qint64{1024} * 1024) == 0;
        const QString bound = isInMebibytes ? u"%1 MiB"_s.arg(largest / 1024 / 1024) : u"%1 KiB"_s.arg(largest / 1024);
        return Error{u"file.too_large"_s, ReasonText::tr("is larger than %1").arg(bound)};
    };
    if (m_status.size > largest)
        return tooLarge();
    // Kernel files report size 0, and any file may grow, so one byte more than allowed is read to detect a file that is
    // too large.
    QByteArray content(static_cast<qsizetype>(std::min<qint64>(largest, std::max<qint64>(m_status.size, 4096)) + 1),
                       Qt::Uninitialized);
    qsizetype length = 0;
    while (true) {
        if (length == content.size()) {
            if (length > largest)
                return tooLarge();
            content.resize(static_cast<qsizetype>(std::min<qint64>(largest + 1, qint64(length) * 2)));
        }
        const ssize_t count =
            ::read(descriptor(), content.data() + length, static_cast<std::size_t>(content.size() - length));
        if (count < 0 && errno == EINTR)
            continue;
        if (count < 0)
            return unreadable(errno);
        if (count == 0)
            break;
        length += count;
    }
    if (length > largest)
        return tooLarge();
    content.truncate(length);
    return content;
}

} // namespace rollcall
