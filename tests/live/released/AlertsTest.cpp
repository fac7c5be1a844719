// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The alerts that a release left are sent, and a webhook gets the same keys. See tests/data/released/README.md.
#include "Shape.h"
#include "StoredFixture.h"

#include "alerts/AlertLedger.h"
#include "alerts/ClusterAlerts.h"
#include "alerts/QueueFile.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentTracker.h"
#include "secrets/SecretStore.h"
#include "support/FakeHttp.h"
#include "support/Settle.h"
#include "trust/Agreements.h"
#include "watch/replay/Replay.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Today's alerts with the release's cluster file and agreements, and a webhook that accepts everything.
class Alerts : public StoredFixture
{
protected:
    void SetUp() override { qputenv("HOOK_URL", "http://127.0.0.1:9099/alerts"); } // the queue is named after it
    void TearDown() override { qunsetenv("HOOK_URL"); }

    void show(ClusterState state)
    {
        state.file = file;
        incidents.take(state);
        shown = state;
        alerts.take(std::make_shared<const ClusterState>(std::move(state)));
    }
    void pass(Milliseconds time)
    {
        for (; time > 0s; time -= 1s) {
            clock.advance(std::min<Milliseconds>(time, 1s));
            if (shown.file)
                incidents.take(shown);
            settle();
        }
    }
    /// Shows what the release saw last.
    void showLastState()
    {
        const auto replay = Replay::open(files.copy(u"history/production-ab8e18ef/recording.sqlite"_s));
        ASSERT_TRUE(replay.ok()) << replay.error().message.toStdString();
        ASSERT_TRUE(replay.value()->seek(replay.value()->end()).ok());
        show(*replay.value()->state());
        pass(30s);
        EXPECT_EQ(alerts.troubles(), QStringList());
    }
    /// Such as `opened node.unreachable`.
    static std::set<QString> eventsIn(const QByteArrayList &messages)
    {
        std::set<QString> events;
        for (const QByteArray &message : messages) {
            const QJsonDocument json = QJsonDocument::fromJson(message);
            events.insert(json[u"event"].toString() + u' ' + json[u"problem"][u"code"].toString());
        }
        return events;
    }

    const QString queue = QString::fromLatin1(release.alertQueue);
    const std::shared_ptr<const ClusterFile> file = std::make_shared<const ClusterFile>(cluster());
    QByteArrayList sent;
    FakeHttp http{clock, [this](const HttpRequest &request) {
                      sent.append(request.body);
                      return FakeHttp::answer(200, "ok");
                  }};
    const std::unique_ptr<SecretStore> variables = makeEnvironmentStore();
    const Agreements agreements{files.move(u"agreements.json"_s)};
    ClusterState shown;
    IncidentTracker incidents;
    ClusterAlerts alerts{
        AlertMeans{clock, http, {.environment = variables.get()}, agreements, files.filePath(u"alerts"_s)}, incidents};
};
INSTANTIATE_TEST_SUITE_P(Release, Alerts, testing::ValuesIn(releasesSince("0.3.0")), releaseName);

TEST_P(Alerts, WaitingMessagesLeaveWholeAndNothingIsToldTwice)
{
    files.copy(queue);
    showLastState();
    const QJsonObject before = stored(queue);
    QJsonArray messages;
    for (const QByteArray &message : std::as_const(sent))
        messages.append(QJsonDocument::fromJson(message).object());
    EXPECT_FALSE(messages.isEmpty());
    EXPECT_TRUE(holdsAllOf(messages, before[u"queue"])) << sent.join('\n').toStdString();
    const QJsonArray told = AlertLedger(Severity::Warning, before).stored().value(u"told").toArray();
    ASSERT_EQ(told.size(), before[u"told"].toArray().size());
    for (qsizetype i = 0; i < told.size(); ++i) {
        const QJsonValue old = before[u"told"][i];
        for (const QStringView key : {u"current", u"incident", u"impact"})
            EXPECT_TRUE(holdsAllOf(told[i][key], old[key]));
        if (old[u"faults"].isArray()) {
            EXPECT_EQ(faultsFrom(told[i][u"current"][u"faults"].toArray()), faultsFrom(old[u"faults"].toArray()));
        }
    }
}

