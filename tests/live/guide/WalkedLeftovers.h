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

    /// Somebody keeps things under names that a procedure might think of. A real database does not name the old
    /// upload, so a clean-up shows it and asks.
    void setUp(bool hasDatabase)
    {
        for (const QString &name : {u"app1/opt/mattermost-trial/data/upload"_s, u"app1/tmp/mattermost-upgrade/notes"_s,
                                    u"app1/tmp/mattermost-%1-linux-amd64.tar.gz"_s.arg(WalkedTools::Minor),
                                    u"backups/mattermost-by-hand/database.dump"_s})
            m_foreign.insert(name, "This is not Rollcall's.");
        if (m_hosts.layout().hasSecondSite)
            addSecondSite();
        const QString program = m_hosts.folder(u"app1"_s).sliced(m_hosts.home({}).size() + 1) + u'/';
        if (m_hosts.layout().hasOwnFiles && !m_hosts.isContainer()) {
            for (const QString &name : {u"own-cert.pem"_s, u"own-uploads/a file"_s})
                m_foreign.insert(program + name, "This is " + name.toLatin1());
            // A tarball's upgrade moves these with the program.
            for (const QString &name : {u"bin/own-hook"_s, u"client/own-logo.png"_s, u"i18n/own-words.json"_s})
                (m_hosts.isPackage() ? m_foreign : m_movable).insert(program + name, "This is " + name.toLatin1());
        }
        if (m_hosts.layout().hasPast && !m_hosts.isContainer()) { // as 0.7 left it, with no list
            m_movable.insert(program + u"rollcall-9.11.0-to-10.5.0/old/bin/data/20250101/teams/id/"_s +
                                 (hasDatabase ? u"own-file"_s : u"file"_s),
                             "An only copy.");
            m_movable.insert(program + u"rollcall-10.5.0-to-10.11.2/old/bin/own-script"_s, "An earlier script.");
        }
        WalkedHosts::write(m_hosts.home({}), m_foreign);
        WalkedHosts::write(m_hosts.home({}), m_movable);
    }

    void expectNothingForeignLost() const
    {
        const Files all = m_hosts.all();
        for (const auto &[name, bytes] : m_foreign.asKeyValueRange()) {
            if (all.value(name) != bytes)
                m_fault(u"this was not Rollcall's to change: "_s + name);
        }
        for (const auto &[name, bytes] : m_movable.asKeyValueRange()) {
            if (!std::ranges::contains(all, bytes))
                m_fault(u"this was not Rollcall's to delete: "_s + name);
        }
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
        expectNothingForeignLost();
        Files all = m_hosts.all();
        all.removeIf([this](const auto &file) { return m_foreign.contains(file.key()); });
        static const QRegularExpression Leftover(
            uR"(\.part\b|\.rollcall-aside|^\w+/tmp/|/mattermost-(peer|config)\.json)"_s);
        if (const QStringList left = all.keys().filter(Leftover); !left.isEmpty())
            m_fault(u"this was left behind: "_s + left.front());
        static const QRegularExpression Hold(uR"(/var/lib/rollcall/(lock$|release$|holds/)|\.service\.d/)"_s);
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
            if (!kept.contains(QString(u'/' + copy + u'\t').toUtf8()))
                m_fault(u"a copy was left behind: "_s + copy);
        }
    }

private:
    /// Its runs have kept a backup and a program, under the names that this site's runs use too.
    void addSecondSite()
    {
        const QString backup = u"backups/mattermost-20200101T000000Z"_s;
        const QString program = u"app1/opt/staging/rollcall-%1-to-%2"_s.arg(WalkedTools::Old, WalkedTools::Minor);
        m_foreign.insert({{backup + u"/manifest"_s, "format=1\nproduct=mattermost\ndatabase=mattermost\n"},
                          {backup + u"/SHA256SUMS"_s, "sums"},
                          {backup + u"/data.tar"_s, "The other site's uploads."},
                          {program + u"/old/bin/mattermost"_s, "The other site's program."},
                          {u"app1/opt/staging/bin/mattermost"_s, "The other site's program."}});
        const QString kept = u"backup\t20200101T000000Z\t%1\t%3\nprogram\t20200101T000000Z\t%2\t%3\n"_s.arg(
            m_hosts.home(backup), m_hosts.home(program), m_hosts.home(u"app1/opt/staging mattermost"_s));
        for (const QString &host : {u"app1"_s, u"app2"_s, u"app3"_s, u"database"_s}) // they share the folder of backups
            WalkedHosts::write(m_hosts.home(host), {{u"var/lib/rollcall/kept"_s, kept.toUtf8()}});
    }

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
    Files m_foreign; ///< must stay where they are
    Files m_movable; ///< must stay somewhere
    QSet<QByteArray> m_backups;
    Files m_taken;
};

} // namespace rollcall::test
