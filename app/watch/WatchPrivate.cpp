// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/WatchPrivate.h"

#include "cluster/ExtraSettings.h"
#include "cluster/Pods.h"
#include "cluster/ProductProfile.h"
#include "trust/Agreements.h"
#include "watch/ContainerDatabase.h"
#include "watch/FormerProbes.h"

#include <QPointer>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

// How long to wait for a store that asks the user first (a locked keychain).
constexpr Milliseconds LongestWaitForSecrets{2000};
// A check must end within 2 × timeout + retryAfter + 1 s. This reserves time for the start and the report.
constexpr Milliseconds RoundMargin{800};

} // namespace

Watch::Private::Private(Watch &owner, ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets,
                        Options options)
    : m_owner(owner),
      m_clock(clock),
      m_http(http, *m_refusedPasswords),
      m_stores(secrets),
      m_options(std::move(options)),
      m_ownSockets(m_options.sockets ? nullptr : WebSocketClient::make(clock)),
      m_sockets(m_options.sockets ? *m_options.sockets : *m_ownSockets),
      m_file(std::make_shared<const ClusterFile>(withPods(std::move(file), {}))),
      m_startedAt(clock.utc()),
      m_snapshots(m_file, clock, m_options, m_targets,
                  {.moment = [this] { return moment(); },
                   .rulesRan = [this] { takeRechecks(); },
                   .published = [this] { published(); }}),
      m_inbox(clock, m_redaction, m_snapshots, m_options.parsesInPlace,
              {.admit = [this](Answer &answer) { return admit(answer); },
               .take = [this](const Observation &seen, Answer &&answer) { take(seen, std::move(answer)); },
               .sliceTaken = [this] { sliceTaken(); }}),
      m_secretTimer(clock.makeTimer([this] {
          m_hasWaited = true;
          beginIfReady();
      })),
      m_sweepTimer(clock.makeTimer([this] { endFirstSweep(); }))
{
    makeTargets();
    m_snapshots.makeFirstState();
}

// --- Startup

void Watch::Private::start()
{
    if (m_phase != Phase::NotStarted)
        return;
    m_startedAt = m_clock.utc();
    m_snapshots.readOngoingWork();
    m_snapshots.publish(m_snapshots.stateAtOnce(false));
    readSecrets();
}

/// Nobody should wait longer for the first result, whatever holds up a target: what is known then counts.
void Watch::Private::limitFirstSweep()
{
    const TimePoint end = m_clock.now() + timeForRound(*m_file) + RoundMargin;
    m_sweepTimer->startAt(end);
    if (m_options.isOneRound)
        m_hardEnd = end;
}

void Watch::Private::endFirstSweep()
{
    if (m_options.isOneRound)
        return finish();
    if (m_targets.areAllAsked())
        return;
    m_targets.markAllAsked();
    m_snapshots.refresh();
}

void Watch::Private::readSecrets()
{
    m_phase = Phase::ReadingSecrets;
    limitFirstSweep();
    if (m_options.agreements && !m_options.isBuiltIn)
        m_refusedPasswords->setFolder(RefusedPasswords::folderFor(*m_file, m_options.agreements->path()));
    m_secrets = std::make_unique<SecretGate>(m_file, m_options.agreements, m_stores, [this] { secretsProgressed(); });
    m_secrets->start();
    m_hasWaited = false;
    openTunnel();
    m_metricsWays.setFile(*m_file);
    if (m_file->kubernetes && !m_pods)
        m_pods.emplace(m_clock, m_http, *m_file, [this] {
            if (m_phase == Phase::Asking && !m_isPaused)
                m_followUps->askPrimary(m_file->workloadId());
        });
    if (m_pods)
        m_pods->allow(m_secrets->agreedApiServer());
    if (!m_secrets->isComplete() || !m_metricsWays.isSettled())
        m_secretTimer->startAt(m_clock.now() + std::min(LongestWaitForSecrets, m_file->timeout));
    beginIfReady();
}

void Watch::Private::openTunnel()
{
    if (m_tunnel && m_tunnelHost == m_file->jumpHost)
        return;
    m_tunnel.reset();
    m_tunnelHost = m_file->jumpHost;
    if (m_tunnelHost.isEmpty())
        return;
    SshTunnel::Options options;
    options.program = m_options.sshProgram;
    m_tunnel = std::make_unique<SshTunnel>(m_clock, m_tunnelHost, std::move(options));
    connect(m_tunnel.get(), &SshTunnel::stateChanged, m_tunnel.get(), [this] { tunnelChanged(); });
    m_tunnel->start();
}

