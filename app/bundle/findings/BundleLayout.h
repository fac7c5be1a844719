// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"

#include <QMap>
#include <set>

namespace rollcall {

/// Which file belongs to which node: in a bundle, in a vendor's packet, or among logs that somebody put together.
class BundleLayout
{
public:
    /// `hosts`: host name → node.
    BundleLayout(const std::vector<BundleFile> &files, QMap<QString, QString> hosts);

    /// Made by this program.
    bool isBundle() const { return m_isBundle; }
    bool isPacket() const { return m_isPacket; }
    bool hasLogs() const { return !m_withLogs.empty(); }
    bool isOfInnerPacket(const BundleFile &file) const;
    /// Empty if none. LogIndexer::Unnamed if nothing names it.
    QString ownerOf(const BundleFile &file) const;
    /// The same for a file that is known to be a log.
    QString ownerOfLog(const BundleFile &file) const;
    /// The same for a dump, which is mostly named after what it is.
    QString ownerOfDump(const BundleFile &file) const;
    /// The same for a configuration. Empty for a copy beside the one in use.
    QString ownerOfConfiguration(const BundleFile &file) const;
    /// The same for loose SavedSettings.
    QString ownerOfSettings(const BundleFile &file, bool isScrape) const;
    static bool isNamedLikeConfiguration(const QString &path);
    static bool isNamedLikeLog(const QString &path);

private:
    QMap<QString, QString> m_hosts;
    bool m_isBundle = false;
    bool m_isPacket = false;
    std::set<QString> m_marked; ///< names of folders with a server's own files; others in a packet are of plugins
    std::set<QString> m_withLogs;
    std::set<QString> m_configured;
    std::set<QString> m_installations; ///< folders whose logs are named after their subjects, not after nodes
};

} // namespace rollcall
