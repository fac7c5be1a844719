// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/ContainerMemory.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace rollcall {

/// The rest of the first line that begins so.
static QByteArray kernelValue(const QString &path, const QByteArray &start = {})
{
    QFile file(path);
    for (const QByteArray &line : file.open(QFile::ReadOnly) ? file.readAll().split('\n') : QByteArrayList()) {
        if (line.startsWith(start))
            return line.sliced(start.size());
    }
    return {};
}

ContainerMemory::ContainerMemory(const QString &root)
{
    const QString own = QFile::decodeName(kernelValue(root + u"/proc/self/cgroup"_s, "0::"));
    QString folder = root + u"/sys/fs/cgroup"_s;
    for (const QString &name : QStringList{QString()} + own.split(u'/', Qt::SkipEmptyParts)) {
        folder += u'/' + name;
        if (const qint64 limit = kernelValue(folder + u"/memory.max"_s).toLongLong(); limit > 0)
            m_limits.emplace_back(folder, limit);
    }
}

std::optional<qint64> ContainerMemory::spare() const
{
    std::optional<qint64> least;
    for (const auto &[folder, limit] : m_limits) {
        // Cached files count against the limit too, but make room.
        const qint64 left = limit - kernelValue(folder + u"/memory.stat"_s, "anon ").toLongLong();
        least = std::min(left, least.value_or(left));
    }
    return least;
}

} // namespace rollcall
