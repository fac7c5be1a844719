// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/NamedFile.h"

#include "base/BackgroundTask.h"

#include <QCoreApplication>
#include <QFile>
#include <cerrno>
#include <fcntl.h>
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
    // Non-blocking, because opening a pipe would otherwise wait for a writer. NOCTTY, so that a terminal cannot become
    // the controlling terminal of this process.
    const int flags = O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC | (links == Links::Refused ? O_NOFOLLOW : 0);
    NamedFile file(::open(QFile::encodeName(path).constData(), flags));
    if (file.m_descriptor < 0) {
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
    if (::fstat(file.m_descriptor, &file.m_status) != 0)
        return unreadable(errno);
    if (S_ISDIR(file.m_status.st_mode))
        return Error{u"file.not_regular"_s, ReasonText::tr("is a folder")};
    if (!S_ISREG(file.m_status.st_mode))
        return Error{u"file.not_regular"_s, ReasonText::tr("is not a regular file")};
    return file;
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

NamedFile::NamedFile(NamedFile &&other) noexcept
    : m_descriptor(std::exchange(other.m_descriptor, -1)), m_status(other.m_status)
{}

NamedFile &NamedFile::operator=(NamedFile &&other) noexcept
{
    std::swap(m_descriptor, other.m_descriptor);
    std::swap(m_status, other.m_status);
    return *this;
}

NamedFile::~NamedFile()
{
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

Result<QByteArray> NamedFile::readAll(qint64 largest)
{
    const auto tooLarge = [largest] {
        const bool isInMebibytes = largest % (qint64{1024} * 1024) == 0;
        const QString bound = isInMebibytes ? u"%1 MiB"_s.arg(largest / 1024 / 1024) : u"%1 KiB"_s.arg(largest / 1024);
        return Error{u"file.too_large"_s, ReasonText::tr("is larger than %1").arg(bound)};
    };
    if (m_status.st_size > largest)
        return tooLarge();
    // Kernel files report size 0, and any file may grow, so one byte more than allowed is read to detect a file that is
    // too large.
    QByteArray content(static_cast<qsizetype>(std::min<qint64>(largest, std::max<qint64>(m_status.st_size, 4096)) + 1),
                       Qt::Uninitialized);
    qsizetype length = 0;
    while (true) {
        if (length == content.size()) {
            if (length > largest)
                return tooLarge();
            content.resize(static_cast<qsizetype>(std::min<qint64>(largest + 1, qint64(length) * 2)));
        }
        const ssize_t count =
            ::read(m_descriptor, content.data() + length, static_cast<std::size_t>(content.size() - length));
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
