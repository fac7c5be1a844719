// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <gtest/gtest.h>
#include <map>
#include <string_view>
#include <vector>

namespace rollcall::test {

/// What a folder of tests/data/released is known to hold.
struct Release
{
    const char *version;
    const char *madeAt; ///< minutes after its files were made, so that nothing is too old to be kept
    int replayStatus;
    int podsReplayStatus = 0;
    const char *agreedCommands; ///< matches the commands on hosts that it already had
    std::chrono::hours firstReminder;
    int samples;
    std::map<HistoryEvent::Kind, int> events;
    int incidents;
    std::size_t openIncidents;
    std::size_t changes;
    std::pair<int, int> night; ///< answers and moments
    std::pair<int, int> recorded;
    int bundledFiles;
    const char *workUntil;
    const char *workDueAt = "";
    const char *drainUntil;
    const char *alertQueue = ""; ///< in `stored/`, beside its silences
    bool isOfWindow = true;      ///< or else `watch --keep` made its history, without maintenance or settings
    int goroutinesStatus = 0;
    int heldFailures = 0;               ///< the uploads that put `held.journal` on hold
    std::array<double, 3> seconds = {}; ///< watched, of outage and unclear, as its own summary had them
};

/// Oldest first.
inline const std::array<Release, 7> &releases()
{
    using enum HistoryEvent::Kind;
    static const std::array all{
        Release{.version = "0.1.0",
                .madeAt = "2026-12-27T12:00:00Z",
                .replayStatus = 2,
                .agreedCommands = R"(^(?!\[automatic\]|.*zcat))",
                .firstReminder = std::chrono::hours(1),
                .samples = 947,
                .events = {{Restart, 2},
                           {VersionChange, 1},
                           {ConfigChange, 1},
                           {IncidentOpened, 2},
                           {IncidentClosed, 1},
                           {WatchStarted, 1}},
                .incidents = 4,
                .openIncidents = 2,
                .changes = 11,
                .night = {263, 161},
                .recorded = {489, 72},
                .bundledFiles = 59,
                .workUntil = "2026-12-27T13:57:23.969Z",
                .drainUntil = "2026-12-27T13:57:00.059Z"},
        Release{.version = "0.2.0",
                .madeAt = "2026-12-29T01:12:00Z",
                .replayStatus = 0,
                .podsReplayStatus = 3,
                .agreedCommands = R"(^(?!\[automatic\] (date|.* 20000 |[a-z]=|systemctl show|df|findmnt|.*stat )))",
                .firstReminder = std::chrono::hours(2),
                .samples = 1541,
                .events = {{Restart, 2},
                           {VersionChange, 7},
                           {ConfigChange, 1},
                           {IncidentOpened, 3},
                           {IncidentClosed, 1},
                           {WatchStarted, 2}},
                .incidents = 5,
                .openIncidents = 4,
                .changes = 14,
                .night = {357, 225},
                .recorded = {777, 103},
                .bundledFiles = 89,
                .workUntil = "2026-12-29T03:06:51.229Z",
                .drainUntil = "2026-12-29T03:06:30.356Z"},
        Release{.version = "0.3.0",
                .madeAt = "2026-12-30T14:10:00Z",
                .replayStatus = 0,
                .podsReplayStatus = 0,
                .agreedCommands = "^",
                .firstReminder = std::chrono::hours(1),
                .samples = 1655,
                .events = {{Restart, 2},
                           {VersionChange, 1},
                           {ConfigChange, 1},
                           {IncidentOpened, 3},
                           {IncidentClosed, 1},
                           {WatchStarted, 1}},
                .incidents = 5,
                .openIncidents = 4,
                .changes = 10,
                .night = {1085, 639},
                .recorded = {885, 104},
                .bundledFiles = 89,
                .workUntil = "2026-12-30T16:06:40.516Z",
                .workDueAt = "2026-12-30T14:08:05.727Z",
                .drainUntil = "2026-12-30T16:06:13.519Z",
                .alertQueue = "alerts/3b82176be1f36ad3/964bdaba34f42b1b.json"},
        Release{.version = "0.4.0",
                .madeAt = "2027-01-01T18:40:00Z",
                .replayStatus = 0,
                .agreedCommands = "^",
                .firstReminder = {},
                .samples = 4909,
                .events = {{Restart, 4}, {IncidentOpened, 7}, {IncidentClosed, 4}, {WatchStarted, 1}},
                .incidents = 10,
                .openIncidents = 5,
                .changes = 29,
                .night = {1530, 670},
                .recorded = {1887, 913},
                .bundledFiles = 82,
                .workUntil = "2027-01-01T20:33:27.550Z",
                .workDueAt = "2027-01-01T18:34:51.938Z",
                .drainUntil = "2027-01-01T20:33:06.379Z",
                .alertQueue = "alerts/7c39dbba05167988/964bdaba34f42b1b.json",
                .isOfWindow = false,
                .goroutinesStatus = 1,
                .heldFailures = 725,
                .seconds = {362.508, 30.424, 74.12}},
        Release{.version = "0.5.0",
                .madeAt = "2027-01-03T13:50:00Z",
                .replayStatus = 0,
                .agreedCommands = "^",
                .firstReminder = {},
                .samples = 2205,
                .events = {{Restart, 1}, {IncidentOpened, 4}, {IncidentClosed, 2}, {WatchStarted, 1}},
                .incidents = 4,
                .openIncidents = 2,
                .changes = 18,
                .night = {939, 388},
                .recorded = {931, 435},
                .bundledFiles = 82,
                .workUntil = "2027-01-03T15:45:41.281Z",
                .workDueAt = "2027-01-03T13:47:06.881Z",
                .drainUntil = "2027-01-03T15:45:18.801Z",
                .alertQueue = "alerts/b79c3ba15c9c465b/964bdaba34f42b1b.json",
                .isOfWindow = false,
                .goroutinesStatus = 1,
                .heldFailures = 683,
                .seconds = {163.7, 35.898, 34.402}},
        Release{.version = "0.6.0",
                .madeAt = "2027-01-05T19:00:00Z",
                .replayStatus = 0,
                .agreedCommands = "^",
                .firstReminder = {},
                .samples = 748,
                .events = {{IncidentOpened, 1}, {WatchStarted, 1}},
                .incidents = 1,
                .openIncidents = 1,
                .changes = 5,
                .night = {402, 179},
                .recorded = {399, 175},
                .bundledFiles = 85,
                .workUntil = "2027-01-05T20:56:51.981Z",
                .workDueAt = "2027-01-05T18:58:14.103Z",
                .drainUntil = "2027-01-05T20:56:30.335Z",
                .alertQueue = "alerts/8cdd11ebbfa5bd18/964bdaba34f42b1b.json",
                .isOfWindow = false,
                .goroutinesStatus = 1,
                .seconds = {63.015, 0, 0}},
        Release{.version = "0.7.0",
                .madeAt = "2027-01-10T11:22:00Z",
                .replayStatus = 0,
                .agreedCommands = "^",
                .firstReminder = {},
                .samples = 651,
                .events = {{IncidentOpened, 1}, {WatchStarted, 1}},
                .incidents = 1,
                .openIncidents = 1,
                .changes = 3,
                .night = {406, 171},
                .recorded = {355, 156},
                .bundledFiles = 85,
                .workUntil = "2027-01-10T13:17:11.030Z",
                .workDueAt = "2027-01-10T11:18:36.147Z",
                .drainUntil = "2027-01-10T13:16:49.969Z",
                .alertQueue = "alerts/9674b4d4ccbfb032/964bdaba34f42b1b.json",
                .isOfWindow = false,
                .goroutinesStatus = 1,
                .seconds = {52.004, 0, 0}}};
    return all;
}

inline const Release &releaseNamed(std::string_view version)
{
    return *std::ranges::find(releases(), version, &Release::version);
}

/// That release and the later ones, up to but without `end`.
inline std::vector<Release> releasesSince(std::string_view version, std::string_view end = {})
{
    return {std::ranges::find(releases(), version, &Release::version),
            std::ranges::find(releases(), end, &Release::version)};
}

inline void PrintTo(const Release &release, std::ostream *out)
{
    *out << release.version;
}

/// Names a test after its release.
inline std::string releaseName(const testing::TestParamInfo<Release> &info)
{
    return QString::fromLatin1(info.param.version).replace(u'.', u'_').toStdString();
}

} // namespace rollcall::test
