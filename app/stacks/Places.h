// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/DumpSummary.h"
#include "stacks/StackDump.h"

namespace rollcall {

/// The groups of a dump that wait in one function, whoever called it. Stack and state are those of the largest.
struct WaitPlace : StackGroup
{
    std::optional<int> before = {}; ///< the count in the earlier dump
    std::optional<int> peer = {};
    bool isOfWebSockets = false; ///< the node's WebSockets account for it
    bool isStuck = false;        ///< a finding, even without a peer
    bool isExcess = false;       ///< stuck, or far more than on the peer or before

    int growth() const { return count - before.value_or(count); }
};

/// What a dump is compared with. Each part may be missing.
struct DumpBaseline
{
    const StackDump *before = nullptr;
    const StackDump *peer = nullptr;
    std::optional<double> websockets = {}; ///< by the node's metrics
};

/// The most telling first: the excess that grows, the other excess, then the rest by size.
std::vector<WaitPlace> placesOf(const StackDump &dump, const DumpBaseline &baseline = {});

/// The evidence of `goroutines.waiting`.
QJsonObject placeEvidence(const StackDump &dump, const WaitPlace &place);
/// The same for a deadlock and for up to three stuck places, with the `handler` that they serve, the `writer` and
/// `holder` of their lock, and whether the server is `stopping`. `dumps` are of one process, oldest first.
std::vector<QJsonObject> stuckEvidence(const std::vector<StackDump> &dumps);

/// The first of these places as placeEvidence(), with `before`, `stack`, `sources`, `excess` and `lasting` (stuck in
/// both dumps). Those of one kind are added up, unless they are in excess or only their function tells what they do.
QJsonArray listedPlaces(const StackDump &dump, const std::vector<WaitPlace> &places, qsizetype most);
/// What identifies one of them from dump to dump.
QString placeKeyOf(const QJsonObject &listed);

/// With the first few places.
DumpSummary dumpSummary(const StackDump &dump, const DumpBaseline &baseline);

} // namespace rollcall
