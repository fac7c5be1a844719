// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedHosts.h"

#include <QRegularExpression>

namespace rollcall::test {

/// What lies on a walked site beside its data: other people's folders, backups, and what a run leaves behind.
class WalkedLeftovers
{
public:
    using Files = WalkedHosts::Files;

    WalkedLeftovers(const WalkedHosts &hosts, std::function<void(const QString &)> fault)
        : m_hosts(hosts), m_fault(std::move(fault))
    {}

    /// Somebody keeps things under names that a procedure might think of.
    void setUp()
    {
        for (const QString &name : {u"app1/opt/mattermost-trial/data/upload"_s, u"app1/tmp/mattermost-upgrade/notes"_s,
                                    u"app1/tmp/mattermost-%1-linux-amd64.tar.gz"_s.arg(WalkedTools::Minor),
                                    u"backups/mattermost-by-hand/database.dump"_s})
            m_foreign.insert(name, "This is not Rollcall's.");
        WalkedHosts::write(m_hosts.home({}), m_foreign);
    }
    void noteBackups() { m_backups += backups(); }
    /// What is in the files of backups that were not there at the last call.
    QByteArray takeNewBackups()
    {
        Files files = WalkedHosts::read(m_hosts.home(u"backups"_s), {QString()});
        const Files before = std::exchange(m_taken, files);
        files.removeIf([&before](const auto &file) { return before.contains(file.key()); });
        return files.values().join();
    }

    void expectOnlyWhatBelongs() const
    {
        if (!backups().contains(m_backups))
            m_fault(u"a backup is lost"_s);
        Files all = m_hosts.all();
        for (const auto &[name, bytes] : m_foreign.asKeyValueRange()) {
            if (all.take(name) != bytes)
                m_fault(u"this was not Rollcall's to change: "_s + name);
        }
        static const QRegularExpression Leftover(uR"(\.part\b|^\w+/tmp/|/mattermost-(peer|config)\.json)"_s);
        if (const QStringList left = all.keys().filter(Leftover); !left.isEmpty())
            m_fault(u"this was left behind: "_s + left.front());
        static const QRegularExpression Hold(uR"(/var/lib/rollcall/(lock$|release|holds/)|\.service\.d/)"_s);
        for (const QString &name : all.keys().filter(Hold))
            m_fault(u"a lock or a hold is left: "_s + name);
    }

    /// `copies` are those of the database. Once a switch was begun, somebody may have written to them, so they may
    /// stay if they are noted for a clean-up.
    void expectNoCopies(QStringList copies, bool hasBegunSwitch) const
    {
        static const QRegularExpression Aside(uR"(.*/\.rollcall-[^/]*(?=/))"_s);
        QByteArray kept;
        for (const Files all = m_hosts.all(); const auto &[name, bytes] : all.asKeyValueRange()) {
            if (const QRegularExpressionMatch match = Aside.match(name); match.hasMatch())
                copies << match.captured();
            if (hasBegunSwitch && name.endsWith(u"/var/lib/rollcall/kept"))
                kept += bytes;
        }
        for (const QString &copy : std::as_const(copies)) {
            if (!kept.contains(QString(u'/' + copy + u'\n').toUtf8()))
                m_fault(u"a copy was left behind: "_s + copy);
        }
    }

private:
    QSet<QByteArray> backups() const
    {
        static const QRegularExpression Backup(
            uR"(^backups/[^/]*(?<!\.part)/|config-[^/]*(?<!\.part)/config\.json$)"_s);
        QSet<QByteArray> found;
        for (const Files all = m_hosts.all(); const auto &[name, bytes] : all.asKeyValueRange()) {
            if (name.contains(Backup))
                found.insert(name.section(u'/', 0, 0).toUtf8() + bytes);
        }
        return found;
    }

    const WalkedHosts &m_hosts;
    std::function<void(const QString &)> m_fault;
    Files m_foreign;
    QSet<QByteArray> m_backups;
    Files m_taken;
};

} // namespace rollcall::test