TEST_P(Alerts, WhatWasLeftOpenIsResolvedUnderItsId)
{
    files.copy(queue);
    showLastState();
    sent.clear();
    ClusterState mended = shown;
    mended.findings.clear();
    mended.confirmed.reset();
    mended.diagnosis.reset();
    const auto well = std::ranges::find_if(
        mended.targets, [](const TargetStatePtr &each) { return each->facts.reachability.isLive(); });
    for (TargetStatePtr &each : mended.targets) {
        auto back = std::make_shared<TargetState>(*each);
        back->facts = back->facts.reachability.isLive() ? back->facts : (*well)->facts;
        each = back;
    }
    for (int second = 0; second < 60; ++second) {
        mended.utc = mended.utc.addSecs(1);
        show(mended);
        pass(1s);
    }
    std::set<QString> resolved;
    for (const QByteArray &message : std::as_const(sent)) {
        if (const auto json = QJsonDocument::fromJson(message);
            json[u"event"] == "resolved"_L1 && !json[u"unverified"].toBool())
            resolved.insert(json[u"problem"][u"id"].toString());
    }
    std::set<QString> open;
    for (const QJsonValue each : stored(queue).value(u"told").toArray())
        open.insert(each[u"incident"][u"problem"][u"id"].toString());
    EXPECT_FALSE(open.empty());
    EXPECT_EQ(resolved, open);
}

using AlertTrails = Alerts;
INSTANTIATE_TEST_SUITE_P(Release, AlertTrails, testing::ValuesIn(releasesSince("0.4.0")), releaseName);

TEST_P(AlertTrails, LeadToTheFormerQueue)
{
    files.copy(queue);
    const QueuePlace renamed{files.filePath(u"alerts/new/queue.json"_s),
                             files.copy(u"alerts/b94ed94cc0e30881.trail"_s)};
    const QJsonObject inherited = QueueFile().visit(renamed, {}, true).content.value_or(QJsonObject());
    for (const QStringView key : {u"queue", u"told"})
        EXPECT_TRUE(holdsAllOf(inherited[key], stored(queue).value(key)));
}

using AlertsOfWindow = Alerts;
INSTANTIATE_TEST_SUITE_P(Release, AlertsOfWindow, testing::ValuesIn(releasesSince("0.3.0", "0.4.0")), releaseName);

TEST_P(AlertsOfWindow, WhatWasSilencedStaysSilent)
{
    const QString silences = QFileInfo(queue).path() + u"/silences.json"_s;
    EXPECT_TRUE(holdsAllOf(AlertSilences::from(stored(silences)).stored(), stored(silences)));
    const QString path = files.copy(silences);
    showLastState();
    EXPECT_EQ(eventsIn(sent), std::set{u"opened database.blocked"_s});

    ASSERT_TRUE(QFile::remove(path));
    pass(30s);
    EXPECT_TRUE(eventsIn(sent).contains(u"opened version.mismatch"_s));
}

using LastAlerts = Alerts;
INSTANTIATE_TEST_SUITE_P(Release, LastAlerts, testing::Values(releases().back()), releaseName);

TEST_P(LastAlerts, AWebhookGetsEveryKeyAndEvent)
{
    const auto replay = Replay::open(files.copy(u"night.recording"_s));
    ASSERT_TRUE(replay.ok()) << replay.error().message.toStdString();
    QDateTime last = replay.value()->begin();
    for (Result<bool> went = replay.value()->next(); went && went.value(); went = replay.value()->next()) {
        const ClusterStatePtr state = replay.value()->state();
        pass(Milliseconds(std::exchange(last, state->utc).msecsTo(state->utc)));
        show(*state);
    }
    pass(30s);
    const QByteArray before = printed(u"webhook.jsonl"_s).trimmed();
    EXPECT_EQ(Shape(before).keysLostIn(Shape(sent.join('\n'))), QStringList());
    for (const QString &event : eventsIn(before.split('\n')))
        EXPECT_TRUE(eventsIn(sent).contains(event)) << event.toStdString();
}

} // namespace
} // namespace rollcall::test
