// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "logs/LogSelection.h"
#include "logs/NodeStory.h"

namespace rollcall {

/// One problem on one or several nodes, without a long break.
struct LogFinding
{
    struct Part
    {
        std::size_t row = 0; ///< the entry that tells it best
        qint64 first = 0;
        qint64 last = 0;
        qint64 count = 0;

        void add(const Part &other)
        {
            *this = count == 0
                        ? other
                        : Part{row, std::min(first, other.first), std::max(last, other.last), count + other.count};
        }
    };

    enum class Basis : quint8 {
        Errors,
        ClientsFail, ///< no request of its clients has succeeded since
        RouteFails,  ///< no request of its kind has succeeded since
        AllFails,    ///< no request at all has
        LastWords,   ///< a log ends with it
    };

    Code code = Code::LogRepeatedError;
    Severity severity = Severity::Warning;
    Part all = {};
    std::map<quint16, Part> nodes = {};
    EvidencePtr evidence = {};
    std::vector<std::size_t> rows = {};      ///< without those of findings that were joined to it
    std::vector<std::size_t> requests = {};  ///< the failed ones among those
    std::set<quint8> services = {};          ///< if several ended at once
    std::vector<std::size_t> others = {};    ///< an entry of each other service or plugin that failed with it
    std::vector<std::size_t> novelties = {}; ///< entries that were new as it began, but share nothing else with it
    std::optional<std::pair<std::size_t, qint64>> lateCopy =
        {};              ///< an entry of a node that logs the same, and how much later
    qint64 workedAt = 0; ///< the later success that proves it over
    Basis basis = Basis::Errors;
    qint64 earlier = 0;   ///< when an earlier period of it began
    bool isNewest = true; ///< false: it happened again later, or the start that failed was not the last
    bool isEnd = false;   ///< it tells why a process is not running at the end of its log
    bool isOver = false;  ///< all its nodes went on without it
    int weight = 0;       ///< higher if it is new, and if only sick nodes log it

    /// Added for a database or cache that is down, because others wait for it.
    static constexpr int DependencyWeight = 8;
};

struct LogJudgement
{
    std::vector<LogFinding> findings; ///< the most telling first
    std::vector<NodeStory> stories;   ///< as the nodes of the index, which must outlive them
    qint64 unservedSince = 0;         ///< every request has failed from then on; 0: not so
};

/// What is known of the nodes besides their logs.
struct LogCircumstances
{
    LogFocus focus = {};
    QStringList running = {}; ///< they answered after their logs were written
    QStringList well = {};
    QStringList ready = {}; ///< their own health check passed, whatever else is wrong with them
    bool isMailOff = false;
    QHash<QString, int> ports = {}; ///< where nodes that do not answer were asked
    /// Whether an address is that of another node. Anybody can connect to a gossip port, Rollcall too.
    std::function<bool(const QString &node, const QString &address)> isPeer = {};
    qint64 readAt = 0; ///< when the logs were read from running nodes; 0: unknown

    /// Whether the node's answers show that the process did not stay down for this reason.
    bool refutes(const LogIndex &index, const LogEntry &reason) const;
};

LogJudgement judgeLog(const LogIndex &index, const LogCircumstances &circumstances);

} // namespace rollcall
