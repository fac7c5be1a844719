// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/samples/SampleList.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

void addNodes(SampleList &all)
{
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 2}, .details = {{"retryAfterMs", 15000}}});
    all.add(Code::NodeUnreachable, {0, 1}, {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 1}});
    all.add(Code::NodeUnreachable, {0, 1, 2, 3},
            {.answer = {.kind = u"timeout"_s, .timeoutMs = 5000}, .figures = {.attempts = 2}});
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"timeout"_s, .timeoutMs = 5000, .answersOn = QStringList{u"GET /metrics"_s}},
             .figures = {.attempts = 5}});
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"timeout"_s}, .said = {.detail = u"no route to host"_s}, .figures = {.attempts = 1}});
    all.add(Code::NodeUnreachable, {0, 1},
            {.answer = {.kind = u"dns"_s}, .figures = {.attempts = 2}, .details = {{"retryAfterMs", 15000}}});
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"reset"_s}, .figures = {.attempts = 3}, .details = {{"retryAfterMs", 15000}}});
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"closed"_s},
             .said = {.detail = u"the proxy says {node} 407"_s},
             .figures = {.attempts = 1}});
    all.add(Code::NodeUnreachable, {0}, {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 1}}, u"gitlab"_s);
    all.add(Code::NodeUnreachable, {0}, {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 1}}, u"portus"_s);
    all.add(Code::NodeUnreachable, {0}, {.answer = {.kind = u"refused"_s}, .figures = {.attempts = 1}}, u"wso2-apim"_s);
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"refused"_s, .answersOn = QStringList{u"port 8290"_s}}, .figures = {.attempts = 1}},
            u"wso2-mi"_s);
    all.add(Code::NodeUnreachable, {0},
            {.answer = {.kind = u"timeout"_s, .timeoutMs = 5000}, .figures = {.attempts = 1}}, u"generic"_s);
    all.add(Code::NodeStarting, {0}, {.details = {{"startupGraceMs", 120000}}});
    all.add(Code::NodeStarting, {0, 1}, {.said = {.message = u"its APIs are not deployed yet"_s}}, u"wso2-apim"_s);
    all.add(Code::NodeStarting, {0}, {}, u"wso2-mi"_s);
    all.add(Code::NodeStarting, {0}, {}, u"gitlab"_s);
    all.add(Code::NodeDraining, {0}, {}, u"gitlab"_s);
    all.add(Code::NodeMaintenance, {0}, {.said = {.message = u"its deploy page answers"_s}}, u"gitlab"_s);
    all.add(Code::NodeMaintenance, {0, 1}, {}, u"gitlab"_s);
    all.add(Code::NodeUnhealthy, {0});
    all.add(Code::NodeUnhealthy, {0, 1}, {.said = {.message = u"%1 is {odd}"_s}});
    all.add(Code::NodeUnhealthy, {0}, {.answer = {.status = 502}});
    all.add(Code::NodeUnhealthy, {0}, {.answer = {.status = 502}, .said = {.message = u"HTTP 502: Bad Gateway"_s}},
            u"gitlab"_s);
    all.add(Code::NodeUnhealthy, {0}, {.said = {.message = u"not ready"_s}}, u"wso2-mi"_s);
    all.add(Code::NodeWebsocketRefused, {0}, {.answer = {.status = 403}});
    all.add(Code::NodeWebsocketRefused, {0, 1});
    all.add(Code::NodeRestarting, {0}, {.details = {{"restarts", 4}}});
}

