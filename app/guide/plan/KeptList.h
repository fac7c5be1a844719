// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QMap>
#include <vector>

namespace rollcall {

/// What procedures have kept on the hosts, as `resources/procedures/mattermost/clean-up/list.sh` prints it.
class KeptList
{
public:
    /// A folder or a database.
    struct Place
    {
        QString item; ///< its name in the list; one item may have several places
        QDateTime madeAt;
        QString need;             ///< `used`, `newest`, `unfinished` or `uploads`; empty if it may be deleted
        qint64 kiB = 0;           ///< not measured for what is in use
        QString path;             ///< of a folder, or the name of a database
        bool isUnlisted = false;  ///< it may hold what no run of this site has put there
        QStringList content = {}; ///< the gist of that
    };
    struct Host
    {
        bool isLocked = false; ///< by a procedure, or its stop is held
        bool hasListedDatabases = false;
        std::vector<Place> places;
    };

    /// Adds the output of one or more hosts, and returns their names. Any text is accepted, but a host's output only
    /// counts if it is whole. It then replaces the earlier one. If `only` is not empty, other hosts are skipped.
    QStringList add(const QString &text, const QString &only = {});
    /// Null if it was not read.
    const Host *host(const QString &name) const;

private:
    QMap<QString, Host> m_hosts;
};

} // namespace rollcall
