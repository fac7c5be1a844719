// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trial/TrialRun.h"

#include "base/PlainText.h"
#include "platform/BackgroundTask.h"
#include "platform/Process.h"

#include <QDir>
#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

TrialRun::TrialRun(const TrialRequest &request)
    : m_dump(request.dump),
      m_job(runInBackground<Result<Sandbox>>([request] { return prepareSandbox(request); },
                                             [this](Result<Sandbox> &&sandbox) { start(std::move(sandbox)); }))
{}

TrialRun::~TrialRun()
{
    m_process->disconnect(this);
    if (m_process->state() == QProcess::NotRunning)
        return;
    m_process->closeWriteChannel();
    // Removing a large copy takes a while, and the folder must outlive that.
    QProcess *ending = m_process.release();
    connect(ending, &QProcess::finished, ending, [ending, folder = m_sandbox.folder] { ending->deleteLater(); });
}

void TrialRun::start(Result<Sandbox> &&sandbox)
{
    if (!sandbox) {
        Q_EMIT finished(sandbox.error());
        return;
    }
    m_sandbox = std::move(sandbox).value();
    QProcessEnvironment environment; // an empty one would mean: inherit all
    environment.insert(u"LC_ALL"_s, u"C"_s);
    m_process->setProcessEnvironment(environment);
    tieToThisProcess(*m_process);
    connect(m_process.get(), &QProcess::readyReadStandardOutput, this, &TrialRun::read);
    connect(m_process.get(), &QProcess::finished, this, &TrialRun::finish);
    connect(m_process.get(), &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish();
    });
    m_process->start(m_sandbox.program, m_sandbox.arguments);
}

void TrialRun::stop()
{
    if (std::exchange(m_isStopped, true))
        return;
    if (m_sandbox.program.isEmpty())
        finish();
    else
        m_process->closeWriteChannel();
}

void TrialRun::read()
{
    while (m_process->canReadLine()) {
        const TrialProgress before = m_reader.progress();
        m_reader.take(m_process->readLine());
        if (m_reader.progress() != before)
            Q_EMIT progressed(m_reader.progress());
    }
}

void TrialRun::finish()
{
    Result<TrialResult> result = Error{u"trial.stopped"_s, {}};
    if (!m_isStopped) {
        read();
        result = m_reader.result(m_process->error() == QProcess::FailedToStart
                                     ? m_process->errorString()
                                     : QString::fromUtf8(m_process->readAllStandardError()));
    }
    if (result) {
        TrialResult &trial = result.value();
        trial.at = QDateTime::currentDateTimeUtc();
        trial.host = QSysInfo::machineHostName();
        trial.dump = plainText(QFileInfo(QDir::cleanPath(m_dump)).fileName());
        trial.dumpedAt = m_sandbox.dumpedAt;
    } else if (result.error().code == "trial.disk"_L1) {
        result = Error{result.error().code, QFileInfo(m_sandbox.folder->path()).path()};
    }
    m_job = runInBackground([folder = std::move(m_sandbox.folder)]() mutable { folder.reset(); },
                            [this, result] { Q_EMIT finished(result); });
}

} // namespace rollcall
