// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "commands/Command.h"

namespace rollcall {

class KeptList;

inline constexpr qint64 LargestPaste = qint64{4} * 1024 * 1024;
/// A file with what a person copied from a host. The error names it.
Result<QByteArray> readPasted(const QString &path);

/// Reads what `--host-output` names, and complains of what cannot be used.
class HostOutputs final : public QObject
{
public:
    /// All are borrowed. `kept` takes the lists of a clean-up.
    HostOutputs(const ClusterFile &file, HostAnswers &answers, Output &errors, KeptList *kept = nullptr);

    /// Each of `given` is `PATH` or `NODE=PATH`. Unless it fails, it calls `done`: at once, or when standard input
    /// has ended if a path is `-`.
    Result<void> read(const QStringList &given, std::function<void()> done);
    /// Whether some output was cut short or wrapped.
    bool isIncomplete() const { return m_isIncomplete; }

private:
    void awaitInput(const QString &node, std::function<void()> done);
    void take(const QByteArray &text, const QString &node, const QString &source);
    /// Returns whether that was all there is to take.
    bool takeKept(const QString &text, const QString &node, const QString &source);

    const ClusterFile &m_file;
    HostAnswers &m_answers;
    Output &m_errors;
    KeptList *m_kept;
    QByteArray m_input;
    bool m_isIncomplete = false;
};

} // namespace rollcall
