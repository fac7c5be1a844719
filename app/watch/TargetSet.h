// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Product.h"
#include "watch/RecentAnswers.h"

#include <vector>

namespace rollcall {

struct WatchedTarget
{
    const Product *product = nullptr; ///< null: not supported by this version
    TargetSettings settings;
    std::vector<ProbeSpecPtr> specs;
    std::vector<ProbeSpecPtr> formerSpecs; ///< from before a change of the file, until there are new ones
    std::vector<TimePoint> askedAt;        ///< indexed like `specs`: when the probe last ran on demand or was answered
    RecentAnswers answers;
    bool hasOnDemand = false;
    bool isPastNew = false;                    ///< it received stored goroutine history
    bool isAsked = false;                      ///< its primary probe has a result, or will have none soon
    bool isConcerned = false;                  ///< changed since the last look for wanted probes
    TimePoint lookedAt = TimePoint::min();     ///< when the product was last asked for wanted probes
    TimePoint limitedUntil = TimePoint::min(); ///< after a 429, only a person may request more
    std::optional<Secret> session;             ///< the last session token from a login

    /// Whether the probe may be wanted in addition to its interval, or has no interval.
    bool isOnDemand(const ProbeSpec &spec) const
    {
        return spec.interval == Milliseconds::zero() || spec.interval > settings.interval;
    }
    /// Its index in `specs`, or -1.
    int placeOf(const ProbeSpecPtr &spec) const;
    /// Whether it neither limits our requests, nor is starting or stopping.
    bool acceptsCanary(const TargetFacts &facts, TimePoint now) const;
};

/// The same TCP probe, over a connection that outlives it.
ProbeSpecPtr withSession(ProbeSpec spec, std::shared_ptr<TcpSession> session);
/// The same probe, with the login or the connection of its namesake in `former`.
ProbeSpecPtr withSessionsOf(const ProbeSpecPtr &spec, const std::vector<ProbeSpecPtr> &former);

/// The targets of a watch, indexed by TargetId, and what they keep when the list of nodes changes.
class TargetSet
{
public:
    /// Returns for each target of the file the id that it had before; invalid if it is new.
    std::vector<TargetId> setFile(const ClusterFile &file);
    void markAsked(WatchedTarget &target) { m_unasked -= std::exchange(target.isAsked, true) ? 0 : 1; }
    void markAllAsked()
    {
        for (WatchedTarget &target : m_targets)
            markAsked(target);
    }
    /// The token of the login that preceded a request, the first time that it is seen; otherwise null.
    const Secret *newSession(const ProbeSpec &spec);
    bool areAllAsked() const { return m_unasked == 0; }

    std::size_t size() const { return m_targets.size(); }
    WatchedTarget &operator[](std::size_t index) { return m_targets[index]; }
    const WatchedTarget &operator[](std::size_t index) const { return m_targets[index]; }
    auto begin() { return m_targets.begin(); }
    auto end() { return m_targets.end(); }
    auto begin() const { return m_targets.begin(); }
    auto end() const { return m_targets.end(); }

private:
    std::vector<WatchedTarget> m_targets;
    int m_unasked = 0; ///< targets whose primary probe has no result yet
};

} // namespace rollcall
