// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Servers whose logs and settings are full of people, and everything that the program writes about them for others.
#include "bundle/archive/OpenedFiles.h"
#include "live/commands/Program.h"
#include "support/StoredText.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>
#include <csignal>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;

namespace {

/// The first that is found; empty if there is none.
std::string plantedIn(const QByteArray &bytes)
{
    static const QRegularExpression planted(uR"((?is).{0,80}(?:quill|divorce|203\.0\.113\.|73015508|Lark71).{0,40})"_s);
    return planted.match(QString::fromLatin1(bytes)).captured().toStdString();
}

QByteArrayList plantedLog()
{
    static constexpr const char *Entries[]{
        R"("level":"error","msg":"Unable to upload file Dismissal letter Quill.pdf.","caller":"web/context.go:120",)"
        R"("path":"/api/v4/files","ip_addr":"203.0.113.77","http_code":500,"error":"open /opt/mattermost/data/20270101/)"
        R"(teams/noteam/channels/cccccccccccccccccccccccc1c/users/uuuuuuuuuuuuuuuuuuuuuuuu1u/ffffffffffffffffffffffff1f/)"
        R"(Dismissal letter Quill.pdf: no space left on device")",
        R"("level":"error","msg":"Error while sending the email","caller":"app/notification_email.go:210",)"
        R"("to":"greta.quill@example.org","subject":"Quill's merger plans","error":"failed to send to )"
        R"(greta.quill@example.org: dial tcp 192.0.2.16:465: connect: connection refused")",
        R"("level":"error","msg":"Search failed","caller":"app/post.go:1","http_code":500,)"
        R"("error":"failed to search posts with term=divorce lawyer: context deadline exceeded")",
        R"("level":"error","msg":"Login failed","caller":"app/login.go:1","login_id":"gquill",)"
        R"("error":"write tcp 127.0.0.1:8065->203.0.113.77:51234: broken pipe")"};
    QByteArrayList lines;
    for (int ago = 80; ago > 0; ago -= 2) {
        const QString time = QDateTime::currentDateTimeUtc().addSecs(-ago).toString(u"yyyy-MM-dd HH:mm:ss.zzz 'Z'"_s);
        for (const char *entry : Entries)
            lines << R"({"timestamp":")" + time.toLatin1() + "\"," + entry + "}\n";
    }
    return lines;
}

/// A Mattermost node as far as its ping, log and settings go. It also takes alerts.
class PlantedNode
{
public:
    explicit PlantedNode(bool isWell) : m_isWell(isWell)
    {
        EXPECT_TRUE(m_server.listen(QHostAddress::LocalHost));
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (QTcpSocket *socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(*socket); });
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            }
        });
    }
    QString url() const { return u"http://127.0.0.1:%1"_s.arg(m_server.serverPort()); }

    QByteArray alerts;

