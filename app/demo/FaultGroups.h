// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall::demo {

/// What can fail, in the order of the Faults menu. English; the translation context is `Faults`.
QStringList faultGroups();
/// The group of a fault, by the words of its name. The first group takes all others.
QString faultGroupOf(const QString &fault);

} // namespace rollcall::demo
