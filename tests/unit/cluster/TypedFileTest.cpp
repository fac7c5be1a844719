// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Cluster files as people write them, and the mistakes that only get a warning.
#include "cluster/FilePaths.h"
#include "cluster/NodeAddress.h"

#include "cluster/ExtraSettings.h"
#include "cluster/RuleSettings.h"
#include "support/PrintTo.h"

#include <QDir>
#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QByteArray fileWith(const QString &members)
{
    return uR"({ "schema": 1, "name": "x", %1, "nodes": [ { "name": "a", "url": "http://h" } ] })"_s.arg(members)
        .toUtf8();
}

ClusterFile parsed(const QByteArray &json)
{
    const Result<ClusterFile> file = ClusterFile::parse(json, u"f"_s);
    EXPECT_TRUE(file.ok()) << file.error().message.toStdString();
    return file ? file.value() : ClusterFile();
}

std::string refusal(const QByteArray &json)
{
    const Result<ClusterFile> file = ClusterFile::parse(json, u"f"_s);
    return file ? std::string() : file.error().message.toStdString();
}

constexpr auto Repeating = R"({ "schema": 1, "name": "x", "publicUrl": "http://p",
    "nodes": [ { "name": "a", "url": "http://h" },
               { "name": "b", "url": "http://H:80/", "token": { "file": "b.token" }, "interval": "1m" },
               { "name": "c", "url": "http://c" } ],
    "probes": [ { "name": "p", "node": "b" }, { "name": "p", "node": "c" }, { "name": "q", "url": "http://c/q" } ] })";

} // namespace

TEST(TypedClusterFile, EncodingsAndOddSpacesChangeNothing)
{
    const QString text = uR"({ "schema": 1, "name": "x \" %1y", "nodes": [ { "name": "a", "url": "http://h" } ] })"_s;
    const ClusterFile clean = parsed(text.arg(QChar(QChar::Nbsp)).toUtf8());
    EXPECT_EQ(clean.name, u"x \" \u00a0y"_s);
    EXPECT_EQ(parsed(QString(text).replace(u": "_s, u":\u00a0\u200b"_s).arg(QChar(QChar::Nbsp)).toUtf8()), clean);
    for (const auto encoding : {QStringConverter::Utf16LE, QStringConverter::Utf16BE})
        EXPECT_EQ(parsed(QStringEncoder(encoding, QStringEncoder::Flag::WriteBom)(text.arg(QChar(QChar::Nbsp)))),
                  clean);
}

TEST(TypedClusterFile, CaseAndSurroundingSpacesChangeNothing)
{
    EXPECT_EQ(
        parsed(R"({ "schema": 1, "name": "x ", "product": "GitLab", "environment": "Staging ", "interval": "1m30s",
                  "token": { "file": " t " }, "nodes": [ { "name": " a", "url": " http://h\u00a0", "product": "WSO2-MI" } ],
                  "probes": [ { "name": "p", "node": "a ", "method": "head" } ] })"),
        parsed(R"({ "schema": 1, "name": "x", "product": "gitlab", "environment": "staging", "interval": "90s",
                  "token": { "file": "t" }, "nodes": [ { "name": "a", "url": "http://h", "product": "wso2-mi" } ],
                  "probes": [ { "name": "p", "node": "a", "method": "HEAD" } ] })"));
}

TEST(TypedClusterFile, ALookAlikeIsNamed)
{
    const std::vector<std::pair<QString, const char *>> rows{
        {u"\"group\": “eu”"_s, "f:1:38: expected a value; found a typographic quote (U+201C)"},
        {u"„group“: \"eu\""_s, "expected a key in double quotes; found a typographic quote (U+201E)"},
        {u"\"group\": \"eu”"_s, "expected , or }; found a typographic quote (U+201D)"},
        {u"\"group\": \"eu”\n"_s, "; found a typographic quote (U+201D)"},
        {u"\"group\"：\"eu\""_s, "expected : after the key; found a full-width character (U+FF1A)"},
        {u"\"group\u200b\": \"eu\""_s, "the nearest known one is group; found an invisible character (U+200B)"},
        {u"\"product\": \"wso2–mi\""_s, "or generic; found a typographic dash (U+2013)"},
        {u"\"publicUrl\": \"“http://p”\""_s, "URL; found a typographic quote (U+201C)"}};
    for (const auto &[members, ending] : rows)
        EXPECT_THAT(refusal(fileWith(members)), testing::EndsWith(ending));
}

