// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/MaintenanceCommand.h"

#include "base/Duration.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "commands/CommandWatch.h"
#include "commands/WindowHistory.h"
#include "history/StoredHistory.h"
#include "redaction/TypedSecrets.h"
#include "trust/HostAgreement.h"

#include <QJsonDocument>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

/// Begins the ids of the windows that this command makes. They began at once, whatever the clock says later.
static constexpr QLatin1StringView BegunAtOnce("now-");

OptionRows MaintenanceCommand::options()
{
    return {{"for"_L1, "DURATION"_L1, "begin a window of this length now, such as 30m; at most 30d"_L1},
            {"end"_L1, {}, "end your running windows, or else the one that began last"_L1},
            {"node"_L1, "NAME"_L1, "only this node, the proxy or a database server; can be repeated"_L1},
            {"reason"_L1, "TEXT"_L1, "what is being done, for your colleagues"_L1},
            {"notice"_L1, "TEXT"_L1, "what users read at the top of the status page"_L1}};
}

Result<CommandMaker> MaintenanceCommand::readArguments(CommandArguments &arguments)
{
    Wish wish{0s, arguments.isSet(u"end"_s), arguments.values(u"node"_s), arguments.value(u"reason"_s).simplified(),
              arguments.value(u"notice"_s).simplified()};
    if (arguments.isSet(u"for"_s)) {
        const Result<Milliseconds> length = parseDuration(arguments.value(u"for"_s));
        if (!length || length.value() < 1s || length.value() > std::chrono::days(30))
            return usageError(u"--for takes a duration from 1s to 30d, such as 30m"_s);
        if (wish.ends)
            return usageError(u"--for begins a window and --end ends one; give only one of them"_s);
        wish.length = length.value();
    } else if (!wish.reason.isEmpty() || !wish.notice.isEmpty()) {
        return usageError(u"--reason and --notice need --for, such as --for 30m"_s);
    }
    if (std::max(wish.reason.size(), wish.notice.size()) > 400)
        return usageError(u"--reason and --notice take at most 400 characters"_s);
    if (!arguments.takeOneFile())
        return usageError(u"maintenance takes one cluster file, or the name of a saved cluster"_s);
    return MakerOf<MaintenanceCommand>::with(std::move(wish));
}

MaintenanceCommand::MaintenanceCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> MaintenanceCommand::start()
{
    Result<ClusterFile> file = loadCluster(m_invocation.file);
    if (!file)
        return file.error();
    m_file = std::make_shared<const ClusterFile>(std::move(file).value());
    QStringList names;
    for (TargetId id{0}; std::cmp_less(id.value, m_file->targetCount()); ++id.value)
        names << m_file->targetName(id);
    const auto isKnown = [&names](const QString &name) { return names.contains(name); };
    if (!m_file->kubernetes && !std::ranges::all_of(m_wish.nodes, isKnown)) // a file does not list its pods
        return usageError(u"--node takes one of these: "_s + plainText(names.join(u", "), 1000));
    if (const auto &recorder = m_file->extras->recorder; recorder && m_invocation.trusts)
        m_agreements.agreeForThisRun({agreementOn(*recorder)});
    m_plans.setClusterPath(m_invocation.file);
    m_plans.look(m_file);
    m_plans.settle([this] { act(); });
    return {};
}

bool MaintenanceCommand::isWanted(const MaintenanceWindow &window) const
{
    const auto next = window.next(m_clock.utc());
    return next && (!m_wish.ends || next->first <= m_clock.utc() || window.id.startsWith(BegunAtOnce)) &&
           (m_wish.nodes.isEmpty() || (window.targets.isEmpty() && !m_wish.ends) ||
            std::ranges::find_first_of(m_wish.nodes, window.targets) != m_wish.nodes.end());
}

/// Returns what remains of them.
AlertSilences MaintenanceCommand::endWindows(const QDateTime &now)
{
    // A pipeline may end on another machine than it began.
    const bool hasOwn = std::ranges::count(m_shown, thisUser(), &MaintenanceWindow::by) > 0;
    const std::vector<MaintenanceWindow> running = std::exchange(m_shown, {});
    std::vector<MaintenanceWindow> parts;
    QStringList removed;
    for (MaintenanceWindow window : running) {
        const auto span = window.next(now);
        if (span && (hasOwn ? window.by == thisUser() : window.id == running.back().id)) {
            std::ranges::move(endedEarly(window, now), std::back_inserter(parts));
            m_shown.push_back(parts.back());
            if (now < span->first) { // the clock was set back
                removed << window.id;
                m_shown.back().from = m_shown.back().to = now;
            }
            window.targets.removeIf([this](const QString &name) { return m_wish.nodes.contains(name); });
            if (m_wish.nodes.isEmpty() || window.targets.isEmpty())
                continue;
            window.id = BegunAtOnce + QUuid::createUuid().toString(QUuid::WithoutBraces);
            window.repeat = MaintenanceWindow::Repeat::Once;
            window.from = now;
            window.to = span->second;
            parts.push_back(window);
        }
        m_shown.push_back(window);
    }
    return {.maintenance = parts, .removed = removed};
}

