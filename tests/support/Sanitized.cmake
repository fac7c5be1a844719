# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# The tests that CI also builds and runs with sanitizers: the part `sanitized`. There they take about six times as long.
# Each entry is the beginning of a path below tests/.
set(ROLLCALL_SANITIZED
    # Ownership and cancelling: jobs, requests, processes and threads.
    unit/base/ unit/platform/ unit/net/ unit/host/ unit/probe/
    unit/history/StoreThread unit/history/ClusterHistory unit/bundle/CollectJob unit/bundle/RequestCollector
    # Opening and closing watches, alerts and pages.
    unit/watch/Watch unit/watch/LogTails unit/watch/Checks unit/alerts/Outbox unit/ui/Lifetime unit/ui/ManyClusters
    # Parsers.
    fuzz/replay/ unit/gossip/ unit/products/HostileAnswers unit/products/RecordedAnswers unit/bundle/HostileArchive
    unit/watch/HostileRecording
    # The rules: one by one, and in a faulty watch of each product.
    unit/health/Answers unit/health/Climb unit/health/Consistency unit/health/Delivery unit/health/Gossip
    unit/health/HealthRules unit/health/Identity unit/health/IdleNode unit/health/Membership unit/health/Peers
    unit/health/Proxy unit/health/Reachability unit/health/Restart unit/health/FindingTracker unit/health/Tls
    unit/watch/EveryProduct)

foreach(entry IN LISTS ROLLCALL_SANITIZED)
  file(GLOB found ${entry}*Test.cpp)
  if(NOT found)
    message(FATAL_ERROR "tests/support/Sanitized.cmake: no test begins with ${entry}")
  endif()
endforeach()
