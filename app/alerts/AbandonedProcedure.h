// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "diagnosis/Diagnosis.h"

namespace rollcall {

/// A guided procedure whose guide has gone while nodes were stopped or drained for it.
struct AbandonedProcedure
{
    QString title, step, owner; ///< in English
    QDateTime from, until;      ///< while its work was expected
    QStringList nodes;

    /// Those of this computer, and those that another has ceased to tell of.
    static std::vector<AbandonedProcedure> allOn(const ClusterFile &file, const QDateTime &now);

    /// Whether the problem began as part of its work.
    bool hasLeft(const ClusterFile &file, const Problem &problem) const;
};

} // namespace rollcall
