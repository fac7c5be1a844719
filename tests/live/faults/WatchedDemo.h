// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/DemoCluster.h"
#include "secrets/SecretStore.h"
#include "support/VirtualTime.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "watch/Watch.h"

#include <QFile>
#include <gtest/gtest.h>

namespace rollcall::test {

/// Reads secrets without another thread, which virtual time would not wait for.
class ImmediateFiles final : public SecretStore
{
public:
    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        QFile file(name);
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        QMetaObject::invokeMethod(
            &m_context, [done = std::move(done), text = file.readAll().trimmed()] { done(Secret(text)); },
            Qt::QueuedConnection);
    }

private:
    QObject m_context;
};

/// The built-in cluster and a watch of it, on one thread.
class WatchedDemo : public VirtualTime
{
public:
    WatchedDemo(int nodes, bool hasCanary, const QString &product = QStringLiteral("mattermost"),
                bool readsLogs = false, WatchObserver *history = nullptr)
        : WatchedDemo({.product = product, .nodes = nodes, .canary = hasCanary}, readsLogs, history)
    {}

    WatchedDemo(const DemoCluster::Options &wanted, bool readsLogs, WatchObserver *history = nullptr)
        : demo(onOwnClock(wanted))
    {
        EXPECT_TRUE(demo.start().ok());
        ClusterFile file = ClusterFile::parse(demo.clusterFile(), QStringLiteral("demo")).value();
        file.interval = ClusterFile().interval;
        file.retryAfter = ClusterFile().retryAfter;
        m_agreements.agreeForThisRun(agreementsFor(file));
        Watch::Options options;
        options.agreements = &m_agreements;
        options.isBuiltIn = true;
        options.readsLogs = readsLogs;
        options.seed = 1;
        options.history = history;
        options.shortestSnapshot = std::chrono::seconds(1);
        m_watch =
            std::make_unique<Watch>(std::move(file), clock, http, SecretStores{nullptr, nullptr, &m_files}, options);
        m_watch->start();
    }

    const ClusterState &state() const { return *m_watch->state(); }

    Watch &watch() { return *m_watch; }
    ClusterStatePtr snapshot() const { return m_watch->state(); }

    DemoCluster demo;

private:
    DemoCluster::Options onOwnClock(DemoCluster::Options options)
    {
        options.clock = &clock;
        return options;
    }

    Agreements m_agreements{QString()};
    ImmediateFiles m_files;
    std::unique_ptr<Watch> m_watch;
};

} // namespace rollcall::test
