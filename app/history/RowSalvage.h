// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSqlDatabase>
#include <QVariantList>
#include <map>

namespace rollcall {

/// The rows of a damaged table that can still be reached, by rowid. Uses no index.
std::map<qint64, QVariantList> salvageRows(const QSqlDatabase &connection, const QString &table,
                                           const QStringList &columns);

} // namespace rollcall
