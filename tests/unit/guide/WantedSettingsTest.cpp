// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/WantedSettings.h"
#include "support/PrintTo.h"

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

TEST(WantedSettings, SurviveTheFormsLine)
{
    const QStringList words{u"A.Empty="_s, u"A.Plain"_s, u"A.Text=say \"a=b\", twice;  "_s, u"A.Number=5"_s};
    EXPECT_EQ(wantedsettings::wordsOf(wantedsettings::line(words)), words);
    EXPECT_EQ(wantedsettings::wordsOf(u" A.B;A.C  A.D = 5"_s), (QStringList{u"A.B"_s, u"A.C"_s, u"A.D=5"_s}));
}

TEST(WantedSettings, AreRefusedIfTheyMayBeSecret)
{
    EXPECT_TRUE(wantedsettings::check(changeOfWords({u"FileSettings.MaxFileSize=104857600"_s})).ok());
    for (const QString &word : {u"EmailSettings.SMTPPassword=4711"_s, u"SqlSettings.DataSource=postgres://a:4711@b"_s,
                                u"ServiceSettings.SiteURL=https://me:4711@example.com"_s}) {
        const Result<void> checked = wantedsettings::check(changeOfWords({word}));
        ASSERT_FALSE(checked.ok()) << word.toStdString();
        EXPECT_FALSE(checked.error().message.contains(u"4711"));
    }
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
    const ChangeEntry entry{.rows = {{Version, {}, u"1"_s, u"2"_s},
                                     {Setting, u"FileSettings.MaxFileSize"_s, u"100"_s, u"1"_s},
                                     {Setting, u"EmailSettings.SMTPPassword"_s, QJsonValue::Undefined},
                                     {Setting, u"ServiceSettings.ListenAddress"_s, u"10.0.0.2:8065"_s, u":8065"_s},
                                     {Setting, u"puma.workers"_s, u"2"_s, u"4"_s, u"gitlab.rb"_s}}};
    EXPECT_EQ(wantedsettings::undoing(entry),
              (QStringList{u"EmailSettings.SMTPPassword"_s, u"FileSettings.MaxFileSize=100"_s,
                           u"ServiceSettings.ListenAddress"_s}));
}

} // namespace
} // namespace rollcall
