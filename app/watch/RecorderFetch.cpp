// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/RecorderFetch.h"

#include "base/Utc.h"
#include "cluster/ExtraSettings.h"
#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "history/transfer/HistoryExcerpt.h"
#include "incidents/IncidentTracker.h"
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
      m_ssh(clock, {.route = {.login = m_recorder.ssh},
                    .program = ssh,
                    .mostOutput = HistoryExcerpt::MostBytes,
                    .firstPause = 5s,
                    .longestPause = 5min}),
      m_timer(clock.makeTimer([this] { next(); }))
{
    history.tracker()->leaveSilenceToRecorder(true);
    connect(&m_ssh, &SshProcess::started, this, &RecorderFetch::send);
    connect(&m_ssh, &SshProcess::received, this, &RecorderFetch::read);
    connect(&m_ssh, &SshProcess::ended, this, [this](const SshEnd &end) {
        if (m_round.isAnswerDue)
            fail(RecorderQuestion::faultOfEnd(end, m_ssh.output()));
    });
    connect(&m_ssh, &SshProcess::rested, this, &RecorderFetch::next);
    connect(&history, &ClusterHistory::resumed, this, [this] {
        m_ssh.forgetAttempts();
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
        if (!m_hasFailed && Milliseconds(m_round.lacked) > 1min)
            m_history.setFetchNote(
                tr("Fetching the history from %1: %2 %").arg(m_recorder.ssh).arg(100 - 100 * lacking / m_round.lacked));
    });
}

void RecorderFetch::ask()
{
    m_round.askedAt = m_clock.utc().toMSecsSinceEpoch();
    m_round.isAnswerDue = true;
    m_ssh.isRunning() ? send() : m_ssh.start();
}

void RecorderFetch::send()
{
    m_round.askedAt = m_clock.utc().toMSecsSinceEpoch(); // it may have waited for its turn
    m_round.searched = 0;
    m_ssh.setIdle(false);
    m_ssh.setDeadline(30s); // until the first line
    m_question.renew(m_round.gap, m_round.askedAt);
    m_ssh.write(m_question.input());
}

void RecorderFetch::read()
{
    QByteArray &output = m_ssh.output();
    const qsizetype searched = std::exchange(m_round.searched, output.size());
    if (!m_round.isAnswerDue || output.indexOf('\n', searched) < 0)
        return;
    const qsizetype start = output.indexOf(HistoryExcerpt::Start);
    const qsizetype end = start < 0 ? -1 : output.indexOf('\n', start);
    if (end < 0) {
        output.remove(0, output.lastIndexOf('\n') + 1);
        m_round.searched = output.size();
        m_ssh.setDeadline(10min);
        return;
    }
    m_round.isAnswerDue = false;
    m_ssh.clearDeadline();
    m_ssh.setIdle(true); // a long history must not keep other readers from this machine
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
        m_hasFailed = false;
        m_ssh.forgetAttempts();
        next();
    });
}

void RecorderFetch::fail(const QString &reason)
{
    hangUp();
    m_hasFailed = true;
    m_ssh.rest();
    m_history.setFetchNote(tr("The history cannot be fetched from %1. %2").arg(m_recorder.ssh, reason));
}

void RecorderFetch::hangUp()
{
    m_ssh.stop();
    m_step = {};
    m_round = {};
}

} // namespace rollcall
