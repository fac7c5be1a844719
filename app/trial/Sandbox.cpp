// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trial/Sandbox.h"

#include "platform/NamedFile.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr auto CopyName = ".rollcall-trial"_L1;

/// The folders of the servers' programs, where Debian, PostgreSQL's RPMs and other distributions put them.
QStringList postgresFolders(const QString &named)
{
    QStringList places{named, named + u"/bin"_s};
    if (named.isEmpty()) {
        places = {QFileInfo(QStandardPaths::findExecutable(u"initdb"_s)).absolutePath()};
        for (const QDir &parent : {QDir(u"/usr/lib/postgresql"_s, u"[1-9]*"_s), QDir(u"/usr"_s, u"pgsql-*"_s)}) {
            for (const QString &version : parent.entryList())
                places << parent.filePath(version + u"/bin"_s);
        }
    }
    QStringList found;
    for (const QString &place : std::as_const(places)) {
        if (const QFileInfo program(place + u"/initdb"_s); program.isExecutable())
            found << program.canonicalPath();
    }
    found.removeDuplicates();
    return found;
}

/// Programs and their libraries, but not all of /usr: a server may keep its socket or its settings in /usr/local.
QStringList systemMounts(const QStringList &postgres)
{
    QStringList paths{u"/bin"_s, u"/lib"_s, u"/lib64"_s, u"/etc/ld.so.cache"_s};
    for (const QString &bin : QStringList{u"/usr/bin"_s} + postgres) {
        paths << bin;
        for (const auto part : {"/../lib"_L1, "/../lib64"_L1, "/../share"_L1})
            paths << QDir::cleanPath(bin + part);
    }
    paths.removeDuplicates();
    QStringList mounts;
    for (const QString &path : std::as_const(paths))
        mounts << u"--ro-bind-try"_s << path << path;
    return mounts;
}

/// The file itself, or in a folder the first of `names` that exists.
Result<QString> inputFile(const QString &path, const QStringList &names, const Error &otherwise)
{
    QString file = path;
    if (const QDir folder(path); QFileInfo(path).isDir() && folder.isReadable()) {
        const auto name = std::ranges::find_if(names, [&](const QString &each) { return folder.exists(each); });
        if (name == names.end())
            return otherwise;
        file = folder.filePath(*name);
    }
    if (const Result<NamedFile> opened = NamedFile::open(file); !opened)
        return Error{opened.error().code, u"%1: %2"_s.arg(file, opened.error().message)};
    return QFileInfo(file).canonicalFilePath();
}

Result<void> furnish(const PrivateFolder &folder)
{
    Result<void> saved = savePrivateFile(folder.filePath(u"passwd"_s), "trial:x:1000:1000::/trial:/bin/sh\n");
    for (const QString &name : {u"trial.sh"_s, u"trial.sql"_s}) {
        if (QFile script(u":/trial/"_s + name); saved && script.open(QIODevice::ReadOnly))
            saved = savePrivateFile(folder.filePath(name), script.readAll());
    }
    return saved;
}

} // namespace

QString usualTrialFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) + u"/rollcall"_s;
}

Result<std::shared_ptr<PrivateFolder>> makeTrialFolder(const QString &named)
{
    const QString parent = named.isEmpty() ? usualTrialFolder() : named;
    QDir().mkpath(parent);
    Result<std::unique_ptr<PrivateFolder>> made = PrivateFolder::make(parent, CopyName);
    if (!made)
        return made.error();
    return std::shared_ptr<PrivateFolder>(std::move(made).value());
}

void removeTrialLeftovers()
{
    PrivateFolder::removeLeftovers(usualTrialFolder(), CopyName);
}

Result<Sandbox> prepareSandbox(const TrialRequest &request)
{
    removeTrialLeftovers();
    const Result<QString> dump = inputFile(request.dump, {u"toc.dat"_s, u"database.dump"_s}, {u"trial.format"_s, {}});
    if (!dump)
        return dump.error();
    const Result<QString> release =
        inputFile(request.release, {u"bin/mattermost"_s, u"mattermost/bin/mattermost"_s, u"mattermost"_s},
                  {u"trial.release"_s, request.release});
    if (!release)
        return release.error();
    const QString bubblewrap = QStandardPaths::findExecutable(u"bwrap"_s);
    if (bubblewrap.isEmpty())
        return Error{u"trial.no_bubblewrap"_s, {}};
    const QStringList postgres = postgresFolders(request.postgres);
    if (postgres.isEmpty())
        return Error{request.postgres.isEmpty() ? u"trial.no_postgres"_s : u"trial.no_initdb"_s, request.postgres};

    Result<std::shared_ptr<PrivateFolder>> made = makeTrialFolder(request.folder);
    if (!made)
        return made.error();
    const std::shared_ptr<PrivateFolder> folder = std::move(made).value();
    if (const Result<void> furnished = furnish(*folder); !furnished)
        return Error{furnished.error().code,
                     u"%1: %2"_s.arg(QFileInfo(folder->path()).path(), furnished.error().message)};

    // As the first process, the script takes all others with it. PostgreSQL refuses to run as root.
    QStringList arguments = u"--unshare-all --unshare-user --uid 1000 --gid 1000 --cap-drop ALL --new-session "
                            "--as-pid-1 --proc /proc --dev /dev"_s.split(u' ');
    const QFileInfo backup(dump.value());
    arguments << systemMounts(postgres);
    arguments << u"--ro-bind"_s << (backup.fileName() == "toc.dat"_L1 ? backup.path() : dump.value()) << u"/dump"_s;
    arguments << u"--ro-bind"_s << release.value() << u"/release"_s;
    arguments << u"--ro-bind"_s << folder->filePath(u"passwd"_s) << u"/etc/passwd"_s;
    arguments << u"--bind"_s << folder->path() << u"/trial"_s;
    arguments << u"/bin/bash"_s << u"/trial/trial.sh"_s << postgres;
    return Sandbox{folder, bubblewrap, arguments, backup.lastModified()};
}

} // namespace rollcall
