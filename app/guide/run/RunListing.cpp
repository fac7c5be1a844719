// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/RunListing.h"

#include "guide/gates/GateWording.h"
#include "guide/procedure/Script.h"
#include "guide/rollout/HostLock.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class Lister
{
public:
    explicit Lister(const Wording::Language &language) : m_language(language) {}

    QString say(const char *text, QJsonObject values = {}) const
    {
        return guideText(text, std::move(values)).in(m_language);
    }
    QString titleOf(const RunScope::Step &step) const
    {
        return (step.number > 0 ? u"%1. "_s.arg(step.number) : QString()) + step.title.in(m_language);
    }

    RunListing::Section checks(const std::vector<StepOffer::Command> &commands) const
    {
        RunListing::Section section{say(QT_TRANSLATE_NOOP("Wording", "First, to test the logins")), {}};
        for (const StepOffer::Command &each : commands) {
            const QString jump = each.remote.jumpHost.isEmpty() ? QString() : u"-J %1 "_s.arg(each.remote.jumpHost);
            section.lines << say(QT_TRANSLATE_NOOP("Wording", "On {host} (ssh {login}):"),
                                 {{u"host"_s, each.host}, {u"login"_s, QString(jump + each.remote.login)}})
                          << u"$ "_s + each.remote.shell;
        }
        return section;
    }

    /// A command that several hosts run stands once, and so does a step that another node repeats.
    RunListing::Section step(const RunScope::Step &step)
    {
        QStringList shells;
        QMap<QString, QStringList> hosts;
        for (const StepOffer::Command &each : step.commands) {
            if (!hosts.contains(each.remote.shell))
                shells << each.remote.shell;
            hosts[each.remote.shell] << (each.remote.login == RemoteCommand::Here ? QString() : each.host);
        }
        RunListing::Section section{titleOf(step), {}};
        const bool isOfOneGroup = std::ranges::all_of(hosts, [&hosts](const auto &of) { return of == hosts.first(); });
        if (const QString all = shells.join(u'\n'); shells.size() > 1 && isOfOneGroup && step.number > 0) {
            if (m_listed.contains(all))
                return {section.heading,
                        {on(hosts.first()), say(QT_TRANSLATE_NOOP("Wording", "The same commands as in step {number}."),
                                                {{u"number"_s, qint64(m_listed[all])}})}};
            m_listed.insert(all, step.number);
        }
        QStringList last;
        for (const QString &shell : std::as_const(shells)) {
            if (std::exchange(last, hosts[shell]) != hosts[shell])
                section.lines << on(last);
            section.lines += RunListing::linesOf(shell);
        }
        return section;
    }

private:
    QString on(QStringList hosts) const
    {
        hosts.removeDuplicates();
        if (std::ranges::none_of(hosts, &QString::isEmpty, api::nodeOf)) {
            std::ranges::transform(hosts, hosts.begin(), api::nodeOf);
            return say(QT_TRANSLATE_NOOP("Wording", "To the API of {nodes}, with Rollcall's token:"),
                       {{u"nodes"_s, hosts.join(u", "_s)}});
        }
        return hosts.front().isEmpty()
                   ? say(QT_TRANSLATE_NOOP("Wording", "On this computer:"))
                   : say(QT_TRANSLATE_NOOP("Wording", "On {hosts}:"),
                         {{u"hosts"_s, hosts.size() > 5 ? QJsonValue(hosts.join(u", "_s)) : namesValue(hosts)}});
    }

    const Wording::Language &m_language;
    QHash<QString, std::size_t> m_listed;
};

} // namespace

QStringList RunListing::linesOf(const QString &shell)
{
    QStringList lines = readableLines(shell);
    for (QString &line : lines)
        line.prepend(&line == &lines.front() ? u"$ " : u"> ");
    return lines;
}

bool RunListing::isCommand(const QString &line)
{
    return line.startsWith(u"$ ") || line.startsWith(u"> ");
}

RunListing RunListing::of(const RunScope &scope, const Wording::Language &language)
{
    Lister lister(language);
    RunListing listing;
    listing.lead = lister.say(
        scope.isRehearsal
            ? QT_TRANSLATE_NOOP("Wording", "This is a rehearsal: the built-in cluster acts out each step, and "
                                           "none of these commands is run.")
            : QT_TRANSLATE_NOOP("Wording", "Rollcall runs these commands and no others, each step as soon as "
                                           "it is safe. It stops at anything unexpected, and never retries "
                                           "or rolls back by itself."));
    if (std::ranges::any_of(scope.checks, [](const auto &check) { return hostLock::isNeededBy(check.remote.shell); }))
        listing.lead +=
            u' ' + lister.say(QT_TRANSLATE_NOOP(
                       "Wording", "Each host where it uses sudo stays locked to other runs until this one ends."));
    if (!scope.onHold.empty())
        listing.lead +=
            u' ' +
            lister.say(QT_TRANSLATE_NOOP(
                "Wording",
                "If the change proves worse, Rollcall keeps users from the changed node where it can, and stops."));
    for (const Gate &gate : scope.questions)
        listing.questions << gate.question.in(language);
    const auto remark = [&](const char *heading, const QStringList &lines) {
        if (!lines.isEmpty())
            listing.remarks.push_back({lister.say(heading), lines});
    };
    QStringList unseen;
    for (const Gate &gate : scope.unseen)
        unseen << conditionText(gate, language);
    remark(QT_TRANSLATE_NOOP("Wording", "The run goes on without these checks if Rollcall cannot see them"), unseen);
    QStringList tasks;
    for (const PlanTask &task : scope.tasks) {
        QStringList sentences{task.title, task.action};
        if (!task.condition.isEmpty())
            sentences.prepend(
                lister.say(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."), {{u"value"_s, task.condition}}));
        tasks << sentences.join(u' ') << task.sql.split(u'\n', Qt::SkipEmptyParts);
    }
    remark(
        QT_TRANSLATE_NOOP("Wording", "The run does not wait for these tasks. To do them in between, go step by step"),
        tasks);
    QStringList yours;
    for (const RunScope::Step &step : scope.yours)
        yours << lister.titleOf(step);
    remark(QT_TRANSLATE_NOOP("Wording", "Stay close: the run waits for you at these steps"), yours);
    remark(QT_TRANSLATE_NOOP("Wording", "Rollcall asks again before this step"),
           scope.until ? QStringList{lister.titleOf(*scope.until)} : QStringList());

    if (!scope.checks.empty())
        listing.commands.push_back(lister.checks(scope.checks));
    for (const RunScope::Step &step : scope.steps) {
        if (!step.commands.empty())
            listing.commands.push_back(lister.step(step));
    }
    for (const RunScope::Step &step : scope.onHold) {
        if (std::ranges::count(scope.steps, step.id, &RunScope::Step::id) > 0)
            continue;
        listing.commands.push_back(lister.step(step));
        listing.commands.back().heading = lister.say(QT_TRANSLATE_NOOP("Wording", "Only on a hold: {step}"),
                                                     {{u"step"_s, listing.commands.back().heading}});
    }
    return listing;
}

} // namespace rollcall