private:
    void read(QTcpSocket &socket)
    {
        static const QRegularExpression length(uR"((?i)\ncontent-length: (\d+))"_s);
        const QByteArray request = socket.peek(socket.bytesAvailable());
        const qsizetype head = request.indexOf("\r\n\r\n");
        if (head < 0 || request.size() < head + 4 + length.match(QString::fromLatin1(request)).captured(1).toInt())
            return;
        socket.readAll();
        const QByteArray path = request.split(' ').value(1).split('?').front();
        if (path == "/alerts")
            alerts += request;
        const auto [status, body] = answer(path);
        socket.write("HTTP/1.1 " + QByteArray::number(status) +
                     " -\r\nX-Version-Id: 10.11.15.10.11.15.0123456789abcdef0123456789abcdef.true\r\n"
                     "Content-Type: application/json\r\nConnection: close\r\nContent-Length: " +
                     QByteArray::number(body.size()) + "\r\n\r\n" + body);
        socket.disconnectFromHost();
    }

    std::pair<int, QByteArray> answer(const QByteArray &path) const
    {
        if (path == "/api/v4/system/ping" && m_isWell)
            return {200, R"({"AndroidLatestVersion":"","status":"OK"})"};
        if (path == "/api/v4/system/ping")
            return {500, R"({"AndroidLatestVersion":"","status":"UNHEALTHY","filestore_status":"UNHEALTHY"})"};
        if (path == "/api/v4/logs/download")
            return {200, plantedLog().join()};
        if (path == "/api/v4/logs") {
            QJsonArray lines;
            for (const QByteArray &line : plantedLog())
                lines.append(QString::fromUtf8(line));
            return {200, QJsonDocument(lines).toJson()};
        }
        if (path == "/api/v4/config")
            return {200,
                    QByteArray(R"({"ServiceSettings":{"SiteURL":"http://chat.example.com"},)"
                               R"("SupportSettings":{"SupportEmail":"help@example.org"},)"
                               R"("CacheSettings":{"RedisAddress":"10.9.0.7:16379"},"PluginSettings":{"Plugins":)"
                               R"({"calls":{"pin":73015508#,"keys":{"Lark71Fern#":true},"byUser":{"quill#":1}}}}})")
                        .replace('#', m_isWell ? '1' : '2')};
        if (path == "/api/v4/jobs/type/ldap_sync")
            return {200, R"([{"id":"jjjjjjjjjjjjjjjjjjjjjjjj1j","type":"ldap_sync","status":"error","create_at":1,)"
                         R"("data":{"error":"no entry for greta.quill@example.org"}}])"};
        return {path == "/alerts" ? 200 : 404, "{}"};
    }

    bool m_isWell;
    QTcpServer m_server;
};

