// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/LogFields.h"
#include "redaction/Unescape.h"

#include <optional>
#include <vector>

namespace rollcall {

enum class UserTextScope {
    Log,
    Quotations, ///< the file's own JSON keys are safe, but its texts may quote a log
    Sentence,   ///< one such text; names in capitals are those of settings and variables
};

/// Finds what users may have written in the lines of a log: the values of all fields and parameters that are not known
/// to be safe, in JSON or as `key=value` and in any layer of escapes, the names of uploaded files, and what paths and
/// errors repeat. Accepts any bytes.
class UserTextReader
{
public:
    explicit UserTextReader(UserTextScope scope) : m_scope(scope) {}

    /// Sorted and without overlaps; valid until the next call. JSON remains valid if they are replaced.
    const std::vector<TextRange> &read(QByteArrayView line);

private:
    /// A line, or a string in it. Positions count from the start of the line.
    struct Passage
    {
        QByteArrayView text; ///< from the start of the line to the end of the passage
        qsizetype begin = 0;
        bool isCommand = false;
        std::optional<bool> isOfMattermost = {};
    };
    /// The place after words that announce a user's text.
    struct Lead
    {
        enum Kind { StoredFile, NamedFile, Data };
        qsizetype at;
        Kind kind;
    };

    void findLeads(QByteArrayView line);
    void readPassage(Passage passage);
    bool isSafe(Passage &passage, QByteArrayView key) const;
    // These return where to continue.
    qsizetype readOpenValue(QByteArrayView line);
    qsizetype readJson(Passage &passage, qsizetype quote);
    qsizetype readPair(Passage &passage, qsizetype sign);
    qsizetype readQuotedValue(const Passage &passage, qsizetype begin);
    void findDocuments(QByteArrayView line);
    qsizetype readLead(QByteArrayView text, Lead lead);
    qsizetype add(QByteArrayView text, qsizetype begin, qsizetype end);

    const LogFields &m_fields = logFields();
    UserTextScope m_scope;
    std::vector<TextRange> m_found;
    std::vector<TextRange> m_more; ///< within fields that are safe otherwise
    std::vector<Lead> m_leads;     ///< of this line, the next one last
    int m_openLines = 0;           ///< how many more lines may belong to a value whose quote is still open
};

} // namespace rollcall
