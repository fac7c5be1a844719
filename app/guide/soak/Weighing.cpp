// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Weighing.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace rollcall::soak {

namespace {

Attempts sumOf(std::span<const Attempts> readings)
{
    Attempts sum;
    for (const Attempts &each : readings)
        sum += each;
    return sum;
}

/// The logarithm of how much better two different shares explain `a` of `n` and `b` of `m` than one common share.
double surprise(double a, double n, double b, double m)
{
    const auto term = [](double some, double all) { return some > 0 ? some * std::log(some / all) : 0; };
    const auto fit = [&term](double some, double all) { return term(some, all) + term(all - some, all); };
    return fit(a, n) + fit(b, m) - fit(a + b, n + m);
}

/// The lower median, so that one slow request does not decide. 0: nothing has worked.
double medianSeconds(std::vector<Attempts> readings)
{
    std::erase_if(readings, [](const Attempts &each) { return each.worked == 0; });
    std::ranges::sort(readings, {}, &Attempts::meanSeconds);
    return readings.empty() ? 0 : readings[(readings.size() - 1) / 2].meanSeconds();
}

std::vector<Attempts> joined(const Thirds<Attempts> &thirds)
{
    std::vector<Attempts> readings;
    for (const std::vector<Attempts> &third : thirds)
        readings.insert(readings.end(), third.begin(), third.end());
    return readings;
}

/// Without the third of the readings in which most failed, because any server has a bad moment now and then.
Attempts withoutWorst(const Thirds<Attempts> &thirds, double Attempts::*failures)
{
    std::vector<Attempts> readings = joined(thirds);
    std::ranges::sort(readings, {}, [failures](const Attempts &each) { return each.*failures / each.count(); });
    readings.resize(readings.size() * 2 / 3);
    return sumOf(readings);
}

/// With nothing to compare with, only a share of server errors that no working site has can tell.
Level weighAlone(const Sample &sample)
{
    const auto isBroken = [](const Attempts &some) { return some.broken > 0.1 * some.count(); };
    if (sample.sum.attempts.broken < EnoughAttempts || !isBroken(sumOf(sample.readings[2])))
        return Level::TooFew;
    const Attempts steady = withoutWorst(sample.readings, &Attempts::broken);
    return sample.age >= 45 && steady.broken >= EnoughAttempts && isBroken(steady) ? Level::Worse : Level::Unclear;
}

} // namespace

double Sample::typicalSeconds() const
{
    return medianSeconds(readings[sumOf(readings[2]).worked > 0 ? 2 : 1]);
}

Attempts Sample::sinceFault(double heldShare) const
{
    Attempts since;
    for (const Attempts &each : joined(readings)) {
        since += each;
        if (each.failed() >= heldShare / 2 * each.count())
            since = {};
    }
    return since;
}

std::size_t collapseIn(const std::vector<Attempts> &requests, double share)
{
    constexpr double Fewest = 3;
    const std::span all(requests);
    if (share < 1) { // the other nodes' successes are among them, so one bad moment could look the same
        const auto isAsExpected = [limit = std::max(0.15, 0.6 * share)](const Attempts &some) {
            return some.broken > limit * some.count();
        };
        const bool lasts = std::ranges::count_if(all, [](const Attempts &each) { return each.broken > 0; }) > 1;
        return lasts && sumOf(all).broken >= Fewest && isAsExpected(sumOf(all.subspan(1))) && isAsExpected(all.back())
                   ? all.size()
                   : 0;
    }
    std::size_t length = 0;
    while (length < all.size() && 10 * all[all.size() - length - 1].worked <= all[all.size() - length - 1].broken)
        ++length;
    // A node that has served since the change gets more benefit of the doubt.
    return sumOf(all.last(length)).broken >= (length == all.size() ? Fewest : 2 * Fewest) ? length : 0;
}

