// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <utility>
#include <vector>

namespace rollcall::demo {

/// A ZIP archive of these files: name and content.
QByteArray zipOf(const std::vector<std::pair<QByteArray, QByteArray>> &files);

/// A profile in the format of Go's pprof, compressed with gzip: one sample of one function.
QByteArray profileOf(const QByteArray &type, const QByteArray &unit, const QByteArray &function, quint32 value);

} // namespace rollcall::demo
