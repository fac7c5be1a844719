// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/ReleaseAnswers.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

/// Go writes headers in the order of their names, then the date.
void addHeader(HttpAnswer &answer, const QByteArray &name, const QByteArray &value)
{
    const auto place = std::find_if(answer.headers.begin(), answer.headers.end(), [&name](const HeaderLine &line) {
        return line.first == "Date" || line.first > name;
    });
    answer.headers.emplace(place, name, value);
}

} // namespace

void asPingOf(const Release &release, const HttpQuestion &question, bool isAdministrator, HttpAnswer &answer)
{
    if (release.isRecorded())
        return;
    QByteArray body = answer.body;
    body.replace(R"("DesktopLatestVersion":"","DesktopMinVersion":"",)", "");
    body.replace(R"({"AndroidLatestVersion")", R"({"ActiveSearchBackend":"elasticsearch","AndroidLatestVersion")");
    if (isAdministrator)
        body.replace(R"("filestore_status":"OK",)", R"("filestore_status":"OK","root_status":false,)");
    answer.setBody(body);
    if (question.query("use_rest_semantics") == "true")
        answer.statusLine = "HTTP/1.1 200 OK";
}

void addHeadersOf(const Release &release, HttpAnswer &answer)
{
    if (release.isRecorded() || answer.header("X-Version-Id").isEmpty())
        return;
    addHeader(answer, "Permissions-Policy", "");
    addHeader(answer, "Referrer-Policy", "no-referrer");
    addHeader(answer, "X-Content-Type-Options", "nosniff");
}

void asLicenseOf(const Release &release, bool isAdministrator, const QDateTime &utc, HttpAnswer &answer)
{
    if (release.isRecorded())
        return;
    QJsonObject license;
    for (const QString &feature :
         {u"Cluster"_s, u"Compliance"_s, u"DataRetention"_s, u"Elasticsearch"_s, u"GuestAccounts"_s, u"IsLicensed"_s,
          u"LDAP"_s, u"MFA"_s, u"Metrics"_s, u"RemoteClusterService"_s, u"SAML"_s, u"SharedChannels"_s})
        license[feature] = u"true"_s;
    for (const QString &none : {u"Cloud"_s, u"IsGovSku"_s, u"IsTrial"_s})
        license[none] = u"false"_s;
    license[u"Company"_s] = u"Demonstration"_s;
    license[u"SkuShortName"_s] = u"enterprise"_s;
    license[u"Users"_s] = u"500"_s;
    if (isAdministrator) {
        const auto moment = [&utc](int days) { return QString::number(utc.addDays(days).toMSecsSinceEpoch()); };
        license[u"IssuedAt"_s] = license[u"StartsAt"_s] = moment(-120);
        license[u"ExpiresAt"_s] = moment(245);
        license[u"SkuName"_s] = u"Enterprise"_s;
    }
    answer.setBody(QJsonDocument(license).toJson(QJsonDocument::Compact));
}

void asClientConfigOf(const Release &release, bool hasSession, const std::map<QString, QString> &told,
                      int newestMigration, HttpAnswer &answer)
{
    if (release.isRecorded() && told.empty())
        return;
    QJsonObject config = QJsonDocument::fromJson(answer.body).object();
    if (!release.isRecorded()) {
        config.remove("DesktopLatestVersion"_L1);
        config.remove("DesktopMinVersion"_L1);
        config["ServiceEnvironment"_L1] = u"production"_s;
        if (release.isSince(11, 0))
            config["IsFipsEnabled"_L1] = u"false"_s;
        if (hasSession) {
            // Both are false without a licence whatever is configured.
            config["EnableCluster"_L1] = config["EnableMetrics"_L1] = u"true"_s;
            config["SchemaVersion"_L1] = QString::number(newestMigration);
        }
    }
    for (const auto &[key, value] : told) {
        if (config.contains(key)) // who has no session sees fewer
            config[key] = value;
    }
    answer.setBody(QJsonDocument(config).toJson(QJsonDocument::Compact));
}

QByteArray asMetricsOf(const Release &release, const QByteArray &text)
{
    if (release.isRecorded())
        return text;
    QByteArray kept;
    const QList<QByteArray> lines = text.split('\n');
    for (const QByteArray &line : lines) {
        // Current servers have a registry of their own, without what the libraries put into the default one.
        const QByteArray name = line.mid(line.startsWith('#') ? 7 : 0);
        const bool isPlain = name.startsWith("process_") || name.startsWith("imageproxy_") ||
                             name.startsWith("http_") || name.startsWith("promhttp_");
        if (!isPlain && !line.isEmpty())
            kept += line + '\n';
    }
    if (release.isSince(10, 11))
        kept += "# HELP go_sched_gomaxprocs_threads How many threads may run at once.\n"
                "# TYPE go_sched_gomaxprocs_threads gauge\ngo_sched_gomaxprocs_threads 2\n";
    const QByteArray engine = "# HELP mattermost_search_engine_status Whether the search engine is reachable.\n"
                              "# TYPE mattermost_search_engine_status gauge\nmattermost_search_engine_status 1\n";
    return release.isSince(11, 7) ? QByteArray(kept + engine) : kept;
}

} // namespace rollcall::demo
