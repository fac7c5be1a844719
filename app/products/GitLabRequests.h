// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"
#include "products/PrometheusText.h"
#include "products/RequestCounters.h"

namespace rollcall {

/// Adds a sample of GitLab's metrics, if it counts requests of users.
void countRailsRequests(const prometheus::Sample &sample, RequestCounters &counters, AttemptsByWay &attempts);

} // namespace rollcall
