// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/ScanCursor.h"

namespace rollcall {

/// Finds the users that fields, paths, directory names and errors name. It never moves the cursor, because the same
/// text may hold a secret. The cursor must have names.
class PeopleReader
{
public:
    explicit PeopleReader(const ScanCursor &cursor) : m_cursor(cursor) {}

    /// A quick check that rules out most words for takeAfterWord().
    static bool mayAnnounceUser(QByteArrayView word, char next)
    {
        const int first = word.front() | 0x20;
        return (next == ' ' || next == '/') && word.size() <= 8 &&
               (first == 'u' || first == 'h' || first == 'r' || first == 'f' || first == 'e' || first == '-' ||
                (first == 'n' && next == '/'));
    }
    void takeAfterWord();
    /// The cursor stands behind a `:` or `=`.
    void takeAfterSeparator(char sign);
    /// The sign may be escaped.
    void takeAtSign(qsizetype begin, qsizetype end);

private:
    void takeInPath(QByteArrayView folder, qsizetype at);
    void takeInSentence(QByteArrayView word, qsizetype at);
    bool takeAttribute(QByteArrayView name);
    void takeField(bool isKey, bool isInSentence);
    TextRange quotedName(qsizetype at) const;
    TextRange bareName(qsizetype at) const;
    void add(TextRange name, Pseudonyms::Kind kind = Pseudonyms::Kind::User);

    const ScanCursor &m_cursor;
};

} // namespace rollcall
