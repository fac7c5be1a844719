// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include "products/Product.h"
#include "redaction/Redaction.h"

#include <QReadWriteLock>
#include <set>

namespace rollcall {

/// Removes the secrets of one watch from its nodes' answers at the point where an answer becomes an observation. So no
/// secret gets any further, whether the data is shown, stored, exported or passed to a command. Thread-safe.
class AnswerRedaction
{
public:
    /// Excludes what the file states openly (names, addresses, users). Call this first.
    void setFile(const ClusterFile &file);
    void learn(const Credentials &credentials);
    /// Learns the secrets in a request, in the form in which they are sent.
    void learn(const ProbeSpec &spec);
    /// The same for a request that belongs to no probe, with its client key.
    void learnAccess(const HttpRequest &request);
    /// Learns the session token from a login.
    void learnSession(const Secret &token);

    /// Returns what the answer means to the product. Afterwards, neither the answer nor the
    /// observation contains a secret.
    Observation read(const Product &product, Answer &answer) const;
    /// For observations without an answer.
    void hideIn(Observation &observation) const;
    /// A copy with everything learnt by now, for what is exported.
    std::shared_ptr<const Redaction> copy() const;
    /// Everything that was learnt, each once, and the public texts; to prove that an export has no secret.
    std::vector<Secret> secrets() const;
    QStringList openTexts() const;
    /// For text that a person types or pastes.
    QString text(const QString &text) const;

private:
    struct ByBytes
    {
        bool operator()(const Secret &a, const Secret &b) const { return a.reveal() < b.reveal(); }
    };
    bool hideIn(Answer &answer) const;
    void learnOne(const Secret &secret);
    template <class Request>
    void learnHeaders(const Request &request);

    mutable QReadWriteLock m_lock;
    Redaction m_redaction;
    std::set<Secret, ByBytes> m_secrets; ///< without those that pass
    std::deque<Secret> m_sessions;       ///< the newest of those
    QStringList m_openTexts;
};

} // namespace rollcall
