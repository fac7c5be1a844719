// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Installation.h"
#include "guide/plan/Plan.h"

#include <QMap>

/// What follows for a plan from the folders and files that a server was seen to use.
namespace rollcall::usedPlaces {

/// The values of the node's census, which `mark` tells from that of another run. None if no place was seen.
QMap<QString, QString> censusValues(const Installation &seen, const QString &mark);

/// For an upgrade of the tarball or the package in `folder`. Refuses it if the site uses anything that lies where the
/// program is replaced, and names what else lies there.
void judgeReplacement(Plan &plan, const QString &node, const QString &folder, const Installation &seen);

} // namespace rollcall::usedPlaces
