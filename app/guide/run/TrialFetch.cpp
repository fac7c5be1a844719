// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/TrialFetch.h"

#include "base/PlainText.h"
#include "guide/rollout/StepRunner.h"
#include "host/HostCommand.h"
#include "platform/BackgroundTask.h"
#include "trial/Sandbox.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr QByteArrayView DataMark = "rollcall-data\n";
constexpr qint64 KeptFree = 1'000'000'000; // as by the trial
constexpr qint64 CheckEvery = 1'000'000;

} // namespace

TrialFetch::TrialFetch(Clock &clock, TrialInput input, const QString &folder)
    : m_input(std::move(input)),
      // Urgent, because a login that is displaced would have to dump everything again.
      m_ssh(clock, {.route = {.login = m_input.remote.login, .jumpHost = m_input.remote.jumpHost, .isUrgent = true}}),
      m_job(runInBackground<Result<std::shared_ptr<PrivateFolder>>>([folder] { return makeTrialFolder(folder); },
                                                                    std::bind_front(&TrialFetch::start, this)))
{
    connect(&m_ssh, &SshProcess::started, this, &TrialFetch::greet);
    connect(&m_ssh, &SshProcess::received, this, &TrialFetch::read);
    connect(&m_ssh, &SshProcess::ended, this, &TrialFetch::end);
}

TrialFetch::~TrialFetch()
{
    m_file = {};
    // Removing a large file takes a while.
    runInBackground(
        QCoreApplication::instance(), [folder = std::move(m_folder)]() mutable { folder.reset(); }, [] {});
}

void TrialFetch::start(Result<std::shared_ptr<PrivateFolder>> &&folder)
{
    if (!folder)
        return fail(folder.error());
    m_folder = std::move(folder).value();
    m_file = OpenFile::createPrivate(m_folder->filePath(m_input.fileName()));
    if (!m_file)
        return fail({u"trial.unwritable"_s, qt_error_string()});
    m_disk.setPath(m_folder->path());
    if (checkRoom())
        m_ssh.start(true);
}

bool TrialFetch::checkRoom()
{
    m_disk.refresh();
    const bool hasRoom = m_disk.bytesTotal() <= 0 || m_disk.bytesAvailable() >= KeptFree;
    if (!hasRoom)
        fail({u"trial.disk"_s, QFileInfo(m_folder->path()).path()});
    return hasRoom;
}

void TrialFetch::greet()
{
    m_ssh.write(hostPreamble().toUtf8() + "\nsudo() { command sudo -n \"$@\"; }\necho " + DataMark.toByteArray() + '(' +
                m_input.remote.shell.toUtf8() + ") </dev/null\n");
    m_ssh.closeInput();
}

/// Writes at once, so a slow disk slows ssh down and nothing piles up in memory.
void TrialFetch::read()
{
    QByteArray &bytes = m_ssh.output();
    if (!m_hasBegun) {
        const qsizetype mark = bytes.indexOf(DataMark);
        if (mark < 0)
            return;
        bytes.remove(0, mark + DataMark.size());
        m_hasBegun = true;
        m_ssh.clearDeadline(); // a pull or a lock may take long, and ssh notices a lost host by itself
    }
    if (!m_file.writeAll(bytes))
        return fail({u"trial.unwritable"_s, qt_error_string()});
    m_bytes += std::exchange(bytes, {}).size();
    if (m_bytes < m_nextCheck)
        return;
    m_nextCheck = m_bytes + CheckEvery;
    if (checkRoom())
        Q_EMIT progressed(m_bytes);
}

void TrialFetch::end(const SshEnd &end)
{
    if (end.status == 0 && m_bytes > 0) {
        m_file = {};
        Q_EMIT finished(m_folder->filePath(m_input.fileName()));
        return;
    }
    const QString errors = QString::fromUtf8(end.errors);
    if (asksForPassword(errors))
        return fail({u"trial.password"_s, plainText(m_input.host)});
    QString why = end.status == SshEnd::Failed ? end.reason() : plainText(errors.simplified().right(400), 400);
    if (why.isEmpty())
        why = end.status == 0 ? u"no output"_s : u"exit status %1"_s.arg(end.status);
    fail({u"trial.fetch"_s, u"%1: %2"_s.arg(plainText(m_input.host), why)});
}

void TrialFetch::fail(const Error &error)
{
    m_ssh.stop();
    Q_EMIT finished(error);
}

} // namespace rollcall
