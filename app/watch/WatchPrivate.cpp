// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/WatchPrivate.h"

#include "net/SystemProxy.h"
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

Evaluator::Options evaluatorOptions(const Watch::Options &options)
{
    return {.attempts = options.retries ? 2 : 1, .confirmViews = options.retries, .isOneRound = options.isOneRound};
}

} // namespace

Watch::Private::Private(Watch &owner, ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets,
                        Options options)
    : m_owner(owner),
      m_clock(clock),
      m_http(http),
      m_stores(secrets),
      m_options(std::move(options)),
      m_ownSockets(m_options.sockets ? nullptr : WebSocketClient::make(clock)),
      m_sockets(m_options.sockets ? *m_options.sockets : *m_ownSockets),
      m_file(std::make_shared<const ClusterFile>(std::move(file))),
      m_startedAt(clock.utc()),
      m_snapshots(std::make_unique<SnapshotBuilder>(m_file, evaluatorOptions(m_options))),
      m_canary(clock, http, m_sockets),
      m_inboxTimer(clock.makeTimer([this] { drainInbox(); })),
      m_snapshotTimer(clock.makeTimer([this] { makeSnapshot(); })),
      m_secretTimer(clock.makeTimer([this] {
          m_hasWaited = true;
          beginIfReady();
      })),
      m_endTimer(clock.makeTimer([this] { finish(); })),
      m_sweepTimer(clock.makeTimer([this] { endFirstSweep(); })),
      m_snapshotGap(m_options.shortestSnapshot)
{
    makeTargets();
    m_state = stateAtOnce();
}

Watch::Private::~Private()
{
    if (m_pool) {
        m_pool->clear();
        m_pool->waitForDone();
    }
}

// --- Startup

void Watch::Private::start()
{
    if (m_phase != Phase::NotStarted)
        return;
    m_startedAt = m_clock.utc();
    readOngoingWork();
    publish(m_snapshots->state(moment(), m_options.isOneRound));
    if (m_options.isOneRound) {
        m_hardEnd = m_clock.now() + longestRound();
        m_endTimer->startAt(m_hardEnd);
    }
    readSecrets();
}

/// Nobody should wait longer for the first result, whatever holds up a target: what is known then counts.
void Watch::Private::endFirstSweep()
{
    for (Target &target : m_targets)
        target.isAsked = true;
    if (std::exchange(m_unasked, 0) == 0)
        return;
    m_snapshots->invalidate();
    requestSnapshot();
}

Milliseconds Watch::Private::longestRound() const
{
    return 2 * longestTimeout() + m_file->retryAfter + RoundMargin;
}

Milliseconds Watch::Private::longestTimeout() const
{
    Milliseconds longest = m_file->timeout;
    for (const Target &target : m_targets)
        longest = std::max(longest, target.settings.timeout);
    return longest;
}

void Watch::Private::readSecrets()
{
    m_phase = Phase::ReadingSecrets;
    if (!m_options.isOneRound)
        m_sweepTimer->startAt(m_clock.now() + longestRound());
    m_secrets = std::make_unique<SecretGate>(m_file, m_options.agreements, m_stores, [this] { secretsProgressed(); });
    m_secrets->start();
    m_hasWaited = false;
    openTunnel();
    if (!m_secrets->isComplete())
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
    m_snapshots->invalidate(); // problems() may have changed
    if (m_phase == Phase::ReadingSecrets) {
        beginIfReady();
    } else if (m_phase == Phase::Asking) {
        makeProbes(); // the route has changed
        if (m_tunnel->state() == SshTunnel::State::Ready)
            askFirstRound(true);
        requestSnapshot();
    }
}

void Watch::Private::beginIfReady()
{
    const bool hasSecrets = m_secrets->isComplete() || m_hasWaited;
    const bool hasWay =
        !m_tunnel || m_tunnel->state() == SshTunnel::State::Ready || m_tunnel->state() == SshTunnel::State::Failed;
    // Checks the phase again, because a tunnel can fail while it is being opened.
    if (m_phase == Phase::ReadingSecrets && hasSecrets && hasWay)
        begin();
}

QString Watch::Private::proxyOf(const Target &target) const
{
    if (!m_tunnel || target.settings.isProxy)
        return proxyFor(target.settings.url, m_file->httpProxy);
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
        m_snapshots->invalidate();
        requestSnapshot();
    }
}

