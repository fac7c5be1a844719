// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <map>

namespace rollcall {

/// What a recording last knows of nodes that do not answer at its end: when they last did, what they ran, and what
/// their probes answered then. By name; nodes without any answer in the recording are left out. Reads from disk.
std::map<QString, QJsonObject> lastKnownOf(const QString &recording, const QStringList &nodes);

} // namespace rollcall