void addParts(SampleList &all)
{
    all.add(Code::DatabaseUnreachable, {0}, {.answer = {.kind = u"refused"_s}});
    all.add(Code::DatabaseUnreachable, {0}, {.answer = {.kind = u"timeout"_s}, .details = {{"onlyFromHere", true}}});
    all.add(Code::DatabaseNoPrimary, {0});
    all.add(Code::DatabaseNoPrimary, {0}, {.part = {.manager = u"Patroni"_s}, .details = {{"demoted", u"db1"_s}}});
    all.add(Code::DatabaseUnreachable, {0},
            {.answer = {.kind = u"refused"_s}, .details = {{"primary", u"db2"_s}, {"tookOver", true}}});
    all.add(Code::DatabaseUnreachable, {0},
            {.answer = {.kind = u"refused"_s}, .part = {.manager = u"Patroni"_s}, .details = {{"primary", u"db2"_s}}});
    all.add(Code::DatabaseConnections, {0},
            {.details = {{"full", true}, {"limitedBy", u"role"_s}, {"limitedName", u"mmuser"_s}}});
    all.add(Code::DatabaseConnections, {0},
            {.details = {{"connections", 9}, {"most", 10}, {"limitedBy", u"database"_s}, {"limitedName", u"chat"_s}}});
    all.add(Code::DatabaseTwoPrimaries, {0}, {.details = {{"newest", u"db2"_s}}});
    all.add(Code::DatabaseReadOnly, {0});
    all.add(Code::DatabaseReplicaLag, {0}, {.details = {{"paused", true}}});
    all.add(Code::DatabaseReplicaLag, {0}, {.details = {{"bytes", 5000}, {"lagSeconds", 121}}});
    all.add(Code::DatabaseReplicaLag, {0}, {.details = {{"bytes", 5000}}});
    all.add(Code::DatabaseReplicaDisconnected, {0});
    all.add(Code::DatabaseConnections, {0}, {.details = {{"full", true}}});
    all.add(Code::DatabaseConnections, {0}, {.details = {{"connections", 90}, {"most", 97}}});
    all.add(Code::DatabaseConnections, {0},
            {.subject = {.name = u"master"_s}, .details = {{"connections", 90}, {"most", 97}}});
    all.add(Code::DatabaseConnections, {0},
            {.subject = {.name = u"master"_s}, .details = {{"full", true}, {"most", 97}}});
    all.add(Code::DatabaseBlocked, {0}, {.details = {{"waitedSeconds", 12}}});
    all.add(Code::DatabaseBlocked, {0}, {.details = {{"waitedSeconds", 12}, {"holder", u"replay"_s}}});
    all.add(Code::DatabaseBlocked, {0},
            {.details = {{"waitedSeconds", 12}, {"holder", u"background"_s}, {"process", u"autovacuum worker"_s}}});
    all.add(Code::DatabaseBlocked, {0}, {.details = {{"waitedSeconds", 12}, {"holder", u"unknown"_s}}});
    all.add(Code::DatabaseBlocked, {0},
            {.pid = 4194303, .details = {{"waitedSeconds", 12}, {"session", u"psql"_s}, {"transactionSeconds", 90}}});
    all.add(Code::DatabaseBlocked, {0}, {.pid = 4194303, .details = {{"waitedSeconds", 12}, {"session", u"psql"_s}}});
    all.add(Code::DatabaseBlocked, {0},
            {.pid = 0, .details = {{"waitedSeconds", 12}, {"session", u"PREPARE TRANSACTION"_s}}});
    all.add(Code::DatabaseSlot, {0},
            {.subject = {.name = u"export"_s}, .details = {{"bytes", 2000000000.0}, {"active", true}}});
    all.add(Code::DatabaseSlot, {0}, {.subject = {.name = u"gone"_s}, .details = {{"bytes", 2000000000.0}}});
    all.add(Code::DatabaseSlot, {0}, {.subject = {.name = u"gone"_s}, .details = {{"invalidated", true}}});
    all.add(Code::DatabaseInvalidIndex, {0}, {.details = {{"indexes", QJsonArray{u"idx_posts"_s}}}});
    all.add(Code::DatabaseWraparound, {0}, {.details = {{"value", 600000000.0}}});
    all.add(Code::DatabaseAccess, {0}, {.details = {{"user", u"rollcall"_s}}});
    all.add(Code::DatabaseAccess, {0}, {.said = {.detail = u"password authentication failed"_s}});
    all.add(Code::JobFailed, {}, {.subject = {.name = u"ldap_sync"_s}, .said = {.error = u"no connection"_s}});
    all.add(Code::JobStuck, {}, {.subject = {.name = u"ldap_sync"_s}, .details = {{"waitedSeconds", 90000}}});
    all.add(Code::KubernetesAccess, {0}, {.said = {.detail = u"Unauthorized"_s, .reason = u"login"_s}});
    all.add(Code::PodFailing, {0},
            {.said = {.reason = u"CrashLoopBackOff"_s}, .container = u"mattermost"_s, .details = {{"exitCode", 1}}});
    all.add(Code::PodMissing, {}, {.details = {{"pods", 2}, {"ready", 2}, {"wanted", 3}}});
    all.add(Code::RolloutStuck, {}, {.said = {.reason = u"job"_s}});
    all.add(Code::ContainerFailing, {0},
            {.said = {.reason = u"unhealthy"_s}, .container = u"chat"_s, .missingProgram = u"/bin/sh"_s});
    all.add(Code::ContainerFailing, {0},
            {.said = {.detail = u"exit 7"_s, .reason = u"unhealthy"_s}, .container = u"chat"_s});
    all.add(Code::ContainerFailing, {0},
            {.said = {.reason = u"memory"_s}, .container = u"chat"_s, .details = {{"exitCode", 137}}});
    all.add(Code::ContainerFailing, {0},
            {.said = {.reason = u"restarting"_s}, .container = u"chat"_s, .details = {{"exitCode", 1}}});
    all.add(Code::ContainerFailing, {},
            {.said = {.reason = u"stopped"_s}, .container = u"db"_s, .details = {{"exitCode", 1}}});
    all.add(Code::SearchFallback, {0});
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"database"_s}});
    all.add(Code::ComponentFailed, {0, 1, 2, 3},
            {.subject = {.component = u"database"_s}, .said = {.message = u"no connection"_s}});
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"filestore"_s}});
    all.add(Code::ComponentFailed, {0, 1, 2, 3}, {.subject = {.component = u"filestore"_s}});
    all.add(Code::ComponentFailed, {0},
            {.subject = {.component = u"database or filestore"_s}, .answer = {.kind = u"timeout"_s}});
    all.add(Code::ComponentFailed, {0, 1},
            {.subject = {.component = u"database or filestore"_s}, .answer = {.kind = u"timeout"_s}});
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"elasticsearch"_s}});
    all.add(Code::ComponentFailed, {0},
            {.subject = {.component = u"database"_s}, .said = {.message = u"PG::ConnectionBad"_s}}, u"gitlab"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"redis"_s, .instance = u"sessions"_s}}, u"gitlab"_s);
    all.add(Code::ComponentFailed, {0, 1}, {.subject = {.component = u"gitaly"_s, .instance = u"storage2"_s}},
            u"gitlab"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"database"_s}}, u"portus"_s);
    all.add(Code::ComponentFailed, {0},
            {.subject = {.component = u"registry"_s}, .said = {.message = u"no registry configured"_s}}, u"portus"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"clair"_s}}, u"portus"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"ldap"_s}}, u"portus"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"database"_s, .instance = u"jdbc/AM"_s}},
            u"wso2-apim"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"ldap"_s}}, u"wso2-apim"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"port 9611"_s}}, u"wso2-apim"_s);
    all.add(Code::ComponentFailed, {0},
            {.subject = {.component = u"orders_1.0.0.car"_s}, .said = {.message = u"faulty CApp"_s}}, u"wso2-mi"_s);
    all.add(Code::ComponentFailed, {0}, {.subject = {.component = u"queue"_s}}, u"generic"_s);
    all.add(Code::ProbeFailed, {0},
            {.subject = {.probe = u"queue"_s},
             .said = {.got = u"queue = 12"_s},
             .details = {{"expected", u"at most 10"_s}, {"value", 12}}});
    all.add(Code::ProbeFailed, {},
            {.subject = {.probe = u"harbor"_s},
             .said = {.got = u"HTTP 503"_s},
             .details = {{"expected", u"status 200-299"_s}}});
    all.add(Code::ProbeFailed, {0}, {.subject = {.probe = u"postgres"_s}, .said = {.got = u"connection refused"_s}});
    all.add(Code::ProbeFailed, {}, {.subject = {.probe = u"postgres"_s}, .said = {.got = u"connection refused"_s}});
    all.add(
        Code::ComponentFailed, {0},
        {.subject = {.component = u"filestore"_s}, .answer = {.isSymptom = true}, .said = {.message = u"HTTP 404"_s}});
    all.add(Code::ComponentFailed, {0, 1}, {.subject = {.component = u"filestore"_s}, .said = {.reason = u"slow"_s}});
    all.add(
        Code::ComponentFailed, {0, 1},
        {.subject = {.component = u"push"_s}, .part = {.kind = u"push"_s}, .figures = {.failed = 7}, .isShared = true});
}

