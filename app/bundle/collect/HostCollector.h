// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "bundle/collect/Collector.h"
#include "host/HostAccess.h"

namespace rollcall {

/// Takes what the nodes' machines say: the output of the fixed, read-only commands, where the cluster file allows them.
class HostCollector final : public Collector
{
    Q_OBJECT

public:
    /// `access` and `clock` must outlive it. Machines without a login are left out.
    HostCollector(HostAccess &access, Clock &clock, const ClusterFile &file, BundleOptions options,
                  QObject *parent = nullptr);
    ~HostCollector() override;

    void prepare() override;
    void collect(const std::shared_ptr<Staging> &staging) override;
    void cancel(const QString &reason) override;
    bool isDone() const override { return m_staging && m_open == 0; }
    std::vector<BundleItem> items() const override;
    std::vector<BundleGap> gaps() const override { return m_gaps; }

private:
    struct Machine;

    void take(Machine &machine, const HostCommand &command, const QByteArray &chunk);
    void end(Machine &machine, const HostCommand &command, const HostOutcome &outcome);
    void endSettings(Machine &machine, const HostCommand &command, const HostOutcome &outcome);
    BundleFile describe(const Machine &machine, const HostCommand &command) const;

    HostAccess &m_access;
    Clock &m_clock;
    BundleOptions m_options;
    std::vector<std::unique_ptr<Machine>> m_machines;
    std::shared_ptr<Staging> m_staging; ///< null before collect()
    int m_open = 0;                     ///< machines that have not finished
    std::vector<BundleGap> m_gaps;
};

} // namespace rollcall
