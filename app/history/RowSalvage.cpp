// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/RowSalvage.h"

#include <QDateTime>
#include <QSqlError>
#include <QSqlQuery>

namespace rollcall {

using namespace Qt::StringLiterals;

std::map<qint64, QVariantList> salvageRows(const QSqlDatabase &connection, const QString &table,
                                           const QStringList &columns)
{
    std::map<qint64, QVariantList> rows;
    QSqlQuery query(connection);
    query.setForwardOnly(true);
    // Narrows the range by what it reads. Returns false if it runs into damage.
    const auto scan = [&](qint64 &first, qint64 &last, bool isForward) {
        query.exec(u"SELECT rowid, %1 FROM %2 NOT INDEXED WHERE rowid BETWEEN %3 AND %4 ORDER BY rowid %5"_s.arg(
            columns.join(u','), table, QString::number(first), QString::number(last),
            isForward ? u"ASC"_s : u"DESC"_s));
        while (query.next()) {
            const qint64 id = query.value(0).toLongLong();
            if (id < first || id > last)
                return false;
            for (int i = 1; i <= columns.size(); ++i)
                rows[id].append(query.value(i));
            (isForward ? first : last) = isForward ? id + 1 : id - 1;
        }
        return !query.lastError().isValid();
    };
    // Rowids are counters or times, so the rows lie near zero or near the present.
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    std::vector<std::pair<qint64, qint64>> unread{{0, now}, {now + 1, qint64(1) << 62}};
    while (!unread.empty()) {
        auto [first, last] = unread.back();
        unread.pop_back();
        if (scan(first, last, true) || scan(first, last, false))
            continue;
        // Both ends are damaged. Intact pages may lie between them, so look at growing distances from each.
        const auto resumesAt = [&, from = first, to = last](qint64 at) {
            std::pair rest(at, to);
            scan(rest.first, rest.second, true);
            if (rest.first != at)
                unread.insert(unread.end(), {{from, at - 1}, rest});
            return rest.first != at;
        };
        qint64 step = 1;
        while (step < last - first && !resumesAt(first + step) && !resumesAt(last - step))
            step += 1 + step / 4;
    }
    return rows;
}

} // namespace rollcall
