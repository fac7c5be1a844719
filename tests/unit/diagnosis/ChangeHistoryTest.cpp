// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeHistory.h"
#include "diagnosis/ChangeWording.h"
#include "diagnosis/SettingChanges.h"
#include "support/PrintTo.h"

#include <QJsonArray>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

constexpr qint64 OneMinute = 60'000, SomeDay = 1'800'000'000'000;

HistoryEvent limitChange(qint64 minute, const QString &node, const QString &from, const QString &to)
{
    const QString key = u"TeamSettings.MaxUsersPerTeam"_s;
    return {SomeDay + minute * OneMinute,
            HistoryEvent::Kind::ConfigChange,
            node,
            {{u"keys"_s, QJsonArray{key}}, {u"values"_s, QJsonObject{{key, QJsonArray{from, to}}}}}};
}

HistoryEvent eventOfKind(qint64 minute, HistoryEvent::Kind kind, const QString &node)
{
    return {SomeDay + minute * OneMinute, kind, node, {{u"from"_s, u"1"_s}, {u"to"_s, u"2"_s}}};
}

TEST(ChangeHistory, AnUpgradeThatGoesFromNodeToNodeIsOneEntry)
{
    using enum HistoryEvent::Kind;
    const std::vector events{eventOfKind(0, VersionChange, u"a"_s),  eventOfKind(0, ConfigChange, u"a"_s),
                             eventOfKind(12, VersionChange, u"b"_s), eventOfKind(12, Restart, u"b"_s),
                             eventOfKind(24, VersionChange, u"c"_s), eventOfKind(90, ConfigChange, u"c"_s)};
    const std::vector<ChangeEntry> entries = changeHistory(events);
    ASSERT_EQ(entries.size(), 2U);
    EXPECT_EQ(entries[0].rows.at(0).kind, ChangeEntry::Row::Kind::Hash);
    ASSERT_EQ(entries[1].rows.size(), 1U) << "the version explains the first hash";
    EXPECT_EQ(entries[1].rows[0].nodes, (QStringList{u"a"_s, u"b"_s, u"c"_s}));
}

TEST(ChangeHistory, AChangeAndItsUndoingStayApart)
{
    const std::vector events{limitChange(0, u"a"_s, u"50"_s, u"99"_s), limitChange(1, u"a"_s, u"99"_s, u"50"_s),
                             limitChange(1, u"b"_s, u"50"_s, u"99"_s), limitChange(1, u"b"_s, u"99"_s, u"50"_s),
                             limitChange(2, u"a"_s, u"50"_s, u"99"_s)};
    const std::vector<ChangeEntry> entries = changeHistory(events);
    ASSERT_EQ(entries.size(), 3U);
    EXPECT_EQ(entries[0].rows.at(0).nodes, QStringList{u"a"_s});
    EXPECT_EQ(entries[1].rows.at(0).after, u"50"_s);
    EXPECT_EQ(entries[1].rows.at(0).nodes.size(), 2);
    EXPECT_EQ(entries[2].rows.at(0).nodes.size(), 2);
}

TEST(ChangeHistory, OnlyADatedChangeIsFollowedByAnIncident)
{
    std::vector events{eventOfKind(0, HistoryEvent::Kind::WatchStarted, {}), limitChange(1, u"a"_s, u"50"_s, u"99"_s),
                       eventOfKind(3, HistoryEvent::Kind::IncidentOpened, {})};
    EXPECT_EQ(changeHistory(events).at(0).incident, events[2]);
    events[1].notBefore = SomeDay - 3 * OneMinute * 60 * 24;
    const ChangeEntry found = changeHistory(events).at(0);
    EXPECT_TRUE(found.wasUnwatched);
    EXPECT_EQ(found.notBefore, events[1].notBefore);
    EXPECT_FALSE(found.incident);
    EXPECT_TRUE(changeText(events[1], u"a"_s, Wording()).endsWith(u"it may be up to 3 days older)"));
}

TEST(ChangeHistory, HasNoMailAddress)
{
    EXPECT_FALSE(isQuotableSetting(u"EmailSettings.FeedbackEmail"_s, u"alice@example.com"_s, false));
    EXPECT_TRUE(isQuotableSetting(u"EmailSettings.SMTPServer"_s, u"mail.example.com"_s, false));
}

TEST(ChangeHistory, ALineOfAFileThatComesOrGoesIsAChange)
{
    const auto gitLab = [](const QJsonObject &values, const QList<int> &unclear = {}) {
        return FileSettings{.file = u"gitlab.rb"_s, .isRead = true, .values = values, .lines = unclear};
    };
    const FileSettings before = gitLab({{u"puma.worker_processes"_s, 2}, {u"db_password"_s, u"«hidden:00000001»"_s}});
    const QJsonObject later{{u"sidekiq.enable"_s, false}, {u"db_password"_s, u"«hidden:00000002»"_s}};
    const QJsonObject facts = SettingChanges::between(before, gitLab(later)).facts;
    EXPECT_EQ(facts[u"keys"], (QJsonArray{u"db_password"_s, u"puma.worker_processes"_s, u"sidekiq.enable"_s}));
    EXPECT_EQ(facts[u"values"], (QJsonObject{{u"puma.worker_processes"_s, QJsonArray{u"2"_s, QJsonValue()}},
                                             {u"sidekiq.enable"_s, QJsonArray{QJsonValue(), u"false"_s}}}));
    EXPECT_EQ(SettingChanges::between(before, gitLab(later, {7})).facts[u"keys"],
              (QJsonArray{u"db_password"_s, u"sidekiq.enable"_s}))
        << "a line that was not understood may still set it";
}

} // namespace
} // namespace rollcall::test
