// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/ScanCursor.h"

namespace rollcall {

struct QuotedText;

/// What is being hidden; each has an end of its own.
enum class Hiding { Nothing, Quoted, Bare, Token, ToBlank, Line, Block, Element, Key };

/// Finds where a secret ends and records its range, also if it continues in the next block.
class SecretHider
{
public:
    explicit SecretHider(ScanCursor &cursor) : m_cursor(cursor) {}

    bool isHiding() const { return m_hiding != Hiding::Nothing; }
    void hide(qsizetype begin, qsizetype end, HiddenBy by, QByteArrayView quote = {});
    void hideFrom(qsizetype begin, Hiding kind, HiddenBy by);
    bool hideQuoted(const QuotedText &quoted);
    void continueHiding();
    void takeKey(qsizetype begin);
    void hideString(qsizetype begin, char quote, int layer);
    void hideBlock(qsizetype begin, qsizetype indent);
    /// The next value ends at this quote too, because its name stands inside it; 0: none.
    void endAtQuote(char quote) { m_quote = quote; }
    /// Where a text of that kind would end if it began at the cursor.
    qsizetype endOfKind(Hiding kind);

private:
    qsizetype endOfTitle(qsizetype at) const;
    qsizetype endOfHidden() const;
    qsizetype endOfText() const;
    qsizetype endOfBlock() const;

    ScanCursor &m_cursor;
    Hiding m_hiding = Hiding::Nothing;
    HiddenBy m_by = HiddenBy::Pattern;
    bool m_isRest = false;
    char m_quote = 0;       ///< that ends what is being hidden
    int m_layer = 0;        ///< of escapes, of that quote
    qsizetype m_indent = 0; ///< of a block in YAML
};

} // namespace rollcall