void Watch::Private::tunnelChanged()
{
    m_snapshots.builder().invalidate(); // problems() may have changed
    if (m_phase == Phase::ReadingSecrets) {
        beginIfReady();
    } else if (m_phase == Phase::Asking) {
        makeProbes(); // the route has changed
        if (m_tunnel->state() == SshTunnel::State::Ready)
            m_followUps->askFirstRound(true);
        m_snapshots.requestSnapshot();
    }
}

void Watch::Private::metricsWayChanged()
{
    if (m_phase != Phase::Asking)
        return beginIfReady();
    makeProbes(true);
    m_followUps->askFirstRound(true);
}

void Watch::Private::beginIfReady()
{
    const bool hasSecrets = (m_secrets->isComplete() && m_metricsWays.isSettled()) || m_hasWaited;
    const bool hasWay =
        !m_tunnel || m_tunnel->state() == SshTunnel::State::Ready || m_tunnel->state() == SshTunnel::State::Failed;
    // Checks the phase again, because a tunnel can fail while it is being opened.
    if (m_phase == Phase::ReadingSecrets && hasSecrets && hasWay)
        begin();
}

QString Watch::Private::proxyOf(const WatchedTarget &target) const
{
    if (target.settings.isPod())
        return m_pods->proxyUrl();
    if (!m_tunnel || target.settings.isProxy)
        return m_secrets->proxyTo(target.settings.url);
    const QString way = m_tunnel->proxyUrl();
    return way.isEmpty() ? SshTunnel::closedProxyUrl() : way;
}

void Watch::Private::secretsProgressed()
{
    if (!m_secrets->isComplete())
        return;
    if (m_phase == Phase::ReadingSecrets) {
        beginIfReady();
    } else if (m_phase == Phase::Asking && !m_options.isOneRound) {
        makeProbes();
        m_snapshots.refresh();
    }
}

std::vector<TargetId> Watch::Private::makeTargets()
{
    m_redaction.setFile(*m_file);
    if (m_followUps)
        m_followUps->targetsChanged();
    m_http.expectTargets(m_file->targetCount());
    return m_targets.setFile(*m_file);
}

void Watch::Private::begin()
{
    m_secretTimer->stop();
    m_phase = Phase::Asking;
    const bool isReload = m_scheduler != nullptr;
    if (!isReload) {
        Scheduler::Options options;
        options.seed = m_options.seed;
        options.batch = m_options.batch;
        options.recordsLateness = m_options.recordsLateness;
        options.woke = [this] { resumeAfterSuspend(); };
        const auto count = static_cast<int>(m_targets.size());
        if (m_options.isOneRound) {
            // Run all probes of all nodes at once, within the limit on file descriptors.
            options.maxInFlightPerTarget = 64;
            options.maxInFlight = 1024;
        } else {
            options.maxInFlight = std::clamp(count, options.maxInFlight, 2048);
        }
        m_scheduler = Scheduler::make(m_clock, m_http, m_sockets, options, [this](Answer &&answer) {
            if (const Secret *token = m_targets.newSession(*answer.spec))
                m_redaction.learnSession(*token);
            m_inbox.receive(std::move(answer));
        });
        m_followUps.emplace(m_clock, m_options, m_targets, m_snapshots, *m_scheduler);
    }
    makeProbes();
    if (m_options.isOneRound) {
        m_followUps->askFirstRound(true);
        m_inbox.wake(); // there may be nothing to wait for
    } else {
        if (isReload)
            m_followUps->askFirstRound(false); // new nodes may have taken the schedule slots of old ones
        m_scheduler->start();
        if (m_isPaused)
            m_scheduler->pause();
        m_snapshots.refresh();
    }
    Q_EMIT m_owner.begun();
}

std::vector<CollectRequest> Watch::Private::collection()
{
    std::vector<CollectRequest> all;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        for (CollectRequest &request : m_secrets->collection(TargetId{static_cast<int>(i)}, proxyOf(m_targets[i]))) {
            request.spec = m_metricsWays.routed(m_targets[i].settings, request.spec);
            m_redaction.learn(*request.spec);
            all.push_back(std::move(request));
        }
    }
    if (m_pods)
        std::ranges::move(m_pods->collection(*m_file), std::back_inserter(all));
    return all;
}

