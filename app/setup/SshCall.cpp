// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/SshCall.h"

#include "net/Ssh.h"

#include <QCoreApplication>
#include <QTimer>

namespace rollcall {

SshCall::SshCall(const QString &program, const QStringList &arguments, const QByteArray &input,
                 std::function<void(const Answer &)> done, std::chrono::seconds limit)
    : m_process(new QProcess(QCoreApplication::instance())), m_done(std::move(done))
{
    prepareSsh(*m_process, program);
    m_process->setArguments(arguments);
    connect(m_process, &QProcess::readyReadStandardOutput, this, [this] {
        if (m_answer.output.append(m_process->readAllStandardOutput()).size() > 16'000'000)
            finish("the answer is too large");
    });
    connect(m_process, &QProcess::readyReadStandardError, this,
            [this] { m_answer.errors = m_answer.errors.append(m_process->readAllStandardError()).right(8192); });
    connect(m_process, &QProcess::finished, this, [this](int status) {
        m_answer.status = status;
        finish();
    });
    connect(
        m_process, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                finish("ssh cannot be started on this computer");
        },
        Qt::QueuedConnection);
    QTimer::singleShot(
        limit, this, [this, limit] { finish("no answer within " + QByteArray::number(qint64(limit.count())) + " s"); });
    m_process->start();
    if (m_process->isWritable())
        m_process->write(input);
    m_process->closeWriteChannel();
}

SshCall::~SshCall()
{
    connect(m_process, &QProcess::finished, m_process, &QObject::deleteLater);
    if (m_process->state() == QProcess::NotRunning)
        m_process->deleteLater();
    m_process->kill();
}

void SshCall::finish(const QByteArray &reason)
{
    m_process->kill();
    if (const auto done = std::exchange(m_done, {}))
        done(reason.isEmpty() ? Answer(m_answer) : Answer{.errors = reason});
}

} // namespace rollcall
