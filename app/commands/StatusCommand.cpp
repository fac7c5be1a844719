// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/StatusCommand.h"

#include "commands/CommandArguments.h"
#include "diagnosis/Report.h"
#include "health/wording/Wording.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>
#include <functional>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

Result<CommandMaker> StatusCommand::readArguments(CommandArguments &arguments)
{
    if (!arguments.words().isEmpty())
        return usageError(u"status takes no cluster; for a single one, use rollcall check"_s);
    Wish wish{savedClusterNames(), {}};
    for (const QString &name : std::as_const(wish.names))
        wish.files << savedClusterFile(name);
    return MakerOf<StatusCommand>::with(std::move(wish));
}

StatusCommand::StatusCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> StatusCommand::start()
{
    if (m_wish.names.isEmpty())
        return Error{u"status.no_clusters"_s,
                     u"no cluster is saved; add one in the window, or check a file with rollcall check FILE"_s};
    for (qsizetype i = 0; i < m_wish.names.size(); ++i) {
        Invocation one = m_invocation;
        one.file = m_wish.files[i];
        Row row{m_wish.names[i], std::make_unique<CheckCommand>(one, CheckWish{.isSilent = true}, m_terminal)};
        connect(row.check.get(), &Command::finished, this, &StatusCommand::countDown);
        if (const Result<void> started = row.check->start(); started)
            ++m_pending;
        else
            row.error = started.error().message;
        m_rows.push_back(std::move(row));
    }
    ++m_pending; // so that it also ends if no file could be read
    QMetaObject::invokeMethod(this, &StatusCommand::countDown, Qt::QueuedConnection);
    return {};
}

void StatusCommand::interrupt()
{
    if (std::exchange(m_pending, 0) <= 0)
        return;
    complain(m_terminal.errors, u"interrupted before all clusters were checked"_s);
    Q_EMIT finished(ExitUnknown);
}

void StatusCommand::countDown()
{
    if (--m_pending != 0)
        return;
    std::ranges::stable_sort(m_rows, std::greater(), &Row::state);
    print();
    Q_EMIT finished(exitStatus(m_rows.front().state()));
}

void StatusCommand::print()
{
    constexpr qsizetype StateWidth = 10;
    qsizetype nameWidth = 0;
    for (const Row &row : m_rows)
        nameWidth = std::max(nameWidth, Wording::plain(row.name).size());
    QJsonArray clusters;
    QString text;
    for (const Row &row : m_rows) {
        const QJsonValue report = row.error.isEmpty() ? QJsonValue(toReport(*row.check->result())) : QJsonValue();
        // Only the verdict says what could not be checked.
        const QString headline = report[row.state() == State::Ok ? u"verdict" : u"headline"].toString(row.error);
        clusters.append(QJsonObject{{u"name"_s, row.name},
                                    {u"state"_s, stateName(row.state())},
                                    {u"headline"_s, headline},
                                    {u"report"_s, report}});
        text += m_terminal.out.coloured(row.state(), stateName(row.state()).toUpper().leftJustified(StateWidth)) +
                Wording::plain(row.name).leftJustified(nameWidth + 2) + Wording::plain(headline, 2000) + u'\n';
    }
    const QJsonObject all{{u"schema"_s, 1}, {u"state"_s, stateName(m_rows.front().state())}, {u"clusters"_s, clusters}};
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(all).toJson());
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(text);
}

} // namespace rollcall
