// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GoroutinesCommand.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "cluster/Roles.h"
#include "commands/DumpReport.h"
#include "commands/SourceKind.h"
#include "platform/BackgroundTask.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Result<FoundDumps> dumpsOfFiles(const QStringList &paths)
{
    const auto files = openFiles(paths);
    return files ? Result<FoundDumps>(findDumps(*files.value())) : files.error();
}

} // namespace

OptionRows GoroutinesCommand::options()
{
    return clusterOptions({
        {"full"_L1, {}, "ask a cluster for states and waiting times too; briefly pauses each node"_L1},
        {"stacks"_L1, {}, "print every group, with its stack"_L1},
    });
}

Result<CommandMaker> GoroutinesCommand::readArguments(CommandArguments &arguments)
{
    if (const Result<void> builtIn = arguments.readBuiltIn(arguments.invocation().isDemo); !builtIn)
        return builtIn.error();
    if (arguments.words().isEmpty() != arguments.isSet(u"demo"_s) || arguments.words().contains(QString()))
        return usageError(u"goroutines takes a cluster file, --demo, a bundle, or dump files"_s);
    arguments.takeFiles();
    return MakerOf<GoroutinesCommand>::with({arguments.isSet(u"full"_s), arguments.isSet(u"stacks"_s)});
}

Result<void> GoroutinesCommand::start()
{
    if (!m_invocation.isDemo && !isClusterFile(m_invocation.files)) {
        runInBackground<Result<FoundDumps>>(
            this, [paths = m_invocation.files] { return unlessOutOfMemory([&] { return dumpsOfFiles(paths); }); },
            [this](Result<FoundDumps> &&found) {
                if (found)
                    show(found.value());
                else
                    show(FoundDumps{{}, {found.error().message}});
            });
        return {};
    }
    // The round only opens the way to the nodes.
    Result<std::unique_ptr<CommandWatch>> engine =
        CommandWatch::makeRound(m_invocation, {.filter = [](const ProbeSpec &spec) { return spec.isPrimary; }});
    if (!engine)
        return engine.error();
    m_engine = std::move(engine).value();
    Watch &watch = m_engine->watch();
    connect(&watch, &Watch::finished, this, &GoroutinesCommand::fetch, Qt::QueuedConnection);
    m_question = TrustQuestion::ask(m_engine->awaited(), m_engine->agreements(), m_invocation, m_terminal,
                                    [&watch](bool) { watch.start(); });
    if (!m_question)
        watch.start();
    return {};
}

void GoroutinesCommand::interrupt()
{
    Q_EMIT finished(ExitUnknown);
}

void GoroutinesCommand::fetch()
{
    Watch &watch = m_engine->watch();
    QStringList nodes;
    for (const Node &node : watch.file().nodes)
        nodes.append(node.name);
    const Milliseconds timeout = std::max(watch.file().timeout, Milliseconds(m_wish.isFull ? 30'000 : 0));
    m_fetch =
        std::make_unique<DumpFetch>(watch.bundleSource(), nodes, m_wish.isFull, timeout, [this] { takeFetched(); });
    if (m_fetch->isDone())
        takeFetched();
}

void GoroutinesCommand::takeFetched()
{
    FoundDumps found;
    const ClusterFile &file = m_engine->watch().file();
    const bool hasGoRoles =
        std::ranges::any_of(file.nodes, [&file](const Node &node) { return nodeRole(file, node).isGo; });
    for (const Node &node : file.nodes) {
        const DumpFetch::Reading &reading = m_fetch->readings[node.name];
        if (hasGoRoles && reading.dump.groups.empty() && reading.failure.isEmpty() &&
            !rolesOf(node.product.isEmpty() ? file.product : node.product).empty())
            continue; // the other roles have no goroutines
        if (!reading.dump.groups.empty())
            found.nodes.push_back({node.name, {reading.dump}, node.role});
        else if (reading.failure.isEmpty())
            found.unread.append(
                node.name + u": no pprof address; set metrics.port for Mattermost or a generic Go service, or the role "
                            "of a GitLab node; for Java, pass a file from jstack"_s);
        else
            found.unread.append(
                u"%1: no dump from /debug/pprof on its metrics port (%2)"_s.arg(node.name, reading.failure));
    }
    if (found.nodes.empty())
        found.unread += m_engine->problems();
    show(found);
}

void GoroutinesCommand::show(const FoundDumps &found)
{
    const Result<void> printed = unlessOutOfMemory([&]() -> Result<void> {
        if (m_invocation.isJson && !found.nodes.empty())
            printDumpsJson(found.nodes, m_terminal.out);
        else if (!m_invocation.isQuiet)
            printDumps(found.nodes, m_wish.showsStacks, m_terminal.out);
        return {};
    });
    for (const QString &line :
         m_engine || found.unread.isEmpty() ? found.unread : QStringList{unreadSummary(found.unread)})
        complain(m_terminal.errors, u"not read: "_s + line);
    if (!printed || (found.nodes.empty() && found.unread.isEmpty()))
        complain(m_terminal.errors, printed ? u"no goroutine or thread dump was found"_s : printed.error().message);
    Q_EMIT finished(!printed || found.nodes.empty() ? ExitUnknown : found.unread.isEmpty() ? 0 : 1);
}

} // namespace rollcall
