// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandWatch.h"

#include "alerts/ClusterAlerts.h"
#include "cluster/ExtraSettings.h"
#include "cluster/PipedClusterFile.h"
#include "cluster/ProductProfile.h"
#include "commands/Command.h"
#include "health/wording/Wording.h"
#include "history/prometheus/PrometheusSource.h"
#include "trust/HostAgreement.h"
#include "trust/TrustPlan.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Joins all faults into one line, as the contract requires, and names the file only once.
Error asOneLine(const Error &error, const QString &file)
{
    QStringList lines = error.message.split(u'\n', Qt::SkipEmptyParts);
    for (qsizetype i = 1; i < lines.size(); ++i) {
        if (lines[i].startsWith(file % u':'))
            lines[i].remove(0, file.size() + 1);
    }
    return {error.code, lines.join(u"; "_s)};
}

} // namespace

Result<ClusterFile> loadCluster(const QString &path)
{
    Result<ClusterFile> file = loadClusterFileOrPipe(path);
    return file ? std::move(file) : asOneLine(file.error(), path);
}

Result<std::unique_ptr<CommandWatch>> CommandWatch::make(const Invocation &invocation, Watch::Options options)
{
    std::unique_ptr<CommandWatch> engine(new CommandWatch(invocation.clock));
    if (invocation.isDemo) {
        DemoCluster::Options demo{
            .product = invocation.product, .gossip = invocation.gossip, .clock = invocation.clock};
        if (!invocation.release.isEmpty())
            demo.version = invocation.release;
        engine->m_demo = std::make_unique<DemoCluster>(demo);
        if (const Result<void> injected = engine->m_demo->injectAll(invocation.faults); !injected)
            return injected.error();
        const Result<void> started = engine->m_demo->start();
        if (!started.ok())
            return started.error();
    }
    Result<ClusterFile> file = engine->m_demo ? ClusterFile::parse(engine->m_demo->clusterFile(), u"built-in cluster"_s)
                               : invocation.discovered ? Result<ClusterFile>(*invocation.discovered)
                                                       : loadCluster(invocation.file);
    if (!file.ok())
        return file.error();
    if (invocation.timeout) {
        file.value().timeout = *invocation.timeout;
        for (Node &node : file.value().nodes)
            node.timeout.reset();
    }
    engine->m_path = invocation.file;
    if (engine->m_demo || invocation.trusts)
        engine->m_agreements.agreeForThisRun(agreementsFor(file.value()));
    if (invocation.trusts)
        engine->m_agreements.agreeForThisRun(hostAgreementsFor(file.value()));
    if (const auto &recorder = file.value().extras->recorder; recorder && invocation.trusts)
        engine->m_agreements.agreeForThisRun({agreementOn(*recorder)});
    options.agreements = &engine->m_agreements;
    options.retries = invocation.retries;
    options.seed = invocation.clock ? 1 : options.seed; // virtual time is meant to repeat
    options.isBuiltIn = options.isBuiltIn || invocation.isDemo;
    engine->m_stores = std::make_unique<CommandStores>(invocation.file);
    if (!invocation.http)
        engine->m_ownHttp = HttpClient::make(engine->m_clock, file.value().targetCount());
    engine->m_http = invocation.http ? invocation.http : engine->m_ownHttp.get();
    engine->m_watch = std::make_unique<Watch>(std::move(file).value(), engine->m_clock, *engine->m_http,
                                              engine->m_stores->all(), options);
    return engine;
}

Result<std::unique_ptr<CommandWatch>> CommandWatch::makeRound(const Invocation &invocation, Watch::Options options)
{
    options.isOneRound = true;
    return make(invocation, std::move(options));
}

std::vector<Agreement> CommandWatch::awaited(bool isForLogs) const
{
    std::vector<Agreement> awaited = agreementsFor(m_watch->file());
    std::erase_if(awaited, [this](const Agreement &agreement) { return m_agreements.covers(agreement); });
    if (isForLogs)
        std::ranges::copy(awaitedHostAgreements(m_watch->file(), m_agreements), std::back_inserter(awaited));
    return awaited;
}

std::unique_ptr<ClusterAlerts> CommandWatch::sendAlerts(Output &errors, ClusterHistory *history, bool isRecorder)
{
    auto made =
        std::make_unique<ClusterAlerts>(alertMeans(), m_watch->incidents(), m_path, history,
                                        isRecorder ? ClusterAlerts::Role::Recorder : ClusterAlerts::Role::Command);
    ClusterAlerts *alerts = made.get();
    QObject::connect(m_watch.get(), &Watch::stateChanged, alerts, [this, alerts] { alerts->take(m_watch->state()); });
    QObject::connect(alerts, &ClusterAlerts::troublesChanged, alerts,
                     [alerts, &errors, printed = QStringList()]() mutable {
                         for (const QString &trouble : alerts->troubles()) {
                             if (!printed.contains(trouble))
                                 complain(errors, trouble);
                         }
                         printed = alerts->troubles();
                         if (printed.isEmpty())
                             complain(errors, u"the alert channels work again"_s);
                     });
    return made;
}

QStringList CommandWatch::problems() const
{
    QStringList lines = m_watch->problems();
    if (const QString trouble = m_watch->prometheus().trouble(); !trouble.isEmpty())
        lines.append(m_watch->withoutSecrets(trouble));
    if (m_watch->awaitedAgreements().empty())
        return lines;
    if (!m_agreements.trouble().isEmpty())
        lines.append(m_agreements.trouble());
    lines.append(
        u"not everything in %1 may be sent yet; to see what would go where, and to agree: rollcall trust %1"_s.arg(
            Wording::plain(m_path, 400)));
    return lines;
}

Milliseconds CommandWatch::longestRound() const
{
    return timeForRound(m_watch->file()) + 800ms;
}

TimePoint CommandWatch::startRound(std::function<void()> overdue)
{
    // Slightly after the round's own deadline, so that its results are published first.
    const TimePoint deadline = m_clock.now() + longestRound() + 100ms;
    m_limit = m_clock.makeTimer(std::move(overdue));
    m_limit->startAt(deadline);
    m_watch->start();
    return deadline;
}

} // namespace rollcall
