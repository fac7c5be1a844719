// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "history/samples/SampleStore.h"
#include "report/IncidentReport.h"
#include "report/IncidentSource.h"
#include "support/RecordingMaker.h"
#include "support/WaitFor.h"
#include "watch/replay/RecordingReader.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <algorithm>
#include <cstdio>
#include <random>

// A recording of a day, looked at here and there, as somebody drags a slider.

namespace rollcall::bench {

using namespace Qt::StringLiterals;

namespace {

constexpr int Nodes = 20;
constexpr int Hours = 24;
constexpr int Incidents = 3;
constexpr int Jumps = 200;
constexpr std::chrono::minutes Patience{5};

double timeOf(const std::function<void()> &work)
{
    const auto start = std::chrono::steady_clock::now();
    work();
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count();
}

} // namespace

std::vector<Figure> replayFigures()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"day.recording"_s);
    {
        test::RecordingMaker maker(path, Nodes);
        maker.keepsSeen = false;
        for (int node = 0; node < Incidents; ++node) {
            maker.run(std::chrono::hours(Hours / Incidents) - std::chrono::minutes(30));
            maker.breakDown(node);
            maker.run(std::chrono::minutes(5));
            maker.mend(node);
            maker.run(std::chrono::minutes(25));
        }
        maker.finish();
    }
    const double before = highestMemory();
    RecordingReader reader(path);
    std::optional<Result<RecordingOutline>> opened;
    const double opening = timeOf([&] {
        reader.open([&](Result<RecordingOutline> &&outline) { opened = std::move(outline); }).keepIn(&reader);
        test::waitFor([&] { return opened.has_value(); }, Patience);
    });
    if (!opened || !opened->ok()) {
        std::fprintf(stderr, "benchmarks: the recording cannot be opened\n");
        return {};
    }
    const RecordingOutline outline = opened->value();
    SampleStore figures({.path = folder.filePath(u"figures"_s)});
    QObject::connect(&reader, &RecordingReader::figures, &figures,
                     [&](const std::vector<Sample> &samples, const std::vector<HistoryEvent> &, const QDateTime &utc) {
                         figures.add(samples);
                         figures.flush(utc.toMSecsSinceEpoch());
                         figures.read({}, [&](SeriesAnswer &&) { reader.figuresWritten(); }).keepIn(&figures);
                     });
    QDateTime read;
    QObject::connect(&reader, &RecordingReader::readTo, &reader, [&](const QDateTime &utc) { read = utc; });
    int arrived = 0;
    QObject::connect(&reader, &RecordingReader::arrived, &reader, [&] { ++arrived; });
    bool isPreviewed = false;
    QObject::connect(&reader, &RecordingReader::previewed, &reader, [&] { isPreviewed = true; });
    const double last = timeOf([&] {
        reader.seek(outline.end, {}, true);
        test::waitFor([&] { return isPreviewed; }, Patience);
    });
    const double reading = timeOf([&] { test::waitFor([&] { return read == outline.end && arrived > 0; }, Patience); });
    arrived = 0;
    std::mt19937_64 random{1};
    std::uniform_int_distribution<qint64> anywhere(0, outline.begin.msecsTo(outline.end));
    std::vector<double> jumps;
    for (int i = 0; i < Jumps; ++i) {
        const QDateTime to = outline.begin.addMSecs(anywhere(random));
        jumps.push_back(timeOf([&] {
            reader.seek(to, TargetId{i % Nodes});
            test::waitFor([&] { return arrived == i + 1; }, Patience);
        }));
    }
    std::ranges::sort(jumps);
    const double memory = highestMemory() - before;
    QByteArray report;
    const double reporting = timeOf([&] {
        if (const auto source = IncidentSource::ofRecording(path); source && source.value().cases().size() == Incidents)
            report = incidentReport(source.value().completed(source.value().cases().front()), ReportFormat::Html);
    });
    return {
        {u"open a recording of a day, 20 nodes, at its last moment"_s, opening + last, u"ms"_s, 3000,
         u"%1 MB"_s.arg(QFileInfo(path).size() / 1'000'000)},
        {u"read through it and keep its figures, in the background"_s,
         read == outline.end ? reading / 1000 : 1e9,
         u"s"_s,
         60,
         {}},
        {u"show any moment of it, then"_s, jumps[Jumps / 2], u"ms"_s, 250,
         u"median of %1; 99 of 100: %2, worst: %3"_s.arg(Jumps).arg(jumps[Jumps * 99 / 100]).arg(jumps.back())},
        {u"memory for that"_s, memory, u"MB"_s, 250, {}},
        {u"list its three incidents and report the last"_s, report.isEmpty() ? 1e9 : reporting / 1000, u"s"_s, 10, {}},
    };
}

} // namespace rollcall::bench