void Watch::Private::makeProbes(bool keepsSessions)
{
    m_snapshots.completeDraft();
    std::vector<ProbeSpecPtr> all;
    std::vector<ProbeSpecPtr> renewed;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        WatchedTarget &target = m_targets[i];
        std::vector<ProbeSpecPtr> former = std::exchange(target.formerSpecs, {});
        if (former.empty())
            former = std::move(target.specs);
        target.specs.clear();
        target.hasOnDemand = false;
        if (target.product) {
            const TargetId id{static_cast<int>(i)};
            const QString proxy = proxyOf(target);
            m_redaction.learn(m_secrets->known(id, proxy));
            for (ProbeSpecPtr &spec : m_secrets->probes(id, proxy)) {
                if (spec->target != id || (m_options.filter && !m_options.filter(*spec)))
                    continue;
                if (target.settings.isWorkload && spec->isPrimary)
                    spec = withSession(*spec, m_pods->session());
                else if (target.settings.isReadInContainer())
                    spec = withSession(*spec, containerStatusSession(m_hosts, m_clock, *m_file, id));
                else if (keepsSessions)
                    spec = withSessionsOf(spec, former);
                spec = m_metricsWays.routed(target.settings, spec);
                target.hasOnDemand |= target.isOnDemand(*spec);
                m_redaction.learn(*spec);
                all.push_back(spec);
                target.specs.push_back(std::move(spec));
            }
        }
        target.askedAt.assign(target.specs.size(), TimePoint::min());
        if (former.empty())
            continue;
        const FormerProbes before(std::move(former), target.specs, m_file->canary.has_value());
        m_snapshots.builder().evaluator().endProbes(TargetId{static_cast<int>(i)},
                                                    [&before](const QString &probe) { return before.isEnded(probe); });
        renewed.insert(renewed.end(), before.renewed().begin(), before.renewed().end());
    }
    m_scheduler->setProbes(std::move(all));
    std::erase_if(renewed, [](const ProbeSpecPtr &spec) { return spec->interval == Milliseconds::zero(); });
    m_scheduler->probeNow(renewed);
    m_snapshots.betweenSnapshots([this] {
        if (m_phase == Phase::Asking)
            m_snapshots.tellMissingSecrets(*m_secrets);
    });
    startCanary();
    connectPrometheus();
}

// --- Public functions

void Watch::Private::setPaused(bool isPaused)
{
    if (m_isPaused == isPaused)
        return;
    m_isPaused = isPaused;
    if (m_phase == Phase::Asking) {
        if (isPaused) {
            m_scheduler->pause();
            m_inbox.dropAnswers();
        } else {
            m_scheduler->resume();
        }
        m_canary.setPaused(isPaused);
    }
    m_snapshots.refresh();
}

void Watch::Private::replaceFile(ClusterFile file, bool isNewBeginning)
{
    m_snapshots.flush();
    m_canary.stop(); // its results refer to the targets of the old file
    const auto old = std::exchange(m_file, std::make_shared<const ClusterFile>(std::move(file)));
    m_inbox.dropAnswers();
    const std::vector<TargetId> origins = makeTargets();
    if (!isNewBeginning)
        m_targets.markAllAsked();
    m_snapshots.setFile(m_file, origins);
}

void Watch::Private::followPods()
{
    const auto &known = m_snapshots.builder().facts()[m_file->workloadId().index()]->workload;
    const PodFollower::Change change = m_pods->take(known ? known->value : WorkloadFact(), *m_file);
    m_snapshots.expectOfPods(m_pods->works());
    if (m_options.isOneRound && !change.isFirst)
        return;
    if (change.hasOtherPods) {
        replaceFile(withPods(*m_file, m_pods->names()), change.isFirst || !m_targets.areAllAsked());
        const auto former =
            std::exchange(m_secrets, std::make_unique<SecretGate>(m_file, m_options.agreements, m_stores, nullptr));
        m_secrets->goOnFrom(*former);
        m_pods->allow(m_secrets->agreedApiServer());
        if (change.isFirst)
            limitFirstSweep();
        makeProbes(true);
        m_snapshots.refresh();
    }
    m_followUps->askFirstRound(change.isFirst && change.hasOtherPods, change.toAsk);
    m_followUps->askUnsentAgain();
}

void Watch::Private::setFile(ClusterFile file)
{
    if (m_pods && !m_pods->fits(file)) {
        m_pods.reset();
        m_snapshots.expectOfPods({});
    }
    replaceFile(withPods(std::move(file), m_pods ? m_pods->names() : QStringList()), true);
    if (m_phase == Phase::Asking || m_phase == Phase::ReadingSecrets)
        readSecrets();
    m_snapshots.refresh();
}

