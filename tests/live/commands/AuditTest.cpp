// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// `audit` as a script sees it, and real nginx beside the reader of its configuration.
#include "Program.h"

#include "audit/NginxSite.h"
#include "support/VirtualCommand.h"

#include <QStandardPaths>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

QString resultOf(const QJsonObject &report, const QString &id)
{
    for (const auto &check : report[u"checks"_s].toArray()) {
        if (check.toObject().value(u"id"_s) == id)
            return check.toObject().value(u"result"_s).toString();
    }
    return {};
}

QString write(const QTemporaryDir &folder, const QString &name, const QByteArray &text)
{
    QFile file(folder.filePath(name));
    EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
    file.write(text);
    return file.fileName();
}

/// Of the real one, in a folder of its own.
struct Nginx
{
    int status;
    QString out;
};

Nginx runNginx(const QTemporaryDir &folder, const QByteArray &http, const QString &option)
{
    const QString program = QStandardPaths::findExecutable(u"nginx"_s, {u"/usr/sbin"_s, u"/usr/bin"_s});
    EXPECT_FALSE(program.isEmpty()) << "nginx is not installed: apt-get install nginx-light";
    const QString path =
        write(folder, u"nginx.conf"_s, "pid nginx.pid; error_log stderr;\nevents {}\nhttp {\n" + http + "\n}\n");
    QProcess nginx;
    nginx.setProcessChannelMode(QProcess::MergedChannels);
    nginx.start(program, {option, u"-p"_s, folder.path(), u"-c"_s, path, u"-e"_s, u"stderr"_s});
    EXPECT_TRUE(nginx.waitForFinished());
    return {nginx.exitCode(), QString::fromUtf8(nginx.readAll())};
}

} // namespace

TEST(AuditCommand, JudgesTheBuiltInClusterAndWhatIsHandedIn)
{
    VirtualCommand first({u"audit"_s, u"--demo"_s, u"--json"_s});
    const int status = first.status();
    const QJsonObject report = first.json();
    EXPECT_GE(report[u"checks"_s].toArray().size(), 30) << first.errors.toStdString();
    const QJsonObject summary = report[u"summary"_s].toObject();
    EXPECT_EQ(status, summary[u"fail"_s].toInt() > 0 ? 2 : 1);
    for (const QString &id : {u"nodes.answer"_s, u"nodes.healthy"_s, u"cluster.enabled"_s, u"cluster.members"_s,
                              u"cluster.read_only_config"_s, u"same.version"_s, u"data.scheduler"_s, u"proxy.answers"_s,
                              u"proxy.spreads"_s, u"proxy.websocket"_s})
        EXPECT_EQ(resultOf(report, id), u"pass"_s) << id.toStdString();
    EXPECT_EQ(resultOf(report, u"host.processes"_s), u"unknown"_s);

    // The command that it shows, run here, and its output handed in.
    const QJsonObject command = report[u"commands"_s].toArray().at(0).toObject();
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, command[u"command"_s].toString()});
    ASSERT_TRUE(shell.waitForFinished());
    const QByteArray output = shell.readAllStandardOutput();
    EXPECT_THAT(output.toStdString(),
                testing::HasSubstr("== rollcall host " + command[u"host"_s].toString().toStdString()));
    Program second({u"audit"_s, u"--demo"_s, u"--host-output"_s, u"-"_s});
    second.process.write(output);
    second.process.closeWriteChannel();
    EXPECT_GE(second.status(), 1);
    EXPECT_THAT(second.out.toStdString(), testing::HasSubstr("for high availability"));
    EXPECT_EQ(second.errors, "");
}

TEST(AuditCommand, SavesOneScriptInsteadOfPrintingOneForEachHost)
{
    const QTemporaryDir folder;
    const QString script = folder.filePath(u"hosts.sh"_s);
    Program audit({u"audit"_s, u"--demo"_s, u"--host-script"_s, script});
    EXPECT_EQ(audit.status(), 1);
    EXPECT_TRUE(audit.out.contains("sh -s node1 <"));
    EXPECT_FALSE(audit.out.contains("bash -c"));
    QProcess shell;
    shell.setStandardInputFile(script);
    shell.start(u"sh"_s, {u"-s"_s, u"node2"_s});
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_TRUE(shell.readAllStandardOutput().contains("== rollcall end node2"));
    shell.start(u"sh"_s, {u"-s"_s, u"node9"_s});
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_EQ(shell.exitCode(), 2);
    EXPECT_EQ(Program({u"audit"_s, u"--demo"_s, u"--host-script"_s, folder.filePath(u"no/such"_s)}).status(), 3);
}

