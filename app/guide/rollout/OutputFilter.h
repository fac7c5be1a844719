// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <functional>

namespace rollcall {

/// Turns a command's output into lines without secrets while it arrives. Holds back an incomplete line, which may end
/// in half a secret, and redacts new lines together with those before them, because keys span many.
class OutputFilter
{
public:
    /// `redact` must give the same result for the same text. The first `known` bytes yield no lines.
    explicit OutputFilter(std::function<QString(const QString &)> redact, qint64 known = 0);

    /// The lines that are complete now.
    QString take(const QByteArray &bytes);
    /// The last line, if it has no line break.
    QString finish();
    /// How many bytes the lines so far cover.
    qint64 bytes() const { return m_bytes; }

    /// Replaces control characters other than the line break.
    static QString plainLines(const QString &text);

private:
    QString release(qsizetype count);

    std::function<QString(const QString &)> m_redact;
    qint64 m_known;
    qint64 m_bytes = 0;
    QByteArray m_pending;
    QString m_context;
};

} // namespace rollcall
