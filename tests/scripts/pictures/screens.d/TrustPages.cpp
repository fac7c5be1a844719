// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "screens.d/Stage.h"

#include "trust/Agreements.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// What the file from a mail would send.
std::vector<Agreement> wanted()
{
    const Destination stranger{
        .scheme = u"https"_s, .host = u"chat.example.net"_s, .port = 443, .httpProxy = u"system"_s};
    Destination other = stranger;
    other.host = u"app2.example.net"_s;
    other.connectTo = u"198.51.100.7:8443"_s;
    return {{Agreement::Kind::File, u"/home/mara/.ssh/id_ed25519"_s, stranger},
            {Agreement::Kind::Environment, u"AWS_SECRET_ACCESS_KEY"_s, stranger},
            {Agreement::Kind::Environment, u"AWS_SECRET_ACCESS_KEY"_s, other},
            {Agreement::Kind::Request, u"POST /api/v4/restart"_s, stranger}};
}

} // namespace

void trustPages(const MakeStage &make)
{
    auto stage = make();
    stage->prompts.confirms = false;
    stage->window();
    ClusterFixture fixture(u"staging"_s, 3, stage->clock);
    fixture.add(Code::SecretUntrusted, {0, 1},
                {.subject = {.name = u"AWS_SECRET_ACCESS_KEY"_s}, .answer = {.kind = u"env"_s}});
    const ClusterKey key = stage->clusters.add(std::move(fixture), u"/home/mara/Downloads/staging.json"_s);
    stage->clusters.requests[key] = {wanted(), Agreements().grouped(wanted()), false};
    stage->clusters.publish(key);
    stage->take(u"trust-declined"_s);
    if (stage->prompts.confirmations.empty())
        qFatal("nothing was asked");
    DialogPrompts().confirm(&stage->window(), stage->prompts.confirmations.front(), [] {});
    stage->takeDialog(u"trust"_s);
}

} // namespace rollcall::test
