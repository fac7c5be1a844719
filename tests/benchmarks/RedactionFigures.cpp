// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "places.h"
#include "redaction/Pseudonyms.h"
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "support/HostileTexts.h"

#include <QDirIterator>
#include <QFile>
#include <algorithm>

// What it costs to redact the files of an export.

namespace rollcall::bench {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype Size = 8'000'000;
constexpr qsizetype HostileSize = 1'000'000;
constexpr qsizetype Chunk = 65'536;
constexpr std::size_t Runs = 300; ///< most of a minute
constexpr std::size_t HostileRuns = 2;

/// A text and its cost in each run. The best run counts: on a busy machine the others say more about the machine.
struct Text
{
    QByteArray bytes;
    std::vector<double> plain = {};
    std::vector<double> withIdentities = {};

    double higher() const { return std::max(std::ranges::min(plain), std::ranges::min(withIdentities)); }
};

/// Processor time in ms for each MB.
double costOf(const Redaction &redaction, Pseudonyms *pseudonyms, const QByteArray &text)
{
    const auto before = processorTime();
    RedactionStream stream(redaction, pseudonyms);
    for (qsizetype at = 0; at < text.size(); at += Chunk)
        stream.take(QByteArrayView(text).sliced(at, std::min(Chunk, text.size() - at)));
    stream.finish();
    return double((processorTime() - before).count()) / double(text.size());
}

QString speed(double cost)
{
    return u"%1 MB/s"_s.arg(1000 / cost, 0, 'f', 0);
}

Figure figureOfLogs(const QString &name, std::vector<double> costs)
{
    std::ranges::sort(costs);
    return {name, costs.front(), u"ms"_s, 10,
            u"best of %1: %2; median %3, slowest %4"_s.arg(costs.size())
                .arg(speed(costs.front()), speed(costs[costs.size() / 2]), speed(costs.back()))};
}

QByteArray logs()
{
    QByteArray text;
    QDirIterator files(QStringLiteral(ROLLCALL_TEST_DATA "/bundle/logs"), {u"*.log"_s}, QDir::Files);
    while (files.hasNext()) {
        QFile file(files.next());
        if (file.open(QFile::ReadOnly))
            text += file.readAll();
    }
    return text.isEmpty() ? text : text.repeated(Size / text.size());
}

} // namespace

std::vector<Figure> redactionFigures()
{
    Redaction redaction;
    for (const char *secret :
         {"7pd3wofqcjnw3qaohhoae7jg4a", "correct horse battery", "p&ss%20w\"rd=/\\+<x>'42", "admin"})
        redaction.learn(Secret(secret));
    Text usual{logs()};
    if (usual.bytes.isEmpty())
        return {};
    Pseudonyms pseudonyms;
    const auto measure = [&](Text &text) {
        text.plain.push_back(costOf(redaction, nullptr, text.bytes));
        text.withIdentities.push_back(costOf(redaction, &pseudonyms, text.bytes));
    };
    std::vector<Text> hostile;
    for (const QByteArray &bytes : test::hostileTexts(HostileSize))
        hostile.push_back({bytes});
    // The runs of a text lie far apart: a shared processor is slower for seconds at a time, even in processor time.
    const std::size_t turns = HostileRuns * hostile.size();
    for (std::size_t run = 0, turn = 0; run < Runs; ++run) {
        measure(usual);
        for (; turn < turns * (run + 1) / Runs; ++turn)
            measure(hostile[turn % hostile.size()]);
    }
    const Text &worst = *std::ranges::max_element(hostile, {}, &Text::higher);
    return {
        figureOfLogs(u"redacting logs, processor time for a MB"_s, usual.plain),
        figureOfLogs(u"redacting logs and identities, processor time for a MB"_s, usual.withIdentities),
        {u"redacting the most expensive text, processor time for a MB"_s, worst.higher(), u"ms"_s, 100,
         u"%1: %2"_s.arg(speed(worst.higher()), QString::fromUtf8(worst.bytes.left(20)).simplified())},
    };
}

} // namespace rollcall::bench
