// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/StateFixtures.h"
#include "ui/models/OpenClusters.h"

#include <functional>
#include <map>
#include <memory>

namespace rollcall::test {

/// Open clusters for tests: serves fixtures instead of running an engine, and records the calls.
class FixtureClusters final : public OpenClusters
{
    Q_OBJECT

public:
    explicit FixtureClusters(const FakeClock &clock) : m_clock(clock) {}

    ClusterKey add(ClusterFixture fixture, const QString &path = {}, const QString &notice = {});
    ClusterFixture &fixture(ClusterKey key) { return entry(key).fixture; }
    /// Publishes a new snapshot after the fixture was changed.
    void publish(ClusterKey key);
    /// Publishes a snapshot created earlier.
    void publish(ClusterKey key, ClusterStatePtr state);

    std::vector<ClusterKey> keys() const override;
    ClusterStatePtr state(ClusterKey key) const override { return entry(key).state; }
    QString path(ClusterKey key) const override { return entry(key).path; }
    QString notice(ClusterKey key) const override { return entry(key).notice; }
    QStringList secretErrors(ClusterKey) const override { return secretErrorLines; }
    std::vector<ShownAnswer> lastAnswers(ClusterKey key, TargetId target) const override;
    void probeNow(ClusterKey key, TargetId target) override { probed.emplace_back(key, target); }
    void setPaused(ClusterKey key, bool isPaused) override;
    Result<ClusterKey> open(const QString &path) override;
    void close(ClusterKey key) override;
    Result<void> reload(ClusterKey key) override;
    ClusterHistory *history(ClusterKey) const override { return keptHistory; }
    AgreementRequest awaited(ClusterKey key) const override
    {
        const auto request = requests.find(key);
        return request == requests.end() ? AgreementRequest{} : request->second;
    }
    Result<void> agree(const std::vector<Agreement> &agreements) override
    {
        agreed.push_back(agreements);
        return agreeError.isEmpty() ? Result<void>() : Error{QStringLiteral("unwritable"), agreeError};
    }
    Result<void> agreeToOwnChange(const QString &path, const std::optional<ClusterFile> &before) override
    {
        ownChanges.emplace_back(path, before.has_value());
        return {};
    }
    TimePoint now() const override { return m_clock.now(); }
    SeriesSource *series(ClusterKey) const override { return seriesOfAll; }
    QString historyTrouble(ClusterKey) const override { return trouble; }
    Result<void> setGoroutineThreshold(ClusterKey key, int threshold) override;
    Result<void> setInstall(ClusterKey key, const InstallSettings &install) override;
    Result<void> setRetention(ClusterKey key, const Retention &retention) override
    {
        fixture(key).file.retention = retention;
        publish(key);
        return {};
    }
    void expect(ClusterKey key, const PlannedWork &work) override { planned[key] = work; }

    std::vector<std::pair<ClusterKey, TargetId>> probed;
    std::vector<ClusterKey> reloaded;
    std::map<ClusterKey, AgreementRequest> requests; ///< secrets that still need the user's agreement
    std::vector<std::vector<Agreement>> agreed;
    QString agreeError;                               ///< if not empty, saving an agreement fails with this error
    std::vector<std::pair<QString, bool>> ownChanges; ///< path, and whether the file existed before
    QStringList secretErrorLines;
    ClusterHistory *keptHistory = nullptr;     ///< used for every cluster
    SeriesSource *seriesOfAll = nullptr;       ///< used for every cluster; not owned
    QString trouble;                           ///< why there is no history
    std::vector<int> thresholds;               ///< values set so far
    QString thresholdError;                    ///< if not empty, setting a threshold fails with this error
    std::map<ClusterKey, PlannedWork> planned; ///< what the watch was told last

private:
    struct Entry
    {
        ClusterKey key;
        QString path;
        QString notice;
        ClusterFixture fixture;
        ClusterStatePtr state;
    };
    Entry &entry(ClusterKey key) const;

    const FakeClock &m_clock;
    std::vector<std::unique_ptr<Entry>> m_entries;
    int m_next = 0;
};

} // namespace rollcall::test
