// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"
#include "logs/LogIndex.h"

namespace rollcall {

/// The evidence that one entry gives: its reason, the known cause if there is one, and the values that its advice uses.
Evidence logEvidence(const LogIndex &index, std::size_t row, LogTexts &texts);
/// Whether its prefix, or a path that only an image has, shows that a container wrote it.
bool isFromContainer(const LogLine &line);
/// The name of the entry's service; empty for the product's own server, and if the node is named after it.
QString serviceNameOf(const LogIndex &index, const LogEntry &entry);

} // namespace rollcall