TEST(TypedClusterFile, TheSchemaAndTheHomeFolderSurviveSavingElsewhere)
{
    ClusterFile file =
        parsed(fileWith(uR"("$schema": "s.json", "token": { "file": "~/t" }, "tls": { "caFile": "~/ca" })"_s));
    resolvePaths(file, u"/etc"_s);
    EXPECT_EQ(file.token->name, QDir::home().filePath(u"t"_s));
    EXPECT_EQ(file.tls.caFile, QDir::home().filePath(u"ca"_s));
    const QTemporaryDir folder;
    QFile saved(folder.filePath(u"f.json"_s));
    ASSERT_TRUE(file.save(saved.fileName()).ok());
    ASSERT_TRUE(saved.open(QFile::ReadOnly));
    const ClusterFile again = parsed(saved.readAll());
    EXPECT_EQ(again.extras->schemaUrl, u"s.json"_s);
    EXPECT_EQ(again.token->name, u"~/t"_s);
}

TEST(ClusterFileWarnings, ARepeatedNodeCountsOnceAndIsSavedWhole)
{
    ClusterFile file = parsed(Repeating);
    ASSERT_EQ(file.targetCount(), 3);
    EXPECT_EQ(file.targetName(TargetId{1}), u"c"_s);
    EXPECT_EQ(
        file.warnings(),
        QStringList{u"b has the same address as a, so only a is watched. Correct or remove b in the cluster file."_s});
    EXPECT_EQ(nodeOfProbe(file, file.probes.at(0)), u"a"_s);
    EXPECT_EQ(nodeOfProbe(file, file.probes.at(1)), u"c"_s);
    EXPECT_EQ(file.probes.at(2).carrier, TargetId{1});

    const ClusterFile again = parsed(file.toJson());
    EXPECT_EQ(again, file);
    EXPECT_EQ(again.repeatedNodes.at(0).interval, 1min);
    EXPECT_EQ(again.probes.at(0).node, u"b"_s);
    resolvePaths(file, u"/etc"_s);
    EXPECT_EQ(file.repeatedNodes.at(0).token->name, u"/etc/b.token"_s);
}

TEST(ClusterFileWarnings, AProbeThatLosesItsCredentialsIsNamed)
{
    const ClusterFile file = parsed(QByteArray(Repeating).replace(R"("node": "b")", R"("node": "b", "auth": "token")"));
    EXPECT_EQ(file.warnings().value(1), u"The probe p does not run, because it needs the credentials of b."_s);
}

TEST(ClusterFileWarnings, TheProgramItselfSavesNoNewRepetition)
{
    ClusterFile file = parsed(Repeating);
    const QTemporaryDir folder;
    EXPECT_TRUE(file.save(folder.filePath(u"f.json"_s)).ok());
    file.nodes.at(1).url = file.nodes.at(0).url;
    EXPECT_FALSE(file.save(folder.filePath(u"f.json"_s)).ok());
}

TEST(ClusterFileWarnings, AnUnknownCodeIsKept)
{
    ClusterFile file =
        parsed(fileWith(uR"("rules": { "severity": { "node.unreachabel": "info", "clock.skew": "info" } })"_s));
    EXPECT_EQ(
        file.warnings(),
        QStringList{
            u"The unknown code node.unreachabel in rules.severity is ignored. The nearest known one is node.unreachable."_s});
    EXPECT_EQ(parsed(file.toJson()).rules->severity.size(), 2);
    for (int i = 0; i < 9; ++i)
        file.rules->severity.insert(QString::number(i), u"info"_s);
    ASSERT_EQ(file.warnings().size(), 6);
    EXPECT_EQ(file.warnings().first(), u"The unknown code 0 in rules.severity is ignored."_s);
    EXPECT_EQ(file.warnings().last(), u"Further warnings about the cluster file: 5."_s);
}
