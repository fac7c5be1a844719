// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/LogsCommand.h"

#include "base/Duration.h"
#include "base/NearestWord.h"
#include "base/PlainText.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/findings/FileRules.h"
#include "bundle/findings/LogCoverage.h"
#include "bundle/findings/LooseFiles.h"
#include "commands/SourceKind.h"
#include "health/model/Workload.h"
#include "health/wording/Wording.h"
#include "logs/LogTime.h"
#include "platform/BackgroundTask.h"
#include "watch/LogTails.h"
#include "watch/TailFacts.h"

#include <QJsonDocument>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

Result<BundleFacts> factsOfFiles(const QStringList &paths)
{
    const auto files = openFiles(paths);
    ReadProgress progress;
    return files ? Result<BundleFacts>(readBundle(*files.value(), progress)) : files.error();
}

QJsonValue textOrNull(const QString &text)
{
    return text.isEmpty() ? QJsonValue() : QJsonValue(text);
}

QByteArray entryLine(const LogIndex &index, std::size_t row, LogTexts &texts, bool isJson)
{
    const LogEntry &entry = index[row];
    QJsonObject fields;
    const QString message = QString::fromUtf8(texts.line(row, &fields).message);
    const QString at = logtime::textOf(entry.at);
    const QString level = LogLine::nameOf(entry.level);
    if (isJson)
        return QJsonDocument(QJsonObject{{u"at"_s, textOrNull(at)},
                                         {u"node"_s, index.nodes[entry.node]},
                                         {u"level"_s, textOrNull(level)},
                                         {u"message"_s, message},
                                         {u"fields"_s, fields}})
            .toJson(QJsonDocument::Compact);
    QStringList lines = fields.take(u"trace").toString().split(u'\n', Qt::SkipEmptyParts);
    lines.prepend(u"%1 %2 %3 %4"_s.arg(at.isEmpty() ? u"-"_s : at, index.nodes[entry.node], level.leftJustified(5),
                                       message.simplified()));
    if (!fields.isEmpty())
        lines.front() += u"  "_s + QString::fromUtf8(QJsonDocument(fields).toJson(QJsonDocument::Compact));
    for (QString &line : lines)
        line = plainText(line.replace(u'\t', u"  "_s), 1'000'000);
    return lines.join(u"\n    ").toUtf8();
}

QByteArray groupLine(const LogIndex &index, const LogGroup &group, const QString &pattern, LogTexts &texts, bool isJson)
{
    const QString first = logtime::textOf(group.first);
    const QString last = logtime::textOf(group.last);
    const QString level = LogLine::nameOf(group.level);
    if (isJson)
        return QJsonDocument(QJsonObject{{u"pattern"_s, pattern},
                                         {u"level"_s, textOrNull(level)},
                                         {u"count"_s, group.count},
                                         {u"first"_s, textOrNull(first)},
                                         {u"last"_s, textOrNull(last)},
                                         {u"nodes"_s, QJsonArray::fromStringList(group.names(index))},
                                         {u"example"_s, QString::fromUtf8(texts.text(group.example))}})
            .toJson(QJsonDocument::Compact);
    return u"%1 %2 %3\n              %4%5%6"_s
        .arg(QString::number(group.count).rightJustified(7), level.leftJustified(5), pattern,
             group.isNew ? u"NEW on "_s : u"on "_s, plainText(group.names(index).join(u", ")),
             first.isEmpty() ? QString() : u", %1 to %2"_s.arg(first, last))
        .toUtf8();
}

} // namespace

OptionRows LogsCommand::options()
{
    return clusterOptions({
        {"since"_L1, "DURATION"_L1, "show only recent entries, such as the last 30m"_L1},
        {"node"_L1, "NAME"_L1, "show only this node (repeatable)"_L1},
        {"level"_L1, "LEVEL"_L1, "the lowest level to show: debug, info, warn, error or fatal"_L1},
        {"grep"_L1, "REGEX"_L1, "show only entries that match"_L1},
        {"follow"_L1, {}, "keep printing new entries"_L1},
        {"f"_L1, {}, "the same as --follow"_L1},
        {"patterns"_L1, {}, "group entries that differ only in ids and numbers"_L1},
    });
}

