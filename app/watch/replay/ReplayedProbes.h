// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/recording/AnswerCodec.h"
#include "products/Product.h"

#include <vector>

namespace rollcall {

/// The probes that a recorded target may have had, with and without secrets. They only read answers and are never sent.
std::vector<ProbeSpecPtr> replayedProbes(const Product &product, const ClusterFile &file, TargetId target);

/// Null if none of these probes can have got that answer.
ProbeSpecPtr probeThatAsked(const std::vector<ProbeSpecPtr> &specs, const RecordedAnswer &recorded);

} // namespace rollcall
