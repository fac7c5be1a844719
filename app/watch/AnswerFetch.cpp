// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/AnswerFetch.h"

#include "history/transfer/AnswerExcerpt.h"
#include "net/Ssh.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

#include <QProcess>
#include <QTemporaryFile>

using namespace Qt::StringLiterals;

namespace rollcall {

class AnswerFetch::Transfer
{
public:
    Transfer(const AnswerFetch &fetch, std::function<void(int)> progress)
        : m_question(fetch.m_question),
          m_clock(fetch.m_clock),
          m_progress(std::move(progress)),
          m_timer(m_clock.makeTimer([this] { fail(tr("It did not answer in time.")); }))
    {
        prepareSsh(m_ssh, fetch.m_ssh);
        m_ssh.setArguments(remoteShellArguments(fetch.m_ssh, fetch.login(), {}));
        QObject::connect(&m_ssh, &QProcess::readyReadStandardOutput, &m_ssh, [this] { read(); });
        QObject::connect(&m_ssh, &QProcess::readyReadStandardError, &m_ssh,
                         [this] { m_errors = m_errors.append(m_ssh.readAllStandardError()).right(8192); });
        QObject::connect(&m_ssh, &QProcess::finished, &m_ssh, [this](int status) { finish(status); });
        QObject::connect(&m_ssh, &QProcess::errorOccurred, &m_ssh, [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                fail(tr("ssh cannot be started on this computer."));
        });
    }
    ~Transfer()
    {
        m_ssh.disconnect();
        m_ssh.close();
    }
    Q_DISABLE_COPY_MOVE(Transfer)

    void start(std::pair<qint64, qint64> span, bool isAgreed, const Job::Reply<Result<Part>> &reply)
    {
        m_reply = reply;
        if (!isAgreed)
            return fail(tr("You have not agreed to that command yet. The board offers to review it."));
        m_question.renew(span, 0);
        m_timer->startAt(m_clock.now() + LongestSilence);
        m_ssh.start();
        m_ssh.write(m_question.input(true));
        m_ssh.closeWriteChannel();
    }

private:
    static constexpr std::chrono::minutes LongestSilence{1};

    static Error error(const QString &reason) { return {u"recording.unavailable"_s, reason}; }
    void fail(const QString &reason) { m_reply.send(error(reason)); }

    void read()
    {
        if (m_output.append(m_ssh.readAllStandardOutput()).size() > AnswerExcerpt::MostBytes)
            return fail(tr("Its answer is too large."));
        m_timer->startAt(m_clock.now() + LongestSilence);
        if (!m_head)
            m_head = AnswerExcerpt::find(m_output);
        if (m_head && m_head->size > 0)
            m_reply.post([this, share = 100 * (m_output.size() - m_head->offset) / m_head->size] {
                m_progress(int(std::min<qsizetype>(100, share)));
            });
    }

    void finish(int status)
    {
        m_timer->stop();
        if (!m_head && status != 0 && !m_errors.isEmpty())
            return fail(RecorderQuestion::faultOfExit(status, {}, m_errors));
        if (!m_head || m_output.size() < m_head->offset + m_head->size)
            return fail(tr("The transfer was cut off."));
        if (const QString fault = m_question.faultOfMarks(m_head->marks); !fault.isEmpty())
            return fail(fault);
        if (m_head->size == 0)
            return m_reply.send(Part());
        const auto save = [text = std::exchange(m_output, {}).sliced(m_head->offset, m_head->size)]() -> Result<Part> {
            const auto file = std::make_shared<QTemporaryFile>();
            const QByteArray bytes = QByteArray::fromBase64(text);
            if (!file->open() || file->fileName().isEmpty() || file->write(bytes) != bytes.size() || !file->flush())
                return error(tr("They cannot be saved on this computer: %1").arg(file->errorString()));
            return Part(file);
        };
        m_reply.await(runInBackground<Result<Part>>(
            save, [reply = m_reply](Result<Part> &&part) { reply.send(std::move(part)); }));
    }

    RecorderQuestion m_question;
    Clock &m_clock;
    std::function<void(int)> m_progress;
    Job::Reply<Result<Part>> m_reply;
    QByteArray m_output;
    QByteArray m_errors;
    std::optional<AnswerExcerpt> m_head;
    QProcess m_ssh;
    std::unique_ptr<Timer> m_timer;
};

AnswerFetch::AnswerFetch(const ClusterFile &file, const Agreements &agreements, Clock &clock, QString ssh)
    : m_recorder(*file.extras->recorder),
      m_question(file, 0),
      m_agreements(agreements),
      m_clock(clock),
      m_ssh(std::move(ssh))
{}

bool AnswerFetch::isAgreed() const
{
    return m_agreements.covers(agreementOn(m_recorder, answersCommand(m_recorder, u"TIME"_s, u"TIME"_s)));
}

Job AnswerFetch::start(std::pair<qint64, qint64> span, const std::function<void(int)> &progress,
                       std::function<void(Result<Part> &&)> done) const
{
    Job job = Job::start(nullptr);
    const auto transfer = std::make_shared<Transfer>(*this, progress);
    // The reply owns the transfer, so ssh ends with the job.
    transfer->start(
        span, isAgreed(),
        job.replyTo<Result<Part>>([transfer, done = std::move(done)](Result<Part> &&part) { done(std::move(part)); }));
    return job;
}

} // namespace rollcall
