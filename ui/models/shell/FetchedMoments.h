// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/AnswerFetch.h"
#include "watch/replay/MomentReader.h"

namespace rollcall {

class ClusterHistory;

/// The raw answers around a moment that only the recorder saw. Holds one part of its recording at a time.
class FetchedMoments final : public QObject
{
    Q_OBJECT
public:
    explicit FetchedMoments(const ClusterHistory &history) : m_history(history) {}

    /// Null until that moment has been fetched, which this starts. The history must have a recorder.
    MomentReader *readerAt(const QDateTime &moment);
    bool isFetching() const { return m_fetching.isRunning(); }
    /// Why there was no reader.
    const QString &note() const { return m_note; }

Q_SIGNALS:
    /// Call readerAt() again.
    void changed();

private:
    const ClusterHistory &m_history;
    std::pair<qint64, qint64> m_span; ///< that the recorder has answered for
    AnswerFetch::Part m_part;
    std::unique_ptr<MomentReader> m_reader;
    QString m_note;
    QDateTime m_retryAt;
    bool m_wasAgreed = false;
    Job m_fetching;
};

} // namespace rollcall
