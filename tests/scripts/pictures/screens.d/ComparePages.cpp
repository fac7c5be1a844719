// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "screens.d/Stage.h"

#include "support/NodeConfigs.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"
#include "ui/compare/ComparePage.h"

#include <QJsonDocument>

namespace rollcall::test {

using namespace Qt::StringLiterals;

static void historyPage(const MakeStage &make)
{
    using enum HistoryEvent::Kind;
    SyntheticSeries series;
    const auto stage = make();
    const auto ago = [&stage](int minutes) {
        return stage->clock.utc().addSecs(qint64{-60} * minutes).toMSecsSinceEpoch();
    };
    const auto facts = [](const char *json) { return QJsonDocument::fromJson(json).object(); };
    series.events = {
        {ago(9000), WatchStarted, {}, {}},
        {ago(8999), ConfigChange, u"app2"_s,
         facts(R"({"keys": ["EmailSettings.SMTPServer", "PluginSettings.Plugins.jira.secret"],
                   "values": {"EmailSettings.SMTPServer": ["smtp.example.com", "mail.example.com"]}})"),
         ago(13000)},
        {ago(1400), VersionChange, u"app1"_s, facts(R"({"from": "11.7.8", "to": "11.7.13"})")},
        {ago(1400), PluginChange, u"app1"_s, facts(R"({"plugin": "calls", "from": "1.10.0", "to": "1.11.0"})")},
        {ago(1395), VersionChange, u"app2"_s, facts(R"({"from": "11.7.8", "to": "11.7.13"})")},
        {ago(40), ConfigChange, u"app1"_s,
         facts(
             R"({"keys": ["FileSettings.MaxFileSize"], "values": {"FileSettings.MaxFileSize": ["104857600", "1048576"]}})")},
        {ago(38), IncidentOpened, {}, facts(R"({"code": "config.mismatch", "severity": "critical"})")}};
    stage->clusters.seriesOfAll = &series;
    stage->clusters.add(ClusterFixture(u"production"_s, 3, stage->clock));
    stage->window().showPage(u"compare"_s);
    stage->window().findChild<QAbstractButton *>(u"compareTime"_s)->click();
    const auto &page = *stage->window().findChild<ComparePage *>();
    waitFor([&page] { return !page.isReading(); });
    stage->take(u"compare-history"_s);
}

void comparePages(const MakeStage &make)
{
    historyPage(make);
    for (const int nodes : {3, 1000}) {
        const auto stage = make();
        stage->clusters.add(withOddMailServer({u"production"_s, nodes, stage->clock}).breakDown(2));
        stage->window().showPage(u"compare"_s);
        const auto &page = *stage->window().findChild<ComparePage *>();
        waitFor([&page] { return !page.isReading(); });
        stage->take(u"compare-%1"_s.arg(nodes));
    }
    const auto stage = make();
    stage->window().showPage(u"compare"_s);
    stage->window().findChild<QAbstractButton *>(u"compareBundles"_s)->click();
    stage->take(u"compare-bundles"_s);
}

} // namespace rollcall::test
