// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/widgets/Label.h"

namespace rollcall {

/// Sets the text of a wrapping label, and lets the user select it. A word that may be wider than a card is made to wrap
/// instead.
void setProse(Label &label, const QString &text);

} // namespace rollcall
