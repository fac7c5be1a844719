// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostCommand.h"
#include <QJsonObject>

namespace rollcall {

/// What the output of the host command with this name says. Empty if it cannot be read.
QJsonObject readInspection(const QString &command, const QString &output, const HostMachine &machine);

/// Whether the output or the first error of a command says that the service has no container.
bool showsNoContainer(const QString &output, const QString &error);

/// The newest warning in a list of Kubernetes events, as `warning`. Empty if it is no such list.
QJsonObject readPodEvents(const QByteArray &answer, const QString &pod);

} // namespace rollcall
