// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/ScriptExport.h"

#include "guide/gates/GateWording.h"
#include "guide/plan/PlanTasks.h"
#include "guide/procedure/ApiRequest.h"
#include "guide/procedure/Script.h"
#include "platform/SavedFile.h"

#include <QDir>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class Export
{
public:
    explicit Export(const ProcedurePlan &plan) : m_plan(plan)
    {
        say(plan.title.english());
        say(u"Cluster: "_s + plan.cluster);
        m_readme +=
            u"\nCopy each script to its host, and run it there with sh, in this order and in your home folder.\n"
            "Stop at the first that fails. Rollcall checks nothing meanwhile, locks no host, and does not\n"
            "know that the work is planned, so check each condition yourself.\n"
            "To go back, undo the steps that you have begun, from the last to the first. Skip those that a\n"
            "later step has undone already, unless you have undone that one.\n"_s;
        if (plan.step(PlanTrait::Migrates))
            m_readme +=
                u"No script undoes a migration. If the old version then fails, restore the database's backup.\n"_s;
        m_readme += u"Read the plan too: it has the warnings.\n"_s;
        for (std::size_t i = 0; i < plan.steps.size(); ++i)
            addStep(i);
        files.insert(u"README"_s, m_readme);
    }

    QMap<QString, QString> files; ///< by their paths within the folder

private:
    /// Names come from the cluster file, and must not end a comment.
    static QString oneLine(const QString &text) { return Wording::plain(text, 4000); }
    void say(const QString &line) { m_readme += oneLine(line) + u'\n'; }
    void sayAbout(const QString &label, const QString &text)
    {
        if (!text.isEmpty())
            say(u"   "_s + label + text);
    }

    void sayConditions(const QString &label, const std::vector<Gate> &gates)
    {
        for (const Gate &gate : gates)
            sayAbout(label, conditionText(gate, Wording().language()));
    }

    void addStep(std::size_t index)
    {
        const ProcedureStep &step = m_plan.steps[index];
        m_readme += u'\n';
        say(u"%1. %2"_s.arg(index + 1).arg(step.title.english()));
        sayAbout({}, step.why.english());
        for (const PlanTask &task : tasksAt(m_plan, index)) {
            sayAbout(u"Task: "_s, task.title + u' ' + task.action);
            sayAbout(u"  Only for: "_s, task.condition);
            for (const QString &line : task.sql.split(u'\n'))
                sayAbout(u"  "_s, line);
        }
        sayConditions(u"Before: "_s, step.entry);
        addScripts(u"Run"_s, {}, index, step.title, step.commands);
        sayAbout(u"To send: "_s, step.request.english());
        sayAbout(u"Expected: "_s, step.expected.english());
        sayConditions(u"Done when: "_s, step.exit);
        sayAbout(u"To undo it: "_s, step.back.text.english());
        addScripts(u"To undo it, run"_s, u"undo/"_s, index, step.back.text, step.back.commands);
        sayAbout(u"Undoing does not bring back: "_s, step.back.lost.english());
    }

    void addScripts(const QString &verb, const QString &folder, std::size_t index, const GuideText &title,
                    const std::vector<ProcedureCommand> &commands)
    {
        const auto padded = [](std::size_t number, std::size_t most) {
            return QString::number(number).rightJustified(QString::number(most).size(), u'0');
        };
        const std::vector<HostScript> scripts = scriptsOf(commands);
        for (std::size_t i = 0; i < scripts.size(); ++i) {
            const HostScript &script = scripts[i];
            if (const QString node = api::nodeOf(script.host); !node.isEmpty()) {
                sayAbout(verb + u" this request to the API of "_s + node + u": "_s, script.run);
                continue;
            }
            const QString host = script.host.isEmpty() ? u"your own computer"_s : script.host;
            const QString part = scripts.size() > 1 ? QString(u'.' + padded(i + 1, scripts.size())) : QString();
            const QString name =
                u"%1%2%3-%4.sh"_s.arg(folder, padded(index + 1, m_plan.steps.size()), part, m_plan.steps[index].name());
            files.insert(name,
                         u"#!/bin/sh\n# %1\n# On %2.\n%3\n"_s.arg(oneLine(title.english()), oneLine(host), script.run));
            sayAbout(verb + u" on "_s + host + u": "_s, name);
        }
    }

    const ProcedurePlan &m_plan;
    QString m_readme;
};

} // namespace

Result<void> exportScripts(const ProcedurePlan &plan, const QString &folder)
{
    const auto failure = [&folder](const QString &why) {
        return Error{u"scripts.unwritable"_s, u"%1: %2"_s.arg(folder, why)};
    };
    const QDir target(folder);
    if (target.exists() && !target.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot))
        return failure(u"the folder is not empty; name a new one"_s);
    if (!target.mkpath(u"undo"_s))
        return failure(u"the folder cannot be made"_s);
    const Export made(plan);
    for (const auto &[name, text] : made.files.asKeyValueRange()) {
        if (const Result<void> saved = savePrivateFile(target.filePath(name), text.toUtf8()); !saved)
            return failure(saved.error().message);
    }
    return {};
}

} // namespace rollcall
