// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QStringList>

namespace rollcall {

/// A part of a recorder's recording on its way to a window: a line of JSON, then the exported file in base64.
struct AnswerExcerpt
{
    static constexpr qsizetype MostBytes = qsizetype(128) << 20;

    QStringList marks;    ///< see HistoryExcerpt::marksOf()
    qsizetype offset = 0; ///< of the file in the output
    qsizetype size = 0;   ///< 0: it has nothing of that time

    /// Blocks. Times are UTC in milliseconds since 1970.
    static Result<QByteArray> print(const QString &folder, const QStringList &marks, qint64 from, qint64 to);
    /// Absent until its line is complete. A login may print other lines first.
    static std::optional<AnswerExcerpt> find(const QByteArray &output);
};

} // namespace rollcall
