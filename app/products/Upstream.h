// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Product.h"

/// Which node a proxy has chosen, by the headers that it adds to any product's answers.
namespace rollcall::upstream {

inline constexpr QLatin1StringView ProbeId("proxy.upstream");
inline constexpr qsizetype MostHints = 16;
inline constexpr Milliseconds BetweenBursts = std::chrono::minutes(5);

/// See ProxyConnectionFact::hints.
QStringList hintsIn(const HttpResult &http);
/// Enough connections that a node is unlikely to be missed by chance, plus some for answers that cannot be assigned to
/// a node.
ProbeSpec::Repeats burstFor(std::size_t nodes);

/// For a product without such probes of its own: repeats the proxy's primary one over new connections. Null if there is
/// nothing to tell apart.
ProbeSpecPtr probe(const ClusterFile &file, const std::vector<ProbeSpecPtr> &ofProxy);
/// It runs only if the proxy names its upstreams.
bool isDue(const TargetFacts &proxy);
Observation read(const Answer &answer);

} // namespace rollcall::upstream
