// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// If the file of an IncidentStore is damaged, sets it aside, puts its readable rows in its place, and returns an
/// English note about that. Changes nothing while the file is open for writing, or if there is no room for the copy.
QString repairIncidentFile(const QString &path);

} // namespace rollcall