QStringList Watch::Private::problems() const
{
    QStringList lines;
    if (m_secrets && m_phase != Phase::ReadingSecrets)
        lines += m_secrets->problems();
    if (m_tunnel && m_tunnel->state() == SshTunnel::State::Failed)
        lines.append(u"jumpHost: %1"_s.arg(m_tunnel->failureText()));
    if (const ClusterStatePtr state = m_owner.state(); state->file->hasProxy() && !state->targets.empty()) {
        if (const QString why = state->target(state->file->proxyId()).facts.proxy.orEmpty().reason; !why.isEmpty())
            lines.append(u"ssh.proxy: not everything could be read: "_s + why);
    }
    const std::shared_ptr<const ClusterFile> &asked = m_secrets ? m_secrets->askedFile() : m_file;
    if (m_remarksOf != asked) { // cached, because they cover all nodes and are needed for each snapshot
        m_remarks = remarks(*asked);
        m_remarksOf = asked;
    }
    return lines + m_remarks;
}

// --- The end of a single round

void Watch::Private::maybeFinish()
{
    const auto isQuiet = [this] { return m_scheduler->isQuiet() && m_inbox.isIdle() && !m_canary.isBusy(); };
    if (!m_options.isOneRound || m_phase != Phase::Asking || !isQuiet())
        return;
    askWanted(true);
    if (!isQuiet())
        return;
    // Only now: before every target has answered, member lists may seem to differ.
    m_snapshots.builder().evaluate(m_clock.now(), m_clock.utc());
    takeRechecks();
    askWanted(true); // the rules may have found something to ask for
    if (m_scheduler->isIdle() && !m_owner.awaitsSettings())
        finish();
}

void Watch::Private::finish()
{
    if (m_phase == Phase::Finished)
        return;
    m_phase = Phase::Finished;
    m_sweepTimer->stop();
    m_secretTimer->stop();
    if (m_scheduler)
        m_scheduler->pause();
    m_canary.stop();
    if (m_followUps)
        m_followUps->endRound(m_clock.now() >= m_hardEnd);
    m_snapshots.endRound();
    const QPointer<Watch> owner(&m_owner);
    Q_EMIT owner->stateChanged();
    if (owner)
        Q_EMIT owner->finished();
}

// --- Answers

/// A request can only say that the tunnel is closed; ssh said why.
void Watch::Private::explainTunnel(Answer &answer) const
{
    if (!m_tunnel || m_tunnel->failureText().isEmpty() || m_targets[answer.spec->target.index()].settings.isProxy)
        return;
    std::visit(
        [this](auto &result) {
            if (result.failure == NetFailure::ProxyFailed)
                result.detail = m_tunnel->failureText();
        },
        answer.result);
}

const Product *Watch::Private::admit(Answer &answer)
{
    const std::size_t index = answer.spec->target.index();
    // The request may be from before a change of the file, and its target may have changed since.
    if (m_phase != Phase::Asking || index >= m_targets.size() || m_targets[index].placeOf(answer.spec) < 0)
        return nullptr;
    if (m_targets[index].settings.isPod())
        m_pods->explain(answer);
    else
        explainTunnel(answer);
    m_metricsWays.notice(m_targets[index].settings, answer);
    return m_targets[index].product;
}

void Watch::Private::take(const Observation &observation, Answer &&answer)
{
    if (m_phase != Phase::Asking)
        return;
    m_followUps->observe(observation, answer);
    WatchedTarget &target = m_targets[observation.spec->target.index()];
    m_hasPodNews = m_hasPodNews || target.settings.isWorkload;
    if (m_options.history)
        m_options.history->answered(answer, observation, target.settings.name);
    target.answers.keep(std::move(answer), RecentAnswers::longestBody(m_targets.size()));
}

void Watch::Private::sliceTaken()
{
    takeRechecks();
    if (std::exchange(m_hasPodNews, false) && m_pods && m_phase == Phase::Asking)
        followPods();
    askWanted(false);
    m_snapshots.requestSnapshot();
    if (m_options.isOneRound)
        Q_EMIT m_owner.answered();
    maybeFinish();
}

void Watch::Private::takeRechecks()
{
    const std::vector<Recheck> rechecks = m_snapshots.builder().evaluator().takeRechecks();
    if (m_phase == Phase::Asking)
        m_followUps->askAgain(rechecks, m_hardEnd);
}

