// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/JumpRoute.h"

namespace rollcall {

struct Observation;

/// Runs the file's canary once on one node, if the agreements allow it.
class CanaryConnectionTest final : public QObject
{
    Q_OBJECT

public:
    /// Starts from the event loop. `route` must be settled.
    CanaryConnectionTest(const SetupMeans &means, const ClusterFile &file, TargetId node, const JumpRoute &route);
    ~CanaryConnectionTest() override;

    /// Empty until it has finished.
    const ConnectionReport &report() const { return m_report; }

Q_SIGNALS:
    void finished();

private:
    void begin();
    void take(const Observation &observation);
    void finish();

    struct Private;
    std::unique_ptr<Private> d;
    ConnectionReport m_report;
};

} // namespace rollcall
