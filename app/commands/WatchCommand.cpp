// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/WatchCommand.h"

#include "alerts/ClusterAlerts.h"
#include "base/TypedText.h"
#include "cluster/ExtraSettings.h"
#include "commands/OutputFile.h"
#include "commands/WindowHistory.h"
#include "diagnosis/Report.h"
#include "health/wording/CoverageWording.h"
#include "history/ClusterHistory.h"
#include "history/HistoryFolders.h"
#include "history/HistoryHandover.h"
#include "history/StoredHistory.h"
#include "history/prometheus/OpenMetrics.h"
#include "history/recording/FlightRecorder.h"
#include "history/recording/RecordingQueries.h"
#include "incidents/IncidentTracker.h"
#include "platform/SpareMemory.h"
#include "report/IncidentReport.h"
#include "watch/GoroutineBaseline.h"

#include <QDir>
#include <QFileInfo>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

static bool leadsIntoHistory(const QString &link)
{
    return QFileInfo(link).symLinkTarget().startsWith(QDir::cleanPath(historyRoot()) + u'/');
}

/// Whether this is where the service records, unless somebody has linked that to another place.
static bool isOfService(const QString &recording, const QString &cluster)
{
    if (QFileInfo(recording).isSymLink())
        return leadsIntoHistory(recording);
    return recording == QDir::home().filePath(u".local/share/rollcall/recordings/%1.recording"_s.arg(
                            QFileInfo(cluster).completeBaseName()));
}

OptionRows WatchCommand::options()
{
    return clusterOptions({
        {"keep"_L1, {}, "keep the history, which is the default, and act as the recorder"_L1},
        {"no-keep"_L1, {}, "do not write the history that the window and report read"_L1},
        {"page"_L1, "FILE"_L1, "keep this HTML file current as a status page for users"_L1},
        {"record"_L1, "FILE"_L1, "save a recording for rollcall replay; appends to an existing one"_L1},
        {"metrics"_L1, "ADDRESS"_L1, "serve Prometheus metrics at this address, such as 127.0.0.1:9465"_L1},
    });
}

Result<CommandMaker> WatchCommand::readArguments(CommandArguments &arguments)
{
    Wish wish;
    if (arguments.isSet(u"keep"_s) && arguments.isSet(u"no-keep"_s))
        return usageError(u"--keep and --no-keep do not go together"_s);
    if (arguments.isSet(u"keep"_s) || arguments.isSet(u"no-keep"_s))
        wish.keeps = arguments.isSet(u"keep"_s);
    if (arguments.isSet(u"metrics"_s))
        wish.metrics = arguments.value(u"metrics"_s);
    if (arguments.isSet(u"page"_s))
        wish.page = expandHome(arguments.value(u"page"_s));
    if (wish.page && reportFormatOf(*wish.page) != ReportFormat::Html)
        return usageError(u"--page takes a file that ends in .html"_s);
    if (arguments.isSet(u"record"_s)) {
        wish.recording = expandHome(arguments.value(u"record"_s));
        if (wish.recording.isEmpty())
            return usageError(u"--record takes the name of a file"_s);
    }
    if (const Result<void> cluster = arguments.readCluster(arguments.paths()); !cluster)
        return cluster.error();
    return MakerOf<WatchCommand>::with(std::move(wish));
}

WatchCommand::WatchCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal), m_lines(m_invocation)
{}

WatchCommand::~WatchCommand() = default;

