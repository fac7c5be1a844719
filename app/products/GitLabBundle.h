// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/CollectBuilder.h"

namespace rollcall::gitlab {

/// What a bundle asks of the API.
inline constexpr collection::Row BundleRows[] = {
    {.name = "statistics", .file = "statistics.json", .path = "/api/v4/application/statistics"},
    {.name = "jobs", .file = "sidekiq.json", .path = "/api/v4/sidekiq/compound_metrics"},
    {.name = "background migrations",
     .file = "background-migrations.json",
     .path = "/api/v4/admin/batched_background_migrations",
     .query = "database=main"},
    {.name = "background migrations of CI",
     .file = "background-migrations-ci.json",
     .path = "/api/v4/admin/batched_background_migrations",
     .query = "database=ci"},
};

} // namespace rollcall::gitlab
