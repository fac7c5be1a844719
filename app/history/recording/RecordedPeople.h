// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Redaction.h"

#include <QCborValue>
#include <QSet>

namespace rollcall {

class Pseudonyms;

/// Hides people in the parts of a recording, so that it still replays. It learns the servers' addresses from the parts
/// that it is given, and keeps those.
class RecordedPeople
{
public:
    /// `pseudonyms` must keep servers. Null: it has its own.
    explicit RecordedPeople(Pseudonyms *pseudonyms = nullptr);
    ~RecordedPeople();
    Q_DISABLE_COPY_MOVE(RecordedPeople)

    QByteArray clusterFile(const QByteArray &json);
    QByteArray body(const QString &probe, const QByteArray &bytes);
    /// The CBOR of an answer or an observation.
    QByteArray entry(const QByteArray &cbor);
    /// The planned work of a snapshot.
    QByteArray work(const QByteArray &json);
    /// Returns the outline of a state change.
    QByteArray change(const QByteArray &json, QString &verdict);

    /// How many places were changed so far.
    qint64 hidden() const { return m_hidden; }

private:
    void keep(const QStringList &servers);
    QByteArray replaced(const QByteArray &bytes, TextSource source);
    QCborValue filtered(const QCborValue &value, const QString &key);
    QJsonValue filteredJson(const QJsonValue &value);

    std::unique_ptr<Pseudonyms> m_own;
    Pseudonyms &m_pseudonyms;
    Redaction m_redaction;
    QSet<QString> m_servers;
    qint64 m_hidden = 0;
};

} // namespace rollcall
