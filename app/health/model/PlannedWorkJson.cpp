// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/PlannedWorkJson.h"

#include "health/model/EvidenceJson.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString timeText(const QDateTime &utc)
{
    return utc.toUTC().toString(Qt::ISODateWithMs);
}

QDateTime timeFrom(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs).toUTC();
}

QJsonArray arrayOf(const std::vector<PlannedWork::Work> &works)
{
    QJsonArray array;
    for (const PlannedWork::Work &work : works) {
        QJsonObject json{{u"node"_s, work.node}, {u"until"_s, timeText(work.until)}};
        if (work.dueAt.isValid())
            json.insert(u"dueAt"_s, timeText(work.dueAt));
        array.append(json);
    }
    return array;
}

std::vector<PlannedWork::Work> worksFrom(const QJsonArray &array)
{
    std::vector<PlannedWork::Work> works;
    for (const auto each : array) {
        const QJsonObject work = each.toObject();
        if (const QDateTime until = timeFrom(work.value("until"_L1)); until.isValid())
            works.push_back({work.value("node"_L1).toString(), until, timeFrom(work.value("dueAt"_L1))});
    }
    return works;
}

} // namespace

QJsonObject toJson(const PlannedWork &work)
{
    QJsonObject json{{u"works"_s, arrayOf(work.works)}, {u"drains"_s, arrayOf(work.drains)}};
    if (work.isUpgrade)
        json.insert(u"isUpgrade"_s, true);
    if (work.isRollback)
        json.insert(u"isRollback"_s, true);
    if (work.isRolling)
        json.insert(u"isRolling"_s, true);
    if (work.reconfiguringUntil.isValid())
        json.insert(u"reconfiguringUntil"_s, timeText(work.reconfiguringUntil));
    if (work.hold)
        json.insert(u"hold"_s, evidenceJson(*work.hold));
    if (work.stop)
        json.insert(u"stop"_s, evidenceJson(*work.stop));
    if (work.upgrade)
        json.insert(u"upgrade"_s, QJsonObject{{u"from"_s, work.upgrade->from},
                                              {u"to"_s, work.upgrade->to},
                                              {u"since"_s, timeText(work.upgrade->since)}});
    return json;
}

PlannedWork plannedWorkFrom(const QJsonObject &json)
{
    PlannedWork work;
    work.works = worksFrom(json.value("works"_L1).toArray());
    work.drains = worksFrom(json.value("drains"_L1).toArray());
    work.isUpgrade = json.value("isUpgrade"_L1).toBool();
    work.isRollback = json.value("isRollback"_L1).toBool();
    work.isRolling = json.value("isRolling"_L1).toBool();
    work.reconfiguringUntil = timeFrom(json.value("reconfiguringUntil"_L1));
    work.hold = evidenceFrom(json.value("hold"_L1).toObject());
    work.stop = evidenceFrom(json.value("stop"_L1).toObject());
    const QJsonObject upgrade = json.value("upgrade"_L1).toObject();
    if (const QDateTime since = timeFrom(upgrade.value("since"_L1)); since.isValid())
        work.upgrade = {upgrade.value("from"_L1).toString(), upgrade.value("to"_L1).toString(), since};
    return work;
}

} // namespace rollcall
