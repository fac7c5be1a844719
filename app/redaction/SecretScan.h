// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/PeopleReader.h"
#include "redaction/TextSource.h"
#include "redaction/ValueReader.h"
#include "redaction/XmlReader.h"

#include <vector>

namespace rollcall {

/// Sorts the ranges and merges those that overlap.
void sortAndJoin(std::vector<HiddenRange> &ranges);

/// Finds what looks like a secret in a text: the value of a name that indicates one (`password=…`, `"token": "…"`,
/// `<secret>…</secret>`, `--password …`, with any quotes and backslashes around it), the login in a URL or data source,
/// whatever follows `Bearer` and `Basic`, private keys, webhooks and invitations, tokens in well-known formats, and
/// what an error quotes of a data source or a secret column. The result is sorted and without overlaps.
std::vector<HiddenRange> findSecretText(QByteArrayView text, TextSource source = TextSource::Other);

/// Does the work of findSecretText(), in one pass over text of any format and length, which may arrive in blocks. It
/// follows quotes through all layers of escapes, so that JSON in a string in JSON is read like JSON, and remains valid.
/// Accepts any bytes and takes linear time.
class SecretScan
{
public:
    explicit SecretScan(TextSource source = TextSource::Other) : m_source(source) {}
    Q_DISABLE_COPY_MOVE(SecretScan) // its parts refer to each other

    /// Continues at at() and stops at `limit` or as soon after it as possible; the text behind the limit shows where
    /// things end. `isLast`: nothing follows this text. Appends to `found`; ranges may overlap.
    void run(QByteArrayView text, qsizetype limit, bool isLast, std::vector<HiddenRange> &found);
    qsizetype at() const { return m_cursor.at; }
    /// Finds identities, too. The names must outlive the next run; null: secrets only.
    void setNames(const LearntNames *names) { m_cursor.names = names; }
    /// Continues there, because everything before it is hidden anyway.
    void skipTo(qsizetype at) { m_cursor.at = at; }
    /// The next text starts `size` bytes later than the last one.
    void move(qsizetype size);

private:
    // Words
    void takeWord(QByteArrayView text, qsizetype begin);
    bool takeIdentities(qsizetype begin);
    void takeCommandLine(QByteArrayView word);
    bool takeEscape(qsizetype begin);
    void takeEscaped(char sign, qsizetype escape);

    // Signs
    void takeSign();
    void takeQuote(QByteArrayView text);
    void takeEntity();
    void takeSeparator(char sign);
    bool takeUnnamedValue();
    void takeLogin();
    void takeUrl(qsizetype begin, qsizetype host);
    qsizetype behindSlashes(qsizetype at) const;

    ScanCursor m_cursor;
    SecretHider m_hider{m_cursor};
    ValueReader m_values{m_cursor, m_hider};
    XmlReader m_xml{m_cursor, m_hider};
    PeopleReader m_people{m_cursor};
    TextSource m_source;
    qsizetype m_urlEnd = 0;      ///< of the last URL that a server called, which may contain others
    bool m_isInHost = false;     ///< between `://` and the next slash
    bool m_isDataSource = false; ///< its password may contain any character, even slashes
    bool m_isClient = false;     ///< the line runs a program that takes its password as `-p`
};

} // namespace rollcall
