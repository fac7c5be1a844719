// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/GitLabServices.h"

#include "base/JsonReading.h"
#include "cluster/Roles.h"
#include "products/Common.h"
#include "products/MetricFamilies.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::gitlabServices {

using prometheus::Fold;

std::vector<ProbeSpecPtr> probesOf(const probes::Target &target)
{
    const NodeRole &role = nodeRole(target.settings);
    const QByteArray path = role.healthPath.toLatin1();
    const probes::Question health = target.get({.id = role.isGo ? "metrics" : "readiness",
                                                .topic = role.isGo ? GoMetrics : ServiceReadiness,
                                                .path = path.constData(),
                                                .maxBody = role.isGo ? MetricsBound : 0});
    health.spec->isPrimary = true;
    std::vector<ProbeSpecPtr> specs{health.spec};
    if (const auto &metrics = target.settings.metrics; metrics && !role.isGo) {
        const QByteArray own = metrics->path.toLatin1();
        specs.push_back(target
                            .get({.id = "metrics",
                                  .topic = Metrics,
                                  .path = own.constData(),
                                  .port = metrics->port,
                                  .scheme = "http",
                                  .phase = 0.7,
                                  .maxBody = MetricsBound})
                            .spec);
    }
    if (role.name == u"praefect") {
        const probes::Question query = target.get(
            {.id = "repositories", .topic = Repositories, .path = "/db_metrics", .atMostEvery = 1min, .phase = 0.4});
        query.spec->isSlowByNature = true;
        specs.push_back(query.spec);
    }
    return specs;
}

std::vector<probes::Question> migrationQuestions(const probes::Target &target)
{
    std::vector<probes::Question> questions;
    for (probes::Row row : {probes::Row{"migrations.control", MigrationsControl, "/health_check/database_cache.json"},
                            probes::Row{"migrations", Migrations, "/health_check.json"}}) {
        row.atMostEvery = 1min;
        row.phase = 0.8;
        const probes::Question &question = questions.emplace_back(target.get(row));
        question.http->method = "HEAD"; // GitLab counts them with users' requests, and this tells them apart
        question.spec->endpoint.replace(0, 3, u"HEAD"_s);
        question.spec->isSlowByNature = true;
    }
    return questions;
}

void readMigrations(const HttpResult &http, bool isControl, Observation &observation)
{
    if (http.status >= 300 && http.status < 500)
        observation.outcome.kind = Outcome::Kind::Absent;
    // The deploy page answers any path with 200.
    if (!isControl && (http.status == 500 || (http.status == 200 && !common::looksLikeHtml(http))))
        observation.facts.emplace_back(
            ComponentsFact{{{.name = u"migrations"_s, .ok = http.status == 200, .message = {}, .isOptional = true}}});
}

static QString labelOf(const prometheus::Sample &sample, QByteArrayView name)
{
    return QString::fromUtf8(sample.labelValue(name).value_or(QByteArrayView())).left(100);
}

void VersionLabels::take(const prometheus::Sample &sample)
{
    if ((sample.name != QByteArrayView("deployments") && !sample.name.endsWith("_build_info")) || m_seen.size() > 1)
        return;
    if (const QString version = labelOf(sample, "version"); !version.isEmpty() && sample.value > 0)
        m_seen.emplace(version, labelOf(sample, "revision"));
}

void VersionLabels::addTo(Observation &observation, SettingsFact &settings) const
{
    if (m_seen.size() != 1)
        return;
    static const QRegularExpression release(uR"(^v?(\d+\.\d+\.\d+.*))"_s);
    const auto &[label, revision] = *m_seen.begin();
    IdentityFact identity;
    identity.version = identity.currentVersion = release.match(label).captured(1);
    // Some builds of Gitaly give a commit, which only tells equal from different.
    identity.build = identity.version.isEmpty() ? label : revision;
    if (identity.version.isEmpty())
        settings.values.insert(u"revision"_s, identity.build);
    else
        observation.facts.emplace_back(std::move(identity));
}

/// These services have no components, so one report is both the cheap and the thorough one.
static void addWholeHealth(Observation &observation, bool isHealthy)
{
    HealthFact health;
    health.healthy = isHealthy;
    observation.outcome.isFromNode = true;
    observation.facts.emplace_back(health);
    health.isDeep = true;
    observation.facts.emplace_back(std::move(health));
}

void readSidekiq(const HttpResult &http, Observation &observation)
{
    const Result<QJsonValue> parsed = json::parse(http.body);
    if (const auto status = parsed.ok() ? json::text(parsed.value().toObject(), "status"_L1) : std::nullopt)
        addWholeHealth(observation, http.status == 200 && *status == u"ok");
    else
        common::complain(
            observation.outcome, Outcome::Kind::Unexpected,
            u"HTTP %1 without a status; the url must be that of Sidekiq's health checks"_s.arg(http.status), http.body);
}

void readGo(const HttpResult &http, Observation &observation)
{
    static constexpr prometheus::Family families[] = {
        {"gitlab_build_info", nullptr, Fold::Last},
        {"go_goroutines", "go_goroutines", Fold::Last, prometheus::Unit::Count},
        {"process_cpu_seconds_total", "cpu_seconds_total", Fold::Last},
        {"process_open_fds", "open_fds", Fold::Last, prometheus::Unit::Count},
        {"process_max_fds", "max_fds", Fold::Last},
        {"process_resident_memory_bytes", "resident_memory_bytes", Fold::Last},
        {"process_start_time_seconds", "start_time_seconds", Fold::Last}};
    static const prometheus::FigureTable table(families);
    MetricsFact metrics;
    VersionLabels version;
    if (http.status == 200)
        table.read(http.body, metrics.series, [&version](const prometheus::Sample &sample) { version.take(sample); });
    metrics.goroutines = prometheus::figure(metrics.series, u"go_goroutines"_s);
    metrics.startTime = prometheus::figure(metrics.series, u"start_time_seconds"_s);
    if (!metrics.goroutines) {
        common::complain(
            observation.outcome, Outcome::Kind::Unexpected,
            u"HTTP %1 without Go's metrics; the url must be that of the service's Prometheus listener"_s.arg(
                http.status),
            http.body);
        return;
    }
    addWholeHealth(observation, true);
    observation.facts.emplace_back(std::move(metrics));
    SettingsFact settings;
    version.addTo(observation, settings);
    if (!settings.values.isEmpty())
        observation.facts.emplace_back(std::move(settings));
}

void readRepositories(const HttpResult &http, Observation &observation)
{
    constexpr std::size_t MostStorages = 1000;
    static constexpr prometheus::Family families[] = {{"gitaly_praefect_unavailable_repositories", nullptr, Fold::Sum}};
    static const prometheus::FigureTable table(families);
    ComponentsFact storages;
    const auto take = [&storages](const prometheus::Sample &sample) {
        if (storages.components.size() < MostStorages)
            storages.components.push_back({u"repositories"_s, sample.value == 0,
                                           sample.value == 0 ? QString() : u"%1 unavailable"_s.arg(sample.value),
                                           labelOf(sample, "virtual_storage")});
    };
    QMap<QString, double> unused;
    if (http.status == 200)
        table.read(http.body, unused, take);
    if (http.status >= 500)
        common::complain(observation.outcome, Outcome::Kind::Unexpected, u"HTTP %1"_s.arg(http.status), http.body);
    else if (storages.components.empty())
        observation.outcome.kind = Outcome::Kind::Absent;
    else
        observation.facts.emplace_back(std::move(storages));
}

} // namespace rollcall::gitlabServices
