// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <map>

namespace rollcall {

/// The content of `config-differences.json`: what compareNodeConfigs() finds, with each node's value (null if not set).
/// `nodes`: by name. Hidden values can be compared, because equal secrets have equal marks; masked ones cannot.
QJsonObject compareConfigurations(const std::map<QString, QJsonObject> &nodes);

} // namespace rollcall
