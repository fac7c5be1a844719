// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/HistoryPanel.h"
#include "diagnosis/ProblemWording.h"
#include "history/ClusterHistory.h"
#include "history/recording/FlightRecorder.h"
#include "ui/models/ChangesModel.h"
#include "ui/models/Timeline.h"
#include "ui/models/Words.h"
#include "ui/panels/CardLinesView.h"
#include "ui/parts/ScrollArea.h"
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

HistoryPanel::HistoryPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"whatHappened"_s, tr("What happened"), parent),
      m_states(new CardLinesView(m_theme, u"boardChanges"_s, this)),
      m_events(new CardLinesView(m_theme, u"boardEvents"_s, this)),
      m_membership(new CardLinesView(m_theme, u"whoSeesWhom"_s, this))
{
    addLink(tr("Incidents"), u"incidents"_s);
    ScrollArea *scroll = makeTextArea(tr("What happened"));
    for (CardLinesView *lines : {m_states, m_events, m_membership}) {
        scroll->body()->addWidget(lines);
        connect(lines, &CardLinesView::wanted, this, &Panel::wanted);
    }
    scroll->body()->addStretch(1);
    m_body->addWidget(scroll, 1);
}

void HistoryPanel::refresh(ClusterKey cluster)
{
    const ClusterStatePtr state = m_clusters.state(cluster);
    if (std::exchange(m_shown, state).lock() != state)
        m_membership->setLines(membershipOf(*state));

    ClusterHistory *history = m_clusters.history(cluster);
    const qint64 until = m_clusters.isRecorded() ? state->utc.toMSecsSinceEpoch() : std::numeric_limits<qint64>::max();
    const bool isOther = std::exchange(m_until, until) != until || history != m_history;
    if (history != m_history || !history) {
        m_history = history;
        m_readingStates = {};
        m_readingEvents = {};
        m_states->setLines(
            {{CardLine::Kind::Note, tr("Problems and changes appear here while the cluster is watched.")}});
        m_events->setLines({});
        disconnect(m_listening);
        if (!history)
            return;
        m_listening = connect(&history->recorder(), &FlightRecorder::changed, this, [this] {
            m_dueAt = TimePoint::min();
            if (isVisible())
                readStates();
        });
    }
    if (isOther || m_clusters.now() >= m_dueAt) {
        m_dueAt = m_clusters.now() + std::chrono::seconds(30);
        readStates();
        readEvents();
    }
}

CardLines HistoryPanel::membershipOf(const ClusterState &state) const
{
    const auto *timeline = qobject_cast<const Timeline *>(&m_clusters);
    if (state.file->nodes.size() < 2 || (timeline && timeline->isRewound() &&
                                         (timeline->isPending() || timeline->outline().gapAt(timeline->shownMoment()))))
        return {};
    const std::vector<BeliefBlock> blocks = beliefBlocks(state);
    std::vector<BeliefLine> lines =
        blocks.empty() ? std::vector<BeliefLine>() : words::wording().beliefs(state, blocks.front());
    if (lines.empty())
        lines = words::wording().beliefGaps(state, listingNodes(state));
    if (lines.empty())
        return {};
    return {{CardLine::Kind::Section, tr("Who sees whom")},
            {.kind = CardLine::Kind::Check,
             .text = lines.front().text,
             .tone = state.isPaused || state.isOffline ? Tone::Unknown : toneOf(lines.front().state)}};
}

void HistoryPanel::readStates()
{
    constexpr int MostRead = 30;
    constexpr std::size_t MostShown = 8;
    m_readingStates =
        m_history->recorder().readChanges(0, m_until, MostRead, [this](std::vector<StateChange> &&changes) {
            if (changes.empty())
                return;
            const QDateTime now = m_history->utc();
            CardLines lines;
            for (const StateChange &change : changes) {
                const QString text =
                    change.isWhole ? headlineOf(*change.state, words::wording()) : ChangesModel::sentence(change);
                // Consequences come and go without changing the headline. Its first time is kept.
                if (!lines.empty() && lines.back().text == text)
                    lines.pop_back();
                if (lines.size() == MostShown)
                    break;
                lines.push_back({.kind = CardLine::Kind::Moment,
                                 .text = text,
                                 .lead = words::moment(change.utc, now.toLocalTime().date()),
                                 .tone = toneOf(change.state->state),
                                 .link = Link::at(change.utc, now, {u"board"_s})});
            }
            m_states->setLines(lines);
        });
}

void HistoryPanel::readEvents()
{
    const qint64 to = std::min(m_until, m_history->utc().toMSecsSinceEpoch());
    const qint64 from = to - Milliseconds(std::chrono::days(1)).count();
    m_readingEvents = m_history->series().read({{}, from, to}, [this](SeriesAnswer &&answer) {
        constexpr std::ptrdiff_t MostGrouped = 200;
        std::vector<HistoryEvent> &events = answer.events;
        std::erase_if(events, [](const HistoryEvent &event) { return changeText(event, u""_s, {}).isEmpty(); });
        events.erase(events.begin(), events.end() - std::min(MostGrouped, std::ssize(events)));
        CardLines lines{{CardLine::Kind::Section, tr("Recent changes")}};
        for (const ChangeLine &change : changeLines(events, words::wording()))
            lines.insert(lines.begin() + 1, {CardLine::Kind::Event, change.text,
                                             words::moment(change.at, m_history->utc().toLocalTime().date())});
        if (events.empty())
            lines.push_back({CardLine::Kind::Note, tr("No restart, upgrade or change of settings was seen.")});
        m_events->setLines(lines);
    });
}

} // namespace rollcall
