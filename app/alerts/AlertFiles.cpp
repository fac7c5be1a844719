// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertFiles.h"
#include "platform/SavedFile.h"
#include <QDir>
#include <QJsonDocument>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace rollcall {

QString usualAlertFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/rollcall/alerts"_s;
}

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

QString silencesIn(const QString &folder)
{
    return folder + u"/silences.json"_s;
}

} // namespace rollcall
