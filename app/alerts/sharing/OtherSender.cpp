// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/OtherSender.h"

#include "alerts/AlertFiles.h"
#include "alerts/QueueFile.h"
#include "diagnosis/ProblemFaults.h"
#include "health/model/Entry.h"
#include "incidents/IncidentJson.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

QStringList causeSigns(const Incident &incident)
{
    QStringList signs;
    for (const TargetFault &fault : incident.causes()) {
        signs << fault.kin();
        if (isOfFailedRequests(fault.code) && !fault.activity.isEmpty())
            signs << fault.activity;
    }
    return signs;
}

QStringList effectSigns(const Incident &incident)
{
    QStringList signs = *incident.problem.activities;
    for (const Incident &effect : incident.effects)
        signs << causeSigns(effect);
    return signs;
}

} // namespace

bool OtherSender::hasAlert(const QString &id) const
{
    return std::any_of(alerts.begin(), alerts.end(), [&id](const QJsonValue &each) { return each[u"id"] == id; });
}

std::optional<QString> OtherSender::alertOn(const Incident &incident, Severity severity) const
{
    const auto meet = [](const QStringList &own, const QJsonValue &theirs) {
        return std::ranges::any_of(own, [all = theirs.toArray()](const QString &each) { return all.contains(each); });
    };
    const QStringList causes = causeSigns(incident);
    std::optional<QString> found;
    for (const QJsonValue alert : alerts) {
        if (severityFromName(alert[u"severity"].toString()) < severity)
            continue;
        if (meet(causes, alert[u"causes"]))
            return alert[u"id"].toString();
        if (meet(causes, alert[u"effects"]) || meet(effectSigns(incident), alert[u"causes"]))
            found = QString();
    }
    return found;
}

QJsonObject OtherSender::servedIn(const QString &folder, const QDateTime &now)
{
    QJsonObject served;
    for (const QFileInfo &lock : QDir(folder).entryInfoList({u"*.json.lock"_s}, QDir::Files)) {
        const Result<QJsonObject> read = readAlertFile(lock.dir().filePath(lock.completeBaseName()));
        if (!read || read.value()[u"failures"].toInt() > 1 ||
            std::abs(lock.lastModified().secsTo(now)) > 3 * QueueFile::VisitInterval.count())
            continue;
        QStringList undelivered;
        for (const QStringView list : {u"queue", u"unconfirmed"}) {
            for (const QJsonValue alert : read.value()[list].toArray()) {
                if (alert[u"event"] == "opened"_L1)
                    undelivered << alert[u"problem"][u"id"].toString();
            }
        }
        QJsonArray open;
        for (const QJsonValue told : read.value()[u"told"].toArray()) {
            const QString id = told[u"incident"][u"problem"][u"id"].toString();
            if (const auto incident = incidentFrom(told[u"current"].toObject()); incident && !undelivered.contains(id))
                open.append(QJsonObject{{u"id"_s, id},
                                        {u"severity"_s, told[u"incident"][u"severity"]},
                                        {u"causes"_s, QJsonArray::fromStringList(causeSigns(*incident))},
                                        {u"effects"_s, QJsonArray::fromStringList(effectSigns(*incident))}});
        }
        served[lock.baseName()] = open;
    }
    return served;
}

} // namespace rollcall
