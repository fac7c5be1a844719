// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/UserTextReader.h"

#include <memory>

namespace rollcall {

class LearntNames;
class Pseudonyms;
class Redaction;

/// Hides what a UserTextReader finds, in a file of any length. It takes the output of a RedactionStream, so that users
/// and hosts keep their pseudonyms.
class UserTextFilter
{
public:
    /// The rest of a longer line is left out.
    static constexpr qsizetype LongestLine = qsizetype{4} * 1024 * 1024;

    /// For a file of a bundle; nullopt if it neither is a log nor quotes one.
    static std::optional<UserTextScope> scopeOf(const QString &path);

    /// `redaction` must outlive the filter.
    UserTextFilter(const Redaction &redaction, const Pseudonyms &pseudonyms, UserTextScope scope);

    /// Returns the lines that are complete by now.
    QByteArray take(QByteArrayView chunk);
    /// Returns the rest.
    QByteArray finish();
    qint64 hidden() const { return m_hidden; }

private:
    void filterLine(QByteArrayView line, QByteArray &out);

    const Redaction &m_redaction;
    std::shared_ptr<const LearntNames> m_names;
    UserTextReader m_reader;
    QByteArray m_line; ///< whose end has not come yet
    qint64 m_hidden = 0;
};

} // namespace rollcall
