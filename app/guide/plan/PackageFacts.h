// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanInput.h"

namespace rollcall {

/// The nodes that are only a service on the host of a web node.
QStringList guestsOf(const ClusterState &state);

/// For a product whose package bundles its other parts (GitLab): what the nodes' roles, their settings files and the
/// database tell. Call it after the other facts are in.
///  - `key.NAME`: `set` on the nodes in `where.key.NAME`. Lists have no numbers in it, and a role is `key.roles.ROLE`.
///  - `keys`: `listed`, if all other keys are `unset`, except those below a `computed.key.NAME`
///  - a switch of the settings file, by its dotted path: `true` or `false`
///  - `nodes`: `one`, only if the whole installation is one host; `webNodes`: `one` or `several`
///  - `database`, `redis`: `local`, if the first web node uses its bundled one; `external`, if the only host has none
///  - `pgbouncer`, `container`: `true` or `false`; `edition`: `enterprise` or `community`
///  - `registry.storage`: `s3` or `other`; `storages`: `shared`, if two have one path, or `apart`
///  - `size.TABLE`: `large`; `sizes`: `listed`, if all other tables are `small`
void learnPackage(ClusterFacts &facts, const ClusterState &state);

/// What the lists above imply for a name that is not among the facts; absent if it is unknown.
std::optional<QString> impliedFact(const QString &name, const ClusterFacts &facts);

/// The keys that make a condition hold: `sidekiq.negate (app1)`.
QStringList keysBehind(const Condition &condition, const ClusterFacts &facts);

} // namespace rollcall
