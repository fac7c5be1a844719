// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// A file of `resources/hosts/readers/` as one word for a shell. Nothing is substituted into it.
QString quotedScript(const QString &name);

} // namespace rollcall
