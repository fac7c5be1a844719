// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/Utc.h"
#include "history/recording/RecordingFile.h"
#include "history/recording/RecordingRedaction.h"
#include "support/StoredText.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

constexpr auto Configuration = R"({"ServiceSettings":{"ListenAddress":":8065"},)"
                               R"("ImageProxySettings":{"RemoteImageProxyOptions":"MadeUpOptions"}})";

template <class Received>
void record(const QString &path, const QString &probe, const Received &result)
{
    auto state = std::make_shared<ClusterState>();
    state->file = std::make_shared<const ClusterFile>();
    state->utc = state->startedAt = QDateTime::fromSecsSinceEpoch(1'800'000'000, Utc);
    RecordedAnswer answer;
    answer.target = u"app1"_s;
    answer.probe = probe;
    answer.answer.utc = state->utc;
    answer.answer.result = result;
    std::vector<RecordedItem> items(2);
    items[0].state = state;
    items[1].answer = answer;
    RecordingFile file(path, {});
    ASSERT_TRUE(file.write(items));
    file.close();
}

TEST(RecordedSettings, AreOnlyThoseKnownToBePlain)
{
    const QTemporaryDir folder;
    HttpResult result;
    result.status = 200;
    result.body = Configuration;
    for (const QString &probe : {u"config"_s, u"custom"_s}) {
        const QString path = folder.filePath(probe);
        record(path, probe, result);
        ASSERT_TRUE(redactRecording(path, Redaction()).ok());
        EXPECT_FALSE(test::everythingIn(path).contains("MadeUpOptions"));
        EXPECT_TRUE(test::everythingIn(path).contains(":8065"));
    }
}

TEST(RecordedSettings, OfAnEarlierVersionDoNotGetIntoABundle)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"earlier"_s);
    TcpResult result; // the only kind of body that is still stored as it came
    result.answer = Configuration;
    record(path, u"config"_s, result);
    ASSERT_TRUE(test::everythingIn(path).contains("MadeUpOptions"));
    ASSERT_TRUE(redactRecording(path, Redaction()).ok());
    EXPECT_FALSE(test::everythingIn(path).contains("MadeUpOptions"));
}

} // namespace
} // namespace rollcall
