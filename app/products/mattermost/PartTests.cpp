// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "cluster/RuleSettings.h"
#include "health/model/PartKind.h"
#include "products/Common.h"
#include "products/mattermost/Mattermost.h"

using namespace Qt::StringLiterals;

namespace rollcall::mattermost {

std::vector<ProbeSpecPtr> makePartTests(const ClusterFile &file, const probes::Target &target)
{
    std::vector<ProbeSpecPtr> specs;
    for (const PartKind &part : partKinds()) {
        if (part.test.isEmpty() || !target.credentials.token || !file.rules->investigate)
            continue;
        const QByteArray id = part.testProbe().toUtf8();
        const QByteArray path = part.test.toUtf8();
        const probes::Question question =
            target.get({.id = id.constData(),
                        .topic = int(Topic::PartTest),
                        .path = path.constData(),
                        .isOnDemand = true,
                        .timeout = std::max<Milliseconds>(std::chrono::seconds(30), target.settings.timeout)});
        question.http->method = "POST";
        question.http->secretHeaders.emplace_back("Authorization",
                                                  Secret("Bearer " + target.credentials.token->reveal()));
        specs.push_back(question.spec);
    }
    return specs;
}

Observation readPartTest(const Answer &answer)
{
    Observation observation = common::begin(answer);
    const bool isLate = observation.outcome.failure == NetFailure::Timeout;
    // Its status and its time are the part's. They neither count against the node nor call for a second attempt.
    observation.outcome = {};
    observation.outcome.at = answer.at;
    observation.outcome.utc = answer.utc;
    const HttpResult *http = answer.http();
    const bool isFromNode = http && http->answered() && !http->header(VersionHeader).isEmpty();
    Component part{answer.spec->id.section(u'.', 1), isFromNode && http->status == 200,
                   isLate ? u"no answer in time"_s : QString()};
    const QString id = isFromNode ? errorId(http->body) : QString();
    // Hardened mode gives errors no id. 501 means that the part is switched off.
    if (isFromNode && http->status >= 400 && http->status != 501 &&
        (id.contains(part.name) || (id.isEmpty() && http->status == 500))) {
        const Result<QJsonValue> error = json::parse(http->body);
        const auto text = [&error](QStringView key) { return error ? error.value()[key].toString() : QString(); };
        part.message = QString(text(u"message") + u' ' + text(u"detailed_error")).simplified();
        if (part.message.isEmpty())
            part.message = u"HTTP %1"_s.arg(http->status);
    }
    if (part.ok || !part.message.isEmpty())
        observation.facts.emplace_back(ComponentsFact{{part}});
    else
        observation.outcome.kind = Outcome::Kind::Absent;
    return observation;
}

} // namespace rollcall::mattermost
