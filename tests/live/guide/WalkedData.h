// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedDatabase.h"
#include "WalkedLeftovers.h"
#include "guide/plan/Preparation.h"

#include <functional>

namespace rollcall::test {

/// What the users of a walked site write, and whether it is still there.
class WalkedData
{
public:
    using Files = WalkedHosts::Files;

    WalkedData(const WalkedHosts &hosts, const ProcedureKind &kind, std::function<void(const QString &)> fault)
        : m_hosts(hosts), m_kind(kind), m_fault(std::move(fault))
    {}

    void setUp(const QStringList &nodes)
    {
        m_nodes = nodes;
        m_leftovers.setUp(m_kind.copiesData());
        if (m_kind.copiesData()) {
            m_database.emplace(m_hosts);
            m_firstServer = m_database->folder();
        }
        for (const QString &node : nodes) {
            m_left.files[node] = filesOf(node);
            if (!isNewNode(node))
                EXPECT_TRUE(post(node, u"20270101/lasting upload"_s) && post(node, u"first upload"_s));
        }
        m_config = WalkedHosts::content(m_hosts.place(u"app1"_s, WalkedHosts::ConfigFile));
    }
    std::optional<WalkedDatabase> &database() { return m_database; }
    const WalkedLeftovers &leftovers() const { return m_leftovers; }

    void complete(GuideRequest &request) const
    {
        for (const QString &node : m_nodes) {
            if (!isNewNode(node))
                request.answers.add(node, m_hosts.facts(node) +
                                              (m_database ? m_database->facts(m_nodes.size() > 1) : QString()));
        }
        if (request.choices.kind().isRestore())
            request.choices.values.insert(u"backup"_s, m_backup);
        if (request.choices.kind().isDatabaseUpgrade())
            request.choices.to = u"15"_s;
    }

    /// Makes the backup that is there before the walk, and lets users go on.
    void backUp(const ProcedurePlan &plan)
    {
        for (const ProcedureStep &step : plan.steps) {
            for (const ProcedureCommand &command : step.commands) {
                const WalkedHosts::Result result = m_hosts.run(command, {}, {});
                ASSERT_EQ(result.status, 0) << command.run.toStdString() << '\n' << result.output.toStdString();
            }
        }
        m_backup = lastBackup();
        m_saved = m_left;
        m_leftovers.noteBackups();
        EXPECT_TRUE(post(u"app1"_s, u"20270104/later upload"_s, u"first upload"_s));
        m_notInBackup = m_left.posts.last();
        write(u"app1"_s, {{u"plugins/calls/plugin.json"_s, "a later plugin"}});
    }

    /// A user posts a file, and deletes an earlier one.
    void letUsersWork(const QString &node, bool savesSetting)
    {
        if (savesSetting)
            write(node, {{WalkedHosts::ConfigFile, m_left.files[node][WalkedHosts::ConfigFile] + '\n'}});
        ++m_turns;
        post(node, u"20270105/%1/an upload"_s.arg(m_turns), u"20270105/%1/an upload"_s.arg(m_turns - 2));
    }
    void saveSettings(const QString &node, const QByteArray &text)
    {
        m_hosts.writeSite(node, {{WalkedHosts::ConfigFile, text}});
        if (m_left.files[node].contains(WalkedHosts::ConfigFile))
            m_left.files[node][WalkedHosts::ConfigFile] = text;
    }

    qsizetype postsNotInBackup() const { return m_left.posts.size() - m_saved.posts.size(); }

    /// A server has the database from before the switch or the other one, and its users must find what belongs to that.
    /// `mayLose`: the plan has said that what they wrote since the switch is lost.
    void followServer(bool mayLose)
    {
        if (!m_database || m_kind.isBackup())
            return;
        const bool isSwitched =
            m_kind.isRestore() ? !m_database->posts().contains(m_notInBackup) : m_database->folder() != m_firstServer;
        if (isSwitched && !m_before) {
            m_before = m_left;
            if (m_kind.isRestore())
                take(m_saved);
            m_postsAtSwitch = m_left.posts.size();
        } else if (!isSwitched && m_before) {
            if (!mayLose && m_left.posts.size() > m_postsAtSwitch)
                m_fault(u"posts are lost, and the plan did not say so"_s);
            m_replaced.push_back(m_left);
            take(*std::exchange(m_before, {}));
        }
    }
    void expectAsLeft() const
    {
        for (const QString &node : m_nodes) {
            Files files = filesOf(node);
            if (m_mayMix) // what users uploaded to the wrong side does no harm there
                files.removeIf([&](const auto &file) { return !m_left.files[node].contains(file.key()); });
            if (files != m_left.files[node] && !isNewNode(node))
                m_fault(u"the files of %1 are not what its users left"_s.arg(node));
        }
        if (!m_database)
            return;
        if (m_database->posts() != m_left.posts)
            m_fault(u"the posts are not those that users left"_s);
        for (const QString &path : m_database->uploads()) {
            // Going back to an old database server does not bring back the files that users have deleted.
            const bool isGone = m_kind.isDatabaseUpgrade() && !m_left.files[u"app1"_s].contains(u"data/"_s + path);
            if (!isGone && !QFile::exists(m_hosts.place(u"app1"_s, u"data/"_s + path)))
                m_fault(u"an upload has lost its file"_s);
        }
    }

    /// Somebody has released the stop of a restore, so the database and the files may be of different sides.
    void allowMixing() { m_mayMix = m_kind.isRestore(); }
    void expectAtStart() const
    {
        if (!m_mayMix)
            expectAsLeft();
    }

    /// A step has made a backup.
    void noteBackups()
    {
        m_leftovers.noteBackups();
        if (m_kind.isUpgrade() && !m_leftovers.takeNewBackups().contains(m_config))
            m_fault(u"the backup lacks the configuration in use"_s);
    }

