// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ReadFacts.h"

#include <QByteArray>
#include <QString>
#include <vector>

namespace rollcall {

/// How far a file was read. The mark stands for the bytes before that place, so it also finds the file after a
/// rotation, whether that renamed or copied it.
struct LogCursor
{
    qint64 offset = 0;
    QByteArray mark = {};
};

/// What a log has gained.
struct LogGrowth
{
    struct Piece
    {
        qint64 wanted = 0; ///< where it would begin without a budget
        qint64 from = 0;
        QByteArray text = {};
        LogCursor end = {};
        qint64 changedAt = 0; ///< by the host's clock, in milliseconds
    };
    std::vector<Piece> pieces = {}; ///< the rest of a rotated file comes first
    bool isStamped = false;         ///< no file, but lines that begin with a time and may repeat earlier ones
    qint64 hostTime = 0;            ///< 0: it is this computer
    int zone = 0;                   ///< of the host, in minutes east of UTC
    std::optional<AccessFact::Status> failure = {};

    bool isCut() const;

    /// At most the newest `most` bytes of each piece. May block.
    static LogGrowth ofFile(const QString &path, const LogCursor &cursor, qint64 most);
    /// From the output of the command `file`, or if stamped, `journal` or `output`.
    static LogGrowth ofOutput(QByteArrayView output, bool isStamped);
};

} // namespace rollcall
