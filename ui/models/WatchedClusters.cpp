// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/WatchedClusters.h"

#include "bundle/collect/BundleSource.h"
#include "history/prometheus/PrometheusSource.h"
#include "ui/models/Words.h"
#include <QCoreApplication>

namespace rollcall {

WatchedClusters::WatchedClusters(Watches &watches, QObject *parent) : OpenClusters(parent), m_watches(watches)
{
    for (int i = 0; i < watches.count(); ++i)
        m_keys.push_back({m_next++});
    connect(&watches, &Watches::opened, this, [this](int index) {
        m_keys.insert(m_keys.begin() + index, ClusterKey{m_next++});
        startAlerts(keyAt(index));
        if (const ClusterHistory *kept = m_watches.at(index).history.get())
            connect(kept, &ClusterHistory::troublesChanged, this, [this, key = keyAt(index)] { Q_EMIT changed(key); });
        Q_EMIT opened(keyAt(index));
    });
    connect(&watches, &Watches::closed, this, [this](int index) {
        const ClusterKey gone = keyAt(index);
        m_keys.erase(m_keys.begin() + index);
        m_unseen.erase(gone);
        const auto sender = m_alerts.extract(gone); // lives until everybody was told
        Q_EMIT closed(gone);
    });
    connect(&watches, &Watches::changed, this, [this](int index) {
        if (index < 0 || static_cast<std::size_t>(index) >= m_keys.size())
            return;
        findLastContacts(keyAt(index));
        if (ClusterAlerts *sender = WatchedClusters::alerts(keyAt(index)))
            sender->take(m_watches.at(index).watch->state());
        Q_EMIT changed(keyAt(index));
    });
}

void WatchedClusters::sendAlerts(const AlertMeans &means)
{
    m_alertMeans.emplace(means);
}

void WatchedClusters::startAlerts(ClusterKey key)
{
    if (!m_alertMeans || entry(key).path.isEmpty())
        return;
    m_alerts[key] = std::make_unique<ClusterAlerts>(*m_alertMeans, entry(key).watch->incidents(), entry(key).path,
                                                    entry(key).history.get(), ClusterAlerts::Role::Window);
    connect(&m_alerts[key]->plans(), &SharedPlans::changed, this, [this, key] { Q_EMIT changed(key); });
    connect(m_alerts[key].get(), &ClusterAlerts::channelsEdited, this, [this, key] {
        const Result<void> reloaded = reload(key);
        Q_UNUSED(reloaded) // the alerts report a file that cannot be read
    });
    connect(m_alerts[key].get(), &ClusterAlerts::troublesChanged, this, [this, key] { Q_EMIT changed(key); });
}

ClusterAlerts *WatchedClusters::alerts(ClusterKey key) const
{
    const auto found = m_alerts.find(key);
    return found == m_alerts.end() ? nullptr : found->second.get();
}

int WatchedClusters::indexOf(ClusterKey key) const
{
    return static_cast<int>(std::find(m_keys.begin(), m_keys.end(), key) - m_keys.begin());
}

ClusterStatePtr WatchedClusters::state(ClusterKey key) const
{
    ClusterStatePtr state = entry(key).watch->state();
    const auto found = m_unseen.find(key);
    if (found == m_unseen.end())
        return state;
    Unseen &unseen = found->second;
    if (std::exchange(unseen.source, state) != state)
        unseen.completed = storedboard::withLastContacts(state, unseen.contacts);
    return unseen.completed;
}

void WatchedClusters::findLastContacts(ClusterKey key)
{
    const ClusterStatePtr state = entry(key).watch->state();
    QStringList names = storedboard::unseenTargets(*state);
    if (names.isEmpty() || !series(key)) {
        m_unseen.erase(key);
        return;
    }
    storedboard::LastContacts &known = m_unseen[key].contacts;
    names.removeIf([&known](const QString &name) { return known.contains(name); });
    for (const QString &name : std::as_const(names))
        known.try_emplace(name);
    if (names.isEmpty())
        return;
    const auto take = [this, key](const storedboard::LastContacts &found) {
        if (found.empty())
            return;
        for (const auto &[name, utc] : found)
            m_unseen[key].contacts[name] = utc;
        m_unseen[key].source.reset();
        Q_EMIT changed(key);
    };
    m_unseen[key].searches.push_back(storedboard::readLastContacts(history(key)->series(), names, state->utc, take));
}

QString WatchedClusters::path(ClusterKey key) const
{
    return entry(key).path;
}

QString WatchedClusters::notice(ClusterKey key) const
{
    // Translated here, because the language may change while the cluster is open.
    return QCoreApplication::translate("Application", qUtf8Printable(entry(key).notice));
}

QStringList WatchedClusters::secretErrors(ClusterKey key) const
{
    QStringList problems = entry(key).watch->problems();
    // Setup says what a working canary posts.
    problems.removeIf([](const QString &line) { return line.startsWith(u"canary: 1 message"); });
    if (ClusterAlerts *sender = alerts(key)) {
        const SharedPlans &plans = sender->plans();
        problems << sender->troubles() << plans.muteness() << plans.procedures(words::wording().language())
                 << (plans.isAwaited() ? QString() : plans.trouble());
        problems.removeAll(QString());
    }
    return problems;
}

std::vector<ShownAnswer> WatchedClusters::lastAnswers(ClusterKey key, TargetId target) const
{
    return entry(key).watch->lastAnswers(target);
}

ClusterHistory *WatchedClusters::history(ClusterKey key) const
{
    return entry(key).history.get();
}

SeriesSource *WatchedClusters::series(ClusterKey key) const
{
    return entry(key).series.get();
}

QString WatchedClusters::historyTrouble(ClusterKey key) const
{
    const ClusterHistory *kept = history(key);
    QStringList lines = kept ? kept->troubles() : QStringList();
    if (const QString trouble = entry(key).watch->prometheus().trouble(); !trouble.isEmpty())
        lines << withoutSecrets(key, trouble);
    return lines.join(u'\n');
}

Result<void> WatchedClusters::setGoroutineThreshold(ClusterKey key, int threshold)
{
    return m_watches.setGoroutineThreshold(indexOf(key), threshold);
}

Result<void> WatchedClusters::setInstall(ClusterKey key, const InstallSettings &install)
{
    return m_watches.setInstall(indexOf(key), install);
}

Result<void> WatchedClusters::setRetention(ClusterKey key, const Retention &retention)
{
    return m_watches.setRetention(indexOf(key), retention);
}

void WatchedClusters::expect(ClusterKey key, const PlannedWork &work)
{
    entry(key).watch->expect(work);
}

QString WatchedClusters::withoutSecrets(ClusterKey key, const QString &text) const
{
    return entry(key).watch->withoutSecrets(text);
}

AgreementRequest WatchedClusters::awaitedForHosts(ClusterKey key) const
{
    return m_watches.awaitedForHosts(indexOf(key));
}

std::unique_ptr<BundleSource> WatchedClusters::bundleSource(ClusterKey key) const
{
    return entry(key).watch->bundleSource();
}

AgreementRequest WatchedClusters::awaited(ClusterKey key) const
{
    return m_watches.awaited(indexOf(key));
}

Result<void> WatchedClusters::agree(const std::vector<Agreement> &agreements)
{
    for (const auto &[key, sender] : m_alerts) {
        if (!entry(key).watch->awaitedAgreements().empty())
            sender->refresh();
    }
    return m_watches.agree(agreements);
}

Result<void> WatchedClusters::agreeToOwnChange(const QString &path, const std::optional<ClusterFile> &before)
{
    return m_watches.agreeToOwnChange(path, before);
}

void WatchedClusters::probeNow(ClusterKey key, TargetId target)
{
    entry(key).watch->probeNow(target);
}

void WatchedClusters::testNow(ClusterKey key)
{
    entry(key).watch->testNow();
}

Job WatchedClusters::post(ClusterKey key, const QString &node, const QString &path,
                          std::function<void(api::Answer &&)> done)
{
    return entry(key).watch->post(node, path, std::move(done));
}

void WatchedClusters::retryLogins(ClusterKey key)
{
    entry(key).watch->retryLogins();
}

void WatchedClusters::setPaused(ClusterKey key, bool isPaused)
{
    entry(key).watch->setPaused(isPaused);
}

Result<ClusterKey> WatchedClusters::open(const QString &path)
{
    const Result<int> index = m_watches.open(path);
    if (!index)
        return index.error();
    return keyAt(index.value());
}

void WatchedClusters::close(ClusterKey key)
{
    m_watches.close(indexOf(key));
}

Result<void> WatchedClusters::reload(ClusterKey key)
{
    if (ClusterAlerts *sender = alerts(key))
        sender->refresh();
    return m_watches.reload(indexOf(key));
}

TimePoint WatchedClusters::now() const
{
    return m_watches.clock().now();
}

} // namespace rollcall
