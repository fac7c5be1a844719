// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextSource.h"

#include <QByteArray>
#include <memory>
#include <optional>

namespace rollcall {

class Redaction;

/// What is removed from an export besides secrets.
enum class RedactionMode {
    Secrets,
    People,     ///< also users, their e-mail and IP addresses, and what they wrote
    Identities, ///< also the names and addresses of servers
};

/// As in `--redact` and in a bundle's manifest.
QString redactionModeName(RedactionMode mode);
std::optional<RedactionMode> redactionModeNamed(const QString &name);

/// How many places were hidden, by reason.
struct RedactionCounts
{
    qint64 known = 0;      ///< secrets that the program holds
    qint64 named = 0;      ///< values of names that indicate a secret
    qint64 patterns = 0;   ///< text in the form of a token or key
    qint64 identities = 0; ///< people, and servers with RedactionMode::Identities
    qint64 total() const { return known + named + patterns + identities; }
    bool operator==(const RedactionCounts &) const = default;
};

/// Replaces e-mail addresses, host names and the like by pseudonyms that are the same for the same text. Shared by all
/// files of one export. Thread-safe.
class Pseudonyms;

/// Redacts one file of any length while it is written, in any format. Secrets that span two chunks are found.
/// Terminal sequences are removed from all but binary files.
class RedactionStream
{
public:
    /// `pseudonyms` null: RedactionMode::Secrets. Both must outlive the stream.
    explicit RedactionStream(const Redaction &redaction, Pseudonyms *pseudonyms = nullptr,
                             TextSource source = TextSource::Other);
    ~RedactionStream();
    RedactionStream(const RedactionStream &) = delete;
    RedactionStream &operator=(const RedactionStream &) = delete;

    /// Takes the next chunk; returns everything that is final by now.
    QByteArray take(QByteArrayView chunk);
    /// Returns the rest. Nothing may be taken afterwards.
    QByteArray finish();
    const RedactionCounts &counts() const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace rollcall
