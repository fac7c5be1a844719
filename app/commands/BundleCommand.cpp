// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/BundleCommand.h"

#include "base/Duration.h"
#include "base/NearestWord.h"
#include "base/TypedText.h"
#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/findings/Judging.h"
#include "bundle/findings/Readme.h"
#include "commands/OutputFile.h"
#include "commands/WindowHistory.h"
#include "diagnosis/Report.h"
#include "guide/rollout/JournalFolder.h"
#include "health/wording/Wording.h"
#include "host/SshAccess.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLocale>
#include <QTimer>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int NothingWritten = 2;
/// In the text for people; the archive has all.
constexpr std::size_t MostLines = 8;

Result<BundleJudgement> judgeFiles(const QStringList &paths, bool usesKnownCauses)
{
    const auto files = openFiles(paths);
    if (!files)
        return files.error();
    ReadProgress progress;
    progress.usesKnownCauses = usesKnownCauses;
    return judgeContent(*files.value(), progress);
}

QString plural(qint64 count, const QString &one, const QString &many)
{
    return QString::number(count) % u' ' % (count == 1 ? one : many);
}

/// Below this not even the report fits; above it no ticket system takes the archive, and a typing error is likely.
constexpr qint64 SmallestBundle = 100'000;
constexpr qint64 LargestBundle = 100'000'000'000;

Result<BundleWish> readBundleWish(const CommandArguments &arguments)
{
    BundleWish wish;
    const bool isReading = arguments.isSet(u"verify"_s) || arguments.isSet(u"open"_s);
    if (arguments.isSet(u"verify"_s) && arguments.isSet(u"open"_s))
        return usageError(u"--verify and --open do not go together"_s);
    if (isReading) {
        for (const QString &option : {u"o"_s, u"since"_s, u"max-size"_s, u"redact"_s, u"encrypt-to"_s, u"no-logs"_s}) {
            if (arguments.isSet(option))
                return usageError(u"--verify and --open read a finished bundle: no other option goes with them"_s);
        }
        wish.usesKnownCauses = !arguments.isSet(u"no-known-causes"_s);
        wish.action = arguments.isSet(u"verify"_s) ? BundleWish::Action::Verify : BundleWish::Action::Open;
        return wish;
    }
    wish.output = expandHome(arguments.value(u"o"_s));
    if (wish.output.isEmpty())
        return usageError(u"bundle takes -o and the name of the archive to write"_s);
    if (arguments.isSet(u"since"_s)) {
        const Result<Milliseconds> since = parseDuration(arguments.value(u"since"_s));
        if (!since.ok() || since.value() < std::chrono::minutes(1) || since.value() > std::chrono::hours(24 * 366 * 2))
            return usageError(u"--since takes a duration from 1m to 2y, such as 6h"_s);
        wish.since = since.value();
    }
    if (arguments.isSet(u"max-size"_s)) {
        wish.mostBytes = parseSize(arguments.value(u"max-size"_s));
        if (!wish.mostBytes || *wish.mostBytes < SmallestBundle || *wish.mostBytes > LargestBundle)
            return usageError(u"--max-size takes a number of bytes from 100k to 100G, such as 50M"_s);
    }
    if (arguments.isSet(u"redact"_s)) {
        const QString mode = arguments.value(u"redact"_s);
        const std::optional<RedactionMode> named = redactionModeNamed(mode);
        if (!named)
            return usageError(u"--redact takes secrets, people or identities"_s +
                              didYouMean(mode, {u"secrets"_s, u"people"_s, u"identities"_s}));
        wish.mode = *named;
    }
    wish.encryptTo = arguments.value(u"encrypt-to"_s);
    if (arguments.isSet(u"encrypt-to"_s) && wish.encryptTo.isEmpty())
        return usageError(u"--encrypt-to takes an OpenPGP key: its fingerprint or an e-mail address"_s);
    wish.hasLogs = !arguments.isSet(u"no-logs"_s);
    return wish;
}

} // namespace

OptionRows BundleCommand::options()
{
    return clusterOptions({
        {"o"_L1, "OUT.zip"_L1, "the archive to write"_L1},
        {"since"_L1, "DURATION"_L1, "how far back to collect logs and history (default: 14d)"_L1},
        {"max-size"_L1, "BYTES"_L1, "size limit for all files before compression (default: 50M)"_L1},
        {"redact"_L1, "MODE"_L1, "what to hide: only secrets, also people (default), or identities for servers too"_L1},
        {"encrypt-to"_L1, "KEY"_L1, "encrypt for this OpenPGP key; writes only OUT.zip.gpg"_L1},
        {"no-logs"_L1, {}, "leave out the logs"_L1},
        {"verify"_L1, {}, "check that the bundle FILE is intact"_L1},
        {"open"_L1, {}, "show the findings in a bundle, support packet, folder or log files"_L1},
        {"no-known-causes"_L1, {}, "with --open: apply only the general rules to logs"_L1},
    });
}

