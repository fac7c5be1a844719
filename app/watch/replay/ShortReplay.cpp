// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/ShortReplay.h"

namespace rollcall {

ShortReplay::ShortReplay(QString path, std::chrono::seconds leadIn, std::function<bool()> stop)
    : m_path(std::move(path)), m_leadIn(leadIn), m_stop(std::move(stop))
{}

Result<RecordedMoment> ShortReplay::read(const QDateTime &utc, TargetId target)
{
    // Put back after success only: an interrupted replay may have skipped an entry.
    std::unique_ptr<Replay> replay = std::move(m_replay);
    if (!replay || utc < m_at || m_at.secsTo(utc) > m_leadIn.count()) {
        auto opened = Replay::openFrom(m_path, utc.addSecs(-m_leadIn.count()), m_stop);
        if (!opened)
            return opened.error();
        replay = std::move(opened).value();
    }
    if (const Result<bool> went = replay->next(utc, [] { return true; }); !went)
        return went.error();
    auto answers = replay->lastAnswers(target);
    if (!answers)
        return answers.error();
    RecordedMoment moment{utc, replay->state(), target, std::move(answers).value()};
    m_replay = std::move(replay);
    m_at = utc;
    return moment;
}

} // namespace rollcall
