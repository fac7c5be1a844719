// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Installation.h"

#include <QMap>
#include <QString>
#include <limits>
#include <optional>
#include <vector>

namespace rollcall {

/// A file system as reported by `df`.
struct HostDisk
{
    QString path; ///< the path passed to `df`, or the mount point
    QString source;
    QString type; ///< `ext4`, `nfs4`; empty if unknown
    std::optional<qint64> freeMiB;
    std::optional<int> usedPercent;
    std::optional<int> usedInodesPercent;
    bool operator==(const HostDisk &) const = default;
};

/// A listening socket.
struct HostListener
{
    bool isUdp = false;
    QString address; ///< as `ss` writes it: `*`, `0.0.0.0`, `[::]`, `127.0.0.1`
    int port = 0;
    bool operator==(const HostListener &) const = default;
};

/// What is known about a node's host from pasted command output. Absent or empty means unknown.
struct HostFacts
{
    static constexpr qint64 Unlimited = std::numeric_limits<qint64>::max();

    QString loadState;     ///< of the service: `loaded`, `not-found`
    QString activeState;   ///< `active`, `activating`, `failed`
    QString unitFileState; ///< `enabled`, `disabled`
    std::optional<int> restarts;
    std::optional<qint64> openFileLimit; ///< of the server's process
    std::optional<qint64> processLimit;
    std::optional<qint64> openFiles;
    std::optional<bool> isClockSynchronized;
    std::optional<bool> mayUseLowPorts; ///< below 1024
    std::optional<int> processors;
    std::optional<double> load; ///< over 15 minutes
    std::optional<qint64> memoryMiB;
    std::optional<qint64> availableMemoryMiB;
    QMap<QString, QString> kernel; ///< as `sysctl` names them
    std::vector<HostDisk> disks;
    std::vector<HostListener> listeners;
    std::vector<int> askedPorts; ///< ports that `ss` was asked about: without a listener they are closed
    Installation installation;

    /// The file system that contains `path`, or null if unknown.
    const HostDisk *diskOf(const QString &path) const;
    bool operator==(const HostFacts &) const = default;
};

/// Parses the output of the supported system tools line by line. Ignores lines that it does not recognise.
class HostReader
{
public:
    explicit HostReader(HostFacts &facts) : m_facts(facts) {}

    /// Returns whether the line was recognised.
    bool take(const QString &line);

private:
    enum class Column { Source, Type, Free, Percent, InodePercent, Path, Ignored };

    bool takeProperty(const QString &line);
    bool takeLimit(const QString &line);
    bool takeKernelValue(const QString &line);
    bool takeColon(const QString &line);
    bool takeListener(const QString &line);
    bool takeDisk(const QString &line);
    bool takeDiskHeader(const QStringList &words);

    HostFacts &m_facts;
    std::vector<Column> m_columns; ///< of the current `df` table
    qint64 m_blockKiB = 1;         ///< unit of sizes without a suffix
};

} // namespace rollcall