Result<CommandMaker> LogsCommand::readArguments(CommandArguments &arguments)
{
    if (const Result<void> builtIn = arguments.readBuiltIn(arguments.invocation().isDemo); !builtIn)
        return builtIn.error();
    LogsWish wish{{},
                  arguments.values(u"node"_s),
                  LogLine::levelOf(arguments.value(u"level"_s).toUtf8()),
                  QRegularExpression(arguments.value(u"grep"_s)),
                  arguments.isSet(u"follow"_s) || arguments.isSet(u"f"_s),
                  arguments.isSet(u"patterns"_s)};
    if (arguments.isSet(u"since"_s)) {
        const Result<Milliseconds> since = parseDuration(arguments.value(u"since"_s));
        if (!since)
            return usageError(u"--since takes a duration, such as 30m"_s);
        wish.since = since.value();
    }
    if (arguments.isSet(u"level"_s) && wish.least == LogLine::Level::Unknown)
        return usageError(
            u"--level takes debug, info, warn, error or fatal"_s +
            didYouMean(arguments.value(u"level"_s), {u"debug"_s, u"info"_s, u"warn"_s, u"error"_s, u"fatal"_s}));
    if (!wish.grep.isValid())
        return usageError(u"--grep takes a regular expression: "_s + wish.grep.errorString());
    if (wish.follows && wish.groups)
        return usageError(u"--follow and --patterns cannot be combined"_s);
    if (arguments.words().isEmpty() != arguments.isSet(u"demo"_s) || arguments.words().contains(QString()))
        return usageError(u"logs takes a cluster file, --demo, or archives, folders and log files"_s);
    arguments.takeFiles();
    return MakerOf<LogsCommand>::with(std::move(wish));
}

Result<void> LogsCommand::start()
{
    if (!m_invocation.isDemo && !isClusterFile(m_invocation.files)) {
        if (m_wish.follows && std::ranges::any_of(m_invocation.files, isPipe))
            return usageError(u"--follow cannot read a pipe; write it to a file and follow that"_s);
        readFiles();
        return {};
    }
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::make(m_invocation, {.isOneRound = !m_wish.follows});
    if (!engine)
        return engine.error();
    m_engine = std::move(engine).value();
    Watch &watch = m_engine->watch();
    connect(&watch, &Watch::finished, &watch.logs(), [&watch] { watch.logs().readOnce(LogTails::Scope::AllErrors); });
    connect(&watch, &Watch::stateChanged, this, [this, &watch] {
        const ClusterStatePtr state = watch.state();
        const WorkloadFact *workload = workloadOf(*state);
        if (!workload || !workload->pods.empty() || !watch.file().nodes.empty())
            return;
        warnOnce(u"no pod was found; rollcall check says why"_s);
        if (!m_wish.follows)
            Q_EMIT finished(ExitUnknown);
    });
    connect(&watch.logs(), &LogTails::changed, this, &LogsCommand::takeTails);
    watch.logs().setFollowing(m_wish.follows);
    m_question = TrustQuestion::ask(m_engine->awaited(true), m_engine->agreements(), m_invocation, m_terminal,
                                    [&watch](bool) { watch.start(); });
    if (!m_question)
        watch.start();
    return {};
}

void LogsCommand::interrupt()
{
    Q_EMIT finished(m_status);
}

void LogsCommand::warnOnce(const QString &line)
{
    if (m_warned.insert(line).second)
        complain(m_terminal.errors, line);
}

void LogsCommand::readFiles()
{
    runInBackground<Result<BundleFacts>>(
        this, [paths = m_invocation.files] { return unlessOutOfMemory([&] { return factsOfFiles(paths); }); },
        [this](Result<BundleFacts> &&facts) {
            if (facts) {
                show(*facts.value().logs, facts.value().unread, circumstancesOf(facts.value()).focus);
                if (const QStringList unread = facts.value().unread + facts.value().skipped; !unread.isEmpty())
                    warnOnce(u"not read: "_s + unreadSummary(unread));
            } else {
                warnOnce(facts.error().message);
                if (m_status == ExitUnknown) // otherwise a followed file is being rotated
                    Q_EMIT finished(ExitUnknown);
            }
            // Files are read anew, which also follows a rotation; long ones less often.
            if (m_wish.follows)
                QTimer::singleShot(Milliseconds(1000 + (facts ? facts.value().logs->size() / 50 : 0)), this,
                                   &LogsCommand::readFiles);
        });
}

