// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeReach.h"
#include "diagnosis/ProblemTracker.h"
#include "unit/health/Bench.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

TEST(Changes, OneFitsOnlyWhatItCanTouchAndNothingElseExplains)
{
    using enum ChangeReach::Fit;
    Bench bench(3);
    bench.pingAll();
    const auto fitOf = [&](Code code, const Evidence &evidence, const SuspectedChange &change) {
        const Finding finding{code, Severity::Warning, {bench.id(1)}, evidence, bench.utc()};
        return ChangeReach(*bench.state(), diagnose(bench.file, {finding}).problems.at(0)).fitOf(change);
    };
    const auto setting = [](const QString &key) { return SuspectedChange{.setting = key}; };
    const auto of = [](const QString &activity) { return Evidence{.subject = {.activity = activity}}; };
    const Evidence upload = of(u"upload"_s);
    const SuspectedChange size = setting(u"FileSettings.MaxFileSize"_s), hidden = setting({});
    const SuspectedChange plugin{.plugin = u"scan"_s, .isEnabled = true};
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, size), Narrow);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, plugin), Broad);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, setting(u"PluginSettings.Plugins.a.b.limit"_s)), Broad);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, {.isOfVersion = true}), Broad);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, {.plugin = u"scan"_s, .isEnabled = false}), None);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, setting(u"TeamSettings.SiteName"_s)), None);
    EXPECT_EQ(fitOf(Code::ActivityFailing, of(u"post"_s), size), None);
    EXPECT_EQ(fitOf(Code::ActivityFailing, {.subject = upload.subject, .log = LoggedFinding{.code = Code::LogDiskFull}},
                    size),
              None);
    EXPECT_EQ(fitOf(Code::ErrorsHigh, {.part = {.kind = u"database"_s}}, plugin), None);
    EXPECT_EQ(fitOf(Code::ProbeFailed, {.subject = {.probe = u"post"_s}, .answer = {.isSymptom = true}}, plugin),
              Broad);
    EXPECT_EQ(fitOf(Code::ActivityFailing, upload, {.setting = size.setting, .from = u"9"_s, .to = u"10"_s}), None);
    Problem wide;
    for (const Evidence &activity : {upload, of(u"read"_s)})
        wide.roots.push_back({Code::ActivityFailing, Severity::Warning, {bench.id(1)}, activity, bench.utc()});
    EXPECT_EQ(ChangeReach(*bench.state(), wide).fitOf(size), None);
    const Evidence expired{.subject = {.component = u"filestore"_s}, .said = {.reason = u"certificate"_s}};
    for (const SuspectedChange &change : {size, plugin, setting(u"FileSettings.AmazonS3Bucket"_s), hidden})
        EXPECT_EQ(fitOf(Code::ComponentFailed, expired, change), None) << bytes(toJson(change)).toStdString();
    EXPECT_EQ(fitOf(Code::ComponentFailed, expired, setting(u"FileSettings.AmazonS3Endpoint"_s)), Narrow);
    EXPECT_EQ(fitOf(Code::ComponentFailed, {.subject = expired.subject, .said = {.reason = u"denied"_s}}, hidden),
              Broad);
    const Evidence logged{.said = {.logged = u"Enable it in NewOption"_s}};
    EXPECT_EQ(fitOf(Code::LogRepeatedError, logged, setting(u"NewSettings.NewOption"_s)), Named);
    EXPECT_EQ(fitOf(Code::LogRepeatedError, logged, setting(u"NewSettings.Enable"_s)), None);
}

