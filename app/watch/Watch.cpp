// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/Watch.h"

#include "health/activities/Doubts.h"
#include "watch/LogTails.h"
#include "watch/WatchBundleSource.h"
#include "watch/WatchPrivate.h"
#include "watch/access/AccessLogReader.h"
#include "watch/inspection/GoroutineInspector.h"
#include "watch/inspection/HostInspector.h"
#include "watch/inspection/ProxyInspector.h"

namespace rollcall {

Watch::Watch(ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets, const Options &options,
             QObject *parent)
    : QObject(parent),
      d(std::make_unique<Private>(*this, std::move(file), clock, http, secrets, options)),
      m_logs(std::make_unique<LogTails>(*this, clock, options,
                                        std::bind_front(&SnapshotPublisher::tellLogs, &d->m_snapshots)))
{
    const auto tell = std::bind_front(&SnapshotPublisher::tellInspection, &d->m_snapshots);
    const bool inspectsByItself = options.readsLogs && !options.isOneRound;
    new GoroutineInspector(*this, clock, inspectsByItself, tell);
    new AccessLogReader(*this, clock, options, tell);
    auto *proxy = new ProxyInspector(*this, clock, options, tell);
    if (inspectsByItself) {
        connect(this, &Watch::stateChanged, proxy, [this, proxy] {
            if (d->m_phase == Private::Phase::Asking && d->m_followUps->lookIfInDoubt(*state())) {
                d->m_canary.runNow();
                m_logs->readSoon();
                if (!doubtsOf(*state()).empty())
                    proxy->noteDoubt();
            }
        });
    }
    new HostInspector(*this, clock, options, tell, [this](TargetId target) -> const TargetFacts & {
        return *d->m_snapshots.builder().facts()[target.index()];
    });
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
    if (!target.isValid())
        d->m_settingsFiles.refresh();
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
    d->m_settingsFiles.readNow();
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
    return d->problems();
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
