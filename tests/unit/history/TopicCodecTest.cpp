// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/ObservationCodec.h"

#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

TEST(TopicCodec, EachFactOfAReaderComesBackFromARecording)
{
    const QJsonObject values{{u"used"_s, 99}};
    const QDateTime at = QDateTime::fromString(u"2027-01-02T03:04:05Z"_s, Qt::ISODate);
    const ProxyWay way{u"nginx"_s, true, false, {u"a"_s}, {{u"b"_s, u"refused"_s}}, true, true};
    const Evidence fault{.proxy = {.rule = u"nginx.workers"_s}, .details = {{"used", 99}}};
    const LoggedFinding logged{Code::LogDiskFull, Severity::Critical, Evidence{.count = 3}, u"a"_s,
                               LoggedFinding::Role::New};
    std::vector<Fact> facts{
        HostFact{HostFact::Status::Late, {{u"disks"_s, values}}, u"why"_s, true},
        HostFact{HostFact::Status::Read},
        ProxyFact{{u"log"_s}, {fault}, {u"a"_s}, {u"b (down)"_s}, true, u"error"_s, true, way, u"why"_s},
        ProxyFact{.read = {u"state"_s}},
        LogSurveyFact{LogFact::Status::Read, true, {u"api"_s}, {logged}, {{u"post"_s, 1, 2, 3}}, values},
        DumpSummary{900, 600, 3, {values}, at, at.addSecs(-60), u"b"_s, false, u"timeout"_s},
        DumpSummary{.failure = u""_s},
        FileSettings{.file = u"gitlab.rb"_s, .isRead = true, .values = values, .unknown = {u"x"_s}, .lines = {7}},
        RecalledFact{values},
        MachineFact{5, 60, 4, 0.5, 1, 2, 3, 4, 5, u"/"_s, 6, 7, 8, true},
        HostFact(),
        ProxyFact(),
        AccessFact(),
        LogSurveyFact(),
        DumpSummary(),
        FileSettings()};
    for (int status = 1; status <= int(AccessFact::Status::Failed); ++status)
        facts.emplace_back(AccessFact{AccessFact::Status(status), u"access.log"_s, true, 5, values});
    for (const Fact &fact : facts) {
        RecordedObservation told;
        told.observation.facts = {fact};
        const Result<RecordedObservation> read = observationFromBytes(toBytes(told, {}), {});
        ASSERT_TRUE(read.ok());
        EXPECT_TRUE(read.value().observation.facts == told.observation.facts) << &fact - facts.data();
    }
}

} // namespace
} // namespace rollcall::test
