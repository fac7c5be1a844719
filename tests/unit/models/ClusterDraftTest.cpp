// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/ClusterDraft.h"

#include "cluster/ClusterKeys.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "ui/models/setup/ClusterForms.h"

#include <QFile>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

const QByteArray File = R"({
	"name":"prödüction \"}", "schema": 1,
	"interval": "15000ms",
	"nodes": [ {"url": "http://10.10.10.2:8065", "name": "app1"} ]
})";

QByteArray fullFile()
{
    QFile file(test::dataPath(u"cluster/full.json"_s));
    EXPECT_TRUE(file.open(QFile::ReadOnly));
    return file.readAll();
}

TEST(ClusterDraftTest, ANewOneWantsANameAndAnAddress)
{
    QStringList paths;
    for (const FileFault &fault : ClusterDraft().check(u"new"_s).faults)
        paths << fault.path;
    EXPECT_EQ(paths, QStringList({u"name"_s, u"nodes[0].url"_s}));
}

TEST(ClusterDraftTest, AFileFromWindowsCanBeEdited)
{
    ClusterDraft draft("\xef\xbb\xbf" + File);
    EXPECT_FALSE(draft.isModified());
    draft.setValue(u"interval"_s, u"1 min"_s);
    EXPECT_EQ(draft.toJson(), QByteArray(File).replace("15000ms", "1 min"));
    EXPECT_TRUE(draft.check(u"f"_s).file);
}

TEST(ClusterDraftTest, OnlyNewRepetitionsAndUnknownCodesAreFaults)
{
    ClusterDraft draft(R"({ "schema": 1, "name": "x", "rules": { "severity": { "old.code": "info" } }, "nodes": [
        { "name": "a", "url": "http://a" }, { "name": "b", "url": "http://a" }, { "name": "c", "url": "http://c" } ] })");
    draft.setValue(u"nodes[1].name"_s, u"renamed"_s);
    EXPECT_TRUE(draft.check(u"f"_s).file);
    draft.setValue(u"nodes[2].url"_s, u"http://A/"_s);
    draft.setValue(u"rules.severity"_s, QJsonObject{{u"old.code"_s, u"info"_s}, {u"clock.skev"_s, u"info"_s}});
    const ClusterDraft::Check check = draft.check(u"f"_s);
    EXPECT_FALSE(check.file);
    EXPECT_EQ(check.faults,
              (std::vector<FileFault>{{0, 0, u"nodes[2].url"_s, u"expected another address than that of a"_s},
                                      {0, 0, u"rules.severity[\"clock.skev\"]"_s,
                                       u"unknown code; the nearest known one is clock.skew"_s}}));
}

TEST(ClusterDraftTest, OnlyTheEditedBytesChange)
{
    ClusterDraft draft(File);
    draft.setValue(u"name"_s, QJsonValue::Undefined);
    draft.setValue(u"name"_s, u"x"_s);
    draft.setValue(u"tls.caFile"_s, u"ca.pem"_s);
    draft.setValue(u"nodes[0].portOffset"_s, 2);
    EXPECT_EQ(draft.toJson(), R"({
	"name":"x", "schema": 1,
	"interval": "15000ms",
	"nodes": [ {"url": "http://10.10.10.2:8065", "name": "app1", "portOffset": 2} ],
	"tls": { "caFile": "ca.pem" }
})");
    draft.setValue(u"tls.caFile"_s, QJsonValue::Undefined);
    draft.setValue(u"nodes[0].portOffset"_s, QJsonValue::Undefined);
    draft.setValue(u"name"_s, u"prödüction \"}"_s);
    draft.removeEntry(draft.addNode());
    draft.removeEntry(draft.addProbe());
    EXPECT_EQ(draft.toJson(), File);
}

