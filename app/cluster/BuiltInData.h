// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QString>
#include <utility>
#include <vector>

namespace rollcall {

/// The files of a folder of `resources/`, such as `products`: each with its name without `.json`, sorted by `order`.
std::vector<std::pair<QString, QJsonObject>> builtInData(const QString &folder);

} // namespace rollcall