Level weighFailures(const Sample &sample, const std::vector<Tally> &usual, double heldShare)
{
    Attempts pooled;
    double brokenShare = 0, failedShare = 0;
    const Attempts &all = sample.sum.attempts;
    for (const Tally &each : usual) {
        pooled += each.attempts;
        brokenShare = std::max(brokenShare, each.attempts.broken / std::max(each.attempts.count(), 1.0));
        failedShare = std::max(failedShare, each.attempts.failed() / std::max(each.attempts.count(), 1.0));
    }
    const auto isBroken = [limit = std::min(3 * brokenShare + 0.02, brokenShare + 0.4)](const Attempts &some) {
        return some.broken > limit * some.count();
    };
    // One user or bot can be refused again and again, so refusals must take the place of successes.
    const Tally &peer = *std::ranges::max_element(
        usual, {}, [](const Tally &each) { return std::min(each.attempts.worked, EnoughAttempts); });
    const double due = (sample.sum.allWorked - all.worked) * peer.attempts.worked /
                       std::max(peer.allWorked - peer.attempts.worked, 1.0);
    const bool lacksSuccesses = all.worked <= 0.4 * due && due - all.worked >= 3;
    const auto isBad = [&](const Attempts &some) {
        return isBroken(some) ||
               ((lacksSuccesses || heldShare > 0) && some.failed() > (failedShare + 0.3) * some.count());
    };

    const Attempts last = sumOf(sample.readings[2]);
    if (heldShare > 0) { // until enough have worked that it would have shown again
        const auto looksGood = [&](const Attempts &some) {
            return some.failed() < heldShare / 2 * some.count() && !isBad(some);
        };
        const auto isProof = [&](const Attempts &some) { return some.worked >= 5 / heldShare && looksGood(some); };
        const Attempts since = sample.sinceFault(heldShare);
        const bool hasRecurred = since.count() < all.count();
        if (isProof(last) || (!hasRecurred && isProof(all)))
            return Level::Same;
        const bool isFixed = (sample.isFixed && !hasRecurred) || since.worked >= 3 / heldShare;
        return isFixed && (since.failed() < 3 || looksGood(since)) ? Level::Checking : Level::Worse;
    }
    if (pooled.count() < EnoughAttempts)
        return weighAlone(sample);
    // The access log has the other nodes' successes too, so they do not collapse.
    if (sample.isOfCrowd && all.failed() >= 3 && all.failed() > (2 * failedShare + 0.05) * all.count() &&
        (last.failed() > 0 || last.worked < 3 * all.count() / all.failed()))
        return sample.age >= 60 && withoutWorst(sample.readings, &Attempts::refused).failed() >= 2 &&
                       all.failed() >= 5 && surprise(all.failed(), all.count(), pooled.failed(), pooled.count()) >= 6
                   ? Level::Worse
                   : Level::Unclear;
    if (!isBad(all) || all.failed() < 3 || (!isBad(last) && last.worked >= 3 * all.count() / all.failed()))
        return all.worked >= EnoughAttempts ? Level::Same : Level::TooFew;

    if (last.count() > 0 && !isBad(last))
        return Level::Unclear;
    const Attempts broken = withoutWorst(sample.readings, &Attempts::broken);
    // The more of it fails, the less it looks like a bad moment.
    const double wait = all.broken > 0.9 * all.count() ? 25 : all.broken > all.count() / 2 ? 45 : Patience / 2;
    if (sample.age >= wait && isBroken(broken) && broken.broken >= 4 &&
        surprise(broken.broken, broken.count(), pooled.broken, pooled.count()) >= 9)
        return Level::Worse;
    // The mix of activities changes with the hour, so against the past, next to nothing may work.
    const bool hasCollapsed = all.worked <= (peer.isPresent ? 0.4 : 0.05) * due;
    const Attempts refused = withoutWorst(sample.readings, &Attempts::refused);
    return sample.age >= 60 && hasCollapsed && refused.refused >= 5 && isBad(refused) &&
                   surprise(all.worked, sample.sum.allWorked, peer.attempts.worked, peer.allWorked) >=
                       (all.worked == 0 ? 7 : 15)
               ? Level::Worse
               : Level::Unclear;
}

Level weighTime(const Sample &sample, const std::vector<Tally> &usual, const Activity &activity, bool isHeld)
{
    double known = 0, slowest = 0;
    for (const Tally &each : usual) {
        known += each.attempts.worked;
        slowest = std::max(slowest, each.attempts.meanSeconds());
    }
    // A transfer also takes as long as its file and the user's line need.
    const double limit =
        activity.isTransfer ? std::max(5 * slowest, slowest + 2) : std::max(3 * slowest, slowest + 0.05);
    const auto &[first, middle, last] = sample.readings;
    const double now = sample.typicalSeconds();
    if (isHeld) {
        const std::vector<Attempts> all = joined(sample.readings);
        const bool isQuick = now < 0.7 * limit;
        if (isQuick && (sumOf(last).worked >= 5 || (sumOf(all).worked >= 5 && medianSeconds(all) < 0.7 * limit)))
            return Level::Same;
        return (sample.isFixed && (isQuick || sample.age < Patience)) || (isQuick && sumOf(last).worked >= 3)
                   ? Level::Checking
                   : Level::Worse;
    }
    if (known < EnoughAttempts || sample.sum.attempts.worked < EnoughAttempts)
        return Level::TooFew;
    if (now <= limit)
        return Level::Same;
    const bool lasts =
        medianSeconds(middle) > limit && !last.empty() && sumOf(middle).worked + sumOf(last).worked >= EnoughAttempts;
    return sample.age >= Patience && lasts ? Level::Worse : Level::Unclear;
}

Level weighGoroutines(const Thirds<double> &counts, double usual, double age, bool isHeld, bool isFixed)
{
    if (counts[0].empty() || counts[2].empty() || usual <= 0)
        return !isHeld ? Level::TooFew : isFixed ? Level::Checking : Level::Worse;
    // Bursts of work come and go, but a leak raises the lowest count.
    const double first = std::ranges::min(counts[0]);
    const double last = std::ranges::min(counts[2]);
    const double middle = counts[1].empty() ? (first + last) / 2 : std::ranges::min(counts[1]);
    const bool isHigh = last > 1.3 * usual + 50;
    const bool isRising = last - first >= 30 && std::min(last - middle, 2 * (middle - first)) >= 0.3 * (last - first);
    if (isHeld)
        return isHigh ? Level::Worse : isRising || age < Patience / 2 ? Level::Checking : Level::Same;
    if (!isRising)
        return Level::Same;
    return isHigh && age >= Patience / 2 && !counts[1].empty() ? Level::Worse : Level::Unclear;
}

} // namespace rollcall::soak