Result<void> WatchCommand::start()
{
    shareOneHeap();
    // A full disk must not stop the alerts, but a wrong name is refused before anything is written.
    Result<void> pageable = m_wish.page ? checkOutputFile(*m_wish.page, OutputKind::StatusPage) : Result<void>();
    if (!pageable && pageable.error().code == "file.foreign"_L1)
        return pageable;
    const bool keeps = m_wish.keeps.value_or(!m_invocation.isDemo && QFileInfo(m_invocation.file).isFile());
    const QString link =
        keeps && isOfService(m_wish.recording, m_invocation.file) ? std::exchange(m_wish.recording, {}) : QString();
    Watch::Options options;
    options.readsLogs = true;
    const Result<void> prepared =
        m_wish.recording.isEmpty() ? Result<void>() : FlightRecorder::prepare(m_wish.recording);
    if (!m_wish.recording.isEmpty()) {
        if (!prepared && prepared.error().code != "recording.no_space"_L1)
            return prepared.error();
        m_recorder = std::make_unique<FlightRecorder>(
            m_wish.recording, FlightRecorder::Options{.retries = m_invocation.retries, .hidesPeople = true});
        connect(m_recorder.get(), &FlightRecorder::troubleChanged, this, [this] {
            // The signal is repeated as more data is lost, but each message is printed only once.
            const bool isNew = std::exchange(m_trouble, m_recorder->detail()) != m_recorder->detail();
            if (isNew && m_recorder->trouble() != StoreTrouble::None)
                complain(m_terminal.errors, m_recorder->detail());
        });
        m_observers.all.push_back(m_recorder.get());
    }
    if (m_recorder || keeps)
        options.history = &m_observers;
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::make(m_invocation, options);
    if (!engine.ok())
        return engine.error();
    m_engine = std::move(engine).value();
    if (!prepared && m_engine->watch().file().extras->notify.empty())
        return prepared.error();
    if (!pageable && m_engine->watch().file().extras->notify.empty())
        return pageable;
    if (!prepared)
        complain(m_terminal.errors, u"cannot record for now, but alerts are sent: "_s + prepared.error().message);
    if (Result<void> serving = m_wish.metrics ? serveMetrics() : Result<void>(); !serving)
        return serving;
    if (Result<void> keeping = keeps ? keepHistory() : Result<void>(); !keeping)
        return keeping;
    if (!link.isEmpty())
        linkRecording(link);
    if (m_wish.page)
        keepPage(*m_wish.page);
    m_alerts = m_engine->sendAlerts(m_terminal.errors, m_history.get(), m_wish.keeps.value_or(false));
    learnFromPrometheus(m_engine->watch(), m_history.get());
    connect(&m_engine->watch(), &Watch::stateChanged, this, &WatchCommand::look);
    const auto begin = [this](bool) {
        m_engine->watch().start();
        if (m_history)
            loadGoroutineBaseline(*m_history, m_engine->watch());
    };
    m_question = TrustQuestion::ask(m_engine->awaited(), m_engine->agreements(), m_invocation, m_terminal, begin);
    if (!m_question)
        begin(true);
    return {};
}

Result<void> WatchCommand::keepHistory()
{
    const QFileInfo path(m_invocation.file);
    if (!path.isFile())
        return usageError(u"--keep needs a cluster file on disk"_s);
    const ClusterFile &file = m_engine->watch().file();
    m_history = std::make_unique<ClusterHistory>(historyfolders::ofFile(historyRoot(), file, path.canonicalFilePath()),
                                                 file, m_clock, m_invocation.retries);
    m_handover = std::make_unique<HistoryHandover>(*m_history, m_clock, HistoryHandover::Role::Service);
    m_observers.all.push_back(m_history.get());
    connect(m_history.get(), &ClusterHistory::troublesChanged, this, [this, printed = QStringList()]() mutable {
        for (const QString &trouble : m_history->troubles()) {
            if (!printed.contains(trouble))
                complain(m_terminal.errors, trouble);
        }
        printed = m_history->troubles();
    });
    return {};
}

