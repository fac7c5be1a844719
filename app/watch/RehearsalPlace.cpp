// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/RehearsalPlace.h"

#include "platform/OpenFile.h"
#include "platform/Process.h"

#include <QDir>
#include <QFile>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

RehearsalPlace RehearsalPlace::usual()
{
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    if (QDir::isAbsolutePath(runtime) && QDir(runtime).exists())
        return RehearsalPlace(runtime + u"/rollcall-rehearsal"_s);
    return RehearsalPlace(QDir::tempPath() + u"/rollcall-rehearsal-"_s + processUserId());
}

Result<void> RehearsalPlace::prepare() const
{
    const std::optional<FileStatus> status =
        ensureFolder(m_folder) ? fileStatus(m_folder, Links::Refused) : std::nullopt;
    if (!status)
        return Error{u"rehearsal.no_folder"_s, u"%1 cannot be made: %2"_s.arg(m_folder, qt_error_string(errno))};
    // Among the temporary files anybody could have made it first.
    if (!status->isFolder || !status->isOwn || (status->permissions & 077) != 0)
        return Error{u"rehearsal.unsafe_folder"_s, u"%1 is not a folder of this user alone"_s.arg(m_folder)};
    return {};
}

} // namespace rollcall