/// The problem of an error that names the setting, which changes between its readings at seconds 570 and 600.
QJsonObject problemAround(const QString &key, const QString &from, int began, const QString &to = u""_s)
{
    Bench bench(1);
    ProblemTracker tracker;
    ClusterState state;
    for (const int second : {570, 600, std::max(began, 610)}) {
        const QString value = second < 600 ? from : to;
        bench.at(second);
        bench.pingAll();
        bench.answer(1, u"config"_s, {ConfigFact{{{key, value.toUtf8()}}, {{key, value}}}});
        state = *bench.state();
        if (second > 600)
            state.findings.push_back({Code::LogRepeatedError,
                                      Severity::Warning,
                                      {bench.id(1)},
                                      Evidence{.said = {.logged = QString(u"not in "_s + key)},
                                               .logged = {.feature = u"webhooks"_s},
                                               .count = 7},
                                      bench.utc().addSecs(began - second)});
        tracker.follow(state);
    }
    return toReport(state).value(u"problems")[0].toObject();
}

TEST(Changes, ALoggedErrorIsBlamedOnOneThatCameJustBefore)
{
    const QString key = u"ServiceSettings.AllowedUntrustedInternalConnections"_s;
    const QJsonObject problem = problemAround(key, u"hooks.test 10.0.0.0/8"_s, 630);
    EXPECT_EQ(problem[u"headline"].toString(),
              u"Some integrations fail, probably because AllowedUntrustedInternalConnections changed"_s);
    EXPECT_EQ(problem[u"advice"][0][u"command"].toString(), u"mmctl config set %1 'hooks.test 10.0.0.0/8'"_s.arg(key));
    EXPECT_EQ(problemAround(key, {}, 630, u"a"_s).value(u"advice")[0][u"command"].toString(),
              u"mmctl config set %1 ''"_s.arg(key));
    for (const int began : {500, 9000})
        EXPECT_TRUE(problemAround(key, u"a"_s, began).value(u"likelyChange").isNull()) << began;
}

TEST(Changes, TheGuidesWorkOnAnotherNodeIsLeftOut)
{
    Bench bench(3);
    ProblemTracker tracker;
    ClusterState state;
    for (const int second : {10, 20, 30}) {
        bench.at(second);
        bench.pingAll();
        state = *bench.state();
        if (second == 20)
            state.plannedWork.works = {{u"app1"_s, bench.utc()}, {u"app2"_s, bench.utc()}};
        if (second == 30)
            state.findings.push_back({Code::GoroutinesAbovePeers, Severity::Warning, {bench.id(2)}, {}, bench.utc()});
        tracker.follow(state);
    }
    const std::vector<HistoryEvent> changes = diagnosisOf(state)->problems.at(0).changes;
    ASSERT_EQ(changes.size(), 1U);
    EXPECT_EQ(changes[0].target, u"app2"_s);
}

TEST(Changes, OneIsNotDatedByTheHashOfTheOneBefore)
{
    Bench bench(1);
    EventDetector detector;
    const auto eventsAt = [&](int second, const QString &hash, const QByteArray &digest) {
        bench.at(second);
        bench.pingAll();
        bench.answer(1, u"config"_s, {ConfigFact{{{u"A.B"_s, digest}}, {}}});
        ClusterState state = *bench.state();
        const auto node = std::make_shared<TargetState>(*state.targets[0]);
        node->configHash = hash;
        state.targets[0] = node;
        return detector.take(state);
    };
    eventsAt(1, u"a"_s, "a");
    eventsAt(10, u"a"_s, "b");
    eventsAt(20, u"b"_s, "b");
    const qint64 at = eventsAt(90, u"b"_s, "c").at(0).at;
    EXPECT_EQ(at, bench.utc().toMSecsSinceEpoch());
}

TEST(Changes, ASecretIsNamedButNeverShown)
{
    for (const QString &key :
         {u"EmailSettings.SMTPPassword"_s, u"NewSettings.NewOption"_s, u"EmailSettings.PushNotificationServer"_s}) {
        const QJsonObject problem = problemAround(key, u"https://me:sesame@example.com"_s, 630);
        EXPECT_EQ(problem[u"likelyChange"][u"setting"].toString(), key);
        EXPECT_FALSE(QJsonDocument(problem).toJson().contains("sesame"));
    }
}

} // namespace
} // namespace rollcall::test
