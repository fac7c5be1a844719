// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/TrialCommand.h"

#include "base/TypedText.h"
#include "commands/Output.h"
#include "commands/OutputFile.h"
#include "guide/plan/TrialWording.h"

#include <QFileInfo>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr auto ClearLine = "\r\033[K"_L1;

QString plainTrial(const TrialResult &trial, const Output &out)
{
    const std::array verdicts{out.coloured(State::Ok, u"PASSED"_s),
                              out.coloured(State::Warning, u"PASSED WITH WARNINGS"_s),
                              out.coloured(State::Critical, u"FAILED"_s)};
    QString text = u"%1  Mattermost %2 on a copy, with PostgreSQL %3\n\n"_s.arg(
        verdicts.at(static_cast<std::size_t>(trial.verdict())), trial.release, trial.postgres);
    for (const PlanOutline::Line &line : trialLines(trial))
        text += (QStringList{line.text} + line.details).join(u"\n  ") + u'\n';
    if (std::vector<TrialRow> rows = trialRows(trial, trial.migrations.size()); !rows.empty()) {
        rows.insert(rows.begin(), {.name = u"Migration"_s, .took = u"Took"_s, .blocks = u"Blocks"_s});
        const qsizetype width =
            std::ranges::max(rows, {}, [](const TrialRow &row) { return row.name.size(); }).name.size();
        text += u'\n';
        for (const TrialRow &row : rows)
            text += u"%1  %2  %3\n"_s.arg(row.name.leftJustified(width), row.took.rightJustified(7), row.blocks);
    }
    return trial.restored ? u"%1\n%2\n"_s.arg(text, trialLimits()) : text;
}

} // namespace

OptionRows TrialCommand::options()
{
    return {{"o"_L1, "RESULT.json"_L1, "save the result, for guide --trial or the window"_L1},
            {"folder"_L1, "FOLDER"_L1, "make the copy there, instead of in ~/.cache/rollcall"_L1},
            {"postgres"_L1, "FOLDER"_L1, "use the PostgreSQL whose initdb is there"_L1}};
}

Result<CommandMaker> TrialCommand::readArguments(CommandArguments &arguments)
{
    const QStringList paths = arguments.paths();
    if (paths.size() != 2)
        return usageError(u"trial takes a backup made by pg_dump, and the new release's tarball, folder or image"_s);
    const auto path = [&arguments](const QString &option) { return expandHome(arguments.value(option)); };
    return MakerOf<TrialCommand>::with({{paths[0], paths[1], path(u"folder"_s), path(u"postgres"_s)}, path(u"o"_s)});
}

TrialCommand::TrialCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> TrialCommand::start()
{
    if (!m_wish.output.isEmpty()) {
        if (Result<void> allowed = checkOutputFile(m_wish.output, OutputKind::TrialResult); !allowed)
            return allowed;
    }
    m_run = std::make_unique<TrialRun>(m_wish.request);
    connect(m_run.get(), &TrialRun::progressed, this, &TrialCommand::show);
    connect(m_run.get(), &TrialRun::finished, this,
            [this](const Result<TrialResult> &result) { Q_EMIT finished(report(result)); });
    return {};
}

void TrialCommand::show(const TrialProgress &progress)
{
    if (m_invocation.isQuiet || (m_shown.isEmpty() && progress.stage == TrialProgress::Stage::Removing))
        return;
    if (m_shown.isEmpty() && m_wish.output.isEmpty() && !m_invocation.isJson)
        m_terminal.errors.write(u"Without -o RESULT.json, the result is not saved for a plan.\n"_s);
    // A terminal gets one line that changes; a log gets a line for each stage and each tenth of the backup.
    const bool isLive = m_terminal.errors.hasColour();
    const int percent = isLive ? progress.percent : progress.percent / 10 * 10;
    QString line = trialProgressText({progress.stage, isLive ? progress.subject.left(45) : QString()});
    if (percent > 0)
        line += u": %1 %"_s.arg(percent);
    if (std::exchange(m_shown, line) != line)
        m_terminal.errors.write(isLive ? QString(ClearLine + line) : QString(line + u'\n'));
}

int TrialCommand::report(const Result<TrialResult> &result)
{
    if (m_terminal.errors.hasColour() && !m_shown.isEmpty())
        m_terminal.errors.write(QString(ClearLine));
    if (!result) {
        complain(m_terminal.errors, trialRefusal(result.error()));
        return ExitUnknown;
    }
    const QByteArray json = QJsonDocument(toJson(result.value())).toJson();
    const Result<void> saved =
        m_wish.output.isEmpty() ? Result<void>() : saveOutputFile(m_wish.output, OutputKind::TrialResult, json);
    if (m_invocation.isJson)
        m_terminal.out.write(json);
    else if (!m_invocation.isQuiet || !saved)
        m_terminal.out.write(plainTrial(result.value(), m_terminal.out));
    if (!saved)
        complain(m_terminal.errors, saved.error().message);
    return saved ? static_cast<int>(result.value().verdict()) : ExitUnknown;
}

void TrialCommand::interrupt()
{
    m_run->stop();
}

} // namespace rollcall
