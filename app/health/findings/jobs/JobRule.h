// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/DatabaseFact.h"
#include "health/model/Finding.h"

namespace rollcall {

/// What is wrong with the latest run of a job, as a server or its support packet reports it.
std::optional<Finding> jobFinding(const JobFact &job, const QDateTime &now);

} // namespace rollcall
