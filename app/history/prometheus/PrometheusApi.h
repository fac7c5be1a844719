// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "history/samples/Series.h"

#include <map>
#include <set>

/// What Rollcall asks a Prometheus server, and what the answers mean. Pure functions.
namespace rollcall::promapi {

/// How Prometheus knows a node.
struct Scraped
{
    QString instance = {};
    std::set<QString> jobs = {};              ///< several if the job was renamed
    std::map<QString, QString> families = {}; ///< Rollcall's name of a metric to that of Prometheus

    bool operator==(const Scraped &) const = default;
};

struct Inventory
{
    std::map<QString, Scraped> nodes = {}; ///< by name
    QString trouble = {};                  ///< names the nodes that were not found, and what to do; empty: none

    bool operator==(const Inventory &) const = default;
};

/// For `/api/v1/series`: all the metrics that are read.
QString selector(const ClusterFile &file);
/// Matches its answer to the nodes: by `instance`, else by address, else by name. Where that is ambiguous, it does not
/// guess. `prometheus.malformed`.
Result<Inventory> readInventory(const QByteArray &body, const ClusterFile &file);

/// One request to `/api/v1/query_range`. Times are UTC in milliseconds.
struct Range
{
    QString metric = {};
    QString family = {};
    std::map<QString, Scraped> nodes = {};
    qint64 from = 0;
    qint64 to = 0;
    qint64 step = 0;

    /// PromQL for the minimum, mean and maximum in each step. Unlike a plain selector, it never repeats an old sample.
    QString query() const;
    /// One line for each node that has points. `prometheus.malformed`.
    Result<std::vector<SeriesLine>> read(const QByteArray &body) const;
};

/// The requests that answer `query`.
std::vector<Range> rangesFor(const SeriesQuery &query, const Inventory &inventory);

} // namespace rollcall::promapi
