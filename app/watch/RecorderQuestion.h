// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "cluster/ExtraSettings.h"

#include <QCoreApplication>

namespace rollcall {

struct HistoryExcerpt;
struct SshEnd;

/// One request to a cluster's recorder, and what can be wrong with the answer. Times are milliseconds since the epoch.
/// A fault is a sentence for people; empty: none.
class RecorderQuestion
{
    Q_DECLARE_TR_FUNCTIONS(RecorderQuestion)

public:
    /// For the last second. `file` must have a recorder.
    RecorderQuestion(const ClusterFile &file, qint64 now);
    void renew(std::pair<qint64, qint64> span, qint64 now);

    /// For the shell on the recorder. It prints an empty line at once, which proves the login.
    QByteArray input(bool wantsAnswers = false) const;
    QString faultOfMarks(const QStringList &marks) const;
    QString faultOf(const Result<HistoryExcerpt> &answer, qint64 now) const;
    /// Says so if its service has stopped watching.
    QString stalenessOf(const HistoryExcerpt &excerpt) const;
    /// Either of those, for all that the shell has printed.
    QString faultOfOutput(const QByteArray &output, qint64 now) const;
    /// For a shell that has ended without an answer.
    static QString faultOfEnd(const SshEnd &end, const QByteArray &output);

private:
    RecorderSettings m_recorder;
    QStringList m_marks;
    std::pair<qint64, qint64> m_span;
    qint64 m_askedAt;
};

} // namespace rollcall
