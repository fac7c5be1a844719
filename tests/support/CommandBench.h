// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"
#include "support/PrintTo.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

/// Runs the commands of a procedure below a folder of its own.
class CommandBench
{
public:
    explicit CommandBench(const QString &parent = QDir::tempPath()) : m_root(parent + u"/commands-XXXXXX"_s)
    {
        for (const char *name : {"bin", "down", "mirror", "opt"})
            EXPECT_TRUE(QDir(m_root.path()).mkdir(QString::fromLatin1(name)));
        program(u"sudo"_s, "[ \"$1\" = -u ] && shift 2\nexec \"$@\"\n");
        program(u"runuser"_s, "shift 3\nexec \"$@\"\n");
        program(u"wget"_s, "cp \"$ROOT/mirror/${1##*/}\" \"$3\"\n");
        program(u"systemctl"_s, "echo \"systemctl $*\" >>\"$ROOT/services\"\n");
        program(u"nginx"_s, "exec /usr/sbin/nginx -p \"$ROOT\" -c \"$ROOT/nginx.conf\" -g \"pid $ROOT/pid; error_log "
                            "stderr;\" \"$@\"\n");
        m_file.name = u"production"_s;
        m_file.install = InstallSettings{
            .kind = InstallSettings::Kind::Tarball, .path = path(u"opt/matter most"_s), .service = u"mattermost"_s};
        for (int i = 1; i <= 3; ++i) {
            Node node;
            node.name = u"app%1"_s.arg(i);
            node.url = QUrl(i == 3 ? u"http://app3.example.com:8065"_s : u"http://10.0.0.%1:8065"_s.arg(i));
            m_file.nodes.push_back(node);
        }
        m_request.procedure = u"upgrade"_s;
        m_request.from = u"10.11.2"_s;
        m_request.to = u"10.12.0"_s;
        m_request.values = {{u"user"_s, QString::number(::geteuid())}, {u"group"_s, QString::number(::getegid())},
                            {u"download"_s, path(u"down"_s)},          {u"stateFolder"_s, path(u"state"_s)},
                            {u"unitFolder"_s, path(u"units"_s)},       {u"backupFolder"_s, path(u"backups"_s)},
                            {u"site"_s, path(u"site.conf"_s)}};
    }

    QString path(const QString &name) const { return m_root.filePath(name); }
    void write(const QString &name, const QByteArray &content) const
    {
        ASSERT_TRUE(QDir().mkpath(QFileInfo(path(name)).path()));
        QFile file(path(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly)) << name.toStdString();
        file.write(content);
    }
    QByteArray content(const QString &name) const
    {
        QFile file(path(name));
        return file.open(QFile::ReadOnly) ? file.readAll() : "MISSING";
    }
    void program(const QString &name, const QByteArray &script) const
    {
        write(u"bin/"_s + name, "#!/bin/sh\n" + script);
        ASSERT_EQ(::chmod(QFile::encodeName(path(u"bin/"_s + name)).constData(), 0755), 0);
    }
    /// All files below a folder with what is in them; of a link where it leads.
    QMap<QString, QByteArray> tree(const QString &name) const
    {
        QMap<QString, QByteArray> files;
        QDirIterator all(path(name), QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
        while (all.hasNext()) {
            const QFileInfo info(all.next());
            const QString relative = QDir(path(name)).relativeFilePath(info.filePath());
            if (info.isSymLink())
                files.insert(relative, "-> " + QFile::encodeName(info.symLinkTarget()));
            else if (info.isFile())
                files.insert(relative, content(name + u'/' + relative));
        }
        return files;
    }

    /// Without the folder in which an upgrade keeps the other version.
    QMap<QString, QByteArray> installation(const QString &name = u"opt/matter most"_s) const
    {
        QMap<QString, QByteArray> files = tree(name);
        files.removeIf([](const auto &file) { return file.key().startsWith(u"rollcall-"); });
        return files;
    }

    ProcedurePlan plan() const
    {
        const Result<ProcedureBook> book = ProcedureBook::builtIn(u"mattermost"_s);
        EXPECT_TRUE(book);
        const Result<ProcedurePlan> made = book.value().plan(m_file, m_request);
        EXPECT_TRUE(made) << (made ? "" : made.error().message.toStdString());
        return made.value();
    }
    /// What it printed; the test fails where the command does.
    QString run(const QString &command) const
    {
        for (const QString &own : {u"/var/lib/rollcall"_s, u"/var/backups"_s, u"'/etc/systemd"_s}) {
            if (command.contains(own))
                qFatal("This would change the machine that runs the tests: %s", qPrintable(command));
        }
        QProcess bash;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, path(u"bin"_s) + u':' + environment.value(u"PATH"_s));
        environment.insert(u"ROOT"_s, m_root.path());
        environment.insert(u"HOME"_s, m_root.path());
        bash.setProcessEnvironment(environment);
        bash.setWorkingDirectory(m_root.path());
        bash.setProcessChannelMode(QProcess::MergedChannels);
        bash.start(u"bash"_s, {u"-c"_s, command});
        EXPECT_TRUE(bash.waitForFinished());
        const QString output = QString::fromUtf8(bash.readAll());
        if (!m_mayFail)
            EXPECT_EQ(bash.exitCode(), 0) << command.toStdString() << '\n' << output.toStdString();
        return output;
    }
    QString run(const std::vector<ProcedureCommand> &commands, const QString &host) const
    {
        QString output;
        for (const ProcedureCommand &command : commands) {
            if (command.host == host && !command.run.contains(u"gpgv "))
                output += run(command.run);
        }
        return output;
    }

    static QByteArray server(const QByteArray &version)
    {
        return "#!/bin/sh\necho 'Version: " + version + "'\necho 'Build Number: " + version + "'\n";
    }
    /// The archive as the vendor packs it.
    void packRelease() const
    {
        write(u"release/mattermost/bin/mattermost"_s, server("10.12.0"));
        write(u"release/mattermost/client/root.html"_s, "new");
        write(u"release/mattermost/client/plugins/.keep"_s, "");
        write(u"release/mattermost/config/config.json"_s, "default");
        write(u"release/mattermost/i18n/en.json"_s, "new");
        write(u"release/mattermost/logs/.keep"_s, "");
        write(u"release/mattermost/NOTICE.txt"_s, "new");
        run(u"chmod +x release/mattermost/bin/mattermost && tar -C release -czf "
            "mirror/mattermost-10.12.0-linux-amd64.tar.gz mattermost"_s);
    }
    void install() const
    {
        const QString at = u"opt/matter most/"_s;
        write(at + u"bin/mattermost"_s, server("10.11.2"));
        write(at + u"bin/only-old"_s, "old");
        write(at + u"client/root.html"_s, "old");
        write(at + u"client/only-old.js"_s, "old");
        write(at + u"client/plugins/jitsi/main.js"_s, "plugin");
        write(at + u"config/config.json"_s, "ours");
        write(at + u"i18n/only-old.json"_s, "old");
        write(at + u"logs/mattermost.log"_s, "log");
        write(at + u"plugins/jitsi/plugin.json"_s, "plugin");
        write(at + u"tls/key.pem"_s, "key");
        write(at + u"my files/note"_s, "note");
        write(u"storage/file"_s, "upload");
        run(u"chmod +x 'opt/matter most/bin/mattermost' && ln -s \"$ROOT/storage\" 'opt/matter most/data'"_s);
    }

    QTemporaryDir m_root;
    ClusterFile m_file;
    ProcedureRequest m_request;
    bool m_mayFail = false; ///< a person goes on with the next command all the same
};

} // namespace rollcall
