// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ReportCommand.h"
#include "base/Duration.h"
#include "base/TypedText.h"
#include "commands/CommandWatch.h"
#include "commands/OutputFile.h"
#include "commands/WindowHistory.h"
#include "health/wording/Wording.h"
#include "history/CborMap.h"
#include "history/StoredHistory.h"
#include "platform/BackgroundTask.h"
#include "platform/Exit.h"
#include "report/IncidentReport.h"
#include "report/IncidentSource.h"
#include "report/period/PeriodReport.h"
#include "watch/replay/Replay.h"
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Result<IncidentSource> incidentSourceAt(const QString &path, const ReportCommand::Wish &wish)
{
    if (Replay::isRecording(path))
        return IncidentSource::ofRecording(path);
    const Result<ClusterFile> file = loadCluster(path);
    if (!file)
        return Error{file.error().code, u"report needs a recording or a cluster file: "_s + file.error().message};
    const QString folder = historyOf(path, file.value());
    if (folder.isEmpty())
        return Error{u"report.no_history"_s,
                     path + u" has no stored history; watch it in the window or with rollcall watch"_s};
    if (wish.period.count() == 0)
        return IncidentSource::ofHistory(folder, file.value().name);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const qint64 from = wish.month.isValid()
                            ? wish.month.startOfDay(QTimeZone::utc()).toMSecsSinceEpoch()
                            : storedhistory::lastWatched(folder, now.toMSecsSinceEpoch()) - wish.period.count();
    return IncidentSource::ofPeriod(folder, file.value().name, from,
                                    wish.month.isValid() ? from + wish.period.count() : LatestUtc, now);
}

/// An effect stands for its cause. The id of a problem, as `watch --json` prints it, counts too.
bool isCaseCalled(const IncidentCase &of, const QString &id)
{
    const auto fits = [&id](const Incident &each) { return QString::number(each.id) == id || each.problem.id == id; };
    return fits(of.incident) || std::ranges::any_of(of.effects, fits);
}

Result<QString> reportPeriod(const Invocation &invocation, const ReportCommand::Wish &wish,
                             const IncidentSource &source, QString &damage)
{
    if (!source.end().isValid())
        return Error{u"report.no_history"_s, invocation.file + u" has no watched time yet"_s};
    const qint64 from = wish.month.isValid() ? wish.month.startOfDay(QTimeZone::utc()).toMSecsSinceEpoch()
                                             : source.end().toMSecsSinceEpoch() - wish.period.count();
    const qint64 latest = std::max(source.end(), QDateTime::currentDateTimeUtc()).toMSecsSinceEpoch();
    if (from >= latest)
        return usageError(u"that month has not begun"_s);
    const PeriodInput period = source.period(from, std::min(latest, from + wish.period.count()));
    damage = period.damage;
    const std::optional<ReportFormat> format = reportFormatOf(wish.output);
    if (const auto saved =
            format ? saveOutputFile(wish.output, OutputKind::Report, periodReport(period, *format)) : Result<void>();
        !saved)
        return saved.error();
    if (invocation.isJson)
        return QString::fromUtf8(QJsonDocument(periodJson(period)).toJson());
    if (!format)
        return QString::fromUtf8(periodReport(period, ReportFormat::Markdown));
    return invocation.isQuiet ? QString() : u"Wrote the summary to %1\n"_s.arg(wish.output);
}

/// Returns what to print.
Result<QString> runReport(const Invocation &invocation, const ReportCommand::Wish &wish, QString &damage)
{
    const std::optional<ReportFormat> format = reportFormatOf(wish.output);
    if (const auto allowed = format ? checkOutputFile(wish.output, OutputKind::Report) : Result<void>(); !allowed)
        return allowed.error();
    const Result<IncidentSource> source = incidentSourceAt(invocation.file, wish);
    if (!source)
        return source.error();
    damage = source.value().damage();
    if (wish.period.count() > 0)
        return reportPeriod(invocation, wish, source.value(), damage);
    if (!format)
        return listOfCases(source.value().cases(), invocation.isJson);

    const std::vector<IncidentCase> &cases = source.value().cases();
    const auto foundAt = [](const IncidentCase &each) {
        return std::pair(
            (each.incident.first && !each.incident.key.isEmpty() ? each.incident.first->at : each.incident.openedAt)
                .toSecsSinceEpoch(),
            each.severity());
    };
    const auto found = wish.incident.isEmpty() ? std::ranges::max_element(cases, {}, foundAt)
                                               : std::ranges::find_if(cases, [&wish](const IncidentCase &each) {
                                                     return isCaseCalled(each, wish.incident);
                                                 });
    if (found == cases.end())
        return Error{u"report.no_incident"_s,
                     invocation.file +
                         (cases.empty() ? u" has no incidents"_s : u" has no such incident; --list shows them all"_s)};
    if (const auto saved = saveOutputFile(wish.output, OutputKind::Report,
                                          incidentReport(source.value().completed(*found, &damage), *format));
        !saved)
        return saved.error();
    const QJsonObject json = caseJson(*found);
    if (invocation.isJson)
        return QString::fromUtf8(
            QJsonDocument(QJsonObject{{u"schema"_s, 1}, {u"output"_s, wish.output}, {u"incident"_s, json}}).toJson());
    QString text = u"Wrote incident %1 to %2: %3\n"_s.arg(QString::number(found->incident.id), wish.output,
                                                          json[u"title"].toString());
    if (wish.incident.isEmpty() && cases.size() > 1)
        text += u"It is the latest of %1; --list shows them all.\n"_s.arg(cases.size());
    return invocation.isQuiet ? QString() : text;
}

} // namespace

