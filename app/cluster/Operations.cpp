// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Operations.h"

#include "base/ShellQuoting.h"
#include "cluster/BuiltInData.h"
#include "cluster/ClusterKeys.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QMap<QString, QString> textsByKey(const QJsonObject &object)
{
    QMap<QString, QString> texts;
    for (auto it = object.begin(); it != object.end(); ++it)
        texts.insert(it.key(), it->toString());
    return texts;
}

/// A plain text is one command on the node.
std::vector<Operations::Line> operationLines(const QJsonValue &value)
{
    if (value.isString())
        return {{u"node"_s, value.toString()}};
    std::vector<Operations::Line> lines;
    for (const QJsonValue line : value.toArray())
        lines.push_back({line[u"on"].toString(), line[u"run"].toString(), line[u"expected"].toString(),
                         line[u"text"].toString(), line[u"script"].toString(), textsByKey(line[u"with"].toObject())});
    return lines;
}

std::vector<Operations> operationsIn(const QString &folder)
{
    std::vector<Operations> all;
    for (const auto &[name, json] : builtInData(folder)) {
        Operations &read = all.emplace_back();
        read.name = name;
        read.hasStatistics = json[u"statistics"].toBool();
        read.installations = json[u"installations"].toVariant().toStringList();
        read.values = textsByKey(json[u"values"].toObject());
        read.reading = textsByKey(json[u"read"].toObject());
        const QJsonObject changes = json[u"change"].toObject();
        for (auto it = changes.begin(); it != changes.end(); ++it)
            read.changing.emplace(it.key(), operationLines(*it));
        for (const QJsonValue each : json[u"collect"].toArray())
            read.collected.push_back({each[u"name"].toString(), each[u"log"].toString(), each[u"purpose"].toString(),
                                      each[u"run"].toString()});
    }
    return all;
}

template <class Predicate>
const Operations &firstOperations(const std::vector<Operations> &all, Predicate isMeant)
{
    static const Operations none;
    const auto found = std::ranges::find_if(all, isMeant);
    return found == all.end() ? none : *found;
}

} // namespace

QString Operations::expanded(QString command) const
{
    constexpr auto Opening = "{service."_L1;
    for (auto it = reading.begin(); it != reading.end(); ++it)
        command.replace(Opening + it.key() + u'}', it.value());
    for (const auto &[operation, lines] : changing) {
        if (lines.size() == 1 && lines.front().script.isEmpty())
            command.replace(Opening + operation + u'}', lines.front().run);
    }
    return command.contains(Opening) ? QString() : command;
}

const std::vector<Operations> &Operations::services()
{
    static const std::vector<Operations> all = operationsIn(u"services"_s);
    return all;
}

const std::vector<Operations> &Operations::proxies()
{
    static const std::vector<Operations> all = operationsIn(u"proxies"_s);
    return all;
}

QStringList Operations::proxyKinds()
{
    QStringList kinds;
    for (const Operations &proxy : proxies())
        kinds.append(proxy.name);
    return kinds;
}

QString installationOf(const InstallSettings &install)
{
    if (install.kind == InstallSettings::Kind::Docker && !install.composeFiles.isEmpty())
        return u"compose"_s;
    return installKindWords().value(static_cast<int>(install.kind.value_or(InstallSettings::Kind::Tarball)));
}

QString withCompose(QString command, const InstallSettings &install)
{
    if (install.composeFiles.isEmpty())
        return command;
    // It needs the service's container, and not what `compose run` left behind.
    if (command.startsWith("docker "_L1) && !command.contains("{compose}"_L1))
        command.replace("{service}"_L1, "$({compose} ps -aq {service} | xargs -I@ docker ps -aq -f id=@ "
                                        "-f label=com.docker.compose.oneoff=False)"_L1);
    QStringList words{u"docker"_s, u"compose"_s};
    if (!install.composeProject.isEmpty())
        words << u"-p"_s << shellWord(install.composeProject);
    if (!install.composeEnvFile.isEmpty())
        words << u"--env-file"_s << shellWord(install.composeEnvFile);
    for (const QString &path : install.composeFiles)
        words << u"-f"_s << shellWord(path);
    return command.replace("{compose}"_L1, words.join(u' '));
}

const Operations &Operations::ofService(const InstallSettings &install)
{
    const QString kind = installationOf(install);
    return firstOperations(services(), [&kind](const Operations &each) { return each.installations.contains(kind); });
}

const Operations &Operations::ofProxy(const QString &kind)
{
    return firstOperations(proxies(), [&kind](const Operations &each) { return kind.isEmpty() || each.name == kind; });
}

} // namespace rollcall
