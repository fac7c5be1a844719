// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/PeakLoad.h"

#include "health/wording/Phrases.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleLines.h"

#include <algorithm>

namespace rollcall {

namespace {

/// The last values of the nodes that still reported at the end.
std::vector<double> latestOfNodes(const SeriesAnswer &load, const QString &metric)
{
    qint64 end = 0;
    for (const SeriesLine &line : load.lines)
        end = std::max(end, line.points.empty() ? 0 : line.points.back().at);
    std::vector<double> values;
    for (const SeriesLine &line : load.lines) {
        if (line.key.metric == metric && !line.points.empty() && end - line.points.back().at <= 2 * HourMs)
            values.push_back(line.points.back().minimum);
    }
    return values;
}

} // namespace

std::map<qint64, double> clusterRates(const SeriesAnswer &load, const QString &metric, qint64 step)
{
    std::map<qint64, double> growth;
    std::map<qint64, qint64> longest; // that any node was recorded
    for (const SeriesLine &line : load.lines) {
        std::map<qint64, qint64> recorded;
        for (std::size_t i = 1; i < line.points.size() && line.key.metric == metric; ++i) {
            const SeriesPoint &before = line.points[i - 1];
            const SeriesPoint &now = line.points[i];
            // A point that sums up many samples begins with its minimum, unless the counter began again within it.
            if (now.isAfterGap || now.isAfterRestart || now.minimum < before.maximum ||
                (before.isAfterRestart && before.count > 1))
                continue;
            for (qint64 at = beginOf(before.at, step); at < now.at && before.at < now.at; at += step) {
                const qint64 within = std::min(now.at, at + step) - std::max(before.at, at);
                growth[at] += (now.minimum - before.minimum) * double(within) / double(now.at - before.at);
                recorded[at] += within;
                longest[at] = std::max(longest[at], recorded[at]);
            }
        }
    }
    std::map<qint64, double> rates;
    for (const auto &[at, length] : longest) {
        if (length >= step / 3)
            rates[at] = 1000 * growth[at] / double(length);
    }
    return rates;
}

OutlookLine spareCapacity(const SeriesAnswer &load, std::optional<std::size_t> nodes, const PeriodStyle &style)
{
    const Phrases phrases(style.wording.language(), nullptr);
    if (nodes == 1U)
        return {State::Warning, phrases.text({QT_TRANSLATE_NOOP("Wording", "There is no other node to take over")})};
    const auto unknown = [&phrases](const char *why) {
        return OutlookLine{
            State::Unknown,
            phrases.text({QT_TRANSLATE_NOOP("Wording", "It is not known whether the others could carry the load")}),
            phrases.text({why})};
    };
    const std::vector<double> cores = latestOfNodes(load, figures::Cores);
    const std::size_t count = nodes.value_or(latestOfNodes(load, figures::Cpu).size());
    if (count < 2 || cores.size() < count || std::ranges::min(cores) < 1)
        return unknown(QT_TRANSLATE_NOOP(
            "Wording", "This needs the CPU time and the number of cores from the metrics of every node."));
    const std::map<qint64, double> rates = clusterRates(load, figures::Cpu, HourMs);
    if (rates.empty())
        return unknown(QT_TRANSLATE_NOOP("Wording", "Too little load has been recorded so far."));
    const auto peak = std::ranges::max_element(rates, {}, [](const auto &each) { return each.second; });
    const double share = peak->second / double(count - 1) / std::ranges::min(cores);
    const QString basis = phrases.say(
        {rates.size() == 1
             ? QT_TRANSLATE_NOOP("Wording", "About {share} of each {cores}-core node, estimated from one hour.")
             : QT_TRANSLATE_NOOP(
                   "Wording",
                   "About {share} of each {cores}-core node, estimated from the busiest of {hours} hours ({hour}).")},
        {{"share", phrases.percent(share)},
         {"cores", phrases.figure(std::ranges::min(cores))},
         {"hour", style.time(peak->first)},
         {"hours", phrases.figure(double(rates.size()))}});
    // The mean of an hour hides its bursts.
    if (share >= 0.8)
        return {State::Warning,
                phrases.text({share >= 1 ? QT_TRANSLATE_NOOP("Wording", "The others lack the CPU for your busiest hour")
                                         : QT_TRANSLATE_NOOP("Wording",
                                                             "The others barely have the CPU for your busiest hour")}),
                basis};
    if (rates.size() < 24)
        return {State::Unknown,
                phrases.text({QT_TRANSLATE_NOOP("Wording", "The others have the CPU for the load seen so far")}),
                basis};
    return {State::Ok, phrases.text({QT_TRANSLATE_NOOP("Wording", "The others have the CPU for your busiest hour")}),
            basis};
}

} // namespace rollcall
