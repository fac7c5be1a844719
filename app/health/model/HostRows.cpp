// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/HostRows.h"

#include "base/Url.h"
#include "cluster/BuiltInData.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "health/model/KnownCauses.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const QMap<QString, QJsonArray> &statesByManager()
{
    static const QMap<QString, QJsonArray> all = [] {
        const auto list = builtInData(u"services"_s);
        std::map<QString, QJsonObject> files(list.begin(), list.end());
        QMap<QString, QJsonArray> states;
        for (const auto &[name, file] : list) {
            for (const QJsonValue &rows :
                 {causeData(u"hostStates"), file[u"states"], files[file[u"moreStates"].toString()].value(u"states")}) {
                for (const QJsonValue row : rows.toArray())
                    states[name].append(row);
            }
        }
        return states;
    }();
    return all;
}

/// systemd has one field for the exit status and the signal.
QString fatalSignal(const QJsonObject &unit)
{
    static const QStringList names =
        u"HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM"_s.split(u' ');
    const int number = unit[u"status"].toString().toInt();
    if (unit[u"code"].toString().toInt() < 2 && unit[u"result"] != "signal"_L1 && unit[u"result"] != "core-dump"_L1 &&
        (unit[u"result"] != "oom-kill"_L1 || number != 9))
        return {};
    return number > 0 ? QString(u"SIG"_s + names.value(number - 1, QString::number(number))) : QString();
}

/// The one port of the server's process that is not among those of its cluster or its metrics; empty if there is none.
QString otherPortOf(const TargetSettings &node, const QJsonArray &ports)
{
    const int gossip = node.gossip.value_or(GossipSettings()).port;
    const QList<int> known{gossip, gossip + 1, node.metrics.value_or(MetricsSettings()).port};
    QSet<int> others;
    for (const QJsonValue port : ports) {
        if (!known.contains(port.toInt()))
            others << port.toInt();
    }
    return others.size() == 1 && *others.cbegin() != httpPortOf(node.url) ? QString::number(*others.cbegin())
                                                                          : QString();
}

} // namespace

QJsonObject overlaid(QJsonObject values, const QJsonObject &more)
{
    for (auto it = more.begin(); it != more.end(); ++it)
        values.insert(it.key(), *it);
    return values;
}

QJsonObject hostValues(const TargetSettings &node, const QJsonObject &seen, const Finding &cause, bool hasLivePeer)
{
    QJsonObject values = overlaid(seen[u"unit"].toObject(), seen[u"details"].toObject());
    for (const QString &command : seen.keys()) {
        for (const QString &key : seen[command].toObject().keys())
            values.insert(QString(command + u'.' + key), seen[command][key]);
    }
    const ProductProfile::Host &host = profileOf(node.product).host;
    const Evidence &evidence = *cause.evidence;
    const bool isOfLog = familyOf(cause.code) == Family::Logs;
    const bool isLogged = isOfLog || (evidence.log && evidence.log->code != Code::LogRepeatedError &&
                                      evidence.log->code != Code::LogKnownError);
    const bool isSilent = cause.code == Code::NodeUnreachable && !evidence.answer.answersOn && !evidence.said.detail;
    return overlaid(values, {{u"node"_s, node.name},
                             {u"nodes"_s, node.name},
                             {u"service"_s, node.install.service},
                             {u"login"_s, node.ssh.contains(u'@') ? node.ssh.section(u'@', 0, -2) : u"USER"_s},
                             {u"supervises"_s, !host.status.isEmpty()},
                             {u"isServer"_s, seen[u"owner"][u"owner"] ==
                                                 (node.install.user.isEmpty() ? host.user : node.install.user)},
                             {u"signal"_s, fatalSignal(values)},
                             {u"refusal"_s, seen[u"journal"][u"refusal"].toString(values.value(u"result").toString())},
                             {u"failure"_s, isSilent ? *evidence.answer.kind : QString()},
                             {u"logged"_s, isLogged},
                             {u"holderPid"_s, *(isOfLog ? evidence : *evidence.log->evidence).logged.holderPid},
                             {u"listensOn"_s, otherPortOf(node, seen[u"sockets"][u"ports"].toArray())},
                             {u"peers"_s, hasLivePeer}});
}

bool rowFits(const QJsonObject &row, const QJsonObject &values)
{
    thread_local QHash<QString, QRegularExpression> compiled;
    const QJsonObject when = row[u"when"].toObject();
    return std::ranges::all_of(when.keys(), [&](const QString &key) {
        const QString pattern = QRegularExpression::anchoredPattern(when[key].toString());
        if (!compiled.contains(pattern))
            compiled.insert(pattern, QRegularExpression(pattern));
        return compiled[pattern]
            .match(values[key] == false ? QString() : values[key].toVariant().toString())
            .hasMatch();
    });
}

QJsonObject firstFittingRow(const QJsonArray &rows, const QJsonObject &values)
{
    for (const QJsonValue row : rows) {
        if (rowFits(row.toObject(), values))
            return row.toObject();
    }
    return {};
}

QJsonObject serviceStateRow(const TargetSettings &node, const QJsonObject &values)
{
    return firstFittingRow(statesByManager().value(Operations::ofService(node.install).name), values);
}

QByteArray serviceStateMeaning(const QString &id, bool isPast)
{
    for (const QJsonArray &rows : statesByManager()) {
        for (const QJsonValue row : rows) {
            if (row[u"id"] == id)
                return row[isPast ? "past"_L1 : "meaning"_L1].toString().toUtf8();
        }
    }
    return {};
}

} // namespace rollcall