void MaintenanceCommand::act()
{
    // The next watch would bring these along.
    if (const QString history = historyOf(m_invocation.file, *m_file); !history.isEmpty()) {
        if (const auto stored = storedhistory::maintenance(history)) {
            AlertSilences kept{stored.value()};
            kept.bindTo(*m_file, m_clock.utc());
            m_plans.add(kept);
        }
    }
    AlertSilences news;
    std::ranges::copy_if(m_plans.silences().maintenance, std::back_inserter(m_shown),
                         std::bind_front(&MaintenanceCommand::isWanted, this));
    const QDateTime now = m_clock.utc();
    if (m_wish.length > 0s) {
        m_shown = news.maintenance = {
            {.id = BegunAtOnce + QUuid::createUuid().toString(QUuid::WithoutBraces),
             .reason = m_wish.reason.isEmpty() ? u"Maintenance"_s : withoutTypedSecrets(m_wish.reason),
             .targets = m_wish.nodes,
             .from = now,
             .to = now.addMSecs(m_wish.length.count()),
             .notice = noticeWithoutSecrets(m_wish.notice),
             .by = thisUser()}};
        if (m_shown.front().notice != m_wish.notice)
            complain(m_terminal.errors, u"the notice seems to contain a secret, which the status page will not show"_s);
    } else if (m_wish.ends) {
        news = endWindows(now);
    }
    m_plans.add(news);
    m_plans.settle([this] { finish(); });
}

void MaintenanceCommand::print() const
{
    const QDateTime now = m_clock.utc();
    QJsonArray all;
    QString text;
    for (MaintenanceWindow window : m_shown) {
        std::tie(window.from, window.to) = window.next(now).value_or(std::pair(window.from, window.to));
        const QString state = window.to <= now ? u"ended"_s : window.from <= now ? u"running"_s : u"planned"_s;
        QJsonObject json = toJson(window);
        json[u"state"] = state;
        all.append(json);
        text += u"%1  %2 to %3%4  %5: %6%7\n"_s.arg(
            state.toUpper(), window.from.toLocalTime().toString(u"yyyy-MM-dd HH:mm"),
            window.to.toLocalTime().toString(u"yyyy-MM-dd HH:mm t"),
            window.repeat == MaintenanceWindow::Repeat::Once ? QString()
                                                             : u", %1"_s.arg(json.value(u"repeat").toString()),
            window.targets.isEmpty() ? u"the whole cluster"_s : plainText(window.targets.join(u", ")),
            plainText(window.reason, 400), window.by.isEmpty() ? QString() : u" (%1)"_s.arg(plainText(window.by)));
        if (!window.notice.isEmpty() && now < window.to)
            text += u"         Notice for users: %1\n"_s.arg(plainText(window.notice, 400));
    }
    if (text.isEmpty())
        text = u"No maintenance is %1.\n"_s.arg(m_wish.ends ? u"running" : u"planned");
    for (const MaintenanceWindow &window : m_plans.silences().maintenance) {
        if (const auto next = window.next(now); m_wish.ends && next && now < next->first)
            text +=
                u"Another window is planned for %1.\n"_s.arg(next->first.toLocalTime().toString(u"yyyy-MM-dd HH:mm t"));
    }
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(QJsonObject{{u"schema"_s, 1}, {u"maintenance"_s, all}}).toJson());
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(text);
}

void MaintenanceCommand::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    const PlanDesk &desk = m_plans.desk();
    const QString path = silencesIn(desk.folderOf(*m_file));
    if (m_plans.isUnsaved() || desk.silences.isUnreadable) {
        complain(m_terminal.errors, m_plans.isUnsaved()
                                        ? u"%1 cannot be written"_s.arg(path)
                                        : u"%1 cannot be read; mend it, or delete it and plan again"_s.arg(path));
        Q_EMIT finished(ExitUnknown);
        return;
    }
    if (desk.silences.wasUnreadable)
        complain(m_terminal.errors,
                 u"%1 could not be read and was replaced, so earlier windows may be missing"_s.arg(path));
    print();
    const QString trouble = m_plans.trouble();
    if (!trouble.isEmpty())
        complain(m_terminal.errors, trouble);
    if (m_wish.length > 0s && !m_file->extras->recorder && !m_file->extras->notify.empty() &&
        desk.servedChannels(*m_file, m_clock.utc()).isEmpty())
        complain(
            m_terminal.errors,
            u"nothing is sending this cluster's alerts as %1; a watch of another user or computer will not learn of this"_s
                .arg(thisUser()));
    Q_EMIT finished(trouble.isEmpty() ? 0 : 1);
}

void MaintenanceCommand::interrupt()
{
    if (!std::exchange(m_isFinished, true))
        Q_EMIT finished(ExitUnknown);
}

} // namespace rollcall
