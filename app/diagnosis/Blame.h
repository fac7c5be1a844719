// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include <QJsonArray>

namespace rollcall {

/// Whether findings with this code are about the links between nodes. Those also name nodes that only witness a fault.
bool isOfLinks(Code code);
/// Whether other nodes, its `reportedBy`, report that they have lost this one.
bool isAccusation(const Finding &finding);

/// The fewest targets that explain what the finding has seen, in file order: the smaller islands of a split, the ends
/// of a broken link.
std::vector<TargetId> blamedFor(const ClusterFile &file, const Finding &cause);

/// The targets with these names, in file order.
std::vector<TargetId> targetsNamed(const ClusterFile &file, const QStringList &names);

} // namespace rollcall