    void expectKept(bool isForward, bool hasBegunSwitch)
    {
        expectAsLeft();
        m_leftovers.expectOnlyWhatBelongs();
        if (!m_database)
            return;
        if (!m_database->letsRollcallRead() || m_database->serversAtBoot() != 1)
            m_fault(u"the database has other rights, or not one server starts at boot"_s);
        if (!m_database->hasOwnSettings())
            m_fault(u"the database has lost its own settings"_s);
        if (m_database->refusesLogins())
            m_fault(u"a lock or a hold is left: pg_hba.conf"_s);
        if (m_kind.isBackup() && isForward)
            expectWholeBackup();
        if (!m_kind.isBackup() && m_before.has_value() != isForward)
            m_fault(u"the product ends on the wrong database"_s);
        const Files all = m_hosts.all();
        m_leftovers.expectNoCopies(m_database->copies(), hasBegunSwitch);
        for (const Written &replaced : m_before ? QList<Written>(m_replaced + QList<Written>{*m_before}) : m_replaced) {
            const Files files = replaced.files[u"app1"_s];
            const auto isKept = [&all](const QByteArray &bytes) { return std::ranges::count(all, bytes) > 0; };
            if (!m_database->keeps(replaced.posts.last()) ||
                (m_kind.isRestore() && !std::ranges::all_of(files, isKept)))
                m_fault(u"what was replaced is not kept"_s);
        }
    }

private:
    struct Written
    {
        QMap<QString, Files> files; ///< by node
        QStringList posts;
    };

    bool isNewNode(const QString &node) const { return m_kind.addsNode() && node == u"app2"; }
    void write(const QString &node, const Files &files)
    {
        m_hosts.writeSite(node, files);
        m_left.files[node].insert(files);
    }
    /// Whether it was accepted. The database names the uploads of the first node, which stands for the shared folder.
    bool post(const QString &node, const QString &upload, const QString &deleted = {})
    {
        const QString id = u"post-%1"_s.arg(1000 + ++m_posts);
        const bool isNamed = node == u"app1";
        if (m_database && !m_database->post(id, isNamed ? upload : QString(), isNamed ? deleted : QString()))
            return false;
        m_left.posts << id;
        write(node, {{u"data/"_s + upload, "The upload of " + id.toLatin1()}});
        if (m_left.files[node].remove(u"data/"_s + deleted) > 0)
            QFile::remove(m_hosts.place(node, u"data/"_s + deleted));
        return true;
    }
    /// Of a cluster, only the uploads are restored, and its first node stands for the shared folder.
    void take(Written other)
    {
        const auto isSwitched = [this](const auto &file) {
            return m_kind.isRestore() && (m_nodes.size() == 1 || file.key().startsWith(u"data/"));
        };
        other.files[u"app1"_s].removeIf(std::not_fn(isSwitched));
        m_left.files[u"app1"_s].removeIf(isSwitched);
        m_left.files[u"app1"_s].insert(other.files[u"app1"_s]);
        m_left.posts = other.posts;
    }
    void expectWholeBackup()
    {
        const WalkedHosts::Result dump = m_hosts.run(
            {u"app1"_s, u"cd %1 && sha256sum -c SHA256SUMS && pg_restore -f - database.dump"_s.arg(lastBackup())}, {},
            {});
        if (lastBackup() == m_backup || dump.status != 0 || !dump.output.contains(m_notInBackup))
            return m_fault(u"there is no new backup"_s);
        if (!WalkedHosts::read(lastBackup(), {QString()}).values().join().contains(m_config))
            m_fault(u"the backup lacks the configuration in use"_s);
        const QByteArray archive = WalkedHosts::content(lastBackup() + u"/data.tar"_s);
        for (const QString &path : m_database->uploads()) {
            if (dump.output.contains(path + u'\t') && !archive.contains(m_left.files[u"app1"_s][u"data/"_s + path]))
                m_fault(u"the backup lacks an upload"_s);
        }
    }
    QString lastBackup() const
    {
        return QFile::symLinkTarget((m_hosts.isContainer() ? m_hosts.home(u"app1"_s) : m_hosts.folder(u"app1"_s)) +
                                    u"/.rollcall-backup"_s);
    }
    Files filesOf(const QString &node) const
    {
        const bool writesSettings = m_kind.isOfSettings() || m_kind.isRestore();
        Files files = m_hosts.readSite(
            node, {u"data"_s, u"logs"_s, u"plugins"_s, u"client/plugins"_s, writesSettings ? u"data"_s : u"config"_s});
        // The first is of a killed sed -i.
        files.removeIf([](const auto &file) {
            return file.key().startsWith(u"config/sed") || file.key().contains(u"/.rollcall-");
        });
        return files;
    }

    const WalkedHosts &m_hosts;
    const ProcedureKind &m_kind;
    std::function<void(const QString &)> m_fault;
    WalkedLeftovers m_leftovers{m_hosts, m_fault};
    QStringList m_nodes;
    std::optional<WalkedDatabase> m_database; ///< only where the procedure is about it
    QString m_firstServer;
    int m_posts = 0;
    int m_turns = 0;
    bool m_mayMix = false;
    qsizetype m_postsAtSwitch = 0;
    Written m_left;                  ///< what users must find
    Written m_saved;                 ///< in `m_backup`
    std::optional<Written> m_before; ///< at the switch, until that is undone
    QList<Written> m_replaced;       ///< by rollbacks
    QString m_backup;
    QString m_notInBackup; ///< the first post after it
    QByteArray m_config;   ///< of the first node, at the beginning
};

} // namespace rollcall::test
