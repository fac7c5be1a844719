// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The window over 20 nodes at 5 s, with a real watch and history in virtual time.
#include "Application.h"
#include "WindowFigures.h"
#include "history/HistoryFolders.h"
#include "support/WholeWindow.h"
#include "ui/pages/BoardPage.h"
#include "ui/tiles/BoardView.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QStandardPaths>
#include <malloc.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int Nodes = 20;

struct Day
{
    double heap = 0;     ///< MB in use
    double resident = 0; ///< MB
    double descriptors = 0;
    double latency = 0; ///< of a sweep and its painting, in units of yardstick()
};

double residentMegabytes()
{
    QFile status(u"/proc/self/status"_s);
    const QByteArray text = status.open(QFile::ReadOnly) ? status.readAll() : QByteArray();
    return text.mid(text.indexOf("VmRSS:")).simplified().split(' ').value(1).toDouble() / 1024;
}

/// The time of some fixed work, because the speed of a shared machine changes during the run.
double yardstick()
{
    const double before = threadTime();
    QMap<QString, int> numbers;
    for (int i = 0; i < 5000; ++i)
        numbers.insert(QString::number(i * 7919), i);
    return threadTime() - before;
}

/// Each hour another node is down for ten minutes, and the user looks at the board and one other page.
Day liveDay(WholeWindow &whole, std::vector<std::pair<QString, QDateTime>> &outages)
{
    std::vector<double> latencies;
    std::vector<double> heaps;
    Shell &shell = whole.window->shell();
    for (int hour = 0; hour < 24; ++hour) {
        const int node = int(outages.size()) % Nodes;
        const double before = threadTime();
        double unit = 0;
        for (std::size_t minute = 0; minute < 60; ++minute) {
            if (minute == 20) {
                whole.maker.breakDown(node);
                outages.emplace_back(u"app%1"_s.arg(node + 1), whole.maker.utc());
            } else if (minute == 30) {
                whole.maker.mend(node);
            }
            for (int third = 0; third < 3; ++third) // more at once would pile up in the stores' queues
                whole.maker.run(20s);
            if (minute % 10 == 4 || minute == 25) {
                whole.run(0s);
                shell.go(
                    {shell.pages()[minute == 24 ? outages.size() % shell.pages().size() : 0]->id(), whole.key, {node}});
                shell.tick();
                unit += yardstick();
            }
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        latencies.push_back((threadTime() - before) / unit);
        heaps.push_back(double(mallinfo2().uordblks + mallinfo2().hblkhd) / 1024 / 1024);
    }
    const QDir descriptors(u"/proc/self/fd"_s, {}, {}, QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot);
    return {percentile(heaps, 0.5), residentMegabytes(), double(descriptors.count()), percentile(latencies, 0.5)};
}

} // namespace

bool week()
{
    const QTemporaryDir scratch;
    QSettings settings(scratch.filePath(u"s.ini"_s), QSettings::IniFormat);
    Theme theme(*qApp, settings);
    WholeWindow whole(theme, settings, Nodes, 5s);
    whole.run(1min);
    whole.open();
    std::vector<std::pair<QString, QDateTime>> outages;
    std::vector<Day> days;
    while (days.size() < 7) {
        const Day &day = days.emplace_back(liveDay(whole, outages));
        std::printf("      day %zu: heap %.1f MB, resident %.1f MB, %.0f descriptors, latency %.1f\n", days.size(),
                    day.heap, day.resident, day.descriptors, day.latency);
        std::fflush(stdout);
    }
    std::optional<std::vector<Incident>> stored;
    whole.maker.history()
        .readIncidents(0, whole.maker.utc().toMSecsSinceEpoch(), 100'000,
                       [&stored](std::vector<Incident> &&all) { stored = std::move(all); })
        .keepIn(qApp);
    if (!waitFor([&stored] { return stored.has_value(); }))
        return false;
    const auto lost = std::ranges::count_if(outages, [&stored](const auto &outage) {
        return 1 != std::ranges::count_if(*stored, [&outage](const Incident &each) {
                   return each.code == Code::NodeUnreachable && each.targets == QStringList{outage.first} &&
                          !each.isOpen() && std::abs(outage.second.secsTo(each.openedAt)) <= 30;
               });
    });
    const Day &first = days[1]; // the first day fills the 24 hours of the recorder and the time strip
    const Day &last = days.back();
    bool areReached = show(u"a week of 20 nodes at 5 s: resident memory"_s, last.resident, u"MB"_s, 120);
    areReached &= show(u"  heap gained from day 2 to day 7"_s, last.heap - first.heap, u"MB"_s, 3);
    areReached &= show(u"  file descriptors gained"_s, last.descriptors - first.descriptors, {}, 0);
    areReached &= show(u"  time on the main thread, day 7 against day 2"_s, last.latency / first.latency, u"x"_s, 1.2);
    areReached &= show(u"  outages without their one incident"_s, double(lost), {}, 0, u"of %1"_s.arg(outages.size()));
    return areReached;
}

int paintFirstBoard(const QString &clusterFile)
{
    Invocation invocation;
    invocation.files = QStringList{clusterFile};
    const Application application(*qApp, invocation);
    for (const QWidget *window : QApplication::topLevelWidgets()) {
        auto *board = window->findChild<BoardPage *>();
        if (board && waitFor([board] { return board->isVisible() && board->model().rowCount() >= Nodes; })) {
            QCoreApplication::processEvents();
            std::puts("painted");
            return std::fflush(stdout);
        }
    }
    return 1;
}

bool startWithHistory()
{
    const QTemporaryDir home;
    const QByteArray usualHome = qgetenv("HOME");
    qputenv("HOME", QFile::encodeName(home.path()));
    const auto restore = qScopeGuard([&usualHome] { qputenv("HOME", usualHome); });
    const QString path = home.filePath(u"production.json"_s);
    const QString root = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) + u"/history"_s;
    RecordingMaker maker(historyfolders::ofFile(root, ClusterFile(), path), Nodes, RecordingMaker::Keeps::History);
    maker.keepsSeen = false;
    maker.clock().setBack(Milliseconds(QDateTime::currentDateTimeUtc().msecsTo(maker.utc())) + 24h);
    maker.run(24h);
    if (!maker.state()->file->save(path))
        return false;
    maker.finish();
    const double bare = firstFrameOf(u"bare"_s);
    const double board = firstFrameOf(path);
    return show(u"start to board with a day of 20 nodes, times a bare window"_s, board / bare, u"x"_s, 6,
                u"%1 ms against %2 ms"_s.arg(qRound(board)).arg(qRound(bare)));
}
