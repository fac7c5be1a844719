// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Files and options as people save, paste and type them give the same result as clean ones.
#include "Program.h"

#include "bundle/archive/OpenedFiles.h"
#include "support/VirtualCommand.h"

#include <QFileInfo>
#include <QStringEncoder>
#include <gmock/gmock.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;

namespace {

QByteArray utf16(const QByteArray &text, QStringConverter::Encoding encoding = QStringConverter::Utf16LE)
{
    return QStringEncoder(encoding, QStringEncoder::Flag::WriteBom)(QString::fromUtf8(text));
}

class TypedInput : public testing::Test
{
protected:
    void serve(const QStringList &arguments = {})
    {
        demo.emplace(arguments);
        demo->file();
        cluster = withPatience(demo->json());
    }
    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(home.filePath(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
        file.write(bytes);
        return file.fileName();
    }
    /// Runs a command on `cluster`.
    int run(const QString &command, const QStringList &more = {})
    {
        write(u"cluster.json"_s, QJsonDocument(cluster).toJson());
        Program program(QStringList{command, u"~/cluster.json"_s, u"--json"_s, u"--trust"_s, u"--no-retry"_s} + more,
                        {u"HOME="_s + home.path()});
        const int status = program.status();
        report = program.json();
        errors = program.errors.toStdString();
        return status;
    }
    int checkWithToken(const QByteArray &saved)
    {
        // Only the built-in cluster's own folder may hold its token.
        const QFileInfo token(demo->json()[u"token"][u"file"].toString());
        QFile::link(token.path(), home.filePath(u"secrets"_s));
        write(u"secrets/token"_s, saved);
        cluster.insert(u"token"_s, QJsonObject{{u"file"_s, u"~/secrets/token"_s}});
        return run(u"check"_s);
    }
    QStringList auditResults(const QString &hosts, const QString &nginx)
    {
        const QString folder = dataPath(u"typed/"_s);
        run(u"audit"_s, {u"--host-output"_s, folder + hosts, u"--nginx"_s, folder + nginx});
        QStringList results;
        for (const QJsonValue check : report.value(u"checks").toArray())
            results.append(check[u"id"].toString() + u' ' + check[u"result"].toString());
        return results;
    }
    std::string verdict() const { return report.value(u"verdict").toString().toStdString(); }

    std::optional<DemoProgram> demo;
    QJsonObject cluster;
    QJsonObject report;
    std::string errors;
    QTemporaryDir home;
};

} // namespace

TEST_F(TypedInput, ATokenIsUsedHoweverItWasSaved)
{
    serve({u"--fault"_s, u"config-mismatch:node3"_s}); // seen only with the token
    const QByteArray token = demo->token();
    for (const QByteArray &saved : QByteArrayList{token + "\n\n", "\xef\xbb\xbf" + token + "\r\n", "Bearer " + token,
                                                  utf16(token + "\r\n", QStringConverter::Utf16BE)}) {
        EXPECT_EQ(checkWithToken(saved), 2) << errors;
        EXPECT_EQ(codes(report), QStringList{u"config.mismatch"_s});
    }
}

TEST_F(TypedInput, ATokenThatCannotBeSentIsUnknown)
{
    serve();
    const QByteArray token = demo->token();
    const std::vector<std::pair<QByteArray, const char *>> rows{{"the bot\n" + token, "has several lines"},
                                                                {token + "\x1b[0m", "contains a control character"},
                                                                {token + "…", "contains a character outside ASCII"}};
    for (const auto &[saved, reason] : rows) {
        EXPECT_EQ(checkWithToken(saved), 3);
        EXPECT_EQ(codes(report), QStringList{u"secret.unreadable"_s});
        EXPECT_THAT(verdict(), HasSubstr(reason));
        EXPECT_THAT(errors, testing::Not(HasSubstr(token.toStdString())));
    }
}

TEST_F(TypedInput, AGossipKeyInUtf16IsUsed)
{
    serve({u"--gossip"_s, u"encrypted"_s});
    QFile key(cluster.value(u"nodes")[0][u"gossip"][u"key"][u"file"].toString());
    ASSERT_TRUE(key.open(QFile::ReadWrite));
    const QByteArray text = key.readAll().trimmed();
    key.seek(0);
    key.write(utf16(text + "\r\n"));
    key.close();
    EXPECT_EQ(run(u"check"_s), 0) << verdict();
    EXPECT_EQ(errors, "");
}

TEST_F(TypedInput, TheAuditReadsNoBreakSpacesAndUtf16)
{
    serve();
    const QStringList clean = auditResults(u"clean.txt"_s, u"clean.conf"_s);
    EXPECT_TRUE(clean.contains(u"host.open_files fail"_s));
    EXPECT_EQ(auditResults(u"host-nbsp.txt"_s, u"nginx-utf16.conf"_s), clean) << errors;
}

TEST_F(TypedInput, AWrongPathIsShownWhole)
{
    serve();
    const QString url = cluster.value(u"nodes")[0][u"url"].toString() + u"/api/v4"_s;
    cluster.insert(u"nodes"_s, QJsonArray{QJsonObject{{u"name"_s, u"node1"_s}, {u"url"_s, url}}});
    cluster.remove(u"publicUrl");
    EXPECT_NE(run(u"check"_s), 0);
    EXPECT_THAT(verdict(), HasSubstr("GET /api/v4/api/v4/system/ping"));
}

TEST_F(TypedInput, OptionsAreReadAsPeopleTypeThem)
{
    serve();
    const int status = run(u"guide"_s, {u"upgrade"_s, u"--to"_s, u"11.7.9"_s});
    const QJsonValue path = report.value(u"path");
    EXPECT_FALSE(path.toArray().isEmpty());
    EXPECT_EQ(run(u"guide"_s, {u"upgrade"_s, u"--to"_s, u"v11.7.9"_s, u"--timeout"_s, u"1m30s"_s}), status) << errors;
    EXPECT_EQ(report.value(u"path"), path);
    EXPECT_EQ(run(u"check"_s, {u"–quiet"_s}), 3);
    EXPECT_THAT(errors, HasSubstr("a typographic dash (U+2013)"));
    EXPECT_EQ(VirtualCommand({u"check"_s, u"--demo"_s, u"--product"_s, u"GitLab"_s}).status(), 0);
}

TEST_F(TypedInput, ARepeatedAddressIsUnknownAndAnUnknownCodeOnlyWarns)
{
    serve();
    QJsonArray nodes = cluster.value(u"nodes").toArray();
    nodes.insert(1, QJsonObject{{u"name"_s, u"again"_s}, {u"url"_s, nodes.at(0)[u"url"].toString()}});
    cluster.insert(u"nodes"_s, nodes);
    cluster.insert(u"rules"_s, QJsonObject{{u"severity"_s, QJsonObject{{u"node.gone"_s, u"info"_s}}}});
    EXPECT_EQ(run(u"check"_s), 3);
    EXPECT_EQ(report.value(u"nodes").toArray().size(), 3);
    EXPECT_THAT(report.value(u"verdict").toString().toStdString(),
                HasSubstr("gives again the address of another node"));
    for (const QString &command : {u"check"_s, u"trust"_s}) {
        run(command);
        EXPECT_FALSE(report.isEmpty());
        EXPECT_THAT(errors, HasSubstr("again has the same address as node1"));
        EXPECT_THAT(errors, HasSubstr("unknown code node.gone"));
    }
    const QJsonValue whole = cluster.value(u"nodes");
    nodes.removeAt(2);
    cluster.insert(u"nodes"_s, nodes);
    EXPECT_EQ(run(u"check"_s), 3) << "the member whose address is missing is no stranger";
    cluster.insert(u"nodes"_s, whole);

    // Its probes still run, beside those of the same name.
    const auto probe = [](const QString &node, const QString &path) {
        return QJsonObject{{u"name"_s, u"own"_s}, {u"node"_s, node}, {u"path"_s, path}};
    };
    cluster.insert(u"probes"_s,
                   QJsonArray{probe(u"again"_s, u"/api/v4/nothing"_s), probe(u"node1"_s, u"/api/v4/system/ping"_s)});
    run(u"check"_s);
    EXPECT_EQ(codes(report), (QStringList{u"probe.failed"_s, u"self.path"_s}));
    EXPECT_THAT(verdict(), HasSubstr("own (again)"));
}

TEST_F(TypedInput, ABundleHidesTheIdentitiesOfARepeatedNode)
{
    serve();
    QJsonArray nodes = cluster.value(u"nodes").toArray();
    nodes.append(
        QJsonObject{{u"name"_s, u"again"_s}, {u"url"_s, nodes.at(0)[u"url"].toString()}, {u"ssh"_s, u"jsmith@zeus"_s}});
    cluster.insert(u"nodes"_s, nodes);
    run(u"bundle"_s, {u"-o"_s, u"~/b.zip"_s, u"--no-logs"_s, u"--redact"_s, u"identities"_s});
    const auto archive = rollcall::openFiles({home.filePath(u"b.zip"_s)});
    ASSERT_TRUE(archive.ok()) << errors;
    const auto file = archive.value()->read(u"cluster.json"_s);
    ASSERT_TRUE(file.ok());
    EXPECT_TRUE(file.value().contains("again"));
    EXPECT_FALSE(file.value().contains("jsmith") || file.value().contains("zeus"));
}
