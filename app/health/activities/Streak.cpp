// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/activities/Streak.h"

#include <algorithm>
#include <cmath>

using namespace std::chrono_literals;

namespace rollcall {

/// The answer to an expired session, and to a wrong password.
constexpr int Unauthorized = 401;

void Streak::add(const LoggedAttempts &round, TimePoint at)
{
    if (round.attempts.worked > 0 || ((broken == 0 || lacksNode()) && at - last > 15min))
        *this = {};
    hasLasted = rounds > 0;
    if (round.lastBroken + round.lastRefused + round.lastGivenUp == 0)
        return;
    broken += round.lastBroken;
    refused += round.lastRefused;
    givenUp += round.lastGivenUp;
    first = rounds++ == 0 ? at : first;
    last = at;
    isExcused = round.attempts.worked >= 10 && count() < 3;
    status = int(round.status);
    clients = int(round.clients);
    isOfMostUsers = round.isOfMostUsers();
}

Streak::Doubt Streak::doubtAt(TimePoint now, const ActivityWay &way) const
{
    const bool isLong = !lacksNode() && (broken > 0 || clients > 1);
    if (count() == 0 || isExcused || now - last > (isLong ? 15min : 2min))
        return Doubt::None;
    if (way.isPublic && broken + givenUp == 0)
        return clients > 2 ? Doubt::Clear : clients > 1 ? Doubt::Faint : Doubt::None;
    if (way.isPublic && status > 0 && clients == 0)
        return Doubt::Faint;
    return broken > 0 || givenUp > 1 || (refused > 1 && status != Unauthorized) ? Doubt::Clear : Doubt::Faint;
}

bool Streak::provesFault(const ActivityWay &way, double usualShare) const
{
    if (!hasLasted || (way.isPublic && status > 0 && clients == 0))
        return false;
    // One click may ask for a dozen files, and anybody can knock at a public way.
    if (broken >= 3 && rounds >= (lacksNode() || way.isPublic ? 3 : way.activity->isOutage ? 1 : 2))
        return true;
    // Once in ten million times by chance. One phone on a train needs twice as many.
    const double enough = std::log(1e-7) / std::log(std::clamp(usualShare, 0.004, 0.5));
    const bool isOfMany = clients > 1 || isOfMostUsers;
    return givenUp > 0 && !lacksNode() && rounds >= (clients > 2 ? 2 : 3) &&
           givenUp + broken >= (isOfMany ? 1 : 2) * enough;
}

bool Streak::provesLockout(const ActivityWay &way, bool followsChange) const
{
    if (refused < 3 || rounds < 2)
        return false;
    if (way.isPublic && (status == Unauthorized || status < 400))
        return rounds >= 3 && refused >= 5 && clients >= (followsChange ? 2 : 4);
    if (status == Unauthorized)
        return false;
    return followsChange || clients >= (rounds > 2 ? 3 : 5) ||
           (refused >= 6 && rounds >= 3 && (clients > 1 || isOfMostUsers));
}

} // namespace rollcall
