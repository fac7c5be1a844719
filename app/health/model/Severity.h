// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>

namespace rollcall {

/// Ordered by severity, so that std::max gives the worse of two.
enum class State { Ok, Unknown, Warning, Critical };
QString stateName(State state); ///< `ok`, `unknown`, `warning`, `critical`

/// How a finding affects the state of its target. Info never changes it.
enum class Severity { Info, Unknown, Warning, Critical };
QString severityName(Severity severity);
std::optional<Severity> severityFromName(const QString &name);
State stateOf(Severity severity);

} // namespace rollcall
