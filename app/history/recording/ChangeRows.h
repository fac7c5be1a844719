// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>
#include <vector>

namespace rollcall {

class Database;

/// The state changes of a time range as they are stored, on their way to another history.
struct ChangeRows
{
    struct Row
    {
        qint64 utc = 0;
        QString state;
        QString verdict;
        QByteArray content;
    };
    static constexpr int Most = 20'000;
    qint64 from = 0;
    qint64 to = 0; ///< not part of the range
    std::vector<Row> rows = {};

    static Result<ChangeRows> read(const QString &recording, qint64 from, qint64 to);
    /// Adds those that the recording lacks, in one transaction.
    bool addTo(Database &recording) const;
};

} // namespace rollcall
