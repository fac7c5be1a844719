// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertSurvey.h"
#include "alerts/WaitingStep.h"
#include "cluster/ExtraSettings.h"
#include <QFileInfo>

namespace rollcall {

bool hasSameChannels(const ClusterFile &one, const ClusterFile &other)
{
    return one.extras->notify == other.extras->notify && one.extras->heartbeat == other.extras->heartbeat &&
           one.httpProxy == other.httpProxy;
}

void AlertSurvey::refreshStep(const ClusterFile &file, const QDateTime &now)
{
    constexpr qint64 StepSeconds = 15;
    if (!m_stepReadAt.isValid() || std::abs(m_stepReadAt.secsTo(now)) >= StepSeconds) {
        m_stepReadAt = now;
        step = waitingStepOf(file, now);
    }
    abandoned = AbandonedProcedure::allOn(file, now);
}

void AlertSurvey::refreshFile(const QString &path)
{
    const QFileInfo info(path);
    if (!info.isFile())
        return;
    const QDateTime before = std::exchange(m_fileVersion, info.lastModified());
    if (!before.isValid() || before == m_fileVersion)
        return;
    const Result<ClusterFile> file = ClusterFile::load(path);
    isFileBroken = !file;
    edited = file ? std::make_shared<const ClusterFile>(file.value()) : nullptr;
}

} // namespace rollcall