void LogsCommand::takeTails()
{
    const LogTails &tails = m_engine->watch().logs();
    for (const QString &problem : m_engine->problems())
        warnOnce(problem);
    QStringList unread;
    for (const auto &[node, status] : tails.results()) {
        if (tails.refused().contains(node) && (m_wish.nodes.isEmpty() || m_wish.nodes.contains(node)))
            warnOnce(u"%1: a log needs root, or for the journal the group systemd-journal; run there: %2"_s.arg(
                node, tails.refused()[node]));
        if (status != LogFact::Status::Read && (m_wish.nodes.isEmpty() || m_wish.nodes.contains(node)))
            unread.append(node + (status == LogFact::Status::Forbidden ? u": access denied"_s
                                  : status == LogFact::Status::Failed
                                      ? u": no usable answer"_s
                                      : u": needs a running node and a token, or an agreed ssh login"_s));
    }
    for (const QString &line : unread)
        warnOnce(u"not read: "_s + line);
    for (const auto &[node, fault] : tails.sshFaults().asKeyValueRange()) {
        if (tails.results().at(node) == LogFact::Status::Failed &&
            (m_wish.nodes.isEmpty() || m_wish.nodes.contains(node)))
            warnOnce(u"%1, over ssh: %2"_s.arg(node, Wording::plain(fault, 300)));
    }
    show(*tails.index(), unread, logFocusOf(*m_engine->watch().state()));
}

std::vector<quint32> LogsCommand::wantedRows(const LogIndex &index, LogTexts &texts)
{
    const qint64 from = m_wish.since ? QDateTime::currentMSecsSinceEpoch() - m_wish.since->count() : 0;
    if (index.end() != 0 && index.end() < from && !m_wish.follows)
        warnOnce(u"the newest entry is from "_s + logtime::textOf(index.end()));
    const auto matches = [&](quint32 row) {
        if (m_wish.grep.pattern().isEmpty())
            return true;
        const QByteArray text = texts.text(row);
        const LogLine line = LogLine::read(text);
        return std::ranges::any_of(std::array{text, line.message, line.error}, [this](const QByteArray &each) {
            return QString::fromUtf8(each).contains(m_wish.grep);
        });
    };
    std::vector<std::pair<qint64, int>> places(std::size_t(index.nodes.size()));
    std::vector<quint32> rows = selectRows(index, {.nodes = m_wish.nodes, .least = m_wish.least, .from = from});
    if (m_wish.groups && m_wish.grep.pattern().isEmpty())
        return rows;
    for (const quint32 row : std::exchange(rows, {})) {
        const LogEntry &entry = index[row];
        auto &place = places[entry.node];
        place = entry.at > place.first ? std::pair(entry.at, 1) : std::pair(place.first, place.second + 1);
        if (auto &printed = m_printed[index.nodes[entry.node]]; place > printed) {
            printed = place;
            if (matches(row))
                rows.push_back(row);
        }
    }
    return rows;
}

void LogsCommand::show(const LogIndex &index, const QStringList &unread, const LogFocus &focus)
{
    if (m_status == ExitUnknown && !m_invocation.isQuiet) { // only once while following
        for (const QString &note : LogCoverage(index).notes())
            warnOnce(note);
    }
    m_status = index.files.isEmpty() ? ExitUnknown : unread.isEmpty() ? 0 : 1;
    if (index.files.isEmpty())
        warnOnce(u"no log was read"_s);
    for (const QString &node : m_wish.nodes) {
        if (!index.nodes.contains(node)) {
            warnOnce(u"no entries of %1; there are: %2%3"_s.arg(node, index.nodes.join(u", "),
                                                                didYouMean(node, index.nodes)));
            m_status = std::max(m_status, 1);
        }
    }
    LogTexts texts(index);
    const std::vector<quint32> rows =
        m_invocation.isQuiet && !m_invocation.isJson ? std::vector<quint32>() : wantedRows(index, texts);
    QByteArray lines;
    qsizetype batch = 0; // the first line goes alone: a reader may leave after it
    const auto print = [&](const QByteArray &line) {
        return lines.append(line).append('\n').size() < std::exchange(batch, 3500) ||
               m_terminal.out.write(std::exchange(lines, {}));
    };
    bool isRead = true;
    if (m_wish.groups) {
        const std::vector<LogGroup> groups = groupRows(index, rows, focus);
        const QByteArrayList patterns = textsOf(index, groups);
        for (std::size_t i = 0; isRead && i < groups.size(); ++i)
            isRead = print(
                groupLine(index, groups[i], QString::fromUtf8(patterns[qsizetype(i)]), texts, m_invocation.isJson));
    } else {
        isRead = std::ranges::all_of(
            rows, [&](quint32 row) { return print(entryLine(index, row, texts, m_invocation.isJson)); });
    }
    if (!isRead || !m_terminal.out.write(lines) || !m_wish.follows || m_terminal.out.hasLostReader())
        Q_EMIT finished(m_status);
}

} // namespace rollcall
