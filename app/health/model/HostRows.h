// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Finding.h"

#include <QJsonArray>

// The rows that say what a host's answers mean: `resources/causes/hosts.json`, and `states` in `resources/services/`.

namespace rollcall {

/// What rows may ask about. `seen` is HostFact::answers; its values are named `COMMAND.KEY`.
QJsonObject hostValues(const TargetSettings &node, const QJsonObject &seen, const Finding &cause, bool hasLivePeer);
/// With `more` in place of those of the same name.
QJsonObject overlaid(QJsonObject values, const QJsonObject &more);

/// Whether each expression of the row's `when` matches its whole value. What is missing or false is empty.
bool rowFits(const QJsonObject &row, const QJsonObject &values);
/// Empty if none fits.
QJsonObject firstFittingRow(const QJsonArray &rows, const QJsonObject &values);
/// The row for the state of the node's service. It has an `id` if that state is a cause.
QJsonObject serviceStateRow(const TargetSettings &node, const QJsonObject &values);
/// The source text for such an `id`; empty if it is unknown.
QByteArray serviceStateMeaning(const QString &id, bool isPast = false);

} // namespace rollcall
