// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <functional>

namespace rollcall {

/// One short run of ssh. Destroying it ends ssh, without waiting.
class SshCall final : public QObject
{
public:
    struct Answer
    {
        int status = 255; ///< which is also that of ssh's own failures
        QByteArray output = {};
        QByteArray errors = {};
    };

    /// `done` runs once, from the event loop, after `limit` at the latest. It may destroy the call.
    SshCall(const QString &program, const QStringList &arguments, const QByteArray &input,
            std::function<void(const Answer &)> done, std::chrono::seconds limit = std::chrono::seconds(30));
    ~SshCall() override;

private:
    void finish(const QByteArray &reason = {});

    QProcess *m_process;
    Answer m_answer;
    std::function<void(const Answer &)> m_done;
};

} // namespace rollcall
