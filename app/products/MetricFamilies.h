// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/PrometheusText.h"

#include <QHash>
#include <QMap>
#include <QString>
#include <optional>
#include <span>
#include <vector>

/// Converts the samples of a Prometheus answer into figures. Internal to this folder.
namespace rollcall::prometheus {

/// How to combine the samples of a family into one number.
enum class Fold {
    Sum,      ///< counters, and gauges that can be added up over their labels
    Largest,  ///< for lags and scores
    Earliest, ///< for times; 0 is none
    Last,     ///< for a single sample without labels
    None,     ///< they are only visited, also those about plugins
};

/// What a figure measures, and thereby which values are impossible. None can be negative, infinite or no number.
enum class Unit {
    Amount, ///< seconds, bytes, totals, scores
    Count,  ///< things that exist right now in one process: a whole number, and no more than fit into any memory
};

struct Family
{
    const char *name;   ///< the name used by the node
    const char *series; ///< the name shown to the user; null: its samples are only visited
    Fold fold;
    Unit unit = Unit::Amount;
};

/// A lookup table for the metric families that a product shows.
class FigureTable
{
public:
    /// `families` must outlive the table.
    explicit FigureTable(std::span<const Family> families);
    /// Adds the values to `series` under the names shown to the user. A figure with an impossible sample is left out,
    /// because it is unknown. Metrics of plugins (label `plugin_id`) are ignored, because they do not describe the
    /// node.
    Tally read(QByteArrayView text, QMap<QString, double> &series,
               const std::function<void(const Sample &)> &alsoVisit = {}) const;

private:
    const Family *familyOf(QByteArrayView name) const;

    QHash<QByteArrayView, const Family *> m_byName;
    /// Most lines of a large answer belong to other families. Comparing prefixes avoids hashing their names.
    std::vector<QByteArrayView> m_prefixes;
};

std::optional<double> figure(const QMap<QString, double> &series, const QString &name);

} // namespace rollcall::prometheus