class PlantedPeople : public testing::Test
{
protected:
    PlantedPeople()
    {
        save(u"cluster.json"_s,
             withPatience(uR"({"schema":1,"name":"chat","interval":"2s","metrics":false,"gossip":false,
                 "token":{"env":"ROLLCALL_TEST_TOKEN"},"notify":[{"kind":"webhook","url":{"env":"ROLLCALL_TEST_HOOK"}}],
                 "nodes":[{"name":"app1","url":"%1"},{"name":"app2","url":"%2"}]})"_s.arg(well.url(), ill.url())
                              .toUtf8()));
    }

    QString path(const QString &name) const { return folder.filePath(name); }
    void save(const QString &name, const QByteArray &content) const
    {
        QFile file(path(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(content);
    }
    QByteArray run(const QStringList &arguments) const
    {
        Program program(arguments, environment);
        EXPECT_GE(program.status(), 0);
        EXPECT_FALSE(program.out.isEmpty()) << qPrintable(arguments.join(u' ')) << program.errors.toStdString();
        return program.out;
    }
    /// By their paths; a recording is unpacked, and also saved as `bundled.recording`.
    std::map<QString, QByteArray> bundle(const QStringList &options, qint64 &hidden) const
    {
        const QString zip = path(u"%1.zip"_s.arg(options.size()));
        const QByteArray printed =
            run(QStringList{u"bundle"_s, cluster, u"--trust"_s, u"--json"_s, u"-o"_s, zip} + options);
        hidden = QJsonDocument::fromJson(printed)[u"hidden"].toInteger();
        std::map<QString, QByteArray> files{{u"printed"_s, printed}};
        const auto archive = openFiles({zip});
        EXPECT_TRUE(archive.ok());
        for (const BundleFile &file : archive ? archive.value()->files() : std::vector<BundleFile>()) {
            files[file.path] = file.hasContent() ? archive.value()->read(file.path).value() : file.reason.toUtf8();
            if (file.path.startsWith(u"recording/")) {
                save(u"bundled.recording"_s, files[file.path]);
                files[file.path] = everythingIn(path(u"bundled.recording"_s));
            }
        }
        return files;
    }

    QTemporaryDir folder;
    PlantedNode well{true};
    PlantedNode ill{false};
    const QString cluster = path(u"cluster.json"_s);
    const QStringList environment{u"XDG_DATA_HOME="_s + path(u"data"_s), u"XDG_STATE_HOME="_s + path(u"state"_s),
                                  u"ROLLCALL_TEST_TOKEN=madeupmadeupmadeupmadeup12"_s,
                                  u"ROLLCALL_TEST_HOOK=%1/alerts"_s.arg(well.url())};
};

TEST_F(PlantedPeople, AreInNothingThatIsMadeToBeShared)
{
    Program watch({u"watch"_s, cluster, u"--trust"_s, u"--keep"_s, u"--record"_s, path(u"own.recording"_s), u"--page"_s,
                   path(u"status.html"_s)},
                  environment);
    ASSERT_TRUE(waitUntil([this] { return well.alerts.contains("no space left"); })) << watch.errors.toStdString();
    ASSERT_EQ(kill(pid_t(watch.process.processId()), SIGINT), 0);
    ASSERT_GE(watch.status(), 0);
    EXPECT_NE(plantedIn(watch.out), "") << "the administrator's own terminal shows them";

    qint64 hidden = 0;
    std::map<QString, QByteArray> shared = bundle({}, hidden);
    EXPECT_GE(hidden, 2 * plantedLog().size());
    EXPECT_THAT(shared[u"README.txt"_s].toStdString(),
                testing::AllOf(HasSubstr(std::to_string(hidden) + " places"), HasSubstr("192.0.2.16:465")));
    EXPECT_THAT(shared[u"nodes/app1/config.json"_s].toStdString(), HasSubstr("10.9.0.7:16379"));

    shared[u"alerts"_s] = well.alerts;
    for (const QString &name : {u"incident.md"_s, u"incident.html"_s}) {
        shared[u"printed for "_s + name] = run({u"report"_s, cluster, u"--json"_s, u"-o"_s, path(name)});
        shared[name] = everythingIn(path(name));
        EXPECT_THAT(shared[name].toStdString(), HasSubstr("no space left"));
        EXPECT_FALSE(QFile::permissions(path(name)).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }
    shared[u"status page"_s] = everythingIn(path(u"status.html"_s));
    shared[u"recording"_s] = everythingIn(path(u"own.recording"_s));
    shared[u"summary"_s] = run({u"report"_s, cluster, u"--period"_s, u"1d"_s});
    shared[u"summary as JSON"_s] = run({u"report"_s, cluster, u"--period"_s, u"1d"_s, u"--json"_s});
    shared[u"comparison"_s] = run({u"compare"_s, cluster, u"--trust"_s, u"--json"_s});
    EXPECT_THAT(run({u"compare"_s, path(u"0.zip"_s), cluster, u"--trust"_s}).toStdString(),
                testing::Not(HasSubstr("user-")))
        << "a pseudonym is no change";
    shared[u"audit"_s] = run({u"audit"_s, cluster, u"--trust"_s});
    shared[u"plan"_s] = run({u"guide"_s, cluster, u"restart"_s, u"--trust"_s, u"--json"_s});
    for (const QString &name : {u"own.recording"_s, u"bundled.recording"_s}) {
        shared[u"replay of "_s + name] = run({u"replay"_s, path(name)});
        EXPECT_THAT(shared[u"replay of "_s + name].toStdString(), HasSubstr("no space left"));
    }
    for (const auto &[name, content] : shared)
        EXPECT_EQ(plantedIn(content), "") << qPrintable(name);

    std::map<QString, QByteArray> whole = bundle({u"--redact"_s, u"secrets"_s}, hidden);
    EXPECT_THAT(whole[u"nodes/app1/mattermost.log"_s].toStdString(), HasSubstr("greta.quill@example.org"));
    EXPECT_THAT(whole[u"recording/recording.rollcall"_s].toStdString(), HasSubstr("Dismissal letter"));
}

} // namespace
