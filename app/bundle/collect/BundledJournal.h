// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace rollcall {

class Pseudonyms;
class Redaction;

/// A journal of the guide as a bundle may have it: without the user's own command and its output, because no rule knows
/// every secret in those, and with the URLs in other output cut as in logs.
/// With `pseudonyms`, the output of commands loses what it quotes, and they learn who ran the procedure.
QByteArray bundledJournal(const QByteArray &journal, const Redaction &redaction, Pseudonyms *pseudonyms = nullptr);

} // namespace rollcall
