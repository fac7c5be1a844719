// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Blockages.h"

#include "health/model/Databases.h"

namespace rollcall {

namespace {

/// Without its waiters and times.
Blockage blockageAt(const DatabaseFact &server, const DatabaseFact::Session &root)
{
    using Holder = Blockage::Holder;
    const auto wait = std::ranges::find(server.waits, root.pid, &DatabaseFact::Wait::pid);
    const bool hasWait = wait != server.waits.end();
    if (hasWait && wait->isCommit)
        return {Holder::SynchronousReplica};
    if (root.pid == 0)
        return {Holder::Prepared};
    if (hasWait || root.isWaiting || std::ranges::count(server.sessions, root.pid, &DatabaseFact::Session::pid) == 0)
        return {Holder::Unknown};
    if (root.isClient)
        return {Holder::Client, root};
    const bool isReplay = server.isReplica && (root.process.isEmpty() || root.process == u"startup");
    return {isReplay ? Holder::Replay : Holder::Background, root};
}

auto findBlockage(std::vector<Blockage> &all, const Blockage &wanted)
{
    return std::ranges::find_if(all, [&wanted](const Blockage &each) {
        return each.holder == wanted.holder && each.root.pid == wanted.root.pid;
    });
}

} // namespace

void extendBlockages(DatabaseTrail &trail, const DatabaseFact &next, TimePoint at)
{
    std::vector<Blockage> blockages;
    for (const DatabaseFact::Wait &wait : next.waits) {
        if (wait.isElsewhere)
            continue;
        const Blockage blockage = blockageAt(next, rootBlocker(next, wait));
        auto same = findBlockage(blockages, blockage);
        if (same == blockages.end())
            same = blockages.insert(same, blockage);
        ++same->waiters;
        // Further down the chain, statements may wait for tables that the root never touched.
        if (same->table.isEmpty() && std::ranges::count(wait.blockers, same->root.pid) > 0)
            same->table = wait.table;
        same->seconds = same->longestWait = std::max(same->longestWait, wait.seconds);
    }
    for (Blockage &blockage : blockages) {
        const auto before = findBlockage(trail.blockages, blockage);
        if (before == trail.blockages.end())
            continue;
        // A pooled session keeps its pid, so the transaction or a wait has to reach back to the last reading.
        const double gap = std::chrono::duration<double>(at - trail.blockagesAt).count();
        if (std::max(blockage.root.seconds, blockage.longestWait) + 1 >= gap) {
            blockage.seconds = std::max(blockage.seconds, before->seconds + gap);
            if (!before->table.isEmpty())
                blockage.table = before->table;
        }
    }
    std::ranges::stable_sort(blockages, std::greater(), &Blockage::seconds);
    const bool wasLocked = hasLastingLock(trail), didCommitsWait = doCommitsWait(trail);
    trail.blockages = std::move(blockages);
    trail.blockagesAt = at;
    if ((wasLocked && !hasLastingLock(trail)) || (didCommitsWait && !doCommitsWait(trail)))
        trail.unlockedAt = at;
}

bool doCommitsWait(const DatabaseTrail &trail)
{
    return std::ranges::any_of(trail.blockages, [](const Blockage &each) {
        return each.holder == Blockage::Holder::SynchronousReplica && isLasting(each);
    });
}

bool isLasting(const Blockage &blockage)
{
    return blockage.seconds > 10;
}

bool isHarmful(const Blockage &blockage)
{
    return blockage.waiters >= 5 || blockage.seconds > blockage.longestWait + 10;
}

bool hasLastingLock(const DatabaseTrail &trail)
{
    return std::ranges::any_of(trail.blockages, [](const Blockage &each) {
        return isLasting(each) && each.holder != Blockage::Holder::SynchronousReplica;
    });
}

} // namespace rollcall
