// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CompareCommand.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/findings/BundleLayout.h"
#include "commands/ChangeReport.h"
#include "commands/ComparisonReport.h"
#include "commands/WindowHistory.h"
#include "diagnosis/EventDetector.h"
#include "history/StoredHistory.h"
#include "history/StoredReadings.h"
#include "platform/BackgroundTask.h"
#include <QJsonDocument>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Result<ClusterInventory> inventoryOfFiles(const QStringList &paths)
{
    const auto files = openFiles(paths);
    if (!files)
        return files.error();
    ClusterInventory inventory = inventoryOf(*files.value());
    if (inventory.nodes.empty())
        return Error{u"compare.no_nodes"_s,
                     inventory.unread.value(0, paths.front() + u" has no version or configuration of any node"_s)};
    return inventory;
}

} // namespace

OptionRows CompareCommand::options()
{
    return clusterOptions({{"history"_L1, {}, "list the changes of one watched cluster, newest first"_L1}});
}

Result<CommandMaker> CompareCommand::readArguments(CommandArguments &arguments)
{
    if (const Result<void> builtIn = arguments.readBuiltIn(arguments.invocation().isDemo); !builtIn)
        return builtIn.error();
    QStringList sources = arguments.resolved(arguments.paths(), SavedNames::AfterFolders);
    const bool hasEmpty = sources.contains(QString());
    if (arguments.invocation().isDemo)
        sources.append(QString());
    if (hasEmpty || sources.isEmpty() || (sources.size() > 2 && !std::ranges::any_of(sources, isConfigurationFile)))
        return usageError(
            u"compare takes one or two sources: cluster files, bundles, support packets or --demo; or any number of configurations"_s);
    const bool wantsHistory = arguments.isSet(u"history"_s);
    if (wantsHistory && (sources.size() != 1 || sources.front().isEmpty() || isConfigurationFile(sources.front()) ||
                         isBundleOrLog(sources.front())))
        return usageError(u"--history takes one cluster file, or the name of a saved cluster"_s);
    return MakerOf<CompareCommand>::with(Wish{std::move(sources), wantsHistory});
}

CompareCommand::CompareCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)),
      m_unread(std::move(wish.sources)),
      m_wantsHistory(wish.wantsHistory),
      m_terminal(terminal)
{}

Result<void> CompareCommand::start()
{
    QTimer::singleShot(0, this, &CompareCommand::readNext);
    return {};
}

void CompareCommand::interrupt()
{
    take(Error{u"interrupted"_s, u"interrupted before the comparison was complete"_s});
}

void CompareCommand::readNext()
{
    m_question.reset();
    m_engine.reset();
    if (m_isFinished)
        return;
    if (m_unread.isEmpty())
        return print();
    // Configurations that are named together are the nodes of one source.
    const bool isOneSource = m_unread.size() > 2 || std::ranges::all_of(m_unread, isConfigurationFile);
    const QStringList paths = isOneSource ? std::exchange(m_unread, {}) : QStringList{m_unread.takeFirst()};
    if (const QString &path = paths.front(); !isOneSource && (path.isEmpty() || !isBundleOrLog(path)))
        return readCluster(path);
    runInBackground<Result<ClusterInventory>>(
        this, [paths] { return unlessOutOfMemory([&paths] { return inventoryOfFiles(paths); }); },
        [this, files = paths.size()](Result<ClusterInventory> &&inventory) {
            const auto isOfLog = [](const QString &line) {
                return BundleLayout::isNamedLikeLog(line.section(u": "_s, 0, 0));
            };
            m_lacksFiles |= !inventory || std::ssize(inventory.value().nodes) < files ||
                            !std::ranges::all_of(inventory.value().unread, isOfLog);
            take(std::move(inventory));
        });
}

void CompareCommand::readCluster(const QString &path)
{
    m_invocation.file = path;
    m_invocation.isDemo = path.isEmpty();
    auto engine = CommandWatch::makeRound(m_invocation, {.alsoAsked = {u"config"_s}});
    if (!engine)
        return take(engine.error());
    m_engine = std::move(engine).value();
    connect(&m_engine->watch(), &Watch::finished, this, &CompareCommand::endRound);
    const auto begin = [this](bool) { m_engine->startRound([this] { endRound(); }); };
    m_question = TrustQuestion::ask(m_engine->awaited(), m_engine->agreements(), m_invocation, m_terminal, begin);
    if (!m_question)
        begin(false);
}

void CompareCommand::endRound()
{
    m_engine->limit().stop();
    m_engine->watch().disconnect(this);
    if (m_wantsHistory)
        return printHistory(*m_engine->watch().state());
    ClusterInventory inventory = inventoryOf(*m_engine->watch().state());
    inventory.unread = m_engine->problems();
    take(std::move(inventory));
}

/// What is stored, and what has changed since. Only a watch stores that.
void CompareCommand::printHistory(const ClusterState &state)
{
    const QString folder = historyOf(m_invocation.file, *state.file);
    if (folder.isEmpty())
        return take(Error{u"history.empty"_s, u"no history is kept for %1; watch it first"_s.arg(m_invocation.file)});
    Result<std::vector<HistoryEvent>> events = storedhistory::events(folder);
    if (!events)
        return take(events.error());
    if (std::exchange(m_isFinished, true))
        return;
    EventDetector detector(storedreadings::read(folder));
    const QMap<QString, QString> renames = detector.followRenames(*state.file);
    for (HistoryEvent &event : events.value())
        event.target = renames.value(event.target, event.target);
    events.value().append_range(detector.take(state));
    std::ranges::stable_sort(events.value(), {}, &HistoryEvent::at);
    const std::vector<ChangeEntry> entries = changeHistory(events.value());
    QStringList gaps = m_engine->problems();
    for (const NodeInventory &node : inventoryOf(state).nodes) {
        if (!node.config && !node.file.isRead)
            gaps << u"the settings of %1 could not be read now"_s.arg(Wording::plain(node.name));
    }
    for (const QString &gap : m_invocation.isQuiet ? QStringList() : gaps)
        complain(m_terminal.errors, gap);
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(changesJson(entries)).toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(changesText(entries, m_invocation.file, state));
    Q_EMIT finished(!entries.empty() ? 1 : gaps.isEmpty() ? 0 : ExitUnknown);
}

void CompareCommand::take(Result<ClusterInventory> inventory)
{
    if (m_isFinished)
        return;
    if (!inventory) {
        m_isFinished = true;
        complain(m_terminal.errors, inventory.error().message);
        Q_EMIT finished(ExitUnknown);
        return;
    }
    for (const QString &problem : m_invocation.isQuiet ? QStringList() : inventory.value().unread)
        complain(m_terminal.errors, problem);
    m_inventories.push_back(std::move(inventory).value());
    QTimer::singleShot(0, this, &CompareCommand::readNext); // a watch cannot be deleted by its own signal
}

void CompareCommand::print()
{
    m_isFinished = true;
    const InventoryComparison comparison = m_inventories.size() == 1
                                               ? compareNodes(m_inventories.front())
                                               : compareOverTime(m_inventories.front(), m_inventories.back());
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(comparisonJson(comparison)).toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(comparisonText(comparison));
    Q_EMIT finished(m_lacksFiles && comparison.differences.empty() ? ExitUnknown : exitStatus(comparison));
}

} // namespace rollcall
