// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/PackageCommands.h"

#include "cluster/BuiltInData.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace rollcall {

QString forPackage(QString command, const TargetSettings &node, QStringView machine)
{
    static const QJsonObject byProduct = [] {
        QJsonObject all;
        for (const auto &[name, profile] : builtInData(QStringLiteral("products")))
            all.insert(name, profile[u"packageCommands"]);
        return all;
    }();
    if (node.install.kind != InstallSettings::Kind::Package)
        return command;
    for (const QJsonValue pair : byProduct[node.product][machine].toArray())
        command.replace(QRegularExpression(pair[0].toString()), pair[1].toString());
    return command;
}

} // namespace rollcall
