// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Stage.h"
#include "history/ClusterHistory.h"
#include "history/StoredHistory.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleFile.h"
#include "history/samples/SampleLines.h"
#include "support/WaitFor.h"
#include "ui/shell/Shell.h"

#include <QLabel>
#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

void storeMonthOfLoad(const QString &folder, qint64 end)
{
    std::vector<Sample> samples;
    double requests = 0;
    for (qint64 at = end - 30 * DayMs; at <= end; at += HourMs / 2) {
        const double daytime = std::max(0.1, std::sin(double(at % DayMs - 4 * HourMs) / double(4 * HourMs)));
        requests += std::round(1800 * daytime * double((at / DayMs + 3) % 7 > 4 ? 9 : 40 + at / DayMs % 5));
        for (const QString &node : {u"app1"_s, u"app2"_s, u"app3"_s})
            samples.insert(samples.end(), {{{node, figures::UsersRequests}, at, requests},
                                           {{node, figures::Cpu}, at, requests / 32},
                                           {{node, figures::Cores}, at, 4}});
    }
    const std::vector<HistoryEvent> events{{end - 25 * HourMs, HistoryEvent::Kind::Restart, u"app2"_s, {}}};
    SampleFile::open(storedhistory::samplesIn(folder), {}, {}).value()->append(samples, events);
}

void storeMonthOfUptime(const QString &folder, qint64 end)
{
    IncidentStore store(storedhistory::incidentsIn(folder));
    const QStringList seen = u"login read post upload download search"_s.split(u' ');
    store.writeUptime(UptimeSpan{.from = end - 30 * DayMs, .to = end - 28 * DayMs, .seen = seen});
    qint64 since = end - 26 * DayMs;
    for (const UptimeSpan &harm : {UptimeSpan{end - 21 * DayMs,
                                              end - 21 * DayMs + 48 * MinuteMs,
                                              UptimeSpan::Level::Degraded,
                                              false,
                                              seen,
                                              {},
                                              {u"search"_s}},
                                   UptimeSpan{end - 17 * HourMs,
                                              end - 17 * HourMs + 6 * MinuteMs,
                                              UptimeSpan::Level::Outage,
                                              false,
                                              seen,
                                              {u"post"_s}}}) {
        store.writeUptime(UptimeSpan{.from = std::exchange(since, harm.to), .to = harm.from, .seen = seen});
        store.writeUptime(harm);
        Incident incident;
        incident.id = int(harm.level);
        incident.code = harm.slow.isEmpty() ? Code::ActivityFailing : Code::ActivitySlow;
        incident.severity = harm.slow.isEmpty() ? Severity::Critical : Severity::Warning;
        incident.targets = {u"app1"_s, u"app2"_s, u"app3"_s};
        incident.evidence = Evidence{.subject = {.activity = (harm.failing + harm.slow).constFirst()},
                                     .users = {.doMostFail = harm.slow.isEmpty()},
                                     .isShared = true};
        incident.openedAt = QDateTime::fromMSecsSinceEpoch(harm.from).toUTC();
        incident.closedAt = QDateTime::fromMSecsSinceEpoch(harm.to).toUTC();
        store.write({incident});
    }
    store.writeUptime(UptimeSpan{.from = since, .to = end, .seen = seen});
}

} // namespace

void monthPages(const MakeStage &make)
{
    const auto stage = make();
    const QString folder = stage->scratch(u"history"_s);
    storeMonthOfLoad(folder, stage->clock.utc().toMSecsSinceEpoch());
    storeMonthOfUptime(folder, stage->clock.utc().toMSecsSinceEpoch());
    const ClusterKey key = stage->clusters.add(ClusterFixture(u"chat"_s, 3, stage->clock).agreed());
    ClusterHistory history(folder, *stage->clusters.state(key)->file, stage->clock);
    stage->clusters.keptHistory = &history;
    for (const QString &page : {u"board"_s, u"incidents"_s}) {
        MainWindow &window = stage->window();
        window.shell().go({.page = page, .cluster = key, .search = page == u"board" ? QString() : u"summary"_s});
        waitFor([&window] {
            return std::ranges::any_of(window.findChildren<QLabel *>(), [](const QLabel *each) {
                return each->isVisible() && each->text().startsWith(u"99");
            });
        });
        stage->take(u"month-"_s + page);
    }
}

} // namespace rollcall::test
