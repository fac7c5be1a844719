// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/WantedSettings.h"
#include "support/PrintTo.h"

#include <QCryptographicHash>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

ProcedureRequest changeOfWords(const QStringList &words)
{
    ProcedureRequest request{.procedure = u"config-change"_s};
    wantedsettings::put(request, words);
    return request;
}

/// Two nodes with the same settings.
ClusterState siteOfTwo()
{
    const QMap<QString, QString> written{{u"FileSettings.MaxFileSize"_s, u"1"_s},
                                         {u"ServiceSettings.EnableDeveloper"_s, u"false"_s},
                                         {u"ServiceSettings.ListenAddress"_s, u"\":8065\""_s},
                                         {u"ServiceSettings.SiteURL"_s, u"\"\""_s},
                                         {u"EmailSettings.SMTPUsername"_s, u"\"\""_s}};
    ConfigFact config;
    for (const auto &[key, json] : written.asKeyValueRange()) {
        config.digests[key] = QCryptographicHash::hash(u"[%1]"_s.arg(json).toUtf8(), QCryptographicHash::Sha256);
        config.values[key] = QString(json).remove(u'"');
    }
    ClusterState state;
    for (const QString &name : {u"a"_s, u"b"_s}) {
        const auto node = std::make_shared<TargetState>();
        node->settings.name = name;
        node->settings.product = u"mattermost"_s;
        node->facts.config = Known<ConfigFact>{.value = config};
        state.targets.push_back(node);
    }
    return state;
}

TEST(WantedSettings, SurviveTheFormsLine)
{
    const QStringList words{u"A.Empty="_s, u"A.Plain"_s, u"A.Text=say \"a=b\", twice;  "_s, u"A.Number=5"_s};
    EXPECT_EQ(wantedsettings::wordsOf(wantedsettings::line(words)), words);
    EXPECT_EQ(wantedsettings::wordsOf(u" A.B;A.C  A.D = 5"_s), (QStringList{u"A.B"_s, u"A.C"_s, u"A.D=5"_s}));
}

TEST(WantedSettings, AreRefusedIfTheyMayBeSecretOrCouldNeverBeSeen)
{
    ProcedureRequest good = changeOfWords({u"filesettings.maxfilesize=104857600"_s, u"ServiceSettings.SiteURL="_s,
                                           u"ServiceSettings.EnableDeveloper=true"_s, u"EmailSettings.SMTPUsername"_s});
    EXPECT_FALSE(wantedsettings::complete(good, {}).ok());
    ASSERT_TRUE(wantedsettings::complete(good, siteOfTwo()).ok());
    EXPECT_EQ(
        good.values[u"valuesToSet"_s],
        uR"({"FileSettings":{"MaxFileSize":104857600},"ServiceSettings":{"EnableDeveloper":true,"SiteURL":""}})"_s);
    EXPECT_EQ(wantedsettings::countToSet(good), 3);
    for (const QString &word : {u"EmailSettings.SMTPUsername=4711"_s, u"ServiceSettings.SiteURL=https://me:4711@a"_s,
                                u"FileSettings.MaxFileSize=4711M"_s, u"FileSettings.MaxFileSiz=4711"_s,
                                u"ServiceSettings.EnableDeveloper=4711"_s, u"ClusterSettings.ClusterName=4711"_s}) {
        ProcedureRequest request = changeOfWords({word});
        const Result<void> checked = wantedsettings::complete(request, siteOfTwo());
        ASSERT_FALSE(checked.ok()) << word.toStdString();
        EXPECT_FALSE(checked.error().message.contains(u"4711"));
    }
}

TEST(WantedSettings, AreRefusedIfTheyCannotBeRightForEveryNode)
{
    const auto isTaken = [](const QStringList &words, bool isInDatabase = false) {
        ProcedureRequest request = changeOfWords(words);
        request.isConfigInDatabase = isInDatabase;
        ClusterState state = siteOfTwo();
        ClusterFile file;
        file.nodes.resize(2);
        state.file = std::make_shared<const ClusterFile>(file);
        return wantedsettings::complete(request, state).ok();
    };
    EXPECT_TRUE(isTaken({u"ServiceSettings.ListenAddress=:8066"_s}));
    EXPECT_FALSE(isTaken({u"ServiceSettings.ListenAddress=10.0.0.2:8065"_s}));
    EXPECT_TRUE(isTaken({u"FileSettings.MaxFileSize=2"_s, u"FileSettings.MaxFileSize=2"_s}));
    EXPECT_FALSE(isTaken({u"FileSettings.MaxFileSize=2"_s, u"FileSettings.MaxFileSize=3"_s}));
    EXPECT_FALSE(isTaken({u"FileSettings.MaxFileSize=2"_s, u"filesettings.maxfilesize=3"_s}));
    EXPECT_TRUE(isTaken({u"PluginSettings.EnableUploads"_s}));
    EXPECT_FALSE(isTaken({u"PluginSettings.EnableUploads"_s}, true));
}

TEST(WantedSettings, AreShownWholeHoweverMany)
{
    QStringList words;
    for (int i = 0; i < 8; ++i)
        words << u"A.K%1=%2"_s.arg(i).arg(QString(150, u'x'));
    const GuideText text{.text = u"{keys}"_s, .values = {{u"keys"_s, wantedsettings::shown(changeOfWords(words))}}};
    EXPECT_EQ(text.english().count(u'x'), 8 * 150);
}

TEST(WantedSettings, UndoOnlyWithValuesThatAreWholeAndRightForAllNodes)
{
    using enum ChangeEntry::Row::Kind;
    const QStringList both{u"a"_s, u"b"_s};
    const ChangeEntry entry{
        .rows = {{Version, {}, u"1"_s, u"2"_s},
                 {Setting, u"FileSettings.MaxFileSize"_s, u"100"_s, u"1"_s, {}, both},
                 {Setting, u"EmailSettings.SMTPUsername"_s, QJsonValue::Undefined, {}, {}, both},
                 {Setting, u"ServiceSettings.ListenAddress"_s, u"10.0.0.2:8065"_s, u":8065"_s, {}, both},
                 {Setting, u"puma.workers"_s, u"2"_s, u"4"_s, u"gitlab.rb"_s, both}}};
    EXPECT_EQ(wantedsettings::undoing(entry, siteOfTwo()),
              (QStringList{u"EmailSettings.SMTPUsername"_s, u"FileSettings.MaxFileSize=100"_s,
                           u"ServiceSettings.ListenAddress"_s}));
    const auto undoingOfOne = [](const QString &before) {
        const QString key = u"ServiceSettings.EnableDeveloper"_s;
        return wantedsettings::undoing({.rows = {{Setting, key, before, {}, {}, {u"b"_s}}}}, siteOfTwo()).at(0);
    };
    EXPECT_EQ(undoingOfOne(u"false"_s), u"ServiceSettings.EnableDeveloper=false"_s);
    EXPECT_EQ(undoingOfOne(u"true"_s), u"ServiceSettings.EnableDeveloper"_s) << "only that node had it";
}

} // namespace
} // namespace rollcall
