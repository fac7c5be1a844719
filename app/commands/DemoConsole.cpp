// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/DemoConsole.h"
#include "base/NearestWord.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;
using NodeState = DemoCluster::NodeState;
using NodeTask = DemoCluster::NodeTask;

namespace {

struct TaskRow
{
    QLatin1StringView verb;
    NodeTask task;
};
constexpr std::array Tasks{TaskRow{"drain"_L1, NodeTask::Drain}, TaskRow{"undrain"_L1, NodeTask::Undrain},
                           TaskRow{"stop"_L1, NodeTask::Stop}, TaskRow{"start"_L1, NodeTask::Start},
                           TaskRow{"reload"_L1, NodeTask::Reload}};

struct HelpRow
{
    QLatin1StringView command;
    QLatin1StringView text;
};
constexpr std::array Help{
    HelpRow{"fault NAME[:NODE]"_L1, "start a fault"_L1},
    HelpRow{"mend [NAME[:NODE]]"_L1, "end one fault, or all of them"_L1},
    HelpRow{"drain|undrain NODE"_L1, "take a node out of the proxy, or put it back"_L1},
    HelpRow{"stop|start NODE"_L1, "stop or start a node"_L1},
    HelpRow{"stop|start proxy"_L1, "stop or start the proxy"_L1},
    HelpRow{"upgrade NODE VERSION"_L1, "install a version on a stopped node"_L1},
    HelpRow{"upgrade db1 MAJOR"_L1, "change the version of PostgreSQL"_L1},
    HelpRow{"set [NODE] KEY VALUE"_L1, "change a setting on one node or all; needs a reload"_L1},
    HelpRow{"change NODE KEY"_L1, "change a setting to any other value; needs a reload"_L1},
    HelpRow{"reload NODE"_L1, "reload a node's configuration"_L1},
    HelpRow{"faults, nodes, status"_L1, "list the faults, the nodes, or what is wrong now"_L1},
    HelpRow{"quit"_L1, "end the demo"_L1},
};

QLatin1StringView nameOf(NodeState::Process process)
{
    switch (process) {
    case NodeState::Process::Running:
        return "running"_L1;
    case NodeState::Process::Starting:
        return "starting"_L1;
    case NodeState::Process::Migrating:
        return "migrating"_L1;
    case NodeState::Process::Failing:
        return "failing"_L1;
    case NodeState::Process::Stopped:
        return "stopped"_L1;
    }
    Q_UNREACHABLE();
}

QString described(const NodeState &node)
{
    QString text = node.name + u": "_s + nameOf(node.process);
    if (!node.running.isEmpty())
        text += u' ' + node.running;
    if (node.isDrained)
        text += u", drained"_s;
    if (node.installed != node.running)
        text += u", "_s + node.installed + u" is installed"_s;
    if (node.hasPendingFile)
        text += u", its changed configuration file waits for a reload"_s;
    return text;
}

bool isOrdinary(const NodeState &node)
{
    return node.process == NodeState::Process::Running && !node.isDrained && !node.hasPendingFile &&
           node.installed == node.running;
}

/// What comes after the first `count` words, as it was written.
QString restOf(const QString &line, int count)
{
    qsizetype at = 0;
    for (int i = 0; i < count; ++i) {
        while (at < line.size() && line[at] == u' ')
            ++at;
        while (at < line.size() && line[at] != u' ')
            ++at;
    }
    return line.mid(at).trimmed();
}

} // namespace

QString DemoConsole::help()
{
    QString text;
    for (const HelpRow &row : Help)
        text += QString(u"  "_s + row.command).leftJustified(26) + row.text + u'\n';
    return text;
}

