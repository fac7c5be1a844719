// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PageKeeper.h"

#include "history/StoredHistory.h"
#include "platform/BackgroundTask.h"
#include "platform/SavedFile.h"
#include "report/period/StatusPage.h"

#include <QFileInfo>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

PageKeeper::PageKeeper(Clock &clock, QString path, QString history, std::function<void(const QString &)> complain)
    : m_clock(clock),
      m_path(std::move(path)),
      m_history(std::move(history)),
      m_complain(std::move(complain)),
      m_timer(clock.makeTimer([this] { write(); }))
{}

Result<void> PageKeeper::prepare(const QString &path)
{
    if (const Result<void> allowed = checkSavable(path); !allowed)
        return Error{u"file.unwritable"_s, u"cannot write %1: %2"_s.arg(path, allowed.error().message)};
    return {};
}

void PageKeeper::take(const ClusterStatePtr &state, const std::vector<MaintenanceWindow> &maintenance)
{
    if (state->isFirstSweep && !m_state)
        return;
    m_state = state;
    const std::optional<UptimeSpan> ended = m_tracker.take(*state, maintenance);
    if (ended) {
        std::erase_if(m_spans, [oldest = ended->to - StatusPage::Past.count()](const UptimeSpan &each) {
            return each.to < oldest;
        });
        m_spans.push_back(*ended);
    }
    if (ended || !m_timer->isActive())
        write();
}

void PageKeeper::write()
{
    m_timer->startAt(m_clock.now() + std::clamp(m_state->file->interval, Milliseconds(1000), Milliseconds(15'000)));
    if (m_writing.isRunning())
        return;
    StatusPage page{m_state, m_tracker.current(), m_spans, m_clock.utc().toMSecsSinceEpoch(),
                    QTimeZone::systemTimeZone()};
    if (page.present)
        page.uptime.push_back(*page.present);
    m_writing = runInBackground<QString>(
        [page, path = m_path, history = m_history]() mutable {
            QString trouble;
            if (!history.isEmpty() && QFileInfo::exists(storedhistory::incidentsIn(history))) {
                const auto stored = storedhistory::uptime(history, page.now - StatusPage::Past.count(), page.now);
                if (stored)
                    page.uptime.insert(page.uptime.end(), stored.value().begin(), stored.value().end());
                else
                    trouble = u"the status page lacks the stored history: "_s + stored.error().message;
            }
            const Result<void> saved = saveFile(path, page.html());
            return saved ? trouble : u"cannot write %1: %2"_s.arg(path, saved.error().message);
        },
        [this](QString &&trouble) {
            if (std::exchange(m_trouble, trouble) != trouble && !trouble.isEmpty())
                m_complain(trouble);
        });
}

} // namespace rollcall