void Watch::Private::makeTargets()
{
    std::vector<Target> targets(static_cast<std::size_t>(m_file->targetCount()));
    m_unasked = 0;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        targets[i].settings = m_file->settings(TargetId{static_cast<int>(i)});
        targets[i].product = productNamed(targets[i].settings.product);
        targets[i].isAsked = targets[i].product == nullptr;
        if (!targets[i].isAsked)
            ++m_unasked;
    }
    m_targets = std::move(targets);
    m_redaction.setFile(*m_file);
    m_concerned.clear();
    m_http.expectTargets(m_file->targetCount());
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
        m_scheduler = Scheduler::make(m_clock, m_http, m_sockets, options,
                                      [this](Answer &&answer) { receive(std::move(answer)); });
    }
    makeProbes();
    if (m_options.isOneRound) {
        askFirstRound(true);
        m_inboxTimer->startAt(m_clock.now()); // there may be nothing to wait for
    } else {
        if (isReload)
            askFirstRound(false); // new nodes may have taken the schedule slots of old ones
        m_scheduler->start();
        if (m_isPaused)
            m_scheduler->pause();
        m_snapshots->invalidate();
        requestSnapshot();
    }
    Q_EMIT m_owner.begun();
}

std::vector<CollectRequest> Watch::Private::collection()
{
    std::vector<CollectRequest> all;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        for (CollectRequest &request : m_secrets->collection(TargetId{static_cast<int>(i)}, proxyOf(m_targets[i]))) {
            m_redaction.learn(*request.spec);
            all.push_back(std::move(request));
        }
    }
    return all;
}

void Watch::Private::makeProbes()
{
    completeDraft();
    std::vector<ProbeSpecPtr> all;
    std::vector<ProbeSpecPtr> renewed;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        Target &target = m_targets[i];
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
                target.hasOnDemand |= isOnDemand(*spec, target);
                m_redaction.learn(*spec);
                all.push_back(spec);
                target.specs.push_back(std::move(spec));
            }
        }
        target.askedAt.assign(target.specs.size(), TimePoint::min());
        if (former.empty())
            continue;
        const FormerProbes before(std::move(former), target.specs, m_file->canary.has_value());
        m_snapshots->evaluator().endProbes(TargetId{static_cast<int>(i)},
                                           [&before](const QString &probe) { return before.isEnded(probe); });
        renewed.insert(renewed.end(), before.renewed().begin(), before.renewed().end());
    }
    m_scheduler->setProbes(std::move(all));
    std::erase_if(renewed, [](const ProbeSpecPtr &spec) { return spec->interval == Milliseconds::zero(); });
    m_scheduler->probeNow(renewed);
    betweenSnapshots([this] {
        if (m_phase == Phase::Asking)
            tellMissingSecrets();
    });
    startCanary();
    connectPrometheus();
}

bool Watch::Private::isOnDemand(const ProbeSpec &spec, const Target &target)
{
    return spec.interval == Milliseconds::zero() || spec.interval > target.settings.interval;
}

/// Runs all scheduled probes once, for all targets or only for those without a result.
void Watch::Private::askFirstRound(bool isOfAll)
{
    std::vector<ProbeSpecPtr> round;
    for (Target &target : m_targets) {
        if (target.isAsked && !isOfAll)
            continue;
        for (std::size_t i = 0; i < target.specs.size(); ++i) {
            const ProbeSpecPtr &spec = target.specs[i];
            const bool isOnDemand = spec->interval == Milliseconds::zero() &&
                                    !(m_options.isOneRound && m_options.alsoAsked.contains(spec->id));
            // A single round asks for the node's health plainly, too: if the thorough question hangs, there would be no
            // time left to find out whether the node does.
            const bool isReplaced = spec->isReplacedInCheck && !(m_options.isOneRound && spec->isPrimary);
            if (isReplaced || isOnDemand)
                continue;
            target.askedAt[i] = m_clock.now();
            round.push_back(spec);
        }
    }
    m_scheduler->probeNow(round);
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
            dropAnswers();
        } else {
            m_scheduler->resume();
        }
        m_canary.setPaused(isPaused);
    }
    m_snapshots->invalidate();
    requestSnapshot();
}

void Watch::Private::probeNow(TargetId id)
{
    if (m_phase != Phase::Asking)
        return;
    std::vector<ProbeSpecPtr> probes;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        if (id.isValid() && id.index() != i)
            continue;
        Target &target = m_targets[i];
        probes.insert(probes.end(), target.specs.begin(), target.specs.end());
        std::ranges::fill(target.askedAt, m_clock.now());
    }
    m_scheduler->probeNow(probes);
}

void Watch::Private::rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values)
{
    completeDraft();
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        if (m_targets[i].settings.isProxy || m_targets[i].settings.name != node)
            continue;
        m_snapshots->evaluator().rememberGoroutines(TargetId{static_cast<int>(i)}, values);
        m_targets[i].isPastNew = true;
    }
}

