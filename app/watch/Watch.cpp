// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/Watch.h"

#include "health/wording/summary/Doubts.h"
#include "watch/LogTails.h"
#include "watch/WatchBundleSource.h"
#include "watch/WatchPrivate.h"
#include "watch/access/AccessLogReader.h"
#include "watch/inspection/GoroutineReader.h"
#include "watch/inspection/MachineReader.h"
#include "watch/inspection/ProxyReader.h"
#include "watch/inspection/SettingsReader.h"

namespace rollcall {

Watch::Watch(ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets, const Options &options,
             QObject *parent)
    : QObject(parent),
      d(std::make_unique<Private>(*this, std::move(file), clock, http, secrets, options)),
      m_readers(std::make_unique<ReaderRunner>(*this, clock, options, [this](const QString &target, const Fact &fact) {
          d->m_snapshots.tellRead({{target, fact}});
      }))
{
    addReaders(options);
    connect(this, &Watch::begun, m_readers.get(), [this] {
        for (WatchReader *reader : std::initializer_list<WatchReader *>{m_settingsFiles, m_accessLog}) {
            if (reader)
                m_readers->readNow(*reader);
        }
    });
}

void Watch::addReaders(const Options &options)
{
    m_logs = &m_readers->add<LogTails>(options, std::bind_front(&SnapshotPublisher::tellRead, &d->m_snapshots));
    const bool isSingle = !m_readers->repeats();
    connect(m_readers.get(), &ReaderRunner::visitEnded, this, [this, isSingle] {
        if (isSingle && d->m_phase == Private::Phase::Asking) // its end waits for the settings
            d->m_inbox.wake();
    });
    if (!options.filter)
        m_settingsFiles = &m_readers->add<SettingsReader>(options.alsoAsked.contains(u"config"));
    if (!isSingle && !options.readsLogs)
        return;
    // Rounds that choose their probes are not about the cluster's health.
    if (!isSingle || (!options.filter && options.alsoAsked.isEmpty()))
        m_accessLog = &m_readers->add<AccessLogReader>();
    m_readers->add<GoroutineReader>();
    m_readers->add<MachineReader>(
        [this](TargetId target) -> const TargetFacts & { return *d->m_snapshots.builder().facts()[target.index()]; });
    ProxyReader *proxy = &m_readers->add<ProxyReader>(*m_logs);
    connect(this, &Watch::stateChanged, proxy, [this, proxy] {
        if (d->m_phase == Private::Phase::Asking && d->m_followUps->lookIfInDoubt(*state())) {
            d->m_canary.runNow();
            m_logs->readSoon();
            if (!doubtsOf(*state()).empty())
                proxy->noteDoubt();
        }
    });
}

bool Watch::awaitsSettings() const
{
    return m_settingsFiles && ReaderRunner::isBusy(*m_settingsFiles);
}

Watch::~Watch() = default;

IncidentTracker &Watch::incidents()
{
    return d->m_snapshots.incidents();
}

void Watch::start()
{
    d->start();
}

void Watch::setPaused(bool isPaused)
{
    d->setPaused(isPaused);
}

bool Watch::isPaused() const
{
    return d->m_isPaused;
}

bool Watch::hasProbe(TargetId target, const QString &id) const
{
    return target.index() < d->m_targets.size() &&
           std::ranges::count(d->m_targets[target.index()].specs, id, &ProbeSpec::id) > 0;
}

void Watch::probeNow(TargetId target)
{
    if (d->m_phase == Private::Phase::Asking)
        d->m_followUps->probeNow(target);
    if (!target.isValid() && m_settingsFiles)
        m_readers->refresh(*m_settingsFiles, std::chrono::seconds(20));
}

void Watch::testNow()
{
    if (d->m_phase == Private::Phase::Asking)
        d->m_canary.runEverywhere();
}

void Watch::retryLogins()
{
    d->m_hosts.retryLogins();
    d->retryLogins();
    if (m_settingsFiles)
        m_readers->readNow(*m_settingsFiles);
}

void Watch::rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values)
{
    d->m_snapshots.rememberGoroutines(node, values);
}

void Watch::setFile(ClusterFile file)
{
    d->setFile(std::move(file));
}

void Watch::expect(PlannedWork work)
{
    d->m_snapshots.expect(std::move(work));
}

void Watch::agreementsChanged()
{
    if (d->m_phase == Private::Phase::Asking || d->m_phase == Private::Phase::ReadingSecrets)
        d->readSecrets();
}

QString Watch::withoutSecrets(const QString &text) const
{
    return d->m_redaction.text(text);
}

ClusterStatePtr Watch::state() const
{
    return d->m_snapshots.state();
}

const ClusterFile &Watch::file() const
{
    return *d->m_file;
}

QStringList Watch::problems() const
{
    return d->problems() + (m_settingsFiles ? m_settingsFiles->problems() : QStringList());
}

std::vector<Agreement> Watch::awaitedAgreements() const
{
    return d->m_secrets ? d->m_secrets->awaited() : std::vector<Agreement>{};
}

std::vector<ShownAnswer> Watch::lastAnswers(TargetId target) const
{
    if (!target.isValid() || target.index() >= d->m_targets.size())
        return {};
    return d->m_targets[target.index()].answers.newestFirst();
}

PrometheusSource &Watch::prometheus()
{
    return d->m_prometheus;
}

SshAccess &Watch::hosts()
{
    return d->m_hosts;
}

std::unique_ptr<BundleSource> Watch::bundleSource()
{
    return std::make_unique<WatchBundleSource>(*this);
}

std::vector<Milliseconds> Watch::takeLateness()
{
    return d->m_scheduler ? d->m_scheduler->takeLateness() : std::vector<Milliseconds>{};
}

} // namespace rollcall
