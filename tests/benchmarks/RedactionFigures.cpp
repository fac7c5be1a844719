// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "redaction/Pseudonyms.h"
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "redaction/UserTextFilter.h"
#include "support/HostileTexts.h"
#include "support/Places.h"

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

/// Processor time in ms for each MB. The best of some runs: on a busy machine the others say more about it.
double costOf(const Redaction &redaction, Pseudonyms *pseudonyms, const QByteArray &text, int runs)
{
    double best = 1e9;
    for (int run = 0; run < runs; ++run) {
        const auto before = processorTime();
        RedactionStream stream(redaction, pseudonyms, TextSource::ServerLog);
        const auto filter =
            pseudonyms ? std::make_unique<UserTextFilter>(redaction, *pseudonyms, UserTextScope::Log) : nullptr;
        for (qsizetype at = 0; at < text.size(); at += Chunk) {
            const QByteArray part = stream.take(QByteArrayView(text).sliced(at, std::min(Chunk, text.size() - at)));
            if (filter)
                filter->take(part);
        }
        const QByteArray rest = stream.finish();
        if (filter) {
            filter->take(rest);
            filter->finish();
        }
        best = std::min(best, double((processorTime() - before).count()) / double(text.size()));
    }
    return best;
}

QString speed(double cost)
{
    return u"%1 MB/s"_s.arg(1000 / cost, 0, 'f', 0);
}

QByteArray logs()
{
    QByteArray text;
    QDirIterator files(test::dataPath(u"bundle/logs"_s), {u"*.log"_s}, QDir::Files);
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
    const QByteArray text = logs();
    if (text.isEmpty())
        return {};
    constexpr int Runs = 9;
    const double usual = costOf(redaction, nullptr, text, Runs);
    Pseudonyms pseudonyms;
    const double identities = costOf(redaction, &pseudonyms, text, Runs);
    double worst = 0;
    QByteArray worstText;
    for (const QByteArray &hostile : test::hostileTexts(HostileSize)) {
        const double cost =
            std::max(costOf(redaction, nullptr, hostile, 2), costOf(redaction, &pseudonyms, hostile, 2));
        if (cost > worst) {
            worst = cost;
            worstText = hostile.left(20);
        }
    }
    return {
        {u"redacting logs, processor time for a MB"_s, usual, u"ms"_s, 10, speed(usual)},
        {u"redacting logs and identities, processor time for a MB"_s, identities, u"ms"_s, 10, speed(identities)},
        {u"redacting the most expensive text, processor time for a MB"_s, worst, u"ms"_s, 250,
         u"%1: %2"_s.arg(speed(worst), QString::fromUtf8(worstText).simplified())},
    };
}

} // namespace rollcall::bench