Result<CommandMaker> BundleCommand::readArguments(CommandArguments &arguments)
{
    Result<Wish> wish = readBundleWish(arguments);
    if (!wish)
        return wish.error();
    const QStringList files = arguments.paths();
    if (wish.value().action == Wish::Action::Collect) {
        if (const Result<void> cluster = arguments.readCluster(files); !cluster)
            return cluster.error();
    } else {
        if (files.value(0).isEmpty() || arguments.isSet(u"demo"_s) ||
            (files.size() > 1 && arguments.isSet(u"verify"_s)))
            return usageError(u"--verify takes one archive, and --open archives, folders or log files"_s);
        arguments.takeFiles(SavedNames::No);
    }
    return MakerOf<BundleCommand>::with(std::move(wish).value());
}

BundleCommand::BundleCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

BundleCommand::~BundleCommand() = default;

Result<void> BundleCommand::start()
{
    switch (m_wish.action) {
    case BundleWish::Action::Collect:
        return startCollecting();
    case BundleWish::Action::Verify:
        verify();
        return {};
    case BundleWish::Action::Open:
        open();
        return {};
    }
    Q_UNREACHABLE();
}

Result<void> BundleCommand::startCollecting()
{
    m_round.setRetries(m_invocation.retries);
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::makeRound(m_invocation, {.history = &m_round});
    if (!engine.ok())
        return engine.error();
    m_engine = std::move(engine).value();
    const Result<void> target = m_wish.encryptTo.isEmpty()
                                    ? checkOutputFile(m_wish.output, OutputKind::Bundle)
                                    : checkOutputFile(m_wish.output + u".gpg"_s, OutputKind::EncryptedBundle);
    if (!target) {
        complain(m_terminal.errors, target.error().message);
        QMetaObject::invokeMethod(
            this, [this] { end(NothingWritten); }, Qt::QueuedConnection);
        return {};
    }
    std::vector<Agreement> awaited = m_engine->awaited();
    for (Agreement &agreement : awaitedHostAgreements(m_engine->watch().file(), m_engine->agreements()))
        awaited.push_back(std::move(agreement));
    m_question =
        TrustQuestion::ask(awaited, m_engine->agreements(), m_invocation, m_terminal, [this](bool) { begin(); });
    if (!m_question)
        begin();
    return {};
}

void BundleCommand::begin()
{
    BundleOptions options;
    if (m_wish.since)
        options.from = m_engine->clock().utc().addMSecs(-m_wish.since->count());
    if (m_wish.mostBytes)
        options.mostBytes = *m_wish.mostBytes;
    options.mode = m_wish.mode;
    options.hasLogs = m_wish.hasLogs;
    options.encryptTo = m_wish.encryptTo;
    BundleMeans means{.clock = m_engine->clock()};
    means.history = historyOf(m_invocation.file, m_engine->watch().file());
    if (!m_invocation.isDemo)
        means.journals = journals::usualFolder();
    means.hosts = &m_engine->watch().hosts();
    means.round = &m_round;
    m_job = std::make_unique<CollectJob>(m_engine->watch().bundleSource(), options, means);
    connect(m_job.get(), &BundleJob::changed, this, &BundleCommand::proceed);
    m_job->collect();
    m_engine->watch().start();
}

void BundleCommand::proceed()
{
    if (m_isInterrupted) {
        if (m_job->phase() == BundleJob::Phase::Finished)
            end(NothingWritten);
        return;
    }
    switch (m_job->phase()) {
    case BundleJob::Phase::Idle:
        return;
    case BundleJob::Phase::Collecting:
    case BundleJob::Phase::Writing:
        showProgress();
        return;
    case BundleJob::Phase::Collected:
        m_job->write(m_wish.output);
        return;
    case BundleJob::Phase::Finished:
        finish();
        return;
    }
}

/// One line that is written over, at a terminal only.
void BundleCommand::showProgress()
{
    if (m_invocation.isJson || m_invocation.isQuiet || !hasTerminal())
        return;
    const std::vector<BundleItem> &items = m_job->items();
    const auto open = std::count_if(items.begin(), items.end(), [](const BundleItem &item) {
        return item.state == BundleItem::State::Waiting || item.state == BundleItem::State::Running;
    });
    qint64 bytes = 0;
    for (const BundleItem &item : items)
        bytes += item.bytes;
    const bool isWriting = m_job->phase() == BundleJob::Phase::Writing;
    m_terminal.errors.write(u"\r\x1b[K%1: %2 of %3, %4"_s.arg(
        isWriting ? u"writing"_s : u"collecting"_s, QString::number(qint64(items.size()) - open),
        QString::number(items.size()), QLocale::c().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat)));
    m_hasProgress = true;
}

