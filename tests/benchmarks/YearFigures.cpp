// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a recorder costs after many faults, and with a year of history.
#include "Figures.h"
#include "ProgramCost.h"
#include "commands/WindowHistory.h"
#include "history/StoredHistory.h"
#include "history/incidents/IncidentStore.h"
#include "incidents/IncidentJson.h"
#include "live/users/UsedSite.h"
#include "platform/NamedFile.h"
#include "support/Places.h"

namespace rollcall::bench {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int KindsOfFault = 10;

void stageFault(test::UsedSite &site, int number)
{
    static const std::array<QString, KindsOfFault> faults{
        u"node-crash:node1"_s, u"database-posts-locked"_s, u"s3-down"_s,         u"node-crash:all"_s,
        u"ldap-down"_s,        u"database-primary-down"_s, u"node-hang:node2"_s, u"proxy-stops"_s,
        u"requests-fail"_s,    u"gossip-split"_s};
    site.suffer(faults[std::size_t(number % KindsOfFault)], 45s);
    site.run(50s);
    site.users->log.clear();
    site.alerts.clear();
}

double privateMegabytes()
{
    QFile status(u"/proc/self/status"_s);
    const QByteArray text = status.open(QFile::ReadOnly) ? status.readAll() : QByteArray();
    return text.mid(text.indexOf("RssAnon:")).simplified().split(' ').value(1).toDouble() / 1024;
}

/// Repeats what the site has stored, back through a year. Returns the incidents' mean size in kB.
double storeYear(const test::UsedSite &site, const QString &folder, qint64 began)
{
    constexpr qint64 Month = Milliseconds(30 * 24h).count(), Hour = Milliseconds(1h).count();
    const std::vector<Incident> incidents = site.storedIncidents();
    const std::vector<UptimeSpan> spans = storedhistory::uptime(folder, began, site.now()).value();
    const qint64 step = Month * std::ssize(incidents) / 300;
    IncidentStore store(storedhistory::incidentsIn(folder));
    qint64 id = 1000;
    double bytes = 0;
    for (qint64 by = -12 * Month / step * step; by < 0; by += step) {
        std::vector<Incident> copies = incidents;
        for (Incident &copy : copies) {
            copy.id = ++id;
            copy.key += QString::number(id);
            copy.shift(by);
            bytes += double(QJsonDocument(toJson(copy)).toJson(QJsonDocument::Compact).size());
        }
        store.write(std::move(copies));
        const auto write = [&store, by](UptimeSpan span, qint64 from, qint64 to) {
            std::tie(span.from, span.to) = std::pair(from + by, to + by);
            store.writeUptime(span);
        };
        for (const UptimeSpan &span : spans)
            write(span, span.from, span.to);
        for (qint64 from = site.now(); from < began + step; from += Hour)
            write(spans.back(), from, std::min(from + Hour, began + step));
    }
    return bytes / double(id - 1000) / 1000;
}

double secondsToWatch(test::UsedSite &site)
{
    site.restartWatch();
    site.run(1min);
    const auto before = processorTime();
    site.run(1h);
    return std::chrono::duration<double>(processorTime() - before).count();
}

} // namespace

std::vector<Figure> faultFigures()
{
    test::UsedSite site(test::UsedSite::Busy, 1, test::UsedSite::withAccessLog);
    std::vector<double> means; // of each round through the kinds of fault
    for (int i = 0; i < 1000; ++i) {
        stageFault(site, i);
        means.resize(std::size_t(i / KindsOfFault) + 1);
        means.back() += privateMegabytes() / KindsOfFault;
    }
    const double early = means[100 / KindsOfFault - 1];
    return {{u"private memory after 1,000 faults, to that after 100"_s, means.back() / early, u"times"_s, 1.1,
             u"%1 and %2 MB"_s.arg(means.back(), 0, 'f', 1).arg(early, 0, 'f', 1)}};
}

std::vector<Figure> yearFigures()
{
    test::UsedSite site(test::UsedSite::Busy);
    const qint64 began = site.now();
    for (int i = 0; i < KindsOfFault; ++i)
        stageFault(site, i);
    site.runUntilCalm();
    site.stopWatch();
    const double size = storeYear(site, historyOf(site.path(), ClusterFile::load(site.path()).value()), began);
    const QString html = site.path() + u".html"_s;
    const auto [seconds, megabytes] =
        costOf(u"'%1' report '%2' --period 30d -o '%3'"_s.arg(test::programPath(), site.path(), html));
    const qsizetype listed = NamedFile::read(html, 1 << 24).value().count("<tr");
    if (listed < 290)
        qFatal("the summary lacks incidents");
    const QString note = u"300 incidents a month, of %1 kB each"_s.arg(size, 0, 'f', 0);
    const double watching = secondsToWatch(site);
    test::UsedSite fresh(test::UsedSite::Busy);
    return {{u"a month's summary, of a year"_s, seconds, u"s"_s, 1, note},
            {u"its memory"_s, megabytes, u"MB"_s, 150, {}},
            {u"what that year adds to a watch with a status page"_s, (watching - secondsToWatch(fresh)) / 36, u"%"_s, 1,
             u"of a core"_s}};
}

} // namespace rollcall::bench
