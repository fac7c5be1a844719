// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordedRound.h"

#include "history/recording/RecordingQueries.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 MostBytes = qint64(256) * 1024 * 1024;

} // namespace

void RecordedRound::answered(const Answer &answer, const Observation &observation, const QString &target)
{
    m_bytes += bodyOf(answer.result).size();
    if (m_bytes <= MostBytes)
        m_items.push_back(
            {.answer = recorded(answer, observation, target), .observation = {}, .state = {}, .past = {}});
}

void RecordedRound::observed(const Observation &observation, const QDateTime &, const QString &target)
{
    m_items.push_back({.answer = {}, .observation = recorded(observation, target), .state = {}, .past = {}});
}

void RecordedRound::published(const ClusterStatePtr &state)
{
    m_last = state;
    const int flags = WasOneRound | (m_retries ? 0 : WasNotRetried);
    m_items.push_back({.answer = {}, .observation = {}, .state = state, .past = {}, .flags = flags});
}

bool RecordedRound::isNewsTo(const QString &recording) const
{
    const auto database = Database::open(recording, recordingSchema(), Database::Mode::ReadOnly);
    const auto extent = database ? recording::extent(*database.value(), recording, false) : database.error();
    return m_last && (!extent || extent.value().end.msecsTo(m_last->utc) > 3 * m_last->file->interval.count());
}

Result<void> RecordedRound::appendTo(const QString &recording) const
{
    if (m_bytes > MostBytes)
        return Error{u"recording.too_large"_s, u"the nodes' answers are too large to be recorded"_s};
    std::vector<RecordedItem> items = m_items;
    for (RecordedItem &item : items) {
        if (item.state != m_last)
            item.flags |= LeadsIn;
    }
    // The round has already asked again where it was in doubt, so a replay must not wait for confirmations.
    RecordingFile file(recording, {.answers = RecordingFile::Options().changes, .retries = false});
    const bool isWritten = file.write(items);
    file.close();
    return isWritten ? Result<void>() : Error{u"recording.unwritable"_s, file.detail()};
}

} // namespace rollcall
