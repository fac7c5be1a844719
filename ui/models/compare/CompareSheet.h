// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TextGrid.h"
#include "watch/compare/InventoryComparison.h"
#include <QCoreApplication>

namespace rollcall {

/// What the Compare page shows. Rows with a severity are the differences. Holds no secret.
struct CompareSheet
{
    TextGrid settings = {}; ///< over time: all changes
    TextGrid expected = {}; ///< settings that differ only by each node's own name or address
    TextGrid software = {};
    QStringList gaps = {};     ///< what was not compared, as sentences
    QString noDifference = {}; ///< stands in for the settings if none differs
    /// Shown instead of everything else, unless empty.
    QString emptyTitle = {};
    QString emptyText = {};
    bool isSettingMismatch = false; ///< one that the guide's configuration change can mend

    QString toCsv() const;
    QString toMarkdown(const QString &title) const;

    bool operator==(const CompareSheet &) const = default;
};

/// The words that all kinds of comparison share.
class CompareWords
{
    Q_DECLARE_TR_FUNCTIONS(CompareWords)

public:
    using Kind = InventoryComparison::Kind;

    static QString name(Kind kind, const QString &key = {});
    /// `value` has passed the redaction.
    static QString value(Kind kind, const QJsonValue &value);
    static QString gap(const InventoryComparison::Omission &omission);
    /// The first few, with all in its details.
    static TextGrid::Cell list(const QStringList &items);
    /// Both kinds of tables, with these columns after the first.
    static CompareSheet sheet(std::vector<TextGrid::Column> columns);
};

} // namespace rollcall
