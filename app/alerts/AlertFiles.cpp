// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertFiles.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentStory.h"
#include "platform/SavedFile.h"
#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<QJsonObject> readAlertFile(const QString &path)
{
    QFile file(path);
    if (!file.exists())
        return QJsonObject();
    const QJsonDocument document = QJsonDocument::fromJson(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray());
    if (!document.isObject())
        return Error{u"alerts.unreadable"_s, u"%1 cannot be read, so messages in it are lost"_s.arg(path)};
    return document.object();
}

Result<void> writeAlertFile(const QString &path, const QJsonObject &content)
{
    QDir().mkpath(QFileInfo(path).path());
    const Result<void> saved = savePrivateFile(path, QJsonDocument(content).toJson(QJsonDocument::Compact));
    if (saved)
        return {};
    return Error{u"alerts.unwritable"_s,
                 u"%1 cannot be written, so a restart may lose messages: %2"_s.arg(path, saved.error().message)};
}

QString alertFileName(const QStringList &parts)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(parts.join(u'\n').toUtf8(), QCryptographicHash::Sha256).first(8).toHex());
}

QString silencesIn(const QString &folder)
{
    return folder + u"/silences.json"_s;
}

std::optional<Acknowledgement> AlertSilences::acknowledgementOf(const Incident &incident) const
{
    const auto same = std::ranges::find_if(acknowledged, [&incident](const Incident &other) {
        return other.acknowledgement && other.code == incident.code && other.targets == incident.targets &&
               subjectOf(other.evidence) == subjectOf(incident.evidence) && other.severity >= incident.severity &&
               (worstLevelOf(incident) < UserImpact::Level::Outage ||
                worstLevelOf(other) == UserImpact::Level::Outage) &&
               other.acknowledgement->at >= incident.openedAt;
    });
    return same == acknowledged.end() ? std::nullopt : same->acknowledgement;
}

QJsonObject AlertSilences::stored() const
{
    QJsonArray windows;
    for (const MaintenanceWindow &window : maintenance)
        windows.append(toJson(window));
    QJsonArray incidents;
    for (const Incident &incident : acknowledged)
        incidents.append(toJson(incident));
    return {{u"maintenance"_s, windows}, {u"acknowledged"_s, incidents}};
}

AlertSilences AlertSilences::from(const QJsonObject &json)
{
    AlertSilences silences;
    for (const QJsonValue each : json["maintenance"_L1].toArray()) {
        if (const auto window = maintenanceFrom(each.toObject()))
            silences.maintenance.push_back(*window);
    }
    for (const QJsonValue each : json["acknowledged"_L1].toArray()) {
        if (const auto incident = incidentFrom(each.toObject()))
            silences.acknowledged.push_back(*incident);
    }
    return silences;
}

} // namespace rollcall
