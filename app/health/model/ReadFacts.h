// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <optional>
#include <vector>

// What the readers of a watch find. Each fact replaces the previous one of its type, and an empty one withdraws it.
// None has secrets.

namespace rollcall {

/// What a node's machine showed, or Kubernetes' events of a pod.
struct HostFact
{
    enum class Status { Unread, Read, Late };
    Status status = Status::Unread;
    QJsonObject answers = {}; ///< by command, the values that the rows of `causes/hosts.json` ask about
    QString reason = {};      ///< why an answer is missing
    bool isUnagreed = false;  ///< nobody has agreed to one of the commands
    bool operator==(const HostFact &) const = default;
};

/// The figures of a node's machine. Sizes are in bytes, and 0 is unknown.
struct MachineFact
{
    qint64 at = 0; ///< in milliseconds since 1970
    double uptimeSeconds = 0;
    int cores = 0;
    std::optional<double> cpuShare = {}; ///< of all cores, since the reading before
    /// Of the service if it has a limit of its own, else of the machine.
    double memoryUsed = 0, memoryLimit = 0;
    /// While its use rises steadily, until none is left; see Crossing.
    double memorySeconds = 0, earliestSeconds = 0, latestSeconds = 0;
    QString disk = {}; ///< where it is mounted: the one that is filling up, or else the fullest
    double diskUsed = 0, diskFree = 0;
    double diskSeconds = 0;      ///< until it is full, if that is soon
    bool isDiskFollowed = false; ///< for long enough to tell that

    bool isRecentAt(const QDateTime &utc) const { return at > 0 && utc.toMSecsSinceEpoch() - at < 15 * 60'000LL; }
    bool operator==(const MachineFact &) const = default;
};

/// The way of a request, as seen on the proxy's machine.
struct ProxyWay
{
    QString program = {}; ///< empty: the way was not followed
    bool runs = false;
    std::optional<bool> listens = {};
    QStringList reached = {};            ///< the nodes that its machine can connect to
    QMap<QString, QString> blocked = {}; ///< the others that answer this computer: `timeout` or `refused`
    bool isUnsure = false;               ///< a node has seemed blocked only once
    bool wasSilent = false;              ///< the public address did not answer at that time
    bool operator==(const ProxyWay &) const = default;
};

/// What the proxy's machine showed.
struct ProxyFact
{
    QStringList read = {};                ///< of `configuration`, `log` and `state`
    std::vector<EvidencePtr> faults = {}; ///< of each of the proxy's rules that holds
    QStringList atUrl = {};               ///< the nodes that it asks at their `url`
    QStringList unused = {};              ///< those that it sends nothing to, each with its status
    bool usesAll = false;
    QString lastError = {};
    bool isErrorPassing = false; ///< it does not recur for requests to the API
    ProxyWay way = {};
    QString reason = {}; ///< why something was not read
    bool operator==(const ProxyFact &) const = default;
};

/// One reading of the proxy's access log.
struct AccessFact
{
    enum class Status { Unread, Read, Sampled, Off, NotUnderstood, NotFound, NoAccess, NotAgreed, Failed };
    Status status = Status::Unread;
    QString detail = {};
    bool hasOnlyErrors = false;
    qint64 at = 0;
    QJsonObject counts = {}; ///< of an AccessTally; as they are recorded, so that a replay judges the same figures

    bool isCounted() const { return status == Status::Read || status == Status::Sampled; }
    bool operator==(const AccessFact &) const = default;
};

/// What the end of a node's log says of the present trouble.
struct LogFact
{
    enum class Status { Unread, Read, NoAccess, Forbidden, Failed };
    Status status = Status::Unread;
    std::vector<LoggedFinding> findings = {}; ///< the most telling first
    bool isReported = false;                  ///< they are findings of their own, not only causes
    QStringList newPatterns = {};             ///< during an upgrade: errors that only the new version logs
    bool operator==(const LogFact &) const = default;
};

/// Attempts in a row at one activity that the logs show to have all worked, or all failed.
struct LoggedOutcome
{
    QString activity;
    qint64 from = 0, to = 0;
    qint64 failed = 0;
    bool operator==(const LoggedOutcome &) const = default;
};

/// What a target's log shows, whether there is trouble or not.
struct LogSurveyFact
{
    LogFact::Status status = LogFact::Status::Unread; ///< of the rounds
    bool hasMissed = false;                           ///< some lines
    QStringList files = {};
    std::vector<LoggedFinding> faults = {};   ///< its alarms
    std::vector<LoggedOutcome> outcomes = {}; ///< in the last lines of all nodes
    QJsonObject errors = {};                  ///< see LogQuotes::counted()
    bool operator==(const LogSurveyFact &) const = default;
};

} // namespace rollcall
