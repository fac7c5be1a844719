// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "bundle/collect/AnswerFile.h"
#include "bundle/collect/BundleSource.h"
#include "bundle/collect/Collector.h"
#include "bundle/collect/SizeEstimate.h"

#include <deque>
#include <map>
#include <optional>

namespace rollcall {

/// Asks the nodes for everything that is offered. All nodes are asked at the same time, but each port for one thing
/// after the other, so that a cluster in trouble is not burdened further. A port that is silent is asked no more.
class RequestCollector final : public Collector
{
    Q_OBJECT

public:
    struct Options
    {
        QDateTime from; ///< of the logs
        QDateTime to;   ///< invalid: no end
        bool hasLogs = true;
        qint64 mostLogBytes = 0; ///< of all logs together
    };

    /// `source` and `clock` must outlive it.
    RequestCollector(BundleSource &source, Clock &clock, Options options, QObject *parent = nullptr);
    ~RequestCollector() override;

    /// Also asks how long the logs are.
    void prepare() override;
    void collect(const std::shared_ptr<Staging> &staging) override;
    void cancel(const QString &reason) override;
    bool isDone() const override { return m_staging && m_open == 0; }
    std::vector<BundleItem> items() const override;
    std::vector<BundleGap> gaps() const override { return m_gaps; }

private:
    struct Task;
    /// The requests to one port of one node.
    struct Lane
    {
        std::deque<std::size_t> waiting;
        bool isBusy = false;
        int lateAnswers = 0;                   ///< timeouts in a row
        std::optional<CollectOutcome> silence; ///< why it is asked no more; absent: it answers
    };

    bool isMeasured() const { return m_measuring == 0; }
    const CollectOffer &offerOf(const Task &task) const;
    void addTask(std::size_t offer);
    void measure(std::size_t task);
    void shareLogs();
    void estimate();
    void startEstimate();
    bool asksForEnd(const Task &task) const;
    void enqueue(std::size_t index);
    void advance();
    void start(std::size_t index);
    std::unique_ptr<AnswerReceiver> receiverFor(const Task &task);
    void ended(std::size_t index, std::size_t way, const HttpResult &result, bool isCutOff);
    bool isSwitchedOff(const CollectOffer &offer, const HttpResult &result) const;
    void silence(Lane &lane, const CollectOutcome &outcome);
    void askForMissingLogs();
    void endShared(std::size_t index, const std::map<QString, qint64> &covered, const CollectOutcome &outcome);
    void close(std::size_t index, const CollectOutcome &outcome);
    QString nodeOf(const QString &host) const;
    BundleFile describe(const Task &task) const;

    BundleSource &m_source;
    Clock &m_clock;
    Options m_options;
    std::shared_ptr<Staging> m_staging; ///< null before collect()
    std::vector<std::unique_ptr<Task>> m_tasks;
    std::map<QString, Lane> m_lanes; ///< by origin
    std::vector<std::unique_ptr<SizeEstimate>> m_estimates;
    std::size_t m_startedEstimates = 0;
    int m_measuring = 0;
    int m_open = 0;
    int m_running = 0;
    int m_openLogs = 0;                    ///< tasks that may still give a node's own log
    std::vector<std::size_t> m_withoutLog; ///< tasks of nodes that cannot give their own log alone
    std::vector<BundleGap> m_gaps;
};

} // namespace rollcall
