// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include "products/ProbeBuilder.h"

#include <QJsonValue>
#include <functional>

/// User-defined probes (`probes[]` in the cluster file): creates them and checks answers against the expectations. The
/// same for every product. Internal to this folder.
namespace rollcall::expectations {

/// Adds the credentials that the probe's `auth` asks for, in the product's own way.
using Authorize = std::function<void(HttpRequest &, GenericProbe::Auth)>;

/// The probes to run with this target: those that name it, and those with their own URL that are assigned to it (see
/// GenericProbe::carrier).
std::vector<ProbeSpecPtr> probes(const ClusterFile &file, const probes::Target &target, const Authorize &authorize);

/// Checks the expectations and reads the component rows. Accepts any answer.
Observation read(const Answer &answer);

/// Rows of name, state and message, in any of the formats that health endpoints use: a list of objects, an object of
/// objects or of lists of objects, an object of texts, or a list of names that failed. Rows with an unknown state are
/// omitted.
std::vector<Component> componentsOf(const std::vector<QJsonValue> &values);

} // namespace rollcall::expectations
