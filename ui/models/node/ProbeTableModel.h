// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TextTable.h"
#include "watch/Watch.h"

namespace rollcall {

/// All probes of one target with their last answer: outcome, status, timings and age.
class ProbeTableModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { Probe, Endpoint, OutcomeColumn, Status, Latency, Phases, LastAnswer };

    explicit ProbeTableModel(QObject *parent = nullptr);
    /// `answers` are the last complete answers; ages are relative to `now`.
    void setTarget(const TargetState &target, const std::vector<ShownAnswer> &answers, TimePoint now);

    /// The row of the probe whose answer shows that finding; else of the first one that failed; else the first row.
    int evidenceOf(const Finding &finding, const TargetState &target) const;
    /// The duration of each phase of an exchange: `name 0.4, connect 0.2, TLS 3.1, first byte 1.9, body 0.3 ms`.
    static QString phases(const HttpTimings &timings);
};

} // namespace rollcall
