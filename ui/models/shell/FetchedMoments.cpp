// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/FetchedMoments.h"

#include "history/ClusterHistory.h"

namespace rollcall {

MomentReader *FetchedMoments::readerAt(const QDateTime &moment)
{
    constexpr qint64 Around = 300'000;
    const qint64 at = moment.toMSecsSinceEpoch();
    if (m_span.first <= at && at <= m_span.second)
        return m_reader.get();
    const AnswerFetch &fetch = *m_history.answerFetch();
    if (isFetching() || (m_history.utc() < m_retryAt && m_wasAgreed == fetch.isAgreed()))
        return nullptr;
    m_wasAgreed = fetch.isAgreed();
    m_span = {};
    m_reader.reset();
    const QString login = fetch.login();
    const std::pair span(at - Around, std::clamp(m_history.utc().toMSecsSinceEpoch(), at, at + Around));
    const auto progressNote = [login](int percent) {
        return tr("Fetching the details of this moment from %1: %2 %").arg(login, QString::number(percent / 10 * 10));
    };
    const auto progress = [this, progressNote](int percent) {
        if (const QString note = progressNote(percent); std::exchange(m_note, note) != note)
            Q_EMIT changed();
    };
    m_note = progressNote(0);
    m_fetching = fetch.start(span, progress, [this, login, span](Result<AnswerFetch::Part> &&part) {
        m_part = part ? part.value() : nullptr;
        if (m_part)
            m_reader = std::make_unique<MomentReader>(m_part->fileName());
        if (part) {
            m_span = span;
            m_note = tr("This moment is too old: %1 no longer has its details.").arg(login);
        } else {
            m_retryAt = m_history.utc().addSecs(15);
            m_note = tr("The details of this moment cannot be fetched from %1. %2").arg(login, part.error().message);
        }
        Q_EMIT changed();
    });
    return nullptr;
}

} // namespace rollcall
