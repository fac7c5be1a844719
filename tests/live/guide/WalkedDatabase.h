// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedHosts.h"
#include "WalkedSession.h"

namespace rollcall::test {

/// A real PostgreSQL on a walked site, on a disk that is never full. It runs on app1, and calls itself version 13.
class WalkedDatabase
{
public:
    explicit WalkedDatabase(const WalkedHosts &hosts) : m_hosts(hosts)
    {
        const QString link = hosts.isContainer() ? u"volumes/db"_s : u"var/lib/postgresql"_s;
        shell(uR"({ test -d "$WALK/empty" || initdb; } && mkdir -p %1 && ln -s %2 %3)"_s.arg(link.section(u'/', 0, -2),
                                                                                             m_disk.path(), link));
        shell(
            hosts.isContainer()
                ? u"mkdir \"$WALK/state$HOME/containers\" && printf "
                  u"'\\nPOSTGRES_IMAGE_TAG=13-alpine\\nPOSTGRES_DATA_PATH=./volumes/db/data' >>.env && "
                  "docker compose -p \"$(cat \"$WALK/state$HOME/project\")\" up postgres"_s
                : uR"(mkdir -p etc/postgresql/13/main var/lib/postgresql/13 && cp -a "$WALK/empty" var/lib/postgresql/13/main && )"
                  "echo 5432 >etc/postgresql/13/main/postgresql.conf && echo auto >etc/postgresql/13/main/start.conf "
                  "&& "
                  "pg_ctlcluster 13 main start"_s);
        shell(
            psql(u"postgres"_s) +
            u"-c 'CREATE ROLE mmuser LOGIN' -c 'CREATE ROLE rollcall' -c 'CREATE DATABASE mattermost OWNER mmuser'"_s);
        sql(u"SET ROLE mmuser; CREATE TABLE posts (id text PRIMARY KEY, createat bigint, deleteat bigint DEFAULT 0); "
            "CREATE TABLE fileinfo (id text PRIMARY KEY, path text, createat bigint, deleteat bigint DEFAULT 0); "
            "CREATE TABLE users (LIKE posts); CREATE TABLE db_migrations AS SELECT 141 AS version, $$last$$ AS name; "
            "GRANT SELECT ON db_migrations TO rollcall; ALTER DATABASE mattermost SET work_mem = $$7MB$$; "
            "ALTER ROLE mmuser IN DATABASE mattermost SET search_path = public, other"_s);
    }
    ~WalkedDatabase() { stopAll(); }
    void stopAll() const
    {
        shell(u"find %1 -name postmaster.pid -printf '%h\\n' | xargs -rn 1 stop-server"_s.arg(m_disk.path()));
    }
    WalkedDatabase(const WalkedDatabase &) = delete;
    WalkedDatabase &operator=(const WalkedDatabase &) = delete;

    /// What reading the installation prints of it.
    QString facts(bool isApart) const
    {
        if (m_hosts.isContainer())
            return u"Site.database=postgres|mattermost|5432\nSite.postgres=13.21\nSite.image=postgres|postgres:13-"
                   u"alpine\n"
                   "Site.mount=postgres|/var/lib/postgresql/data|%1/volumes/db/data\n"_s.arg(m_hosts.home(u"app1"_s));
        return isApart ? QString()
                       : u"Site.database=localhost|mattermost|\nSite.debian=yes\nSite.postgres=13.21\n"
                         "Site.cluster=13 main 5432 online postgres /var/lib/postgresql/13/main\n"_s;
    }
    /// Mattermost logs in, if it may.
    bool admits() { return m_session.open(); }
    void logOut() { m_session.close(); }
    /// Whether it was accepted. Either path may be empty.
    bool post(const QString &id, const QString &upload, const QString &deleted)
    {
        return m_session.open() &&
               m_session.run(u"INSERT INTO posts VALUES ($$%1$$, %4); DELETE FROM fileinfo WHERE path = $$%3$$; "
                             "INSERT INTO fileinfo SELECT $$file of %1$$, $$%2$$, %4 WHERE length($$%2$$) > 0"_s.arg(
                                 id, upload, deleted, QString::number(QDateTime::currentMSecsSinceEpoch())));
    }
    QStringList uploads() const { return sql(u"SELECT path FROM fileinfo"_s); }
    QStringList posts() const { return sql(u"SET ROLE mmuser; SELECT id FROM posts ORDER BY id"_s); }
    bool letsRollcallRead() const
    {
        return sql(u"SET ROLE rollcall; SELECT version FROM db_migrations"_s) == QStringList{u"141"_s};
    }
    bool hasOwnSettings() const
    {
        return sql(u"SELECT unnest(setconfig) FROM pg_db_role_setting JOIN pg_database AS own ON own.oid = setdatabase "
                   "WHERE datname = current_database() ORDER BY 1"_s) ==
               QStringList{u"search_path=public, other"_s, u"work_mem=7MB"_s};
    }
    /// The folder of the server that the product reaches.
    QString folder() const { return sql(u"SHOW data_directory"_s).value(0); }
    /// Those that would start at boot.
    qsizetype serversAtBoot() const
    {
        return shell(m_hosts.isContainer() ? uR"(ls "$WALK/state$HOME/containers")"_s
                                           : u"grep -rlx auto etc/postgresql"_s)
            .size();
    }
    /// The names of the databases, roles and servers' folders that are not in use.
    QStringList copies() const
    {
        return sql(u"SELECT datname FROM pg_database WHERE datname ~ $$^(mattermost|rollcall)_$$ UNION "
                   "SELECT rolname FROM pg_roles WHERE rolname ~ $$^rollcall_$$"_s) +
               shell(u"find %1 -name PG_VERSION ! -path '*/base/*' ! -samefile %2/PG_VERSION -printf '%h\\n' | "
                     "sed 's,.*/,,'"_s.arg(m_disk.path(), folder()));
    }
    bool refusesLogins() const
    {
        return !sql(u"SELECT type FROM pg_hba_file_rules WHERE auth_method = $$reject$$"_s).isEmpty();
    }
    /// In any database of any server, whether that runs or not.
    bool keeps(const QString &post) const
    {
        sql(u"CHECKPOINT"_s);
        return !shell(u"grep -rlF %1 %2 --exclude-dir=pg_wal --exclude=log; true"_s.arg(post, m_disk.path())).isEmpty();
    }

private:
    QString psql(const QString &database) const
    {
        return u"%1psql -XAtq -v ON_ERROR_STOP=1 -d %2 "_s.arg(
            m_hosts.isContainer() ? u"docker exec -i postgres "_s : QString(), database);
    }
    QStringList sql(const QString &statements) const
    {
        return shell(psql(u"mattermost"_s) + u"-c '%1'"_s.arg(statements));
    }
    QStringList shell(const QString &command) const
    {
        const WalkedHosts::Result result = m_hosts.run({u"app1"_s, command}, {}, {});
        EXPECT_EQ(result.status, 0) << command.toStdString() << '\n' << result.output.toStdString();
        return result.output.split(u'\n', Qt::SkipEmptyParts);
    }

    const WalkedHosts &m_hosts;
    QTemporaryDir m_disk;
    WalkedSession m_session{m_hosts.net() + u".1"_s};
};

} // namespace rollcall::test
