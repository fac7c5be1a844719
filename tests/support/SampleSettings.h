// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/Places.h"

#include <QFile>

namespace rollcall::test {

/// A made-up `gitlab.rb` or `deployment.toml`. Its secrets begin with PLANTED.
inline QByteArray sampleSettings(const QString &name)
{
    QFile file(dataPath(QStringLiteral("settings/") + name));
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace rollcall::test
