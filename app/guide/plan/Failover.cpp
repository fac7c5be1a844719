// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Failover.h"

#include "base/NearestWord.h"
#include "base/PlainText.h"
#include "guide/procedure/PlanValues.h"
#include "health/model/Databases.h"
#include "health/model/Replication.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Why no server of this database may be promoted by hand; empty if nothing shows that.
QString failoverObstacle(const ClusterState &state)
{
    static const QMap<QString, QString> Switchovers{{u"Patroni"_s, u"patronictl switchover"_s},
                                                    {u"CloudNativePG"_s, u"kubectl cnpg promote"_s}};
    for (const TargetStatePtr &server : databasesOf(state)) {
        const QString manager = server->facts.database ? server->facts.database->value.manager : QString();
        if (!manager.isEmpty())
            return u"%1 is managed by %2, so promoting a replica by hand would do harm; use %3"_s.arg(
                server->settings.name, plainText(manager, 40),
                Switchovers.value(manager, u"the failover in that service's console"_s));
    }
    for (const TargetStatePtr &server : databasesOf(state)) {
        const DatabaseFact *status = statusOf(server->facts);
        if (!status)
            continue;
        if (!failoverStatusOf(server->facts))
            return u"these parts of the status of %1 cannot be read: %2"_s.arg(server->settings.name,
                                                                               status->unread.join(u", "_s));
        const auto isAlias = [&server](const TargetStatePtr &other) {
            return other->id < server->id && isSameServer(other->facts, server->facts);
        };
        if ((status->port > 0 && status->port != server->settings.url.port()) ||
            std::ranges::any_of(databasesOf(state), isAlias))
            return u"%1 is a pooler, a forwarded port or a second name; for a failover, list each server once, with its own address and port"_s
                .arg(server->settings.name);
    }
    return {};
}

} // namespace

QMap<QString, QString> standbyValues(const QString &setting, const QString &name)
{
    static const QRegularExpression Counted(uR"(\A((?:FIRST|ANY)?\s*(\d+)\s*)\((.*)\)\z)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression Name(uR"((?:"[^"]*+")++|[^, ]++)"_s);
    const QString whole = setting.simplified();
    if (whole.isEmpty())
        return {};
    const QRegularExpressionMatch counted = Counted.match(whole);
    QString list = counted.hasMatch() ? counted.captured(3) : whole;
    QStringList names;
    for (const QRegularExpressionMatch &each : Name.globalMatch(list))
        names.append(each.captured().remove(u'"').toLower());
    // Nothing tells which of the listed names was meant for the old primary.
    if (!names.contains(u"*"_s) && !names.contains(name)) {
        names.append(name);
        list += u", \"%1\""_s.arg(name);
    }
    return {{u"hasStandbys"_s, u"yes"_s},
            {u"standbyNames"_s, counted.hasMatch() ? u"%1(%2)"_s.arg(counted.captured(1), list) : list},
            {u"standbyCount"_s, QString::number(std::max(1, counted.captured(2).toInt()))},
            {u"standbyList"_s, names.contains(u"*"_s) ? u"*"_s : names.join(u',')}};
}

Result<QMap<QString, QString>> failoverValues(const ClusterState &state, const QString &name)
{
    const auto refusal = [&name](const QString &text) { return Error{u"procedure.node"_s, text.arg(plainText(name))}; };
    const TargetState *chosen = databaseNamed(state, name);
    if (!chosen) {
        QStringList known;
        for (const auto &server : state.file->database.servers)
            known.append(server.name);
        return refusal(u"database.servers in the cluster file has no server %1"_s + didYouMean(name, known));
    }
    if (const QString obstacle = failoverObstacle(state); !obstacle.isEmpty())
        return Error{u"procedure.node"_s, obstacle};
    const DatabaseFact *status = statusOf(chosen->facts);
    if (!status)
        return refusal(u"the status of %1 cannot be read; it needs to answer, and database.login to work"_s);
    if (!status->isReplica)
        return refusal(u"%1 is a primary already"_s);

    std::vector<const TargetState *> primaries;
    std::vector<const TargetState *> silent;
    for (const TargetStatePtr &other : databasesOf(state)) {
        if (isPrimaryOf(other->facts, chosen->facts))
            primaries.push_back(other.get());
        else if (!statusOf(other->facts) && other->facts.databaseTrail.wasReplica != true)
            silent.push_back(other.get());
    }
    const auto wasPrimary = [](const TargetState *server) { return server->facts.databaseTrail.wasReplica == false; };
    if (primaries.empty() && status->isStreaming && std::ranges::none_of(silent, wasPrimary))
        return refusal(u"%1 streams from a primary that is not in database.servers or cannot be read"_s);
    const std::vector<const TargetState *> &candidates = primaries.empty() ? silent : primaries;
    if (candidates.size() != 1)
        return refusal(u"it cannot be told which one of database.servers is the primary of %1"_s);
    QMap<QString, QString> values{{u"newPrimary"_s, name}, {u"oldPrimary"_s, candidates.front()->settings.name}};
    const auto &last = candidates.front()->facts.database;
    if (last && !last->value.senders.empty())
        values.insert(u"replicationUser"_s, plainText(last->value.senders.front().user, 63));
    QString standbys = status->settings.value(StandbyNames);
    if (standbys.isEmpty() && last)
        standbys = last->value.settings.value(StandbyNames);
    values.insert(standbyValues(standbys, procedures::replicaName(candidates.front()->settings.name)));
    return values;
}

} // namespace rollcall
