// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/BuiltInData.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <algorithm>

// Outside every namespace, because the macro declares a function.
static void registerKnowledge()
{
    Q_INIT_RESOURCE(knowledge);
}

namespace rollcall {

std::vector<std::pair<QString, QJsonObject>> builtInData(const QString &folder)
{
    registerKnowledge();
    std::vector<std::pair<QString, QJsonObject>> data;
    const QFileInfoList files = QDir(QStringLiteral(":/") + folder).entryInfoList(QDir::Files, QDir::Name);
    for (const QFileInfo &each : files) {
        QFile file(each.filePath());
        const QJsonDocument json = QJsonDocument::fromJson(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray());
        if (!json.isObject())
            qFatal("%s is no JSON object", qPrintable(each.filePath()));
        data.emplace_back(each.completeBaseName(), json.object());
    }
    std::ranges::stable_sort(data, {}, [](const auto &each) { return each.second.value(u"order").toInt(50); });
    return data;
}

} // namespace rollcall
