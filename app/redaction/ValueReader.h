// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/SecretHider.h"

namespace rollcall {

/// Decides whether the value after a name is a secret, and reads all that stands in its brackets.
class ValueReader
{
public:
    ValueReader(ScanCursor &cursor, SecretHider &hider) : m_cursor(cursor), m_hider(hider) {}

    void takeNamed(char sign);
    void takeValue(qsizetype from, bool isKey, Hiding bare);
    void takeContained();
    bool isInBrackets() const { return m_depth > 0; }
    void forgetValue() { m_value = {}; }
    /// See SecretScan::move().
    void move(qsizetype size)
    {
        m_value = m_value.begin >= size ? TextRange{m_value.begin - size, m_value.end - size} : TextRange();
    }

private:
    bool takePair(QByteArrayView name, char sign);
    void takeInDoubledQuotes(QByteArrayView quotes, int layer);
    void takeBare(qsizetype from, bool isKey, Hiding kind);
    void takeHost();

    ScanCursor &m_cursor;
    SecretHider &m_hider;
    TextRange m_value;          ///< of the last `value`, whose `name` may follow
    int m_depth = 0;            ///< of brackets below a name that means secrets
    bool m_hasLines = false;    ///< these brackets contain line breaks
    bool m_isReference = false; ///< the next string in them only says where the secret is kept
    char m_bracketQuote = 0;    ///< of the strings in them, and its layer
    int m_bracketLayer = 0;
};

} // namespace rollcall
