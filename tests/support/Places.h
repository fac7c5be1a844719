// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall::test {

QString sourcePath(const char *name);
/// Below tests/data.
QString dataPath(const QString &name = {});
/// The program of this build.
QString programPath();

} // namespace rollcall::test
