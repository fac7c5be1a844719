// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/TrialInputs.h"
#include "net/SshProcess.h"
#include "platform/Job.h"
#include "platform/OpenFile.h"
#include "platform/PrivateFolder.h"

#include <QStorageInfo>

namespace rollcall {

/// Streams one input of a trial from its host into a private file, which lasts as long as this object.
class TrialFetch final : public QObject
{
    Q_OBJECT

public:
    /// `input` must have a login. `folder` is as in TrialRequest.
    TrialFetch(Clock &clock, TrialInput input, const QString &folder);
    ~TrialFetch() override;

Q_SIGNALS:
    void progressed(qint64 bytes);
    /// Once, with the file's path. After an error, which trialRefusal() words, the receiver should delete this object
    /// later.
    void finished(const rollcall::Result<QString> &path);

private:
    void start(Result<std::shared_ptr<PrivateFolder>> &&folder);
    bool checkRoom();
    void greet();
    void read();
    void end(const SshEnd &end);
    void fail(const Error &error);

    TrialInput m_input;
    SshProcess m_ssh;
    std::shared_ptr<PrivateFolder> m_folder;
    OpenFile m_file;
    QStorageInfo m_disk;
    bool m_hasBegun = false; ///< what the login itself prints is over
    qint64 m_bytes = 0;
    qint64 m_nextCheck = 0;
    Job m_job;
};

} // namespace rollcall
