// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/Common.h"
#include "products/mattermost/Mattermost.h"

using namespace Qt::StringLiterals;

namespace rollcall::mattermost {

Observation readPage(const Answer &answer)
{
    Observation observation = common::begin(answer);
    const HttpResult *http = answer.http();
    if (!http || !http->answered())
        return observation;
    // A server that is set to run without the web app answers with Go's plain 404. A redirect or a refusal may come
    // from a sign-on in front, and the ping tells of a proxy that reaches no node.
    const bool isFromNode = !http->header(VersionHeader).isEmpty();
    const bool isMissing =
        http->status == 404 && (isFromNode ? !http->body.startsWith('{') : common::looksLikeHtml(*http));
    const bool isUnreadable = http->status == 403 && isFromNode && http->body.startsWith("403 Forbidden");
    const bool isBroken = isMissing || isUnreadable || http->status == 500 || (http->status > 500 && isFromNode);
    if (!isBroken && (http->status != 200 || !common::looksLikeHtml(*http))) {
        observation.outcome.kind = Outcome::Kind::Absent;
        observation.outcome.detail = u"HTTP %1"_s.arg(http->status);
        return observation;
    }
    ExpectationFact fact;
    fact.name = u"page"_s;
    if (isBroken) {
        fact.level = ExpectationFact::Level::Critical;
        fact.expected = u"HTTP 200 and a web page"_s;
        fact.got = u"HTTP %1"_s.arg(http->status);
    }
    observation.facts.emplace_back(std::move(fact));
    return observation;
}

} // namespace rollcall::mattermost
