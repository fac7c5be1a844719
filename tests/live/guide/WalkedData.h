// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedDatabase.h"
#include "guide/plan/Preparation.h"

#include <QRegularExpression>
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
        for (const QString &node : nodes)
            m_left.files[node] = filesOf(node);
        if (!m_kind.copiesData())
            return;
        m_database.emplace(m_hosts);
        m_firstServer = m_database->folder();
        post();
    }

    void complete(GuideRequest &request) const
    {
        if (!m_database)
            return;
        request.answers.add(u"app1"_s, m_database->facts(m_nodes.size() > 1));
        request.choices.values.insert(u"backupFolder"_s, m_hosts.home(u"backups"_s));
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
        noteBackups();
        post();
        const Files plugin{{u"plugins/calls/plugin.json"_s, "a later plugin"}};
        WalkedHosts::write(m_hosts.folder(u"app1"_s), plugin);
        m_left.files[u"app1"_s].insert(plugin);
        QFile::remove(m_hosts.folder(u"app1"_s) + u"/data/first upload"_s);
        m_left.files[u"app1"_s].remove(u"data/first upload"_s);
    }

    /// A user uploads a file, and deletes an earlier one.
    void letUsersWork(const QString &node, qsizetype turn, bool savesSetting)
    {
        Files changed{{u"data/upload %1"_s.arg(turn), QByteArray::number(turn)}};
        if (savesSetting)
            changed.insert(u"config/config.json"_s, m_left.files[node][u"config/config.json"_s] + '\n');
        WalkedHosts::write(m_hosts.folder(node), changed);
        m_left.files[node].insert(changed);
        const QString deleted = u"data/upload %1"_s.arg(turn - 2);
        QFile::remove(m_hosts.folder(node) + u'/' + deleted);
        m_left.files[node].remove(deleted);
        if (m_database)
            post();
    }
    qsizetype postsNotInBackup() const { return m_left.posts.size() - m_saved.posts.size(); }

    /// A server starts, and must find the data that the plan has promised.
    void expectAtStart(bool isRollback)
    {
        if (!m_database)
            return;
        if (!isRollback && !m_before) {
            m_before = m_left;
            if (m_kind.isRestore())
                take(m_saved);
        } else if (isRollback && m_before) {
            m_replaced.push_back(m_left);
            take(*std::exchange(m_before, {}));
        }
        expectAsLeft();
        if (m_kind.isDatabaseUpgrade() && (m_database->folder() == m_firstServer) != isRollback)
            m_fault(u"the product starts on the wrong database server"_s);
    }

    void noteBackups() { m_backups += backups(); }

    /// `mayHaveServed`: a start on the new data was begun, so that data has to stay.
    void expectKept(bool isForward, bool mayHaveServed) const
    {
        expectAsLeft();
        if (!backups().contains(m_backups))
            m_fault(u"a backup is lost"_s);
        static const QRegularExpression Leftover(uR"(\.part\b|^\w+/tmp/|/mattermost-(peer|config)\.json)"_s);
        const Files all = m_hosts.all();
        if (const QStringList left = all.keys().filter(Leftover); !left.isEmpty())
            m_fault(u"this was left behind: "_s + left.front());
        if (!m_database)
            return;
        if (!m_database->letsRollcallRead() || m_database->serversAtBoot() != 1)
            m_fault(u"the database has other rights, or not one server starts at boot"_s);
        if (!mayHaveServed &&
            (m_database->copies() > 0 || !all.keys().filter(u"/.rollcall-"_s).filter(u"/data/"_s).isEmpty()))
            m_fault(u"a copy was left behind"_s);
        if (m_kind.isBackup() && isForward &&
            (lastBackup() == m_backup ||
             m_hosts.run({u"app1"_s, u"cd %1 && sha256sum -c SHA256SUMS"_s.arg(lastBackup())}, {}, {}).status != 0))
            m_fault(u"there is no new backup"_s);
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

    void post()
    {
        m_left.posts << u"post-%1"_s.arg(1000 + ++m_posts);
        m_database->post(m_left.posts.last());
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
    void expectAsLeft() const
    {
        for (const QString &node : m_nodes) {
            if (filesOf(node) != m_left.files[node] && !(m_kind.addsNode() && node == u"app2"))
                m_fault(u"the files of %1 are not what its users left"_s.arg(node));
        }
        if (m_database && m_database->posts() != m_left.posts)
            m_fault(u"the posts are not those that users left"_s);
    }
    QString lastBackup() const
    {
        return QFile::symLinkTarget((m_hosts.isContainer() ? m_hosts.home(u"app1"_s) : m_hosts.folder(u"app1"_s)) +
                                    u"/.rollcall-backup"_s);
    }
    Files filesOf(const QString &node) const
    {
        const bool writesSettings = m_kind.isOfSettings() || m_kind.isRestore();
        Files files = WalkedHosts::read(m_hosts.folder(node), {u"data"_s, u"logs"_s, u"plugins"_s, u"client/plugins"_s,
                                                               writesSettings ? u"data"_s : u"config"_s});
        // The first is of a killed sed -i.
        files.removeIf([](const auto &file) {
            return file.key().startsWith(u"config/sed") || file.key().contains(u"/.rollcall-");
        });
        return files;
    }
    QSet<QByteArray> backups() const
    {
        static const QRegularExpression Backup(
            uR"(\.dump$|\.dump\.~|config-[^/]*(?<!\.part)/(config/)?config\.json$|^backups/)"_s);
        QSet<QByteArray> found;
        for (const Files all = m_hosts.all(); const auto &[name, bytes] : all.asKeyValueRange()) {
            if (name.contains(Backup))
                found.insert(name.section(u'/', 0, 0).toUtf8() + bytes);
        }
        return found;
    }

    const WalkedHosts &m_hosts;
    const ProcedureKind &m_kind;
    std::function<void(const QString &)> m_fault;
    QStringList m_nodes;
    std::optional<WalkedDatabase> m_database; ///< only where the procedure is about it
    QString m_firstServer;
    int m_posts = 0;
    Written m_left;                  ///< what users must find
    Written m_saved;                 ///< in `m_backup`
    std::optional<Written> m_before; ///< at the switch, until that is undone
    QList<Written> m_replaced;       ///< by rollbacks
    QString m_backup;
    QSet<QByteArray> m_backups;
};

} // namespace rollcall::test
