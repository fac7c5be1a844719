// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/mattermost/Mattermost.h"

#include "base/JsonReading.h"

namespace rollcall::mattermost {

using namespace Qt::StringLiterals;

std::vector<ProbeSpecPtr> makeJobProbes(const probes::Target &target)
{
    std::vector<ProbeSpecPtr> specs;
    if (target.id.value >= 3 || !target.credentials.token)
        return specs;
    // By type, because the list of all jobs writes warnings to the server's log. These are all that the API shows,
    // but for product_notices, which fails every hour on a server without internet access.
    for (const QByteArray type :
         {"migrations", "ldap_sync", "data_retention", "message_export", "elasticsearch_post_indexing",
          "elasticsearch_post_aggregation", "plugins", "expiry_notify", "active_users", "import_process",
          "import_delete", "export_process", "export_delete", "extract_content", "mobile_session_metadata",
          "access_control_sync", "cloud"}) {
        const QByteArray id = "jobs." + type;
        const QByteArray path = "/api/v4/jobs/type/" + type;
        const probes::Question question = target.get({.id = id.constData(),
                                                      .topic = int(Topic::Jobs),
                                                      .path = path.constData(),
                                                      .query = "per_page=3",
                                                      .isOnDemand = true});
        question.http->secretHeaders.emplace_back("Authorization",
                                                  Secret("Bearer " + target.credentials.token->reveal()));
        specs.push_back(question.spec);
    }
    return specs;
}

Reading readJobs(const QByteArray &body)
{
    const Result<QJsonValue> list = json::parse(body.trimmed() == "null" ? QByteArray("[]") : body);
    if (!list || !list.value().isArray())
        return Reading::malformed(u"expected a list of jobs"_s);
    JobFact latest;
    for (const QJsonValue row : list.value().toArray()) {
        const auto time = [&row](QStringView key) { return qint64(std::clamp(row[key].toDouble(), 0.0, 1e14)); };
        const qint64 begun = std::max(time(u"create_at"), time(u"start_at"));
        const JobFact job{row[u"type"].toString(),
                          row[u"status"].toString(),
                          row[u"data"][u"error"].toString().left(2000),
                          row[u"progress"].toDouble(),
                          begun,
                          std::max(begun, time(u"last_activity_at"))};
        if (job.begun > latest.begun)
            latest = job;
    }
    return {Outcome::Kind::Answered, {}, {latest}};
}

} // namespace rollcall::mattermost
