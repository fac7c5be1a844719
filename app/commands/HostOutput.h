// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "commands/Command.h"

namespace rollcall {

inline constexpr qint64 LargestPaste = qint64{4} * 1024 * 1024;
/// A file with what a person copied from a host. The error names it.
Result<QByteArray> readPasted(const QString &path);

/// What `--host-output` names.
struct HostOutput
{
    QString node; ///< empty: the text says whose it is
    QString path;

    /// `given` is `PATH` or `NODE=PATH`.
    static HostOutput named(const QString &given, const ClusterFile &file);
    /// Adds the file to `answers`, and complains of what cannot be used.
    Result<void> read(const ClusterFile &file, HostAnswers &answers, Output &errors) const;
    /// The same for text that was read already.
    void take(const QByteArray &text, const ClusterFile &file, HostAnswers &answers, Output &errors) const;
};

} // namespace rollcall
