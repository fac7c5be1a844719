// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/NearestWord.h"

#include <algorithm>
#include <array>
#include <vector>

namespace rollcall {

namespace {

/// The number of letters to insert, remove, replace or swap with a neighbour to turn one text into the other.
int editDistance(const QString &a, const QString &b)
{
    const auto columns = static_cast<std::size_t>(b.size()) + 1;
    std::array<std::vector<int>, 3> rows;
    for (auto &row : rows)
        row.resize(columns);
    for (std::size_t j = 0; j < columns; ++j)
        rows[1][j] = static_cast<int>(j);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        rows[2][0] = static_cast<int>(i);
        for (qsizetype j = 1; j <= b.size(); ++j) {
            const auto at = static_cast<std::size_t>(j);
            const bool isSame = a[i - 1] == b[j - 1];
            int best = std::min({rows[1][at] + 1, rows[2][at - 1] + 1, rows[1][at - 1] + (isSame ? 0 : 1)});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                best = std::min(best, rows[0][at - 2] + 1);
            rows[2][at] = best;
        }
        std::rotate(rows.begin(), rows.begin() + 1, rows.end());
    }
    return rows[1][columns - 1];
}

} // namespace

QString nearestWord(const QString &text, const QStringList &candidates)
{
    QString nearest;
    if (text.size() > 64)
        return nearest;
    int least = std::max(1, static_cast<int>(text.size()) / 3) + 1;
    for (const QString &candidate : candidates) {
        const int distance = editDistance(text.toLower(), candidate.toLower());
        if (distance < least && distance < candidate.size()) {
            least = distance;
            nearest = candidate;
        }
    }
    return nearest;
}

QString didYouMean(const QString &text, const QStringList &candidates)
{
    const QString nearest = candidates.contains(text) ? QString() : nearestWord(text, candidates);
    return nearest.isEmpty() ? QString() : QStringLiteral(" (did you mean %1?)").arg(nearest);
}

} // namespace rollcall
