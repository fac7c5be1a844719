// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/Script.h"
#include <QSet>
#include <algorithm>

#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// In a subshell if it would undo the chain's stop at a failure, or change the folder for what follows.
QString chainable(const QString &command)
{
    const bool isPlain = !command.contains(" || "_L1) && !command.contains("; "_L1) && !command.contains("cd "_L1);
    return isPlain ? command : QString(u"( "_s + command + u" )"_s);
}

bool isWholeScript(const QString &command)
{
    return command.contains(u'\n');
}

QString chained(std::span<const ProcedureCommand> commands)
{
    QStringList links;
    for (const ProcedureCommand &command : commands) {
        QString link = command.run;
        if (!isWholeScript(link) && commands.size() > 1)
            link = chainable(link);
        if (&command != &commands.back()) // a here-document follows the line with its `&&`
            link.insert(isWholeScript(command.run) ? link.indexOf(u'\n') : link.size(), " &&"_L1);
        links << link;
    }
    return links.join(u'\n');
}

std::vector<HostScript> scriptsByHost(std::span<const ProcedureCommand> commands)
{
    QStringList hosts;
    QMap<QString, std::vector<ProcedureCommand>> byHost;
    for (const ProcedureCommand &command : commands) {
        if (!byHost.contains(command.host))
            hosts.append(command.host);
        byHost[command.host].push_back(command);
    }
    std::vector<HostScript> scripts;
    const std::vector<ProcedureCommand> *previous = nullptr;
    for (const QString &host : std::as_const(hosts)) {
        const std::vector<ProcedureCommand> &own = byHost[host];
        if (previous && std::ranges::equal(own, *previous, {}, &ProcedureCommand::run, &ProcedureCommand::run)) {
            scripts.back().host += u", "_s + host;
            continue;
        }
        previous = &own;
        HostScript script{host, chained(own), {}};
        for (auto first = own.begin(), end = first; first != own.end(); first = end) {
            while (end != own.end() && (end->title.isEmpty() || end->title == first->title))
                ++end;
            script.parts.push_back({host, chained({first, end}), first->title});
        }
        scripts.push_back(std::move(script));
    }
    return scripts;
}

/// A script that several hosts run one after the other stands once.
std::vector<ProcedureCommand> withHostsJoined(const std::vector<ProcedureCommand> &commands)
{
    std::vector<ProcedureCommand> joined;
    for (const ProcedureCommand &command : commands) {
        if (!joined.empty() && joined.back().run == command.run && isWholeScript(command.run))
            joined.back().host += u", "_s + command.host;
        else
            joined.push_back(command);
    }
    return joined;
}

} // namespace

std::vector<HostScript> scriptsOf(const std::vector<ProcedureCommand> &commands)
{
    std::vector<HostScript> scripts;
    auto open = commands.begin();
    QSet<QString> earlier;
    for (auto first = open, end = open; first != commands.end(); first = end) {
        QSet<QString> hosts;
        for (; end != commands.end() && (end->title.isEmpty() || end->title == first->title); ++end)
            hosts.insert(end->host);
        if (std::exchange(earlier, hosts) != hosts) // some have to wait for the others
            std::ranges::move(scriptsByHost({std::exchange(open, first), first}), std::back_inserter(scripts));
    }
    std::ranges::move(scriptsByHost({open, commands.end()}), std::back_inserter(scripts));
    return scripts;
}

QStringList commandLines(const std::vector<ProcedureCommand> &commands)
{
    QStringList lines;
    GuideText title;
    for (const ProcedureCommand &command : withHostsJoined(commands)) {
        if (!command.title.isEmpty() && std::exchange(title, command.title) != command.title)
            lines.append(u"# "_s + title.english());
        lines.append(command.host + u"$ "_s + command.run);
    }
    return lines;
}

} // namespace rollcall
