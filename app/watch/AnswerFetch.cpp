// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/AnswerFetch.h"

#include "history/transfer/AnswerExcerpt.h"
#include "net/SshProcess.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

#include <QTemporaryFile>

using namespace Qt::StringLiterals;

namespace rollcall {

class AnswerFetch::Transfer
{
public:
    Transfer(const AnswerFetch &fetch, std::function<void(int)> progress)
        : m_question(fetch.m_question),
          m_progress(std::move(progress)),
          m_ssh(fetch.m_clock,
                {.route = {.login = fetch.login()}, .program = fetch.m_ssh, .mostOutput = AnswerExcerpt::MostBytes})
    {
        QObject::connect(&m_ssh, &SshProcess::started, &m_ssh, [this] {
            m_ssh.write(m_question.input(true));
            m_ssh.closeInput();
        });
        QObject::connect(&m_ssh, &SshProcess::received, &m_ssh, [this] { read(); });
        QObject::connect(&m_ssh, &SshProcess::ended, &m_ssh, [this](const SshEnd &end) { finish(end); });
    }

    void start(std::pair<qint64, qint64> span, bool isAgreed, const Job::Reply<Result<Part>> &reply)
    {
        m_reply = reply;
        if (!isAgreed)
            return fail(tr("You have not agreed to that command yet. The board offers to review it."));
        m_question.renew(span, 0);
        m_ssh.start();
    }

private:
    static constexpr std::chrono::minutes LongestSilence{1};

    static Error error(const QString &reason) { return {u"recording.unavailable"_s, reason}; }
    void fail(const QString &reason) { m_reply.send(error(reason)); }

    void read()
    {
        const QByteArray &output = m_ssh.output();
        m_ssh.setDeadline(LongestSilence);
        if (!m_head)
            m_head = AnswerExcerpt::find(output);
        if (m_head && m_head->size > 0)
            m_reply.post([this, share = 100 * (output.size() - m_head->offset) / m_head->size] {
                m_progress(int(std::min<qsizetype>(100, share)));
            });
    }

    void finish(const SshEnd &end)
    {
        QByteArray &output = m_ssh.output();
        const bool hasEnded = end.cause == SshEnd::Cause::Exited || end.cause == SshEnd::Cause::Displaced;
        if (!hasEnded || (!m_head && end.status != 0 && !end.errors.isEmpty()))
            return fail(RecorderQuestion::faultOfEnd(end, {}));
        if (!m_head || output.size() < m_head->offset + m_head->size)
            return fail(tr("The transfer was cut off."));
        if (const QString fault = m_question.faultOfMarks(m_head->marks); !fault.isEmpty())
            return fail(fault);
        if (m_head->size == 0)
            return m_reply.send(Part());
        const auto save = [text = std::exchange(output, {}).sliced(m_head->offset, m_head->size)]() -> Result<Part> {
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
    std::function<void(int)> m_progress;
    Job::Reply<Result<Part>> m_reply;
    std::optional<AnswerExcerpt> m_head;
    SshProcess m_ssh;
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
