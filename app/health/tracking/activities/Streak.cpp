// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/Streak.h"

#include <algorithm>
#include <cmath>

using namespace std::chrono_literals;

namespace rollcall {

/// How many failures in a row come once in ten million times by chance. At least three.
static double failuresBeyondChance(double usualShare)
{
    return std::log(1e-7) / std::log(std::clamp(usualShare, 0.004, 0.5));
}

void Streak::add(const LoggedAttempts &round, TimePoint at)
{
    if (round.attempts.worked > 0 || ((broken == 0 || lacksNode()) && at - last > 15min))
        *this = {};
    hasLasted = rounds > 0 && (rounds > 1 || round.attempts.failed() + round.givenUp > 0 || at - first >= 90s);
    if (round.lastBroken + round.lastRefused + round.lastGivenUp == 0)
        return;
    first = count() == 0 ? at : first;
    broken += round.lastBroken;
    refused += round.lastRefused;
    givenUp += round.lastGivenUp;
    expired += round.lastExpired;
    rounds += round.lastBroken + round.lastRefused + round.lastGivenUp > round.lastExpired ? 1 : 0;
    last = at;
    isExcused = round.attempts.worked >= 10 && count() < 3;
    status = int(round.status);
    clients = round.clients > 1 || round.weight > 0 ? int(round.clients) : 0; // one stranger may be a scanner
    isOfMostUsers = round.isOfMostUsers();
}

Streak::Doubt Streak::doubtAt(TimePoint now, const ActivityWay &way) const
{
    const bool isLong = !lacksNode() && (broken > (way.activity->isEssential ? 0 : 1) || clients > 1);
    if (count() == 0 || isExcused || now - last > (isLong ? 15min : 2min))
        return Doubt::None;
    if (way.isPublic && broken + givenUp == 0)
        return clients > 2 ? Doubt::Clear : clients > 1 ? Doubt::Faint : Doubt::None;
    if (way.isPublic && status > 0 && clients == 0)
        return Doubt::Faint;
    // Counters do not tell who it was.
    const bool isBeyondMistake = status == 0 || clients > 1 || rounds > (isOfMostUsers ? 1 : 3);
    return broken > 0 || (isBeyondMistake && (givenUp > 1 || refused - expired > 1)) ? Doubt::Clear : Doubt::Faint;
}

bool Streak::provesFault(const ActivityWay &way, double usualShare) const
{
    if (!hasLasted || (way.isPublic && status > 0 && clients == 0))
        return false;
    // One click may ask for a dozen files or single posts, and anybody can knock at a public way.
    const bool isMain = way.activity->isOutage && !way.needs.contains(u"replica");
    if (broken >= 3 && rounds >= (lacksNode() || way.isPublic ? 3 : isMain ? 1 : 2))
        return true;
    // One phone on a train needs twice as many.
    const double enough = failuresBeyondChance(usualShare);
    const bool isOfMany = clients > 1 || isOfMostUsers;
    return givenUp > 0 && !lacksNode() && rounds >= (clients > 2 ? 2 : 3) &&
           givenUp + broken >= (isOfMany ? 1 : 2) * enough;
}

bool Streak::provesLockout(const ActivityWay &way, double usualShare, bool followsChange) const
{
    const double denied = refused - expired;
    const bool mayBeWrongPassword = way.isPublic && (status == 401 || status < 400);
    if (denied < 3 || rounds < 2)
        return false;
    if (followsChange && (!mayBeWrongPassword || clients * rounds >= 4))
        return true;
    // One person may try again and again, so a further attempt weighs less than a further client.
    const double witnesses = clients + std::max(0, rounds - clients) / 2.0;
    return (mayBeWrongPassword ? clients > 2 : clients > 1 || isOfMostUsers) &&
           std::min(denied, witnesses) >=
               failuresBeyondChance(mayBeWrongPassword ? std::max(usualShare, 0.03) : usualShare);
}

} // namespace rollcall
