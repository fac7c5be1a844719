// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "redaction/KnownSecrets.h"
#include "redaction/SecretScan.h"

#include <QByteArray>
#include <QStringList>
#include <deque>
#include <optional>
#include <set>
#include <vector>

namespace rollcall {

/// Removes secrets from everything that is shown, stored or exported: known secrets in any form and place, and text
/// that looks like a secret. Each is replaced by `«hidden:XXXXXXXX»`, where the digits are a keyed digest: equal
/// secrets stay equal and different ones stay different, so redacted data can still be compared. The key is random,
/// exists only in memory and is destroyed with the object. Values already masked by the server (`****`) are kept.
/// Terminal sequences are removed first. Accepts any bytes, takes linear time and leaves binary data unchanged.
class Redaction
{
public:
    Redaction();
    explicit Redaction(QByteArray key) : m_key(std::move(key)) {}

    /// Sets public texts, such as the names of nodes. A secret that is part of one (a password `mattermost`) would
    /// otherwise be removed from every answer. If it is learnt afterwards, it is treated like a short secret.
    void setOpenTexts(const QStringList &texts);
    /// Adds a secret that is in use, either bare or as it is sent (`Bearer …`, `Basic …`). Does nothing if it is
    /// already known. A secret with fewer than eight letters would match in every text, so it is only hidden where it
    /// is the complete value of a name that indicates a secret.
    void learn(const Secret &secret);
    /// Adds a short-lived secret, such as a session token. Only the last few thousand of these are remembered.
    void learnPassing(const Secret &secret);

    /// Removes only known secrets. Returns whether there were any.
    bool hideKnown(QByteArray &bytes) const;
    bool hideKnown(QString &text) const;

    // The following functions also remove text that looks like a secret.

    /// For HTTP headers as received.
    QByteArray head(const QByteArray &lines) const;
    /// For a body in any format; JSON remains valid.
    QByteArray body(const QByteArray &bytes) const;
    /// For any other text, such as URLs and details.
    QString text(const QString &text, TextSource source = TextSource::Other) const;

    // For RedactionStream.

    /// Finds known secrets with eight letters or more; sorted and without overlaps.
    std::vector<HiddenRange> findKnown(QByteArrayView text) const;
    /// What replaces a secret. A text that is masked already is returned as it is.
    QByteArray mark(QByteArrayView secret) const;

    /// Whether a key or header with that name contains a secret.
    static bool namesSecret(const QString &name);

private:
    using Ranges = std::vector<HiddenRange>;
    using Finder = Ranges (Redaction::*)(QByteArrayView) const;

    bool knowsNothing() const { return m_known.isEmpty() && m_short.empty(); }
    Ranges known(QByteArrayView text) const;
    Ranges all(QByteArrayView text) const { return allFrom(text, TextSource::Other); }
    Ranges allFrom(QByteArrayView text, TextSource source) const;
    std::optional<QByteArray> hidden(QByteArrayView text, Finder find) const;
    QByteArray replaced(QByteArrayView text, const Ranges &ranges) const;

    QByteArray m_key;
    struct ByBytes
    {
        bool operator()(const Secret &a, const Secret &b) const { return a.reveal() < b.reveal(); }
    };
    std::set<Secret, ByBytes> m_learnt; ///< as passed to learn()
    KnownSecrets m_known;
    std::vector<Secret> m_short;
    std::deque<Secret> m_passing; ///< oldest first
};

} // namespace rollcall
