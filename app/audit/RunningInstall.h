// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Installation.h"
#include "cluster/ClusterFile.h"

#include <QJsonObject>

namespace rollcall {

/// Whether the cluster file's keys lead to this container.
bool isDescribed(const Installation::Container &container, const Installation &seen, const InstallSettings &install);

/// The running server of the unit that the cluster file names; null if none was seen.
const Installation::Server *serverOf(const Installation &seen, const InstallSettings &install);

/// The value of the key `install` that describes what runs on the host. Empty unless that is certain.
QJsonObject runningInstall(const Installation &seen, const InstallSettings &install);

} // namespace rollcall
