// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/RecorderFetch.h"

#include "base/Utc.h"
#include "cluster/ExtraSettings.h"
#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "history/transfer/HistoryExcerpt.h"
#include "incidents/IncidentTracker.h"
#include "net/Ssh.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

#include <QLocale>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

using namespace std::chrono_literals;

RecorderFetch::RecorderFetch(ClusterHistory &history, const ClusterFile &file, Clock &clock, const QString &ssh)
    : m_history(history),
      m_clock(clock),
      m_recorder(*file.extras->recorder),
      m_question(file, clock.utc().toMSecsSinceEpoch()),
      m_timer(clock.makeTimer([this] { m_round.isAnswerDue ? fail(tr("It did not answer in time.")) : next(); }))
{
    history.tracker()->leaveSilenceToRecorder(true);
    prepareSsh(m_ssh, ssh);
    m_ssh.setArguments(remoteShellArguments(ssh, m_recorder.ssh, {}));
    connect(&m_ssh, &QProcess::readyReadStandardOutput, this, &RecorderFetch::read);
    connect(&m_ssh, &QProcess::readyReadStandardError, this,
            [this] { m_round.errors = m_round.errors.append(m_ssh.readAllStandardError()).right(8192); });
    connect(&m_ssh, &QProcess::finished, this, &RecorderFetch::onExit);
    connect(
        &m_ssh, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                fail(tr("ssh cannot be started on this computer."));
        },
        Qt::QueuedConnection);
    connect(&history, &ClusterHistory::resumed, this, [this] {
        if (m_round.askedAt == 0)
            next();
        else
            m_round.isRepeated = true;
    });
    next();
}

RecorderFetch::~RecorderFetch()
{
    m_history.tracker()->leaveSilenceToRecorder(false);
    hangUp();
}

QString RecorderFetch::source() const
{
    return m_recorder.ssh + u' ' + m_recorder.cluster;
}

void RecorderFetch::next()
{
    m_timer->stop();
    if (!m_history.canFill()) {
        hangUp();
        return m_timer->startAt(m_clock.now() + 2s);
    }
    m_step = m_history.readGaps(source(), m_round.before, [this](std::vector<IncidentStore::Gap> &&gaps) {
        if (gaps.empty()) {
            if (m_round.isRepeated)
                m_timer->startAt(m_clock.now() + 30s);
            const QString note = m_round.lastNote;
            hangUp();
            return m_history.setFetchNote(note);
        }
        qint64 lacking = 0;
        for (const auto &[from, to] : gaps)
            lacking += to - from;
        m_round.lacked = std::max(m_round.lacked, lacking);
        m_round.gap = gaps.back();
        ask();
        if (m_backoff == 0s && Milliseconds(m_round.lacked) > 1min)
            m_history.setFetchNote(
                tr("Fetching the history from %1: %2 %").arg(m_recorder.ssh).arg(100 - 100 * lacking / m_round.lacked));
    });
}

void RecorderFetch::ask()
{
    m_round.askedAt = m_clock.utc().toMSecsSinceEpoch();
    m_round.isAnswerDue = true;
    m_timer->startAt(m_clock.now() + 10min);
    if (m_ssh.state() == QProcess::NotRunning)
        m_ssh.start();
    m_question.renew(m_round.gap, m_round.askedAt);
    m_ssh.write(m_question.input());
}

void RecorderFetch::read()
{
    const QByteArray bytes = m_ssh.readAllStandardOutput();
    QByteArray &output = m_round.output;
    if (output.append(bytes).size() > HistoryExcerpt::MostBytes)
        return fail(tr("Its answer is too large."));
    if (!m_round.isAnswerDue || !bytes.contains('\n'))
        return;
    const qsizetype start = output.indexOf(HistoryExcerpt::Start);
    const qsizetype end = start < 0 ? -1 : output.indexOf('\n', start);
    if (end < 0) {
        output.remove(0, output.lastIndexOf('\n') + 1);
        return;
    }
    m_round.isAnswerDue = false;
    m_timer->stop();
    m_step = runInBackground<Result<HistoryExcerpt>>(
        [line = std::exchange(output, {}).sliced(start, end - start), gap = m_round.gap] {
            return HistoryExcerpt::parse(line, gap.first, gap.second);
        },
        [this](Result<HistoryExcerpt> &&answer) { take(std::move(answer)); });
}

void RecorderFetch::take(Result<HistoryExcerpt> &&answer)
{
    if (const QString fault = m_question.faultOf(answer, m_clock.utc().toMSecsSinceEpoch()); !fault.isEmpty())
        return fail(fault);
    HistoryExcerpt &excerpt = answer.value();
    m_round.lastNote = m_question.stalenessOf(excerpt);
    if (std::exchange(m_round.before, excerpt.partFrom) == excerpt.to)
        excerpt.incidents.clear(); // they came with the gap's first excerpt
    m_round.isRepeated |= excerpt.completeUntil() < excerpt.to;
    m_step = m_history.fill(source(), std::move(excerpt), [this](bool isDone) {
        if (!isDone && m_history.isWriter())
            return fail(tr("The history on this computer cannot be written."));
        m_backoff = 0s;
        next();
    });
}

void RecorderFetch::onExit(int status)
{
    constexpr int SshFailed = 255;
    if (!m_round.isAnswerDue)
        return;
    const SshFailure failure = readSshFailure(m_round.errors);
    if (status == SshFailed && failure.kind == SshFailure::Kind::KeyRefused)
        m_backoff = 30min; // repeated attempts can get this computer banned
    fail(RecorderQuestion::faultOfExit(status, m_round.output, m_round.errors));
}

void RecorderFetch::fail(const QString &reason)
{
    hangUp();
    m_backoff = std::max(m_backoff, std::clamp<Milliseconds>(2 * m_backoff, 5s, 5min));
    m_timer->startAt(m_clock.now() + m_backoff);
    m_history.setFetchNote(tr("The history cannot be fetched from %1. %2").arg(m_recorder.ssh, reason));
}

void RecorderFetch::hangUp()
{
    const QSignalBlocker quiet(m_ssh);
    m_ssh.close();
    m_step = {};
    m_round = {};
}

} // namespace rollcall
