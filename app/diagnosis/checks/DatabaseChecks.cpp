// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "diagnosis/checks/Examination.h"
#include "health/model/ConnectionLimits.h"
#include "health/model/Databases.h"

namespace rollcall {

namespace {

/// Says so if it is.
bool isPartUnread(Examination &exam, const DatabaseFact &status, const QString &part)
{
    if (!status.unread.contains(part))
        return false;
    exam.unknown(QT_TRANSLATE_NOOP("Wording", "these parts of the database's status cannot be read: {parts}"),
                 {{"parts", part}});
    return true;
}

/// Without a name, Rollcall reads the maintenance database, which the product does not use.
bool lacksDatabaseName(const ClusterFile &file)
{
    return file.database.name.isEmpty() && file.databaseName() == u"postgres";
}

void checkLocks(Examination &exam, const TargetState &server)
{
    const Argument name{"node", server.settings.name};
    const std::vector<Blockage> &all = server.facts.databaseTrail.blockages;
    const bool isReported = exam.problem.find(Code::DatabaseBlocked) != nullptr;
    // A busy database always has brief waits.
    if (all.empty() || all.front().seconds <= 1) {
        if (!isReported && lacksDatabaseName(*exam.state.file)) {
            exam.lacking(
                QStringLiteral("database"),
                QT_TRANSLATE_NOOP("Wording", "locks were not checked: that needs database.name in the cluster file"),
                {});
        } else if (!isReported) {
            exam.done.insert(Look::Locks);
            exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "no statement on {node} has waited over a second for a lock"),
                          {name});
        }
        return;
    }
    const Blockage &longest = all.front();
    exam.sawMechanism = true;
    if (longest.holder == Blockage::Holder::Client && !isReported) {
        exam.done.insert(Look::Locks);
        exam.found(
            QT_TRANSLATE_NOOP("Wording",
                              "session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}"),
            {{"pid", QString::number(longest.root.pid)},
             {"session", sessionSummary(longest.root)},
             {"nodes", name.value},
             {"waitedSeconds", exam.phrases.duration(Milliseconds(qint64(longest.seconds * 1000)))}});
    } else {
        exam.found(QT_TRANSLATE_NOOP("Wording", "blocked statements on {node}: at least {count}"),
                   {name, {"count", exam.phrases.figure(longest.waiters)}});
    }
}

void checkConnections(Examination &exam, const TargetState &server, const DatabaseFact &status)
{
    if (status.available <= 0)
        return;
    const bool isCrowded = status.connections >= 0.8 * status.available;
    const Finding *reported = exam.problem.find(Code::DatabaseConnections);
    exam.sawMechanism |= isCrowded;
    if (!reported || reported->evidence->subject.name)
        exam.foundIf(
            isCrowded,
            !status.limitedBy.isEmpty()
                ? QT_TRANSLATE_NOOP(
                      "Wording",
                      "{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}")
                : QT_TRANSLATE_NOOP("Wording",
                                    "{connections} of {most} connections are in use on the database server {nodes}"),
            {{"connections", exam.phrases.figure(status.connections)},
             {"most", exam.phrases.figure(status.available)},
             {"limitedName", Wording::plain(limitedName(*exam.state.file, status))},
             {"nodes", server.settings.name}});
    const auto most = std::max_element(status.clients.begin(), status.clients.end());
    if (isCrowded && most == status.clients.end())
        return;
    exam.done.insert(Look::Connections);
    if (isCrowded)
        exam.found(
            QT_TRANSLATE_NOOP("Wording", "the client with the most connections to {node} is {client}, with {count}"),
            {{"node", server.settings.name}, {"client", most.key()}, {"count", exam.phrases.figure(*most)}});
}

