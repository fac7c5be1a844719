// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "trial/Sandbox.h"
#include "trial/TrialReader.h"

#include <QProcess>

namespace rollcall {

/// One trial. Destroying it stops the trial, and the sandbox then removes the copy by itself.
class TrialRun final : public QObject
{
    Q_OBJECT

public:
    explicit TrialRun(const TrialRequest &request);
    ~TrialRun() override;

    /// finished() follows, with the error `trial.stopped`.
    void stop();

Q_SIGNALS:
    void progressed(const rollcall::TrialProgress &progress);
    /// Once the copy is gone. An error means that it could not be tried; trialRefusal() words it.
    void finished(const rollcall::Result<rollcall::TrialResult> &result);

private:
    void start(Result<Sandbox> &&sandbox);
    void read();
    void finish();

    QString m_dump;
    Sandbox m_sandbox;
    TrialReader m_reader;
    std::unique_ptr<QProcess> m_process = std::make_unique<QProcess>();
    bool m_isStopped = false;
    Job m_job;
};

} // namespace rollcall
