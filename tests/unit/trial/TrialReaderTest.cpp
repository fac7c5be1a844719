// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trial/TrialReader.h"

#include "support/SampleTrial.h"

#include <QJsonDocument>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

Result<TrialResult> resultOf(const QByteArrayList &lines)
{
    TrialReader reader;
    for (const QByteArray &line : lines)
        reader.take(line);
    return reader.result({});
}

std::string refusalOf(const QByteArrayList &lines)
{
    const Result<TrialResult> result = resultOf(lines);
    return result ? "none" : result.error().code.toStdString();
}

TEST(TrialReader, NamesTheMigrationThatFailed)
{
    const Result<TrialResult> result =
        resultOf({"started", R"(restored {"version": 141, "posts": 120})", "migrating first", "migrating second",
                  R"(migration-failure Error: originalError: pq: could not create unique index "names", query: )",
                  R"(migration {"ok": true, "name": "first", "locks": [], "seconds": 1, "version": 142})",
                  R"(migration {"ok": false, "name": "", "locks": [], "seconds": 2, "version": 0})",
                  "failed-version 000143", "end"});
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.value().verdict(), TrialResult::Verdict::Failed);
    EXPECT_EQ(result.value().failure.toStdString(), R"(could not create unique index "names")");
    EXPECT_EQ(result.value().migrations,
              (std::vector<TrialResult::Migration>{{142, u"first"_s, 1, true}, {143, u"second"_s, 2, false}}));
}

TEST(TrialReader, TroubleOfThisComputerIsNoVerdictOnTheUpgrade)
{
    EXPECT_EQ(refusalOf({}), "trial.no_sandbox");
    EXPECT_EQ(refusalOf({"started", "restoring"}), "trial.killed");
    EXPECT_EQ(refusalOf({"started", "restore-failure No space left on device", "end"}), "trial.disk");
}

TEST(TrialReader, AMessageLosesTheValuesOfRows)
{
    EXPECT_EQ(withoutRowData(uR"(pq: invalid input syntax for type integer: "jo@example.com")"_s).toStdString(),
              "invalid input syntax for type integer: «hidden»");
}

TEST(TrialResult, IsReadAsItWasWritten)
{
    for (const bool hasFailed : {false, true}) {
        const TrialResult trial = test::sampleTrial(hasFailed);
        const QByteArray text = QJsonDocument(toJson(trial)).toJson();
        const Result<TrialResult> read = parseTrialResult(text);
        ASSERT_TRUE(read.ok());
        EXPECT_TRUE(read.value() == trial);
        EXPECT_FALSE(parseTrialResult(text.first(text.size() / 2)).ok());
    }
}

} // namespace
} // namespace rollcall
