// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/SecretHider.h"

namespace rollcall {

/// Finds the elements of XML that hold a secret. Called behind each opening and closing angle bracket.
class XmlReader
{
public:
    XmlReader(ScanCursor &cursor, SecretHider &hider) : m_cursor(cursor), m_hider(hider) {}

    void takeTag();
    void takeTagEnd();

private:
    void takeElement();

    ScanCursor &m_cursor;
    SecretHider &m_hider;
    bool m_isSecretTag = false; ///< the last tag of XML
};

} // namespace rollcall
