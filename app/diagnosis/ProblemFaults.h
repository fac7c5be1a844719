// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "health/model/TargetFault.h"

#include <QSet>

namespace rollcall {

/// The faults by which a problem is recognised, and whose end is its end.
std::vector<TargetFault> causesOf(const ClusterFile &file, const Problem &problem);
/// See TargetFault::kin().
QSet<QString> kinOf(const std::vector<TargetFault> &faults);
/// Its cause, with the targets of all roots.
Finding leadOf(const Problem &problem);

} // namespace rollcall