/// The history has the same answers. A failure must not stop the alerts.
void WatchCommand::linkRecording(const QString &path)
{
    QFile target(storedhistory::recordingIn(m_history->folder()));
    if (target.exists() && QFileInfo(path) == QFileInfo(target))
        return;
    if (leadsIntoHistory(path)) {
        QFile::remove(path);
    } else if (recording::hasHeader(path) && FlightRecorder::prepare(path)) {
        if (const QString kept = Database::setAside(path, u"earlier"_s); !kept.isEmpty())
            complain(m_terminal.errors, u"the earlier recording is kept as "_s + kept);
    }
    if (!target.link(path))
        complain(m_terminal.errors, u"cannot make %1 a link to the recording: %2"_s.arg(path, target.errorString()));
}

void WatchCommand::keepPage(const QString &path)
{
    const Watch *watch = &m_engine->watch();
    m_page = std::make_unique<StatusPageWriter>(
        m_clock, path, m_history ? m_history->folder() : historyOf(m_invocation.file, watch->file()),
        [this](const QString &trouble) { complain(m_terminal.errors, trouble); });
    const auto show = [this, watch] { m_page->take(watch->state(), m_engine->watch().incidents()); };
    connect(watch, &Watch::stateChanged, this, show);
    if (m_history)
        connect(m_history.get(), &ClusterHistory::maintenanceChanged, this, show);
}

Result<void> WatchCommand::serveMetrics()
{
    const Watch *watch = &m_engine->watch();
    m_metrics = std::make_unique<MetricsServer>([this, watch] {
        return openMetricsOf(*watch->state(), incidentsOf(*watch->state()),
                             m_engine->watch().incidents().maintenance());
    });
    const Result<QString> url = m_metrics->listen(*m_wish.metrics);
    if (!url)
        return url.error();
    if (!m_invocation.isQuiet)
        complain(m_terminal.errors, u"serving metrics at "_s + url.value());
    return {};
}

void WatchCommand::look()
{
    if (m_isFinished)
        return;
    if (!m_invocation.isQuiet) {
        for (const QString &problem : m_engine->problems()) {
            if (!m_problems.contains(problem))
                complain(m_terminal.errors, problem);
        }
        // A jump host has no problem while ssh tries again, so the same one would be printed after each attempt.
        if (!m_engine->problems().isEmpty() || m_engine->watch().state()->state == State::Ok)
            m_problems = m_engine->problems();
    }
    const ClusterStatePtr state = m_engine->watch().state();
    if (state->at >= m_trimsAt) {
        m_trimsAt = state->at + std::chrono::minutes(1);
        returnFreeMemory();
    }
    if (!m_invocation.isQuiet && !state->isFirstSweep && state->file->hasProxy()) {
        const QString note = accessLogNote(state->target(state->file->proxyId()).facts.accessLog.orEmpty(), Wording());
        if (!note.isEmpty() && std::exchange(m_accessLogNote, note) != note)
            complain(m_terminal.errors, u"proxy.accessLog: "_s + note);
    }
    if (const std::optional<QString> line = m_lines.lineFor(*state, m_terminal.out)) {
        if (!m_terminal.out.write(*line))
            loseOutput();
    } else if (!state->isFirstSweep && m_terminal.out.hasLostReader()) {
        loseOutput();
    }
}

/// A reader that leaves ends the watch, as in any pipe. A full disk must not end the alerts.
void WatchCommand::loseOutput()
{
    const int failure = m_terminal.out.failure();
    if (failure == 0) // any other is reported with the exit status
        complain(m_terminal.errors, u"the watch has ended, because standard output was closed"_s);
    if (failure == 0 || failure == EPIPE || m_engine->watch().file().extras->notify.empty())
        finish(false);
    else if (!std::exchange(m_isOutputLost, true))
        complain(m_terminal.errors, u"nothing more is printed, but alerts are sent: "_s + qt_error_string(failure));
}

void WatchCommand::interrupt()
{
    finish(m_lines.hasSpoken());
}

void WatchCommand::finish(bool hasResult)
{
    if (std::exchange(m_isFinished, true))
        return;
    Q_EMIT finished(hasResult ? exitStatus(m_engine->watch().state()->confirmedState()) : ExitUnknown);
}

} // namespace rollcall