void BundleCommand::verify()
{
    runInBackground<Result<void>>(
        this, [path = m_invocation.file] { return verifyArchive(path); },
        [this](Result<void> &&verified) {
            if (!verified)
                complain(m_terminal.errors, verified.error().message);
            if (m_invocation.isJson) {
                const QJsonObject json{{u"valid"_s, verified.ok()},
                                       {u"error"_s, verified ? QJsonValue() : QJsonValue(verified.error().message)}};
                m_terminal.out.write(QJsonDocument(json).toJson(QJsonDocument::Indented));
            } else if (verified && !m_invocation.isQuiet) {
                m_terminal.out.write(u"%1 is as it was written\n"_s.arg(Wording::plain(m_invocation.file, 400)));
            }
            end(verified ? 0 : NothingWritten);
        });
}

void BundleCommand::open()
{
    runInBackground<Result<BundleJudgement>>(
        this,
        [paths = m_invocation.files, usesKnownCauses = m_wish.usesKnownCauses] {
            return unlessOutOfMemory([&] { return judgeFiles(paths, usesKnownCauses); });
        },
        [this](Result<BundleJudgement> &&judgement) {
            if (!judgement) {
                complain(m_terminal.errors, judgement.error().message);
                end(ExitUnknown);
                return;
            }
            if (m_invocation.isJson)
                m_terminal.out.write(QJsonDocument(toJson(judgement.value())).toJson(QJsonDocument::Indented));
            else if (!m_invocation.isQuiet)
                m_terminal.out.write(judgementText(judgement.value()));
            end(exitStatus(judgement.value().state));
        });
}

void BundleCommand::interrupt()
{
    if (m_isFinished || std::exchange(m_isInterrupted, true))
        return;
    if (m_hasProgress)
        m_terminal.errors.write(u"\r\x1b[K"_s);
    complain(m_terminal.errors, u"interrupted: no bundle was written"_s);
    if (!m_job || m_job->phase() != BundleJob::Phase::Writing) {
        m_job.reset();
        end(NothingWritten);
        return;
    }
    // It removes the files that it was writing, unless the disk is too slow.
    m_job->cancel();
    QTimer::singleShot(std::chrono::milliseconds(700), this, [this] { end(NothingWritten); });
}

void BundleCommand::end(int status)
{
    if (!std::exchange(m_isFinished, true))
        Q_EMIT finished(status);
}

void BundleCommand::finish()
{
    if (m_isFinished)
        return;
    if (m_hasProgress)
        m_terminal.errors.write(u"\r\x1b[K"_s);
    const BundleResult &result = m_job->result();
    if (!m_invocation.isQuiet) {
        for (const QString &problem : m_engine->problems())
            complain(m_terminal.errors, problem);
    }
    if (result.output.isEmpty())
        complain(m_terminal.errors, result.error.message);
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(report()).toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet && !result.output.isEmpty())
        m_terminal.out.write(text());
    end(result.output.isEmpty() ? NothingWritten : result.isComplete ? 0 : 1);
}

QJsonObject BundleCommand::report() const
{
    const BundleResult &result = m_job->result();
    QJsonArray missing;
    for (const BundleGap &gap : m_job->gaps())
        missing.append(QJsonObject{{u"node"_s, gap.node.isEmpty() ? QJsonValue() : QJsonValue(gap.node)},
                                   {u"reason"_s, gap.reason}});
    const auto count = std::count_if(result.files.begin(), result.files.end(),
                                     [](const BundleFile &file) { return file.hasContent(); });
    return {{u"output"_s, result.output.isEmpty() ? QJsonValue() : QJsonValue(result.output)},
            {u"complete"_s, result.isComplete},
            {u"files"_s, qint64(count)},
            {u"size"_s, result.size},
            {u"hidden"_s, result.hidden},
            {u"missing"_s, missing}};
}

QString BundleCommand::text() const
{
    const BundleResult &result = m_job->result();
    const auto count = std::count_if(result.files.begin(), result.files.end(),
                                     [](const BundleFile &file) { return file.hasContent(); });
    QString text = u"%1: %2, %3; %4\n"_s.arg(Wording::plain(result.output, 400), plural(count, u"file"_s, u"files"_s),
                                             QLocale::c().formattedDataSize(result.size, 1, QLocale::DataSizeSIFormat),
                                             plural(result.hidden, u"place hidden"_s, u"places hidden"_s));
    const auto list = [&text](const QString &title, const QStringList &lines) {
        if (lines.isEmpty())
            return;
        text += u"\n"_s % title % u"\n"_s;
        for (const QString &line : lines.mid(0, MostLines))
            text += u"  "_s % Wording::plain(line, 400) % u'\n';
        if (lines.size() > qsizetype(MostLines))
            text += u"  and %1 more\n"_s.arg(lines.size() - qsizetype(MostLines));
    };
    QStringList findings;
    for (const FileProblem &problem : result.problems)
        findings.append(problem.story.sentence);
    list(u"What it shows:"_s, findings);
    QStringList missing;
    for (const BundleGap &gap : m_job->gaps())
        missing.append(gap.node.isEmpty() ? gap.reason : QString(gap.node % u": "_s % gap.reason));
    list(u"Missing:"_s, missing);
    list(u"Look at these before you send it:"_s, m_job->warnings());
    return text;
}

} // namespace rollcall
