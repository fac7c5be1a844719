// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Three GitLab nodes behind one real sshd. Each login has a gitlab.rb of its own, which only `sudo` can read.
#include "Program.h"

#include "bundle/archive/OpenedFiles.h"
#include "demo/DemoCluster.h"
#include "support/Patience.h"
#include "support/SampleSettings.h"
#include "support/SshServer.h"

#include <QDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

namespace {

class SettingsOverSsh : public testing::Test
{
protected:
    SettingsOverSsh()
    {
        EXPECT_TRUE(m_cluster.start().ok());
        write(u"tools/tail"_s,
              "#!/bin/sh\ncase $3 in /*) echo 'Permission denied' >&2; exit 1;; esac\nexec /usr/bin/tail \"$@\"");
        write(u"tools/find"_s, "#!/bin/sh\necho 'Permission denied' >&2");
        write(u"tools/sudo"_s, "#!/bin/sh\ncd " + m_sshd.path({}).toUtf8() + R"(/$NODE
            [ -e locked ] && { echo 'sudo: a password is required' >&2; exit 1; }
            case $2 in tail) cat "./$5";; find) d=$3; shift 3; /usr/bin/find ".$d" "$@";; esac)");
        m_sshd.write(u"sshd.conf"_s, m_sshd.read(u"sshd.conf"_s) + "AcceptEnv NODE\nSetEnv PATH=" +
                                         m_sshd.path(u"tools"_s).toUtf8() + ":/usr/bin:/bin\n");
        m_sshd.stop();
        m_sshd.start();
        m_sshd.wrapper();
        QJsonObject file = QJsonDocument::fromJson(m_cluster.clusterFile()).object();
        QJsonArray nodes;
        QByteArray hosts;
        for (const QJsonValue each : file.value(u"nodes").toArray()) {
            const QString name = u"r%1"_s.arg(nodes.size() + 1);
            nodes.append(QJsonObject{{u"name"_s, name}, {u"url"_s, each[u"url"]}, {u"ssh"_s, name}});
            hosts += u"Host %1\nSetEnv NODE=%1\n"_s.arg(name).toUtf8();
            configure(name, "puma['listen'] = '" + name.toUtf8() + '\'');
        }
        m_sshd.write(u"ssh.conf"_s, hosts + m_sshd.read(u"ssh.conf"_s).replace("Host bastion", "Host *"));
        file.insert(u"nodes", nodes);
        m_sshd.write(u"cluster.json"_s, QJsonDocument(withPatience(file)).toJson());
    }
    void write(const QString &name, const QByteArray &text)
    {
        QDir().mkpath(QFileInfo(m_sshd.path(name)).path());
        m_sshd.write(name, text);
        QFile::setPermissions(m_sshd.path(name), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    void configure(const QString &node, const QByteArray &more)
    {
        write(node + u"/etc/gitlab/gitlab.rb"_s, sampleSettings(u"gitlab.rb"_s) + more);
    }
    std::string run(const QString &line, int status) const
    {
        Program program(line.split(u' ').replaceInStrings(u"@"_s, QString(m_sshd.path({}) + u'/')),
                        QStringList{u"PATH="_s + m_sshd.path({}) + u':' + qEnvironmentVariable("PATH"),
                                    u"XDG_CONFIG_HOME="_s + m_sshd.path(u"config"_s)});
        EXPECT_EQ(program.status(), status) << program.out.toStdString() << program.errors.toStdString();
        std::string said = QByteArray(program.out + program.errors).simplified().toStdString();
        EXPECT_THAT(said, Not(HasSubstr("PLANTED")));
        return said;
    }

    DemoCluster m_cluster{DemoCluster::Options{.product = u"gitlab"_s}};
    SshServer m_sshd;
};

} // namespace

TEST_F(SettingsOverSsh, AnotherRedisDatabaseIsFoundAndBundled)
{
    configure(u"r3"_s, "gitlab_rails['redis_database'] = 1");
    write(u"r1/var/log/gitlab/reconfigure/1700000000.log"_s, "older\n");
    write(u"r1/var/log/gitlab/reconfigure/1800000000.log"_s, "newer\n");
    EXPECT_THAT(run(u"check @cluster.json --trust"_s, 1),
                HasSubstr("r3 has a different configuration from the other two (gitlab_rails.redis_database)"));
    run(u"bundle @cluster.json --trust -o @b.zip"_s, 0);
    EXPECT_THAT(run(u"compare @b.zip"_s, 1), HasSubstr("differ: gitlab_rails.redis_database r1, r2 0 r3 1"));
    const auto bundle = openFiles({m_sshd.path(u"b.zip"_s)});
    ASSERT_TRUE(bundle.ok());
    for (const BundleFile &file : bundle.value()->files())
        EXPECT_FALSE(file.hasContent() && bundle.value()->read(file.path, 10'000'000).value().contains("PLANTED"));
    EXPECT_EQ(bundle.value()->read(u"nodes/r1/host/reconfigure.log"_s, 100).value(), "newer\n");
}

TEST_F(SettingsOverSsh, WhatWasNotReadIsSaid)
{
    write(u"r3/locked"_s, {});
    EXPECT_THAT(run(u"compare @cluster.json"_s, 3), HasSubstr("needs ssh in the cluster file, and rollcall trust"));
    EXPECT_THAT(run(u"compare @cluster.json --trust"_s, 3),
                HasSubstr("settings of r3 (not read) reading gitlab.rb needs root"));
}

} // namespace rollcall::test