TEST(AuditCommand, SaysWhatItCannotUse)
{
    const QTemporaryDir folder;
    Program missing({u"audit"_s, u"--demo"_s, u"--nginx"_s, u"/nowhere/at/all"_s});
    EXPECT_EQ(missing.status(), 3);
    EXPECT_EQ(missing.out, "");
    Program broken({u"audit"_s, u"--demo"_s, u"--nginx"_s, write(folder, u"site"_s, "server {\n listen 80;\n")});
    EXPECT_EQ(broken.status(), 3);
    EXPECT_THAT(broken.errors.toStdString(), testing::HasSubstr("line "));
    Program apache(
        {u"audit"_s, u"--demo"_s, u"--nginx"_s, write(folder, u"other"_s, "<VirtualHost *:443>\n</VirtualHost>\n")});
    EXPECT_EQ(apache.status(), 1);
    EXPECT_THAT(apache.errors.toStdString(), testing::HasSubstr("not an nginx configuration"));
    Program nobodys(
        {u"audit"_s, u"--demo"_s, u"--quiet"_s, u"--host-output"_s, write(folder, u"a"_s, "NTPSynchronized=yes\n")});
    EXPECT_GE(nobodys.status(), 1);
    EXPECT_THAT(nobodys.errors.toStdString(), testing::HasSubstr("NODE=FILE"));
}

TEST(NginxSyntax, AcceptsAndRefusesWhatNginxDoes)
{
    const QTemporaryDir folder;
    const QByteArray texts[] = {
        "server { listen 127.0.0.1:18965; location / { return 200 \"a; } {\"; } }",
        "server { listen 127.0.0.1:18965; location ~ \"^/a{2}$\" { return 200 'it\\'s'; } } # }",
        "map $http_upgrade $up { default upgrade; '' close; }",
        "server { listen 127.0.0.1:18965; set $x a; return 200 ${x}b; }",
        "server { listen 127.0.0.1:18965; return 200 \"a\"b; }",
        "server { listen 127.0.0.1:18965; ; }",
        "server { listen 127.0.0.1:18965 }",
        "server { listen 127.0.0.1:18965; return 200 'a; }",
        "server { listen 127.0.0.1:18965; } }",
        "server { listen 127.0.0.1:18965;",
        "server { listen 127.0.0.1:18965; if ($host = \"a\") { return 200; } }",
    };
    for (const QByteArray &text : texts) {
        const Nginx nginx = runNginx(folder, text, u"-t"_s);
        const Result<NginxFile> file = readNginx(u"events {}\nhttp {\n"_s + QString::fromUtf8(text) + u"\n}\n"_s);
        EXPECT_EQ(file.ok(), nginx.status == 0) << text.toStdString() << "\n" << nginx.out.toStdString();
    }
}

TEST(NginxSite, ReadsWhatNginxPrintsOfItself)
{
    const QTemporaryDir folder;
    write(folder, u"site.conf"_s,
          "upstream mm { server 127.0.0.2:8065; server 127.0.0.3:8065 down; keepalive 32; }\n"
          "server { listen 127.0.0.1:18965; server_name chat.example.com; client_max_body_size 50m;\n"
          "location / { proxy_pass http://mm; } }\n");
    const Nginx nginx = runNginx(folder, "include s*.conf;", u"-T"_s);
    ASSERT_EQ(nginx.status, 0) << nginx.out.toStdString();
    const Result<NginxSite> site = NginxSite::read(nginx.out);
    ASSERT_TRUE(site.ok()) << site.error().message.toStdString();
    EXPECT_FALSE(site.value().isPartial());
    const auto route = site.value().route(u"chat.example.com"_s, u"/"_s);
    ASSERT_TRUE(route);
    EXPECT_EQ(route->maxBody, 50 * 1024 * 1024);
    EXPECT_EQ(route->servers, (std::vector<NginxServer>{{.host = u"127.0.0.2"_s, .port = 8065},
                                                        {.host = u"127.0.0.3"_s, .port = 8065, .isDown = true}}));
}
