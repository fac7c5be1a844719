// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <QJsonObject>

namespace rollcall {

/// An alert reaches more people than the logs and settings that it quotes. Returns it, or what is stored about it,
/// without e-mail addresses, user names, users' IP addresses, what users wrote and freely chosen settings. The
/// addresses of servers stay. A command that needs a hidden value is left out, and its step gets `commandHidden`.
QJsonObject withoutPeople(const QJsonObject &alert, const ClusterState &state);

} // namespace rollcall
