// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/CommandText.h"

#include "base/ShellQuoting.h"
#include "cluster/Pods.h"
#include "guide/procedure/ApiRequest.h"
#include "guide/procedure/ScriptFiles.h"

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

QString missingValue(const QString &name, const QString &node, const Operations &proxy)
{
    if (proxy.values.contains(name))
        return u"set proxy.kind to %1 and proxy.%2 in the cluster file"_s.arg(proxy.name, name);
    if (name == "service"_L1)
        return u"set install.service for %1 in the cluster file"_s.arg(node);
    if (name == "proxyName"_L1 || name == "server"_L1 || name.startsWith("upstream"_L1))
        return u"give %1 a proxyName of its own in the cluster file"_s.arg(node);
    return u"a command needs {%1}, which is not known"_s.arg(name);
}

} // namespace

Result<QString> CommandText::of(const Operations::Line &line) const
{
    return line.script.isEmpty() ? plain(line.run) : script(line);
}

QString CommandText::hostOf(const QString &on) const
{
    if (on == "node"_L1)
        return m_node.name;
    if (on == "api"_L1)
        return api::hostOf(m_node.name);
    if (on == "source"_L1)
        return m_values.sourceFor(m_node.name);
    if (on.endsWith("Primary"_L1))
        return m_values.value(on, m_node.name);
    if (on == "database"_L1)
        return m_values.databaseHost();
    return on == "here"_L1 ? QString() : on;
}

Result<void> CommandText::checkValuesIn(const QString &text) const
{
    for (const QString &name : placeholdersIn(text)) {
        // Empty is a value for those that may be a part of a word; a missing one is null.
        if (m_values.value(name, m_node.name).isNull())
            return Error{u"procedure.value"_s, missingValue(name, m_node.name, m_values.proxy())};
    }
    return {};
}

Result<QString> CommandText::plain(const QString &line) const
{
    if (line == "{command}"_L1) // the user's own, which is no word of ours
        return m_values.ownCommand();
    QString run = m_values.withSnippets(line, m_node.name);
    if (run.contains("{asRoot}"_L1))
        run.replace("{asRoot}"_L1, m_node.install.kind == InstallSettings::Kind::Docker
                                       ? Operations::ofService(m_node.install).expanded(u"sudo {service.exec}"_s)
                                       : u"sudo"_s);
    run = withKubectl(withCompose(run, m_node.install), m_file);
    if (const Result<void> known = checkValuesIn(run); !known)
        return known.error();
    return filledCommand(run, [this](QStringView name) { return m_values.value(name.toString(), m_node.name); });
}

Result<QString> CommandText::script(const Operations::Line &line) const
{
    Result<void> known;
    const QString run = scriptCommand(line.script, [&](const QString &name) {
        const QString form = m_values.withSnippets(line.given.value(name, u'{' + name + u'}'), m_node.name);
        if (known)
            known = checkValuesIn(form);
        return m_values.filledText(form, m_node.name);
    });
    if (!known)
        return known.error();
    if (run.isEmpty())
        return Error{u"procedure.install"_s, u"%1 has no form for this installation"_s.arg(line.script)};
    return run;
}

} // namespace rollcall::procedures
