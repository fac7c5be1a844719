// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include "products/ProbeBuilder.h"
#include "products/PrometheusText.h"

#include <set>

/// What is asked of GitLab besides the readiness of Rails. Internal to this folder.
namespace rollcall::gitlabServices {

enum Topic {
    ProxyReadiness = 1,
    Readiness,
    ReadinessAll,
    Health,
    Liveness,
    Version,
    Metrics,
    Migrations,
    MigrationsControl,
    ServiceReadiness,
    GoMetrics,
    Repositories
};
inline constexpr qint64 MetricsBound = qint64{32} * 1024 * 1024;

/// Those of a node whose role has no web port.
std::vector<ProbeSpecPtr> probesOf(const probes::Target &target);
/// GitLab's old health check covers the database, the cache and the migrations, but Workhorse replaces its reason by an
/// error page. So a control asks for the first two alone.
std::vector<probes::Question> migrationQuestions(const probes::Target &target);

/// Finds the running version in the labels of a scrape.
class VersionLabels
{
public:
    void take(const prometheus::Sample &sample);
    /// Adds nothing if there are several, as when the files of an earlier process were left behind.
    void addTo(Observation &observation, SettingsFact &settings) const;

private:
    std::set<std::pair<QString, QString>> m_seen; ///< with the revision
};

void readMigrations(const HttpResult &http, bool isControl, Observation &observation);
void readSidekiq(const HttpResult &http, Observation &observation);
/// `/metrics` of Gitaly, Praefect, Workhorse or the registry.
void readGo(const HttpResult &http, Observation &observation);
/// Praefect's `/db_metrics`.
void readRepositories(const HttpResult &http, Observation &observation);

} // namespace rollcall::gitlabServices
