// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/HistoryCommand.h"

#include "commands/CommandWatch.h"
#include "commands/Output.h"
#include "commands/ReportCommand.h"
#include "commands/WindowHistory.h"
#include "health/wording/Wording.h"
#include "history/transfer/AnswerExcerpt.h"
#include "history/transfer/HistoryExcerpt.h"
#include "platform/BackgroundTask.h"
#include "report/IncidentSource.h"

#include <vector>

using namespace Qt::StringLiterals;

namespace rollcall {

static Result<QByteArray> readableHistory(const QString &folder, const QString &cluster,
                                          const HistoryCommand::Wish &wish)
{
    const Result<IncidentSource> read = IncidentSource::ofHistory(folder, cluster);
    if (!read)
        return read.error();
    const IncidentSource &source = read.value();
    if (!source.end().isValid())
        return Error{u"history.empty"_s, u"the cluster has not been seen from here yet"_s};
    std::vector<IncidentCase> cases = source.cases();
    std::erase_if(cases, [&wish](const IncidentCase &each) {
        return each.begin().toMSecsSinceEpoch() > wish.to || each.end().toMSecsSinceEpoch() < wish.from;
    });
    QString text = u"The history of %1 reaches from %2 to %3.\n\n%4\n"_s.arg(
        Wording::plain(cluster), source.begin().toUTC().toString(Qt::ISODate),
        source.end().toUTC().toString(Qt::ISODate), listOfCases(cases, false));
    if (!source.damage().isEmpty())
        text += u"It is incomplete: %1\n"_s.arg(Wording::plain(source.damage(), 600));
    text += u"rollcall report writes up an incident, or with --period the availability.\n"_s;
    return text.toUtf8();
}

OptionRows HistoryCommand::options()
{
    return {{"from"_L1, "TIME"_L1, "start of the range, such as 2025-11-20T18:00:00Z"_L1},
            {"to"_L1, "TIME"_L1, "end of the range; the default is now"_L1},
            {"answers"_L1, {}, "print the raw answers of that range instead"_L1}};
}

Result<CommandMaker> HistoryCommand::readArguments(CommandArguments &arguments)
{
    const auto time = [&arguments](const QString &option, qint64 usual) {
        const QDateTime given = QDateTime::fromString(arguments.value(option), Qt::ISODateWithMs);
        return !arguments.isSet(option) ? usual : given.isValid() ? given.toMSecsSinceEpoch() : -1;
    };
    const Wish wish{time(u"from"_s, 0), time(u"to"_s, SystemClock().utc().toMSecsSinceEpoch()),
                    arguments.isSet(u"answers"_s)};
    if (wish.from < 0 || wish.to <= wish.from)
        return usageError(u"--from and --to take times such as 2025-11-20T18:00:00Z, the earlier one first"_s);
    if (!arguments.takeOneFile())
        return usageError(u"history takes one cluster file, or the name of a saved cluster"_s);
    return MakerOf<HistoryCommand>::with(wish);
}

Result<void> HistoryCommand::start()
{
    const Result<ClusterFile> file = loadCluster(m_cluster);
    if (!file)
        return file.error();
    const QString folder = historyOf(m_cluster, file.value());
    if (folder.isEmpty())
        return Error{u"history.empty"_s, u"no history is kept for %1; watch it first"_s.arg(m_cluster)};
    m_reading = runInBackground<Result<QByteArray>>(
        [folder, file, wish = m_wish, isForPerson = m_isForPerson,
         now = SystemClock().utc().toMSecsSinceEpoch()]() -> Result<QByteArray> {
            if (wish.wantsAnswers)
                return AnswerExcerpt::print(folder, HistoryExcerpt::marksOf(file.value()), wish.from, wish.to);
            if (isForPerson)
                return readableHistory(folder, file.value().name, wish);
            const auto read = HistoryExcerpt::read(folder, file.value(), wish.from, wish.to, now);
            return read ? Result<QByteArray>(read.value().toLine()) : read.error();
        },
        [this](Result<QByteArray> &&excerpt) {
            if (excerpt)
                m_terminal.out.write(excerpt.value());
            else
                complain(m_terminal.errors, excerpt.error().message);
            Q_EMIT finished(excerpt ? 0 : ExitUnknown);
        });
    return {};
}

void HistoryCommand::interrupt()
{
    if (std::exchange(m_reading, {}).isRunning())
        Q_EMIT finished(ExitUnknown);
}

} // namespace rollcall
