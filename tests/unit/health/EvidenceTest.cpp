// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"
#include "health/model/EvidenceJson.h"
#include "support/FindingSamples.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

TEST(Evidence, ComesBackAsItWasStored)
{
    for (const auto &[product, finding] : findingSamples()) {
        const QJsonObject stored = evidenceJson(*finding.evidence);
        EXPECT_TRUE(evidenceFrom(stored) == finding.evidence) << bytes(stored).toStdString();
    }
}

TEST(Evidence, KeepsWhatAnotherReleaseHasStored)
{
    for (const QByteArray stored :
         {R"({"unknown":[1,{"a":null}]})", R"({"status":"502"})", R"({"status":502.5})", R"({"symptom":false})",
          R"({"by":["app1",2]})", R"({"at":"2026-11-20T20:00:00Z"})", R"({"log":"out of memory"})",
          R"({"log":{"code":"log.of_tomorrow","severity":"warning"}})", R"({"worse":"weather"})", R"({"gossip":{}})",
          R"({"log":{"code":"log.crashed","role":"later","severity":"warning"}})", R"({"change":{"cron":true}})",
          R"({"explains":["no.such_code"]})", R"({"majority":null})", R"({"kind":""})"})
        EXPECT_EQ(bytes(evidenceJson(*evidenceFrom(QJsonDocument::fromJson(stored).object()))), stored);
}

TEST(Evidence, FieldsThatShareAKeyDifferByTheirType)
{
    EXPECT_EQ(evidenceFrom({{u"over"_s, true}})->isOver, true);
    EXPECT_EQ(*evidenceFrom({{u"over"_s, QJsonArray{u"http"_s}}})->proxy.missedOver, QStringList{u"http"_s});
    EXPECT_EQ(*evidenceFrom({{u"missing"_s, u"/bin/sh"_s}})->missingProgram, u"/bin/sh"_s);
    EXPECT_EQ(*evidenceFrom({{u"missing"_s, QJsonArray{u"app1"_s}}})->compared.missing, QStringList{u"app1"_s});
}

TEST(Evidence, OnlyFiguresMoveWithoutBeingNews)
{
    const auto slow = [](double ms, int median, int limit) {
        return Evidence{.figures = {.ms = ms}, .details = {{"median", median, Details::Figure}, {"limitMs", limit}}};
    };
    EXPECT_TRUE(slow(2500, 20, 2000).isAlike(slow(3100, 25, 2000)));
    EXPECT_FALSE(slow(2500, 20, 2000).isAlike(slow(2500, 20, 1000)));
    EXPECT_FALSE(Evidence{.answer = {.status = 502}}.isAlike({.answer = {.status = 504}}));
}

TEST(Evidence, OnlyItsSubjectTellsAFindingFromItsLike)
{
    const auto idOf = [](const Evidence &evidence) {
        return Finding{Code::PluginFailed, Severity::Warning, {TargetId{0}}, evidence, {}}.id();
    };
    const Evidence calls{.subject = {.plugin = u"calls"_s}};
    EXPECT_TRUE(idOf(calls) == idOf({.subject = calls.subject, .said = {.error = u"it crashed"_s}}));
    EXPECT_FALSE(idOf(calls) == idOf({.subject = {.plugin = u"zoom"_s}}));
}

} // namespace
} // namespace rollcall::test
