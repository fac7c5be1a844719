// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/Process.h"

#include "platform/ProcessPrivacy.h"

#include <QDir>
#include <QFile>
#include <QSysInfo>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

QString userOfProcess()
{
    const struct passwd *user = ::getpwuid(::geteuid());
    const QString name = user ? QString::fromLocal8Bit(user->pw_name) : QString::number(::geteuid());
    return name + u'@' + QSysInfo::machineHostName();
}

QString processUserId()
{
    return QString::number(::geteuid());
}

QString homeOfUser()
{
    // Under sudo, HOME may still be another user's folder, where no files should be left.
    QString home = qEnvironmentVariable("HOME");
    struct stat status = {};
    if (QDir::isAbsolutePath(home) && ::stat(QFile::encodeName(home).constData(), &status) == 0 &&
        status.st_uid == ::geteuid())
        return home;
    const struct passwd *user = ::getpwuid(::geteuid());
    return user && user->pw_dir ? QFile::decodeName(user->pw_dir) : QDir::rootPath();
}

bool hasNoDescriptorLeft()
{
    const int descriptor = ::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
    if (descriptor < 0)
        return errno == EMFILE || errno == ENFILE;
    ::close(descriptor);
    return false;
}

void tieToThisProcess(QProcess &process)
{
    process.setChildProcessModifier([parent = ::getpid()] {
        ::setsid(); // leaves it no terminal to prompt on
        ::prctl(PR_SET_PDEATHSIG, SIGTERM);
        if (::getppid() != parent)
            ::_exit(1);
    });
}

void giveInheritedMask(QProcess &process)
{
    process.setChildProcessModifier([mask = inheritedMask()] { ::umask(mask); });
}

} // namespace rollcall