QString listOfCases(const std::vector<IncidentCase> &cases, bool isJson)
{
    QJsonArray all;
    QString text;
    for (const IncidentCase &each : cases) {
        const QJsonObject json = caseJson(each);
        all.append(json);
        // An incident that turned out to be an effect leaves a gap in the numbers.
        QStringList merged;
        for (const Incident &effect : each.effects)
            merged += QString::number(effect.id);
        const QString rest = merged.isEmpty() ? QString() : u" (includes %1)"_s.arg(merged.join(u", "));
        text += u"%1  %2  %3  %4\n"_s.arg(each.incident.id, 4)
                    .arg(each.begin().toUTC().toString(Qt::ISODate))
                    .arg(severityName(each.severity()), -8)
                    .arg(QString(json[u"title"].toString() + rest));
    }
    if (isJson)
        return QString::fromUtf8(QJsonDocument(QJsonObject{{u"schema"_s, 1}, {u"incidents"_s, all}}).toJson());
    return all.isEmpty() ? u"No incidents.\n"_s : text;
}

OptionRows ReportCommand::options()
{
    return {{"o"_L1, "FILE"_L1, "the report to write, ending in .html or .md"_L1},
            {"incident"_L1, "ID"_L1, "write up this incident instead of the latest"_L1},
            {"period"_L1, "DURATION"_L1, "sum up availability and incidents: 12h, 30d, 2026-12, last-month"_L1},
            {"list"_L1, {}, "list the incidents with their IDs, and write nothing"_L1}};
}

Result<CommandMaker> ReportCommand::readArguments(CommandArguments &arguments)
{
    if (!arguments.takeOneFile())
        return usageError(u"report takes one recording or cluster file"_s);
    Wish wish{expandHome(arguments.value(u"o"_s)), arguments.value(u"incident"_s)};
    const bool isList = arguments.isSet(u"list"_s);
    if (isList && (arguments.isSet(u"o"_s) || arguments.isSet(u"incident"_s)))
        return usageError(u"--list cannot be combined with -o or --incident"_s);
    if (arguments.isSet(u"period"_s)) {
        const QString text = arguments.value(u"period"_s).trimmed().toLower().replace(u' ', u'-');
        const QDate today = QDateTime::currentDateTimeUtc().date();
        wish.month = text == u"last-month" || text == u"this-month"
                         ? today.addDays(1 - today.day()).addMonths(text == u"last-month" ? -1 : 0)
                         : QDate::fromString(text, u"yyyy-M");
        const auto period = parseDuration(wish.month.year() >= 1970 ? u"%1d"_s.arg(wish.month.daysInMonth())
                                          : text == u"1-month"      ? u"30d"_s
                                                                    : arguments.value(u"period"_s));
        if (!period || period.value() < std::chrono::seconds(1) || period.value() > std::chrono::years(10))
            return usageError(
                u"--period takes a duration of up to 10 years, such as 30d or 12h, or a month: 2026-12, last-month"_s);
        if (isList || arguments.isSet(u"incident"_s))
            return usageError(u"--period cannot be combined with --list or --incident"_s);
        wish.period = period.value();
    }
    const bool prints = isList || (wish.period.count() > 0 && !arguments.isSet(u"o"_s));
    if (!prints && !reportFormatOf(wish.output))
        return usageError(u"report needs -o with a file that ends in .html or .md, or --list"_s);
    if (arguments.isSet(u"incident"_s) && wish.incident.isEmpty())
        return usageError(u"--incident needs an ID from --list"_s);
    return MakerOf<ReportCommand>::with(std::move(wish));
}

ReportCommand::ReportCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> ReportCommand::start()
{
    const auto damage = std::make_shared<QString>();
    runInBackground<Result<QString>>(
        this, [invocation = m_invocation, wish = m_wish, damage] { return runReport(invocation, wish, *damage); },
        [this, damage](Result<QString> &&text) {
            if (!damage->isEmpty())
                complain(m_terminal.errors, *damage);
            if (text)
                m_terminal.out.write(text.value());
            else
                complain(m_terminal.errors, text.error().message);
            Q_EMIT finished(text && damage->isEmpty() ? 0 : ExitUnknown);
        });
    return {};
}

void ReportCommand::interrupt()
{
    complain(m_terminal.errors, u"interrupted"_s);
    // The thread may be stuck in the file system. The report is written atomically, so it is never left half done.
    exitNow(ExitUnknown);
}

} // namespace rollcall
