// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/FindingText.h"

namespace rollcall {

// Texts for a TLS fault, based on `reason` in the evidence. Each is empty if the reason is unknown, as in old
// recordings that did not store one.

/// Why the connection failed, with the names of the nodes.
QString tlsReason(const FindingText &subject);
/// The same in a few words, for a tile.
QString tlsReasonBrief(const FindingText &subject);
/// What is wrong with a TLS file on this computer.
QString ownTlsReason(const FindingText &subject);

} // namespace rollcall
