// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogIndex.h"
#include "watch/inspection/Visit.h"

namespace rollcall {

/// The end of one log.
struct LogTail
{
    QString node;
    QString name;
    QByteArray text;
    std::optional<int> zone = {}; ///< of its host, in minutes east of UTC
    qint64 skew = 0;              ///< how far its host's clock is ahead of ours, if the reading showed that

    /// Adds what a later reading of the same log has more, and keeps about `room` bytes. Returns the number of lines
    /// that are newer; nothing if the reading does not reach back to the last.
    std::optional<qsizetype> join(const LogTail &later, qsizetype room);
};

/// What nginx logged as errors, without the prefix of each line, by time on our clock.
using ProxyErrors = std::multimap<qint64, QString>;

LogIndexPtr indexOfTails(const std::vector<LogTail> &tails, const std::shared_ptr<const Redaction> &redaction);
/// Moves the entries to this computer's clock.
LogIndex onOurClock(LogIndex index, const std::vector<LogTail> &tails, const ClusterState &state);
ProxyErrors proxyErrorsIn(const LogIndex &index, const QString &proxy);
/// Whether the proxy has error logs that may be read.
bool hasProxyLog(const ClusterState &state,
                 const std::function<bool(const HostMachine &, const HostCommand &)> &isAgreed);
/// Whether a Go stack dump in the text lacks its first line, which says why the process ended.
bool beginsWithinCrash(const QByteArray &text);

/// From the proxy's own time, followed by what `tail` prints of one or several files. `host`: that of the site.
std::vector<LogTail> proxyTailsIn(const QString &proxy, const QByteArray &host, const QByteArray &output, qint64 now);

/// Asks for the ends of logs within a visit, which must have a source and must not outlive it.
class TailFetch
{
public:
    TailFetch(Clock &clock, Visit &visit) : m_clock(clock), m_visit(visit) {}

    void askHost(HostAccess &access, const HostMachine &machine);
    /// For its error logs. False if there are none that may be read.
    bool askProxy(HostAccess &access, const ClusterState &state,
                  const std::function<bool(const HostMachine &, const HostCommand &)> &isAgreed);
    /// A node of a cluster answers with the last lines of all that it reaches.
    void askApi(std::size_t offer, int lines);
    /// The built-in cluster has no ssh, and keeps its journals beside its token.
    void takeBuiltInJournal(const TargetSettings &node);
    /// The container's output, and that of the one before it.
    void askPod(const TargetState &pod);

    std::vector<LogTail> tails;
    std::map<QString, LogFact::Status> results; ///< by node
    QMap<QString, QString> refused;             ///< by node, the command for a log that needs root
    QMap<QString, QString> sshFaults;           ///< by node, why its commands did not run
    QMap<QString, QByteArray> figures;          ///< by node, what MachineFigures reads
    QSet<QString> reached;                      ///< the nodes on which a command ran to its end

private:
    void run(HostAccess &access, const HostMachine &machine, const QStringList &names);
    void takeOutput(const QString &node, const HostCommand &command, const HostOutcome &outcome, QByteArray text);
    void askPodLog(std::size_t offer, const QString &node, bool isLong);
    void add(const LogTail &tail);
    void takeListed(const ClusterState &state, const QString &asked);

    Clock &m_clock;
    Visit &m_visit;
    QByteArray m_body;
    QByteArray m_publicHost;
};

} // namespace rollcall