void Watch::Private::askWanted(bool isOfAll)
{
    if (m_phase != Phase::Asking || m_isPaused)
        return;
    m_followUps->askWanted(*m_file, isOfAll);
    if (m_followUps->hasMoreToLookAt())
        m_inbox.wake();
}

void Watch::Private::published()
{
    if (m_inbox.hasWaiting() || (m_followUps && m_followUps->hasMoreToLookAt()))
        m_inbox.wake();
    Q_EMIT m_owner.stateChanged();
}

ClusterMoment Watch::Private::moment() const
{
    return {.file = m_file,
            .isPaused = m_isPaused,
            .isFirstSweep = !m_targets.areAllAsked(),
            .plannedWork = m_snapshots.builder().evaluator().plannedWork(),
            .at = m_clock.now(),
            .startedAt = m_startedAt,
            .utc = m_clock.utc()};
}

// --- What runs beside the probes

void Watch::Private::retryLogins()
{
    if (m_phase != Phase::Asking)
        return;
    if (m_tunnel)
        m_tunnel->retry();
    if (m_refusedPasswords->forget())
        readSecrets(); // the password may have been corrected; new probes and a new canary follow
}

void Watch::Private::resumeAfterSuspend()
{
    m_inbox.dropAnswers();
    m_snapshots.completeDraft();
    m_snapshots.builder().evaluator().forgetFailures();
    if (m_phase == Phase::Asking)
        startCanary();
    if (m_tunnel) {
        // The connection did not survive the suspension, and ssh would take almost a minute to notice.
        m_tunnel->stop();
        m_tunnel->start();
    }
    m_metricsWays.reopen();
    m_snapshots.refresh();
}

/// Restarts the canary, because its connections may predate a suspension or use an outdated route.
void Watch::Private::startCanary()
{
    if (!m_file->canary || m_file->nodes.empty() || m_options.filter || !m_secrets->canaryMayRun())
        return;
    std::vector<Credentials> credentials;
    std::vector<const Product *> products;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        credentials.push_back(m_secrets->canaryCredentials(TargetId{static_cast<int>(i)}, proxyOf(m_targets[i])));
        const Product *product = m_targets[i].product;
        if (product && !std::ranges::contains(products, product))
            products.push_back(product);
    }
    const auto observed = [this](const Observation &seen) {
        if (m_phase != Phase::Asking)
            return;
        Observation observation = seen;
        if (m_pods)
            m_pods->explain(observation, m_targets[seen.spec->target.index()].settings);
        m_redaction.hideIn(observation);
        m_snapshots.betweenSnapshots([this, observation, generation = m_inbox.generation()] {
            if (generation != m_inbox.generation())
                return;
            m_snapshots.builder().observe(observation);
            if (m_options.history)
                m_options.history->observed(observation, m_clock.utc(), m_file->targetName(observation.spec->target));
            m_snapshots.requestSnapshot();
        });
    };
    const auto takesPart = [this](TargetId id) {
        const TargetFacts &facts = *m_snapshots.builder().facts()[id.index()];
        // A single round does not wait for the first answers; a node that does not respond to the canary is left out.
        const bool isUnasked = m_options.isOneRound && facts.reachability.kind == Reachability::Kind::Unknown;
        return (isUnasked || facts.reachability.isLive()) && m_targets[id.index()].acceptsCanary(facts, m_clock.now());
    };
    m_canary.start(products, {.file = m_file,
                              .clock = m_clock,
                              .http = m_http,
                              .sockets = m_sockets,
                              .credentials = std::move(credentials),
                              .observed = observed,
                              .learnt = [this](const Secret &token) { m_redaction.learnSession(token); },
                              .takesPart = takesPart,
                              .isOneRound = m_options.isOneRound,
                              .retries = m_options.retries,
                              .endBy = m_hardEnd,
                              .finished = [this] { m_inbox.wake(); },
                              .refusedPasswords = m_refusedPasswords});
    m_canary.setPaused(m_isPaused);
}

void Watch::Private::connectPrometheus()
{
    if (!m_file->extras->prometheus)
        return m_prometheus.configure(m_file, Error{});
    WatchedTarget server; // reached like a node
    server.settings.url = m_file->extras->prometheus->url;
    const Result<HttpRequest> access = m_secrets->prometheusAccess(proxyOf(server));
    if (access)
        m_redaction.learnAccess(access.value());
    m_prometheus.configure(m_file, access);
}

} // namespace rollcall
