// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/prometheus/PrometheusApi.h"
#include "net/HttpClient.h"

#include <deque>

namespace rollcall {

/// The past of a cluster's nodes as its Prometheus has it. Sends nothing until it is first read, then one GET at a
/// time. A failure gives an answer with `trouble`, and backfilled() follows when the server is back.
class PrometheusSource final : public SeriesSource
{
    Q_OBJECT

public:
    /// Both must outlive this object.
    PrometheusSource(Clock &clock, HttpClient &http, QObject *parent = nullptr);

    /// `access`: the server's URL with route and credentials, or why it may not be asked. Reading waits for the first
    /// call. Without `prometheus` in the file, all answers are empty.
    void configure(std::shared_ptr<const ClusterFile> file, Result<HttpRequest> access);
    /// One English line; empty if all is well. May quote the server.
    QString trouble() const;

    Job read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done) override;
    /// Leaves the times of each series open.
    Job catalogue(std::function<void(std::vector<SeriesInfo> &&)> done) override;

private:
    struct Reading
    {
        SeriesQuery query;
        Job::Reply<SeriesAnswer> reply;
        SeriesAnswer answer = {};
        std::optional<std::vector<promapi::Range>> ranges = {}; ///< still to ask
    };
    template <class Value>
    void get(const QString &endpoint, const QMap<QString, QString> &parameters,
             std::function<Result<Value>(const QByteArray &)> parse, std::function<void(Value &&)> take);
    void proceed();
    void discover();
    void readRange(const promapi::Range &range);
    void fail(const QString &why);

    Clock &m_clock;
    HttpClient &m_http;
    std::shared_ptr<const ClusterFile> m_file;
    std::optional<HttpRequest> m_access;
    promapi::Inventory m_inventory;
    QString m_failure;
    bool m_isWanted = false;
    TimePoint m_discoverAt;
    int m_failedRanges = 0; ///< in a row; a server that is overloaded by them is asked less and less often
    std::deque<Reading> m_readings;
    std::unique_ptr<Timer> m_timer;
    std::unique_ptr<HttpCall> m_call; ///< kept until its answer is parsed
    Job m_parsing;
};

} // namespace rollcall
