// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/CanaryConnectionTest.h"

#include "base/PlainText.h"
#include "health/model/OwnRequests.h"
#include "products/Canary.h"
#include "trust/Agreements.h"
#include "trust/SecretGate.h"

#include <QTimer>

namespace rollcall {

struct CanaryConnectionTest::Private
{
    SetupMeans means;
    Agreements agreements;
    QString proxy;
    std::unique_ptr<WebSocketClient> sockets;
    std::unique_ptr<SecretGate> gate = {};
    std::unique_ptr<CanaryMonitor> canary = {};
    QString fault = {}; ///< the first
    bool hasBegun = false;
    bool hasArrived = false;
};

CanaryConnectionTest::CanaryConnectionTest(const SetupMeans &means, const ClusterFile &file, TargetId node,
                                           const JumpRoute &route)
    : d(new Private{means, means.agreements ? *means.agreements : Agreements(),
                    route.proxyTo(file.settings(node).url, file.httpProxy), WebSocketClient::make(means.clock)})
{
    auto alone = std::make_shared<ClusterFile>(file);
    alone->nodes = {file.nodes[node.index()]};
    alone->probes.clear();
    alone->publicUrl.clear();
    alone->database.servers.clear();
    d->gate = std::make_unique<SecretGate>(alone, &d->agreements, means.secrets, [this] { begin(); });
    d->gate->start();
    QTimer::singleShot(0, this, &CanaryConnectionTest::begin);
}

CanaryConnectionTest::~CanaryConnectionTest() = default;

void CanaryConnectionTest::begin()
{
    if (!d->gate->isComplete() || std::exchange(d->hasBegun, true))
        return;
    const auto &file = d->gate->askedFile();
    d->canary = productNamed(file->product)
                    ->canary({.file = file,
                              .clock = d->means.clock,
                              .http = d->means.http,
                              .sockets = *d->sockets,
                              .credentials = {d->gate->canaryCredentials(TargetId{0}, d->proxy)},
                              .observed = [this](const Observation &observation) { take(observation); },
                              .takesPart = [](TargetId) { return true; },
                              .isOneRound = true,
                              .endBy = d->means.clock.now() + 4 * file->timeout,
                              .finished = [this] { finish(); }});
    if (d->canary)
        return d->canary->start();
    d->fault = tr("Nothing was posted: the token is missing, or needs your consent");
    finish();
}

void CanaryConnectionTest::take(const Observation &observation)
{
    const Outcome &outcome = observation.outcome;
    QString got;
    for (const Fact &fact : observation.facts) {
        if (const auto *delivery = std::get_if<DeliveryFact>(&fact))
            d->hasArrived = std::ranges::count(delivery->deliveries, 0, &Delivery::lostInARow) > 0;
        else if (const auto *expectation = std::get_if<ExpectationFact>(&fact))
            got = expectation->got;
        else if (const auto *socket = std::get_if<WebsocketFact>(&fact))
            got = socket->detail;
        else if (const auto *parts = std::get_if<ComponentsFact>(&fact); parts && !parts->components.empty())
            got = parts->components.front().message;
    }
    if (!d->fault.isEmpty() || outcome.kind == Outcome::Kind::Absent ||
        observation.spec->id.startsWith(OwnRequestPrefix) || (outcome.answered() && got.isEmpty()))
        return;
    if (!outcome.permission.isEmpty())
        d->fault = tr("The account lacks the permission %1").arg(outcome.permission);
    else if (observation.spec->id == u"canary.channel" && outcome.status == 200)
        d->fault = tr("The account is in no team of that name");
    else if (observation.spec->id == u"canary.channel" && outcome.status == 404)
        d->fault = tr("The team has no channel of that name");
    else
        d->fault = tr("%1: %2").arg(observation.spec->endpoint, got.isEmpty() ? outcome.detail : got);
}

void CanaryConnectionTest::finish()
{
    if (d->fault.isEmpty() && d->hasArrived)
        m_report.add(ConnectionReport::Step::Post, tr("The message arrived"));
    else
        m_report.fail(ConnectionReport::Step::Post,
                      d->fault.isEmpty() ? tr("The message did not arrive") : plainText(d->fault, 400),
                      tr("Check the steps above, and that you can post a file in that channel yourself."));
    Q_EMIT finished();
}

} // namespace rollcall
