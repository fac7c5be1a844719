// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "platform/Job.h"
#include "watch/RecorderQuestion.h"

#include <QFile>

namespace rollcall {

class Agreements;

/// Fetches parts of the recorder's recording, each over one ssh login.
class AnswerFetch
{
    Q_DECLARE_TR_FUNCTIONS(AnswerFetch)

public:
    /// A recording, which is deleted with its last owner. Null: the recorder has nothing of that time.
    using Part = std::shared_ptr<const QFile>;

    /// `file` must have a recorder.
    AnswerFetch(const ClusterFile &file, const Agreements &agreements, Clock &clock,
                QString ssh = QStringLiteral("ssh"));

    const QString &login() const { return m_recorder.ssh; }
    bool isAgreed() const;
    /// Times are UTC in milliseconds since 1970. `progress` gets percentages. An error is a sentence for people.
    Job start(std::pair<qint64, qint64> span, const std::function<void(int)> &progress,
              std::function<void(Result<Part> &&)> done) const;

private:
    class Transfer;

    RecorderSettings m_recorder;
    RecorderQuestion m_question;
    const Agreements &m_agreements;
    Clock &m_clock;
    QString m_ssh;
};

} // namespace rollcall
