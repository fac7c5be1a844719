// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ChangeHistory.h"
#include "guide/procedure/Procedure.h"
#include "health/model/ClusterState.h"

/// The values that a change of the configuration is to end with. Each setting is named by a word: `KEY`, or
/// `KEY=VALUE` if its new value is known.
namespace rollcall::wantedsettings {

/// Replaces the request's keys and their values.
void put(ProcedureRequest &request, const QStringList &words);
/// By key. Empty for every other procedure. A rollback wants the values from before, if all of them are known.
QMap<QString, QString> of(const ProcedureRequest &request);
/// Adds `valuesToSet`: a part of a configuration in JSON, with the values that a command can set. Those below a
/// section's own settings, such as a plugin's, are left to the editor. `procedure.value` for a value that the nodes
/// could never show, or that may be secret or personal: plans, journals and alerts have them.
Result<void> complete(ProcedureRequest &request, const ClusterState &state);
/// How many values that is.
qsizetype countToSet(const ProcedureRequest &request);
/// The keys, with their values in full, for a GuideText.
QJsonValue shown(const ProcedureRequest &request);

/// The words that undo the entry's changes of Mattermost's settings; empty if it has none. The guide changes all
/// nodes, so an old value is only named if the other nodes have it.
QStringList undoing(const ChangeEntry &entry, const ClusterState &state);

/// As one line that people can edit: with commas between the words, and quotes around values that need them.
QString line(const QStringList &words);
QStringList wordsOf(const QString &line);

} // namespace rollcall::wantedsettings
