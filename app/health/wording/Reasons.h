// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/FindingText.h"

namespace rollcall {

/// Why a connection failed, in a few words: `connection refused`.
QString failureReason(const FindingText &subject);

/// The clause with its reason, and how often the address was tried.
QString withAttempts(const FindingText &subject, const QString &clause, const QString &reason);

/// Whether the evidence of an address that does not answer shows that its server is down. Silence may be the network's.
bool isSeenDown(const Evidence &evidence);

/// What stays unknown because these probes failed; empty if nothing that matters to people.
QStringList unknownWithout(const FindingText &subject);

/// The same as a separate clause.
QString unknownClause(const FindingText &subject);

/// The clause, followed by the node's own message in brackets, if there is one.
QString withWords(const FindingText &subject, const QString &clause, const QString &words);

} // namespace rollcall
