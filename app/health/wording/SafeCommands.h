// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// The output of a suggested command ends up in tickets and chats, so none may print a secret.

namespace rollcall {

/// If this template prints lines of a Mattermost log, adds a filter that cuts off what they quote of a data source.
QString withLogFilter(const QString &command);
/// Puts `sudo` before each call of Docker in a template, because its socket belongs to root.
QString withDockerAsRoot(QString command);

} // namespace rollcall