void addLoad(SampleList &all)
{
    all.add(Code::NodeGoroutinesOverThreshold, {0},
            {.figures = {.goroutines = 12345}, .details = {{"threshold", 10000}}});
    all.add(Code::NodeGoroutinesOverThreshold, {0}, {.figures = {.goroutines = 714}});
    all.add(Code::NodeGoroutinesOverThreshold, {0, 1});
    all.add(Code::ErrorsAbovePeers, {0}, {.details = {{"ratio", 0.34}, {"median", 0.012}, {"factor", 3}}});
    all.add(
        Code::GoroutinesRising, {0},
        {.figures = {.goroutines = 900, .perMinute = 26}, .details = {{"growthPercent", 40}, {"windowSeconds", 600}}});
    all.add(Code::GoroutinesRising, {0},
            {.figures = {.perMinute = 26,
                         .timeToThreshold = 1200,
                         .earliestSeconds = 900,
                         .latestSeconds = std::optional(1800.0)}});
    all.add(Code::GoroutinesRising, {0},
            {.figures = {.perMinute = 26,
                         .timeToThreshold = 1200,
                         .earliestSeconds = 900,
                         .latestSeconds = std::optional<double>()}});
    all.add(Code::GoroutinesRising, {0},
            {.figures = {.perMinute = 26, .memorySeconds = 7200, .earliestSeconds = 6000}});
    all.add(Code::GoroutinesRising, {0},
            {.figures = {.perMinute = 26, .doublingSeconds = 1200, .earliestSeconds = 900}});
    all.add(Code::NodeDiskFilling, {0}, {.details = {{"path", u"/opt"_s}, {"fullSeconds", 36000}}});
    all.add(Code::MetricsUnavailable, {0}, {.answer = {.kind = u"absent"_s}, .details = {{"counted", true}}});
    all.add(Code::MetricsUnavailable, {0, 1}, {.answer = {.kind = u"absent"_s}, .details = {{"counted", true}}});
    all.add(Code::GoroutinesAbovePeers, {0},
            {.figures = {.goroutines = 1900}, .details = {{"median", 400}, {"factor", 3}}});
    all.add(Code::GoroutinesAbovePeers, {0},
            {.figures = {.goroutines = 930},
             .details = {{"median", 4700}, {"factor", 3}, {"withoutClients", 900}, {"medianWithoutClients", 200}}});
    all.add(Code::MetricsUnavailable, {0}, {.answer = {.kind = u"absent"_s, .endpoint = u"GET /metrics"_s}});
    all.add(Code::MetricsUnavailable, {0, 1}, {.answer = {.kind = u"refused"_s}});
    all.add(Code::ConfigDebugLog, {0}, {.details = {{"level", u"DEBUG"_s}}});
    all.add(Code::LicenseExpires, {}, {.details = {{"date", u"2027-01-09"_s}}});
    all.add(Code::LicenseExpires, {}, {.details = {{"date", u"2026-01-09"_s}, {"expired", true}}});
    all.add(Code::ConfigSqlTrace, {0});
    all.add(Code::ConfigDeveloperMode, {0});
    all.add(Code::ClusterOverloaded, {0, 1},
            {.subject = {.name = u"getPostsForChannel"_s}, .figures = {.ms = 9800}, .details = {{"ratio", 11}}});
    all.add(Code::ActivityFailing, {0, 1},
            {.subject = {.activity = u"login"_s},
             .users = {.doMostFail = true},
             .figures = {.failed = 40, .attempts = 40},
             .isShared = true});
    all.add(Code::ActivityFailing, {0},
            {.subject = {.activity = u"download"_s}, .figures = {.failed = 19, .attempts = 20}});
    all.add(Code::ActivitySlow, {0, 1},
            {.subject = {.activity = u"search"_s},
             .figures = {.ms = 8000},
             .isShared = true,
             .details = {{"usualMs", 20}}});
    all.add(Code::ErrorsHigh, {0},
            {.figures = {.share = 0.12, .failed = 12}, .details = {{"usualShare", 0}, {"requests", 100}}});
    all.add(Code::ErrorsHigh, {0, 1, 2},
            {.users = {.failEverywhere = true},
             .figures = {.share = 0.64, .failed = 640},
             .details = {{"usualShare", 0.001}, {"requests", 1000}}});
    all.add(Code::ConfigLocalFiles, {0}, {.details = {{"folder", u"./data/"_s}}});
    all.add(Code::ConfigSqlTrace, {0, 1});
    all.add(Code::ConfigDeveloperMode, {0, 1});
    all.add(Code::ConfigLocalFiles, {0, 1}, {.details = {{"folder", u"./data/"_s}}});
    all.add(Code::GoroutinesWaiting, {0},
            {.part = {.function = u"database/sql.(*DB).conn"_s},
             .figures = {.goroutines = 1200},
             .details = {{"waiting", 900}}});
    all.add(Code::GoroutinesWaiting, {0},
            {.part = {.function = u"sync.(*Mutex).Lock"_s},
             .figures = {.goroutines = 1200},
             .details = {{"waiting", 900}, {"before", 20}}});
}

} // namespace rollcall::test