TEST(ClusterDraftTest, EveryKeyHasAField)
{
    using enum FileSection;
    QStringList paths{u"schema."_s, u"$schema."_s, u"nodes.slot."_s}; // only Rollcall writes these
    paths << u"notify."_s << u"heartbeat."_s;                         // their form is on the settings page
    for (const FormPage &page : ClusterForms::pages(ClusterDraft(fullFile()))) {
        for (const FormField &field : ClusterForms::fields(page.id))
            paths << QString(field.path + u'.').remove(u"[0]"_s);
    }
    const std::map<QString, FileSection> sections{{u""_s, Cluster},
                                                  {u"login."_s, Login},
                                                  {u"tls."_s, Tls},
                                                  {u"metrics."_s, Metrics},
                                                  {u"gossip."_s, Gossip},
                                                  {u"install."_s, Install},
                                                  {u"proxy."_s, Proxy},
                                                  {u"kubernetes."_s, Kubernetes},
                                                  {u"retention."_s, Retention},
                                                  {u"recorder."_s, Recorder},
                                                  {u"rules."_s, Rules},
                                                  {u"canary."_s, Canary},
                                                  {u"canary.users."_s, CanarySearch},
                                                  {u"canary.channels."_s, CanarySearch},
                                                  {u"nodes."_s, Node},
                                                  {u"probes."_s, Probe}};
    for (const auto &[prefix, section] : sections) {
        for (const QString &key : knownKeys(section)) {
            const QString wanted = prefix + key + u'.';
            EXPECT_TRUE(std::ranges::any_of(paths, [&](const QString &path) { return path.startsWith(wanted); }))
                << wanted.toStdString();
        }
    }
}

TEST(ClusterDraftTest, EveryValueSurvivesBeingRemovedAndTypedAgain)
{
    const ClusterDraft original(fullFile());
    ASSERT_TRUE(original.check({}).file);
    for (const FormPage &page : ClusterForms::pages(original)) {
        for (const FormField &field : ClusterForms::fields(page.id)) {
            if (field.path.isEmpty())
                continue;
            SCOPED_TRACE(field.path.toStdString());
            const QJsonValue value = original.value(field.path);
            const bool isChosen = field.kind == FormField::Kind::Switch || field.kind == FormField::Kind::Reference;
            ClusterDraft emptied = original;
            emptied.setValue(field.path, QJsonValue::Undefined);
            EXPECT_TRUE(emptied.value(field.path).isUndefined());
            ClusterDraft draft(emptied.toJson());
            draft.setValue(field.path, isChosen ? value : field.fromText(field.toText(value)));
            EXPECT_TRUE(draft.check({}).file == original.check({}).file);
        }
    }
}

TEST(ClusterDraftTest, ProbesFollowARenamedNodeEvenPastTheNameOfAnother)
{
    ClusterDraft draft(fullFile());
    draft.setValue(u"nodes[0].name"_s, u"db1"_s);
    draft.setValue(u"nodes[0].name"_s, u"db10"_s);
    EXPECT_EQ(draft.value(u"probes[0].node"_s).toString(), u"db10"_s);
    EXPECT_EQ(draft.value(u"probes[2].node"_s).toString(), u"db1"_s);
    draft.undo();
    EXPECT_EQ(draft.toJson(), fullFile());
}

TEST(ClusterDraftTest, BrokenTextIsLeftAlone)
{
    for (const char *text : {"{ \"name\": ", "[]", R"({ "name": "a", "name": "b" })"}) {
        ClusterDraft draft(text);
        draft.setValue(u"name"_s, u"x"_s);
        draft.addNode();
        EXPECT_FALSE(draft.isModified()) << text;
    }
}

TEST(ClusterDraftTest, OnlyReferencesAreKeychainEntries)
{
    const ClusterDraft draft(
        R"({ "token": { "keychain": "a" }, "probes": [ { "expectJson": { "$": { "keychain": "no" } },
        "headers": { "keychain": "no", "X": { "keychain": "b" }, "Y": { "keychain": "a" } } } ] })");
    EXPECT_EQ(draft.keychainNames(), QStringList({u"a"_s, u"b"_s}));
}

} // namespace