/// Tells of the fullest one.
void checkPools(Examination &exam)
{
    std::optional<PoolFigures> fullest;
    QString poolName;
    QString nodeName;
    for (const TargetState *node : exam.leads.nodes) {
        const MetricsFact *metrics = current(node->facts.metrics);
        if (!metrics)
            continue;
        for (const auto &[name, pool] : metrics->pools.asKeyValueRange()) {
            if (pool.most > 0 && (!fullest || pool.used / pool.most > fullest->used / fullest->most)) {
                fullest = pool;
                poolName = name;
                nodeName = node->settings.name;
            }
        }
    }
    if (fullest && !exam.problem.find(Code::DatabaseConnections))
        exam.foundIf(
            isNearlyFull(*fullest),
            QT_TRANSLATE_NOOP("Wording",
                              "{connections} of {most} connections of the database pool {name} are in use on {nodes}"),
            {{"connections", exam.phrases.figure(fullest->used)},
             {"most", exam.phrases.figure(fullest->most)},
             {"name", poolName},
             {"nodes", nodeName}});
}

bool mayWaitForStatements(const Finding &finding)
{
    const QString timeIn = *finding.evidence->users.timeIn;
    return finding.code == Code::ClusterOverloaded ||
           (finding.code == Code::ActivitySlow && (timeIn.isEmpty() || timeIn == u"query" || timeIn == u"database"));
}

/// A round sees only what runs at that instant. So the last sighting counts for a while, and none rules nothing out.
void checkStatements(Examination &exam)
{
    constexpr double RecentSeconds = 60;
    constexpr std::size_t MostStatements = 3;
    std::vector<std::pair<QString, StatementsFact::Statement>> statements;
    for (const TargetStatePtr &server : databasesOf(exam.state)) {
        const DatabaseFact *status = statusOf(server->facts);
        const StatementsFact &seen = server->facts.statements.orEmpty();
        if (!status || std::abs(status->now - seen.at) > RecentSeconds)
            continue;
        for (const StatementsFact::Statement &row : seen.statements)
            statements.emplace_back(server->settings.name, row);
    }
    std::ranges::stable_sort(statements, std::greater(), [](const auto &each) { return each.second.sessions; });
    statements.resize(std::min(statements.size(), MostStatements));
    for (const auto &[server, row] : statements) {
        exam.found(
            QT_TRANSLATE_NOOP("Wording",
                              "a statement on {node} ran for at least {duration} (sessions: {count}): {statement}"),
            {{"node", server},
             {"duration", exam.phrases.duration(Milliseconds(qint64(std::clamp(row.seconds, 0.0, 1e11) * 1000)))},
             {"count", exam.phrases.figure(row.sessions)},
             {"statement", Wording::plain(row.text, 280)}});
    }
}

} // namespace

void checkDatabase(Examination &exam)
{
    if (!lacksDatabaseName(*exam.state.file) && (std::ranges::any_of(exam.problem.roots, mayWaitForStatements) ||
                                                 std::ranges::any_of(exam.problem.effects, mayWaitForStatements)))
        checkStatements(exam);
    if (!exam.leads.database)
        return;
    checkPools(exam);
    const TargetState *server = nullptr;
    for (const TargetStatePtr &each : exam.state.targets) {
        if (!each->settings.isDatabase)
            continue;
        const DatabaseFact *status = statusOf(each->facts);
        server = !server || (status && !status->isReplica) ? each.get() : server;
        if (std::ranges::count(exam.problem.blamed, each->id) > 0) {
            server = each.get();
            break;
        }
    }
    if (const DatabaseFact *status = server ? statusOf(server->facts) : nullptr) {
        if (!isPartUnread(exam, *status, statusPart::Locks))
            checkLocks(exam, *server);
        if (!isPartUnread(exam, *status, statusPart::Connections))
            checkConnections(exam, *server, *status);
    } else if (server && server->settings.login) {
        exam.unknown(
            QT_TRANSLATE_NOOP("Wording", "locks and connections were not checked: the status of {node} is unknown"),
            {{"node", server->settings.name}});
    } else if (server || profileOf(exam.state.file->product).hasSettingsAudit) {
        exam.lacking(QStringLiteral("database"),
                     QT_TRANSLATE_NOOP("Wording", "locks and connections were not checked: that needs database.servers "
                                                  "and database.login in the cluster file"),
                     {});
    }
}

} // namespace rollcall