void Watch::Private::setFile(ClusterFile file)
{
    completeDraft();
    if (m_draft) // its rules have run, so a replay needs it
        publish(std::exchange(m_draft, std::nullopt)->state);
    m_canary.stop(); // its results refer to the targets of the old file
    const auto old = std::exchange(m_file, std::make_shared<const ClusterFile>(std::move(file)));
    std::vector<Target> oldTargets = std::move(m_targets);
    auto oldKeeper = std::exchange(m_snapshots, std::make_unique<SnapshotBuilder>(m_file, evaluatorOptions(m_options)));
    dropAnswers();
    makeTargets();
    m_pastsTold = -1;
    // State is kept only if name and address match: another machine under an old name starts from scratch.
    std::vector<TargetId> origins(m_targets.size());
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        const TargetSettings &settings = m_targets[i].settings;
        const auto same = std::ranges::find_if(oldTargets, [&](const Target &target) {
            return target.settings.isProxy == settings.isProxy && target.settings.name == settings.name &&
                   target.settings.url == settings.url && target.settings.product == settings.product;
        });
        if (same == oldTargets.end())
            continue;
        origins[i] = TargetId{static_cast<int>(same - oldTargets.begin())};
        m_targets[i].answers = std::move(same->answers);
        m_targets[i].formerSpecs = same->formerSpecs.empty() ? std::move(same->specs) : std::move(same->formerSpecs);
        if (same->isAsked && !m_targets[i].isAsked) {
            m_targets[i].isAsked = true;
            --m_unasked;
        }
    }
    m_snapshots->evaluator().adopt(oldKeeper->evaluator(), origins);
    m_snapshotTimer->stop();
    publish(stateAtOnce());
    if (m_phase == Phase::Asking || m_phase == Phase::ReadingSecrets)
        readSecrets();
    m_snapshots->invalidate();
    requestSnapshot();
}

void Watch::Private::agreementsChanged()
{
    if (m_phase == Phase::Asking || m_phase == Phase::ReadingSecrets)
        readSecrets();
}

std::vector<Agreement> Watch::Private::awaitedAgreements() const
{
    return m_secrets ? m_secrets->awaited() : std::vector<Agreement>{};
}

QStringList Watch::Private::problems() const
{
    QStringList lines;
    if (m_secrets && m_phase != Phase::ReadingSecrets)
        lines += m_secrets->problems();
    if (m_tunnel && m_tunnel->state() == SshTunnel::State::Failed)
        lines.append(u"jumpHost: %1"_s.arg(m_tunnel->failureText()));
    const std::shared_ptr<const ClusterFile> &asked = m_secrets ? m_secrets->askedFile() : m_file;
    if (m_remarksOf != asked) { // cached, because they cover all nodes and are needed for each snapshot
        m_remarks = remarks(*asked);
        m_remarksOf = asked;
    }
    lines += m_remarks;
    return lines;
}

std::vector<ShownAnswer> Watch::Private::lastAnswers(TargetId target) const
{
    if (!target.isValid() || target.index() >= m_targets.size())
        return {};
    return m_targets[target.index()].answers.newestFirst();
}

std::vector<Milliseconds> Watch::Private::takeLateness()
{
    return m_scheduler ? m_scheduler->takeLateness() : std::vector<Milliseconds>{};
}

// --- The end of a single round

void Watch::Private::maybeFinish()
{
    const auto isQuiet = [this] {
        return m_scheduler->isQuiet() && m_inboxBegin == m_inbox.size() && m_beingRead.empty() && !m_canary.isBusy();
    };
    if (!m_options.isOneRound || m_phase != Phase::Asking || !isQuiet())
        return;
    askWanted(true);
    if (!isQuiet())
        return;
    // Only now: before every target has answered, member lists may seem to differ.
    m_snapshots->evaluate(m_clock.now(), m_clock.utc(), false);
    takeRechecks();
    askWanted(true); // the rules may have found something to ask for
    if (m_scheduler->isIdle())
        finish();
}

void Watch::Private::finish()
{
    if (m_phase == Phase::Finished)
        return;
    m_phase = Phase::Finished;
    m_endTimer->stop();
    m_secretTimer->stop();
    if (m_scheduler)
        m_scheduler->pause();
    m_canary.stop();
    publish(stateAtOnce());
    const QPointer<Watch> owner(&m_owner);
    Q_EMIT owner->stateChanged();
    if (owner)
        Q_EMIT owner->finished();
}

} // namespace rollcall
