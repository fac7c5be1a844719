// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "ui/panels/CardLine.h"
#include <QCoreApplication>

namespace rollcall {

/// The value that a problem is about, on the parts that it blames and on their peers.
class ProblemValues
{
    Q_DECLARE_TR_FUNCTIONS(ProblemValues)

public:
    /// Rows of a table; empty if the blamed parts have no such value.
    static CardLines of(const ClusterState &state, const Problem &problem);

private:
    /// Empty if unknown.
    static QString valueOn(const ClusterState &state, const Finding &cause, const TargetState &target);
    static QString component(const Finding &cause, const TargetFacts &facts);
    static QString connections(const ClusterState &state, const TargetState &node);
    static QString peersSeen(const ClusterState &state, const Finding &cause, const TargetState &node);
    static QString deliveries(const TargetFacts &facts);
};

} // namespace rollcall
