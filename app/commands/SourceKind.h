// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// Whether the sources of a command are one cluster file, and not logs, dumps or archives.
bool isClusterFile(const QStringList &paths);
/// An IP address or `host:port`. A host name alone could as well be a missing file.
bool isBareAddress(const QString &word);

} // namespace rollcall
