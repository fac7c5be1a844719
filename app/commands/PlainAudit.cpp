// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/ShellQuoting.h"
#include "commands/AuditCommand.h"
#include "document/TextWriter.h"
#include "health/model/SiteShape.h"
#include "health/wording/Wording.h"
#include "trust/HostAgreement.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

State stateOf(Check::Result result)
{
    switch (result) {
    case Check::Result::Pass:
        return State::Ok;
    case Check::Result::Unknown:
        return State::Unknown;
    case Check::Result::Warn:
        return State::Warning;
    case Check::Result::Fail:
        return State::Critical;
    }
    return State::Unknown;
}

QString group(const std::vector<Check> &checks, Check::Result result, const QString &title, const Output &output)
{
    constexpr qsizetype Indent = 4;
    QString text;
    for (auto each = checks.begin(); each != checks.end(); ++each) {
        const Check &check = *each;
        if (check.result != result)
            continue;
        text += u"  "_s + output.coloured(stateOf(result), check.id) + u'\n';
        // Several checks may be unknown for the same reason.
        if (const auto next = std::next(each);
            next != checks.end() && next->result == result && next->message == check.message && check.remedy.isEmpty())
            continue;
        text += wrapped(check.message, QString(Indent, u' '));
        if (!check.remedy.isEmpty())
            text += wrapped(check.remedy, QString(Indent, u' '));
        if (result >= Check::Result::Warn && !check.source.isEmpty())
            text += wrapped(u"see "_s + check.source, QString(Indent, u' '));
    }
    return text.isEmpty() ? text : QString(u'\n' + title + u":\n"_s + text);
}

QString questions(const ClusterState &state, const std::vector<Check> &checks, const QString &script)
{
    const std::vector<OpenQuestion> open = openQuestions(state, checks);
    if (open.empty())
        return {};
    const std::vector<HostMachine> machines = machinesWithSsh(*state.file);
    QStringList hosts;
    QStringList withoutLogin;
    for (const OpenQuestion &question : open) {
        hosts.append(Wording::plain(question.host, 64));
        if (std::ranges::count(machines, question.host, &HostMachine::node) == 0 &&
            (question.host != u"proxy" || state.file->ssh.proxy.isEmpty()))
            withoutLogin.append(hosts.last());
    }
    const QString text =
        u'\n' + wrapped(u"Some unknown checks need facts from these hosts: %1."_s.arg(hosts.join(u", "_s)), {});
    QStringList ways;
    if (withoutLogin == QStringList{u"proxy"_s})
        ways << u"Add the proxy's login to the cluster file as ssh.proxy, and Rollcall reads it itself."_s;
    else if (withoutLogin == hosts)
        ways << u"Add an ssh login to the cluster file, and Rollcall reads them itself."_s;
    else if (!withoutLogin.isEmpty())
        ways << u"Add an ssh login for %1 to the cluster file."_s.arg(withoutLogin.join(u", "_s));
    if (withoutLogin != hosts)
        ways << u"A login that is there must work, needs your consent (rollcall trust), and may need sudo."_s;
    ways << u"Or repeat the audit with --host-script FILE to save a read-only script that you can run there."_s;
    if (script.isEmpty())
        return text + wrapped(ways.join(u' '), {});
    return text + u"Run the script on each with its name, and pass the results with --host-output FILE:\n"
                  "  ssh HOST sh -s %1 < %2 > %3\n"_s.arg(shellWord(shellWord(hosts.first())),
                                                          shellWord(Wording::plain(script, 400)),
                                                          shellWord(hosts.first() + u".txt"_s));
}

} // namespace

QString hostScript(const std::vector<OpenQuestion> &questions)
{
    QString text =
        u"#!/bin/sh\n# Prints what rollcall audit needs from the host that the argument names. Changes nothing.\n"
        "case \"$1\" in\n"_s;
    QString usage = u"Name one of these hosts:"_s;
    for (const OpenQuestion &question : questions) {
        text += u"(%1)\n  %2\n  ;;\n"_s.arg(shellWord(question.host), question.command);
        usage += u' ' + question.host;
    }
    return text + u"(*)\n  echo %1 >&2\n  exit 2\n  ;;\nesac\n"_s.arg(shellWord(usage));
}

QString plainAudit(const ClusterState &state, const std::vector<Check> &checks, const Output &output,
                   const QString &script)
{
    using Grade = Check::Result;
    const auto count = [&checks](Grade result) {
        return std::count_if(checks.begin(), checks.end(),
                             [result](const Check &check) { return check.result == result; });
    };
    Grade worst = Grade::Pass;
    for (const Check &check : checks)
        worst = std::max(worst, check.result);
    const auto word = [worst] {
        switch (worst) {
        case Grade::Pass:
            return u"READY"_s;
        case Grade::Unknown:
            return u"UNKNOWN"_s;
        case Grade::Warn:
            return u"READY WITH WARNINGS"_s;
        case Grade::Fail:
            return u"NOT READY"_s;
        }
        return QString();
    };
    return output.coloured(stateOf(worst), word()) +
           (isSingleServer(state) ? u" as a single server"_s : u" for high availability"_s) +
           u": %1 failed, %2 warnings, %3 unknown, %4 passed\n"_s.arg(count(Grade::Fail))
               .arg(count(Grade::Warn))
               .arg(count(Grade::Unknown))
               .arg(count(Grade::Pass)) +
           group(checks, Grade::Fail, u"Failed"_s, output) + group(checks, Grade::Warn, u"Warnings"_s, output) +
           group(checks, Grade::Unknown, u"Unknown"_s, output) + questions(state, checks, script);
}

} // namespace rollcall
