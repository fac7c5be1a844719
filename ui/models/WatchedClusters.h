// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ClusterAlerts.h"
#include "ui/models/OpenClusters.h"
#include "watch/Watches.h"
#include "watch/replay/StoredBoard.h"

namespace rollcall {

/// Implements OpenClusters with the real engine. Gives each entry of Watches a key that remains valid when others are
/// closed.
class WatchedClusters final : public OpenClusters
{
    Q_OBJECT

public:
    /// `watches` must outlive this object.
    explicit WatchedClusters(Watches &watches, QObject *parent = nullptr);

    /// Clusters that are opened from a file after this call send alerts.
    void sendAlerts(const AlertMeans &means);

    ClusterAlerts *alerts(ClusterKey key) const override;
    std::vector<ClusterKey> keys() const override { return m_keys; }
    ClusterStatePtr state(ClusterKey key) const override;
    QString path(ClusterKey key) const override;
    QString notice(ClusterKey key) const override;
    QStringList secretErrors(ClusterKey key) const override;
    std::vector<ShownAnswer> lastAnswers(ClusterKey key, TargetId target) const override;
    LogTails *logs(ClusterKey key) const override { return &entry(key).watch->logs(); }
    ClusterHistory *history(ClusterKey key) const override;
    SeriesSource *series(ClusterKey key) const override;
    QString historyTrouble(ClusterKey key) const override;
    Result<void> setGoroutineThreshold(ClusterKey key, int threshold) override;
    Result<void> setInstall(ClusterKey key, const InstallSettings &install) override;
    Result<void> setRetention(ClusterKey key, const Retention &retention) override;
    void expect(ClusterKey key, const PlannedWork &work) override;
    QString withoutSecrets(ClusterKey key, const QString &text) const override;
    AgreementRequest awaited(ClusterKey key) const override;
    AgreementRequest awaitedForHosts(ClusterKey key) const override;
    std::unique_ptr<BundleSource> bundleSource(ClusterKey key) const override;
    Result<void> agree(const std::vector<Agreement> &agreements) override;
    Result<void> agreeToOwnChange(const QString &path, const std::optional<ClusterFile> &before) override;
    void probeNow(ClusterKey key, TargetId target) override;
    void testNow(ClusterKey key) override;
    Job post(ClusterKey key, const QString &node, const QString &path,
             std::function<void(api::Answer &&)> done) override;
    void retryLogins(ClusterKey key) override;
    void setPaused(ClusterKey key, bool isPaused) override;
    Result<ClusterKey> open(const QString &path) override;
    void close(ClusterKey key) override;
    Result<void> reload(ClusterKey key) override;
    TimePoint now() const override;

private:
    /// What the history knows of nodes that have been down since the watch began.
    struct Unseen
    {
        storedboard::LastContacts contacts; ///< an invalid time: not found, or not yet
        ClusterStatePtr source;
        ClusterStatePtr completed; ///< `source` with the contacts
        std::vector<Job> searches;
    };

    void startAlerts(ClusterKey key);
    void findLastContacts(ClusterKey key);
    int indexOf(ClusterKey key) const;
    const Watches::Entry &entry(ClusterKey key) const { return m_watches.at(indexOf(key)); }
    ClusterKey keyAt(int index) const { return m_keys[static_cast<std::size_t>(index)]; }

    Watches &m_watches;
    std::vector<ClusterKey> m_keys; ///< parallel to the entries of m_watches
    int m_next = 0;
    std::optional<AlertMeans> m_alertMeans;
    std::map<ClusterKey, std::unique_ptr<ClusterAlerts>> m_alerts;
    mutable std::map<ClusterKey, Unseen> m_unseen;
};

} // namespace rollcall
