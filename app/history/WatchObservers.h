// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/WatchObserver.h"

#include <vector>

namespace rollcall {

/// Passes everything on to several observers.
struct WatchObservers final : WatchObserver
{
    std::vector<WatchObserver *> all;

    IncidentTracker *tracker() override
    {
        const auto found = std::ranges::find_if(all, &WatchObserver::tracker);
        return found == all.end() ? nullptr : (*found)->tracker();
    }
    void answered(const Answer &answer, const Observation &observation, const QString &target) override
    {
        for (WatchObserver *each : all)
            each->answered(answer, observation, target);
    }
    void observed(const Observation &observation, const QDateTime &utc, const QString &target) override
    {
        for (WatchObserver *each : all)
            each->observed(observation, utc, target);
    }
    void published(const ClusterStatePtr &state) override
    {
        for (WatchObserver *each : all)
            each->published(state);
    }
    void remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target) override
    {
        for (WatchObserver *each : all)
            each->remembered(past, utc, target);
    }
};

} // namespace rollcall
