// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// Splits what is read from standard input into lines.
class TypedLines
{
public:
    /// The lines that these bytes complete. The beginning of an endless one is dropped.
    QStringList take(const QByteArray &bytes);
    /// What came after the last line break.
    QString takeRest();
    /// Whether lines that were read at once come from `yes`, or the like.
    static bool isFlood(const QStringList &lines);

private:
    QByteArray m_rest;
};

} // namespace rollcall
