// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/CleanUp.h"

#include <QJsonObject>

namespace rollcall {

/// The whole list. `command` begins a clean-up of this cluster. `isDetailed` adds the scripts for unread hosts.
QString printedKeptText(const CleanUp &list, const QString &command, bool isDetailed);
/// Only the chosen items.
QString printedChosenText(const CleanUp &list);
/// The keys `kept` and `unread` of a plan.
void addKeptJson(QJsonObject &plan, const CleanUp &list);

} // namespace rollcall