DemoConsole::Answer DemoConsole::obey(const QString &line)
{
    const QStringList words = line.split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty())
        return {};
    if (line.trimmed() == "faults"_L1)
        return {true, faults()};
    if (line.trimmed() == "nodes"_L1)
        return {true, nodes()};
    const Result<void> done = change(words, line);
    if (!done)
        return {false, u"error: "_s + done.error().message};
    // Programs put faults on a cluster and read one line for it.
    const bool isAboutFaults = words.first() == "fault"_L1 || words.first() == "mend"_L1;
    return {true, isAboutFaults ? activeFaults() : status()};
}

Result<void> DemoConsole::change(const QStringList &words, const QString &line)
{
    const QString &verb = words.first();
    const QString subject = words.value(1);
    const QString fault = subject.section(u':', 0, 0);
    const QString faultyNode = subject.section(u':', 1);
    if (verb == "status"_L1 && words.size() == 1)
        return {};
    if (verb == "fault"_L1 && words.size() == 2)
        return m_cluster.inject(fault, faultyNode);
    if (verb == "mend"_L1 && words.size() <= 2)
        return m_cluster.mend(fault, faultyNode);
    if (verb == "upgrade"_L1 && words.size() == 3)
        return m_cluster.upgrade(subject, words[2]);
    if (verb == "set"_L1 && words.size() >= 3) {
        const bool isForOne = m_cluster.nodeNames().contains(subject);
        const int before = isForOne ? 3 : 2;
        if (words.size() > before)
            return m_cluster.changeSetting(words[before - 1], restOf(line, before), isForOne ? subject : QString());
    }
    if (verb == "change"_L1 && words.size() == 3)
        return m_cluster.changeSetting(words[2], {}, subject);
    if ((verb == "stop"_L1 || verb == "start"_L1) && words.size() == 2 && subject == "proxy"_L1)
        return m_cluster.runProxy(verb == "start"_L1);
    for (const TaskRow &row : Tasks) {
        if (verb == row.verb && words.size() == 2)
            return m_cluster.perform(row.task, subject);
    }
    QStringList known;
    for (const HelpRow &row : Help)
        known.append(QString(row.command));
    static const QRegularExpression between(u"(?:[^a-z]|proxy)+"_s);
    const QString list = known.join(u", "_s);
    return Error{u"demo.usage"_s, u"the commands are "_s + list + didYouMean(verb, list.split(between))};
}

QString DemoConsole::faults() const
{
    QString text;
    const QList<DemoCluster::Fault> all = m_cluster.faults();
    for (const DemoCluster::Fault &fault : all)
        text += fault.name.leftJustified(28) + fault.effect + u'\n';
    text.chop(1);
    return text;
}

QString DemoConsole::nodes() const
{
    QStringList lines;
    for (const NodeState &node : m_cluster.nodeStates())
        lines.append(described(node));
    return lines.join(u'\n');
}

QString DemoConsole::activeFaults() const
{
    const QStringList active = m_cluster.activeFaults();
    return active.isEmpty() ? u"no faults"_s : QString(u"faults: "_s + active.join(u", "_s));
}

QString DemoConsole::status() const
{
    QStringList lines{activeFaults()};
    for (const NodeState &node : m_cluster.nodeStates()) {
        if (!isOrdinary(node))
            lines.append(described(node));
    }
    if (m_cluster.isProxyStopped())
        lines.append(u"proxy: stopped"_s);
    return lines.join(u'\n');
}

QJsonObject DemoConsole::state() const
{
    QJsonArray nodes;
    for (const NodeState &node : m_cluster.nodeStates())
        nodes.append(QJsonObject{{u"name"_s, node.name},
                                 {u"process"_s, QString(nameOf(node.process))},
                                 {u"drained"_s, node.isDrained},
                                 {u"installed"_s, node.installed},
                                 {u"running"_s, node.running},
                                 {u"pendingFile"_s, node.hasPendingFile}});
    return {{u"nodes"_s, nodes}, {u"faults"_s, QJsonArray::fromStringList(m_cluster.activeFaults())}};
}

} // namespace rollcall
