// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QJsonValue>
#include <QStringList>
#include <set>
#include <vector>

namespace rollcall {

/// What a settings file assigns, in its order and with its secrets.
struct Assignments
{
    static constexpr int Deepest = 16;

    /// By path. At any depth, null is a value that was not understood. Undefined removes the setting.
    std::vector<std::pair<QStringList, QJsonValue>> values;
    std::set<int> unclearLines;
    bool hasAllKeys = false; ///< the unclear lines hide only values
};

// Their errors never quote the file.

/// Understands assignments of literals, YAML and simple variables. Runs nothing.
Result<Assignments> readRubySettings(const QString &text);
Result<Assignments> readTomlSettings(const QString &text);

} // namespace rollcall
