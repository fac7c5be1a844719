// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/Codes.h"
#include "logs/LogLine.h"
#include "logs/TextMatcher.h"

#include <QString>
#include <optional>

namespace rollcall {

/// What a server says about its own run.
enum class RunEvent { Starts, Listens, Stops };

/// What one line of a log means; the first rule that fits.
struct LogMeaning
{
    Code code = Code::LogCrashed;
    const char *kind = "";   ///< `kind` in the evidence; may be empty
    const char *detail = ""; ///< `detail` in the evidence; may be empty
};

namespace logrules {

/// All texts that the rules look for.
const TextMatcher &matcher();
/// Whether a line with these texts is worth reading.
bool isOfInterest(const TextMatcher::Found &found);
/// `found` in the text of the line.
std::optional<RunEvent> eventOf(const TextMatcher::Found &found);
std::optional<LogMeaning> meaningOf(const TextMatcher::Found &found, const LogLine &line);
/// The address that a line of the gossip library names as the other end of a TCP connection; empty if there is none.
QString connectionSender(const TextMatcher::Found &found, const LogLine &line);

} // namespace logrules

} // namespace rollcall
