// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What `guide disable-plugin` does beyond other procedures: it reads the stacks, and lists the candidates.
#include "commands/GuideCommand.h"

#include "base/ShellQuoting.h"
#include "commands/WindowHistory.h"
#include "guide/plan/PluginSearch.h"
#include "history/StoredHistory.h"
#include "stacks/Places.h"
#include "watch/inspection/DumpFetch.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

void GuideCommand::readPluginCalls()
{
    Watch &watch = m_watch->watch();
    if (const QString folder = historyOf(m_invocation.file, watch.file()); !folder.isEmpty()) {
        if (Result<std::vector<HistoryEvent>> events = storedhistory::events(folder))
            m_changes = std::move(events).value();
    }
    QStringList nodes;
    std::ranges::transform(watch.file().nodes, std::back_inserter(nodes), &Node::name);
    m_stacks = DumpFetch::start(watch.bundleSource(), nodes, [this](std::map<QString, StackDump> &&dumps) {
        for (const auto &[node, dump] : dumps) {
            if (m_hook.isEmpty())
                m_hook = PluginSearch::hookOf(dumpSummary(dump, {}).firstPlace());
        }
        finish();
    });
}

void GuideCommand::printCandidates(const Preparation &prepared)
{
    const PluginSearch &search = *prepared.plugins;
    if (search.candidates.empty())
        return refuse(prepared.steps->error().message);
    QString text = search.hook.isEmpty()
                       ? u"No goroutines were seen to be stuck in a plugin. These plugins are enabled:\n\n"_s
                       : u"Goroutines are stuck in calls of %1. Test these plugins in turn:\n\n"_s.arg(
                             Wording::plain(search.hook));
    QJsonArray rows;
    for (const PluginSearch::Candidate &each : search.candidates) {
        QStringList reasons;
        std::ranges::transform(search.reasonsFor(each, m_clock.utc()), std::back_inserter(reasons),
                               &GuideText::english);
        text += u"  %1\n"_s.arg(
            Wording::plain(u"%1 %2  %3"_s.arg(each.id, each.version, reasons.join(u' ')).trimmed(), 400));
        rows.append(QJsonObject{
            {u"id"_s, each.id}, {u"version"_s, each.version}, {u"reasons"_s, QJsonArray::fromStringList(reasons)}});
    }
    text +=
        u"\nTo disable one, and see whether that releases them:\n  rollcall guide %1 disable-plugin %2 --run\n"_s.arg(
            clusterWords(), shellWord(search.candidates.front().id));
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(QJsonObject{{u"schema"_s, 1},
                                                       {u"hook"_s, search.hook.isEmpty() ? QJsonValue() : search.hook},
                                                       {u"candidates"_s, rows}})
                                 .toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(text);
    end(static_cast<int>(Plan::Decision::Go));
}

} // namespace rollcall
