// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoredReadings.h"

#include "diagnosis/SettingChanges.h"
#include "support/PrintTo.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

ConfigFact mailSettings(const QString &server, const QString &password)
{
    ConfigFact config;
    config.values = {{u"EmailSettings.SMTPServer"_s, server}, {u"EmailSettings.SMTPPassword"_s, password}};
    for (const auto &[key, value] : config.values.asKeyValueRange())
        config.digests[key] = QCryptographicHash::hash(value.toUtf8(), QCryptographicHash::Sha256).left(16);
    return config;
}

TEST(StoredReadings, ShowThatASecretChangedWithoutHoldingIt)
{
    const ConfigFact before = mailSettings(u"smtp.example.com"_s, u"open sesame, please"_s);
    const QByteArray bytes = storedreadings::encoded({{u"app1"_s, {.settings = {before, 1000}}}});
    EXPECT_FALSE(bytes.contains("sesame"));
    EXPECT_FALSE(bytes.contains(before.digests[u"EmailSettings.SMTPPassword"_s].left(3)));

    const LastReading read = storedreadings::decoded(bytes).at(u"app1"_s);
    EXPECT_EQ(read.settings.gapBegan(), 1000);
    EXPECT_EQ(read.plugins.at, 0);
    EXPECT_TRUE(SettingChanges::between(read.settings.value, before).facts.isEmpty());
    const QJsonObject facts =
        SettingChanges::between(read.settings.value, mailSettings(u"mail.example.com"_s, u"other"_s)).facts;
    EXPECT_EQ(facts[u"keys"], (QJsonArray{u"EmailSettings.SMTPPassword"_s, u"EmailSettings.SMTPServer"_s}));
    EXPECT_EQ(facts[u"values"],
              (QJsonObject{{u"EmailSettings.SMTPServer"_s, QJsonArray{u"smtp.example.com"_s, u"mail.example.com"_s}}}));
    EXPECT_EQ(storedreadings::encoded({{u"app1"_s, read}}), bytes) << "a watch that could not read them loses nothing";
}

TEST(StoredReadings, HoldNothingOfAShortSecret)
{
    const auto storedWith = [](const QString &pin) {
        return storedreadings::encoded({{u"a"_s, {.settings = {mailSettings(u"smtp.example.com"_s, pin), 1}}}});
    };
    EXPECT_EQ(storedWith(u"4711"_s), storedWith(u"0815"_s));
    const ConfigFact stored = storedreadings::decoded(storedWith(u"4711"_s)).at(u"a"_s).settings.value;
    EXPECT_TRUE(SettingChanges::between(stored, mailSettings(u"smtp.example.com"_s, u"4711"_s)).facts.isEmpty());
}

TEST(StoredReadings, TakeNoNewMarkInAFileForAChange)
{
    const auto gitLab = [](const QString &mark, int workers) {
        return FileSettings{
            .file = u"gitlab.rb"_s, .isRead = true, .values = {{u"db_password"_s, mark}, {u"workers"_s, workers}}};
    };
    const QByteArray bytes = storedreadings::encoded({{u"a"_s, {.file = {gitLab(u"«hidden:00000001»"_s, 2), 1}}}});
    const FileSettings stored = storedreadings::decoded(bytes).at(u"a"_s).file.value;
    EXPECT_EQ(SettingChanges::between(stored, gitLab(u"«hidden:00000002»"_s, 4)).facts[u"keys"],
              QJsonArray{u"workers"_s});
}

} // namespace
} // namespace rollcall
